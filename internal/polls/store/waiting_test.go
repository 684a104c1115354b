package store_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
)

var entryEnds = closes.AddDate(0, 0, 3)

// enter stores one entry of a "yes" on paper at a moment.
func enter(
	t *testing.T, b bundle, number string, voter int, by procedure.Actor, moment time.Time,
) (ballot.PaperBallot, error) {
	t.Helper()
	request := by.User + moment.String() + string(rune('a'+voter))
	s, _, err := b.EnterPaper(t.Context(), sheet(number, voter, ballot.Yes, by, request), at(moment))
	return s, err
}

func mustEnter(
	t *testing.T,
	b bundle,
	number string,
	voter int,
	by procedure.Actor,
	moment time.Time,
) ballot.PaperBallot {
	t.Helper()
	s, err := enter(t, b, number, voter, by, moment)
	require.NoError(t, err)
	return s
}

func requireRefusal(t *testing.T, err error, code string) {
	t.Helper()
	require.NotNil(t, procedure.AsError(err), "%v", err)
	require.Equal(t, code, procedure.AsError(err).Code)
}

func testEntryAfterClose(t *testing.T, b bundle) {
	const number = "XW-BJ-2026-001"
	ctx, morning := t.Context(), closes.Add(9*time.Hour)
	openPoll(t, b, terms(number), 10)
	casts(t, b, web(number, 1, ballot.No, "web"))
	_, err := b.EndVoting(ctx, number, entryEnds, true, at(voting.LastMoment(closes)))
	requireRefusal(t, err, ballot.CodeEarly)
	for range 2 {
		entering, err := b.EndVoting(ctx, number, entryEnds, true, at(closes))
		require.NoError(t, err)
		require.True(t, entering)
	}

	_, err = cast(t, b, web(number, 2, ballot.Yes, "late"), at(morning))
	requireRefusal(t, err, ballot.CodeOver)
	mustEnter(t, b, number, 1, reader1, morning)
	mustEnter(t, b, number, 1, reader2, morning) // the paper replaces the web ballot
	tooLate := sheet(number, 2, ballot.Yes, reader1, "too late")
	tooLate.Received = closes
	_, _, err = b.EnterPaper(ctx, tooLate, at(morning))
	requireRefusal(t, err, ballot.CodeOver)

	mustEnter(t, b, number, 2, reader1, morning)
	s := mustEnter(t, b, number, 2, reader2, morning)
	require.True(t, s.Late)
	require.True(t, s.Received.Equal(voting.LastMoment(closes)))

	mustEnter(t, b, number, 3, reader1, voting.LastMoment(entryEnds))
	_, err = enter(t, b, number, 4, reader1, entryEnds)
	requireRefusal(t, err, ballot.CodeOver)
	require.Error(t, b.SaveResult(ctx, number, ballot.Result{Roll: 1, Leaves: 3}))
	mustEnter(t, b, number, 3, reader2, entryEnds.AddDate(0, 1, 0)) // it was begun in time

	p, err := b.ClosePoll(ctx, number, at(entryEnds.AddDate(0, 1, 0)))
	require.NoError(t, err)
	require.False(t, p.Entering)
	require.EqualValues(t, 3, exact(t, b, number).Yes.Heads)
	counts, err := b.PaperCounts(ctx, number)
	require.NoError(t, err)
	require.Equal(t, ballot.PaperCounts{Late: 3}, counts)
	_, err = enter(t, b, number, 5, reader1, morning)
	requireRefusal(t, err, ballot.CodeOver)
	_, err = b.SetAside(ctx, number, "0005", "没有签名", reader1, at(morning))
	requireRefusal(t, err, ballot.CodeOver)
}

// testSheetIsOvertakenByCode: where a code is enough, a web ballot stands against a half entered sheet, which then
// holds up no count. Otherwise the sheet prevails.
func testSheetIsOvertakenByCode(t *testing.T, b bundle) {
	ctx := t.Context()
	former, today := codeOnlyTerms("XW-BJ-2026-001"), terms("XW-BJ-2026-002")
	for _, vote := range []ballot.Terms{former, today} {
		openPoll(t, b, vote, 2)
		mustEnter(t, b, vote.Number, 1, reader1, opens)
		casts(t, b, web(vote.Number, 1, ballot.No, "overtakes"))
	}

	_, err := b.ClosePoll(ctx, today.Number, at(closes))
	requireRefusal(t, err, ballot.CodeWaiting)

	_, err = b.ClosePoll(ctx, former.Number, at(closes))
	require.NoError(t, err)
	aside, err := b.Sheets(ctx, former.Number, ballot.PaperAside, "", 10)
	require.NoError(t, err)
	require.Len(t, aside, 1)
	require.Empty(t, aside[0].Aside.By, "the close has set it aside")
}

