package store_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/store/storetest"
	"gongzhi/rules"
)

// realTerms are those of a vote with the rule of art. 278, by owner.
func realTerms(t *testing.T, number string) ballot.Terms {
	t.Helper()
	terms := terms(number)
	for _, r := range rules.ConsentRules() {
		if r.ID == terms.Rule.ID {
			terms.Rule = r
		}
	}
	require.NotEmpty(t, terms.Rule.Tests)
	return terms
}

// Only that it is certain is told, only when it is, and never of a vote whose results are hidden.
func testOpsLost(t *testing.T, b bundle) {
	storetest.SaveTree(t, b.Bundle)
	detector := ops.LostDetector{Votes: b.pollStore.Reader}
	sure := realTerms(t, "XW-BJ-2026-001")
	hidden := realTerms(t, "XW-BJ-2026-002")
	may := realTerms(t, "XW-BJ-2026-003")
	hidden.Hidden, may.Revisable = true, true
	for _, terms := range []ballot.Terms{sure, hidden, may} {
		openPoll(t, b, terms, 10)
	}

	no := func(number string, from, to int) {
		for voter := from; voter <= to; voter++ {
			c := door(number, voter, ballot.No, fmt.Sprintf("request-%s-%d", number, voter))
			if number == may.Number {
				c = web(number, voter, ballot.No, c.Request)
			}
			casts(t, b, c)
		}
	}

	minute := 0
	look := func() []ops.Incident {
		minute++
		storetest.Sweep(t, b.Bundle, opens.Add(time.Duration(minute)*time.Minute), detector)
		return storetest.Live(t, b.Bundle)
	}

	no(sure.Number, 1, 1)
	require.Empty(t, look(), "it may still pass")
	for _, terms := range []ballot.Terms{sure, hidden, may} {
		no(terms.Number, 2, 10)
	}

	list := look()
	require.Len(t, list, 1, "not the hidden one, and not the one whose ballots may still be changed")
	require.Equal(t, sure.Number, list[0].Cause)
	require.Equal(t, "「听雨花园外墙与屋面改造」已不可能通过：已投表决票不可更改，即使其余全部同意也无法达到规定比例。", list[0].Sentence.Text)
	require.NotRegexp(t, `\d`, list[0].Sentence.Text, "no number that would tell how anybody voted")
	require.Empty(t, list[0].Facts)
	require.NoError(t, b.VoidPoll(t.Context(), sure.Number))
	require.Empty(t, look())
}

// A vote that withholds its areas is hidden from operators, whether that was filed or decided later.
func testOpenVotesHideWithheldAreas(t *testing.T, b bundle) {
	storetest.SaveTree(t, b.Bundle)
	plain := terms("XW-BJ-2026-001")
	filed := terms("XW-BJ-2026-002")
	later := terms("XW-BJ-2026-003")
	filed.WithholdAreas = true
	later.Sealed = true // only a sealed vote can withhold its areas after filing
	require.NoError(t, b.PreparePoll(t.Context(), later))
	require.NoError(t, b.pollStore.WithholdAreas(t.Context(), later.Number))
	for _, terms := range []ballot.Terms{plain, filed, later} {
		openPoll(t, b, terms, 10)
	}

	votes, err := b.pollStore.Reader.OpenVotes(t.Context())
	require.NoError(t, err)
	hidden := map[string]bool{}
	for _, v := range votes {
		hidden[v.Case] = v.Hidden
	}
	require.Equal(t, map[string]bool{plain.Number: false, filed.Number: true, later.Number: true}, hidden)
}
