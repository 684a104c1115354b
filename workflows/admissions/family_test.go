package admissions

import (
	"slices"
	"testing"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/admissions/revision"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

var family = &wt.Family{
	Workflows: Catalog(),
	Procedures: map[procedure.Kind]wt.BuiltIn{
		admission.Kind: {Declare: admission.Procedure, Intake: admission.Intake(nil)},
		refusal.Kind:   {Declare: refusal.Procedure, Intake: refusal.Intake(nil)},
		revision.Kind:  {Declare: revision.Procedure, Intake: revision.Intake(nil)},
	},
	Scripts: func() []wt.Script {
		return slices.Concat(admissionScripts(), endingScripts(), refusalScripts(), formerScripts())
	},
	Variants: variants,
}

func TestScripts(t *testing.T) {
	t.Parallel()
	family.Check(t)
}
