package store_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/alexedwards/scs/v2"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/stores"
	"gongzhi/internal/store/storetest"
)

func testDrafts(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	d := record.Draft{
		ID:    "d1",
		User:  "sun",
		Unit:  "XW-CZ",
		Kind:  storetest.Kind,
		Title: "草稿",
		Form:  json.RawMessage(`{"a":"𠮷"}`),
		Files: []string{},
	}

	first, err := b.SaveDraft(ctx, d)
	require.NoError(t, err)
	require.EqualValues(t, 1, first.Version)
	_, err = b.SaveDraft(ctx, d)
	storetest.Refused(t, err, store.CodeStale)
	first.Title = "改过"
	second, err := b.SaveDraft(ctx, first)
	require.NoError(t, err)
	_, err = b.SaveDraft(ctx, first)
	storetest.Refused(t, err, store.CodeStale)
	got, err := b.Draft(ctx, "sun", "d1")
	require.NoError(t, err)
	require.Equal(t, second, got)

	_, err = b.Draft(ctx, "li", "d1")
	storetest.Refused(t, err, store.CodeDraft)
	stolen := second
	stolen.User = "li"
	_, err = b.SaveDraft(ctx, stolen)
	storetest.Refused(t, err, store.CodeStale)
	require.NoError(t, b.DeleteDraft(ctx, "li", "d1"))
	list, err := b.Drafts(ctx, "sun")
	require.NoError(t, err)
	require.Len(t, list, 1, "nobody deletes another's draft")
	require.NoError(t, b.DeleteDraft(ctx, "sun", "d1"))

	_, err = b.SaveDraft(ctx, record.Draft{ID: "d2", User: "sun", Form: json.RawMessage(`{`)})
	storetest.Refused(t, err, db.CodeText)
	empty, err := b.SaveDraft(ctx, record.Draft{ID: "d2", User: "sun"})
	require.NoError(t, err)
	_, err = json.Marshal(empty)
	require.NoError(t, err)
	require.NoError(t, b.DeleteDraft(ctx, "sun", "d2"))
	list, err = b.Drafts(ctx, "sun")
	require.NoError(t, err)
	require.Empty(t, list)
}

func testAttachments(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	for _, id := range []string{"f1", "f2"} {
		require.NoError(t, b.SaveAttachment(ctx, record.Attachment{
			ID:     id,
			Name:   "拨付凭证.pdf",
			Type:   "application/pdf",
			Size:   3,
			SHA256: "abc",
			By:     "li",
			ByName: "示例-李四",
			Unit:   "XW-BG",
			At:     storetest.Now.UTC(),
		}))
	}

	c := Command("c1")
	c.Files = []string{"f1"}
	storetest.Submit(t, b, c)
	f, err := b.Attachment(ctx, "f1")
	require.NoError(t, err)
	require.Equal(t, c.Case, f.Case)

	again := Command("c2") // the same case may show it again
	again.Files = []string{"f1"}
	storetest.Submit(t, b, again)
	theft := Command("c3")
	theft.Case, theft.Files = "LH-ZR-2026-001", []string{"f2", "f1"}
	_, _, err = b.SubmitCommand(ctx, theft)
	storetest.Refused(t, err, record.CodeAttached)
	_, err = b.Command(ctx, "c3")
	storetest.Refused(t, err, store.CodeCommand)
	f, err = b.Attachment(ctx, "f2")
	require.NoError(t, err)
	require.Empty(t, f.Case, "nothing half")

	theft.Files = []string{"f9"}
	_, _, err = b.SubmitCommand(ctx, theft)
	storetest.Refused(t, err, record.CodeAttachment)
	in := storetest.Filing("c4")
	in.Files = []string{"f2"}
	started, _, err := b.StartCase(ctx, in)
	require.NoError(t, err)
	list, err := b.Attachments(ctx, []string{"f2", "f9", "f1"})
	require.NoError(t, err)
	require.Len(t, list, 2)
	require.Equal(t, started.Case, list[0].Case)

	form, err := b.CaseFiling(ctx, started.Case)
	require.NoError(t, err)
	require.Equal(t, []string{"f2"}, form.Attachments)
	_, err = b.Attachment(ctx, "f9")
	storetest.Refused(t, err, record.CodeAttachment)
}

