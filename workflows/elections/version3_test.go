package elections

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/election"
	wt "gongzhi/workflows/workflowtest"
)

// version3Scripts returns the scripts in version 3 of the election's steps.
func version3Scripts(set wt.ScriptSet) []wt.Script {
	inVersion3 := func(name string, s wt.Script) wt.Script {
		s.Name = name
		return s.WithFacts("", map[string]any{procedure.VersionField: 3})
	}
	chairman := wt.Director("0201")
	office := wt.Street("XW-02")
	witness := wt.Person("骆监", "0201", procedure.Witness)
	filled := func(f *election.Form) {
		listedVoters(f)
		f.Day = wt.Date("2026-11-22")
	}
	plain := set.Get("election-v2-plain")
	editCount(&plain).chairIsNew = true

	// The new chair is appointed after the review, and records a handover that took place meanwhile.
	appointed := plain.Branch("", "2026-11-23", procedure.Completed,
		wt.Says("2026-11-24 10:00", "review", procedure.Agree, office),
		wt.Says("2026-11-26 10:00", "appointment", procedure.Submit, procedure.SystemEngine),
		wt.Says("2026-11-27 10:00", "handover", procedure.Submit, chairman).HappenedOn("2026-11-24"),
		brings("2026-12-04 10:00", "leaders", chairman, filled))

	// A recount ends the first wait. The street ends the second, and leaves the work to the present director.
	standIn := plain.Branch("", "2026-11-23", procedure.Completed,
		wt.Says("2026-11-24 10:00", "review", election.Recount, office),
		wt.Says("2026-11-25 10:00", "count", procedure.Submit, procedure.SystemEngine),
		wt.Says("2026-11-25 11:00", "witness", procedure.Agree, witness),
		wt.Says("2026-11-26 10:00", "appointment", election.StandIn, office),
		wt.Says("2026-11-27 10:00", "handover", procedure.Submit, chairman),
		brings("2026-11-27 11:00", "leaders", chairman, filled),
		wt.Says("2026-11-30 10:00", "review", procedure.Agree, office))
	return []wt.Script{
		inVersion3("election-v3-plain", set.Get("election-v2-plain")),
		inVersion3("election-v3-appointed", appointed),
		inVersion3("election-v3-stand-in", standIn),
		inVersion3("election-programme-v3-both", set.Get("election-programme-v2-both")),
	}
}

func TestElection_TheNewCommitteesTasksWaitForItsChair(t *testing.T) {
	t.Parallel()
	set := wt.NewScriptSet(family.AllScripts())
	former := set.Get("election-v2-plain")
	editCount(&former).chairIsNew = true

	for name, row := range map[string]struct {
		story wt.Script
		want  []string
	}{
		"a new chair": {set.Get("election-v3-appointed"), []string{"appointment", "handover", "leaders"}},
		"a recount": {
			set.Get("election-v3-stand-in"),
			[]string{"appointment", "appointment", "handover", "leaders"},
		},
		"a re-elected chair": {set.Get("election-v3-plain"), []string{"handover", "leaders"}},
		"version 2":          {former, []string{"handover", "leaders"}},
	} {
		var stages []string
		for _, o := range wt.All[procedure.Opened](family.Perform(t, row.story), procedure.TaskOpened) {
			if slices.Contains([]string{"appointment", "handover", "leaders"}, o.Stage) {
				stages = append(stages, o.Stage)
			}
		}
		require.ElementsMatch(t, row.want, stages, name)
		require.NotContains(t, stages[len(stages)-2:], "appointment", name)
	}
}
