package election

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/rules"
)

func candidates(names ...string) (all []Person) {
	for _, name := range names {
		all = append(all, Person{Name: name, Office: rules.Member, Sex: female, By: ByParty})
	}
	for name, office := range map[string]rules.Office{
		"主一": rules.Chair,
		"主二": rules.Chair,
		"副一": rules.ViceChair,
		"副二": rules.ViceChair,
	} {
		all = append(all, Person{Name: name, Office: office, Sex: "male", By: ByParty})
	}
	return all
}

// A candidate who withdraws leaves at least one more than there are seats; otherwise the next in order has to step in,
// and nobody else can. Five were nominated as members, and four stand for three seats.
func TestStandDown(t *testing.T) {
	t.Parallel()
	figures := pack(t).Values()
	for name, test := range map[string]struct {
		withdrawn []string
		people    []Person
		codes     []string
	}{
		"too few would be left": {
			withdrawn: []string{"甲"},
			people:    candidates("甲", "乙", "丙", "丁"),
			codes:     []string{rules.CodeElection},
		},
		// a warning
		"the next steps in": {
			withdrawn: []string{"甲"},
			people:    candidates("甲", "乙", "丙", "丁", "戊"),
			codes:     []string{"election.successor"},
		},
		"nobody has withdrawn": {
			withdrawn: nil,
			people:    candidates("甲", "乙", "丙", "丁"),
			codes:     []string{"election.count"},
		},
		"somebody who does not stand": {
			withdrawn: []string{"戊"},
			people:    candidates("甲", "乙", "丙", "丁"),
			codes:     []string{"election.withdrawn"},
		},
		"left out in silence": {
			withdrawn: []string{"甲"},
			people:    candidates("甲", "丙", "丁", "戊"),
			codes:     []string{"election.withdrawn", "election.successor", rules.CodeElection},
		},
		"a stranger steps in": {
			withdrawn: []string{"甲"},
			people:    candidates("甲", "乙", "丙", "丁", "外人"),
			codes:     []string{"election.successor"},
		},
		// a warning
		"nobody is left to step in": {
			withdrawn: []string{"甲", "戊"},
			people:    candidates("甲", "乙", "丙", "丁"),
			codes:     []string{"election.renomination"},
		},
		"two for one": {
			withdrawn: []string{"甲"},
			people:    candidates("甲", "乙", "丙", "丁", "戊", "外人"),
			codes:     []string{"election.successor", "election.successor"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := Form{
				Day:       day(t, "2026-11-22"),
				Chairs:    1,
				Vices:     1,
				Members:   3,
				Mode:      rules.AllVoters,
				Voters:    2400,
				People:    test.people,
				Withdrawn: test.withdrawn,
			}

			f.Normalize()
			ch := checker{
				form:    f,
				stage:   StandDown.Name,
				figures: figures,
				today:   calendar.Date{Year: 2026, Month: 11, Day: 18},
			}

			ch.checkRemainingCandidates()
			ch.checkWithdrawals(&history{
				State: State{standing: candidates("甲", "乙", "丙", "丁"), vetted: candidates("甲", "乙", "丙", "丁", "戊")},
			})
			var codes []string
			for _, found := range ch.Findings {
				codes = append(codes, found.Code)
			}

			require.Equal(t, test.codes, codes, "%v", ch.Findings)
		})
	}
}

// A pre-selection without votes ends the earlier ranking of its own office, and leaves that of the others.
func TestPreselectionWithoutVotesDropsTheRanking(t *testing.T) {
	t.Parallel()
	f, chair := whole(t), PreVotes{Name: "甲", Office: rules.Chair}
	f.Ranking = []PreVotes{chair, {Name: "戊", Office: rules.Member}}
	ch := checker{form: f, figures: pack(t).Values()}
	ch.applyPreselection(&history{State: State{standing: candidates("戊", "己", "庚", "辛", "壬", "癸", "子")}})
	require.Equal(t, map[string]any{
		"ranking":      []PreVotes{chair},
		"pre_votes":    nil,
		"pre_issued":   nil,
		"pre_returned": nil,
	}, ch.derived)
}