func testSessions(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	var x scs.CtxStore = b.Sessions()
	require.NoError(t, x.CommitCtx(ctx, "token-1", []byte{0, 1, 255}, storetest.Now.Add(time.Hour)))
	require.NoError(t, x.CommitCtx(ctx, "token-2", []byte("old"), storetest.Now.Add(-time.Hour)))
	data, found, err := x.FindCtx(ctx, "token-1")
	require.NoError(t, err)
	require.True(t, found)
	require.Equal(t, []byte{0, 1, 255}, data)

	for _, token := range []string{"token-2", "token-3", ""} {
		_, found, err = x.FindCtx(ctx, token)
		require.NoError(t, err)
		require.False(t, found, token)
	}

	kept := storetest.Dump(t, b, "sessions")
	require.NotContains(t, strings.Join(kept, " "), "token-1")
	require.Len(t, kept, 2)
	require.NoError(t, x.CommitCtx(ctx, "token-1", []byte("new"), storetest.Now.Add(time.Hour)))
	data, _, err = x.FindCtx(ctx, "token-1")
	require.NoError(t, err)
	require.Equal(t, "new", string(data))

	n, err := b.Sessions().Sweep(ctx)
	require.NoError(t, err)
	require.EqualValues(t, 1, n)
	require.NoError(t, x.DeleteCtx(ctx, "token-1"))
	require.NoError(t, x.DeleteCtx(ctx, "token-1"))
	require.NoError(t, x.CommitCtx(ctx, "token-1", []byte("of a request in flight"), storetest.Now.Add(time.Hour)))
	_, found, err = x.FindCtx(ctx, "token-1")
	require.NoError(t, err)
	require.False(t, found)
}

// testOwnSessions: everybody finds his own sessions and ends them, and a request that was under way does
// not bring one back.
func testOwnSessions(t *testing.T, b storetest.Bundle) {
	ctx, x := t.Context(), b.Sessions()
	for token, user := range map[string]string{"token-1": "li", "token-2": "li", "token-3": "sun", "token-4": ""} {
		require.NoError(t, x.Save(ctx, user, token, []byte(token), storetest.Now.Add(time.Hour)))
	}
	require.NoError(t, x.Save(ctx, "li", "token-5", []byte("old"), storetest.Now))
	own, err := x.OfUser(ctx, "li")
	require.NoError(t, err)
	require.ElementsMatch(t, [][]byte{[]byte("token-1"), []byte("token-2")}, slices.Collect(maps.Values(own)))

	for name, data := range own {
		require.NotContains(t, name, "token", "no name opens a session")
		if string(data) == "token-1" {
			require.NoError(t, x.End(ctx, name))
		}
	}

	require.NoError(t, x.Save(ctx, "li", "token-1", []byte("late"), storetest.Now.Add(time.Hour)))
	_, err = x.Sweep(ctx)
	require.NoError(t, err)
	require.NoError(t, x.Save(ctx, "li", "token-1", []byte("late"), storetest.Now.Add(time.Hour)))

	for token, open := range map[string]bool{"token-1": false, "token-2": true, "token-3": true, "token-4": true} {
		_, found, err := x.FindCtx(ctx, token)
		require.NoError(t, err)
		require.Equal(t, open, found, token)
	}
}

