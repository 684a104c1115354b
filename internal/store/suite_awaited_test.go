package store_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/stores"
	"gongzhi/internal/store/storetest"
)

var director = procedure.Holder{Unit: "0101", UnitName: "槐荫社区", Role: procedure.CommunityDirector}

// openAwaited returns a reader that knows the stages of these tests. The street and the admission office
// have a person each.
func openAwaited(t *testing.T, b storetest.Bundle) *stores.Reader {
	t.Helper()
	storetest.SaveTree(t, b)
	storetest.SaveUsers(t, b, "li", "zhao")
	require.NoError(t, b.SavePost(t.Context(), record.Post{
		ID:   "1",
		User: "li",
		Unit: "XW-01",
		Role: procedure.StreetOffice,
		From: "2026-01-01",
	}))
	require.NoError(t, b.SavePost(t.Context(), record.Post{
		ID:   "2",
		User: "zhao",
		Unit: "XW-BG",
		Role: procedure.Operator,
		From: "2026-01-01",
	}))

	p := procedure.Procedure{
		Kind: storetest.Kind,
		Stages: []procedure.Stage{
			{Name: "review"},
			{Name: "plain"},
			{Name: "handover", NoLaterThan: "review"},
			{Name: "change", OptionalDuring: "offers"},
		},
	}

	s, err := stores.Open(t.Context(), store.Options{URL: b.URL, Catalog: []procedure.Procedure{p}})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, s.Close()) })
	return s.Reader()
}

// openTask gives the community a task. due is nil for one without a deadline.
func openTask(s *storetest.Script, stage string, round int, due *time.Time) string {
	id := fmt.Sprintf("%s/%d", s.Number, len(s.Events)+1)
	s.Add(procedure.TaskOpened, procedure.SystemEngine, "",
		procedure.Opened{Task: id, Stage: stage, Title: stage, Does: "办理", Round: round, Holder: director, Due: due})
	return id
}

func september(day int) calendar.Date {
	return calendar.Date{Year: 2026, Month: time.September, Day: day}
}

func awaitedBy(t *testing.T, r *stores.Reader, day calendar.Date) []awaited.Item {
	t.Helper()
	items, err := r.AwaitedBy(t.Context(), day)
	require.NoError(t, err)
	return items
}

// A task without a deadline has an expected day and a superior, and is listed after that day without counting as late.
func testAwaitedUndated(t *testing.T, b storetest.Bundle) {
	r := openAwaited(t, b)
	s := storetest.NewScript(storetest.CaseOwn)
	funding := s.Task(storetest.Office, 3) // due on 4 September
	s.Add(procedure.TaskAnswered, storetest.Officer, "", storetest.Answered(funding))
	handover := openTask(s, "handover", 1, nil)
	plain := openTask(s, "plain", 1, nil)
	dated := openTask(s, "plain", 1, new(september(8).End()))
	storetest.AppendAll(t, b, s)

	require.Empty(t, awaitedBy(t, r, september(3)))
	items := awaitedBy(t, r, september(15))
	require.Len(t, items, 3)
	require.Equal(t, handover, items[0].Task)
	require.Equal(t, september(4), items[0].Day)
	require.False(t, items[0].Deadline)
	require.Equal(t, dated, items[1].Task)
	require.Equal(t, september(8), items[1].Day)
	require.True(t, items[1].Deadline)
	require.Equal(t, plain, items[2].Task)
	require.Equal(t, september(15), items[2].Day)
	require.False(t, items[2].Deadline)
	require.Equal(t, director, items[2].Holder)
	require.Equal(t, "XW-01", items[2].Superior.Unit)
	require.Equal(t, procedure.StreetOffice, items[2].Superior.Role)

	tasks, err := r.CaseTasks(t.Context(), s.Number)
	require.NoError(t, err)
	require.NoError(t, r.FillExpected(t.Context(), tasks))
	require.Equal(t, []string{"", "2026-09-04", "2026-09-15", ""}, []string{
		tasks[0].Expected,
		tasks[1].Expected,
		tasks[2].Expected,
		tasks[3].Expected,
	})

	detectors := []ops.Detector{ops.OverdueDetector{Items: r, Stages: stage}, ops.SilentDetector{Items: r}}
	storetest.Sweep(t, b, september(4).End().Add(-time.Minute), detectors...)
	require.Empty(t, storetest.Live(t, b))
	storetest.Sweep(t, b, september(7).Start(), detectors...)
	i := one(t, b)
	require.Equal(t, ops.Silent, i.Kind)
	require.Equal(t, "待 槐荫社区（社区主任） 办理「handover」已 4 个工作日（原预计9月4日（周五）前），尚未查看。", i.Sentence.Text)
	require.Equal(t, handover, firstOf(t, b, i.ID)[0].Task, "remedies act on the task")

	s.Add(procedure.TaskAnswered, storetest.Officer, "", storetest.Answered(handover))
	storetest.AppendAll(t, b, s)
	storetest.Sweep(t, b, september(7).Start().Add(time.Minute), detectors...)
	require.Empty(t, storetest.Live(t, b))
}

