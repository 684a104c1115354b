package store_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/storetest"
)

// fileRuling files an annulment of an election of community 0101, and returns its log, which is not stored yet.
func fileRuling(t *testing.T, b bundle, election string) *storetest.Script {
	t.Helper()
	f := storetest.Filing("annulment")
	f.Form = json.RawMessage(`{"community":"0101","election":"` + election + `","scope":"whole"}`)
	f.Command.Filing.Kind, f.Command.Filing.Parent = elections.Annulment, &procedure.Parent{Case: election}
	c, _, err := b.StartCase(t.Context(), f)
	require.NoError(t, err)

	filed := *c.Filing
	filed.Case = c.Case
	return storetest.Begin(c.Case, storetest.Initiator, procedure.Started{Filing: filed, Title: "认定选举无效"})
}

// decide stores the log of a ruling that has ended with a notice, and returns its number.
func decide(t *testing.T, b bundle, s *storetest.Script, notice string) string {
	t.Helper()
	s.Add(procedure.NoticePosted, procedure.SystemEngine, "", procedure.Posted{What: notice, Title: "公告"})
	s.Add(procedure.CaseClosed, procedure.SystemEngine, "", procedure.Closed{
		Outcome: procedure.Outcome{State: procedure.Completed},
	})
	storetest.AppendAll(t, b.Bundle, s)
	return s.Number
}

// testUnreadableRuling returns the test that a ruling damaged by a statement puts only its own election in doubt.
func testUnreadableRuling(statement string) func(*testing.T, bundle) {
	return func(t *testing.T, b bundle) {
		storetest.SaveTree(t, b.Bundle)
		election := electionOf(t, b, "0101", procedure.Completed, voted(count.First, 10, 1, true))
		other := electionOf(t, b, "0102", procedure.Completed, voted(count.First, 10, 1, true))
		number := decide(t, b, fileRuling(t, b, election), elections.NoticeAnnulled)
		storetest.Exec(t, b.Bundle, statement+" = '"+number+"'")

		ctx := damage.WithNotes(t.Context())
		rulings, err := b.Rulings(ctx)
		require.NoError(t, err)
		require.Equal(t, []string{number}, damage.Noted(ctx))
		require.True(t, damage.Is(rulings.About(election).CheckReadable()))
		require.Empty(t, rulings.About(other))

		terms, err := b.Terms(ctx)
		require.True(t, damage.Is(err), err)
		require.Equal(t, []string{"0102", "0201"},
			slicex.Map(terms, func(t elections.Term) string { return t.Community }))

		rulings, err = b.RulingsIn(ctx, "0101")
		require.NoError(t, err)
		require.True(t, rulings.About(election).IsInDoubt())
		_, err = b.RulingsIn(damage.WithStrictNotes(ctx), "0101")
		require.True(t, damage.Is(err), err)

		require.NoError(t, b.GiveUpCase(ctx, number))
		ctx = damage.WithStrictNotes(ctx)
		rulings, err = b.RulingsIn(ctx, "0101")
		require.NoError(t, err)
		require.True(t, rulings.About(election).IsInDoubt())
		require.Empty(t, damage.Noted(ctx))
	}
}

// testRulingThatChangedNothing: it counts from its filing, and causes no doubt if only its filing is lost.
func testRulingThatChangedNothing(t *testing.T, b bundle) {
	storetest.SaveTree(t, b.Bundle)
	election := electionOf(t, b, "0101", procedure.Completed)
	s := fileRuling(t, b, election)
	rulings, err := b.RulingsIn(t.Context(), "0101")
	require.NoError(t, err)
	require.True(t, rulings[0].Pending)

	storetest.Exec(
		t,
		b.Bundle,
		"DELETE FROM filings WHERE case_number = '"+decide(t, b, s, elections.NoticeDecided)+"'",
	)
	rulings, err = b.Rulings(t.Context())
	require.NoError(t, err)
	require.Contains(t, rulings.About(election)[0].Text, "作出处理决定")
	require.False(t, rulings.IsInDoubt())
	require.NoError(t, rulings.CheckReadable())
}

// testRulingOfUnknownElection: it may have voided any election.
func testRulingOfUnknownElection(t *testing.T, b bundle) {
	storetest.SaveTree(t, b.Bundle)
	decide(t, b, fileRuling(t, b, electionOf(t, b, "0101", procedure.Completed)), elections.NoticeAnnulled)
	storetest.Exec(t, b.Bundle, "DELETE FROM filings")
	storetest.Exec(t, b.Bundle, "UPDATE cases SET body = '{'")

	_, err := b.Rulings(damage.WithNotes(t.Context()))
	require.True(t, damage.Is(err), err)
}

// testElectionWithoutFiling: an election whose filing is lost or cut still begins its community's term.
func testElectionWithoutFiling(t *testing.T, b bundle) {
	storetest.SaveTree(t, b.Bundle)
	number := electionOf(t, b, "0101", procedure.Completed, voted(count.First, 10, 1, true))

	for _, statement := range []string{"UPDATE filings SET form = substr(form, 1, 5)", "DELETE FROM filings"} {
		storetest.Exec(t, b.Bundle, statement)
		ctx := damage.WithNotes(t.Context())
		terms, err := b.Terms(ctx)
		require.NoError(t, err)
		require.Equal(t, "2031-10-01", terms[0].Ends.String())
		require.Equal(t, []string{number}, damage.Noted(ctx))
	}
}
