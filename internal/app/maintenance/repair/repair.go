// Package repair brings the workflows in Temporal (the "engine") back into agreement with the event logs in the
// database. It repairs one case on an operator's request, or all cases with Recover.
package repair

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"time"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/engine"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
	"gongzhi/server/module"
	"gongzhi/workflows/recovery"
)

// Repairer repairs cases whose workflow is stuck, lost or out of step with the event log.
type Repairer struct {
	*engine.Inspector
	Store    *stores.Store
	Tell     func(ctx context.Context, numbers []string, signal string, payload any) error
	Features []module.Module // set by assemble
	Recovery *recovery.Service
}

// Opener connects to the database and the engine of some settings, and calls use with a repairer on them.
// Package app provides it.
type Opener func(ctx context.Context, cfg config.Config, use func(Repairer) error) error

// Retry retries the unfinished activities of a case at once, and marks its stored faults as stale, so that the next
// sweep rechecks them.
func (m Repairer) Retry(ctx context.Context, number string, by record.RepairRequest) error {
	if err := m.Inspector.Retry(ctx, number, by); err != nil {
		return err
	}
	return m.Store.MarkFaultsStale(ctx, number)
}

// Reconcile makes engine and event log agree, and ends no case. It rebuilds the case's projections, and its
// workflow if that is lost, out of step, unreadable or near a limit of the engine. For a closed case it sends the
// outcome to the parent again. It refuses an open case whose filing or events cannot be read.
func (m Repairer) Reconcile(ctx context.Context, number string, by record.RepairRequest) error {
	isLost, err := m.isLost(ctx, number)
	if err != nil {
		return err
	}
	if isLost {
		return procedure.Errorf(procedure.Conflict, recovery.CodeUnrecoverable,
			"本办件的申请内容或办理记录无法读取，无法校正。请在「放弃并终止」后通知申请人重新发起。")
	}

	drift, err := m.Examine(ctx, number)
	if err != nil {
		return err
	}
	if drift == record.Unrecorded {
		return m.refile(ctx, number)
	}
	if err := m.Store.Refold(ctx, number); err != nil {
		return err
	}
	if drift != record.InStep {
		return explainFailedRebuild(m.Rebuild(ctx, number, drift, by), drift)
	}

	kase, err := m.Store.Case(ctx, record.Scope{{Everything: true}}, number)
	if err != nil || kase.State.Open() {
		return err
	}

	// the parent may have missed the signal
	return m.signalParent(ctx, kase, procedure.Outcome{State: kase.State, Result: kase.Result})
}

// isLost reports whether a case is open, and so damaged that no rebuild repairs it.
func (m Repairer) isLost(ctx context.Context, number string) (bool, error) {
	if err := m.Store.CheckCase(ctx, number); !damage.IsLasting(err) {
		_, rest := damage.Split(err)
		return false, rest
	}
	state, err := m.Store.CaseState(ctx, number)
	return err == nil && state.Open(), err
}

// explainFailedRebuild adds advice for the operator to the refusal of a rebuild. It returns other errors unchanged.
func explainFailedRebuild(err error, drift record.Drift) error {
	why := procedure.AsError(err)
	if why == nil {
		return err
	}
	advice := "请找回流程引擎的备份，或在「放弃并终止」后重新发起。"
	if drift == record.Long {
		advice = "请通知发起单位尽早办结，剩余工作另行发起；如已无法办理，请选择「放弃并终止」。"
	}
	return procedure.Errorf(why.Kind, why.Code, "无法按记录重建：%s。办件未作改动。%s", why.Message, advice)
}

// refile repairs a case that has no events, if its filing is still pending: it deletes the ended workflow, so that
// the filing is resent. Otherwise it returns a refusal, because the database is an older copy that lacks the form
// and the opinions.
func (m Repairer) refile(ctx context.Context, number string) error {
	waits, err := m.Store.IsFilingPending(ctx, number)
	if err != nil {
		return err
	}
	if waits {
		return m.Forget(ctx, number)
	}
	return procedure.Errorf(procedure.Conflict, recovery.CodeUnrecoverable,
		"记录中无本办件，申请和意见均已丢失，无法校正。如有较新的数据库备份，请从备份恢复；否则请在「放弃并终止」后通知申请人重新发起。")
}

// MayAbandon returns nil if a case may be abandoned, and a refusal if it is in step or Reconcile would repair it. A
// failed workflow may be abandoned, because it could fail again after a rebuild, and so may a case whose filing or
// events cannot be read.
func (m Repairer) MayAbandon(ctx context.Context, number string) error {
	if isLost, err := m.isLost(ctx, number); err != nil || isLost {
		return err
	}

	drift, err := m.Examine(ctx, number)
	waits, err2 := m.Store.IsFilingPending(ctx, number)
	in, _, err3 := m.Inside(ctx, number)
	switch err := errors.Join(err, err2, err3); {
	case err != nil:
		return err
	case drift == record.InStep:
		return procedure.Errorf(procedure.Conflict, "machine.sound", "本办件的记录与流程引擎已一致，无需放弃。")
	case drift == record.Unrecorded && !waits, drift == record.Ended && in.Status == "Failed":
		return nil
	case !waits && drift != record.Outlived:
		if err := m.TryRebuild(ctx, number); procedure.AsError(err) != nil {
			return nil
		} else if err != nil {
			return err
		}
	}

	return procedure.Errorf(procedure.Conflict, "machine.mendable",
		"本办件可通过「校正」恢复，无需放弃。如不再办理，请校正后在办件页面终止。")
}

