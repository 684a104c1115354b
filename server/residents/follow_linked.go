package residents

import (
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/record"
)

// A resident's case can start other cases ("children"), such as a vote. This file adds their progress to the page on
// which the resident follows the case.

// addChildCases adds to f's steps the end of each child case, and the public notices and result of a vote or an
// election. While the case itself has no unfinished task, a running child sets the status sentence.
func (s *Service) addChildCases(ctx context.Context, f *Followed, desk record.Desk) error {
	family, err := s.Cases.LoadFamily(ctx, access.Everything, desk.Case.Number)
	if err != nil || family == nil {
		return err
	}

	for _, child := range family.Children {
		p, _ := s.Cases.Procedure(child.Kind)
		name := p.Name + "（" + child.Number + "）"
		if p.Board != "" {
			// the owners elect their committee by the procedure for any vote
			name = "「" + child.Title + "」（" + child.Number + "）"
			if err := s.addToldAnswers(ctx, f, child.Number); err != nil {
				return err
			}
			notices, err := s.Cases.CaseNotices(ctx, child.Number)
			if err != nil {
				return err
			}
			for _, n := range notices {
				f.Steps = append(f.Steps, FollowedStep{At: n.From, Text: "已公布：" + n.Title + n.TitleMark()})
			}
		}

		switch {
		case child.ClosedAt != nil && p.Board != "":
			f.Steps = append(f.Steps, FollowedStep{At: *child.ClosedAt, Text: name + "已结束", Note: child.NotedResult()})
		case child.ClosedAt != nil:
			f.Steps = append(f.Steps, FollowedStep{
				At:   *child.ClosedAt,
				Text: name + "已结束：" + p.StateName(child.State),
			})
		case slices.ContainsFunc(desk.Tasks, record.Task.Unfinished):
		case child.Segment != "":
			f.Sentence = "正在进行" + name + "，当前阶段为「" + child.Segment + "」。"
		default:
			f.Sentence = "正在进行" + name + "。"
		}
	}

	slices.SortStableFunc(f.Steps, func(a, b FollowedStep) int { return a.At.Compare(b.At) })
	return nil
}

// addToldAnswers adds to f's steps the answers in a child case whose opinions were written for the resident.
func (s *Service) addToldAnswers(ctx context.Context, f *Followed, child string) error {
	desk, err := s.Cases.Reader.CaseDesk(ctx, access.Everything, child)
	if err != nil {
		return err
	}

	for _, t := range desk.Tasks {
		if t.State != record.TaskDone || t.Added != "" {
			continue
		}
		for _, o := range t.Options {
			if o.Told && o.Answer == t.Answer {
				f.Steps = append(f.Steps, newAnswerStep(t, t.Holder.UnitName+"："+o.Word(), t.Opinion))
			}
		}
	}

	return nil
}