// testLockout: of 50 guesses in the same moment, in any number of processes, five are let in.
func testLockout(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	const limit, within = 5, 15 * time.Minute
	other, err := stores.Open(ctx, store.Options{URL: b.URL})
	require.NoError(t, err)
	defer func() { require.NoError(t, other.Close()) }()
	numbers := make([]int, 50)
	storetest.RunConcurrently(t, len(numbers), func(i int) (err error) {
		process := []*stores.Store{b.Store, other}[i%2]
		numbers[i], _, err = process.CountLoginAttempt(ctx, "key", storetest.Now, within, limit)
		return err
	})
	slices.Sort(numbers)
	require.Equal(t, append(make([]int, 45), 1, 2, 3, 4, 5), numbers)

	attempt := func(key string, after time.Duration, want int) {
		t.Helper()
		n, last, err := b.CountLoginAttempt(ctx, key, storetest.Now.Add(after), within, limit)
		require.NoError(t, err)
		require.Equal(t, want, n)
		if want == 0 {
			require.Equal(t, storetest.Now.UTC(), last, "when the last one was counted")
		}
	}
	attempt("key", within-time.Second, 0)
	attempt("other", 0, 1)
	require.NoError(t, b.DropLoginAttempt(ctx, "key"))
	require.NoError(t, b.DropLoginAttempt(ctx, "nobody"))
	attempt("key", 0, 5)
	attempt("key", 0, 0)
	attempt("key", within, 1)
	attempt("key", within+time.Minute, 2)
	attempt("key", 2*within+time.Minute-time.Second, 3)
	require.NoError(t, b.ClearLoginAttempts(ctx, "key", "nobody"))
	attempt("key", within, 1)

	require.NoError(t, b.ClearLeftovers(ctx))
	require.Len(t, storetest.Dump(t, b, "login_attempts"), 2)
	_, _, err = b.CountLoginAttempt(ctx, "old", storetest.Now.Add(-25*time.Hour), within, limit)
	require.NoError(t, err)
	require.NoError(t, b.ClearLeftovers(ctx))
	require.Len(t, storetest.Dump(t, b, "login_attempts"), 2, "days later they are forgotten")
}

func testOnces(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	results := make([]string, 20)
	storetest.RunConcurrently(t, len(results), func(i int) error {
		_, fresh, err := b.ReserveKey(ctx, "sun", "k1", "digest")
		var refused *procedure.Error
		switch {
		case err == nil && fresh:
			results[i] = "fresh"
		case errors.As(err, &refused) && !fresh:
			results[i] = refused.Code
		default:
			return fmt.Errorf("fresh=%v err=%w", fresh, err)
		}
		return nil
	})
	slices.Sort(results)
	require.Equal(t, "fresh", results[0])
	require.Equal(t, store.CodeRunning, results[1], "only one does the work")
	_, _, err := b.ReserveKey(ctx, "sun", "k1", "another")
	storetest.Refused(t, err, store.CodeIdempotent)
	_, fresh, err := b.ReserveKey(ctx, "li", "k1", "another")
	require.NoError(t, err)
	require.True(t, fresh, "keys belong to users")
	require.NoError(t, b.ReleaseKey(ctx, "li", "k1"))
	_, fresh, err = b.ReserveKey(ctx, "li", "k1", "changed")
	require.NoError(t, err)
	require.True(t, fresh)

	later := func(d time.Duration) *stores.Store {
		s, err := stores.Open(ctx, store.Options{URL: b.URL, Now: func() time.Time { return storetest.Now.Add(d) }})
		require.NoError(t, err)
		require.NoError(t, s.EncryptWith(ctx, storetest.SealKey))
		t.Cleanup(func() { require.NoError(t, s.Close()) })
		return s
	}
	soon := later(time.Minute)
	_, fresh, err = soon.ReserveKey(ctx, "sun", "k1", "digest")
	require.NoError(t, err)
	require.True(t, fresh, "whoever reserved it is gone")
	_, _, err = soon.ReserveKey(ctx, "sun", "k1", "digest")
	storetest.Refused(t, err, store.CodeRunning)
	require.NoError(t, b.FinishKey(ctx, "sun", "k1", []byte{1, 0, 255}))
	require.NoError(t, b.ReleaseKey(ctx, "sun", "k1"), "what is done stays")
	answer, fresh, err := b.ReserveKey(ctx, "sun", "k1", "digest")
	require.NoError(t, err)
	require.False(t, fresh)
	require.Equal(t, []byte{1, 0, 255}, answer)
	_, fresh, err = later(25*time.Hour).ReserveKey(ctx, "sun", "k1", "digest")
	require.NoError(t, err)
	require.True(t, fresh, "a day later it is forgotten")
}

