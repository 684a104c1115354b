package definitions

import (
	"context"
	"errors"
	"slices"
	"time"

	"gongzhi/internal/jobs"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// An order with a day applies the new standard of a benefit. Its cases wait for the posts that approve them, and for that day.

// askApprovers adds to m an approval for each post whose cases get a new standard. It reports whether nothing else changes for any case.
func (s *Service) askApprovers(ctx context.Context, m *record.Migration) (isOnlyStandard bool, _ error) {
	if m.From.IsZero() {
		return false, nil
	}
	if m.From.Before(s.today().AddMonths(-60)) || m.From.After(s.today().AddMonths(12)) {
		return false, procedure.Invalidf("standard.day", "新标准的执行日期最早是 5 年以前，最晚是 1 年以后，请核对年份。")
	}
	isOnlyStandard = true
	for i, c := range m.Cases {
		if !c.Pending() {
			continue
		}
		t, err := s.refitCase(ctx, c.Case, m.Version)
		if err != nil {
			return false, err
		}
		if m.Cases[i].Refusal = t.Refusal; t.Refusal != "" {
			continue
		}
		isOnlyStandard = isOnlyStandard && t.standard != nil && t.standard.IsOnlyChange()
		if t.standard == nil {
			continue
		}
		post, err := s.findApprover(ctx, t)
		if err != nil {
			return false, err
		}
		at := slices.IndexFunc(m.Approvals, func(a record.StandardApproval) bool { return a.Post.IsSame(post) })
		if at < 0 {
			at = len(m.Approvals)
			m.Approvals = append(m.Approvals, record.StandardApproval{Post: post, Cases: map[string]string{}})
		}
		m.Approvals[at].Cases[c.Case] = procedure.DescribeChanges(t.rerated.Changes())
		m.Figures = record.AppendOnce(m.Figures, t.standard.Describe()...)
	}
	return isOnlyStandard, nil
}

// isWaiting reports whether all that is left of an order waits for a confirmation or for its day.
func (s *Service) isWaiting(m record.Migration) bool {
	return m.State == record.MigrationRunning && slices.ContainsFunc(m.Cases, record.MigrationCase.Pending) && !m.HasReadyCases(s.today())
}

func (s *Service) standardsJob() jobs.Job {
	return jobs.Job{Name: "standards", Title: "按新标准调整在办的办件", Every: 30 * time.Second, AtStart: true, Run: s.applyStandards}
}

// applyStandards moves the cases whose new standard is confirmed and has come into force.
func (s *Service) applyStandards(ctx context.Context) error {
	orders, err := s.Definitions.UnfinishedMigrations(ctx)
	for _, m := range orders {
		if len(m.Approvals) > 0 {
			err = errors.Join(err, s.moveReadyCases(ctx, m.Kind))
		}
	}
	return err
}

// moveReadyCases continues the latest order of a definition until no case is ready.
func (s *Service) moveReadyCases(ctx context.Context, kind procedure.Kind) error {
	for {
		m, err := s.Definitions.Migration(ctx, kind)
		if err != nil || !m.HasReadyCases(s.today()) {
			return err
		}
		if _, err := s.moveNextCases(ctx, m); err != nil {
			return err
		}
	}
}
