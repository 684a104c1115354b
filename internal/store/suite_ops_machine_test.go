package store_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/opsstore"
	"gongzhi/internal/store/storetest"
)

// testFaults: a fault keeps its first moment and shows its last; it goes when its activity has come to an end.
func testFaults(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	note := func(number string, attempt int32, at time.Time) {
		t.Helper()
		require.NoError(t, b.NoteFault(ctx, record.Fault{
			Case:     number,
			Run:      "r",
			Activity: "5",
			Type:     "Record",
			Attempt:  attempt,
			Error:    "disk full",
			First:    at,
			Last:     at,
		}))
	}

	note("a", 2, storetest.Now)
	note("a", 3, storetest.Now.Add(time.Minute))
	note("b", 2, storetest.Now)

	faults, err := b.Faults(ctx, 3)
	require.NoError(t, err)
	require.Len(t, faults, 1)
	require.Equal(t, "a", faults[0].Case)
	require.True(t, storetest.Now.Equal(faults[0].First), faults[0].First)
	require.True(t, storetest.Now.Add(time.Minute).Equal(faults[0].Last), faults[0].Last)
	require.NoError(t, b.MarkFaultsStale(ctx, "a"))

	faults, err = b.Faults(ctx, 2)
	require.NoError(t, err)
	require.Len(t, faults, 2, "what is doubted is still there")
	require.True(t, faults[0].Last.Before(storetest.Now.AddDate(-1, 0, 0)), faults[0].Last)
	require.True(t, storetest.Now.Equal(faults[1].Last), "the other case's is not")
	require.NoError(t, b.ClearFault(ctx, "a", "another run", "5"))

	faults, err = b.Faults(ctx, 2)
	require.NoError(t, err)
	require.Len(t, faults, 2)
	require.NoError(t, b.ClearFault(ctx, "a", "r", "5"))
	require.NoError(t, b.ClearFault(ctx, "a", "r", "5"))
	faults, err = b.Faults(ctx, 2)
	require.NoError(t, err)
	require.Len(t, faults, 1)
}

// testProposals: one second person, and never the one who proposed it.
func testProposals(t *testing.T, bundle storetest.Bundle) {
	storetest.SaveCases(t, bundle)
	ctx := t.Context()
	storetest.Sweep(t, bundle, storetest.Now, fixed{
		kind:  ops.Code,
		found: []ops.Finding{finding("a", "XW-BG", storetest.Now, storetest.CaseOwn)},
	})
	p := ops.Proposal{
		ID:       "p1",
		Incident: one(t, bundle).ID,
		Remedy:   ops.Rewind,
		Label:    "修复后重试",
		Reason:   "已修复",
		Order:    []byte(`{"remedy":"rewind"}`),
		By:       "bai",
		ByName:   "示例-白",
		Post:     "post-1",
		At:       storetest.Now,
		State:    ops.Pending,
	}
	require.NoError(t, bundle.Propose(ctx, p))
	require.NoError(t, bundle.Propose(ctx, p), "the same again is the same")
	list, err := bundle.Proposals(ctx, district, ops.Pending, "", 200)
	require.NoError(t, err)
	require.Len(t, list, 1)
	require.Equal(t, "已修复", list[0].Reason)
	testProposalPages(t, bundle, p)

	// Another district neither sees nor decides it.
	const elsewhere = "/T/HC/"
	list, err = bundle.Proposals(ctx, elsewhere, ops.Pending, "", 200)
	require.NoError(t, err)
	require.Empty(t, list)
	_, err = bundle.Proposal(ctx, elsewhere, "p1")
	storetest.Refused(t, err, opsstore.CodeProposal)
	_, err = bundle.DecideProposal(ctx, elsewhere, "p1", ops.Confirmed, "dc", "示例-华", "", storetest.Now)
	storetest.Refused(t, err, opsstore.CodeProposal)
	known, err := bundle.Proposal(ctx, district, "p1")
	require.NoError(t, err)
	require.Equal(t, ops.Pending, known.State)

	_, err = bundle.DecideProposal(ctx, district, "p1", ops.Confirmed, "bai", "示例-白", "", storetest.Now)
	storetest.Refused(t, err, opsstore.CodeSame)
	_, err = bundle.DecideProposal(ctx, district, "p2", ops.Confirmed, "dc", "示例-华", "", storetest.Now)
	storetest.Refused(t, err, opsstore.CodeProposal)

	errs := storetest.Race(6, func(n int) error {
		_, err := bundle.DecideProposal(ctx, district, "p1", ops.Confirmed, "dc"+string(rune('0'+n)), "示例-华", "",
			storetest.Now)
		return err
	})
	require.Len(t, storetest.Winners(t, errs, opsstore.CodeDecided), 1)
	list, err = bundle.Proposals(ctx, district, ops.Confirmed, "", 200)
	require.NoError(t, err)
	require.Len(t, list, 1)
	require.Equal(t, "示例-华", list[0].Named)
	require.Equal(t, "post-1", list[0].Post)
	require.JSONEq(t, `{"remedy":"rewind"}`, string(list[0].Order))
	list, err = bundle.Proposals(ctx, district, ops.Pending, "", 200)
	require.NoError(t, err)
	require.Empty(t, list)
}

