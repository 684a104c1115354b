// Package admissions has the workflows that control which work departments may give to communities: approving such work
// (社区工作准入, an admission), refusing work that was not approved, and revising the list of approved work.
package admissions

import (
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/admissions/revision"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// Catalog maps each procedure of this family to its workflow.
func Catalog() map[procedure.Kind]caserun.Func {
	return map[procedure.Kind]caserun.Func{
		admission.Kind: Admission,
		refusal.Kind:   Refusal,
		revision.Kind:  Revision,
	}
}
