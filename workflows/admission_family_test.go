package workflows

import (
	"testing"

	"gongzhi/procedure"
	"gongzhi/procedure/admission"
	"gongzhi/procedure/refusal"
	"gongzhi/procedure/revision"
)

var admissionFamily = &family{
	Workflows: admissionCatalog(),
	Procedures: map[procedure.Kind]builtIn{
		admission.Kind: {Declare: admission.Procedure, Intake: admission.Intake(nil)},
		refusal.Kind:   {Declare: refusal.Procedure, Intake: refusal.Intake(nil)},
		revision.Kind:  {Declare: revision.Procedure, Intake: revision.Intake(nil)},
	},
	Scripts:  admissionScripts,
	Variants: admissionVariants,
}

func TestAdmissionScripts(t *testing.T) {
	t.Parallel()
	admissionFamily.check(t)
}
