package admissions

import (
	"encoding/json"
	"net/url"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
	"gongzhi/test/sim"
)

// bringToDecision takes a filed admission to the joint meeting.
func bringToDecision(c *sim.Case) {
	answerStage(c, "formal-review", procedure.Accept)
	passWorkingDays(c.W, admissionHearingDays+1)
	answerStage(c, "joint-review", procedure.Object)
}

func warningCodes(c *sim.Case) (codes []string) {
	for _, f := range c.Filing.Warnings {
		codes = append(codes, f.Code)
	}
	return codes
}

func TestAdmissionFollowsTheDecision(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(world *sim.World) {
		publishSampleList(world)
		c := sim.FileSampleAdmission(world, false)
		applied := admissionFormOf(c)
		bringToDecision(c)
		start, end := world.Today().AddDays(2), world.Today().AddDays(20) // much sooner than an applicant could ask for
		decide := func(change sim.Object) *sim.Response {
			return sim.SendAnswer(c, "decision", procedure.AgreeIf, sim.Reply{
				Opinion: "只在一个街道",
				Form:    sim.WholeForm(c, change),
			})
		}
		require.True(t, decide(sim.Object{"content": forbiddenWork}).Says("admission.negative_list"))
		require.True(t, decide(sim.Object{"title": "另一件事"}).Says("form.fixed"))
		require.True(t, decide(sim.Object{"start": start.AddDays(-9).String(), "end": start.AddDays(-3).String()}).
			Says("admission.expired"))
		require.True(t, sim.SendAnswer(c, "decision", procedure.Agree,
			sim.Reply{Form: sim.WholeForm(c, sim.Object{"fen": 1})}).Says("form.unexpected"))

		decide(sim.Object{
			"communities": []string{"0201"},
			"start":       start.String(),
			"end":         end.String(),
			"fen":         9_600_000,
			"content":     "只发放告知书",
			"demands":     sim.Object{"ledger": false},
		}).Must()
		answerStage(c, "publication", procedure.Publish)

		require.EqualValues(t, 9_600_000, admissionFormOf(c).Fen)
		var first admissionForm
		require.NoError(t, json.Unmarshal(c.Filing.Versions[0].Form, &first))
		require.Equal(t, applied, first, "the record keeps what was applied for")
		require.Equal(t, start.String(), sim.OpenTask(c, "funding").Day)
		require.Contains(t, c.Notices[0].Text, end.Long())
		require.Contains(t, c.Notices[0].Text, "社区工作内容：只发放告知书\n")
		require.Len(t, c.Copies, 2)
		require.Equal(t, "0201", c.Copies[1].To.Unit)
		require.Equal(t, "0101", c.Copies[0].To.Unit)
		require.NotContains(t, c.Notices[0].Text, c.Copies[0].To.UnitName)
		var answer struct{ Title, Text string }
		world.Actor("0101", procedure.CommunityDirector).
			Get("/lists/" + sim.DistrictCode + "/question?q=" + url.QueryEscape(applied.Title)).Into(&answer)
		require.Equal(t, "本社区不在准入范围内", answer.Title)
		answerStage(c, "funding", procedure.Paid)
		require.Len(t, c.OpenTasks(), 1)
		// a task without a deadline, too
		sim.Act(world.Operator, sim.OpenTask(c, "handover").ID, sim.Object{"action": procedure.ActUrge}).Must()
		world.Advance(sim.AtHour(start, 11))
		world.Actor("0201", procedure.CommunityDirector).
			Get("/lists/" + sim.DistrictCode + "/question?q=" + url.QueryEscape(applied.Title)).Into(&answer)
		require.Contains(t, answer.Text, "接收任务后开始")
		world.PlayOut()
	})
}

func TestAdmissionKeepsTheWarningsForItsReviewers(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		clerk := w.Actor(sim.DistrictCode+"-TJJ", procedure.DepartmentClerk)
		form := sampleform.Override(sim.AdmissionApplication(w, w.Today().AddDays(90)),
			sim.Object{"demands": sim.Object{"ledger": true}})
		c := sim.MustFile(clerk, "admission", form)
		var page cases.CaseDetail
		w.Actor(sim.SocialWorkOffice, procedure.AdmissionOffice).Get("/cases/" + c.Number).Into(&page)
		require.Equal(t, c.Filing.Warnings, page.Filing.Warnings)
		require.Contains(t, warningCodes(c), "admission.demand")

		answerStage(c, "formal-review", procedure.Supplement)
		sim.SendAnswer(c, "correction", procedure.Submit, sim.Reply{
			Opinion: "已改",
			Form:    sim.WholeForm(c, sim.Object{"demands": sim.Object{}, "fen": 0}),
		}).Must()
		bringToDecision(c)
		sim.SendAnswer(c, "decision", procedure.AgreeIf, sim.Reply{
			Opinion: "须给经费",
			Form:    sim.WholeForm(c, sim.Object{"fen": 100}),
		}).Must()
		w.Observe()

		require.Contains(t, warningCodes(c), "admission.unfunded")
		require.NotContains(t, warningCodes(c), "admission.demand")
		require.NotContains(t, warningCodes(c), "admission.running", "it does not resemble itself")
	})
}

func TestARejectionCountsUntilTheMatterIsAdmitted(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		clerk := w.Actor(sim.DistrictCode+"-TJJ", procedure.DepartmentClerk)
		form := sampleform.Override(sim.AdmissionApplication(w, w.Today().AddDays(240)),
			sim.Object{"title": "协助燃气安全入户宣传"})
		file := func(change sim.Object) (*sim.Case, *sim.Response) {
			return w.File(clerk, "admission", sampleform.Override(form, change))
		}
		first := sim.MustFile(clerk, "admission", form)
		bringToDecision(first)
		sim.SendAnswer(first, "decision", procedure.Object, sim.Reply{Opinion: "属部门自身职责。"}).Must()
		w.Observe()
		again := sim.Object{"title": "协助 燃气安全入户宣传。", "new_facts": "经费已经落实"}

		withdrawn, r := file(nil)
		r.Must()
		require.Contains(t, warningCodes(withdrawn), "admission.new_facts")
		require.NotContains(t, briefOf(withdrawn, "formal-review"), "属部门自身职责")
		withdrawn.Act(clerk, sim.Object{"action": procedure.ActWithdraw, "opinion": "填错了"}).Must()
		second, r := file(again)
		r.Must()
		require.Equal(t, first.Number, second.Form()["reapplies"])
		require.Contains(t, warningCodes(second), "admission.reapplies")
		require.NotContains(t, warningCodes(second), "admission.reapplies_again")

		sim.SendAnswer(second, "formal-review", procedure.Refuse, sim.Reply{Opinion: "不予受理"}).Must()
		third, r := file(again)
		r.Must()
		require.Contains(t, briefOf(third, "formal-review"), "第 3 次申请")

		other, r := file(sim.Object{"content": "只在公告栏张贴一次宣传单"})
		r.Must()
		require.Nil(t, other.Form()["reapplies"])
		require.Contains(t, warningCodes(other), "admission.rejected_alike")
		answerStage(admitUntil(other, "handover"), "handover", procedure.Received)
		later, r := file(nil)
		r.Must()
		require.Nil(t, later.Form()["reapplies"])
	})
}
