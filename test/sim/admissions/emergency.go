package admissions

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
)

// The invariants of 紧急事项 in docs/handbook/lists.md: nothing is due after the lapse, and work that
// has begun is paid.

// admissionArrears is what an admissionAudit knows of the payment of an emergency.
type admissionArrears struct {
	endsAs     procedure.CaseState // once everybody is paid; empty: more than the payment goes on
	arrearsDue calendar.Date
	ordered    admissionForm // as the communities were last told
	removed    []string      // after the work had begun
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
	a.expectPayment(procedure.Lapsed)
}

func (a *admissionAudit) isInDebt() bool {
	return a.form.Fen > 0 && a.form.hasBegunEarly(a.Now) && a.awaitsMoney()
}

// expectUnadmitted notes that an answer has ended the application.
func (a *admissionAudit) expectUnadmitted(end procedure.CaseState) {
	if a.isInDebt() {
		a.expectPayment(end)
	} else {
		a.End = end
	}
}

// followWithdrawal notes that the work stops, and that only its payment goes on. An earlier end remains the outcome,
// and so does the completion of work that was paid for and has run to its last day.
func (a *admissionAudit) followWithdrawal() {
	if a.endsAs != "" && (a.endsAs != procedure.Completed || a.funded) {
		return
	}

	end := procedure.Withdrawn
	if a.Approved {
		end = procedure.Cancelled
	}
	if a.funded {
		a.VoidOpenRoundsOf("progress", "inquiry")
	} else {
		a.VoidOpenRounds()
		a.expectPayment(end)
	}
	a.endsAs, a.listed = end, false
}

// noteScope remembers the communities that an answer has removed from work that has begun.
func (a *admissionAudit) noteScope() {
	for _, unit := range a.ordered.Communities {
		if a.ordered.hasBegunEarly(a.Now) && !slices.Contains(a.form.Communities, unit) &&
			!slices.Contains(a.removed, unit) {
			a.removed = append(a.removed, unit)
		}
	}
	a.ordered = a.form
}

// removedPayees returns the removed communities that must be asked about their money.
func (a *admissionAudit) removedPayees() []string {
	return slicex.Filter(a.removed, func(unit string) bool {
		return a.form.Fen > 0 && !slices.Contains(a.form.Communities, unit)
	})
}

// owesLastReport reports whether a community that confirms its money now must report on work that is over.
func (a *admissionAudit) owesLastReport() bool {
	return a.endsAs == procedure.Completed && a.form.Reports != "" && a.form.Reports != "none"
}

// expectPayment notes that only the payment goes on, and how the case ends after it.
func (a *admissionAudit) expectPayment(end procedure.CaseState) {
	a.Next = []string{"funding"}
	a.endsAs = end
	a.Approved = false
	a.lapseClock = ""
	a.lapsesAt = time.Time{}
}

func (a *admissionAudit) awaitsMoney() bool {
	return !a.funded || a.OpenRound("funding") != nil || a.OpenRound("handover") != nil
}

// awaitsPayment is awaitsMoney, and also holds while a report on work that has ended is open.
func (a *admissionAudit) awaitsPayment() bool {
	return a.awaitsMoney() || (a.endsAs != "" && a.OpenRound("progress") != nil)
}

// followArrears lets an emergency whose work is over end only when no payment is open.
func (a *admissionAudit) followArrears(e cases.EventView) {
	isOver := a.form.Urgent && a.form.expiredOn(calendar.DateOf(e.At))
	if isOver && a.listed && !a.executing && a.endsAs == "" {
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
	isPublishedLate := !a.form.hasStrictDates() && !a.form.Start.After(a.listedOn)
	if !a.form.hasBegunEarly(at) && !isPublishedLate {
		return a.form.Start
	}
	if a.arrearsDue.IsZero() {
		a.arrearsDue = sim.AddWorkingDays(calendar.DateOf(at), admissionPublishDays)
	}
	if !a.form.Urgent && a.form.End.After(a.listedOn) && a.form.End.Before(a.arrearsDue) {
		return a.form.End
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
	endsWithLapse := own.Anchor.Equal(lapse.Anchor) && own.Rule.Period.N >= lapse.Rule.Period.N // it may be extended
	if a.lapseClock == "" || !endsWithLapse {
		a.CheckPeriod(p, from)
	}
}