// testProposalPages: who waits longest is asked for first, and none is out of reach. What was decided meanwhile
// breaks no page off.
func testProposalPages(t *testing.T, b storetest.Bundle, p ops.Proposal) {
	ctx := t.Context()
	ids := []string{"p1"}
	for _, id := range []string{"q1", "q2", "q3", "q4"} { // q2 and q3 at the same moment
		p.ID, p.At = id, storetest.Now.Add(time.Duration(id[1]/2)*time.Minute)
		require.NoError(t, b.Propose(ctx, p))
		ids = append(ids, id)
	}

	pages := func(state ops.ProposalState, between func(last string)) (got []string) {
		for after := ""; ; after = got[len(got)-1] {
			page, err := b.Proposals(ctx, district, state, after, 2)
			require.NoError(t, err)
			for _, one := range page {
				got = append(got, one.ID)
			}
			if len(page) < 2 {
				return got
			}
			between(got[len(got)-1])
		}
	}
	require.Equal(t, ids, pages(ops.Pending, func(last string) {
		if last != "p1" {
			_, err := b.DecideProposal(ctx, district, last, ops.Declined, "dc", "示例-华", "", storetest.Now)
			require.NoError(t, err)
		}
	}))

	for _, id := range []string{"q2", "q4"} {
		_, err := b.DecideProposal(ctx, district, id, ops.Declined, "dc", "示例-华", "", storetest.Now)
		require.NoError(t, err)
	}
	require.Equal(t, []string{"q4", "q3", "q2", "q1"}, pages(ops.Declined, func(string) {}))

	_, err := b.Proposals(ctx, "/T/HC/", ops.Pending, "q1", 2)
	storetest.Refused(t, err, opsstore.CodeProposal)
}

// testRefold: what one case shows is as a rebuild of all makes it, whatever was lost or wrong before; others
// stay as they are.
func testRefold(t *testing.T, b storetest.Bundle) {
	const number, other = "XW-ZR-2026-001", "XW-ZR-2026-002"
	storetest.AppendAll(t, b, scriptOf(t, number, storetest.Kind))
	storetest.AppendAll(t, b, scriptOf(t, other, storetest.Kind))
	ctx := t.Context()
	before := storetest.Dump(t, b, projections...)
	for _, text := range []string{
		"DELETE FROM cases WHERE number = '" + number + "'",
		"UPDATE tasks SET state = 'done' WHERE case_number = '" + number + "'",
		"DELETE FROM deadlines WHERE case_number = '" + number + "'",
	} {
		storetest.Exec(t, b, text)
	}
	require.NotEqual(t, before, storetest.Dump(t, b, projections...), "the control: what was broken shows")
	state, err := b.CaseState(ctx, number)
	require.NoError(t, err)
	require.Empty(t, state)
	require.NoError(t, b.Refold(ctx, number))
	storetest.SameDump(t, before, storetest.Dump(t, b, projections...))
	state, err = b.CaseState(ctx, number)
	require.NoError(t, err)
	require.True(t, state.Open())
	storetest.Refused(t, b.Refold(ctx, "XW-ZR-2026-999"), store.CodeCase)

	n, err := b.CountOpen(ctx)
	require.NoError(t, err)
	var listed []string
	require.NoError(t, b.EachOpenCase(ctx, func(o record.Opened) { listed = append(listed, o.Case) }))
	require.Len(t, listed, int(n))
	require.ElementsMatch(t, []string{number, other}, listed)
	titles, err := b.CaseTitles(ctx, []string{number, "nowhere"})
	require.NoError(t, err)
	require.Len(t, titles, 1)
}