// A district's shorter period holds, and a task is not read while it is within the shortest period.
func testAwaitedOwnPeriod(t *testing.T, b storetest.Bundle) {
	r := openAwaited(t, b)
	storetest.Exec(t, b, `INSERT INTO rule_versions (district, version, body, reason, by_name, confirmed, at)
		VALUES ('XW', 1, '{"settings":[
			{"pack":"general","key":"expected_period","value":3,"document":"本区办法","number":"3号"}]}', '', '', '', 0)`)
	s := storetest.NewScript(storetest.CaseOwn)
	openTask(s, "plain", 1, nil)
	storetest.AppendAll(t, b, s)

	require.Empty(t, awaitedBy(t, r, september(3)))
	require.Len(t, awaitedBy(t, r, september(4)), 1)

	storetest.Exec(t, b, "UPDATE tasks SET body = substr(body, 1, 40)")
	require.Empty(t, awaitedBy(t, r, september(3)))
	_, err := r.AwaitedBy(t.Context(), september(4))
	require.ErrorIs(t, err, damage.ErrDerived)
}

// The expected day begins anew with the first transfer, and with every one by an operator.
func testAwaitedTransferred(t *testing.T, b storetest.Bundle) {
	r := openAwaited(t, b)
	s := storetest.NewScript(storetest.CaseOwn)
	task := openTask(s, "plain", 1, nil)

	transfer := func(by procedure.Actor) time.Time {
		s.Add(procedure.TaskMoved, by, "", procedure.Moved{Task: task, How: procedure.ActTransfer, Holder: director})
		storetest.AppendAll(t, b, s)
		return s.Events[len(s.Events)-1].At
	}

	since := func() time.Time { return awaitedBy(t, r, september(30))[0].Since }
	first := transfer(storetest.Officer)
	require.WithinDuration(t, first, since(), 0)
	require.True(t, transfer(storetest.Officer).After(first))
	require.WithinDuration(t, first, since(), 0)

	reassigned := transfer(procedure.Actor{User: "zhao", Unit: "XW-BG", Role: procedure.Operator})
	require.WithinDuration(t, reassigned, since(), 0)
}

// Nobody waits for an optional task: neither the list of items nor the case's row names it.
func testAwaitedOptional(t *testing.T, b storetest.Bundle) {
	r := openAwaited(t, b)
	s := storetest.NewScript(storetest.CaseOwn)
	offers := procedure.Waiting{
		Wait:         "w",
		What:         "offers",
		For:          "响应截止",
		AwaitedParty: procedure.Time,
		Outside:      true,
		Until:        new(september(30).End()),
	}
	s.Add(procedure.WaitOpened, procedure.SystemEngine, "", offers)
	openTask(s, "change", 1, new(september(10).End()))
	look := func() (optional bool, nextWho string, items int) {
		storetest.AppendAll(t, b, s)
		tasks, err := r.CaseTasks(t.Context(), s.Number)
		require.NoError(t, err)
		require.NoError(t, r.FillExpected(t.Context(), tasks))
		page, err := r.Cases(t.Context(), storetest.Everything, record.CaseFilter{})
		require.NoError(t, err)
		counted, err := r.CountOptionalTasks(t.Context(), record.Scope{{Holders: []procedure.Holder{tasks[0].Holder}}})
		require.NoError(t, err)
		require.Equal(t, tasks[0].Optional, counted == 1, "the desk counts it apart")
		return tasks[0].Optional, page.Items[0].NextWho, len(awaitedBy(t, r, september(30)))
	}
	optional, nextWho, items := look()
	require.True(t, optional)
	require.Empty(t, nextWho)
	require.Equal(t, 0, items)

	s.Add(procedure.WaitClosed, procedure.SystemEngine, "", offers)
	optional, nextWho, items = look()
	require.False(t, optional)
	require.Equal(t, "槐荫社区", nextWho)
	require.Equal(t, 1, items)
}

