package store_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/storetest"
)

// Each test here puts a bad item before a good one. The good one is done, and the bad one is named.

const (
	badCase  = "XW-ZR-2026-001"
	goodCase = "XW-ZR-2026-002"
)

func messageToLi(source string, kind notify.Kind) notify.Message {
	to := procedure.Holder{Unit: "XW-BG", Role: "admission.office", User: "li"}
	return notify.Message{Source: source, Kind: kind, At: storetest.Now, To: to, Title: "统计表"}
}

func testBadMessages(t *testing.T, b storetest.Bundle) {
	staff(t, b)
	list := []notify.Message{messageToLi("good", notify.Urged), messageToLi("alien", "no such kind")}
	for i := range 500 { // a whole batch
		list = append(list, messageToLi(fmt.Sprint("bad", i), notify.Urged))
	}
	require.NoError(t, b.QueueMessages(t.Context(), list))
	storetest.Exec(t, b, "UPDATE outbox SET body = '{' WHERE source LIKE 'bad%'")

	for _, want := range []int{1, 0} {
		fanned, err := b.FanOut(t.Context(), tick())
		require.ErrorContains(t, err, "消息 bad0")
		require.Equal(t, want, fanned.Messages)
		require.False(t, fanned.More)
		require.Equal(t, 1, countUnread(t, b, "li"))
	}

	nextDay := tick()
	nextDay.Case = storetest.Now.Add(notify.TryFor + time.Minute)
	_, err := b.FanOut(t.Context(), nextDay)
	require.ErrorContains(t, err, "消息 bad0", "it is named once more when it is given up")

	_, err = b.FanOut(t.Context(), nextDay)
	require.ErrorContains(t, err, "消息 alien")
	require.NotContains(t, err.Error(), "消息 bad")
}

func testBadTemplate(t *testing.T, b storetest.Bundle) {
	staff(t, b)
	require.NoError(t, b.SaveNotifyChoice(t.Context(), "li", mailing()))
	edited := notify.Template{Kind: notify.Daily, Subject: "汇总", Text: "请看：{{with .More}}{{.More}}{{end}}"}
	require.NoError(t, b.SaveNotifyTemplate(t.Context(), edited, "wang", storetest.Now))

	long := messageToLi("a", notify.Daily)
	line := notify.Line{Urgency: notify.Overdue, Case: badCase, Title: "统计表", Day: "2026-09-01"}
	long.Lines = []notify.Line{line}
	long.Rest = map[notify.Urgency]int{notify.Overdue: 1}
	require.NoError(t, b.QueueMessages(t.Context(), []notify.Message{long, messageToLi("b", notify.Urged)}))

	fanned, err := b.FanOut(t.Context(), tick())
	require.ErrorContains(t, err, "消息模板「"+notify.Daily.Title()+"」")
	require.Equal(t, 2, fanned.Messages)

	claimed, err := b.ClaimDeliveries(t.Context(), tick(), storetest.Now.Add(time.Minute), 10)
	require.NoError(t, err)
	digest := slicex.First(claimed, func(d notify.Delivery) bool { return d.Kind == notify.Daily })
	require.Contains(t, digest.Text, "另有 1 件没有列出")
}

// testCasesWithoutFiling: an ended one fails a check until it is given up. An open one is filed again, so checks
// leave it out.
func testCasesWithoutFiling(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	file := func(day int) *storetest.Script {
		at := storetest.Now.AddDate(0, 0, day)
		return storetest.File(t, b.Store, storetest.Kind, "XW", "0101", at, `{"community":"0101"}`)
	}
	storetest.AppendAll(t, b, file(-2))
	storetest.AppendAll(t, b, file(-1).Ends(procedure.Completed))
	all, err := b.Mentioning(t.Context(), "0101", storetest.Kind)
	require.NoError(t, err)
	require.Len(t, all, 2)
	ended := all[1].Number
	storetest.Exec(t, b, "DELETE FROM filings")

	lists := []func(context.Context, string, ...procedure.Kind) ([]procedure.Filed, error){b.Concerning, b.Mentioning}
	for _, list := range lists {
		_, err := list(damage.WithStrictNotes(t.Context()), "0101", storetest.Kind)
		require.True(t, damage.Is(err), err)

		reading := damage.WithNotes(t.Context())
		found, err := list(reading, "0101", storetest.Kind)
		require.NoError(t, err)
		require.Empty(t, found)
		require.Equal(t, []string{ended}, damage.Noted(reading))
	}

	storetest.Exec(t, b, "INSERT INTO case_form_units (case_number, unit) VALUES ('"+ended+"', '0102')")
	_, err = b.Mentioning(t.Context(), "0101", storetest.Kind)
	require.NoError(t, err, "the index says that it is about another community")

	require.NoError(t, b.GiveUpCase(t.Context(), ended))
	for _, list := range lists {
		found, err := list(t.Context(), "0101", storetest.Kind)
		require.NoError(t, err)
		require.Empty(t, found)
	}
}

