package store_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/storetest"
)

// testReadAfterTheEnd: a copy of a closed case can be read, once, beside a record that stays as it was; and a
// rebuild keeps it.
func testReadAfterTheEnd(t *testing.T, bundle storetest.Bundle) {
	ctx := t.Context()
	const number = "XW-ZR-2026-001"
	s := scriptOf(t, number, storetest.Kind)
	storetest.AppendAll(t, bundle, s)
	leader := procedure.Actor{User: "qu", Name: "示例-区长", Unit: storetest.Bureau.Unit, Role: storetest.Bureau.Role}
	read := func(id string) record.Command {
		c := record.Command{Request: "digest of " + id}
		c.ID = id
		c.Case = number
		c.Action = procedure.ActRead
		c.Task = number + "/c"
		c.Actor = leader
		c.At = storetest.Now.Add(24 * time.Hour).UTC()
		return c
	}
	_, _, err := bundle.MarkCopyRead(ctx, read("early"))
	storetest.Refused(t, err, store.CodeCaseOpen)
	s.Add(procedure.CaseClosed, procedure.SystemEngine, "", procedure.Closed{
		Outcome: procedure.Outcome{State: procedure.Completed, Result: "办结"},
	})
	storetest.AppendAll(t, bundle, s)

	bureau := record.Scope{{Holders: []procedure.Holder{storetest.Bureau}}}
	unread := func() int {
		t.Helper()
		counts, err := bundle.Counts(ctx, bureau, "2026-09-01")
		require.NoError(t, err)
		page, err := bundle.Copies(ctx, bureau, true, "", 0)
		require.NoError(t, err)
		require.Len(t, page.Items, counts.Copied)
		return counts.Copied
	}
	require.Equal(t, 1, unread())
	record0 := storetest.Dump(t, bundle, "chains", "events")
	before, err := bundle.LastChange(ctx)
	require.NoError(t, err)

	errs := storetest.Race(10, func(i int) error {
		_, _, err := bundle.MarkCopyRead(ctx, read("c"+string(rune('0'+i))))
		return err
	})
	winners := storetest.Winners(t, errs, store.CodeCopyRead)
	require.Len(t, winners, 1, "one of them is the first")
	first := "c" + string(rune('0'+winners[0]))
	stored, fresh, err := bundle.MarkCopyRead(ctx, read(first))
	require.NoError(t, err)
	require.False(t, fresh)
	require.Equal(t, record.CommandDone, stored.State)
	require.EqualValues(t, len(s.Events), stored.Seq)

	look := func() {
		t.Helper()
		require.Zero(t, unread())
		page, err := bundle.Copies(ctx, bureau, false, "", 0)
		require.NoError(t, err)
		list, err := bundle.CaseCopies(ctx, number)
		require.NoError(t, err)
		for _, c := range []record.Copy{page.Items[0], list[0]} {
			require.Equal(t, storetest.Now.Add(24*time.Hour).UTC(), *c.ReadAt)
			require.Equal(t, "示例-区长", c.ReadBy)
		}
	}
	look()
	storetest.SameDump(t, record0, storetest.Dump(t, bundle, "chains", "events"))
	require.True(t, verifyCase(t, bundle, number).IsIntact())
	news, err := bundle.Changes(ctx, before, 10)
	require.NoError(t, err)
	require.Len(t, news, 1, "pages that show the copy hear of it")
	require.Equal(t, procedure.TaskRead, news[0].Type)

	kept := storetest.Dump(t, bundle, everyTable...)
	rebuild(t, bundle)
	look()
	storetest.SameDump(t, kept, storetest.Dump(t, bundle, everyTable...))

	wrong := read("d1")
	wrong.Task = number + "/none"
	_, _, err = bundle.MarkCopyRead(ctx, wrong)
	storetest.Refused(t, err, store.CodeCopy)
	wrong = read("d2")
	wrong.Case = "XW-ZR-2026-999"
	_, _, err = bundle.MarkCopyRead(ctx, wrong)
	storetest.Refused(t, err, store.CodeCase)
	_, err = bundle.Command(ctx, "d2")
	storetest.Refused(t, err, store.CodeCommand)
}
