package sim

import (
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// PreviewCorrection returns what would follow if by corrected some values.
func PreviewCorrection(c *Case, by *Actor, values Object) (p corrections.CorrectionPreview) {
	by.Post("/cases/"+c.Number+"/corrections/preview", Object{"values": values}).Into(&p)
	return p
}

// Correct has by send the right values of some fields, with a file if one is required.
func Correct(c *Case, by *Actor, values Object) *Response {
	path, body := "/cases/"+c.Number+"/corrections", Object{"values": values, "reason": "录入时写错了。"}
	r := by.Post(path, body)
	if r.Says("attachment.required") {
		body["files"] = []string{by.Attach()}
		r = by.Post(path, body)
	}
	c.W.Observe()
	return r
}

// CorrectAtOnce previews a correction, and sends it at once. It must be accepted. It returns the preview.
func CorrectAtOnce(c *Case, by *Actor, values Object) (p corrections.CorrectionPreview) {
	path := "/cases/" + c.Number + "/corrections"
	body := Object{"values": values, "reason": "录入时写错了。"}
	by.Post(path+"/preview", body).Into(&p)
	by.Post(path, body).Must()
	c.W.Observe()
	return p
}

// CopiedRoles returns the roles of the posts that have got a copy of the case since its last correction.
func CopiedRoles(c *Case) (roles []procedure.Role) {
	corrections := EventsOf[procedure.Corrected](c, procedure.CaseCorrected)
	for _, sent := range EventsOf[procedure.Copied](c, procedure.CaseCopied) {
		if sent.Seq > corrections[len(corrections)-1].Seq {
			roles = append(roles, sent.Value.To.Role)
		}
	}
	return roles
}

// ConfirmCorrection has everybody who is asked agree to the pending correction.
func ConfirmCorrection(c *Case) {
	for c.At(procedure.ConfirmationStage) {
		SendAnswer(c, procedure.ConfirmationStage, procedure.Agree, Reply{}).Must()
	}
}

// ConfirmingRoles returns the roles of the posts that a preview names as confirmers.
func ConfirmingRoles(p corrections.CorrectionPreview) []procedure.Role {
	return slicex.Map(p.Confirmers, func(c procedure.Confirmer) procedure.Role { return c.Holder.Role })
}

// OpenStageNames returns the stage of each open task.
func OpenStageNames(c *Case) []string {
	return slicex.Map(c.OpenTasks(), func(t cases.TaskView) string { return t.Stage })
}

// NoticeTexts returns the texts of a case's notices with a code, oldest first.
func NoticeTexts(c *Case, what string) []string {
	notices := slices.DeleteFunc(slices.Clone(c.Notices), func(n cases.NoticeView) bool { return n.What != what })
	return slicex.Map(notices, func(n cases.NoticeView) string { return n.Text })
}

// CorrectAndConfirm has the applicant correct some values, and everybody who is asked agree.
func CorrectAndConfirm(c *Case, values Object) {
	Correct(c, ApplicantOf(c), values).Must()
	ConfirmCorrection(c)
}

// PendingCorrection returns the correction that waits for its confirmation, as a reader sees it, or nil.
func PendingCorrection(c *Case, reader *Actor) *corrections.CorrectionRecord {
	var view corrections.CorrectionsView
	reader.Get("/cases/" + c.Number + "/corrections").Into(&view)
	return view.Pending
}

// CorrectOpinion has by send the right opinion for the last task of a stage.
func CorrectOpinion(c *Case, by *Actor, stage, text string) *Response {
	opinions := []corrections.RightOpinion{{Task: LastTaskOf(c, stage).ID, Text: text}}
	r := by.Post("/cases/"+c.Number+"/corrections", Object{"opinions": opinions, "reason": "录入时写错了。"})
	c.W.Observe()
	return r
}
