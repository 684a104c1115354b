// Package burden computes the burden ledger (减负台账): how much work the departments have given to each community
// through admissions, and whether they have paid for it. A "matter" is the work of one admission.
//
// Begin with [Ledger], which sums up what each matter adds for a community. Notes states the same rules for the reader.
package burden

import (
	"gongzhi/calendar"
	"gongzhi/internal/admissions"
	"gongzhi/internal/procedure"
)

// Matter is what the ledger needs of one admission. It never changes once it is read.
type Matter struct {
	Terms
	Number     string
	Title      string
	Department string // unit code
	State      procedure.CaseState
	StateName  string
	EndName    string // what pages show in place of StateName, if that differs
	// Ended is the day on which the case has closed, or the work has stopped while the case stays open for its payment.
	// It is zero until then.
	Ended calendar.Date
	// AwaitsMeeting is set while the application is being heard, reviewed or decided.
	AwaitsMeeting bool
	// Decided is the day on which the joint meeting has last admitted or rejected it, or zero.
	Decided calendar.Date

	isAdmitted   bool
	isRefused    bool
	wasPublished bool
	fundedFen    int64              // the payment to each community that the applicant has entered for all of them
	hasDebt      bool               // the end of the case has left a debt to the communities that were not paid
	settledFen   int64              // the amount for each of those, once the applicant has recorded the settlement
	receipts     map[string]receipt // keyed by the community that was asked to confirm
	findings     []finding
}

// Terms are the fields of the form in force that the ledger counts. The workload and the money are for each community.
// In a Matter, Start is the first day as the list has it.
type Terms struct {
	admissions.Term
	Communities []string `json:"communities"`
	PersonDays  float64  `json:"person_days"`
	Fen         int64    `json:"fen"`
}

// receipt is the state of one community's money.
type receipt struct {
	answer       procedure.Answer // the answer to its last confirmation; empty while that is unanswered
	paidFen      int64
	confirmedFen int64
	hasDenied    bool // it has once answered that its money is missing, so only a repayment counts
	didNothing   bool // it has answered that it has not begun the work
}

// finding is an upheld complaint of excess demands (加码).
type finding struct {
	community string
	year      int
}

// endBy notes that the work has ended on a day, unless it has ended earlier.
func (m *Matter) endBy(day calendar.Date) {
	if m.Ended.IsZero() || day.Before(m.Ended) {
		m.Ended = day
	}
}

// applyOutcome lets the end of a case overrule its answers, because a correction may have sent it back before.
func (m *Matter) applyOutcome(state procedure.CaseState) {
	m.isRefused = m.isRefused || state == procedure.Refused || state == procedure.Rejected
	m.isAdmitted = m.isAdmitted && !m.isRefused && state != procedure.Withdrawn
}

func (m *Matter) isMoneyMissing() bool {
	for _, r := range m.receipts {
		if r.answer == procedure.Missing {
			return true
		}
	}
	return false
}

// Year returns the year under which the matter is counted: that of its first day, or of its end if that is earlier.
func (m *Matter) Year() int {
	if m.hasEndedBeforeStart() {
		return m.Ended.Year
	}
	return m.Start.Year
}

func (m *Matter) hasEndedBeforeStart() bool { return !m.Ended.IsZero() && m.Ended.Before(m.Start) }

// lastsUntil reports whether the work neither expires nor has ended before day.
func (m *Matter) lastsUntil(day calendar.Date) bool {
	endsBefore := func(end calendar.Date) bool { return !end.IsZero() && end.Before(day) }
	return !endsBefore(m.End) && !endsBefore(m.Ended)
}