func testBadChoice(t *testing.T, b storetest.Bundle) {
	staff(t, b)
	require.NoError(t, b.SaveNotifyChoice(t.Context(), "li", mailing()))
	storetest.Exec(t, b, "UPDATE notify_choices SET body = '{'")
	appendOpenCase(t, b, goodCase)

	fanOut(t, b, tick())

	require.Equal(t, []int{1, 1}, []int{countUnread(t, b, "li"), countUnread(t, b, "wang")})
}

func testBadDelivery(t *testing.T, b storetest.Bundle) {
	staff(t, b)
	require.NoError(t, b.SaveNotifyChoice(t.Context(), "li", mailing()))
	appendOpenCase(t, b, badCase)
	appendOpenCase(t, b, goodCase)
	fanOut(t, b, tick())
	storetest.Exec(t, b, "UPDATE deliveries SET body = '{' WHERE case_number = '"+badCase+"'")

	claimed, err := b.ClaimDeliveries(t.Context(), tick(), storetest.Now.Add(time.Minute), 10)

	require.NoError(t, err)
	isReadable := slicex.Index(claimed, func(d notify.Delivery) (string, bool) { return d.Case, d.Unreadable == "" })
	require.Equal(t, map[string]bool{badCase: false, goodCase: true}, isReadable)
}

func testBadCommands(t *testing.T, b storetest.Bundle) {
	for id, number := range map[string]string{"a": badCase, "b": badCase, "c": badCase, "d": goodCase} {
		c := Command(id)
		c.Case = number
		storetest.Submit(t, b, c)
	}
	storetest.Exec(t, b, "UPDATE commands SET body = '{' WHERE id = 'a'")
	next := func(limit int) []string {
		pending, err := b.PendingCommands(t.Context(), storetest.Now.Add(time.Second), limit)
		require.ErrorContains(t, err, "办件 "+badCase)
		return slicex.Map(pending, func(c record.Command) string { return c.ID })
	}

	require.Equal(t, []string{"b"}, next(1), "an unreadable command takes no place")
	require.NoError(t, b.TouchCommand(t.Context(), "b"))
	require.Equal(t, []string{"d", "b", "c"}, next(3), "a case that was tried goes last, and keeps its order")
}

func testBadErasedFile(t *testing.T, b storetest.Bundle) {
	storetest.Exec(t, b, "INSERT INTO erased_files (sha256) VALUES ('bad'), ('good')")

	err := b.RemoveErasedFiles(t.Context(), func(_ context.Context, key string) error {
		if key == "bad" {
			return errors.New("permission denied")
		}
		return nil
	})

	require.ErrorContains(t, err, "文件 bad")
	left := storetest.Dump(t, b, "erased_files")
	require.Len(t, left, 1)
	require.Contains(t, left[0], "bad")
}

func testBadDefinition(t *testing.T, b storetest.Bundle) {
	other := storetest.OpenURL(t, b.URL)
	for _, kind := range []procedure.Kind{"xw-bad", "xw-good"} {
		version := &record.DefinitionVersion{By: "甲", At: storetest.Now, Text: library.Template("simple").Text()}
		d := record.Definition{Kind: kind, District: "XW", Version: 1}
		require.NoError(t, b.SaveDefinition(t.Context(), d, version, record.AuditEntry{}))
	}
	storetest.Exec(t, b, "UPDATE definition_versions SET body = '{' WHERE kind = 'xw-bad'")

	require.ErrorContains(t, other.ReloadPublished(t.Context()), "事项 xw-bad")
	require.Len(t, other.Catalog(), 1)
	require.EqualValues(t, "xw-good", other.Catalog()[0].Kind)

	_, err := other.Published(t.Context(), "xw-bad", 1)
	require.Error(t, err)
	_, err = other.Published(t.Context(), "xw-unknown", 1)
	require.NoError(t, err)
}

func testBadLateness(t *testing.T, b storetest.Bundle) {
	appendOpenCase(t, b, badCase)
	appendOpenCase(t, b, goodCase)
	storetest.Exec(t, b, `UPDATE cases SET body = replace(body, '"lateness_derived"', '"a"')`)
	storetest.Exec(t, b, "UPDATE events SET data = '[]' WHERE case_number = '"+badCase+"'")
	var logged strings.Builder
	log := slog.New(slog.NewTextHandler(&logged, nil))

	require.NoError(t, b.DeriveOpenLateness(t.Context(), log), "the program starts")
	require.NoError(t, b.DeriveLateness(t.Context(), log), "no remedy would end the failure of the job")
	require.Contains(t, logged.String(), "办件 "+badCase)

	raw := b.Raw(t)
	defer func() { require.NoError(t, raw.Close()) }()
	derived := storetest.QueryRows(t, raw, `SELECT number FROM cases WHERE body LIKE '%"lateness_derived":true%'`)
	require.Len(t, derived, 1)
	require.Contains(t, derived[0], goodCase)
}

