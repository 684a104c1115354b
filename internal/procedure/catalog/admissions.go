package catalog

import (
	"gongzhi/internal/admissions"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/admissions/refusal"
)

// AdmissionReader returns the function that reads what the documents of an admission state.
func AdmissionReader() admissions.Reader { return admission.ReadRecord }

// AdmissionHooks returns what the burden ledger needs of the procedures of admissions and of refusals.
func AdmissionHooks() admissions.Hooks {
	hooks := admission.Hooks()
	hooks.Refusal = admissions.RefusalHooks{
		Responses: []string{refusal.Response.Name, refusal.DepartmentKnows.Name},
		Dispute:   refusal.Dispute,
		Ruling:    refusal.Ruling.Name,
		Reasons:   refusal.ReasonTexts(),
	}
	return hooks
}
