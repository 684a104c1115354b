package purchase

import (
	"gongzhi/internal/purchases/planning"
	"gongzhi/rules"
)

// PackID identifies the rule pack of purchases, the table of their legal periods and limits.
const PackID = planning.PackID

// The names of the stages that are also steps of the timetable (see package planning). Each name is the key of its
// step.
const (
	Intent   = planning.Intent
	Start    = planning.Start
	Open     = planning.Open
	Reported = planning.Reported
	Decided  = planning.Decided
	Result   = planning.Result
	Signed   = planning.Signed
	Accepted = planning.Accepted
)

// UnderProcurementLaw reports whether government procurement law, with its notices and remedies, applies to a method.
func UnderProcurementLaw(c rules.Channel) bool { return c != rules.BelowLimit }