// Abandon terminates a case that its workflow cannot end, in the name of by.Actor, unless MayAbandon refuses. It stops
// the workflow and appends the closing events. For a case without events it only stops the workflow and keeps the
// number from being reused. A case with lasting damage is given up.
func (m Repairer) Abandon(ctx context.Context, number string, by record.RepairRequest) error {
	if err := m.MayAbandon(ctx, number); err != nil {
		return err
	}

	isLost, err := m.isLost(ctx, number)
	if err != nil {
		return err
	}
	last, err := m.Store.LastEvent(ctx, number)
	if err != nil && !damage.Is(err) { // a damaged event still has its number
		return err
	}
	in, _, err := m.Inside(ctx, number)
	if err != nil {
		return err
	}

	if in.Running() {
		if err := m.Terminate(ctx, in, by); err != nil {
			return err
		}
	}

	if last.Seq == 0 {
		return m.Store.SkipCaseNumber(ctx, number)
	}
	if err := m.Store.Refold(ctx, number); err != nil && !damage.Is(err) { // the stored rows then have to do
		return err
	}

	if err := m.recordTermination(ctx, number, by); err != nil || !isLost {
		return err
	}
	return m.Store.GiveUpCase(ctx, number)
}

// SkipLostNumbers advances the case number counters past the cases that the engine began after the database's last one,
// so that a restored database does not reuse their numbers. If demo is true it reads all of the engine's cases, because
// a demo's case time is virtual.
func (m Repairer) SkipLostNumbers(ctx context.Context, demo bool) error {
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	last, err := m.Store.LastStart(ctx)
	if err != nil {
		return err
	}

	if demo {
		last = time.Unix(1, 0)
	}

	numbers, err := m.BegunSince(ctx, last.Add(-time.Second))
	highest := map[string]string{} // by counter
	for _, number := range numbers {
		counter := number[:strings.LastIndex(number, "-")+1]
		if other := highest[counter]; cmp.Or(cmp.Compare(len(number), len(other)), cmp.Compare(number, other)) > 0 {
			highest[counter] = number
		}
	}

	for _, number := range highest {
		err = cmp.Or(err, m.Store.SkipCaseNumber(ctx, number))
	}
	return err
}

// recordTermination terminates a case whose workflow is gone: it appends the events that close its tasks, stop its
// clocks, undo its effects and close it, and signals its parent and children. It assigns the events' sequence numbers
// itself, as no workflow does any more.
func (m Repairer) recordTermination(ctx context.Context, number string, by record.RepairRequest) error {
	desk, err := m.Store.CaseDesk(ctx, record.Scope{{Everything: true}}, number)
	if err != nil {
		return err
	}

	deadlines, err := m.Store.CaseDeadlines(ctx, number)
	if err != nil {
		return err
	}
	const why = "办件在流程引擎中不能继续，由运行监控人员终止"
	cleanup, err := loadCleanup(ctx, m.Store, desk.Case)
	if damage.Is(err) {
		cleanup, err = procedure.Cleanup{Poll: true, List: true}, nil
	}
	if err != nil {
		return err
	}

	c := &caseCloser{ctx: ctx, store: m.Store, features: m.Features, kase: desk.Case, at: by.At}
	for _, t := range desk.Tasks {
		if t.State == record.TaskOpen || t.State == record.TaskBlocked {
			c.addEvent(procedure.TaskClosed, procedure.SystemEngine, procedure.Dropped{
				Task:  t.ID,
				Cause: procedure.DropUnneeded,
				Why:   why,
			})
		}
	}

	if p := desk.Case.Correction; p != nil {
		c.addEvent(procedure.CorrectionDropped, procedure.SystemEngine,
			procedure.Abandoned{Proposal: p.Seq, CaseEnded: true})
	}

	for _, d := range deadlines {
		if d.State != "stopped" {
			c.addEvent(procedure.ClockStopped, procedure.SystemEngine, procedure.Clocked{
				Clock:    d.Clock,
				Title:    d.Title,
				Basis:    d.Basis,
				Deadline: d.Deadline,
			})
		}
	}

	o := procedure.Outcome{State: procedure.Terminated, Result: why + "：" + by.Reason}
	cleanup.Run(c, "办件终止，事项退出清单："+desk.Case.Title)
	if c.err != nil {
		return c.err
	}

	c.addEvent(procedure.CaseClosed, by.Actor, procedure.Closed{Outcome: o})
	if err := m.Store.AppendAbandonment(ctx, number, c.events, by); err != nil {
		return err
	}
	return errors.Join(m.signalParent(ctx, desk.Case, o), m.signalChildren(ctx, number, o))
}

// signalParent sends the outcome of a case to its parent, as its workflow would have done.
func (m Repairer) signalParent(ctx context.Context, c record.Case, o procedure.Outcome) error {
	if c.Parent == "" {
		return nil
	}
	return m.Tell(ctx, []string{c.Parent}, procedure.FamilySignal, procedure.FamilyNews{Case: c.Number, Outcome: o})
}

// signalChildren sends the outcome of a case to the children that end with it.
func (m Repairer) signalChildren(ctx context.Context, number string, o procedure.Outcome) error {
	ending, err := m.Store.ChildrenEndingWith(ctx, number)
	if err != nil {
		return err
	}
	return m.Tell(ctx, ending, procedure.FamilySignal, procedure.FamilyNews{Case: number, Outcome: o})
}
