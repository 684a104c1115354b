package catalog_test

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/casepath"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
)

// earlierVersions returns the declarations of the earlier versions of a procedure's steps.
func earlierVersions(today procedure.Procedure) (all []procedure.Procedure) {
	for version := range today.Versions().Latest() - 1 {
		all = append(all, today.InVersion(version+1))
	}
	return all
}

// The store reads from today's declaration what to encrypt, and lists read from it what to withhold, in every case.
func TestTodaysDeclarationKeepsPrivateWhatAnyVersionDoes(t *testing.T) {
	t.Parallel()
	for _, today := range catalog.All() {
		require.Empty(t, today.Differences, today.Kind)
		private, err := today.Private()
		require.NoError(t, err)

		for _, earlier := range earlierVersions(today) {
			was, err := earlier.Private()
			require.NoError(t, err)
			assert.Subset(t, slices.Collect(maps.Keys(private)), slices.Collect(maps.Keys(was)), today.Kind)
			assert.Subset(t, today.Withheld.Names, earlier.Withheld.Names, today.Kind)
		}
	}
}

// The flowchart of a procedure counts its open cases of every version.
func TestTodaysFlowchartHasAPlaceForEveryCase(t *testing.T) {
	t.Parallel()
	for _, today := range catalog.All() {
		for _, earlier := range earlierVersions(today) {
			for _, step := range earlier.Graph.Steps {
				if step.Offered {
					continue
				}
				for _, stage := range step.Stages {
					assert.NotEmpty(t, casepath.StepsAt(today, today.Graph, stage, ""), "%s %s", today.Kind, stage)
				}
				for _, wait := range step.Waits {
					assert.NotEmpty(t, casepath.StepsAt(today, today.Graph, "", wait), "%s %s", today.Kind, wait)
				}
			}
		}
	}
}

func TestACaseOnAStepOfAnEarlierVersionCountsOnTheStepBeforeIt(t *testing.T) {
	t.Parallel()
	today := election.Procedure()

	steps := casepath.StepsAt(today, today.Graph, election.Nominees.Name, "")

	require.Equal(t, []*procedure.GraphStep{today.Graph.StepOfStage(election.Vetting.Name)}, steps)
}
