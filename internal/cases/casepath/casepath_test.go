package casepath

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
)

func stage(name, phase string, answers ...procedure.Answer) procedure.Stage {
	s := procedure.Stage{
		Name:    name,
		Title:   name,
		Segment: phase,
		Options: []procedure.Option{{Answer: procedure.Agree}},
	}
	for _, a := range answers {
		s.Options = append(s.Options, procedure.Option{Answer: a})
	}
	return s
}

func isLarge(f procedure.Filing) bool { return f.Figures["large"] == 1 }

var sample = graph.New(
	graph.Step(stage("check", "one", procedure.Supplement, procedure.Refuse)).On(procedure.Supplement, "mend").
		Ends(procedure.Refuse, procedure.Refused, "refused"),
	graph.Step(stage("mend", "one")).Exception().Then("check"),
	graph.Step(stage("counsel", "two")).When("large", isLarge),
	graph.Together(graph.Step(stage("left", "two")), graph.Step(stage("right", "two"))),
	graph.Step(stage("decide", "two", procedure.Return)).On(procedure.Return, "check"),
	graph.Optional(stage("inquiry", "two")),
	graph.Wait("display", "display").In("three"),
	graph.End(),
)

// follow traces a script of words: +stage enters, stage=answer answers and leaves, ~wait opens a wait and ~ closes it,
// ! corrects, !stage corrects so that the stage's answer lapses, and .state closes the case. An answer that ends in ^
// returns the case straight. A stage has one task, whose id is the stage's name and round. Each word takes a day.
func follow(t *testing.T, script string) *Path { return followOn(t, sample, script) }

func followOn(t *testing.T, g *procedure.Graph, script string) *Path {
	var events []procedure.Event
	rounds := map[string]int{}
	u := Undoing{
		Reworks: map[int64]Rework{},
		Returns: func(_ string, a procedure.Answer) bool {
			return a == procedure.Return || a == procedure.Supplement
		},
	}

	for i, word := range strings.Fields(script) {
		add := func(kind procedure.EventType, payload any) {
			e := procedure.NewEvent(kind, time.Date(2026, time.March, 1+i, 2, 0, 0, 0, time.UTC),
				procedure.SystemEngine, "", payload)
			e.Seq = int64(len(events) + 1)
			events = append(events, e)
		}
		name, answer, _ := strings.Cut(word, "=")
		switch {
		case word[0] == '+':
			add(procedure.StageEntered, procedure.Entered{Stage: word[1:]})
			rounds[word[1:]]++
			add(procedure.TaskOpened, procedure.Opened{
				Task:  fmt.Sprint(word[1:], rounds[word[1:]]),
				Stage: word[1:],
				Round: rounds[word[1:]],
			})
		case word == "~":
			add(procedure.WaitClosed, procedure.Waiting{})
		case word[0] == '~':
			add(procedure.WaitOpened, procedure.Waiting{
				What:  word[1:],
				Until: new(time.Date(2026, time.April, 1, 0, 0, 0, 0, time.UTC)),
			})
		case word[0] == '!':
			add(procedure.CaseCorrected, procedure.Corrected{GoesBack: true})
			u.Reworks[int64(len(events))] = Rework{Stages: []string{word[1:]}}
		case word[0] == '.':
			add(procedure.CaseClosed, procedure.Closed{
				Outcome: procedure.Outcome{State: procedure.CaseState(word[1:])},
			})
		default:
			answer, isStraight := strings.CutSuffix(answer, "^")
			add(procedure.TaskAnswered, procedure.Answered{
				Stage:  name,
				Answer: procedure.Answer(answer),
				Mode:   map[bool]procedure.ReturnMode{true: procedure.Straight}[isStraight],
			})
			add(procedure.StageLeft, procedure.Left{Stage: name, Answer: procedure.Answer(answer)})
		}
	}

	path, err := Trace(g, events, u)
	require.NoError(t, err)
	return path
}

const toDecision = "+check check=agree +left +right left=agree right=agree +decide "

func TestOnlyMovesAlongEdgesAndInterventionsAreOnTheGraph(t *testing.T) {
	for script, deviations := range map[string]int{
		toDecision + "decide=agree ~display ~ .completed":          0,
		toDecision + "decide=return +check check=agree +decide":    0,
		toDecision + "+inquiry inquiry=agree decide= +decide":      0,
		toDecision + ".withdrawn":                                  0,
		toDecision + "! decide= +mend":                             0,
		"+check check=supplement +mend mend=agree +check":          0,
		"+check check=refuse .refused":                             0,
		"+decide":                                                  1,
		"+check check=agree +decide":                               1,
		"+check check=agree +mend":                                 1,
		"+check check=refuse +left":                                1,
		"+check check=agree .refused":                              1,
		"+check +audit ~pause":                                     2,
		toDecision + "decide=agree +left":                          1,
		toDecision + "decide=agree .completed":                     1,
		"+check ! check= +decide decide=agree ~display ~ +counsel": 1,
	} {
		require.Len(t, follow(t, script).Deviations, deviations, script)
	}
}

