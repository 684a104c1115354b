package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/procedure"
	"gongzhi/store/storetest"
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
}
