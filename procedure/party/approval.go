package party

import (
	"strings"

	"gongzhi/procedure"
)

// ApprovalStage edits the stage Approval. If the counts are implausible, approving needs a reason.
func (f Facts) ApprovalStage(s procedure.Stage) procedure.Stage {
	if len(f.Doubts) == 0 {
		return s
	}
	return s.WithReason(procedure.Agree, "疑点已经查明，写明理由，批准并公布")
}

// ApprovalSubject returns the subject of the task of Approval, which names the doubts about the counts.
func (f Facts) ApprovalSubject() string {
	if len(f.Doubts) == 0 {
		return ""
	}
	return "计票有疑点，请看「计票说明」并核实：" + strings.Join(f.Doubts, "；")
}
