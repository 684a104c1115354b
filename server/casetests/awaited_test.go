package casetests

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/caselist"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
)

// readAwaited returns what the page of the sample case tells a client of its open task.
func readAwaited(t *testing.T, w *servertest.World, client *servertest.Client) *cases.Awaited {
	t.Helper()
	detail := servertest.ReadOK[cases.CaseDetail](t, client.Do(http.MethodGet, "/cases/"+servertest.SampleNumber, nil))
	require.Equal(t, []string{w.TaskID}, detail.Awaiting.Tasks)
	return detail.Tasks[len(detail.Tasks)-1].Awaited
}

func TestPageAndListsNameTheSamePeople(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	clerk, member := w.As("clerk"), w.As("member")

	onPage := readAwaited(t, w, clerk)
	require.Equal(t, "示例-王五、示例-李四", onPage.Who)
	require.Equal(t, "区财政局 · 联审成员", onPage.Post)
	require.False(t, onPage.Read)
	require.True(t, onPage.MayUrge)

	rows := servertest.ReadOK[record.Page[caselist.CaseRow]](t, clerk.Do(http.MethodGet, "/cases", nil))
	require.Equal(t, onPage, rows.Items[0].Awaited)

	tasks := servertest.ReadOK[record.Page[cases.TaskRow]](t, member.Do(http.MethodGet, "/tasks", nil))
	own := tasks.Items[0].Task.Awaited
	require.Equal(t, onPage.Who, own.Who)
	require.False(t, own.MayUrge, "nobody urges himself")
	require.Empty(t, own.WhyNot)
}

func TestAnUnmannedTaskSaysWhy(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	clerk := w.As("clerk")

	w.Leaves("colleague")
	require.Equal(t, "示例-李四", readAwaited(t, w, clerk).Who)

	w.Shuts("member")
	disabled := readAwaited(t, w, clerk)
	require.Equal(t, "disabled", disabled.Nobody)
	require.Equal(t, "示例-李四（账号已停用）", disabled.Who)

	w.Leaves("member")
	vacant := readAwaited(t, w, clerk)
	require.Equal(t, "vacant", vacant.Nobody)
	require.False(t, vacant.MayUrge)
	require.Zero(t, vacant.Reminders.Next)
}

func TestARecusedHolderIsNotAwaited(t *testing.T) {
	t.Parallel()
	w := withParty(t, procedure.Party{Name: "示例-李四", Unit: "XW-CZ"})
	clerk := w.As("clerk")

	onPage := readAwaited(t, w, clerk)
	require.Equal(t, "示例-王五", onPage.Who)
	require.True(t, onPage.MayUrge)

	rows := servertest.ReadOK[record.Page[caselist.CaseRow]](t, clerk.Do(http.MethodGet, "/cases", nil))
	require.Equal(t, onPage, rows.Items[0].Awaited)

	w.Hires("namesake", "示例-李四", "XW-CZ", procedure.AdmissionMember)
	w.Leaves("colleague")
	onlyParties := readAwaited(t, w, clerk)
	require.Equal(t, "recused", onlyParties.Nobody)
	require.False(t, onlyParties.MayUrge)
}

func TestAnotherSystemLearnsNoName(t *testing.T) {
	t.Parallel()
	w := servertest.New(t, servertest.WithSystems(""))
	require.Nil(t, readAwaited(t, w, w.System("oa", "XW-TJ", record.ScopeRead)))
}

func TestRemindersAreCountedAndForetold(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	september := func(day, hour, minute int) time.Time {
		return time.Date(2026, 9, day, hour, minute, 0, 0, calendar.Zone)
	}
	deliver := func() cases.Reminders {
		_, err := w.FanOut(t.Context(), notify.Tick{Engine: w.Now, Case: w.Now})
		require.NoError(t, err)
		return readAwaited(t, w, w.As("clerk")).Reminders
	}
	remind := func(rung procedure.Rung) {
		w.Record(servertest.SampleNumber, procedure.TaskReminded, procedure.Reminded{Task: w.TaskID, Rung: rung})
	}

	require.Equal(t, "none", deliver().Reach)

	w.Now = september(23, 9, 0)
	remind(procedure.RungYellow)
	remind(procedure.RungDue)
	onLastDay := deliver()
	require.Equal(t, 1, onLastDay.Count, "one message, although two people have the task")
	require.Equal(t, "仅站内", onLastDay.Channels)
	require.WithinDuration(t, september(24, 0, 0), onLastDay.Next, 0, "the red card")

	w.Now = september(24, 0, 0)
	remind(procedure.RungRed)
	late := deliver()
	require.Equal(t, 2, late.Count)
	require.WithinDuration(t, september(28, 8, 30), late.Next, 0, "the digest after the holiday")

	w.Now = late.Next
	require.NoError(t, w.QueueDigests(t.Context(), w.Now, w.App.Cases.RecusedUsers))
	require.Equal(t, 3, deliver().Count)
}
