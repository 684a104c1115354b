package admissions

import (
	"slices"

	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// This file has the steps of a refusal whose version has OnlyAcknowledged.

// collectAcknowledgements asks everyone concerned to confirm having read the receipt.
func (c refusalCase) collectAcknowledgements() procedure.Outcome {
	notifyAssigner := func(lane caserun.Case) {
		unit := c.facts.Department
		lane.Decide(refusal.DepartmentKnows, c.askAssigner(), caserun.For(unit), caserun.Until(func() bool {
			return c.facts.Department != unit
		}), caserun.WithCloseReason(caserun.WhyReplaced))
	}

	c.OnCorrection(func(lane caserun.Case, made procedure.Correction) {
		if slices.Contains(made.Fields, "department") {
			notifyAssigner(lane)
		}
	})

	c.Together(
		func(lane caserun.Case) { lane.Decide(refusal.OfficeKnows) },
		func(lane caserun.Case) { lane.Decide(refusal.SupervisionKnows) },
		notifyAssigner,
	)
	return refusalStands("已拒绝，各方已阅")
}

// formerStreetStage returns a stage of the assigner for which the case looks up the street's office in a step of its
// own, as earlier releases did.
func formerStreetStage(s procedure.Stage) procedure.Stage {
	s.Seat, s.Fallback = refusal.Street, procedure.StreetHead
	return s
}
