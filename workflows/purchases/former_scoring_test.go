package purchases

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// lateScoringScript is a purchase of version 1 whose scoring rules are first entered with its invitation.
func lateScoringScript(set wt.ScriptSet) wt.Script {
	s := set.Get("purchase-v1").Branch("purchase-v1-late-scoring", "2026-09-25", procedure.Terminated,
		wt.Terminates("2026-09-25 10:00"))
	return s.WithFacts("2026-09-24", map[string]any{"scoring": "late"})
}

func TestPurchase_ReviewersGetACopyOfScoringRulesThatTheyHaveNotSeen(t *testing.T) {
	t.Parallel()
	set := wt.NewScriptSet(family.Scripts())
	reviewed := set.Get("purchase-v1").WithFacts("", map[string]any{"scoring": "reviewed"})
	for name, tc := range map[string]struct {
		script wt.Script
		copies int
	}{
		"entered with the invitation": {lateScoringScript(set), 1},
		"reviewed":                    {reviewed, 0},
		"changed with the invitation": {reviewed.WithFacts("2026-09-24", map[string]any{"scoring": "late"}), 1},
		"changed with the report":     {reviewed.WithFacts("2026-09-25", map[string]any{"scoring": "late"}), 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			copies := 0
			for _, e := range family.Perform(t, tc.script).Events {
				if strings.Contains(string(e.Data), "审查后填写") {
					require.Equal(t, procedure.PurchaseReview, wt.Payload[procedure.Copied](e).To.Role)
					copies++
				}
			}
			require.Equal(t, tc.copies, copies)
		})
	}
}
