package papers

import (
	"context"
	"fmt"
	"strings"

	"gongzhi/internal/document"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

const kindProgramme procedure.Kind = "election-programme"

// ProgrammeSummary is the final report (换届工作总结) of a street, the subdistrict office, on its programme: the case
// in which it organises the elections of its communities.
type ProgrammeSummary struct {
	Title     string        `doc:"换届工作" help:"如：梧桐里街道 2026 年社区“两委”换届工作"`
	Street    string        `doc:"街道" help:"部署换届的街道"`
	Totals    string        `doc:"概况" help:"已选出党组织、居民委员会的社区数量"`
	Elections []SummaryLine `doc:"选举,required" help:"每个社区的每个班子一项"`
	Opinion   string        `doc:"总结" help:"街道在「总结」环节填写的内容；填写前为空"`
}

// SummaryLine is one election in that report.
type SummaryLine struct {
	Community string `doc:"社区" help:"社区的名称"`
	Body      string `doc:"班子" help:"党组织或居民委员会"`
	Day       string `doc:"选举日期" help:"未选出时为空"`
	Turnout   string `doc:"参加人数" help:"如：160/200"`
	State     string `doc:"结果" help:"应选和当选人数，或未产生结果的原因"`
	Members   string `doc:"当选人" help:"姓名和职务"`
}

// defineSummary defines the report on a programme. Until the street has concluded it, it is a draft with
// the results so far.
func (s Source) defineSummary() document.Kind {
	sample := ProgrammeSummary{
		Title:  "示例街道 2026 年社区“两委”换届工作",
		Street: "示例街道",
		Totals: "1 个社区进行党组织换届，1 个已选出。",
		Elections: []SummaryLine{{
			Community: "示例社区",
			Body:      "党组织",
			Day:       "2026年10月16日",
			Turnout:   "37/46",
			State:     "应选 3 人，当选 1 人",
			Members:   "示例-丁一（书记）",
		}},
	}
	list := func(ctx context.Context, c document.Case) ([]document.Document[ProgrammeSummary], error) {
		summarize := s.Hooks[c.Kind].Summary
		if summarize == nil {
			return nil, nil
		}
		summary, err := summarize(ctx, c.Events)
		report := newDocument("", "", func() ProgrammeSummary { return newProgrammeSummary(c, summary) })
		report.At, report.Draft = c.ChangedAt, c.State.Open()
		for _, row := range summary.Rows { // its elections go on while the programme itself does not change
			if row.Elected && row.Day.Start().After(report.At) {
				report.At = row.Day.Start()
			}
		}
		return []document.Document[ProgrammeSummary]{report}, err
	}
	return document.Define(document.Spec[ProgrammeSummary]{
		Key:        "programme.summary",
		Title:      "换届工作总结报告",
		Procedures: []procedure.Kind{kindProgramme},
		Template:   mustReadTemplate("summary"),
		Sample:     sample,
		List:       list,
	})
}

func newProgrammeSummary(c document.Case, summary elections.Summary) ProgrammeSummary {
	report := ProgrammeSummary{Title: c.Title, Street: c.UnitName(c.Unit, c.ChangedAt), Opinion: summary.Opinion}
	var bodies []string
	held, elected := map[string]int{}, map[string]int{}
	for _, row := range summary.Rows {
		line := SummaryLine{
			Community: row.Community,
			Body:      row.Body,
			Turnout:   row.Turnout,
			State:     row.State,
			Members:   row.Members,
		}
		if held[row.Body] == 0 {
			bodies = append(bodies, row.Body)
		}
		held[row.Body]++
		if row.Elected {
			elected[row.Body]++
			line.Day = row.Day.Long()
		}
		report.Elections = append(report.Elections, line)
	}

	totals := slicex.Map(bodies, func(body string) string {
		return fmt.Sprintf("%d 个社区进行%s换届，%d 个已选出。", held[body], body, elected[body])
	})
	report.Totals = strings.Join(totals, "")
	return report
}
