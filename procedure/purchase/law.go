package purchase

import (
	"gongzhi/procedure/purchase/planning"
	"gongzhi/rules"
)

// PackID is the rule pack of a purchase.
const PackID = planning.PackID

// The names of the stages that are steps of the plan too. Each is the key of its step.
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
