package committee

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

func TestCountRemaining_FollowsChangesOfACommitteeElectedElsewhere(t *testing.T) {
	t.Parallel()
	p := past{events: map[string][]procedure.Event{}}
	depart := func(name string, day int) {
		p.add(t, Departure, procedure.Completed, `{"name":"`+name+`"}`, day, procedure.NoticePosted,
			procedure.Posted{What: NoticeChange}, nil)
	}
	expect := func(members int64, why string) {
		left, err := CountRemaining(t.Context(), p, Stated{Community: "0201", Case: p.filed[0].Number, Serving: 6}, "甲")
		require.NoError(t, err)
		require.Equal(t, elections.Remaining{Known: true, Members: members}, left, why)
	}
	p.add(t, Recall, procedure.Running, `{}`, 5, procedure.NoticePosted, procedure.Posted{What: "other"}, nil)
	depart("乙", 3)
	expect(5, "the stated number already omits an earlier departure")
	depart("丙", 7)
	expect(4, "a departure during the case counts")
	depart("甲", 8)
	expect(4, "nobody leaves twice")

	seated := []rules.Seated{{Name: "新"}}
	for _, name := range []string{"甲", "丙", "丁", "戊", "己", "庚"} {
		seated = append(seated, rules.Seated{Name: name, Sitting: true})
	}
	tally := elections.Tally{Result: rules.ElectionResult{State: rules.ElectionValid, Seated: seated}}
	p.add(t, ByElection, procedure.Completed, `{}`, 20, procedure.BallotCounted, procedure.Counted{}, tally)
	expect(5, "a by-election adds its winner and brings nobody back")
}
