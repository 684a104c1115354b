package workflows

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
)

// cancelledScript is a tender that the buyer withdraws at its opening, having begun to count its paper offers.
func cancelledScript(set scriptSet) script {
	office := street("XW-01")
	return set.get("purchase-v2-tender").branch("purchase-v2-cancelled", "2027-02-15 10:00", procedure.Withdrawn,
		does("2027-02-15 10:00", "", procedure.Command{Action: procedure.ActAmend, Stage: purchase.Count.Name, Actor: office}),
		says("2027-02-15 10:05", purchase.Count.Name, procedure.Abandon, office),
		does("2027-02-15 11:00", "", withdrawing(office)))
}

func TestPurchase_FinanceIsToldOfACancellationAfterTheNotice(t *testing.T) {
	t.Parallel()
	set := newScriptSet(purchaseFamily.allScripts())
	early := set.get("purchase").branch("early", "2026-09-01", procedure.Withdrawn, does("2026-09-01 10:00", "", withdrawing(street("XW-01"))))
	for want, s := range []script{early, cancelledScript(set)} {
		copies := 0
		for _, e := range purchaseFamily.perform(t, s).events {
			if strings.Contains(string(e.Data), "已经公告的采购终止了") {
				require.Equal(t, procedure.PurchaseOffice, payload[procedure.Copied](e).To.Role)
				copies++
			}
		}
		require.Equal(t, want, copies, s.name)
	}
}
