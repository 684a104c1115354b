package count

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/rules"
)

// formerTally has every remark with which earlier releases described the votes of a box.
func formerTally() elections.Tally {
	return elections.Tally{
		Doubts: []elections.Questioned{{
			Station: "东箱",
			Doubts: []string{
				"发出选票 4 张，有 1 张没有收回",
				"主任的无效票 1 张、弃权票 2 张，超过收回选票的一半",
				"副主任收回的 3 张选票里，有 3 张既没有计入得票，也不是无效票、弃权票",
				"委员甲的赞成、反对、弃权共 1 票，比有效票少 2 票",
				"委员每位候选人的反对票都多于赞成票",
			},
			Explanations: []string{"两位老人主任一栏没有选", `一位写了"都不选"`},
		}},
		Incidents: []string{"按已经录入的计票单，计入与不计入作废的票箱，结果不同。"},
		Voided:    elections.VoidChanges,
	}
}

func TestConcealment_RewordsSentencesEventsAndResults(t *testing.T) {
	t.Parallel()
	conceal := Concealment{Doubts: true, VoidEffect: true}.Apply
	former := formerTally()
	doubts := []elections.Questioned{{Station: "东箱", Doubts: []string{"发出选票 4 张，有 1 张没有收回", "各栏的票数须核对"}}}
	incidents := []string{"作废的选票数足以改变结果。"}

	require.Equal(t, doubts[0].String(), conceal(former.Doubts[0].String()))

	stored, err := json.Marshal(former)
	require.NoError(t, err)
	var read elections.Tally
	require.NoError(t, json.Unmarshal([]byte(conceal(string(stored))), &read))
	require.Equal(t, doubts, read.Doubts)
	require.Equal(t, incidents, read.Incidents)
	require.Equal(t, elections.VoidMayChange, read.Voided)

	shown := Result(former).Concealed(conceal)
	require.Equal(t, doubts, shown.Doubts)
	require.Equal(t, incidents, shown.Incidents)
	require.Equal(t, formerTally(), former, "the stored result is unchanged")
}

func TestConcealment_NeedsAMobileBoxThatWasCountedAlone(t *testing.T) {
	t.Parallel()
	sheet := func(station string, returned int64) Reading {
		return Reading{Station: station, Entry: Entry{Count: rules.CountSheet{Returned: returned}}, Agreed: true}
	}
	mistyped := sheet("东箱", 30)
	mistyped.Agreed = false
	mixed := Reading{Station: "会场", Entry: withBox(rules.CountSheet{Returned: 70}, 3)}

	for name, c := range map[string]struct {
		reading Reading
		voided  string
		tally   elections.Tally
		want    Concealment
	}{
		"alone":          {sheet("东箱", 3), "", formerTally(), Concealment{Doubts: true}},
		"no figures":     {sheet("东箱", 3), "", elections.Tally{}, Concealment{}},
		"over-full":      {sheet("东箱", 4), "", elections.Tally{}, Concealment{VoidEffect: true}},
		"mistyped":       {mistyped, "会场", elections.Tally{}, Concealment{}},
		"voided":         {sheet("东箱", 3), "东箱", elections.Tally{}, Concealment{VoidEffect: true}},
		"another voided": {sheet("东箱", 3), "会场", elections.Tally{}, Concealment{}},
		"unused":         {sheet("东箱", 0), "东箱", formerTally(), Concealment{}},
		"mixed":          {mixed, "东箱", formerTally(), Concealment{}},
	} {
		b := hallAndBox(t).withDecision(elections.Decision{Measure: elections.VoidBox, Stations: []string{c.voided}})

		var got Concealment
		got.Include(b, []Reading{c.reading}, []elections.Tally{c.tally})
		require.Equal(t, c.want, got, name)
	}
}