func testSettings(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	_, found, err := b.Setting(ctx, "clock")
	require.NoError(t, err)
	require.False(t, found)
	for _, value := range []string{`{"speed":60}`, ""} {
		require.NoError(t, b.SaveSetting(ctx, "clock", value))
		got, found, err := b.Setting(ctx, "clock")
		require.NoError(t, err)
		require.True(t, found)
		require.Equal(t, value, got)
	}

	for _, value := range []string{"first", "second"} {
		got, err := b.InitSetting(ctx, "key", value)
		require.NoError(t, err)
		require.Equal(t, "first", got, "the first decides")
	}

	require.NoError(t, b.Ping(ctx))
}

func testNextDue(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	_, ok, err := b.NextDue(ctx, storetest.Now)
	require.NoError(t, err)
	require.False(t, ok)
	s := storetest.NewScript("XW-ZR-2026-001")
	id := s.Task(storetest.Office, 3)
	due := s.Events[1].At.AddDate(0, 0, 3)
	until := storetest.Now.AddDate(0, 0, 20).UTC()
	s.Add(procedure.WaitOpened, procedure.SystemEngine, "", procedure.Waiting{Wait: "term", Until: &until})
	s.Add(procedure.WaitOpened, procedure.SystemEngine, "", procedure.Waiting{Wait: "endless"})
	storetest.AppendAll(t, b, s)
	at, ok, err := b.NextDue(ctx, storetest.Now)
	require.NoError(t, err)
	require.True(t, ok)
	require.Equal(t, due, at)

	at, ok, err = b.NextDue(ctx, due)
	require.NoError(t, err)
	require.True(t, ok)
	require.Equal(t, until, at)
	s.Add(procedure.TaskAnswered, storetest.Officer, "", storetest.Answered(id))
	storetest.AppendAll(t, b, s)
	at, _, err = b.NextDue(ctx, storetest.Now)
	require.NoError(t, err)
	require.Equal(t, until, at)

	_, ok, err = b.NextDue(ctx, until)
	require.NoError(t, err)
	require.False(t, ok)
}

func testMigrateRefusals(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	require.NoError(t, store.Migrate(ctx, b.URL), "migrating twice is harmless")
	open := func(want string) {
		t.Helper()
		s, err := stores.Open(ctx, store.Options{URL: b.URL})
		if want == "" {
			require.NoError(t, err)
			require.NoError(t, s.Close())
			return
		}
		storetest.Refused(t, err, want)
	}

	open("")
	storetest.Exec(t, b, "INSERT INTO gongzhi_schema (version_id, is_applied) VALUES (9999, true)")
	if b.Postgres() {
		open("") // it has only grown
		require.NoError(t, b.SaveSetting(ctx, "schema.oldest", "9998"))
	}

	open(db.CodeNewer)
	storetest.Exec(t, b, "DELETE FROM gongzhi_schema WHERE version_id > 0")
	open(db.CodeUnmigrated)
	storetest.Exec(t, b, "DROP TABLE gongzhi_schema")
	open(db.CodeUnmigrated)

	for _, url := range []string{"", "sqlite:", "mysql://x", "/tmp/x.db"} {
		_, err := stores.Open(ctx, store.Options{URL: url})
		storetest.Refused(t, err, db.CodeURL)
		storetest.Refused(t, store.Migrate(ctx, url), db.CodeURL)
	}
}

// testReaderMethods: a Reader is handed to code that must not write, so it has no method that does.
func testReaderMethods(t *testing.T, b storetest.Bundle) {
	reader := reflect.TypeOf(b.Reader())
	for i := range reader.NumMethod() {
		name := reader.Method(i).Name
		for _, verb := range []string{
			"Save", "Append", "Submit", "Settle", "Touch", "Start", "Set", "Create", "Delete", "Import", "Rebuild",
			"Allocate", "End", "Revoke", "Add", "Once", "Clear", "Disable", "Enable", "Close",
		} {
			require.False(t, strings.HasPrefix(name, verb) && name != "Setting", name)
		}
	}
	require.Positive(t, reader.NumMethod())
}
