package purchases

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/slicex"
	wt "gongzhi/workflows/workflowtest"
)

func opensTermination(moment string) wt.Scene {
	return wt.Does(moment, "", procedure.Command{
		Action: procedure.ActAmend,
		Stage:  purchase.Termination.Name,
		Actor:  wt.Street("XW-01"),
	})
}

// terminatedPurchase: the supplier quits when the first of two parts is accepted and paid. The street first
// thinks better of it.
func terminatedPurchase() wt.Script {
	b, office := &buying{homeCare()}, wt.Street("XW-01")
	s := wt.Script{
		Name:   "purchase-terminated",
		Start:  "2026-08-03 09:00",
		Filing: purchaseFiling(b.form),
		State:  procedure.Revoked,
		Street: "XW-01",
	}

	s.Scenes = slices.Concat(
		b.reviewed(),
		b.offered(3),
		[]wt.Scene{b.ranked("2026-10-14 10:00", "丙", "乙", "甲")},
		awarded(),
		slices.DeleteFunc(b.served(), func(s wt.Scene) bool { return s.At > "2027-08" }),
		[]wt.Scene{
			opensContractChange("2027-08-02 09:00"),
			wt.Says("2027-08-02 09:30", purchase.ContractChange.Name, procedure.Publish, office),
			opensTermination("2027-08-02 10:00"),
			wt.Says("2027-08-02 11:00", "termination", procedure.Abandon, office),
			opensTermination("2027-08-09 10:00"),
			b.fills("2027-08-09 11:00", "termination", procedure.Publish, func(f *purchase.Form) {
				f.TerminatedOn = wt.Date("2027-08-06")
			}),
			wt.Says("2027-08-11 10:00", "termination_filing", procedure.Submit, office),
			wt.Says("2027-08-12 10:00", "final_account", procedure.Submit, office),
			wt.Says("2027-08-17 10:00", "archive", procedure.Submit, office),
		},
	)

	return s
}

func opensContractChange(moment string) wt.Scene {
	return wt.Does(moment, "", procedure.Command{
		Action: procedure.ActAmend,
		Stage:  purchase.ContractChange.Name,
		Actor:  wt.Street("XW-01"),
	})
}

// heldFinalAccount: a complaint holds the final account of a termination for ten days.
func heldFinalAccount() wt.Script {
	return terminatedPurchase().Branch("purchase-final-account-held", "2027-08-12", procedure.Terminated,
		joins("2027-08-13 10:00", "XW-TS-2027-001", purchase.Complaint, true),
		rulesOn("2027-08-23 10:00", "XW-TS-2027-001", procedure.NoAnswer, "投诉不成立"),
		wt.Terminates("2027-08-24 10:00"))
}

func TestPurchase_AHoldOfTheFinalAccountReachesThePayerAndMovesItsDeadline(t *testing.T) {
	t.Parallel()
	c := family.PerformOnce(t, heldFinalAccount())

	tasks := c.Of(procedure.TaskOpened)
	require.WithinDuration(t, wt.Date("2027-09-16").End(), *wt.Payload[procedure.Opened](tasks[len(tasks)-1]).Due, 0)
	for _, words := range []string{"请勿付款", "暂停已于"} {
		says := func(e procedure.Event) bool { return strings.Contains(string(e.Data), words) }
		require.NotEmpty(t, slicex.Filter(c.Of(procedure.CaseCopied), says), words)
	}
}
