package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store/storetest"
	"gongzhi/rules"
)

// testOneWarning: the yellow card is sent only to those who have had no early reminder of that deadline.
func testOneWarning(t *testing.T, b storetest.Bundle) {
	m := newMornings(t, b)
	s := storetest.NewScript("XW-ZR-2026-001")
	same, moved := dueOn(s, firstDirector, 11), dueOn(s, secondDirector, 11)
	s.Remind(same, procedure.RungEarly)
	s.Remind(moved, procedure.RungEarly)
	storetest.AppendAll(t, b, s)
	m.runDays(1, 1)

	m.appoint("zhao", firstDirector)
	later := calendar.Date{Year: 2026, Month: 9, Day: 14}
	s.Add(procedure.TaskRedated, storetest.Officer, "", procedure.Redated{
		Task: moved,
		Due:  new(later.End()),
		Day:  later.String(),
	})
	s.Remind(same, procedure.RungYellow)
	s.Remind(moved, procedure.RungYellow)
	storetest.AppendAll(t, b, s)
	m.runDays(7, 7)
	s.SetDay(9, 11, 9).Remind(same, procedure.RungDue)
	storetest.AppendAll(t, b, s)
	m.runDays(11, 11)
	require.Len(t, m.days("gui", notify.Early), 1)
	require.Empty(t, m.days("gui", notify.Yellow))
	require.Len(t, m.days("gui", notify.Due), 1)
	require.Len(t, m.days("zhao", notify.Yellow), 1, "he is new in the post")
	require.Len(t, m.days("yin", notify.Yellow), 1, "his deadline has moved")
}

// testShortNotice: a request that leaves seven working days is the warning of those who have got it.
func testShortNotice(t *testing.T, b storetest.Bundle) {
	byDefault := procedure.Stage{Name: "confirm", Basis: procedure.Basis{Tag: rules.Default}}
	b = b.Reopen(t, storetest.WithCatalog(procedure.Procedure{
		Kind:   storetest.Kind,
		Stages: []procedure.Stage{byDefault},
	}))
	m := newMornings(t, b)
	s := storetest.NewScript("XW-ZR-2026-001")
	task := dueOn(s, firstDirector, 10)
	s.Remind(task, procedure.RungEarly)
	storetest.AppendAll(t, b, s)
	m.runDays(1, 1)

	m.appoint("zhao", firstDirector)
	s.SetDay(9, 9, 9).Remind(task, procedure.RungYellow)
	storetest.AppendAll(t, b, s)
	m.runDays(9, 9)
	s.SetDay(9, 10, 9).Remind(task, procedure.RungDue)
	storetest.AppendAll(t, b, s)
	m.runDays(10, 10)
	require.Empty(t, m.days("gui", notify.Early))
	require.Empty(t, m.days("gui", notify.Yellow))
	require.Equal(t, []int{10}, m.days("gui", notify.Due))
	require.Equal(t, []int{9}, m.days("zhao", notify.Yellow), "he has not got the request")
}

// testPaymentReminders: after its first week, a payment is reminded of daily only if the law sets its day.
func testPaymentReminders(t *testing.T, b storetest.Bundle) {
	m := newMornings(t, b)
	s := storetest.NewScript("XW-ZR-2026-001")
	dueOn(s, firstDirector, 2)
	storetest.AppendAll(t, b, s)

	for day, stage := range map[int]procedure.Stage{
		15: {Basis: procedure.Basis{Tag: rules.Default}},
		16: {Basis: procedure.Basis{Tag: rules.TextRead}, DayTag: rules.Default},
		17: {Basis: procedure.Basis{Tag: rules.TextRead}},
		18: {Basis: procedure.Basis{Tag: rules.Default}, DayTag: rules.TextRead},
	} {
		stage.Name = "confirm"
		stage.Options = []procedure.Option{{Answer: procedure.Paid}}
		m.Bundle = b.Reopen(t, storetest.WithCatalog(procedure.Procedure{
			Kind:   storetest.Kind,
			Stages: []procedure.Stage{stage},
		}))
		m.runDays(day, day)
	}

	require.ElementsMatch(t, []int{17, 18}, m.days("gui", notify.Daily))
}

// testChangedDelayIsReported: a superior hears again when another holder has the task, and a new
// superior hears of it too.
func testChangedDelayIsReported(t *testing.T, b storetest.Bundle) {
	m := newMornings(t, b)
	s := storetest.NewScript("XW-ZR-2026-001")
	task := dueOn(s, firstDirector, 1)
	storetest.AppendAll(t, b, s)
	m.runDays(3, 7)
	m.appoint("zhao", storetest.StreetA)
	m.runDays(8, 8)
	require.Equal(t, []int{8}, m.days("zhao", notify.Weekly))

	s.Add(procedure.TaskMoved, storetest.Officer, "", procedure.Moved{
		Task:   task,
		How:    procedure.ActTransfer,
		Holder: secondDirector,
	})
	storetest.AppendAll(t, b, s)
	m.runDays(9, 14)
	require.Equal(t, []int{3, 9}, m.days("zhou", notify.Weekly))
}
