package store_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/storetest"
)

// Command returns an answer of the Officer, to be stored under an id.
func Command(id string) record.Command {
	c := record.Command{Request: "digest of " + id, Opinion: "同意", Fields: json.RawMessage(`{"a":1}`)}
	c.ID = id
	c.Case = "XW-ZR-2026-001"
	c.Action = procedure.ActAnswer
	c.Task = "XW-ZR-2026-001/2"
	c.Actor = storetest.Officer
	c.At = storetest.Now.UTC()
	return c
}

// newAnswer returns a command that has an opinion, and neither task nor fields.
func newAnswer(id, number string, by procedure.Actor, opinion string) record.Command {
	c := procedure.Command{ID: id, Case: number, Action: procedure.ActAnswer, Actor: by}
	return record.Command{Command: c, Request: "digest of " + id, Opinion: opinion}
}

func testCommandIdempotent(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	first, fresh, err := b.SubmitCommand(ctx, Command("c1"))
	require.NoError(t, err)
	require.True(t, fresh)
	require.Equal(t, record.CommandPending, first.State)
	require.Equal(t, storetest.Now.UTC(), first.Stored)

	again, fresh, err := b.SubmitCommand(ctx, Command("c1"))
	require.NoError(t, err)
	require.False(t, fresh)
	require.Equal(t, first, again)
	other := Command("c1")
	other.Request = "another digest"
	_, fresh, err = b.SubmitCommand(ctx, other)
	storetest.Refused(t, err, store.CodeIdempotent)
	require.False(t, fresh)

	kept, err := b.Command(ctx, "c1")
	require.NoError(t, err)
	require.Equal(t, first, kept)
	_, err = b.Command(ctx, "c2")
	storetest.Refused(t, err, store.CodeCommand)
	bad := Command("c2")
	bad.Fields = json.RawMessage(`{`)
	_, _, err = b.SubmitCommand(ctx, bad)
	storetest.Refused(t, err, db.CodeText)
	_, _, err = b.SubmitCommand(ctx, record.Command{})
	storetest.Refused(t, err, db.CodeText)
}

func testCommandConcurrent(t *testing.T, b storetest.Bundle) {
	results := make([]bool, 20)
	storetest.RunConcurrently(t, len(results), func(i int) error {
		_, fresh, err := b.SubmitCommand(t.Context(), Command("c1"))
		results[i] = fresh
		return err
	})
	require.ElementsMatch(t, append(make([]bool, 19), true), results, "exactly one of them is the first")
}

func testCommandSettle(t *testing.T, bundle storetest.Bundle) {
	ctx := t.Context()
	waiting, oldest, err := bundle.CommandBacklog(ctx)
	require.NoError(t, err)
	require.Zero(t, waiting)
	require.True(t, oldest.IsZero())
	for i := range 3 {
		storetest.Submit(t, bundle, Command(fmt.Sprint("c", i)))
	}
	waiting, oldest, err = bundle.CommandBacklog(ctx)
	require.NoError(t, err)
	require.EqualValues(t, 3, waiting)
	require.True(t, oldest.Equal(storetest.Now), "%s", oldest)
	pending, err := bundle.PendingCommands(ctx, storetest.Now.Add(time.Second), 2)
	require.NoError(t, err)
	require.Len(t, pending, 2)
	pending, err = bundle.PendingCommands(ctx, storetest.Now, 10)
	require.NoError(t, err)
	require.Empty(t, pending, "too young")
	require.NoError(t, bundle.TouchCommand(ctx, "c0"))
	require.NoError(t, bundle.TouchCommand(ctx, "c0"))
	end := record.Refused(procedure.Errorf(procedure.Forbidden, "task.holder", "待办由他人办理"))
	end.Kept = "意见已存为草稿"
	require.NoError(t, bundle.SettleCommand(ctx, "c0", end))
	require.NoError(t, bundle.SettleCommand(ctx, "c0", record.CommandEnd{State: record.CommandDone}),
		"settling twice is harmless")
	c, err := bundle.Command(ctx, "c0")
	require.NoError(t, err)
	require.Equal(t, end, record.CommandEnd{
		State:   c.State,
		Refusal: c.Refusal,
		Code:    c.Code,
		Reason:  c.Reason,
		Kept:    c.Kept,
	})
	require.Equal(t, 2, c.Attempts)
	again, fresh, err := bundle.SubmitCommand(ctx, Command("c0"))
	require.NoError(t, err)
	require.False(t, fresh)
	require.Equal(t, c, again, "a repeat finds what was answered")
	storetest.Refused(t, bundle.SettleCommand(ctx, "c1", record.CommandEnd{State: record.CommandPending}),
		store.CodeFilter)

	// What is on record is done, whatever was answered before or comes after.
	s := storetest.NewScript("XW-ZR-2026-001")
	s.Add(procedure.TaskAnswered, storetest.Officer, "c0", storetest.Answered(s.Task(storetest.Office, 1)))
	storetest.AppendAll(t, bundle, s)
	require.NoError(t, bundle.SettleCommand(ctx, "c0", end))
	c, err = bundle.Command(ctx, "c0")
	require.NoError(t, err)
	require.Equal(t, record.CommandEnd{State: record.CommandDone}, record.CommandEnd{
		State:   c.State,
		Refusal: c.Refusal,
		Code:    c.Code,
		Reason:  c.Reason,
		Kept:    c.Kept,
	})
	require.EqualValues(t, 3, c.Seq)
	pending, err = bundle.PendingCommands(ctx, storetest.Now.Add(time.Second), 10)
	require.NoError(t, err)
	require.Len(t, pending, 2)
	waiting, _, err = bundle.CommandBacklog(ctx)
	require.NoError(t, err)
	require.EqualValues(t, 2, waiting)
}

