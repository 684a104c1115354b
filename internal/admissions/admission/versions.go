package admission

import (
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// A case keeps the version of the steps under which it was filed. This file has the ways in which the earlier
// versions of an admission differ.

// How version 1 differs from version 2.
const (
	// ReviewAwaitsEverybody means that the joint review is due with the decision, and stays open until every member has
	// answered.
	ReviewAwaitsEverybody procedure.Difference = "review awaits everybody"
	// AcceptanceRunsOn means that a suspension does not move the deadline of the formal review.
	AcceptanceRunsOn procedure.Difference = "acceptance runs on"
)

// How version 2 differs from version 3.
const (
	// StrictDates means that an application is refused if its work starts within the lead time or lasts one day, and
	// that the payment is due on the first day even if that has passed at the publication. An emergency is exempt.
	StrictDates procedure.Difference = "strict dates"
	// AsksToPayNothing means that work without money passes the stage Funding too.
	AsksToPayNothing procedure.Difference = "asks to pay nothing"
)

// How version 3 differs from today's steps.
const (
	// ClosesOnLastDay means that the last report is due by the work's last day, and that the case closes with that day.
	ClosesOnLastDay procedure.Difference = "closes on the last day"
	// LapsesBeforeEntry means that an emergency lapses on its day even if the meeting may have decided it.
	LapsesBeforeEntry procedure.Difference = "lapses before the entry"
)

var versions = procedure.Versions{
	{ReviewAwaitsEverybody, AcceptanceRunsOn},
	{StrictDates, AsksToPayNothing},
	{ClosesOnLastDay, LapsesBeforeEntry},
}

// Has reports whether the form's version of the steps has a difference.
func (f Form) Has(d procedure.Difference) bool { return versions.Of(f.Version).Has(d) }

// Has reports whether the case's version of the steps has a difference.
func (f Facts) Has(d procedure.Difference) bool { return versions.Of(f.Version).Has(d) }

// declareVersion changes today's declaration into that of the version with p's differences.
func declareVersion(p *procedure.Procedure) {
	p.EditStage(ReviewAwaitsEverybody, JointReview, awaitEverybody)
}

// awaitEverybody changes JointReview into the stage with ReviewAwaitsEverybody.
func awaitEverybody(s *procedure.Stage) {
	s.Basis = procedure.Basis{Text: "系统默认：自受理起 15 个工作日内完成审批", Tag: rules.Default, Figure: DecisionPeriod}
	s.Clock = DecisionClock
	s.Within = procedure.Workdays(DecisionPeriod)
	s.Undated = ""
	s.Silence = procedure.Duty
}
