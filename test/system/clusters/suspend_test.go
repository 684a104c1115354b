package clusters

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/test/system/systemtest"
)

// TestASuspendedCaseIsKilled: a program dies while a case lies still. Afterwards it lies still, however far the time is
// moved: nobody acts, nothing rings, and the history has grown by nothing but the signals of the clock. 解除挂起 works,
// the deadline has not moved, and the reminders come later by as long as the case lay still.
func TestASuspendedCaseIsKilled(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	program, town := systemtest.StartDemo(t, nil, dir)
	number := town.File(t, "tjj.sun", admission.Kind, systemtest.Application("挂起的一件", "0101"))
	beside := town.File(t, "tjj.sun", admission.Kind, systemtest.Application("没有挂起的一件", "0101"))
	task := town.Task(t, number, "formal-review", "office.qian")
	town.Task(t, beside, "formal-review", "office.qian")
	town.OnCase(t, "ops.bai", number, http.StatusOK, "", map[string]any{
		"action":  procedure.ActSuspend,
		"opinion": "群众来信反映加码，核查中",
	})
	suspended := town.Look(t, number)
	require.NotNil(t, suspended.Case.Suspended)
	program.Kill()

	program, town = town.Restart(t, dir)
	require.Equal(t, suspended.Case.Suspended, town.Look(t, number).Case.Suspended)
	refused := town.As(t, "office.qian").Do(t, request{
		Method: "POST",
		Path:   systemtest.ActionsPath(task.ID),
		Body:   systemtest.Decision(procedure.Accept, ""),
	})
	require.Equal(t, http.StatusConflict, refused.Status, "%s", refused)
	require.True(t, refused.Says("case.suspended"), "%s", refused)

	// Due on 10 September: the other case reaches every rung in the time in which this one lies still.
	length := town.Inside(t, number).Events
	town.Jump(t, systemtest.Moment(t, "2026-09-17 10:00"))
	systemtest.Eventually(t, "the control: whoever is not suspended is reminded", systemtest.SettleLimit, func() bool {
		return reminded(t, town, beside, procedure.RungEscalate)
	})
	for _, rung := range []procedure.Rung{
		procedure.RungYellow, procedure.RungDue, procedure.RungRed, procedure.RungEscalate,
	} {
		require.False(t, reminded(t, town, number, rung), rung)
	}
	require.LessOrEqual(t, town.Inside(t, number).Events, length+4,
		"one signal, and the workflow task that took notice")
	program.Kill()

	program, town = town.Restart(t, dir)
	town.OnCase(t, "ops.bai", number, http.StatusOK, "", map[string]any{
		"action":  procedure.ActContinue,
		"opinion": "核查完毕，没有加码",
	})
	again := town.Look(t, number)
	require.Nil(t, again.Case.Suspended)
	require.WithinDuration(t, systemtest.Moment(t, "2026-09-22 00:00"),
		*town.Task(t, number, "formal-review", "office.qian").Due, 0, "our own period is as much later")
	require.False(t, reminded(t, town, number, procedure.RungEscalate),
		"what rang while it lay still rings by as much later")
	town.Jump(t, systemtest.Moment(t, "2026-09-30 10:00"))
	systemtest.Eventually(t, "the reminders that were put off", systemtest.SettleLimit, func() bool {
		return reminded(t, town, number, procedure.RungEscalate)
	})
	town.Answer(t, "office.qian", number, "formal-review", procedure.Accept, "")
	program.StopCleanly(t)
	systemtest.WholeAndRebuilt(t, dir)
}
