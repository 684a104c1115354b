package sim

import (
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/procedure"
)

// previewCorrection returns what would follow if by corrected some values.
func previewCorrection(c *Case, by *Actor, values Object) (p cases.CorrectionPreview) {
	by.Post("/cases/"+c.Number+"/corrections/preview", Object{"values": values}).Into(&p)
	return p
}

// correct has by send the right values of some fields, with a file if one is required.
func correct(c *Case, by *Actor, values Object) *Response {
	path, body := "/cases/"+c.Number+"/corrections", Object{"values": values, "reason": "录入时写错了。"}
	r := by.Post(path, body)
	if r.Says("attachment.required") {
		body["files"] = []string{by.Attach()}
		r = by.Post(path, body)
	}
	c.W.Observe()
	return r
}

// confirmCorrection has everybody who is asked agree to the pending correction.
func confirmCorrection(c *Case) {
	for c.At(procedure.ConfirmationStage) {
		sendAnswer(c, procedure.ConfirmationStage, procedure.Agree, reply{}).Must()
	}
}

// confirmingRoles returns the roles of the posts that a preview names as confirmers.
func confirmingRoles(p cases.CorrectionPreview) []procedure.Role {
	return procedure.Map(p.Confirmers, func(c procedure.Confirmer) procedure.Role { return c.Holder.Role })
}

// openStageNames returns the stage of each open task.
func openStageNames(c *Case) []string {
	return procedure.Map(c.OpenTasks(), func(t cases.TaskView) string { return t.Stage })
}

// noticeTexts returns the texts of a case's notices with a code, oldest first.
func noticeTexts(c *Case, what string) []string {
	notices := slices.DeleteFunc(slices.Clone(c.Notices), func(n cases.NoticeView) bool { return n.What != what })
	return procedure.Map(notices, func(n cases.NoticeView) string { return n.Text })
}
