package contracts

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// answeredOn returns an answer that is typed on the first of December 2027 and names an earlier day.
func answeredOn(t *testing.T, text string) *procedure.TaskAnswer {
	var a procedure.TaskAnswer
	a.At, a.Typed = day(t, text).Start(), day(t, "2027-12-01").Start()
	return &a
}

func TestEntryFromCase_LeavesAnAcceptanceByHand(t *testing.T) {
	t.Parallel()
	p, review := started(t), purchases.CaseEntry{Milestone: "下半年", Answer: answeredOn(t, "2027-12-01")}
	p.does(accepted(t, 2, Judged{Item: 1, Verdict: Rework, Why: "少了十次"}))
	_, isMissing := p.book.EntryFromCase(review)
	require.False(t, isMissing)
	p.does(Entry{Undo: &Undo{Seq: 2, Why: "记错了"}})
	_, isMissing = p.book.EntryFromCase(review)
	require.True(t, isMissing)
}

func TestEntryFromCase_DatesASettlementNoEarlierThanAnAcceptance(t *testing.T) {
	t.Parallel()
	p := started(t)
	p.does(accepted(t, 2, Judged{Item: 1, Verdict: Passed}))
	p.book.Channel = rules.Grant
	for answered, want := range map[string]string{"2027-06-01": "2027-06-03", "2027-06-05": "2027-06-05"} {
		e, isMissing := p.book.EntryFromCase(purchases.CaseEntry{Answer: answeredOn(t, answered)})
		require.True(t, isMissing)
		require.Equal(t, want, e.Settlement.Day.String())
	}
}

func TestAnAnswerMakesItsEntryOnce(t *testing.T) {
	t.Parallel()
	p, answer := granted(t), answeredOn(t, "2027-06-03")
	midterm, settlement := purchases.CaseEntry{Milestone: "下半年", Answer: answer}, purchases.CaseEntry{Answer: answer}
	e, _ := p.book.EntryFromCase(midterm)
	require.Equal(t, CaseKey(midterm)+"#2", e.Key)
	require.NotEqual(t, CaseKey(midterm), CaseKey(settlement))
	require.Empty(t, CaseKey(purchases.CaseEntry{}))

	e.Acceptance.PayBy = p.today
	entered, reversal := p.after(enteredOn(p.today, e)), enteredOn(p.today, undo(2))
	for name, c := range map[string]struct {
		in     *play
		answer purchases.CaseEntry
		want   bool
	}{
		"no answer":                  {p, purchases.CaseEntry{}, false},
		"no such milestone":          {p, purchases.CaseEntry{Milestone: "全年", Answer: answer}, false},
		"entered":                    {entered, midterm, false},
		"reversed by hand since":     {entered.after(reversal), midterm, false},
		"reversed by the case":       {entered.after(enteredBy(procedure.SystemEngine, reversal)), midterm, true},
		"other entries since":        {started(t).after(firstHalf(t), enteredOn(p.today, served(t, 2))), midterm, true},
		"settled":                    {p.after(settledAt(t, 1)), settlement, false},
		"reversed before the answer": {p.after(settledAt(t, 1), undo(2)), settlement, true},
	} {
		_, isMissing := c.in.book.EntryFromCase(c.answer)
		assert.Equal(t, c.want, isMissing, name)
	}
}

func TestAnAcceptanceByHandReplacesThatOfTheCase(t *testing.T) {
	t.Parallel()
	midterm, settlement := passed(t, 2), settledAt(t, 1)
	midterm.FromCase, settlement.FromCase = true, true
	b := registered(t, func(c *Terms) { c.Channel = rules.Grant }).after(firstHalf(t), midterm, settlement).book
	reversal, replaces := b.ReplacedBy(reducedTo(t, 2, 1))
	require.True(t, replaces)
	require.Equal(t, 3, reversal.Undo.Seq)
	for _, e := range []Entry{firstHalf(t), served(t, 2)} {
		_, replaces = b.ReplacedBy(e)
		require.False(t, replaces, e.What())
	}
}

func TestASettlementMovesOnlyAsFarAsItMust(t *testing.T) {
	t.Parallel()
	book := granted(t).after(passed(t, 2)).book

	entry, isMade := book.EntryFromCase(purchases.CaseEntry{Answer: answeredOn(t, "2027-06-02")})
	require.True(t, isMade)
	require.Equal(t, day(t, "2027-06-03"), entry.Settlement.Day)
	require.Contains(t, book.DescribeEntry(entry, nil), "结算，认定支出")
}

func TestAnAnswerPassesOverAReversedMilestoneOfItsName(t *testing.T) {
	t.Parallel()
	book := started(t).after(supplement(t), undo(2), supplement(t)).book

	entry, isMade := book.EntryFromCase(purchases.CaseEntry{Milestone: "新增", Answer: answeredOn(t, "2027-11-30")})
	require.True(t, isMade)
	require.Equal(t, 4, entry.Acceptance.Milestone)
}
