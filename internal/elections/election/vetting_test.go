package election

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/rules"
)

func TestVetting_ALocalGroundNeedsTheDistrictsDocument(t *testing.T) {
	t.Parallel()
	vet := func(enabled int64) (failed []Person, ch checker) {
		ch = checker{
			figures: map[string]int64{"ground_defaulter": enabled},
			sources: rules.Sources{"ground_defaulter": {Article: "换届工作方案第五条"}},
		}
		ch.form.Checks = []Decision{{Name: "甲", Result: unfit, Ground: "defaulter", Reason: "法院的函"}}
		failed = ch.recordVetting(&history{}, []Person{{Name: "甲", Office: rules.Member}})
		return failed, ch
	}

	failed, ch := vet(0)
	require.Empty(t, failed)
	require.Equal(t, "election.ground", ch.Findings[len(ch.Findings)-1].Code)
	failed, ch = vet(1)
	require.Len(t, failed, 1)
	require.Equal(t, "换届工作方案第五条", ch.derived["grounds"].([]Ground)[0].Source)
	require.Equal(t, []Decision{{Name: "甲", Office: rules.Member, Result: unfit}}, ch.derived["checks"])
}

func TestAFailedVettingIsNotHeldAgainstANamesakeWithAnotherNumber(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		failed, nominee string
		want            bool
	}{{"甲（00001）", "甲", true}, {"甲", "甲（00001）", true}, {"甲（00001）", "甲（00002）", false}} {
		f := Form{Selection: Selection{Grounds: []Ground{{Decision: Decision{Name: tc.failed, Result: unfit}}}}}
		_, hasFailed := f.findVettingFailure(tc.nominee)
		require.Equal(t, tc.want, hasFailed, "%+v", tc)
	}
}