// describe returns the phases and steps of a marked graph with their states, and its edges: > where
// taken, and otherwise -.
func describe(g *procedure.Graph) (phases, steps, edges []string) {
	for _, p := range g.Phases {
		phases = append(phases, p.Name+":"+p.State)
	}
	for _, s := range g.Steps {
		steps = append(steps, s.Title+":"+s.Mark.State)
	}
	for _, e := range g.Edges {
		edges = append(edges, g.Step(e.From).Title+map[bool]string{true: ">", false: "-"}[e.Taken]+g.Step(e.To).Title)
	}
	return phases, steps, edges
}

func TestACaseShowsItsPathAndWhatCanStillFollow(t *testing.T) {
	for name, tc := range map[string]struct {
		script               string
		large                int64
		phases, steps, edges string
	}{
		"a step that applies": {
			script: "+check",
			large:  1,
			phases: "one:current two:ahead three:ahead",
			steps:  "check:current refused:ahead mend:ahead counsel:ahead left:ahead right:ahead decide:ahead inquiry:ahead display:ahead 办结:ahead",
			edges:  "check-counsel check-mend check-refused mend-check counsel-left counsel-right left-decide right-decide decide-display decide-check display-办结",
		},
		"a skipped step and past branches": {
			script: toDecision,
			phases: "one:done two:current three:ahead",
			steps:  "check:done left:done right:done decide:current inquiry:ahead display:ahead 办结:ahead",
			edges:  "check>left check>right left>decide right>decide decide-display decide-check display-办结",
		},
		"a return": {
			script: toDecision + "decide=return +check",
			phases: "one:current two:ahead three:ahead",
			steps:  "check:current refused:ahead mend:ahead left:ahead right:ahead decide:ahead inquiry:ahead display:ahead 办结:ahead",
			edges:  "check-mend check-refused mend-check check>left check>right left>decide right>decide decide-display decide>check display-办结",
		},
		"a refusal": {
			script: "+check check=refuse .refused",
			phases: "one:stopped",
			steps:  "check:done refused:done",
			edges:  "check>refused",
		},
		"an early end": {
			script: "+check .lapsed",
			phases: "one:stopped",
			steps:  "check:stopped 已失效:done",
			edges:  "check>已失效",
		},
	} {
		filing := procedure.Filing{Figures: map[string]int64{"large": tc.large}}
		proc := procedure.Procedure{Ends: map[procedure.CaseState]string{procedure.Lapsed: "已失效"}}
		phases, steps, edges := describe(follow(t, tc.script).Marked(proc, filing))
		require.Equal(t, strings.Fields(tc.phases), phases, name)
		require.Equal(t, strings.Fields(tc.steps), steps, name)
		require.ElementsMatch(t, strings.Fields(tc.edges), edges, name)
	}
}

func TestASharedExceptionDoesNotKeepASkippedPhase(t *testing.T) {
	g := graph.New(
		graph.Step(stage("check", "one")),
		graph.Step(stage("counsel", "two", procedure.Supplement)).When("large", isLarge).
			On(procedure.Supplement, "mend"),
		graph.Step(stage("pay", "three", procedure.Supplement)).On(procedure.Supplement, "mend"),
		graph.Step(stage("mend", "two")).Exception().Then("check"),
		graph.End(),
	)

	path := followOn(t, g, "+check check=agree +pay")
	phases, _, _ := describe(path.Marked(procedure.Procedure{}, procedure.Filing{}))
	require.Equal(t, []string{"one:done", "three:current"}, phases)
}

func TestAPhaseHasTheDaysOfItsSteps(t *testing.T) {
	g := follow(t, toDecision).Marked(procedure.Procedure{}, procedure.Filing{})
	require.Equal(t, []procedure.GraphPhase{
		{Name: "one", State: "done", From: "2026-03-01", To: "2026-03-02"},
		{Name: "two", State: "current", From: "2026-03-03"},
		{Name: "three", State: "ahead"},
	}, g.Phases)
}

func TestAnAnswerIsFollowedByItsStepsAndByWhatComesAfterASkippableOne(t *testing.T) {
	for answer, want := range map[procedure.Answer]string{
		procedure.Agree:  "counsel left right",
		procedure.Refuse: "refused",
	} {
		var titles []string
		for _, s := range sample.Following("check", answer) {
			titles = append(titles, s.Title)
		}
		require.Equal(t, strings.Fields(want), titles)
	}
}

func TestAPausedCaseStandsInTheFurthestPhaseThatWasUnderWay(t *testing.T) {
	g := graph.New(
		graph.Together(graph.Step(stage("publish", "signing")), graph.Wait("begin", "begin")),
		graph.Wait("service", "service").In("serving"),
		graph.Optional(stage("hold", "signing")),
		graph.End(),
	)
	for script, want := range map[string]string{
		"~begin ~ ~service +publish publish=agree ~ +hold": "serving",
		"~begin +publish publish=agree ~ +hold":            "signing",
	} {
		phases := followOn(t, g, script).Marked(procedure.Procedure{}, procedure.Filing{}).Phases
		for _, phase := range phases {
			require.Equal(t, phase.Name == want, phase.State == procedure.MarkCurrent, script)
		}
	}
}
