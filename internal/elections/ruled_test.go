package elections

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/rules"
)

func TestBriefOfASecondBallotFollowsTheRulings(t *testing.T) {
	t.Parallel()
	turnout := rules.ElectionTest{Rule: "rcl2025.turnout", Part: 200, Whole: 300, Ratio: rules.MoreThanHalf}
	state := State{Counts: []Count{{Tally: &Tally{Result: rules.ElectionResult{
		State:   rules.ElectionValid,
		Tests:   []rules.ElectionTest{turnout},
		Seated:  []rules.Seated{{Name: "甲"}, {Name: "乙"}},
		Offices: []rules.OfficeResult{{Elected: []string{"乙"}}},
	}}}}}

	ruled := state.Brief("", Rulings{{Voters: 280}, {Unseated: []string{"甲"}}})
	assert.Equal(t, "已有当选被认定无效，现有当选人 1 人", ruled.Headline)
	assert.Contains(t, ruled.Note, "200/280 人投票（需 ≥ 141 人）")

	announced := state.Brief("", nil)
	assert.Equal(t, "选举有效，2 个名额已选满", announced.Headline)
	assert.Contains(t, announced.Note, "200/300")
}
