package small

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/rules"
)

func TestTierCitesALocalDocumentOnlyForWhatItSets(t *testing.T) {
	t.Parallel()
	source := func(keys ...string) string {
		local := rules.Sources{}
		for _, key := range keys {
			local[key] = rules.Source{Article: "办法（1号）"}
		}
		return Tier{No: 3}.citeSources(rules.Pack{Local: local})
	}
	require.Equal(t, "（系统默认）", source("tier2_from", "tier1_quotes"))
	require.Equal(t, "（本地依据：办法（1号），规定了是否公示；其余为系统默认）", source("tier_display"))
	require.Equal(t, "（本地依据：办法（1号））",
		source("tier3_from", "tier3_quotes", "tier3_approver", "tier_meeting", "tier_display", "tier_contract"))
}
