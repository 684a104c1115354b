package party

import (
	"strings"

	"gongzhi/internal/procedure"
)

// This file adapts the two approvals of a Party election to the case: that of the candidates (Approve), and that of
// the result (Approval). Vetting is the check by government departments that the candidates are eligible.

// ApproveStage edits the stage Approve. If no department has vetted on the platform, approving needs their signed form.
func (f Facts) ApproveStage(s procedure.Stage) procedure.Stage {
	if f.IsVettedOnPaper() {
		s.Options[0].Label, s.Options[0].Attachment = "附上联审表，批准并公示人选", true
	}
	return s
}

// IsVettedOnPaper reports whether the departments vet the candidates on a printed form, and so get no task.
func (f Facts) IsVettedOnPaper() bool { return len(f.Departments) == 0 && !f.Has(NoVettingOnPaper) }

// ApprovalStage edits the stage Approval. If the counts are implausible, approving needs a reason.
func (f Facts) ApprovalStage(s procedure.Stage) procedure.Stage {
	if len(f.Doubts) == 0 {
		return s
	}
	return s.WithReason(procedure.Agree, "疑点已查明，写明理由，批准并公布")
}

// ApprovalSubject returns the subject of the task of Approval, which names the doubts about the counts.
func (f Facts) ApprovalSubject() string {
	if len(f.Doubts) == 0 {
		return ""
	}
	return "计票有疑点，请查看「计票说明」并核实：" + strings.Join(f.Doubts, "；")
}
