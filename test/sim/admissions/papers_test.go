package admissions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/documents"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
)

const (
	replyPaper      = "admission.reply"
	assignmentPaper = "admission.assignment"
	refusalPaper    = "admission.refusal"
)

// listPaperTitles returns the titles of the existing documents that somebody finds, apart from those of every case.
func listPaperTitles(by *sim.Actor, c *sim.Case) []string {
	var listed struct{ Items []documents.DocumentView }
	by.Get("/cases/" + c.Number + "/documents").Must().Into(&listed)
	return slicex.FilterMap(listed.Items, func(d documents.DocumentView) (string, bool) {
		return d.Title, !d.At.IsZero() && d.Kind != "approval" && d.Kind != "notice"
	})
}

func onPaper(day calendar.Date) string { return procedure.WithoutWeekdays(day.Long()) }

func TestPapers_FollowTheDecisionThePublicationAndACorrection(t *testing.T) {
	admissionStory(t, func(w *sim.World, c *sim.Case) {
		admitUntil(c, "decision")
		director := w.Actor("0101", procedure.CommunityDirector)
		require.Empty(t, listPaperTitles(w.Auditor, c))

		met := w.Today()
		form := c.Form()
		form["fen"] = 123_400
		form["reports"] = "none"
		decision := sim.Reply{Opinion: "不得入户", Form: form}
		sim.SendAnswer(c, "decision", procedure.AgreeIf, decision).Must()
		sim.ReadPaper(t, sim.ApplicantOf(c), c, replyPaper,
			"同意附条件准入", "不得入户。", "合计2,468.00元", "无须报送", "（盖章）\n"+onPaper(met))
		sim.ReadPaper(t, sim.AnswererOf(c, "formal-review"), c, assignmentPaper, "草稿")
		require.Equal(t, []string{"准入批复"}, listPaperTitles(director, c))

		passWorkingDays(w, 1)
		answerStage(c, "publication", procedure.Publish)
		require.Len(t, listPaperTitles(sim.AnswererOf(c, "publication"), c), 3)
		require.Len(t, listPaperTitles(w.Actor(w.StreetOf("0101"), procedure.StreetOffice), c), 2)
		require.Len(t, listPaperTitles(director, c), 2)
		own := sim.ReadPaper(t, director, c, assignmentPaper,
			"1,234.00元", "已于"+onPaper(met), "（盖章）\n"+onPaper(w.Today()))
		require.NotRegexp(t, "草稿|修改|不再", own)

		sim.Correct(c, sim.ApplicantOf(c), sim.Object{"contact": "孙老师"}).Must()
		sim.CorrectOpinion(c, sim.AnswererOf(c, "decision"), "decision", "不得夜间入户").Must()
		sim.ConfirmCorrection(c)
		sim.ReadPaper(t, director, c, assignmentPaper, "孙老师", "不得夜间入户。", "修改后的内容印制")
		c.CheckPapers(director)

		beginWork(c)
		w.Advance(sim.AtHour(admissionFormOf(c).End.AddDays(2), 11))
		sim.ReadPaper(t, director, c, assignmentPaper, "本事项已结束")
		require.Contains(t, listPaperTitles(director, c), "准入批复（事项已结束）")
	})
}

func TestPapers_AreVoidWhileTheCaseIsDecidedAgain(t *testing.T) {
	admissionStory(t, func(w *sim.World, c *sim.Case) {
		admitUntil(c, "funding")
		sim.Correct(c, sim.ApplicantOf(c), sim.Object{"communities": []string{"0101", "0102"}}).Must()
		sim.ConfirmCorrection(c)
		require.Empty(t, listPaperTitles(w.Auditor, c))

		admitUntil(c, "funding")
		for _, kind := range []string{replyPaper, assignmentPaper} {
			text := sim.ReadPaper(t, w.Auditor, c, kind, "此前印发的同名文书不再执行")
			require.NotRegexp(t, "不再作为|不在准入范围", text)
		}
	})
}

func TestPapers_OfARejection(t *testing.T) {
	admissionStory(t, func(w *sim.World, c *sim.Case) {
		sim.SendAnswer(admitUntil(c, "decision"), "decision", procedure.Object, sim.Reply{Opinion: "部门可自行完成"}).Must()
		require.Equal(t, []string{"不予准入的批复"}, listPaperTitles(w.Auditor, c))
		text := sim.ReadPaper(t, sim.ApplicantOf(c), c, replyPaper, "不予准入", "部门可自行完成。", "可再次申请")
		require.NotContains(t, text, "经费")
	})
}

func TestPapers_OfAnEmergencyThatIsOpenOnlyForItsPayment(t *testing.T) {
	t.Parallel()
	t.Run("refused", func(t *testing.T) {
		emergencyStory(t, 60, func(w *sim.World, c *sim.Case) {
			answerStage(c, "formal-review", procedure.Refuse)
			require.True(t, c.Open())
			require.Equal(t, []string{"不予受理通知"}, listPaperTitles(w.Auditor, c))
			sim.ReadPaper(t, sim.ApplicantOf(c), c, refusalPaper, "已核对。", "立即停止", "据实拨付")
		})
	})
	t.Run("lapsed before its publication", func(t *testing.T) {
		emergencyStory(t, 60, func(w *sim.World, c *sim.Case) {
			admitUntil(c, "publication")
			passWorkingDays(w, 17)
			require.True(t, c.Open())
			require.Equal(t, []string{"准入批复（事项已结束）"}, listPaperTitles(w.Auditor, c))
		})
	})
}
