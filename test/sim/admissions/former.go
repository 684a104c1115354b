package admissions

import (
	"maps"
	"slices"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// formerModel files admissions and refusals in their earlier versions, as an earlier release has left them running. The
// models of today's steps drive them.
func formerModel() sim.Model {
	return sim.Model{
		Name:     "former",
		Kinds:    []procedure.Kind{"admission", "refusal"},
		Weight:   1,
		IsFormer: true,
		File: func(w *sim.World) {
			if w.Chance(25) {
				fileFormerRefusal(w)
			} else {
				fileFormerAdmission(w)
			}
		},
	}
}

// fileFormerAdmission files an application in any earlier version. Its dates keep the lead time.
func fileFormerAdmission(w *sim.World) {
	w.AllowEarlierSteps()
	by, form := drawAdmission(w)
	form["version"] = w.Between(1, len(admission.Procedure().Versions()))
	if w.Tape == nil && w.Chance(20) {
		form["fen"] = 0
	}
	fileDrawnAdmission(by, form)
}

// fileFormerRefusal files a refusal that is only acknowledged.
func fileFormerRefusal(w *sim.World) {
	w.AllowEarlierSteps()
	by, form := drawRefusal(w)
	form["version"] = 1
	sim.MustFile(by, "refusal", form)
}

// auditAcknowledgements returns the check that the case is complete when the office, 督查 and the department have read
// the receipt, or the refusal is set aside.
func auditAcknowledgements(c *sim.Case, department string) func() {
	rules := map[string]sim.StageRule{
		"office-knows":      {Role: procedure.AdmissionOffice, Units: sim.UnitsHolding(procedure.AdmissionOffice)},
		"supervision-knows": {Role: procedure.Supervision, Units: sim.UnitsHolding(procedure.Supervision)},
		"department-knows": {
			Role:  procedure.DepartmentClerk,
			Units: func(*sim.Case) []string { return []string{department} },
		},
	}

	audit := sim.NewRoundAudit(c, rules, slices.Sorted(maps.Keys(rules))...)
	unread := len(rules)
	audit.OnLeave = func(*sim.AuditedRound, procedure.Answered) {
		unread--
		if unread == 0 {
			audit.End = procedure.Completed
		}
	}
	audit.OnEvent = func(e cases.EventView) {
		if e.Type == procedure.ReceiptSetAside && unread > 0 {
			audit.VoidOpenRounds()
			audit.End = procedure.Completed
		}
	}
	return audit.Check
}
