package purchases

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/grant"
	"gongzhi/internal/purchases/grant/project"
	"gongzhi/workflows/caserun"
)

// This file has the steps that only calls and projects of earlier versions or releases take.

// askForFormerResult has the list of grants published in a task of its own (grant.ResultApart).
func (c grantCase) askForFormerResult() { c.Decide(grant.Result, caserun.AnsweredBy(&c.clerk)) }

// decideFormerAgreement has the agreement signed, on no day before its task.
func (c projectCase) decideFormerAgreement() procedure.Answer { return c.Decide(project.Agreement) }
