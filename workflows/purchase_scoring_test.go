package workflows

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

// lateScoringScript is a purchase of version 1 whose scoring rules are first entered with its invitation.
func lateScoringScript(set scriptSet) script {
	s := set.get("purchase").branch("purchase-late-scoring", "2026-09-25", procedure.Terminated, terminates("2026-09-25 10:00"))
	return s.withFacts("2026-09-24", map[string]any{"scoring": "late"})
}

func TestPurchase_ReviewersGetACopyOfScoringRulesThatTheyHaveNotSeen(t *testing.T) {
	t.Parallel()
	set := newScriptSet(purchaseFamily.Scripts())
	reviewed := set.get("purchase").withFacts("", map[string]any{"scoring": "reviewed"})
	for name, tc := range map[string]struct {
		script script
		copies int
	}{
		"entered with the invitation": {lateScoringScript(set), 1},
		"reviewed":                    {reviewed, 0},
		"changed with the invitation": {reviewed.withFacts("2026-09-24", map[string]any{"scoring": "late"}), 1},
		"changed with the report":     {reviewed.withFacts("2026-09-25", map[string]any{"scoring": "late"}), 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			copies := 0
			for _, e := range purchaseFamily.perform(t, tc.script).events {
				if strings.Contains(string(e.Data), "审查以后才填写") {
					require.Equal(t, procedure.PurchaseReview, payload[procedure.Copied](e).To.Role)
					copies++
				}
			}
			require.Equal(t, tc.copies, copies)
		})
	}
}
