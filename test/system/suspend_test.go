package system

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/admission"
	"gongzhi/server/opsapi"
)

// TestASuspendedCaseIsKilled: a program dies while a case lies still. Afterwards it lies still, however far the time is
// moved: nobody acts, nothing rings, and the history has grown by nothing but the signals of the clock. 解除挂起 works,
// the deadline has not moved, and the reminders come later by as long as the case lay still.
func TestASuspendedCaseIsKilled(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	program, town := startDemo(t, nil, dir)
	number := town.file(t, "tjj.sun", admission.Kind, application("挂起的一件", "0101"))
	beside := town.file(t, "tjj.sun", admission.Kind, application("没有挂起的一件", "0101"))
	task := town.task(t, number, "formal-review", "office.qian")
	town.task(t, beside, "formal-review", "office.qian")
	town.onCase(t, "ops.bai", number, http.StatusOK, "", map[string]any{
		"action":  procedure.ActSuspend,
		"opinion": "群众来信反映加码，核查中",
	})
	suspended := town.look(t, number)
	require.NotNil(t, suspended.Case.Suspended)
	program.kill()

	program, town = town.restart(t, dir)
	require.Equal(t, suspended.Case.Suspended, town.look(t, number).Case.Suspended)
	refused := town.as(t, "office.qian").do(t, request{
		Method: "POST",
		Path:   actions(task.ID),
		Body:   decision(procedure.Accept, ""),
	})
	require.Equal(t, http.StatusConflict, refused.Status, "%s", refused)
	require.True(t, refused.says("case.suspended"), "%s", refused)

	// Due on 10 September: the other case reaches every rung in the time in which this one lies still.
	due := task.Due
	length := town.inside(t, number).Events
	town.jump(t, moment(t, "2026-09-17 10:00"))
	eventually(t, "the control: whoever is not suspended is reminded", settleLimit, func() bool {
		return reminded(t, town, beside, procedure.RungEscalate)
	})
	for _, rung := range []procedure.Rung{
		procedure.RungYellow, procedure.RungDue, procedure.RungRed, procedure.RungEscalate,
	} {
		require.False(t, reminded(t, town, number, rung), rung)
	}
	require.LessOrEqual(t, town.inside(t, number).Events, length+4,
		"one signal, and the workflow task that took notice")
	program.kill()

	program, town = town.restart(t, dir)
	town.onCase(t, "ops.bai", number, http.StatusOK, "", map[string]any{
		"action":  procedure.ActContinue,
		"opinion": "核查完毕，没有加码",
	})
	again := town.look(t, number)
	require.Nil(t, again.Case.Suspended)
	require.Equal(t, due, town.task(t, number, "formal-review", "office.qian").Due, "no law moves the deadline")
	require.False(t, reminded(t, town, number, procedure.RungEscalate),
		"what rang while it lay still rings by as much later")
	town.jump(t, moment(t, "2026-09-24 10:00"))
	eventually(t, "the reminders that were put off", settleLimit, func() bool {
		return reminded(t, town, number, procedure.RungEscalate)
	})
	town.answer(t, "office.qian", number, "formal-review", procedure.Accept, "")
	program.stopCleanly(t)
	wholeAndRebuilt(t, dir)
}

func (w *town) inside(t *testing.T, number string) opsapi.InsideView {
	t.Helper()
	var v opsapi.InsideView
	w.as(t, "ops.bai").get(t, "/cases/"+number+"/inside", &v)
	return v
}
