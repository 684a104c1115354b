package record

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// A standard is the official rate of a benefit. When it changes, running cases are moved to it by a Migration, and
// the responsible post must confirm the new amounts. This file tracks those confirmations and the back payments
// (arrears).

// StandardApproval asks one post to confirm a new standard for all its cases of a Migration.
type StandardApproval struct {
	Post  procedure.Holder  `json:"post"`
	Cases map[string]string `json:"cases"`        // by number, what would have changed when the order was given
	By    *procedure.Actor  `json:"by,omitempty"` // who has confirmed it
	At    time.Time         `json:"at,omitzero"`
}

// OpenArrear is an arrear that its payer has not settled yet.
type OpenArrear struct {
	procedure.Arrear
	Case  string    `json:"case"`
	Since time.Time `json:"since"`
}

// ApprovalOf returns the approval that a case needs, or nil if it gets no new standard.
func (m Migration) ApprovalOf(number string) *StandardApproval {
	for i, a := range m.Approvals {
		if a.Cases[number] != "" {
			return &m.Approvals[i]
		}
	}
	return nil
}

// IsReady reports whether a case is to be moved, and waits neither for a confirmation nor for the day of
// its new standard.
func (m Migration) IsReady(c MigrationCase, today calendar.Date) bool {
	approval := m.ApprovalOf(c.Case)
	isDue := approval == nil || (approval.By != nil && !today.Before(m.From))
	return m.State == MigrationRunning && c.Pending() && isDue
}

// IsOverdue reports whether a case has still to move to a standard that is confirmed and in force.
func (m Migration) IsOverdue(c MigrationCase, today calendar.Date) bool {
	return (c.IsDeferred() || m.IsReady(c, today)) && m.ApprovalOf(c.Case) != nil
}

// HasReadyCases reports whether some case IsReady.
func (m Migration) HasReadyCases(today calendar.Date) bool {
	return slices.ContainsFunc(m.Cases, func(c MigrationCase) bool { return m.IsReady(c, today) })
}

// Awaits reports whether cases wait for the post of a to decide.
func (m Migration) Awaits(a StandardApproval) bool {
	isWaiting := func(c MigrationCase) bool { return c.Pending() && a.Cases[c.Case] != "" }
	return m.State == MigrationRunning && a.By == nil && slices.ContainsFunc(m.Cases, isWaiting)
}

// IsDeferred reports whether the case has refused a confirmed standard, and will be tried again.
func (c MigrationCase) IsDeferred() bool { return c.Refusal != "" && c.TriedAt > 0 }

// Refuse gives the selected cases that may still move a final refusal.
func (m *Migration) Refuse(why string, selects func(MigrationCase) bool) {
	for i, c := range m.Cases {
		if (c.Pending() || c.IsDeferred()) && selects(c) {
			m.Cases[i] = MigrationCase{Case: c.Case, Refusal: why}
		}
	}
	m.FinishIfDone()
}

// FinishIfDone finishes the order if every case has its result. Deferred cases do not keep it open, so another
// order can replace it.
func (m *Migration) FinishIfDone() {
	m.Retries = slices.ContainsFunc(m.Cases, MigrationCase.IsDeferred)
	if !slices.ContainsFunc(m.Cases, MigrationCase.Pending) {
		m.State = MigrationFinished
	}
}

// Arrears has at most one arrear for each amount of a payment.
type Arrears []OpenArrear

// Add lists an arrear. It is set off against one of the same payment, so a mistyped standard leaves nothing behind.
func (all *Arrears) Add(a OpenArrear) {
	i := slices.IndexFunc(*all, func(o OpenArrear) bool { return o.Case == a.Case && o.IsOfSamePayment(a.Arrear) })
	if i >= 0 {
		a.Was -= (*all)[i].Is - (*all)[i].Was
		*all = slices.Delete(*all, i, i+1)
	}
	if a.Was != a.Is {
		*all = append(*all, a)
	}
}