// testDamagedRows: the reads of jobs name a case whose task or own row is cut short, and a rebuild repairs it.
func testDamagedRows(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	staff(t, b)
	appendOpenCase(t, b, badCase)
	appendOpenCase(t, b, goodCase)
	both := []string{badCase, goodCase}
	requireNamed := func(err error) {
		t.Helper()
		require.ErrorContains(t, err, "办件 "+badCase)
		require.ErrorIs(t, err, damage.ErrDerived)
	}
	requireOnlyGoodDesk := func() {
		t.Helper()
		desks, err := b.OpenDesks(ctx, both)
		requireNamed(err)
		require.Len(t, desks, 1)
		require.Equal(t, goodCase, desks[0].Case.Number)

		_, err = b.CaseDesk(ctx, record.Scope{{Everything: true}}, badCase)
		requireNamed(err)
	}

	storetest.Exec(t, b, "UPDATE tasks SET body = substr(body, 1, 40) WHERE case_number = '"+badCase+"'")
	requireOnlyGoodDesk()
	items, err := b.OverdueAt(ctx, septemberTick(21, 9).Case)
	requireNamed(err)
	require.Equal(t, []string{goodCase}, slicex.Map(items, func(i awaited.Item) string { return i.Case }))
	requireDigest(t, b, 21)

	tasks, err := b.Tasks(ctx, storetest.Everything, record.TaskFilter{})
	require.NoError(t, err)
	require.Equal(t, map[string]bool{badCase: true, goodCase: false},
		slicex.Index(tasks.Items, func(task record.Task) (string, bool) { return task.Case, task.Unreadable }))

	const vacantDay = "1999-01-01"
	unmanned, err := b.UnmannedTasks(ctx, vacantDay)
	requireNamed(err)
	require.Len(t, unmanned, 1)

	script := storetest.NewScript(badCase)
	script.Remind(script.Task(storetest.Office, 3), procedure.RungRed)
	_, err = b.Append(ctx, badCase, script.Events)
	requireNamed(err)

	_, err = b.Rebuild(ctx)
	require.NoError(t, err)
	desks, err := b.OpenDesks(ctx, both)
	require.NoError(t, err)
	require.Len(t, desks, 2)

	storetest.Exec(t, b, "UPDATE cases SET body = substr(body, 1, 40) WHERE number = '"+badCase+"'")
	requireOnlyGoodDesk()
	recent, err := b.RecentCases(ctx, []procedure.Kind{storetest.Kind}, nil, storetest.Now)
	requireNamed(err)
	require.Len(t, recent, 1)
	requireDigest(t, b, 28)

	require.NoError(t, b.Suspect(ctx, []string{goodCase, "unknown"}))
	require.NoError(t, b.GiveUpCase(ctx, goodCase))
	listed, err := b.CasesByNumber(ctx, both)
	require.NoError(t, err)
	require.True(t, listed[badCase].Unreadable && listed[goodCase].Unreadable)
	suspects, err := b.Suspects(ctx)
	require.NoError(t, err)
	require.NotContains(t, suspects, "unknown")
}

// requireDigest queues the digests of a day in September, and requires that they list the good case alone.
func requireDigest(t *testing.T, b storetest.Bundle, day int) {
	t.Helper()
	nobody := func(context.Context, []string) (map[string][]string, error) { return nil, nil }
	require.NoError(t, b.QueueDigests(t.Context(), septemberTick(day, 9).Case, nobody))

	query := fmt.Sprintf("SELECT body FROM outbox WHERE source = 'daily.2026-09-%02d'", day)
	bodies := strings.Join(storetest.QueryRows(t, b.Raw(t), query), "")
	require.Contains(t, bodies, goodCase)
	require.NotContains(t, bodies, badCase)
}

func testDamagedTitle(t *testing.T, b storetest.Bundle) {
	unit := record.Unit{Code: storetest.Initiator.Unit, Name: "区财政局", Level: procedure.Department, Path: "/x/"}
	require.NoError(t, b.SaveUnit(t.Context(), unit))
	var numbers []string
	for _, id := range []string{"bad", "good"} {
		c, _, err := b.StartCase(t.Context(), storetest.Filing(id))
		require.NoError(t, err)
		storetest.AppendAll(t, b, storetest.NewScript(c.Case))
		numbers = append(numbers, c.Case)
	}
	storetest.Exec(t, b, "UPDATE cases SET body = substr(body, 1, 40) WHERE number = '"+numbers[0]+"'")

	var found []string
	for filed, err := range b.RunningTitled(t.Context(), "XW", storetest.Kind, func(string) bool { return true }) {
		require.NoError(t, err)
		found = append(found, filed.Number)
	}
	require.Equal(t, numbers[1:], found)
}
