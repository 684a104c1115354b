package admissions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestARefusedCaseSaysWhy(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		clerk := w.Actor(sim.DistrictCode+"-TJJ", procedure.DepartmentClerk)
		c := sim.MustFile(clerk, "admission", sim.AdmissionApplication(w, w.Today().AddDays(90)))
		sim.SendAnswer(c, "formal-review", procedure.Refuse, sim.Reply{Opinion: "这是部门自己的职责。"}).Must()
		w.Observe()

		var d cases.CaseDetail
		clerk.Get("/cases/" + c.Number).Must().Into(&d)
		require.Regexp(t, "^不予受理，.*。理由：这是部门自己的职责。$", d.Sentence.Text)
	})
}

func TestTheJointReviewSeesTheHearingsAndTheDayOfTheDecision(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		clerk := w.Actor(sim.DistrictCode+"-TJJ", procedure.DepartmentClerk)
		form := sim.AdmissionApplication(w, w.Today().AddDays(90))
		form["communities"] = []string{"0101"}
		c := sim.MustFile(clerk, "admission", form)
		answerStage(c, "formal-review", procedure.Accept)
		require.NotContains(t, sim.ApprovalText(c, clerk), "不同意见")
		sim.SendAnswer(c, "street-hearing", procedure.Object, sim.Reply{Opinion: "人手不够。"}).Must()
		sim.SendAnswer(c, "community-hearing", procedure.Agree, sim.Reply{}).Must()

		text := sim.RequireWords(t, sim.ApprovalText(c, clerk), "听取街道意见：不同意 1", "听取社区意见：同意 1")
		require.Regexp(t, `(?s)不同意见[^（]+（听取街道意见）：不同意\s*人手不够。.*社区工作内容`, text, "an objection comes first")

		open := c.OpenTasks()[0]
		var task cases.TaskDetail
		w.Actor(open.Holder.Unit, open.Holder.Role).Get("/tasks/" + open.ID).Must().Into(&task)
		day, err := calendar.ParseDate(task.Task.Day)
		require.NoError(t, err)
		day = sim.AddWorkingDays(day, admissionMeetingDays)
		sim.RequireWords(t, task.Actions[0].Next, "联席会议审定", "该环节的期限仍为"+day.Seen(w.Today().Start()))
		require.NotContains(t, task.Actions[0].Next, "个工作日内", "the period of the decision runs already")
	})
}
