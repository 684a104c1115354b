package catalog

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/slicex"
)

// stagesShowing returns the names of the stages of a procedure whose tasks show a stored doubt.
func stagesShowing(kind procedure.Kind, code string, isIrregular bool) []string {
	p, _ := Find(kind)
	warned := Intakes(nil)[kind].WarnsOnly
	return slicex.FilterMap(p.Stages, func(s procedure.Stage) (string, bool) {
		return s.Name, warned.ShowsDoubt(code, isIrregular, s)
	})
}

func TestADoubtAboutAnOfferEndsWithTheAward(t *testing.T) {
	t.Parallel()
	require.Equal(t, []string{purchase.Opening.Name, purchase.Evaluation.Name, purchase.Award.Name},
		stagesShowing(purchase.Kind, "purchase.small_code", false))
	require.Equal(t, purchase.Evaluation.Name, Intakes(nil)[purchase.Kind].JudgedAgainAt["purchase.small_code"])
}

func TestDoubtsAboutMoneyAndVotesReachThePayerAndTheWitness(t *testing.T) {
	t.Parallel()
	require.Contains(t, stagesShowing(purchase.Kind, "purchase.early_part", false), purchase.Payment.Name)
	require.Contains(t, stagesShowing("small-purchase", "small.final_far", false), "payment")
	for kind, code := range map[procedure.Kind]string{
		"election":    "election.hours",
		"by-election": "election.voters",
		"recall":      "recall.voters",
	} {
		require.Contains(t, stagesShowing(kind, code, false), election.Witnessing.Name, kind)
	}
}

func TestAnIrregularityOfAPurchaseReachesNoClerkButThePayer(t *testing.T) {
	t.Parallel()
	stages := stagesShowing(purchase.Kind, "contract.begun_unsigned", true)
	require.Subset(t, stages, []string{purchase.Award.Name, purchase.Payment.Name})
	for _, stage := range []procedure.Stage{purchase.Notice, purchase.Contract, purchase.Acceptance, purchase.Archive} {
		require.NotContains(t, stages, stage.Name)
	}
}

func TestOnlyAChangeOfTheElectionDayCanActOnACrowdedPlan(t *testing.T) {
	t.Parallel()
	p := election.Procedure()
	require.True(t, Intakes(nil)[p.Kind].WarnsOnly.Excludes("election.crowded", election.Committee.Name))
	require.NotContains(t, p.Writable(election.Committee.Name), "day")
	require.Contains(t, p.Writable(election.MoveDay.Name), "day")
}
