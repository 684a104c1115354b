package casepath

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/graph"
)

func TestOnlyWhatWasDoneAndStandsIsShownAsDone(t *testing.T) {
	const toCounsel = "+check check=agree +counsel "
	const both = "+left +right left=agree right=agree +decide "
	const advised = toCounsel + "counsel=agree " + both
	for name, tc := range map[string]struct{ script, step, state, phases, lapsed string }{
		"answered":            {advised + "decide=agree ~display", "counsel", "done", "one:done two:done three:current", ""},
		"cut by a correction": {toCounsel + "! counsel= " + both + "decide=agree ~display", "counsel", "unneeded", "one:done two:done three:current", ""},
		"silent":              {toCounsel + "counsel=silent " + both + "decide=agree ~display", "counsel", "stopped", "one:done two:unfinished three:current", ""},
		"corrected later":     {advised + "!counsel decide= +decide", "counsel", "unneeded", "one:done two:current three:ahead", "counsel1"},
		"skipped after a return": {advised + "decide=return +check check=agree " + both, "counsel", "unneeded",
			"one:done two:current three:ahead", "check1 counsel1 left1 right1"},
		"kept by a straight return": {advised + "decide=return^ +check check=agree +decide", "counsel", "done",
			"one:done two:current three:ahead", "check1"},
		"passed over after a return": {toDecision + "decide=return +check check=agree +decide", "left", "done",
			"one:done two:current three:ahead", "check1"},
		"withdrawn after a return": {advised + "decide=return +check .withdrawn", "decide", "stopped",
			"one:stopped two:unfinished", "check1 counsel1 left1 right1"},
		"cut in a later round": {toDecision + "decide=return +check check=agree +decide ! decide= ~display", "decide", "unneeded",
			"one:done two:done three:current", "check1"},
		"being mended":        {"+check check=supplement +mend", "check", "ahead", "one:current two:ahead three:ahead", ""},
		"a display cut short": {toDecision + "decide=agree ~display ! ~ .completed", "wait:display", "unneeded", "one:done two:done three:unneeded", ""},
	} {
		path := follow(t, tc.script)
		g := path.Marked(procedure.Procedure{}, procedure.Filing{})
		mark := g.Step(tc.step).Mark
		phases, _, _ := describe(g)
		maps.DeleteFunc(path.lapsed, func(task string, _ bool) bool { return !path.HasLapsed(task) })
		require.Equal(t, tc.state, map[bool]string{false: mark.State, true: "unneeded"}[mark.Unneeded], name)
		require.Equal(t, tc.phases, strings.Join(phases, " "), name)
		require.Equal(t, tc.lapsed, strings.Join(slices.Sorted(maps.Keys(path.lapsed)), " "), name)
	}
}

func TestTheLineLeadsAroundAStepThatIsNoLongerNeeded(t *testing.T) {
	_, _, edges := describe(follow(t, "+check check=agree +counsel ! counsel= +left +right").Marked(procedure.Procedure{}, procedure.Filing{}))
	require.Subset(t, edges, strings.Fields("check>counsel check>left check>right counsel-left counsel-right"))
}

// recordOf numbers events, and gives them one time.
func recordOf(payloads ...any) (events []procedure.Event) {
	for i, payload := range payloads {
		var kind procedure.EventType
		switch payload.(type) {
		case procedure.Entered:
			kind = procedure.StageEntered
		case procedure.Opened:
			kind = procedure.TaskOpened
		case procedure.Answered:
			kind = procedure.TaskAnswered
		case procedure.Left:
			kind = procedure.StageLeft
		case procedure.Corrected:
			kind = procedure.CaseCorrected
		}
		events = append(events, procedure.NewEvent(kind, time.Date(2026, time.March, 9, 2, 0, 0, 0, time.UTC), procedure.SystemEngine, "", payload))
		events[i].Seq = int64(i + 1)
	}
	return events
}

func TestACorrectionThatChangesTheBranchJoinsItToThePath(t *testing.T) {
	g := graph.New(graph.Step(stage("check", "one")).If("large", "board"), graph.Step(stage("head", "two")).Then(graph.Finish),
		graph.Step(stage("board", "three")), graph.End())
	path, err := Trace(g, recordOf(procedure.Entered{Stage: "check"}, procedure.Left{Stage: "check", Answer: procedure.Agree},
		procedure.Entered{Stage: "head"}, procedure.Answered{Stage: procedure.ConfirmationStage}, procedure.Corrected{GoesBack: true},
		procedure.Left{Stage: "head"}, procedure.Entered{Stage: "board"}), Undoing{})
	require.NoError(t, err)
	phases, _, edges := describe(path.Marked(procedure.Procedure{}, procedure.Filing{}))
	require.Equal(t, strings.Fields("one:done two:unneeded three:current"), phases)
	require.Contains(t, edges, "check>board")
}

func TestACorrectionInOneLaneLeavesTheOthers(t *testing.T) {
	agreed := procedure.Left{Stage: "check", Answer: procedure.Agree}
	events := recordOf(procedure.Entered{Stage: "check"}, procedure.Opened{Task: "a", Stage: "check", Set: procedure.Set{Unit: "A"}},
		procedure.Entered{Stage: "check"}, procedure.Opened{Task: "b", Stage: "check", Set: procedure.Set{Unit: "B"}},
		agreed, agreed, procedure.Corrected{GoesBack: true})
	path, err := Trace(sample, events, Undoing{Reworks: map[int64]Rework{7: {Stages: []string{"check"}, Units: []string{"B"}}}})
	require.NoError(t, err)
	require.Equal(t, []bool{false, true}, []bool{path.HasLapsed("a"), path.HasLapsed("b")})
	require.Equal(t, procedure.MarkDone, path.Marked(procedure.Procedure{}, procedure.Filing{}).Step("check").Mark.State)
}

func TestAStepHasTheDayOnWhichItWasDone(t *testing.T) {
	earlier := &procedure.Happened{Day: calendar.Date{Year: 2026, Month: time.March, Day: 5}}
	path, err := Trace(sample, recordOf(procedure.Entered{Stage: "check"}, procedure.Left{Stage: "check", Answer: procedure.Agree, Happened: earlier}), Undoing{})
	require.NoError(t, err)
	require.Equal(t, "2026-03-05", path.Marked(procedure.Procedure{}, procedure.Filing{}).Step("check").Mark.Day)
}
