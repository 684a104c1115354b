// Package admissions has the workflows of work admissions (社区工作准入), refusals of work, and revisions of
// the list of work.
package admissions

import (
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
	"gongzhi/procedure/refusal"
	"gongzhi/procedure/revision"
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
