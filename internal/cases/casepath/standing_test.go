package casepath

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
)

func TestOnlyWhatWasDoneAndStandsIsShownAsDone(t *testing.T) {
	const toCounsel = "+check check=agree +counsel "
	const both = "+left +right left=agree right=agree +decide "
	const advised = toCounsel + "counsel=agree " + both
	for name, test := range map[string]struct{ script, step, state, phases, lapsed string }{
		"answered": {
			script: advised + "decide=agree ~display",
			step:   "counsel",
			state:  "done",
			phases: "one:done two:done three:current",
		},
		"cut by a correction": {
			script: toCounsel + "! counsel= " + both + "decide=agree ~display",
			step:   "counsel",
			state:  "unneeded",
			phases: "one:done two:done three:current",
		},
		"silent": {
			script: toCounsel + "counsel=silent " + both + "decide=agree ~display",
			step:   "counsel",
			state:  "stopped",
			phases: "one:done two:unfinished three:current",
		},
		"corrected later": {
			script: advised + "!counsel decide= +decide",
			step:   "counsel",
			state:  "unneeded",
			phases: "one:done two:current three:ahead",
			lapsed: "counsel1",
		},
		"skipped after a return": {
			script: advised + "decide=return +check check=agree " + both,
			step:   "counsel",
			state:  "unneeded",
			phases: "one:done two:current three:ahead",
			lapsed: "check1 counsel1 left1 right1",
		},
		"kept by a straight return": {
			script: advised + "decide=return^ +check check=agree +decide",
			step:   "counsel",
			state:  "done",
			phases: "one:done two:current three:ahead",
			lapsed: "check1",
		},
		"passed over after a return": {
			script: toDecision + "decide=return +check check=agree +decide",
			step:   "left",
			state:  "done",
			phases: "one:done two:current three:ahead",
			lapsed: "check1",
		},
		"withdrawn after a return": {
			script: advised + "decide=return +check .withdrawn",
			step:   "decide",
			state:  "stopped",
			phases: "one:stopped two:unfinished",
			lapsed: "check1 counsel1 left1 right1",
		},
		"cut in a later round": {
			script: toDecision + "decide=return +check check=agree +decide ! decide= ~display",
			step:   "decide",
			state:  "unneeded",
			phases: "one:done two:done three:current",
			lapsed: "check1",
		},
		"being mended": {
			script: "+check check=supplement +mend",
			step:   "check",
			state:  "ahead",
			phases: "one:current two:ahead three:ahead",
		},
		"a display cut short": {
			script: toDecision + "decide=agree ~display ! ~ .completed",
			step:   "wait:display",
			state:  "unneeded",
			phases: "one:done two:done three:unneeded",
		},
	} {
		path := follow(t, test.script)
		g := path.Marked(procedure.Procedure{}, procedure.Filing{})
		mark := g.Step(test.step).Mark
		phases, _, _ := describe(g)
		maps.DeleteFunc(path.lapsed, func(task string, _ bool) bool { return !path.HasLapsed(task) })
		require.Equal(t, test.state, map[bool]string{false: mark.State, true: "unneeded"}[mark.Unneeded], name)
		require.Equal(t, test.phases, strings.Join(phases, " "), name)
		require.Equal(t, test.lapsed, strings.Join(slices.Sorted(maps.Keys(path.lapsed)), " "), name)
	}
}

func TestTheLineLeadsAroundAStepThatIsNoLongerNeeded(t *testing.T) {
	_, _, edges := describe(follow(t, "+check check=agree +counsel ! counsel= +left +right").
		Marked(procedure.Procedure{}, procedure.Filing{}))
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
		events = append(events, procedure.NewEvent(kind, time.Date(2026, time.March, 9, 2, 0, 0, 0, time.UTC),
			procedure.SystemEngine, "", payload))
		events[i].Seq = int64(i + 1)
	}
	return events
}

func TestACorrectionThatChangesTheBranchJoinsItToThePath(t *testing.T) {
	g := graph.New(
		graph.Step(stage("check", "one")).If("large", "board"),
		graph.Step(stage("head", "two")).Then(graph.Finish),
		graph.Step(stage("board", "three")),
		graph.End(),
	)

	path, err := Trace(
		g,
		recordOf(
			procedure.Entered{Stage: "check"},
			procedure.Left{Stage: "check", Answer: procedure.Agree},
			procedure.Entered{Stage: "head"},
			procedure.Answered{Stage: procedure.ConfirmationStage},
			procedure.Corrected{GoesBack: true},
			procedure.Left{Stage: "head"},
			procedure.Entered{Stage: "board"},
		),
		Undoing{},
	)
	require.NoError(t, err)

	phases, _, edges := describe(path.Marked(procedure.Procedure{}, procedure.Filing{}))
	require.Equal(t, strings.Fields("one:done two:unneeded three:current"), phases)
	require.Contains(t, edges, "check>board")
}

func TestACorrectionInOneLaneLeavesTheOthers(t *testing.T) {
	agreed := procedure.Left{Stage: "check", Answer: procedure.Agree}
	events := recordOf(
		procedure.Entered{Stage: "check"},
		procedure.Opened{Task: "a", Stage: "check", Set: procedure.Set{Unit: "A"}},
		procedure.Entered{Stage: "check"},
		procedure.Opened{Task: "b", Stage: "check", Set: procedure.Set{Unit: "B"}},
		agreed,
		agreed,
		procedure.Corrected{GoesBack: true},
	)

	path, err := Trace(sample, events, Undoing{
		Reworks: map[int64]Rework{7: {Stages: []string{"check"}, Units: []string{"B"}}},
	})
	require.NoError(t, err)
	require.Equal(t, []bool{false, true}, []bool{path.HasLapsed("a"), path.HasLapsed("b")})
	require.Equal(t, procedure.MarkDone,
		path.Marked(procedure.Procedure{}, procedure.Filing{}).Step("check").Mark.State)
}

func TestAStepHasTheDayOnWhichItWasDone(t *testing.T) {
	earlier := &procedure.Happened{Day: calendar.Date{Year: 2026, Month: time.March, Day: 5}}
	path, err := Trace(sample, recordOf(procedure.Entered{Stage: "check"}, procedure.Left{
		Stage:    "check",
		Answer:   procedure.Agree,
		Happened: earlier,
	}), Undoing{})
	require.NoError(t, err)
	require.Equal(t, "2026-03-05", path.Marked(procedure.Procedure{}, procedure.Filing{}).Step("check").Mark.Day)
}

func TestAStepThatRecordsOthersDoesNotEndItsPhase(t *testing.T) {
	g := graph.New(
		graph.Step(stage("report", "one")).RecordsOthers(),
		graph.Step(stage("open", "one")),
		graph.Step(stage("sign", "two")),
		graph.End(),
	)
	earlier := &procedure.Happened{Day: calendar.Date{Year: 2020, Month: time.March, Day: 5}}
	path, err := Trace(g, recordOf(
		procedure.Entered{Stage: "report"},
		procedure.Left{Stage: "report", Answer: procedure.Agree},
		procedure.Entered{Stage: "open"},
		procedure.Left{Stage: "open", Answer: procedure.Agree, Happened: earlier},
		procedure.Entered{Stage: "sign"},
	), Undoing{})
	require.NoError(t, err)
	require.Equal(t, "2020-03-05", path.Marked(procedure.Procedure{}, procedure.Filing{}).Phases[0].To)
}
