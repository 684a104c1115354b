package definitions

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/jobs"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file carries out a migration order that changes the rates of a benefit (its "standard"). Such an order names the
// first day of the new rates. Each case is migrated once that day has come and the post that approves its benefit has
// confirmed the change.

// askApprovers adds to m an approval for each post whose cases get a new standard. It reports whether nothing else
// changes for any case.
func (s *Service) askApprovers(ctx context.Context, m *record.Migration) (isOnlyStandard bool, _ error) {
	if m.From.IsZero() {
		return false, nil
	}
	if m.From.Before(s.today().AddMonths(-60)) || m.From.After(s.today().AddMonths(12)) {
		return false, procedure.Invalidf("standard.day",
			"新标准的执行日期须在过去 5 年至未来 1 年之间，请核对年份。")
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
		m.Cases[i].Refusal = t.Refusal
		if t.Refusal != "" {
			continue
		}

		isOnlyStandard = isOnlyStandard && t.standard != nil && t.standard.IsOnlyChange()
		if t.standard == nil {
			continue
		}
		if err := s.askApprover(ctx, m, t, procedure.DescribeChanges(t.rerated.Changes())); err != nil {
			return false, err
		}

		m.Figures = record.AppendOnce(m.Figures, t.standard.Describe()...)
	}

	return isOnlyStandard, s.addEndedCases(ctx, m)
}

// askApprover adds a case, with what changes for it, to the approval of its post.
func (s *Service) askApprover(ctx context.Context, m *record.Migration, t migrationTrial, change string) error {
	post, err := s.findApprover(ctx, t)
	if err != nil {
		return err
	}
	at := slices.IndexFunc(m.Approvals, func(a record.StandardApproval) bool { return a.Post.IsSame(post) })
	if at < 0 {
		at = len(m.Approvals)
		m.Approvals = append(m.Approvals, record.StandardApproval{Post: post, Cases: map[string]string{}})
	}
	m.Approvals[at].Cases[t.kase.Number] = change
	return nil
}

// isWaiting reports whether all that is left of an order waits for a confirmation or for its day.
func (s *Service) isWaiting(m record.Migration) bool {
	return m.State == record.MigrationRunning && slices.ContainsFunc(m.Cases, record.MigrationCase.Pending) &&
		!m.HasReadyCases(s.today())
}

func (s *Service) standardsJob() jobs.Job {
	return jobs.Job{
		Name:    "standards",
		Title:   "按新标准调整在办的办件",
		Every:   30 * time.Second,
		AtStart: true,
		Run:     s.applyStandards,
	}
}

// applyStandards moves the cases whose new standard is confirmed and has come into force.
func (s *Service) applyStandards(ctx context.Context) error {
	orders, err := s.Definitions.UnfinishedMigrations(ctx)
	if err != nil {
		return err
	}

	return each.Do(ctx, orders, s.nameOrder, func(m record.Migration) error {
		if len(m.Approvals) == 0 {
			return nil
		}
		return errors.Join(s.resumeDeferredCases(ctx, m), s.moveReadyCases(ctx, m.Kind))
	})
}

// nameOrder returns what an operator calls an order to move cases to a later version.
func (s *Service) nameOrder(m record.Migration) string {
	p, _ := s.Cases.Procedure(m.Kind)
	return "「" + cmp.Or(p.Name, string(m.Kind)) + "」改按新版办理"
}

// moveReadyCases continues the latest order of a definition until each ready case has been tried once.
func (s *Service) moveReadyCases(ctx context.Context, kind procedure.Kind) (failed error) {
	tried := map[string]bool{}
	for ctx.Err() == nil {
		m, err := s.Definitions.Migration(ctx, kind)
		if err != nil || !m.HasReadyCases(s.today()) {
			return errors.Join(failed, err)
		}

		next := s.chooseNextCases(m, tried)
		if len(next) == 0 {
			return failed
		}
		for _, c := range next {
			tried[c.Case] = true
		}

		_, err = s.moveCases(ctx, m, next)
		failed = errors.Join(failed, err)
		if each.IgnoreBadItems(err) != nil {
			return failed
		}
	}
	return ctx.Err()
}

// resumeDeferredCases makes the deferred cases ready in which something has happened since they were tried.
func (s *Service) resumeDeferredCases(ctx context.Context, m record.Migration) error {
	deferred := slicex.FilterMap(m.Cases, func(c record.MigrationCase) (string, bool) { return c.Case, c.IsDeferred() })
	seqs := map[string]int64{}
	unread := each.Do(ctx, deferred, each.Named("办件"), func(number string) error {
		kase, err := s.Cases.Reader.Case(ctx, access.Everything, number)
		seqs[number] = kase.Seq
		return err
	})

	hasChanged := false
	for i, c := range m.Cases {
		if seqs[c.Case] > c.TriedAt {
			m.Cases[i] = record.MigrationCase{Case: c.Case, TriedAt: c.TriedAt}
			hasChanged = true
		}
	}

	if !hasChanged {
		return unread
	}
	m.State = record.MigrationRunning
	err := s.Definitions.SaveMigration(ctx, m, record.AuditEntry{})
	if no := procedure.AsError(err); no != nil && no.Kind == procedure.Conflict { // the next run reads the order again
		return unread
	}

	return errors.Join(unread, err)
}

// applyStandard is migrateCase for a case with a confirmed standard. If it refuses, it is deferred. If it has ended, it
// only has arrears.
func (s *Service) applyStandard(
	ctx context.Context, m record.Migration, c *record.MigrationCase,
) ([]procedure.Arrear, error) {
	kase, err := s.Cases.Reader.Case(ctx, access.Everything, c.Case)
	if err != nil {
		return nil, err
	}

	if kase.ClosedAt != nil && kase.Version < m.Version {
		c.TriedAt = 0
		arrears, err := s.findEndedArrears(ctx, m, &migrationTrial{kase: kase}, m.ApprovalOf(c.Case).Post)
		if err == nil {
			*c = record.MigrationCase{Case: c.Case, Ended: true, Refusal: "本办件已结束，有差额的已列入补发清单"}
		}
		return arrears, err
	}

	arrears, err := s.migrateCase(ctx, m, c)
	if no := procedure.AsError(err); no != nil {
		c.TriedAt = kase.Seq
		c.Busy = no.Code == codeDeferred || no.Code == "migrate.stale"
	}

	return arrears, err
}
