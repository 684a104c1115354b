package procedure_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
	"gongzhi/internal/procedure/schedule"
)

const noAudit procedure.Difference = "no audit"

func newStage(name string, then ...string) procedure.Stage {
	return procedure.Stage{
		Name:    name,
		Options: []procedure.Option{{Answer: procedure.Agree, Effect: procedure.Forward, Then: then}},
	}
}

// newAddedStage returns a stage that version 2 has added. Its second answer leads back to the review.
func newAddedStage(name string, then ...string) procedure.Stage {
	stage := newStage(name, then...)
	stage.AbsentIn = noAudit
	stage.Options = append(stage.Options, procedure.Option{Answer: procedure.Object, Then: []string{"review"}})
	return stage
}

func inTwoVersions(g *procedure.Graph, stages ...procedure.Stage) procedure.Procedure {
	return procedure.Procedure{Stages: stages, Graph: g}.WithVersions(procedure.Versions{{noAudit}}, nil)
}

func TestAbsentIn_AnAnswerLeadsPastTheStageInEarlierVersions(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		today   []string // what follows the review
		added   []procedure.Stage
		earlier []string
	}{
		"in the middle": {[]string{"audit"}, []procedure.Stage{newAddedStage("audit", "pay")}, []string{"pay"}},
		"at the end":    {[]string{"audit"}, []procedure.Stage{newAddedStage("audit")}, nil},
		"beside its follower": {
			[]string{"audit", "pay"}, []procedure.Stage{newAddedStage("audit", "pay")}, []string{"pay"},
		},
		"two in a row": {
			[]string{"audit"},
			[]procedure.Stage{newAddedStage("audit", "sign"), newAddedStage("sign", "pay")},
			[]string{"pay"},
		},
		"two in a row, the later declared first": {
			[]string{"audit"},
			[]procedure.Stage{newAddedStage("sign", "pay"), newAddedStage("audit", "sign")},
			[]string{"pay"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := inTwoVersions(nil, append(test.added, newStage("review", test.today...), newStage("pay"))...)

			first, _ := p.InVersion(1).Stage("review")
			require.ElementsMatch(t, test.earlier, first.Options[0].Then)
			second, _ := p.InVersion(2).Stage("review")
			require.Equal(t, test.today, second.Options[0].Then)
		})
	}
}

func TestAbsentIn_TheAnswerBeforeAnAbsentLastStageCompletesTheCase(t *testing.T) {
	t.Parallel()
	audit := newAddedStage("audit")
	audit.Options[0].Last = true
	p := inTwoVersions(nil, newStage("review", "audit"), audit)

	require.True(t, p.InVersion(1).Stages[0].Options[0].Last)
	require.False(t, p.InVersion(2).Stages[0].Options[0].Last)
}

func TestAbsentIn_TheFlowchartOfAnEarlierCasePassesOverTheStage(t *testing.T) {
	t.Parallel()
	review := newStage("review", "audit")
	audit := newAddedStage("audit", "pay")
	pay := newStage("pay")
	flowchart := graph.New(graph.Step(review), graph.Step(audit).On(procedure.Object, "review"), graph.Step(pay))
	p := inTwoVersions(flowchart, review, audit, pay)

	isRuledOut := func(s procedure.GraphStep) bool { return s.Applies != nil && !s.Applies(procedure.Filing{}) }
	for version, want := range map[procedure.StepsVersion]string{1: "pay", 2: "audit"} {
		ofCase := graph.Clone(p.InVersion(version).Graph)
		graph.Remove(ofCase, isRuledOut)

		following := ofCase.Following("review", procedure.Agree)
		require.Len(t, following, 1, "version %d", version)
		require.Equal(t, want, following[0].ID, "version %d", version)
	}
}

func TestAbsentIn_TheTimetableLeavesOutTheStage(t *testing.T) {
	t.Parallel()
	audit := newAddedStage("audit")
	audit.Within = procedure.Workdays("a figure that earlier versions lack")
	timetable := schedule.Timetable{Differences: procedure.Differences{noAudit}}
	from := time.Date(2026, 9, 7, 9, 0, 0, 0, time.UTC)

	require.Equal(t, from, timetable.Stage(t.Context(), audit, from))
	require.Empty(t, timetable.Plan)
	require.NoError(t, timetable.Err)
}
