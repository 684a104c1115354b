package admissions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestCorrectedConditionsOfAnAdmissionAreListed(t *testing.T) {
	admissionStory(t, func(_ *sim.World, c *sim.Case) {
		sim.SendAnswer(admitUntil(c, "decision"), "decision", procedure.AgreeIf, sim.Reply{Opinion: "每周至多两次。"}).Must()
		admitUntil(c, "funding")
		sim.CorrectOpinion(c, sim.AnswererOf(c, "decision"), "decision", "每月至多两次。").Must()
		sim.ConfirmCorrection(c)
		require.Contains(t, c.Notices[len(c.Notices)-1].Text, "每月至多两次")
		require.Equal(t, []string{"funding"}, sim.OpenStageNames(c))
	})
}

func TestACorrectionThatNobodyConfirmsOvertakesAPendingOne(t *testing.T) {
	admissionStory(t, func(w *sim.World, c *sim.Case) {
		admitUntil(c, "funding")
		sim.Correct(c, sim.ApplicantOf(c), sim.Object{"fen": 960_050}).Must()
		sim.Correct(c, sim.ApplicantOf(c), sim.Object{"contact": "孙老师"}).Must()
		require.Equal(t, "孙老师", c.Form()["contact"])
		require.NotNil(t, c.Case.Correction, "the first still waits")
		w.LoseEngine()

		sim.ConfirmCorrection(c)
		require.EqualValues(t, 960_050, c.Form()["fen"])
		require.Equal(t, "孙老师", c.Form()["contact"], "the confirmation does not undo it")
	})
}

func TestAWrongFileOfAnAnswerIsReplaced(t *testing.T) {
	admissionStory(t, func(w *sim.World, c *sim.Case) {
		admitUntil(c, "funding")
		sim.Correct(c, sim.ApplicantOf(c), sim.Object{"fen": 96_000}).Must()
		require.True(t, sim.SendAnswer(c, "funding", procedure.Paid, sim.Reply{Attach: true}).Says("correction.holds"),
			"the payment waits")
		require.Contains(t, w.ReadPage(c.Number).Sentence.Text, "确认更正")
		require.NotContains(t, w.ReadPage(c.Number).Sentence.Text, "拨付", "nobody is awaited who cannot act")
		sim.ConfirmCorrection(c)
		sim.SendAnswer(c, "funding", procedure.Paid, sim.Reply{Attach: true}).Must()

		by, path := sim.AnswererOf(c, "funding"), "/cases/"+c.Number+"/corrections"
		readVoucher := func() corrections.CorrectableOpinion {
			var view corrections.CorrectionsView
			by.Get(path).Into(&view)
			return view.Opinions[len(view.Opinions)-1]
		}
		voucher := readVoucher()
		require.Equal(t, "拨付经费的附件", voucher.Title)
		wrong := corrections.RightOpinion{Task: voucher.Task, WrongFiles: []string{voucher.Files[0].ID}}
		body := sim.Object{"opinions": []corrections.RightOpinion{wrong}, "reason": "传错了。"}
		require.True(t, by.Post(path, body).Says("attachment.required"))
		body["files"] = []string{by.Attach()}
		var preview corrections.CorrectionPreview
		by.Post(path+"/preview", body).Must().Into(&preview)
		require.Len(t, preview.Confirmers, 1)
		require.Equal(t, "更正将替换办理时上传的必备附件", preview.Confirmers[0].Why)
		by.Post(path, body).Must()
		w.Observe()
		sim.ConfirmCorrection(c)

		sim.RequireWords(t,
			string(by.Get("/cases/"+c.Number+"/events").Must().Body),
			"（误传）"+voucher.Files[0].Name,
			body["files"].([]string)[0],
		)
		require.False(t, by.Post(path, body).OK(), "it has been corrected")
	})
}
