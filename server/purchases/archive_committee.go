package purchases

import (
	"context"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/cases"
	"gongzhi/internal/record"
	"gongzhi/server/purchases/tenders"
	"gongzhi/server/rest"
)

// archiveCommittee adds what happened to each member of the last evaluation: links, declarations, scores
// and replacements.
func (s *Service) archiveCommittee(ctx context.Context, c record.Case, list *cases.Archive) error {
	if s.Hooks[c.Kind].Standings == nil {
		return nil
	}

	evaluation, err := s.Tenders.GetCaseEvaluation(ctx, &rest.CasePath{Number: c.Number})
	if err != nil {
		return err
	}
	const name = "打分和更换的经过"

	var times []time.Time
	lines := []string{name}
	for _, m := range evaluation.Body.Members {
		lines = append(lines, "", "评审人员："+m.Name)
		for _, e := range m.History {
			times = append(times, e.At)
			lines = append(lines, strings.TrimSpace(tenders.PreciseTime(e.At)+"　"+e.By+" "+e.What+" "+e.Text))
		}
	}

	if len(times) > 0 {
		list.Add("评审", cases.ArchiveFile{
			Name:    name,
			What:    "链接发送、利害关系声明、评分和人员更换的记录",
			At:      slices.MaxFunc(times, time.Time.Compare),
			Link:    cases.CasePage(c.Number, ""),
			Label:   name,
			Content: textFile(lines...),
		})
	}

	return nil
}
