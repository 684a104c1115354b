package hook

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// Interruption describes a case that was withdrawn or terminated.
type Interruption struct {
	Case    string
	Day     calendar.Date
	Dropped []string // the stages whose tasks its end has closed
	Cause   procedure.EndCause
}

// Debt is money that the applicant's organisation (unit) still owes after its case was withdrawn or terminated.
type Debt struct {
	Title string // what is to be done
	Note  string
	Role  procedure.Role // the role of the post that pays
	// Creditors are the posts of the units to which it is owed. They hear of its settlement, and can dispute it.
	Creditors []procedure.Holder
	// It is due Workdays after the end of the case, or on the earlier day of a dropped task of Stages.
	Workdays int
	Stages   []string

	IsLegal     bool // the law sets its day
	IsAnnounced bool // the case has told the post of it
}
