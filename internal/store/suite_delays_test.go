package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// newLedMornings makes zhao the entered superior of li, and sun the head of the unit in which li and wang work. The
// government office is zhou's.
func newLedMornings(t *testing.T, b storetest.Bundle) (m *mornings, government procedure.Holder) {
	m = newMornings(t, b)
	government = procedure.Holder{Unit: "XW-GV", UnitName: "区政府办", Role: procedure.GovernmentOffice}
	m.appoint("zhou", government)
	m.appoint("sun", procedure.Holder{Unit: storetest.Office.Unit, Role: procedure.DepartmentHead})
	require.NoError(t, b.ApplyStaffing(t.Context(), record.Staffing{
		Placements: map[string]record.Placement{"p0": {Superior: "zhao"}},
	}))
	return m, government
}

// testLeadersHearFirst: the report goes to the holders' own leaders, the case says so, and the stage's superior hears
// on the fourth working day.
func testLeadersHearFirst(t *testing.T, b storetest.Bundle) {
	m, government := newLedMornings(t, b)
	s := storetest.NewScript("XW-ZR-2026-001")
	task := dueOn(s, storetest.Office, 1)
	storetest.AppendAll(t, b, s)
	s.SetDay(9, 2, 9).Add(procedure.TaskReminded, procedure.SystemClock, "",
		procedure.Reminded{Task: task, Rung: procedure.RungEscalate, To: &government})
	storetest.AppendAll(t, b, s)
	m.runDays(2, 8)

	for user, want := range map[string][]int{"zhao": {2}, "sun": {2}, "zhou": nil, "li": nil} {
		_, days := m.received(user, notify.Escalated)
		require.Equal(t, want, days, user)
	}
	require.Equal(t, []int{7}, m.days("zhou", notify.Weekly))
	require.Empty(t, m.days("zhao", notify.Weekly), "he knows")

	tasks, err := b.CaseTasks(t.Context(), s.Number)
	require.NoError(t, err)
	require.Regexp(t, "^示例-zhao（.+）、示例-sun（.+）$", tasks[0].Escalated)
	leader := procedure.Holder{Unit: storetest.Office.Unit, Role: "clerk", User: "zhao"}
	_, err = b.Task(t.Context(), record.Scope{{Holders: []procedure.Holder{leader}}}, task)
	require.NoError(t, err, "the leader can open it")

	storetest.AppendAll(t, b, s) // the workflow may send it again
}

// testWhoseDelayIsReported: the leader is that of the present holder, also if he got the task in the same append. A
// confined case keeps the superior that its stage names.
func testWhoseDelayIsReported(t *testing.T, b storetest.Bundle) {
	m, government := newLedMornings(t, b)
	li := storetest.Office
	li.User = "li"

	for number, isConfined := range map[string]bool{"XW-ZR-2026-001": false, "XW-ZR-2026-002": true} {
		filing := procedure.Filing{
			Case:      number,
			Kind:      storetest.Kind,
			District:  "XW",
			Initiator: storetest.Initiator,
			Confined:  isConfined,
		}
		s := storetest.Begin(number, storetest.Initiator, procedure.Started{Filing: filing, Title: number})
		task := dueOn(s, firstDirector, 1)
		storetest.AppendAll(t, b, s)
		s.SetDay(9, 2, 8).Add(procedure.TaskMoved, storetest.Officer, "",
			procedure.Moved{Task: task, How: procedure.ActTransfer, Holder: li})
		s.Add(procedure.TaskReminded, procedure.SystemClock, "",
			procedure.Reminded{Task: task, Rung: procedure.RungEscalate, To: &government})
		storetest.AppendAll(t, b, s)
	}
	fanOut(t, b, septemberTick(2, 10))

	for user, want := range map[string]string{"zhao": "XW-ZR-2026-001", "zhou": "XW-ZR-2026-002"} {
		list, _ := m.received(user, notify.Escalated)
		require.Len(t, list, 1, user)
		require.Equal(t, want, list[0].Case, user)
	}
}

// testLeadersHearOfDuties: a late duty is reported like a task.
func testLeadersHearOfDuties(t *testing.T, b storetest.Bundle) {
	newLedMornings(t, b)
	lastDay := calendar.DateOf(septemberTick(1, 9).Case)
	duties := []awaited.Duty{{Holders: []procedure.Holder{storetest.Office}, Day: lastDay}}
	require.NoError(t, b.PlanDuties(t.Context(), duties, "2026-09-02"))
	require.Len(t, duties[0].FirstTold, 2)
	require.Equal(t, "zhao", duties[0].FirstTold[0].User)
}
