package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestALongRunMustReachEveryStageOfItsModels(t *testing.T) {
	t.Parallel()
	r := NewReport([]Model{ModelNamed("admission"), ModelNamed("templates")})
	const stage, templateStage = "admission/formal-review", "lh-simple/review"
	reached := Coverage{"election/audit": 0} // of another model
	for _, key := range r.stages {
		reached[key] = 1
	}
	reached[stage] = 0
	delete(reached, templateStage) // as if no case of the template was filed
	r.Add(Result{Coverage: reached})

	require.NoError(t, r.CheckStages(time.Hour-time.Second))
	require.Contains(t, r.String(), " "+templateStage+" ")
	require.EqualError(t, r.CheckStages(time.Hour),
		"1 seeds in 1h0m0s never reached these stages: "+stage+" "+templateStage)

	r.Add(Result{Coverage: Coverage{stage: 1, templateStage: 1}})
	require.NoError(t, r.CheckStages(time.Hour), "answers and actions need not be reached")
}

func TestALongRunNeedNotReachTheStagesOfEarlierVersions(t *testing.T) {
	t.Parallel()
	var declared []string
	for _, p := range listProcedures() {
		for _, s := range p.Stages {
			declared = append(declared, string(p.Kind)+"/"+s.Name)
		}
	}
	require.Subset(t, declared, formerStages)

	require.Equal(t, []string{"refusal/response", "refusal/ruling"}, NewReport([]Model{ModelNamed("refusal")}).stages)
}
