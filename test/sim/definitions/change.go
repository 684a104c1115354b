package definitions

import (
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/test/sim"
)

// startChange sometimes has somebody who has had a task start a change that the page offers: more often one that the
// world has not seen. A benefit that has been paid long enough ends with a death.
func (d *definitionCase) startChange() {
	w := d.W
	for _, l := range d.def.Order {
		if l.Ask == nil || !l.Ask.Anytime || !d.Case.Case.State.Open() || len(d.Tasks) == 0 {
			continue
		}

		isExecuting := d.Case.Case.State == procedure.Executing
		if !isExecuting && !canWithdraw(d.def, l.Name) {
			continue
		}
		isUnseen := isExecuting && d.count(l.Name) == 0
		if !d.endsBenefit(l.Name) && (d.entered(l.Name) > 1 || (!(isUnseen && w.Chance(30)) && !w.Upset(5))) {
			continue
		}

		for _, by := range append(
			w.WhoMayAnswer(sim.Pick(w, d.Tasks).Holder), w.Holders(d.Case.Case.Unit, d.Case.Case.InitiatorRole)...,
		) {
			var page cases.CaseDetail
			if r := by.Get("/cases/" + d.Number); r.OK() {
				r.Into(&page)
			}
			isOffered := func(o cases.ActionView) bool {
				return o.Action == procedure.ActAmend && o.Stage == l.Name && o.Allowed
			}
			if !slices.ContainsFunc(page.Actions, isOffered) {
				continue
			}
			r := d.Act(by, sim.Object{"action": procedure.ActAmend, "stage": l.Name})
			if !r.OK() && !r.Says("amend.open") {
				d.Failf("refused.amend", "%s is offered: %s", l.Ask.Title, r)
			}
			return
		}
	}
}

// periodsOfBenefit is how many periods of a benefit are played. A monthly one has had two reviews by then.
const periodsOfBenefit = 13

// endsBenefit reports whether it is time for the change that begins at a stage to end a benefit.
func (d *definitionCase) endsBenefit(stage string) bool {
	isLastPayment := func(t cases.TaskView) bool { return t.Round >= periodsOfBenefit && t.RecordsPayment() }
	return slices.ContainsFunc(d.Tasks, isLastPayment) && canWithdraw(d.def, stage)
}

// reviewsBenefit reports whether a stage belongs to the periods of a benefit.
func (d *definitionCase) reviewsBenefit(stage string) bool {
	isBenefit := slices.ContainsFunc(d.def.Lines(), func(l *flow.Line) bool {
		return l.Ask != nil && l.Ask.Payment != nil && len(l.Ask.Payment.Until) > 0
	})
	return isBenefit && d.graph.repeated[stage]
}

// awaitsCheck reports whether a new amount or account is still being decided. A careful payer waits for that.
func (d *definitionCase) awaitsCheck() bool {
	return slices.ContainsFunc(d.OpenTasks(), func(t cases.TaskView) bool {
		s := d.Stage(t.Stage)
		return s.FollowsUp && !s.Optional && !s.CanPay() && (s.Decides || s.CanConsent())
	})
}

// canWithdraw reports whether an answer of a stage leads straight to an end as withdrawn.
func canWithdraw(d *flow.Definition, stage string) bool {
	at := slices.IndexFunc(d.Order, func(l flow.Line) bool { return l.Name == stage })
	return slices.ContainsFunc(d.Stage(stage).Answers, func(a flow.Answer) bool {
		to := d.Line(a.Then)
		if a.Then == "" {
			to = &d.Order[at+1]
		}
		return to != nil && to.End != nil && to.End.State == procedure.Withdrawn
	})
}

// checkChanges reports a change that was started before the execution, unless it can withdraw the application.
func (d *definitionCase) checkChanges() {
	var executing bool
	for _, e := range d.Events {
		executing = executing || e.Type == procedure.CasePhased
		if e.Type != procedure.AmendmentOpened || executing {
			continue
		}
		var opened procedure.Amending
		d.Decode(e.Data, &opened)
		if !canWithdraw(d.def, opened.Stage) {
			d.Failf("definition.change", "a change was started before the execution")
		}
	}
}

// wasChanged reports whether a change has been made in the case, so that it may have ended anywhere in its execution.
func (a *audit) wasChanged() bool {
	return slices.ContainsFunc(a.exits, func(e exit) bool {
		s := a.def.Stage(e.line)
		return s != nil && (s.Anytime || len(s.Updates) > 0) && e.answer != string(procedure.Abandon)
	})
}

// isUpdated reports whether some stage updates a field, or one from which it is computed.
func isUpdated(d *flow.Definition, f flow.Field) bool {
	names := func(l *flow.Line) bool { return l.Ask != nil && slices.Contains(l.Ask.Updates, f.Name) }
	if slices.ContainsFunc(d.Lines(), names) {
		return true
	}
	return f.Computed != nil &&
		slices.ContainsFunc(sourcesOf(f), func(name string) bool { return isUpdated(d, *d.Field(name)) })
}