// testKeepOpinion: what was written with a refused action becomes a draft of its writer, one for each task.
func testKeepOpinion(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	s := storetest.NewScript("XW-ZR-2026-001")
	task := s.Task(storetest.Office, 1)
	storetest.AppendAll(t, b, s)
	c := Command("c1")
	c.Task, c.Opinion = task, "经费未落实"
	require.NoError(t, b.KeepOpinion(ctx, c))

	drafts, err := b.Drafts(ctx, storetest.Officer.User)
	require.NoError(t, err)
	require.Len(t, drafts, 1)
	require.JSONEq(t, `{"case":"XW-ZR-2026-001","task":"`+task+`","opinion":"经费未落实","fields":{"a":1}}`,
		string(drafts[0].Form))
	require.Contains(t, drafts[0].Title, " · ")
	require.Equal(t, storetest.Kind, drafts[0].Kind)

	again := c
	again.ID, again.Opinion = "c2", "经费仍未落实"
	require.NoError(t, b.KeepOpinion(ctx, again))
	onCase := c
	onCase.ID, onCase.Task = "c3", ""
	require.NoError(t, b.KeepOpinion(ctx, onCase))
	found, err := b.Drafts(ctx, storetest.Officer.User)
	require.NoError(t, err)
	require.Len(t, found, 2, "one for the task, one for the case")

	newer, err := b.Draft(ctx, storetest.Officer.User, drafts[0].ID)
	require.NoError(t, err)
	require.Contains(t, string(newer.Form), "经费仍未落实")
	require.Equal(t, drafts[0].Version+1, newer.Version)
	c.Case = "XW-ZR-2026-999"
	require.Error(t, b.KeepOpinion(ctx, c))
}

func testStartNumbers(t *testing.T, b storetest.Bundle) {
	numbers := make([]string, 20)
	storetest.RunConcurrently(t, len(numbers), func(i int) error {
		if i%4 == 3 { // a filing that fails must give its number back
			bad := storetest.Filing(fmt.Sprint("bad", i))
			bad.Files = []string{"missing"}
			if _, _, err := b.StartCase(t.Context(), bad); err == nil {
				return fmt.Errorf("a filing with a missing file was taken in")
			}
		}
		c, fresh, err := b.StartCase(t.Context(), storetest.Filing(fmt.Sprint("c", i)))
		if err == nil && !fresh {
			err = fmt.Errorf("not fresh")
		}
		numbers[i] = c.Case
		return err
	})

	slices.Sort(numbers)
	for i, number := range numbers {
		require.Equal(t, fmt.Sprintf("XW-ZR-2026-%03d", i+1), number)
	}
}

