package residents

import (
	"context"
	"slices"

	"gongzhi/internal/record"
)

// addNotices adds what a case has published to its steps: the day and place of a meeting, its result. While nobody has a task, the latest
// notice says where the case stands.
func (s *Service) addNotices(ctx context.Context, f *Followed, desk record.Desk) error {
	notices, err := s.Cases.Reader.CaseNotices(ctx, desk.Case.Number)
	for _, n := range notices {
		f.Steps = append(f.Steps, FollowedStep{n.From, "已公布：" + n.Title, n.Text})
		if s.Cases.TakesObjections(desk.Case, n) {
			f.Display = n.ID
		}
	}
	if len(notices) == 0 {
		return err
	}
	slices.SortStableFunc(f.Steps, func(a, b FollowedStep) int { return a.At.Compare(b.At) })
	last := notices[len(notices)-1]
	if f.Open && f.Steps[len(f.Steps)-1].At.Equal(last.From) && !slices.ContainsFunc(desk.Tasks, record.Task.Unfinished) {
		f.Sentence = "已公布「" + last.Title + "」，内容见下面的经过。"
	}
	return nil
}
