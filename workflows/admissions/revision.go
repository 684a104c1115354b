package admissions

import (
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/admissions/revision"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// Revision is the workflow that changes the district's list of approved community work, from the proposal to the
// published version.
func Revision(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	var form revision.Form
	describe := func() caserun.Facts { return caserun.Facts{Title: form.Title} }
	c, err := caserun.Open(ctx, revision.Procedure(), filing, &form, describe)
	if err != nil {
		return procedure.Outcome{}, err
	}

	var decision procedure.Answer
	c.Repeatable(func() {
		decision = c.Chain(caserun.One(revision.Hearing), caserun.One(revision.Decision))
		if decision != procedure.Object {
			c.Decide(revision.Publication)
		}
	})

	if decision == procedure.Object {
		return c.Close(procedure.Rejected, "联席会议不同意调整")
	}
	endAdmissions(c, c.WorkList().Revise(form.Title, form.Changes))
	return c.Close(procedure.Completed, "新版清单已公布")
}
