package sim

import (
	"slices"

	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/procedure"
)

// What is counted of corrections in random play.
const (
	CorrectionAtOnce    = "correction/at-once"
	correctionConfirmed = "correction/confirmed"
	correctionRefused   = "correction/refused"
	correctionWithdrawn = "correction/withdrawn"
	correctionForbidden = "correction/forbidden"
)

// freeTextLen is the least maxLength of a field for free text, on which no model depends.
const freeTextLen = 200

// correctText has somebody who is concerned add a word to a free text, whether the case's page allows him to or not.
func (c *Case) correctText() {
	w, path := c.W, "/cases/"+c.Number+"/corrections"
	if c.Case.Correction != nil {
		return
	}

	people := []*Actor{c.somebody()}
	for _, a := range w.Actors {
		if a.User == c.Case.Initiator {
			people = append(people, a, a, a)
		}
	}

	for _, t := range c.Tasks[max(0, len(c.Tasks)-3):] {
		people = append(people, w.WhoMayAnswer(t.Holder)...)
	}
	by := Pick(w, people)
	r := by.Get(path)
	if !r.OK() {
		return
	}

	var view corrections.CorrectionsView
	r.Into(&view)
	schema, form := c.schema(), c.Form()

	fields := slices.DeleteFunc(view.Fields, func(f corrections.CorrectableField) bool {
		text, _ := form[f.Field].(string)
		return text == "" || schema.Properties[f.Field].MaxLength < freeTextLen
	})
	if len(fields) == 0 {
		return
	}

	field := Pick(w, fields)
	was := form[field.Field].(string)
	body := Object{"values": Object{field.Field: was + "（补）"}, "reason": "录入时漏了字。"}
	var preview corrections.CorrectionPreview
	by.Post(path+"/preview", body).Into(&preview)
	if preview.GoesBack || preview.Evidence != "" {
		return
	}

	r = by.Post(path, body)
	w.Observe()
	switch {
	case r.OK() && !field.Allowed:
		c.Failf("correction.forbidden", "%s may not be corrected (%s), and is", field.Title, field.WhyNot)
	case r.OK() != preview.OK:
		c.Failf("correction.preview", "the preview finds %v, and the correction → %s", preview.Findings, r)
	case !r.OK():
		w.Coverage.Reach(correctionForbidden)
	default:
		outcome := c.SettleCorrection(by, func() bool { return c.Form()[field.Field] != was })
		w.Coverage.Reach(outcome)
	}
}

// SettleCorrection has the correction that proposer has just sent confirmed, refused or withdrawn, and returns which.
// It must take effect exactly when everybody has agreed.
func (c *Case) SettleCorrection(proposer *Actor, hasEffect func() bool) string {
	w, outcome := c.W, CorrectionAtOnce
	for c.Case.Correction != nil {
		if hasEffect() {
			c.Failf("correction.early", "it has taken effect before its confirmation")
		}
		outcome = Pick(w, []string{
			correctionConfirmed, correctionConfirmed, correctionConfirmed, correctionRefused, correctionWithdrawn,
		})
		if outcome == correctionWithdrawn || !c.answerConfirmation(proposer, outcome == correctionConfirmed) {
			outcome = correctionWithdrawn
			proposer.Post("/cases/"+c.Number+"/corrections/withdraw", nil).Must()
		}
		c.reread()
	}

	if want := outcome == CorrectionAtOnce || outcome == correctionConfirmed; hasEffect() != want {
		c.Failf("correction.effect", "%s: the form has changed: %t", outcome, hasEffect())
	}
	return outcome
}

// answerConfirmation has the proposer, and then each holder, try to answer a task of the confirmation. It is
// false if nobody can.
func (c *Case) answerConfirmation(proposer *Actor, agrees bool) bool {
	body := Object{"action": procedure.ActAnswer, "answer": procedure.Agree}
	if !agrees {
		body["answer"], body["opinion"] = procedure.Object, "原来的内容没有错。"
	}

	for _, t := range c.OpenTasks() {
		if t.Stage != procedure.ConfirmationStage {
			continue
		}
		for _, by := range append([]*Actor{proposer}, c.W.WhoMayAnswer(t.Holder)...) {
			if !by.Post("/tasks/"+t.ID+"/actions", body).OK() {
				continue
			}
			if by.User == proposer.User {
				c.Failf("correction.alone", "%s answers the confirmation of his own correction", by.name)
			}
			return true
		}
	}

	return false
}
