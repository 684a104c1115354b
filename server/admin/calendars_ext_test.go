package admin_test

import (
	"encoding/json"
	"errors"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/admin"
	"gongzhi/server/servertest"
)

// late is the sample case, whose deadline rests on a table with a mistake: it ends a week too late.
func late(w *servertest.World) {
	w.Stock()
	clock := servertest.ApprovalClock(w.T)
	clock.Deadline.Day = clock.Deadline.Day.AddDays(7)
	clock.Deadline.Due = clock.Deadline.Day.End()
	w.Record(servertest.SampleNumber, procedure.ClockRedated, clock)
	clock.Clock = "notice"
	w.Record(servertest.SampleNumber, procedure.ClockStarted, clock)
}

func TestReadCalendar(t *testing.T) {
	t.Parallel()
	c := servertest.New(t).As("admin")
	text := func(s string) string {
		raw, err := json.Marshal(map[string]string{"text": s})
		require.NoError(t, err)
		return string(raw)
	}
	got := servertest.Read[calendar.Transcript](t,
		c.Do(http.MethodPost, "/calendars/read", text("关于2027年部分节假日安排的通知\n一、元旦：1月1日（周五）放假")))
	require.Equal(t, []calendar.Date{{Year: 2027, Month: 1, Day: 1}}, got.Table.Off)
	require.Len(t, got.Notes, 1, "the number of the notice is missing")
	p := servertest.RefusedWith(t, c.Do(http.MethodPost, "/calendars/read", text("2027年一、元旦：1月1日（周四）放假")), 422,
		calendar.CodeNotice)
	require.Contains(t, p.Detail, "未识别到年份")
}

func TestPreviewCalendar(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	late(w)
	c := w.As("admin")
	table := calendar.Official().Years()[1]
	table.Off = append(table.Off, calendar.Date{Year: 2026, Month: 9, Day: 22})
	body := func() string {
		raw, err := json.Marshal(table)
		require.NoError(t, err)
		return string(raw)
	}
	got := servertest.Read[admin.CalendarChanges](t, c.Do(http.MethodPost, "/calendars/2026/preview", body()))
	require.Equal(t, []string{"2026-09-22"}, got.Off)
	require.Empty(t, got.Work)
	require.Equal(t, []admin.DeadlineChange{
		{
			Case:      "XW-ZR-2026-014",
			CaseTitle: "摸底登记",
			Clock:     "approval",
			Title:     "审批时限",
			From:      "2026-10-05",
			To:        "2026-09-29",
		},
	}, got.Deadlines, "a display that was announced stays")
	require.Equal(t, 1, got.Total)
	require.Empty(t, w.Sent, "nothing is done")

	table.Off, table.Holidays = table.Off[:3], nil
	for _, r := range [][2]string{{http.MethodPost, "/calendars/2026/preview"}, {http.MethodPut, "/calendars/2026"}} {
		p := servertest.RefusedWith(t, c.Do(r[0], r[1], body()), 422, calendar.CodeTableStatutory)
		require.Contains(t, p.Detail, "春节")
	}
}

// Deadlines that are firm move by decision of an administrator, with his reason, and only where the calendar in
// force says otherwise.
func TestRedate(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	late(w)
	c := w.As("admin")
	require.Equal(t, 1,
		servertest.Read[admin.CalendarChanges](t, c.Do(http.MethodGet, "/calendars/changes", nil)).Total)
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/calendars/redate", `{"all":true,"reason":" "}`), 422,
		"opinion.required")
	order := func(body string) admin.Redating {
		return servertest.Read[admin.Redating](t, c.Do(http.MethodPost, "/calendars/redate", body))
	}
	require.Equal(t, admin.Redating{Refused: []admin.RedateRefusal{}},
		order(`{"cases":["XW-ZR-2026-999"],"reason":"误载"}`))
	require.Empty(t, w.Sent)

	require.Equal(t, admin.Redating{
		Done:    1,
		Refused: []admin.RedateRefusal{},
	}, order(`{"cases":["XW-ZR-2026-014"],"reason":"误把 9 月 29 日列为放假"}`))
	require.Len(t, w.Sent, 1)
	sent := w.Sent[0]
	require.Equal(t, procedure.ActRedate, sent.Action)
	require.Equal(t, "XW-ZR-2026-014", sent.Case)
	require.Equal(t, "admin", sent.Actor.User)
	require.Equal(t, procedure.Admin, sent.Actor.Role)
	require.Equal(t, "误把 9 月 29 日列为放假", sent.Opinion)

	w.OnSend = func(record.Command) error {
		return procedure.Conflictf("redate.same", "无需重算")
	}
	require.Equal(t, admin.Redating{
		Refused: []admin.RedateRefusal{{Case: "XW-ZR-2026-014", Why: "无需重算。"}},
	}, order(`{"all":true,"reason":"误载"}`))
	w.OnSend = func(record.Command) error { return errors.New("no engine") }
	require.Equal(t, admin.Redating{
		Pending: 1,
		Refused: []admin.RedateRefusal{},
	}, order(`{"all":true,"reason":"误载"}`), "housekeeping sends it again")
}

// A deadline that was provisional and has kept its day is shown as firm once the year is loaded: nothing was
// recorded about it.
func TestProvisionalNoMore(t *testing.T) {
	t.Parallel()
	w := servertest.New(t, func(c *servertest.Config) { c.Task.Provisional = true })
	clock := servertest.ApprovalClock(t)
	clock.Deadline.Provisional, clock.Deadline.CalendarVersion = true, "2025-1+2026-1@195b2d988e98"
	w.Record(servertest.SampleNumber, procedure.ClockStarted, clock)
	got := servertest.Read[cases.CaseDetail](t, w.As("office").Do(http.MethodGet, "/cases/XW-ZR-2026-014", nil))
	require.False(t, got.Deadlines[0].Deadline.Deadline.Provisional)
	require.NotContains(t, got.Sentence.Text, "暂定")

	for _, task := range got.Tasks {
		require.False(t, task.Provisional)
	}

	// One that will move keeps the mark until it has.
	clock.Deadline.Day = clock.Deadline.Day.AddDays(1)
	w.Record(servertest.SampleNumber, procedure.ClockRedated, clock)
	got = servertest.Read[cases.CaseDetail](t, w.As("office").Do(http.MethodGet, "/cases/XW-ZR-2026-014", nil))
	require.True(t, got.Deadlines[0].Deadline.Deadline.Provisional)
}