func testWaitingSheetsHoldTheCount(t *testing.T, bundle bundle) {
	const number = "XW-BJ-2026-001"
	ctx, early := t.Context(), opens.AddDate(0, 0, 3)
	openPoll(t, bundle, terms(number), 10)
	for voter := 1; voter <= 2; voter++ {
		mustEnter(t, bundle, number, voter, reader1, early)
	}
	casts(t, bundle, web(number, 3, ballot.No, "stands"))
	casts(t, bundle, web(number, 4, ballot.No, "is replaced"))
	listed := sheet(number, 4, ballot.Yes, reader1, "listed")
	listed.Signed = "list"
	uploads(t, bundle, listed)
	_, _, err := bundle.EnterPaper(ctx, listed, at(early))
	require.NoError(t, err)

	entering, err := bundle.EndVoting(ctx, number, entryEnds, false, at(closes))
	require.NoError(t, err)
	require.True(t, entering, "also without late entry")
	waiting, err := bundle.WaitingPapers(ctx, number, 10)
	require.NoError(t, err)
	require.Len(t, waiting, 3)
	_, err = bundle.ClosePoll(ctx, number, at(closes))
	requireRefusal(t, err, ballot.CodeWaiting)

	mustEnter(t, bundle, number, 4, reader2, closes)
	_, err = bundle.SetAside(ctx, number, "0004", "不想要", reader1, at(closes))
	requireRefusal(t, err, ballot.CodeVoted)
	_, err = bundle.SetAside(ctx, number, "0001", " ", reader1, at(closes))
	requireRefusal(t, err, ballot.CodeSheet)
	_, err = bundle.SetAside(ctx, number, "0099", "没有签名", reader1, at(closes))
	requireRefusal(t, err, ballot.CodeVoter)
	for _, voter := range []string{"0001", "0002", "0005"} {
		_, err = bundle.SetAside(ctx, number, voter, "没有签名", reader1, at(closes))
		require.NoError(t, err)
	}
	_, err = enter(t, bundle, number, 5, reader1, closes)
	requireRefusal(t, err, ballot.CodeOver) // nobody had begun it, and this vote has no late entry
	require.Equal(t, ballot.PaperOnce, mustEnter(t, bundle, number, 2, reader2, closes).State,
		"it needs two new entries")
	require.Equal(t, ballot.PaperCounted, mustEnter(t, bundle, number, 2, reader3, closes).State)

	_, err = bundle.ClosePoll(ctx, number, at(closes))
	require.NoError(t, err)
	aside, err := bundle.Sheets(ctx, number, ballot.PaperAside, "", 10)
	require.NoError(t, err)
	require.Len(t, aside, 3)
	by := map[string]string{}
	for _, s := range aside {
		if s.Voter == "0002" {
			require.Equal(t, "没有签名", s.Earlier[0].Aside.Reason)
			require.Equal(t, reader1.User, s.Earlier[0].Entries[0].By)
			require.Empty(t, s.Earlier[0].Entries[0].Choice)
			continue
		}
		require.NotEmpty(t, s.Aside.Reason)
		by[s.Voter] = s.Aside.By
	}
	require.Equal(t, map[string]string{"0001": reader1.User, "0005": reader1.User}, by)
	once, err := bundle.Sheets(ctx, number, ballot.PaperOnce, "", 10)
	require.NoError(t, err)
	require.Empty(t, once)
}

func testVotingEndsAtOnce(t *testing.T, b bundle) {
	const number = "XW-BJ-2026-001"
	openPoll(t, b, terms(number), 10)
	for range 2 {
		entering, err := b.EndVoting(t.Context(), number, entryEnds, false, at(closes))
		require.NoError(t, err)
		require.False(t, entering)
	}
	p, err := b.Poll(t.Context(), number)
	require.NoError(t, err)
	require.EqualValues(t, 1, p.Leaves, "the closing leaf")
}
