package record

import (
	"time"

	"gongzhi/internal/procedure"
)

// Settlement records that what a case still owed (see hook.Debt) has been settled.
type Settlement struct {
	Title string          `json:"title" doc:"the thing that was owed"`
	Note  string          `json:"note" doc:"a note on how it was paid, or why nothing was to be paid"`
	By    procedure.Actor `json:"by" doc:"the person who recorded the settlement"`
	At    time.Time       `json:"at" doc:"the time at which the settlement was recorded"`

	Dispute *SettlementDispute `json:"dispute,omitempty" doc:"the objection of a unit that was owed the money; the debt is then open again"`
}

// SettlementDispute says that money which was recorded as settled has not come.
type SettlementDispute struct {
	Note string          `json:"note" doc:"a note on what is still missing"`
	By   procedure.Actor `json:"by" doc:"the person who disputed the settlement"`
	At   time.Time       `json:"at" doc:"the time at which the settlement was disputed"`
}

// Stands reports whether s is a settlement that nobody has disputed. It may be nil.
func (s *Settlement) Stands() bool { return s != nil && s.Dispute == nil }

// WasInterrupted reports whether the case was withdrawn or terminated.
func (c Case) WasInterrupted() bool {
	return c.State == procedure.Withdrawn || c.State == procedure.Cancelled || c.State == procedure.Terminated
}
