package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store/storetest"
)

// testTaskNews reads the open tasks of a page of cases, and what their holders were sent on each channel.
func testTaskNews(t *testing.T, b storetest.Bundle) {
	queued(t, b, 2)
	numbers := []string{"XW-ZR-2026-001", "XW-ZR-2026-002"}

	tasks, err := b.OpenTasksOf(t.Context(), numbers)
	require.NoError(t, err)
	require.Len(t, tasks, 2)
	_, err = b.TaskDeadlines(t.Context(), tasks)
	require.NoError(t, err)

	late := storetest.Now.AddDate(0, 0, 30)
	require.NoError(t, b.QueueMessages(t.Context(), []notify.Message{{
		Source: notify.DailySource(calendar.DateOf(late)),
		Kind:   notify.Daily,
		At:     late,
		To:     procedure.Holder{Unit: storetest.Office.Unit, User: "li"},
		Lines:  []notify.Line{{Case: numbers[0], Holders: []notify.LineHolder{{Task: tasks[0].ID}}}},
	}}))
	at := tick()
	at.Case = late
	fanOut(t, b, at)

	news, err := b.TaskNews(t.Context(), tasks, map[string][]string{tasks[1].ID: {"li"}}, late)
	require.NoError(t, err)

	first, second := news[tasks[0].ID], news[tasks[1].ID]
	require.Len(t, first.People, 2)
	require.Equal(t, 1, first.CountReminders(), "the digest")
	require.Equal(t, notify.Arrivals{Waiting: []notify.Channel{notify.Mail}}, first.Arrivals())

	require.Len(t, second.People, 1, "li is recused")
	require.Zero(t, second.CountReminders())
	require.Zero(t, second.Arrivals())

	tasks[0].Paused, tasks[0].Day = true, ""
	news, err = b.TaskNews(t.Context(), tasks[:1], nil, late)
	require.NoError(t, err)
	require.Equal(t, 1, news[tasks[0].ID].CountReminders(), "a pause takes no reminder back")
}

// testNewsAcrossCases: one message of no case announces the tasks of several cases, and each of them says so.
func testNewsAcrossCases(t *testing.T, b storetest.Bundle) {
	staff(t, b)
	require.NoError(t, b.SaveNotifyChoice(t.Context(), "li", mailing()))
	numbers := []string{"XW-ZR-2026-001", "XW-ZR-2026-002"}

	var messages []notify.Message
	for _, number := range numbers {
		s := storetest.NewScript(number)
		messages = append(messages, notify.Message{
			Source: s.Task(storetest.Office, 3),
			Shares: "closed-review.2026-09-01",
			Kind:   notify.Opened,
			At:     storetest.Now,
			To:     storetest.Office,
		})
		storetest.AppendAll(t, b, s)
	}
	storetest.Exec(t, b, "DELETE FROM outbox")
	require.NoError(t, b.QueueMessages(t.Context(), messages))
	fanOut(t, b, tick())

	require.Equal(t, []string{"opened"}, messagesOf(t, b, "li"))
	for _, number := range numbers {
		requireToldByMail(t, b, number)
	}
}

// requireToldByMail checks that each open task of a case, if the office had it, says that its mail is on the way.
func requireToldByMail(t *testing.T, b storetest.Bundle, number string) {
	t.Helper()
	tasks, err := b.OpenTasksOf(t.Context(), []string{number})
	require.NoError(t, err)
	require.NotEmpty(t, tasks)
	for i := range tasks {
		tasks[i].Holder = storetest.Office
	}

	news, err := b.TaskNews(t.Context(), tasks, nil, storetest.Now)
	require.NoError(t, err)
	for _, task := range tasks {
		require.Equal(t, notify.Arrivals{Waiting: []notify.Channel{notify.Mail}}, news[task.ID].Arrivals(), task.ID)
		require.Zero(t, news[task.ID].CountReminders())
	}
}
