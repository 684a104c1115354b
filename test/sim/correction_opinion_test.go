package sim

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/procedure"
)

// lastTaskOf returns the last task of a stage.
func lastTaskOf(c *Case, stage string) (last cases.TaskView) {
	for _, t := range c.Tasks {
		if t.Stage == stage {
			last = t
		}
	}
	return last
}

// correctOpinion has by send the right opinion for the last task of a stage.
func correctOpinion(c *Case, by *Actor, stage, text string) *Response {
	opinions := []cases.RightOpinion{{Task: lastTaskOf(c, stage).ID, Text: text}}
	r := by.Post("/cases/"+c.Number+"/corrections", Object{"opinions": opinions, "reason": "录入时写错了。"})
	c.W.Observe()
	return r
}

// answererOf returns somebody in the post that held the last task of a stage.
func answererOf(c *Case, stage string) *Actor {
	holder := lastTaskOf(c, stage).Holder
	return c.W.Actor(holder.Unit, holder.Role)
}

func TestAPublishedOpinionIsCorrectedByItsPostAlone(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.file("election", Object{"community": scriptedCommunity, "term": 7, "day": "2026-11-22", "chooser": "representatives"})
		e.refused(correctOpinion(e.Case, e.street, "audit", "结余 53 万元。"), "correction.not_entered", "已经办完")
		sendAnswer(e.Case, "audit", procedure.Publish, reply{opinion: "结余 35 万元。"}).Must()
		e.refused(correctOpinion(e.Case, e.director, "audit", "结余 53 万元。"), "correction.not_yours", "离任审计的意见")
		e.refused(correctOpinion(e.Case, e.street, "audit", " "), "opinion.required", "空白")
		e.refused(correctOpinion(e.Case, e.street, "audit", "结余 35 万元。"), "correction.unchanged", "没有更改")
		require.False(t, correctOpinion(e.Case, e.street, "audit", strings.Repeat("长", 20_001)).OK())

		correctOpinion(e.Case, e.street, "audit", "结余 53 万元。").Must()
		var view cases.CorrectionsView
		e.street.Get("/cases/" + e.Number + "/corrections").Into(&view)
		change := procedure.ChangedValue{Field: lastTaskOf(e.Case, "audit").ID, Title: "离任审计的意见", Was: "结余 35 万元。", Now: "结余 53 万元。"}
		require.Equal(t, []procedure.ChangedValue{change}, view.Pending.Changes)
		require.Equal(t, change.Was, view.Opinions[0].Text)

		confirmCorrection(e.Case)
		requireWords(t, e.lastCorrectionNotice(), "原为：结余 35 万元", "现为：结余 53 万元")
		require.Equal(t, change.Now, lastTaskOf(e.Case, "audit").Opinion)
		e.W.loseEngine()

		correctOpinion(e.Case, e.street, "audit", "结余 5.3 万元。").Must()
		confirmCorrection(e.Case)
		requireWords(t, e.lastCorrectionNotice(), "原为：结余 53 万元", "现为：结余 5.3 万元")
		e.street.Get("/cases/" + e.Number + "/corrections").Into(&view)
		require.Equal(t, []procedure.ChangedValue{change}, view.Made[0].Changes)
		require.Equal(t, change.Now, view.Made[1].Changes[0].Was)
		require.Equal(t, []string{"committee"}, e.openStages())
	})
}

func TestCorrectedConditionsOfAnAdmissionAreListed(t *testing.T) {
	admissionStory(t, func(_ *World, c *Case) {
		sendAnswer(admitUntil(c, "decision"), "decision", procedure.AgreeIf, reply{opinion: "每周至多两次。"}).Must()
		admitUntil(c, "funding")
		correctOpinion(c, answererOf(c, "decision"), "decision", "每月至多两次。").Must()
		confirmCorrection(c)
		require.Contains(t, c.Notices[len(c.Notices)-1].Text, "每月至多两次")
		require.Equal(t, []string{"funding"}, openStageNames(c))
	})
}

