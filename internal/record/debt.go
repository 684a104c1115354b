package record

import (
	"time"

	"gongzhi/procedure"
)

// Settlement records that what a case still owed (see procedure.Debt) has been settled.
type Settlement struct {
	Title string          `json:"title" doc:"the thing that was owed"`
	Note  string          `json:"note" doc:"a note on how it was paid, or why nothing was to be paid"`
	By    procedure.Actor `json:"by" doc:"the person who recorded the settlement"`
	At    time.Time       `json:"at" doc:"the time at which the settlement was recorded"`
}

// WasInterrupted reports whether the case was withdrawn or terminated.
func (c Case) WasInterrupted() bool {
	return c.State == procedure.Withdrawn || c.State == procedure.Cancelled || c.State == procedure.Terminated
}
