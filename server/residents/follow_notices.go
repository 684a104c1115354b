package residents

import (
	"context"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// addNotices adds the case's notices to f's steps, and sets f.Display to the last one that takes objections. If the
// latest step is a notice and no task is unfinished, the status sentence of an open case names that notice.
func (s *Service) addNotices(ctx context.Context, f *Followed, desk record.Desk) error {
	notices, err := s.Cases.CaseNotices(ctx, desk.Case.Number)
	for _, n := range notices {
		f.Steps = append(f.Steps, FollowedStep{At: n.From, Text: "已公布：" + n.Title + n.TitleMark(), Note: n.NotedText()})
		if s.Cases.TakesObjections(desk.Case, n) {
			f.Display = n.ID
		}
	}

	if len(notices) == 0 {
		return err
	}
	slices.SortStableFunc(f.Steps, func(a, b FollowedStep) int { return a.At.Compare(b.At) })

	last := notices[len(notices)-1]
	if f.Open && f.Steps[len(f.Steps)-1].At.Equal(last.From) &&
		!slices.ContainsFunc(desk.Tasks, record.Task.Unfinished) {
		f.Sentence = "已公布「" + last.Title + "」，内容见下方办理记录。"
	}

	return nil
}

// addCorrections adds a step for each correction (更正) of the case, and for each returned or repeated payment. It names
// the fields, and not their values.
func (s *Service) addCorrections(ctx context.Context, f *Followed, c record.Case) error {
	events, err := s.Cases.Reader.Events(ctx, c.Number, 0, 0)
	for _, e := range events {
		made, is := e.AsCorrected()
		if !is {
			continue
		}

		text := "工作人员更正了" + procedure.QuoteTitles(made.Titles)
		if made.Transfer != nil {
			text = made.Transfer.Describe()
		}
		f.Steps = append(f.Steps, FollowedStep{At: e.At, Text: text})
		slices.SortStableFunc(f.Steps, func(a, b FollowedStep) int { return a.At.Compare(b.At) })
	}
	return err
}
