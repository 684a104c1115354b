package rules

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOfficeResult_SaysWhoSitsWhatIsOpenAndWhoGaveWay(t *testing.T) {
	t.Parallel()
	one := []string{"乙"}
	for want, r := range map[string]OfficeResult{
		"。":       {},
		"，缺 1 人。": {Open: 1},
		"，缺 2 人，其中至少 1 人为妇女。":         {Open: 2, ForWomen: 1},
		"。乙达到当选票数，因当选无效，不能任职。":        {GaveWay: one, Voided: one},
		"。乙达到当选票数，因近亲属回避，不能任职。":       {GaveWay: one, Related: one},
		"。乙达到当选票数，但已不是候选人，不计入当选。":     {GaveWay: one, Retired: one},
		"。乙达到当选票数，因近亲属回避或者当选无效，不能任职。": {GaveWay: one},
		"。乙不是候选人，经资格复核后确认。":           {WriteIns: one},
	} {
		r.Office = Member
		r.Seats = 3
		r.Elected = []string{"甲"}
		r.Settled = true
		assert.Equal(t, "委员应选 3 人：甲当选"+want, r.String())
	}

	assert.Equal(t, "委员（妇女名额）应选 1 人：无人当选，缺 1 人。",
		OfficeResult{Office: WomanMember, Seats: 1, Open: 1, ForWomen: 1, Settled: true}.String())
}

func TestElectionResult_SaysWhoStaysAndWhoLeads(t *testing.T) {
	t.Parallel()
	chair := Seated{Name: "甲", Office: Chair}
	vice := Seated{Name: "乙", Office: ViceChair}
	sitting := Seated{Name: "丙", Sitting: true}
	for _, tc := range []struct {
		result ElectionResult
		ends   string
	}{
		{ElectionResult{State: ElectionVoid}, "须重新投票。"},
		{ElectionResult{State: ElectionVoid, Seated: []Seated{chair, sitting}}, "须重新投票。已当选的甲不受影响。"},
		{ElectionResult{State: ElectionTooFew, Seated: []Seated{sitting}}, "须另定选举日.*第十九条）。"},
		{ElectionResult{State: ElectionTooFew, Seated: []Seated{chair, vice}}, "缺额须再次投票.*已当选的甲、乙不受影响。"},
		{ElectionResult{Next: NextMayRest, Seated: []Seated{chair}}, "缺额可以暂缺。"},
		{ElectionResult{Next: NextMayRest, Seated: []Seated{vice}}, "主任暂缺，由副主任主持工作。"},
		{ElectionResult{Next: NextMayRest}, "从当选的委员中推选一人主持工作。"},
	} {
		assert.Regexp(t, tc.ends+"$", tc.result.String())
	}
}

func TestQuorum_IsRequiredOfASecondBallotOnlyByTheLocalRule(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct{ second, rule, required bool }{
		{second: false, rule: false, required: true},
		{second: true, rule: false, required: false},
		{second: true, rule: true, required: true},
	} {
		e := Election{Mode: AllVoters, Voters: 1000, Second: tc.second, Rule: ElectionRule{SecondQuorum: tc.rule}}
		for returned, passes := range map[int64]bool{500: false, 501: true} {
			test, required := e.Quorum(CountSheet{Returned: returned})
			assert.Equal(t, []bool{passes, tc.required}, []bool{test.Pass, required}, tc)
		}
	}
}