var refusalFile = expandStages(`format: 2
name: 用房申请
summary: 示例事项
prefix: YF
starts: [community.director]
title: "{matter}"
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 事项, type: text}
order:
  - {name: hear, ask: {title: 审查, who: {role: street.office, at: streets}, does: 提出意见, within: [{n: 5, unit: workday}],
      basis: {text: 本区设定, tag: D}, answers: [{answer: agree, label: 已审查, opinion: true}]}}
  - {name: letter, issue: {title: 告知书, text: "理由：{hear.opinion}。", signed: "{hear.unit}", applicant: true}}
  - end: {state: completed, text: 已办结}
`)

func TestALetterThatQuotesACorrectedOpinionIsReplacedAfterTheEnd(t *testing.T) {
	story(t, func(w *World) {
		director := only(w, w.Communities[0].Code, procedure.CommunityDirector)
		c := mustFile(director, publishFile(t, w, refusalFile).Kind, Object{"matter": "活动室"})
		sendAnswer(c, "hear", procedure.Agree, reply{opinion: "面积不足 30 平方米"}).Must()
		require.False(t, c.Open())
		correctOpinion(c, answererOf(c, "hear"), "hear", "面积不足 80 平方米").Must()
		confirmCorrection(c)
		letters := relief{World: w}.letters(director)
		requireWords(t, letters["告知书"], "80 平方米")
		requireWords(t, letters["告知书（已被替换）"], "30 平方米")
	})
}

func TestACorrectionThatNobodyConfirmsOvertakesAPendingOne(t *testing.T) {
	admissionStory(t, func(w *World, c *Case) {
		admitUntil(c, "funding")
		correct(c, applicantOf(c), Object{"fen": 960_050}).Must()
		correct(c, applicantOf(c), Object{"contact": "孙老师"}).Must()
		require.Equal(t, "孙老师", c.Form()["contact"])
		require.NotNil(t, c.Case.Correction, "the first still waits")
		w.loseEngine()

		confirmCorrection(c)
		require.EqualValues(t, 960_050, c.Form()["fen"])
		require.Equal(t, "孙老师", c.Form()["contact"], "the confirmation does not undo it")
	})
}

func TestAWrongFileOfAnAnswerIsReplaced(t *testing.T) {
	admissionStory(t, func(w *World, c *Case) {
		admitUntil(c, "funding")
		correct(c, applicantOf(c), Object{"fen": 96_000}).Must()
		require.True(t, sendAnswer(c, "funding", procedure.Paid, reply{attach: true}).Says("correction.holds"), "the payment waits")
		require.Contains(t, w.readPage(c.Number).Sentence.Text, "确认更正")
		require.NotContains(t, w.readPage(c.Number).Sentence.Text, "拨付", "nobody is awaited who cannot act")
		confirmCorrection(c)
		sendAnswer(c, "funding", procedure.Paid, reply{attach: true}).Must()

		by, path := answererOf(c, "funding"), "/cases/"+c.Number+"/corrections"
		readVoucher := func() cases.CorrectableOpinion {
			var view cases.CorrectionsView
			by.Get(path).Into(&view)
			return view.Opinions[len(view.Opinions)-1]
		}
		voucher := readVoucher()
		require.Equal(t, "拨付经费的附件", voucher.Title)
		wrong := cases.RightOpinion{Task: voucher.Task, WrongFiles: []string{voucher.Files[0].ID}}
		body := Object{"opinions": []cases.RightOpinion{wrong}, "reason": "传错了。"}
		require.True(t, by.Post(path, body).Says("attachment.required"))
		body["files"] = []string{by.Attach()}
		var preview cases.CorrectionPreview
		by.Post(path+"/preview", body).Must().Into(&preview)
		require.Len(t, preview.Confirmers, 1)
		require.Equal(t, "换掉了办理时必须上传的文件", preview.Confirmers[0].Why)
		by.Post(path, body).Must()
		w.Observe()
		confirmCorrection(c)

		requireWords(t, string(by.Get("/cases/"+c.Number+"/events").Must().Body), "（传错了）"+voucher.Files[0].Name, body["files"].([]string)[0])
		require.False(t, by.Post(path, body).OK(), "it has been corrected")
	})
}