func testStartIdempotent(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	storetest.RunConcurrently(t, 10, func(int) error {
		c, _, err := b.StartCase(ctx, storetest.Filing("c1"))
		if err == nil && c.Case != "XW-ZR-2026-001" {
			err = fmt.Errorf("number %s", c.Case)
		}
		return err
	})
	c, fresh, err := b.StartCase(ctx, storetest.Filing("c1"))
	require.NoError(t, err)
	require.False(t, fresh)
	require.Equal(t, "XW-ZR-2026-001", c.Filing.Case)
	require.Equal(t, "c1", c.Filing.Command)
	kept, err := b.Command(ctx, "c1")
	require.NoError(t, err)
	require.Equal(t, c, kept)
	f, err := b.CaseFiling(ctx, c.Case)
	require.NoError(t, err)
	require.Equal(t, `{"a":"统计表","b":2}`, string(f.Form))
	require.Len(t, f.FormHash, 64)
	_, err = b.CaseFiling(ctx, "XW-ZR-2026-002")
	storetest.Refused(t, err, store.CodeCase)

	other := storetest.Filing("c1")
	other.Command.Request = "another"
	_, _, err = b.StartCase(ctx, other)
	storetest.Refused(t, err, store.CodeIdempotent)
	for _, bad := range []func(*record.StartCase){
		func(in *record.StartCase) { in.Command.Filing = nil },
		func(in *record.StartCase) { in.Command.Action = procedure.ActCopy },
		func(in *record.StartCase) { in.Prefix = "" },
		func(in *record.StartCase) { in.Form = json.RawMessage(`{`) },
	} {
		in := storetest.Filing("c2")
		bad(&in)
		_, _, err = b.StartCase(ctx, in)
		storetest.Refused(t, err, store.CodeEvent)
	}
}

// testStartReapply: a case may be applied for again as often as the rules say, however many apply in the same moment.
func testStartReapply(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	again := func(id, number string, most int64) record.StartCase {
		in := storetest.Filing(id)
		follows := *in.Command.Filing
		follows.Follows, follows.Most = number, most
		in.Command.Filing = &follows
		return in
	}

	for _, id := range []string{"c1", "c2", "c3"} {
		_, _, err := b.StartCase(ctx, storetest.Filing(id))
		require.NoError(t, err)
	}

	for number, most := range map[string]int64{"XW-ZR-2026-001": 1, "XW-ZR-2026-002": 2, "XW-ZR-2026-003": 0} {
		errs := storetest.Race(10, func(i int) error {
			in := again(fmt.Sprint(number, i), number, most)
			// of two years: the counter of numbers does not line them up
			in.Command.At = in.Command.At.AddDate(i%2, 0, 0)
			_, _, err := b.StartCase(ctx, in)
			return err
		})

		taken := int64(0)
		for i, err := range errs {
			id := fmt.Sprint(number, i)
			if err == nil {
				taken++
				repeat := again(id, number, most)
				repeat.Command.At = repeat.Command.At.AddDate(i%2, 0, 0)
				_, fresh, err := b.StartCase(ctx, repeat)
				require.NoError(t, err, "a repeat is no second application")
				require.False(t, fresh)
				continue
			}
			storetest.Refused(t, err, store.CodeReapplied)
			_, err = b.Command(ctx, id)
			storetest.Refused(t, err, store.CodeCommand)
		}

		want := cmp.Or(most, int64(len(errs))) // zero is no limit
		require.Equal(t, want, taken, number)
		n, err := b.CountReapplications(ctx, number)
		require.NoError(t, err)
		require.EqualValues(t, want, n)
	}

	_, _, err := b.StartCase(ctx, again("c9", "XW-ZR-2026-999", 1))
	storetest.Refused(t, err, store.CodeCase)
	n, err := b.CountReapplications(ctx, "")
	require.NoError(t, err)
	require.Zero(t, n)
}

func testStartCounter(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	require.NoError(t, b.SetCounter(ctx, "XW", "ZR", 2026, 13))
	c, _, err := b.StartCase(ctx, storetest.Filing("c1"))
	require.NoError(t, err)
	require.Equal(t, "XW-ZR-2026-014", c.Case)
	storetest.Refused(t, b.SetCounter(ctx, "XW", "ZR", 2026, 13), store.CodeCounter)

	// The year is the civil year in China, not that of UTC.
	in := storetest.Filing("c2")
	in.Command.At = time.Date(2026, 12, 31, 16, 0, 0, 0, time.UTC)
	c, _, err = b.StartCase(ctx, in)
	require.NoError(t, err)
	require.Equal(t, "XW-ZR-2027-001", c.Case)
}
