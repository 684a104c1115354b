package workflows

import (
	"context"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/election"
)

// IsChairAwaited answers as the story says.
func (f *fakeCount) IsChairAwaited(context.Context, string, string) (bool, error) {
	return f.chairIsNew, nil
}

// version3Scripts returns the scripts in version 3 of the election's steps.
func version3Scripts(set scriptSet) []script {
	inVersion3 := func(name string, s script) script {
		s.name = name
		return s.withFacts("", map[string]any{procedure.VersionField: 3})
	}
	chairman, office, witness := director("0201"), street("XW-02"), person("骆监", "0201", procedure.Witness)
	filled := func(f *election.Form) {
		listedVoters(f)
		f.Day = date("2026-11-22")
	}
	plain := set.get("election-v2-plain")
	editCount(&plain).chairIsNew = true

	// The new chair is appointed after the review, and records a handover that took place meanwhile.
	appointed := plain.branch("", "2026-11-23", procedure.Completed,
		says("2026-11-24 10:00", "review", procedure.Agree, office),
		says("2026-11-26 10:00", "appointment", procedure.Submit, procedure.SystemEngine),
		says("2026-11-27 10:00", "handover", procedure.Submit, chairman).happenedOn("2026-11-24"),
		brings("2026-12-04 10:00", "leaders", chairman, filled))

	// A recount ends the first wait. The street ends the second, and leaves the work to the present director.
	standIn := plain.branch("", "2026-11-23", procedure.Completed,
		says("2026-11-24 10:00", "review", election.Recount, office),
		says("2026-11-25 10:00", "count", procedure.Submit, procedure.SystemEngine),
		says("2026-11-25 11:00", "witness", procedure.Agree, witness),
		says("2026-11-26 10:00", "appointment", election.StandIn, office),
		says("2026-11-27 10:00", "handover", procedure.Submit, chairman),
		brings("2026-11-27 11:00", "leaders", chairman, filled),
		says("2026-11-30 10:00", "review", procedure.Agree, office))
	return []script{
		inVersion3("election-v3-plain", set.get("election-v2-plain")),
		inVersion3("election-v3-appointed", appointed),
		inVersion3("election-v3-stand-in", standIn),
		inVersion3("election-programme-v3-both", set.get("election-programme-v2-both")),
	}
}

func TestElection_TheNewCommitteesTasksWaitForItsChair(t *testing.T) {
	t.Parallel()
	set := newScriptSet(electionFamily.allScripts())
	former := set.get("election-v2-plain")
	editCount(&former).chairIsNew = true
	for name, row := range map[string]struct {
		story script
		want  []string
	}{
		"a new chair":        {set.get("election-v3-appointed"), []string{"appointment", "handover", "leaders"}},
		"a recount":          {set.get("election-v3-stand-in"), []string{"appointment", "appointment", "handover", "leaders"}},
		"a re-elected chair": {set.get("election-v3-plain"), []string{"handover", "leaders"}},
		"version 2":          {former, []string{"handover", "leaders"}},
	} {
		var stages []string
		for _, o := range all[procedure.Opened](electionFamily.perform(t, row.story), procedure.TaskOpened) {
			if slices.Contains([]string{"appointment", "handover", "leaders"}, o.Stage) {
				stages = append(stages, o.Stage)
			}
		}
		require.ElementsMatch(t, row.want, stages, name)
		require.NotContains(t, stages[len(stages)-2:], "appointment", name)
	}
}
