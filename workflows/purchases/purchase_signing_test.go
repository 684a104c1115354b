package purchases

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/slicex"
	wt "gongzhi/workflows/workflowtest"
)

// signingScripts are contracts that are signed before the period for challenges is over, or after their service has
// begun. Each result is announced on 23 October.
func signingScripts(set wt.ScriptSet) []wt.Script {
	office, plain := wt.Street("XW-01"), set.Get("purchase")

	// The service begins with the signing. A timely challenge holds it, and is upheld.
	challenged := plain.Branch("purchase-challenged", "2026-10-24", procedure.Terminated,
		signedOn(plain, "2026-10-26 10:00"),
		wt.Says("2026-10-27 10:00", purchase.Contract.Name, procedure.Publish, office),
		wt.Says("2026-10-28 10:00", purchase.Losers.Name, procedure.Submit, office),
		wt.Says("2026-10-29 10:00", purchase.Winner.Name, procedure.Submit, office),
		joins("2026-11-02 10:00", "XW-ZY-2026-001", purchase.Challenge, true),
		rulesOn("2026-11-06 10:00", "XW-ZY-2026-001", procedure.NoAnswer, "质疑成立，合同已履行或解除"),
		opensTermination("2026-11-09 10:00"),
		wt.Terminates("2026-11-09 15:00"))
	challenged = challenged.WithFacts("2026-10-26", map[string]any{"signed_on": "2026-10-26", "from": "2026-10-26"})

	// The service has run since 1 December. Its budget, the check of that and its contract are entered later.
	renewal := set.Get("purchase-renewal")
	terms := renewal.Scenes[0].HappenedOn("2027-01-05")
	terms.At = "2027-01-12 10:00"
	renewal = renewal.Branch("purchase-renewed-late", "2026-10-13", procedure.Terminated,
		terms,
		wt.Says("2027-01-14 10:00", purchase.RenewalFunding.Name, procedure.Accept, purchaseOffice).
			HappenedOn("2027-01-06"),
		signedOn(renewal, "2027-01-15 10:00").HappenedOn("2027-01-13"),
		wt.Terminates("2027-01-15 15:00"))
	renewal.Start = "2027-01-11 09:00"
	renewal = renewal.WithFacts("2027-01-15", map[string]any{"signed_on": "2027-01-13"})

	// A complaint holds the first payment for ten days.
	held := plain.Branch("purchase-payment-held", "2027-06-12", procedure.Terminated,
		joins("2027-06-21 10:00", "XW-TS-2027-001", purchase.Complaint, true),
		rulesOn("2027-07-01 10:00", "XW-TS-2027-001", procedure.NoAnswer, "投诉不成立"),
		wt.Terminates("2027-07-14 10:00"))
	held = held.WithFacts("2027-06-11", map[string]any{"pay_by": "2027-07-12"})

	return []wt.Script{challenged, renewal, held}
}

func TestPurchase_TheSigningTakesEveryTrueDay(t *testing.T) {
	t.Parallel()
	set := wt.NewScriptSet(family.AllScripts())
	for name, want := range map[string]struct{ opens, earliest string }{
		"purchase-challenged":   {"2026-10-23 10:00", ""},
		"purchase-renewed-late": {"2027-01-14 10:00", "2025-12-01"},
	} {
		tasks := family.Perform(t, set.Get(name)).Of(procedure.TaskOpened)
		signing := tasks[slices.IndexFunc(tasks, func(e procedure.Event) bool {
			return wt.Payload[procedure.Opened](e).Stage == purchase.Signed
		})]
		require.WithinDuration(t, wt.At(want.opens), signing.At, 0, name)
		require.Equal(t, want.earliest, wt.Payload[procedure.Opened](signing).Reached.String(), name)
	}
}

func TestPurchase_TheDaysOfAHoldAreAddedToThePeriodForAPayment(t *testing.T) {
	t.Parallel()
	tasks := family.PerformOnce(t, family.Script("purchase-payment-held")).Of(procedure.TaskOpened)
	require.WithinDuration(t, wt.Date("2027-07-22").End(), *wt.Payload[procedure.Opened](tasks[len(tasks)-1]).Due, 0)
}

func TestRenewal_TheBudgetHasNoDeadlineAndTakesItsTrueDay(t *testing.T) {
	t.Parallel()
	c := family.PerformOnce(t, family.Script("purchase-renewed-late"))
	require.Nil(t, c.OpenedAt(purchase.RenewalTerms.Name, "")[0].Due)
	for _, stage := range []procedure.Stage{purchase.RenewalTerms, purchase.RenewalFunding} {
		require.Equal(t, wt.Date("2025-12-01"), c.OpenedAt(stage.Name, "")[0].Reached, stage.Name)
		require.True(t, purchase.Procedure().AllowsEarlierDay(stage, stage.Options[0]), stage.Name)
	}
}

func TestPurchase_AHoldBeforeTheEntryOfAnAcceptanceIsAddedToo(t *testing.T) {
	t.Parallel()
	plain := family.Script("purchase")
	accepts := slicex.First(plain.Scenes, func(s wt.Scene) bool { return s.At == "2027-06-11 10:00" })
	accepts.At = "2027-06-25 10:00"
	script := plain.Branch("purchase-acceptance-held", "2027-06-11", procedure.Terminated,
		joins("2027-06-14 10:00", "XW-TS-2027-001", purchase.Complaint, true),
		rulesOn("2027-06-24 10:00", "XW-TS-2027-001", procedure.NoAnswer, "投诉不成立"),
		accepts,
		wt.Terminates("2027-06-28 10:00"))
	script = script.WithFacts("2027-06-25", map[string]any{"accepted_on": "2027-06-11", "pay_by": "2027-07-12"})

	tasks := family.Perform(t, script).Of(procedure.TaskOpened)
	require.WithinDuration(t, wt.Date("2027-07-22").End(), *wt.Payload[procedure.Opened](tasks[len(tasks)-1]).Due, 0)
}
