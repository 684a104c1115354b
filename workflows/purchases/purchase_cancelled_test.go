package purchases

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	wt "gongzhi/workflows/workflowtest"
)

// cancelledScript is a tender that the buyer withdraws at its opening, having begun to count its paper offers.
func cancelledScript(set wt.ScriptSet) wt.Script {
	office := wt.Street("XW-01")
	return set.Get("purchase-tender").Branch(
		"purchase-cancelled",
		"2027-02-15 10:00",
		procedure.Withdrawn,
		wt.Does("2027-02-15 10:00", "", procedure.Command{
			Action: procedure.ActAmend,
			Stage:  purchase.Count.Name,
			Actor:  office,
		}),
		wt.Says("2027-02-15 10:05", purchase.Count.Name, procedure.Abandon, office),
		wt.Does("2027-02-15 11:00", "", wt.Withdrawing(office)),
	)
}

func TestPurchase_FinanceIsToldOfACancellationAfterTheNotice(t *testing.T) {
	t.Parallel()
	set := wt.NewScriptSet(family.AllScripts())
	early := set.Get("purchase").Branch("early", "2026-09-01", procedure.Withdrawn,
		wt.Does("2026-09-01 10:00", "", wt.Withdrawing(wt.Street("XW-01"))))
	for want, s := range []wt.Script{early, cancelledScript(set)} {
		copies := 0
		for _, e := range family.Perform(t, s).Events {
			if strings.Contains(string(e.Data), "已公告的采购已终止") {
				require.Equal(t, procedure.PurchaseOffice, wt.Payload[procedure.Copied](e).To.Role)
				copies++
			}
		}
		require.Equal(t, want, copies, s.Name)
	}
}
