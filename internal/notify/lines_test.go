package notify

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAReminderOfAConfinedCaseHasNoEmptyTitle(t *testing.T) {
	t.Parallel()
	l := Line{Case: "QL-QJ-2026-004", Step: "审批"}
	require.Contains(t, l.sentence(Daily), "QL-QJ-2026-004 的「审批」")
	l.Title = "请假"
	require.Contains(t, l.sentence(Daily), "QL-QJ-2026-004「请假」的「审批」")
}

func TestADigestListsTenStepsAndCountsTheRest(t *testing.T) {
	t.Parallel()
	var lines []Line
	for _, name := range []string{"甲", "乙"} {
		for i := range 12 {
			lines = append(lines, Line{Urgency: Overdue, Case: fmt.Sprint(i), Holders: []LineHolder{{Name: name}}})
		}
	}
	m := Message{Kind: Daily}
	m.setLines(append(lines, Line{Urgency: DueToday}))
	f := FieldsOf(m, Person{})
	require.Len(t, f.Items, 10)
	require.Equal(t, "甲、乙", f.Items[9].Who)
	require.Equal(t, 3, f.More)
	require.Equal(t, "12 件已超期，1 件今天到期", f.Remark)
}

func TestAMessageIsObsoleteWhenAllThatItIsAboutHasEnded(t *testing.T) {
	t.Parallel()
	done := Line{Holders: []LineHolder{{Task: "done"}}}
	for name, c := range map[string]struct {
		message Message
		want    bool
	}{
		"no task":          {Message{}, false},
		"an open task":     {Message{Task: "open"}, false},
		"an ended task":    {Message{Task: "done"}, true},
		"all lines":        {Message{Lines: []Line{done, {Incident: "resolved"}}}, true},
		"an open incident": {Message{Lines: []Line{done, {Incident: "open"}}}, false},
		"one of two":       {Message{Lines: []Line{{Holders: []LineHolder{{Task: "done"}, {Task: "open"}}}}}, false},
		"unlisted lines":   {Message{Lines: []Line{done}, Rest: map[Urgency]int{Overdue: 1}}, false},
	} {
		require.Equal(t, c.want, c.message.Obsolete(map[string]bool{"done": true, "resolved": true}), name)
	}
}

func TestALineAddressesItsHolderAndNamesHimToOthers(t *testing.T) {
	t.Parallel()
	l := Line{
		Urgency: DueToday,
		Case:    "N",
		Title:   "摸底",
		Step:    "会审",
		Does:    "签署",
		Day:     "2026-11-18",
		Holders: []LineHolder{{Name: "财政局"}},
	}

	fields := func(k Kind) Fields { return FieldsOf(Message{Kind: k, Lines: []Line{l}}, Person{}) }
	require.Equal(t, "N「摸底」的「会审」今天到期，仍待财政局签署", fields(Weekly).Items[0].Remark)
	require.Equal(t, "「会审」今天到期，仍待财政局签署。您可以打开办件催办", fields(Delayed).Remark)
	l.Day = "2026-11-18 12:00"
	l.Subject = "10月"
	l.For = "李四"
	require.Equal(t, "N「摸底」的「会审」今天 12:00 到期，请签署。10月。您是李四的代理人", fields(Daily).Items[0].Remark)
}

func TestOnlyASuperiorIsAskedToUrgeAndOnlyInACase(t *testing.T) {
	t.Parallel()
	advice := func(k Kind, l Line) string { return FieldsOf(Message{Kind: k, Lines: []Line{l}}, Person{}).Subject }
	require.Equal(t, "请打开办件催办", advice(Weekly, Line{Case: "N"}))
	require.Empty(t, advice(Daily, Line{Case: "N"}))
	require.Empty(t, advice(Weekly, Line{Case: "N", Duty: "d"}))
	require.Empty(t, advice(Weekly, Line{Incident: "7"}))
}
