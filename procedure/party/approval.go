package party

import (
	"slices"
	"strings"

	"gongzhi/procedure"
)

// ApprovalStage returns the stage Approval and its task's subject. If the counts are implausible, approving needs a reason.
func (f Facts) ApprovalStage() (stage procedure.Stage, subject string) {
	stage = f.Stage(Approval)
	if len(f.Doubts) == 0 {
		return stage, ""
	}
	stage.Options = slices.Clone(stage.Options)
	for i, o := range stage.Options {
		if o.Answer == procedure.Agree {
			stage.Options[i].Label, stage.Options[i].Opinion = "疑点已经查明，写明理由，批准并公布", true
		}
	}
	return stage, "计票有疑点，请看「计票说明」并核实：" + strings.Join(f.Doubts, "；")
}
