package admissions

import (
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

// The invariants of 紧急事项 in docs/handbook/lists.md: nothing is due after the lapse, and work that has begun is paid.

// admissionArrears is what an admissionAudit knows of the payment of an emergency.
type admissionArrears struct {
	endsAs     procedure.CaseState // once everybody is paid; empty: more than the payment goes on
	arrearsDue calendar.Date
}

func (f admissionForm) hasBegunEarly(at time.Time) bool {
	return f.Urgent && !f.Start.After(calendar.DateOf(at))
}

// expectEmergencyLapse notes what must follow when the period of an emergency has run out.
func (a *admissionAudit) expectEmergencyLapse() {
	if a.form.Fen == 0 || !a.form.Start.Before(calendar.DateOf(a.lapsesAt)) {
		a.End = procedure.Lapsed
		return
	}
	a.VoidOpenRounds()
	a.Next = []string{"funding"}
	a.endsAs = procedure.Lapsed
	a.Approved = false
	a.lapseClock = ""
	a.lapsesAt = time.Time{}
}

func (a *admissionAudit) awaitsPayment() bool {
	return !a.funded || a.OpenRound("funding") != nil || a.OpenRound("handover") != nil
}

// followArrears lets an emergency whose work is over end only when no payment is open.
func (a *admissionAudit) followArrears(e cases.EventView) {
	isOver := a.form.Urgent && a.form.expiredOn(calendar.DateOf(e.At))
	if isOver && a.listed && !a.executing {
		a.endsAs = procedure.Completed
	}
	closes := e.Type == procedure.TaskClosed || e.Type == procedure.CaseClosed
	if closes && a.endsAs != "" && a.End == "" && len(a.Next) == 0 && !a.awaitsPayment() {
		a.End = a.endsAs
		a.VoidOpenRounds()
	}
}

// fundingDay returns the day on which a payment that is asked for at a moment is due.
func (a *admissionAudit) fundingDay(at time.Time) calendar.Date {
	if !a.form.hasBegunEarly(at) {
		return a.form.Start
	}
	if a.arrearsDue.IsZero() {
		a.arrearsDue = sim.AddWorkingDays(calendar.DateOf(at), admissionPublishDays)
	}
	return a.arrearsDue
}

// checkPeriod is CheckPeriod, except that no task of an emergency is due after its lapse.
func (a *admissionAudit) checkPeriod(p procedure.Opened, from time.Time) {
	_, isPaused := a.pausedBy[p.Clock]
	if !a.lapsesAt.IsZero() && !isPaused && (p.Due == nil || p.Due.After(a.lapsesAt)) {
		a.Failf("emergency", "%s is due on %q, and the case lapses at %s", p.Title, p.Day, sim.FormatMoment(a.lapsesAt))
	}
	own, lapse := a.Clocks[p.Clock], a.Clocks[a.lapseClock]
	if a.lapseClock == "" || own.Rule != lapse.Rule || !own.Anchor.Equal(lapse.Anchor) {
		a.CheckPeriod(p, from)
	}
}
