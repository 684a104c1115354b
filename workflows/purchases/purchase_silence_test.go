package purchases

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	wt "gongzhi/workflows/workflowtest"
)

// These tests leave one task unanswered, and check that the work which does not depend on it goes on.

func TestSilent_ADutyOfTheSigningHoldsUpOnlyTheArchive(t *testing.T) {
	t.Parallel()
	for _, duty := range []struct {
		stage  procedure.Stage
		onTime string
	}{
		{purchase.Losers, "2026-10-30 10:00"},
		{purchase.Contract, "2026-11-24 10:00"},
		{purchase.Winner, "2026-11-27 10:00"},
	} {
		t.Run(duty.stage.Name, func(t *testing.T) {
			t.Parallel()
			b := &buying{homeCare()}
			s := wt.Script{
				Start:  "2026-08-03 09:00",
				Filing: purchaseFiling(b.form),
				State:  procedure.Completed,
				Street: "XW-01",
			}

			s.Scenes = slices.Concat(b.reviewed(), b.offered(3),
				[]wt.Scene{b.ranked("2026-10-14 10:00", "丙", "乙", "甲")}, awarded(), b.served())
			late := wt.Says("2027-12-13 15:00", duty.stage.Name, duty.stage.Options[0].Answer, wt.Street("XW-01"))
			performed := opensTermination("2027-12-13 14:00")
			performed.Refused = "amend.closed"

			c := family.Perform(t, wt.WithScenes(wt.WithoutScene(t, s, duty.onTime), performed, late))
			require.Equal(t, []string{"2027-06-01 00:00", "2027-12-01 00:00"}, c.EnteredAt(purchase.Opinion.Name))
			require.Equal(t, []string{"2027-06-11 10:00", "2027-12-03 10:00"}, c.EnteredAt(purchase.Payment.Name))
			require.Equal(t, []string{"2027-12-13 15:00"}, c.EnteredAt(purchase.Archive.Name))
			require.Empty(t, c.Ledger().Faults)
		})
	}
}

func TestSilent_ATerminatedContractIsSettledBeforeItsDepositIsReturned(t *testing.T) {
	t.Parallel()
	again := opensTermination("2027-08-09 12:00")
	again.Refused = "amend.closed"
	settled := opensTermination("2027-08-16 14:00")
	settled.Refused = "amend.closed"
	returned := wt.Says("2027-08-16 15:00", purchase.Winner.Name, procedure.Submit, wt.Street("XW-01"))
	c := family.Perform(t,
		wt.WithScenes(wt.WithoutScene(t, terminatedPurchase(), "2026-11-27 10:00"), again, settled, returned))
	require.Equal(t, []string{"2027-08-09 11:00"}, c.EnteredAt(purchase.FinalAccount.Name))
}