// A correction explains the clock that is paused for it, and a suspension the tasks of its case.
func testAwaitedStopped(t *testing.T, b storetest.Bundle) {
	r := openAwaited(t, b)
	s := storetest.NewScript(storetest.CaseOwn)
	clock := procedure.Clocked{
		Clock:    "acceptance",
		Title:    "受理时限",
		Deadline: calendar.Deadline{Anchor: storetest.Now},
		Ground:   "supplement",
	}
	s.Add(procedure.ClockStarted, procedure.SystemEngine, "", clock)
	s.Add(procedure.ClockPaused, procedure.SystemEngine, "", clock)
	correction := openTask(s, "plain", 1, nil)
	storetest.AppendAll(t, b, s)
	items := awaitedBy(t, r, september(30))
	require.Len(t, items, 1)
	require.Equal(t, correction, items[0].Task)

	s.Add(procedure.CaseSuspended, storetest.Officer, "", procedure.Suspended{Since: september(2).Start()})
	storetest.AppendAll(t, b, s)
	items = awaitedBy(t, r, september(30))
	require.Len(t, items, 2)
	require.Equal(t, awaited.Suspended, items[0].Obstacle)
	require.Equal(t, awaited.Suspension, items[1].Reason)
	require.Equal(t, procedure.Operator, items[1].Holder.Role)
	storetest.Sweep(t, b, september(17).Start(), ops.SilentDetector{Items: r})
	require.Equal(t, "办件挂起已 11 个工作日，待 示例区准入办（运行监控） 解除挂起。", one(t, b).Sentence.Text)
}

// A holder who lets two rounds in a row end by silence is listed until he answers one.
func testAwaitedLapses(t *testing.T, b storetest.Bundle) {
	r := openAwaited(t, b)
	s := storetest.NewScript(storetest.CaseOwn)
	due := new(september(30).End())
	open := func(round int) (task string, items []awaited.Item) {
		task = openTask(s, "plain", round, due)
		storetest.AppendAll(t, b, s)
		return task, awaitedBy(t, r, september(2))
	}
	for round := 1; round <= 2; round++ {
		task, items := open(round)
		require.Empty(t, items)
		s.Add(procedure.TaskClosed, procedure.SystemClock, "", procedure.Dropped{
			Task:  task,
			Cause: procedure.DropSilent,
			Why:   procedure.WhySilent,
		})
	}
	third, items := open(3)
	require.Len(t, items, 1)
	require.Equal(t, awaited.Lapses, items[0].Reason)
	require.Equal(t, third, items[0].Task)
	require.Equal(t, "XW-01", items[0].Superior.Unit)
	items = awaitedBy(t, r, september(30))
	require.Len(t, items, 2)
	require.Equal(t, awaited.Task, items[1].Reason, "on its last day it is due like any other")
	require.Equal(t, third, items[1].Task, "on its last day it is due like any other")
	storetest.Sweep(t, b, september(2).Start(), ops.SilentDetector{Items: r})
	require.Equal(t, "槐荫社区（社区主任）的「plain」已连续 2 次逾期未反馈，本次仍未办理。", one(t, b).Sentence.Text)

	s.Add(procedure.TaskAnswered, storetest.Officer, "", storetest.Answered(third))
	_, items = open(4)
	require.Empty(t, items)
}
