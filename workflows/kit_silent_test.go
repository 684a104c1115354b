package workflows

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
)

// These tests leave one task unanswered, and check that the work which does not depend on it goes on.

// withoutScene returns a script without the scene of one moment.
func withoutScene(t *testing.T, s script, moment string) script {
	t.Helper()
	i := slices.IndexFunc(s.scenes, func(s scene) bool { return s.at == moment })
	require.GreaterOrEqual(t, i, 0, moment)
	s.scenes = slices.Delete(slices.Clone(s.scenes), i, i+1)
	return s
}

// withScenes returns a script with further scenes, each at its moment.
func withScenes(s script, scenes ...scene) script {
	s.scenes = slices.Concat(s.scenes, scenes)
	slices.SortStableFunc(s.scenes, func(a, b scene) int { return strings.Compare(a.at, b.at) })
	return s
}

// enteredAt returns when each round of a stage opened.
func (c *harness) enteredAt(stage string) (moments []string) {
	for _, e := range c.of(procedure.StageEntered) {
		if payload[procedure.Entered](e).Stage == stage {
			moments = append(moments, when(e))
		}
	}
	return moments
}

func TestSilent_ADutyOfTheSigningHoldsUpOnlyTheArchive(t *testing.T) {
	t.Parallel()
	for _, duty := range []struct {
		stage  procedure.Stage
		onTime string
	}{
		{purchase.Losers, "2026-10-30 10:00"},
		{purchase.Contract, "2026-11-24 10:00"},
		{purchase.Winner, "2026-11-27 10:00"},
		{purchase.Copy, "2026-12-01 10:00"},
	} {
		t.Run(duty.stage.Name, func(t *testing.T) {
			t.Parallel()
			b := &buying{homeCare()}
			s := script{start: "2026-08-03 09:00", filing: purchaseFiling(b.form), state: procedure.Completed, street: "XW-01"}
			s.scenes = slices.Concat(b.reviewed(), b.offered(3), []scene{b.ranked("2026-10-14 10:00", "丙", "乙", "甲")}, awarded(), b.served())
			late := says("2027-12-13 15:00", duty.stage.Name, duty.stage.Options[0].Answer, street("XW-01"))
			performed := opensTermination("2027-12-13 14:00")
			performed.refused = "amend.closed"
			c := purchaseFamily.perform(t, withScenes(withoutScene(t, s, duty.onTime), performed, late))
			require.Equal(t, []string{"2027-06-01 00:00", "2027-12-01 00:00"}, c.enteredAt(purchase.Opinion.Name))
			require.Equal(t, []string{"2027-06-11 10:00", "2027-12-03 10:00"}, c.enteredAt(purchase.Payment.Name))
			require.Equal(t, []string{"2027-12-13 15:00"}, c.enteredAt(purchase.Archive.Name))
			require.Empty(t, c.ledger().faults)
		})
	}
}

func TestSilent_ATerminatedContractIsSettledBeforeItIsFiled(t *testing.T) {
	t.Parallel()
	again := opensTermination("2027-08-09 12:00")
	again.refused = "amend.closed"
	settled := opensTermination("2027-08-16 14:00")
	settled.refused = "amend.closed"
	filed := says("2027-08-16 15:00", purchase.Copy.Name, procedure.Submit, street("XW-01"))
	c := purchaseFamily.perform(t, withScenes(withoutScene(t, terminatedPurchase(), "2026-12-01 10:00"), again, settled, filed))
	require.Equal(t, []string{"2027-08-09 11:00"}, c.enteredAt(purchase.FinalAccount.Name))
}
