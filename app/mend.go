package app

import (
	"cmp"
	"context"
	"errors"
	"time"

	"gongzhi/internal/engine"
	"gongzhi/internal/module"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store"
)

// repairer sets going again what stands still in the machine.
type repairer struct {
	*engine.Inspector
	store    *store.Store
	tell     func(ctx context.Context, numbers []string, signal string, payload any) error
	features []module.Module // set by assemble
}

// Retry retries the unfinished activities of a case at once. The next sweep asks the engine whether they still fail.
func (m repairer) Retry(ctx context.Context, number string, by record.RepairRequest) error {
	if err := m.Inspector.Retry(ctx, number, by); err != nil {
		return err
	}
	return m.store.DoubtFaults(ctx, number)
}

// Reconcile makes engine and event log agree. It rebuilds the case's projections, and closes a case whose workflow ended without recording it,
// in the name of whoever asked.
func (m repairer) Reconcile(ctx context.Context, number string, by record.RepairRequest) error {
	err := m.store.Refold(ctx, number)
	var refusal *procedure.Error
	if errors.As(err, &refusal) && refusal.Code == store.CodeCase {
		return m.unrecorded(ctx, number, by, refusal)
	}
	if err != nil {
		return err
	}
	kase, err := m.store.Case(ctx, record.Scope{{Everything: true}}, number)
	if err != nil {
		return err
	}
	if !kase.State.Open() { // whoever waits for it is told once more
		return m.tellParent(ctx, kase, procedure.Outcome{State: kase.State, Result: kase.Result})
	}
	in, known, err := m.Inside(ctx, number)
	if err != nil || known && (in.Status == "Running" || in.Status == "Paused") {
		return err
	}
	return m.close(ctx, number, by)
}

// unrecorded mends a case of which nothing is on record. If its application is still kept, the engine ended it at once: it forgets it, and
// the application is sent again. Otherwise the record is an older copy, and form and opinions are gone: the case is ended.
func (m repairer) unrecorded(ctx context.Context, number string, by record.RepairRequest, none error) error {
	in, known, err := m.Inside(ctx, number)
	if err != nil {
		return err
	}
	waits, err := m.store.Awaited(ctx, number)
	switch {
	case err != nil:
		return err
	case waits:
		return m.Forget(ctx, number)
	case !known:
		return none
	}
	if state, err := m.store.Standing(ctx, number); err != nil || state != "" { // it has begun meanwhile
		return err
	}
	return errors.Join(m.store.PassOver(ctx, number), m.Terminate(ctx, in, by))
}

// passOverLost keeps an older copy of the record from giving numbers again that the engine knows.
func (m repairer) passOverLost(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, namespaceLimit)
	defer cancel()
	last, err := m.store.LastStart(ctx)
	if err != nil {
		return err
	}
	numbers, err := m.BegunSince(ctx, last.Add(-time.Second))
	for _, number := range numbers {
		err = cmp.Or(err, m.store.PassOver(ctx, number))
	}
	return err
}

// close writes the end of a case that its workflow did not write: it is gone, so nobody else gives numbers to events any more.
func (m repairer) close(ctx context.Context, number string, by record.RepairRequest) error {
	desk, err := m.store.CaseDesk(ctx, record.Scope{{Everything: true}}, number)
	if err != nil {
		return err
	}
	deadlines, err := m.store.CaseDeadlines(ctx, number)
	if err != nil {
		return err
	}
	const why = "办件在流程引擎中已被结束"
	cleanup, err := cleanupOf(ctx, m.store, desk.Case)
	if err != nil {
		return err
	}
	c := &closing{ctx: ctx, store: m.store, features: m.features, kase: desk.Case, at: by.At}
	for _, t := range desk.Tasks {
		if t.State == record.TaskOpen || t.State == record.TaskBlocked {
			c.add(procedure.TaskClosed, procedure.SystemEngine, procedure.Dropped{Task: t.ID, Why: why})
		}
	}
	for _, d := range deadlines {
		if d.State != "stopped" {
			c.add(procedure.ClockStopped, procedure.SystemEngine, procedure.Clocked{Clock: d.Clock, Title: d.Title, Basis: d.Basis, Deadline: d.Deadline})
		}
	}
	o := procedure.Outcome{State: procedure.Terminated, Result: why + "：" + by.Reason}
	if cleanup.Run(c, "办件终止，事项退出清单："+desk.Case.Title); c.err != nil {
		return c.err
	}
	c.add(procedure.CaseClosed, by.Actor, procedure.Closed{Outcome: o})
	if _, err = m.store.Append(ctx, number, c.events); err != nil {
		return err
	}
	return errors.Join(m.tellParent(ctx, desk.Case, o), m.tellChildren(ctx, number, o))
}

// sinceEngine maps moments of the engine to case time.
func (k *clock) sinceEngine(t time.Time) time.Time { return k.Mapping().Case(t) }
