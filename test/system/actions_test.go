package system

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/opsapi"
	"gongzhi/test/system/systemtest"
)

// TestEveryActionThroughTheAPI plays what officials do with a task beside answering it, each with one refusal.
func TestEveryActionThroughTheAPI(t *testing.T) {
	t.Parallel()
	_, town := systemtest.Demonstration(t)
	number := town.File(t, "tjj.sun", admission.Kind, systemtest.Application("全部操作", "0101"))
	other := town.File(t, "tjj.sun", admission.Kind, systemtest.Application("终止", "0101"))
	review := town.Task(t, number, "formal-review", "office.qian").ID

	// 已阅 once; 催办 by the applicant, not twice in a row.
	town.Act(t, "office.qian", review, http.StatusOK, "", map[string]any{"action": "read"})
	require.NotNil(t, town.TaskByID(t, number, review).ReadAt)
	town.Act(t, "tjj.sun", review, http.StatusOK, "", map[string]any{"action": "urge"})
	town.Act(t, "tjj.sun", review, http.StatusConflict, "urge.interval", map[string]any{"action": "urge"})

	// 委派: the helper only advises, the task returns, the owner decides.
	town.Act(t, "office.qian", review, http.StatusOK, "", map[string]any{
		"action": "delegate",
		"target": systemtest.Recipient("sfj.kong", "XW-SFJ"),
	})
	require.Equal(t, "sfj.kong", town.TaskByID(t, number, review).Holder.User)
	town.Act(t, "sfj.kong", review, http.StatusUnprocessableEntity, "answer.unknown",
		systemtest.Decision(procedure.Accept, ""))
	town.Act(t, "sfj.kong", review, http.StatusOK, "", systemtest.Decision(procedure.Known, "合法性没有问题"))
	require.Nil(t, town.TaskByID(t, number, review).Owner)

	// 转办 to a colleague by name; the giver is out.
	town.Act(t, "office.qian", review, http.StatusOK, "", map[string]any{
		"action": "transfer",
		"target": systemtest.Recipient("office.xu", "XW-SGB"),
	})
	town.Act(t, "office.qian", review, http.StatusForbidden, "task.not_holder",
		systemtest.Decision(procedure.Accept, ""))
	town.Act(t, "office.xu", review, http.StatusOK, "", systemtest.Decision(procedure.Accept, ""))

	// 撤回 while nobody has acted; the step is asked again.
	town.Act(t, "office.xu", review, http.StatusOK, "", map[string]any{"action": "take_back"})
	again := town.Look(t, number)
	var open []record.Task
	for _, task := range again.Tasks {
		if task.State == record.TaskOpen {
			open = append(open, task)
		}
	}
	require.Len(t, open, 1)
	require.Equal(t, "formal-review", open[0].Stage)
	town.Act(t, "office.xu", open[0].ID, http.StatusOK, "", systemtest.Decision(procedure.Accept, ""))
	town.Answer(t, "jd01.jin", number, "street-hearing", procedure.Agree, "")
	town.Act(t, "office.xu", open[0].ID, http.StatusConflict, "take_back.late", map[string]any{"action": "take_back"})
	town.Answer(t, "sq0101.tao", number, "community-hearing", procedure.Agree, "")

	// 前加签, 减签, 后加签 at the joint review.
	finance := town.Task(t, number, "joint-review", "czj.zhang").ID
	town.Act(t, "czj.zhang", finance, http.StatusOK, "", map[string]any{
		"action": "add_before",
		"target": systemtest.Recipient("wjj.wu", "XW-WJJ"),
	})
	require.Equal(t, record.TaskBlocked, town.TaskByID(t, number, finance).State)
	town.Act(t, "czj.zhang", finance, http.StatusConflict, "task.blocked", systemtest.Decision(procedure.Agree, ""))
	var signer record.Task
	for _, task := range town.Look(t, number).Tasks {
		if task.Parent == finance {
			signer = task
		}
	}
	town.Act(t, "czj.zhang", finance, http.StatusOK, "", map[string]any{
		"action":  "remove_signer",
		"removed": signer.ID,
	})
	require.Equal(t, record.TaskOpen, town.TaskByID(t, number, finance).State)
	town.Act(t, "czj.zhang", finance, http.StatusConflict, "signer.none", map[string]any{
		"action":  "remove_signer",
		"removed": signer.ID,
	})
	town.Act(t, "czj.zhang", finance, http.StatusOK, "", map[string]any{
		"action": "add_after",
		"target": systemtest.Recipient("wjj.wu", "XW-WJJ"),
	})
	town.Act(t, "czj.zhang", finance, http.StatusOK, "", systemtest.Decision(procedure.Agree, ""))
	for _, task := range town.Look(t, number).Tasks {
		if task.Parent == finance && task.State == record.TaskOpen {
			town.Act(t, "wjj.wu", task.ID, http.StatusOK, "", systemtest.Decision(procedure.Agree, ""))
		}
	}

	// 暂停 and 恢复 by the office: exactly the working days of the pause are added.
	before := clockDay(t, town, number, admission.DecisionClock)
	town.OnCase(t, "tjj.sun", number, http.StatusForbidden, "", map[string]any{
		"action":  "pause",
		"ground":  "review",
		"opinion": "专家论证",
	})
	town.OnCase(t, "office.qian", number, http.StatusOK, "", map[string]any{
		"action":  "pause",
		"ground":  "review",
		"opinion": "专家论证",
	})
	require.Empty(t, town.TaskByID(t, number, town.Task(t, number, "joint-review", "zzb.he").ID).Day)
	town.Jump(t, systemtest.Moment(t, "2026-09-09 09:30"))
	town.OnCase(t, "office.qian", number, http.StatusOK, "", map[string]any{"action": "resume"})
	require.Equal(t, "2026-09-28", before)
	require.Equal(t, "2026-09-30", clockDay(t, town, number, admission.DecisionClock))

	// 会签 by different people; 退回 with 直达 comes straight back.
	for _, login := range []string{"zzb.he", "sgb.lv", "mzj.shi", "sfj.kong", "jw.cao"} {
		town.Answer(t, login, number, "joint-review", procedure.Agree, "")
	}
	decide := town.Task(t, number, "decision", "lxh.zhao").ID
	town.Act(t, "lxh.zhao", decide, http.StatusUnprocessableEntity, "", map[string]any{
		"action":    "answer",
		"answer":    "return",
		"opinion":   "再核",
		"return_to": "publication",
		"mode":      "straight",
	})
	town.Act(t, "lxh.zhao", decide, http.StatusOK, "", map[string]any{
		"action":    "answer",
		"answer":    "return",
		"opinion":   "再听社区意见",
		"return_to": "street-hearing",
		"mode":      "straight",
	})
	town.Answer(t, "jd01.jin", number, "street-hearing", procedure.AgreeIf, "经费先到")
	town.Answer(t, "sq0101.tao", number, "community-hearing", procedure.Agree, "")
	town.Answer(t, "lxh.zhao", number, "decision", procedure.Agree, "")

	// 抄送 and its 已阅; 改派 by the operator; 撤销 by the applicant only; 终止 by the operator only.
	town.OnCase(t, "tjj.sun", number, http.StatusOK, "", map[string]any{
		"action": "copy",
		"target": map[string]any{"unit": "XW-DC", "role": "supervision"},
	})
	copies := town.Look(t, number).Copies
	require.Len(t, copies, 1)
	town.As(t, "dc.hua").Expect(t, http.StatusOK, request{Method: "POST", Path: "/copies/" + copies[0].ID + "/read"})
	require.NotNil(t, town.Look(t, number).Copies[0].ReadAt)
	publication := town.Task(t, number, "publication", "office.qian").ID
	town.Act(t, "ops.bai", publication, http.StatusOK, "", map[string]any{
		"action": "transfer",
		"target": systemtest.Recipient("office.xu", "XW-SGB"),
	})
	town.OnCase(t, "office.qian", number, http.StatusForbidden, "",
		map[string]any{"action": "withdraw", "opinion": "不办了"})
	town.OnCase(t, "tjj.sun", number, http.StatusForbidden, "", map[string]any{"action": "terminate", "opinion": "不办了"})
	town.OnCase(t, "ops.bai", number, http.StatusUnprocessableEntity, "", map[string]any{"action": "terminate"})
	town.OnCase(t, "tjj.sun", number, http.StatusOK, "", map[string]any{"action": "withdraw", "opinion": "任务取消"})
	require.Equal(t, procedure.Cancelled, town.Look(t, number).Case.State,
		"after the approval a withdrawal is another end")

	// An operator reports to the superior, extends a default period twice, and sends back to an earlier stage.
	first := town.Task(t, other, "formal-review", "office.qian")
	town.Act(t, "office.qian", first.ID, http.StatusForbidden, "auth.forbidden",
		map[string]any{"action": "escalate", "opinion": "催不动"})
	town.Act(t, "ops.bai", first.ID, http.StatusUnprocessableEntity, "opinion.required",
		map[string]any{"action": "escalate"})
	town.Act(t, "ops.bai", first.ID, http.StatusOK, "", map[string]any{"action": "escalate", "opinion": "催不动"})
	require.NotEmpty(t, town.TaskByID(t, other, first.ID).Escalated)
	town.Act(t, "ops.bai", first.ID, http.StatusConflict, "escalate.told",
		map[string]any{"action": "escalate", "opinion": "催不动"})
	town.Act(t, "ops.bai", first.ID, http.StatusUnprocessableEntity, "extend.days",
		map[string]any{"action": "extend", "opinion": "系统停机两日"})
	town.Act(t, "ops.bai", first.ID, http.StatusOK, "", map[string]any{
		"action":  "extend",
		"days":    2,
		"opinion": "系统停机两日",
	})
	require.Greater(t, town.TaskByID(t, other, first.ID).Day, first.Day)
	town.Act(t, "ops.bai", first.ID, http.StatusOK, "", map[string]any{
		"action":  "extend",
		"days":    1,
		"opinion": "再延",
	})
	town.Act(t, "office.qian", first.ID, http.StatusOK, "", systemtest.Decision(procedure.Accept, ""))
	hearing := town.Task(t, other, "street-hearing", "jd01.jin").ID
	back := map[string]any{"action": "send_back", "opinion": "材料有误", "return_to": "formal-review", "mode": "rerun"}
	town.Act(t, "jd01.jin", hearing, http.StatusForbidden, "auth.forbidden", back)
	town.Act(t, "ops.bai", hearing, http.StatusForbidden, "action.needs_review", back)
	town.Intervene(t, other, opsapi.CaseRemedyOrder{
		Remedy:   ops.SendBack,
		Reason:   "材料有误",
		Task:     hearing,
		ReturnTo: "formal-review",
		Mode:     procedure.Rerun,
	})
	require.Equal(t, 2, town.Task(t, other, "formal-review", "office.qian").Round)

	town.OnCase(t, "tjj.sun", other, http.StatusOK, "", map[string]any{
		"action": "copy",
		"target": map[string]any{"unit": "XW-DC", "role": "supervision"},
	})
	town.OnCase(t, "ops.bai", other, http.StatusForbidden, "action.needs_review",
		map[string]any{"action": "terminate", "opinion": "重复立项"})
	town.Intervene(t, other, opsapi.CaseRemedyOrder{Remedy: ops.Terminate, Reason: "重复立项"})
	require.Equal(t, procedure.Terminated, town.Look(t, other).Case.State)
	require.WithinDuration(t, systemtest.Moment(t, "2026-09-09 09:30"), *town.Look(t, other).Case.ClosedAt,
		10*time.Minute)

	// 已阅 after the end: kept, beside a record that stays as it was closed.
	closed := town.Events(t, other)
	late := "/copies/" + town.Look(t, other).Copies[0].ID + "/read"
	town.As(t, "dc.hua").Expect(t, http.StatusOK, request{Method: "POST", Path: late})
	require.NotNil(t, town.Look(t, other).Copies[0].ReadAt)
	require.Equal(t, closed, town.Events(t, other))
	r := town.As(t, "dc.hua").Do(t, request{Method: "POST", Path: late})
	require.True(t, r.Says("copy.read"), "%s", r)
}

// clockDay is the due day of a clock of a case.
func clockDay(t *testing.T, w *systemtest.Town, number, clock string) string {
	t.Helper()
	for _, d := range w.Look(t, number).Deadlines {
		if d.Clock == clock {
			return d.Deadline.Day.String()
		}
	}
	t.Fatalf("no clock %s", clock)
	return ""
}
