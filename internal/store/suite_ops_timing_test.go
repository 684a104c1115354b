package store_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store"
	"gongzhi/internal/store/storetest"
)

// reopenAt opens the database again on a machine whose clock says now.
func reopenAt(t *testing.T, b storetest.Bundle, now time.Time) storetest.Bundle {
	t.Helper()
	return b.Reopen(t, func(o *store.Options) { o.Now = func() time.Time { return now } })
}

func testOpsFoldAfterWrongDate(t *testing.T, b storetest.Bundle) {
	storetest.SaveCases(t, b)
	now, wrong := storetest.Now, storetest.Now.AddDate(1, 0, 0)
	failing := fixed{kind: ops.Code, found: []ops.Finding{finding("a", "", wrong)}}
	sound := fixed{kind: ops.Code}

	ahead := reopenAt(t, b, wrong)
	storetest.Sweep(t, ahead, wrong, failing)
	storetest.Sweep(t, ahead, wrong, sound)
	storetest.Sweep(t, ahead, now, sound)
	require.True(t, one(t, b).Missing.Equal(wrong), "a sweep that a jump of the demo's clock has overtaken is ignored")

	storetest.Sweep(t, b, now, sound)
	require.True(t, one(t, b).Opened.Equal(now))
	storetest.Sweep(t, b, now.Add(time.Minute), sound)
	require.Empty(t, storetest.Live(t, b))
}

func testOpsPastDeadline(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	holder := procedure.Holder{Unit: "XW-BG", Role: procedure.AdmissionOffice}
	due := storetest.Now.AddDate(0, 0, 5)
	save := func(number string, add func(*storetest.Script)) {
		s := storetest.NewScript(number)
		add(s)
		storetest.AppendAll(t, b, s)
	}

	save("XW-ZR-2026-001", func(s *storetest.Script) { s.OpenTask("review", holder, &due) })
	save("XW-ZR-2026-002", func(s *storetest.Script) {
		wait := procedure.Waiting{Wait: "wait#2", For: "公示届满", Until: new(due.Add(time.Hour))}
		s.Add(procedure.WaitOpened, procedure.SystemEngine, "", wait)
	})
	save("XW-ZR-2026-003", func(s *storetest.Script) {
		s.Remind(s.OpenTask("review", holder, &due), procedure.RungRed)
	})
	save("XW-ZR-2026-004", func(s *storetest.Script) {
		s.OpenTask("review", holder, &due)
		s.Add(procedure.CaseSuspended, storetest.Officer, "", procedure.Suspended{})
	})
	save("XW-ZR-2026-005", func(s *storetest.Script) { s.OpenTask("review", holder, new(due.AddDate(0, 1, 0))) })

	numbers, err := b.CasesPastDeadline(t.Context(), due.AddDate(0, 0, 1), 10)
	require.NoError(t, err)
	require.Equal(t, []string{"XW-ZR-2026-002", "XW-ZR-2026-001"}, numbers)

	numbers, err = b.CasesWithEventsAfter(t.Context(), storetest.Now.Add(time.Hour))
	require.NoError(t, err)
	require.Equal(t, []string{"XW-ZR-2026-003", "XW-ZR-2026-004"}, numbers)
}

func testOpsFutureWork(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	wrong := storetest.Now.AddDate(1, 0, 0)
	countPending := func() int {
		pending, err := b.PendingCommands(ctx, storetest.Now.Add(time.Minute), 10)
		require.NoError(t, err)
		return len(pending)
	}

	queued(t, b, 1)
	ahead := tick()
	ahead.Engine = wrong
	require.Len(t, claim(t, b, ahead), 1)
	storetest.Submit(t, reopenAt(t, b, wrong), Command("c1"))
	require.Empty(t, claim(t, b, tick()))
	require.Zero(t, countPending())

	require.NoError(t, b.ReleaseFutureWork(ctx, storetest.Now))
	require.Len(t, claim(t, b, tick()), 1)
	require.Equal(t, 1, countPending())
}

// testOpsEndedInFuture: a cause whose incident was resolved on a later date opens a new one, of which people are told.
func testOpsEndedInFuture(t *testing.T, b storetest.Bundle) {
	later := storetest.Now.AddDate(0, 1, 0)
	wrongClock := fixed{kind: ops.Timing, found: []ops.Finding{finding("future", "", time.Time{})}}
	ahead := reopenAt(t, b, later)
	storetest.Sweep(t, ahead, later, wrongClock)
	first := one(t, b).ID
	storetest.Sweep(t, ahead, later, fixed{kind: ops.Timing})

	storetest.Sweep(t, b, storetest.Now, fixed{kind: ops.Timing})
	storetest.Sweep(t, b, storetest.Now.Add(time.Minute), wrongClock)

	require.NotEqual(t, first, one(t, b).ID)
}
