package procedure

import (
	"slices"
	"strings"

	"gongzhi/internal/slicex"
)

// Graph is the flowchart of a procedure (流程图). It only describes the order, which the workflow defines; the
// simulator checks that the two agree. Package graph builds it.
type Graph struct {
	Phases []GraphPhase `json:"phases" doc:"the columns, in order"`
	Steps  []GraphStep  `json:"steps" doc:"the steps, in reading order"`
	Edges  []GraphEdge  `json:"edges" doc:"the edges, at most one from a step to another"`
	// Background are the codes of the waits that are no step, because the case goes on beside them or they
	// last only seconds.
	Background []string `json:"-"`
}

// GraphPhase is a part of the stage bar. Only the graph of a case has its state and days.
type GraphPhase struct {
	Name  string `json:"name"`
	State string `json:"state,omitempty" enum:"done,current,ahead,stopped,unneeded,unfinished" doc:"the phase's state in a case. stopped: the case ended here without being completed; unneeded: none of its steps is needed any more; unfinished: the case left it although a step was not done"`
	From  string `json:"from,omitempty" doc:"the civil day on which it began"`
	To    string `json:"to,omitempty" doc:"the civil day on which it ended"`
}

// The kinds of step.
const (
	StepTask = "task"
	StepWait = "wait"
	StepEnd  = "end"
)

// GraphStep is a box of the flowchart.
type GraphStep struct {
	ID    string `json:"id" doc:"the step's id; for a stage, or a line of a definition, that is its name"`
	Kind  string `json:"kind" enum:"task,wait,end"`
	Title string `json:"title"`
	Phase string `json:"phase"`
	Who   string `json:"who,omitempty" doc:"the post that acts, or the party that a wait is for"`
	When  string `json:"when,omitempty" doc:"the condition under which it takes place"`
	Group string `json:"group,omitempty" doc:"the steps of one group run side by side"`
	// Optional steps have no edges. A case may take them at any time.
	Optional  bool `json:"optional,omitempty" doc:"whether the step is done when needed, and has no edges"`
	Exception bool `json:"exception,omitempty" doc:"whether the step lies off the usual way"`

	Stages []string `json:"stages,omitempty" doc:"the stages that it stands for"`
	Waits  []string `json:"waits,omitempty" doc:"the codes of the waits that it stands for; a final * stands for any ending"`
	Line   string   `json:"line,omitempty" doc:"the name of the step's line, in a procedure defined as data"`

	Mark  *StepMark  `json:"mark,omitempty" doc:"the case's progress at the step; only in the graph of a case"`
	Count *StepCount `json:"count,omitempty" doc:"the open cases at the step; only in the graph of a procedure, if cases stand on it"`

	// States are the final states that an end stands for.
	States []CaseState `json:"-"`
	// Amends is set if the step is an amendment, after which the case may go on elsewhere.
	Amends bool `json:"-"`
	// Offered is set if the step's task is only an offer, for which the case does not wait.
	Offered bool `json:"-"`
	// RecordsOthers is set if the step only enters other steps with their days. Its own day does not end its phase.
	RecordsOthers bool `json:"-"`
	// Applies reports whether a case can reach the step. It is nil if that cannot be known in advance.
	Applies CaseTest `json:"-"`
	// TitleIn returns the step's title in a case. It is nil if every case has Title.
	TitleIn func(Filing) string `json:"-"`
}

// CaseTest is a condition on a case. The filing has the case's current facts.
type CaseTest func(Filing) bool

// GraphEdge is an arrow of the flowchart. In a procedure's own graph an empty From is the filing.
type GraphEdge struct {
	From  string `json:"from"`
	To    string `json:"to"`
	Label string `json:"label,omitempty"`
	Back  bool   `json:"back,omitempty" doc:"whether the edge leads to an earlier step, or to its own"`
	Taken bool   `json:"taken,omitempty" doc:"whether the case has taken the edge; only in the graph of a case"`

	// Answers are the answers that lead along it.
	Answers []Answer `json:"-"`
	// AnyAnswer is set if the case's facts decide, whatever the answer.
	AnyAnswer bool `json:"-"`
	// Passes is set if a case that skips the step From goes on along it.
	Passes bool `json:"-"`
	// Applies reports whether a case can take it. It is nil if that cannot be known in advance.
	Applies CaseTest `json:"-"`
	// Requires is an answer that a case must have had earlier to take it, or nil.
	Requires *StepAnswer `json:"-"`
}

// StepAnswer is an answer at the step with an id.
type StepAnswer struct {
	Step   string
	Answer Answer
}

// The states of a step or a phase in a case.
const (
	MarkDone    = "done"
	MarkCurrent = "current"
	MarkOffered = "offered"
	MarkAhead   = "ahead"
	MarkStopped = "stopped"

	MarkUnneeded   = "unneeded"   // only a phase has this state
	MarkUnfinished = "unfinished" // only a phase has this state
)

// StepMark is what a case has done at a step.
type StepMark struct {
	State  string   `json:"state" enum:"done,current,offered,ahead,stopped" doc:"the step's state in the case. offered: it can be done now, and nobody waits for it; stopped: it ended without an answer that stands"`
	By     string   `json:"by,omitempty" doc:"the party who has answered, or is awaited"`
	From   string   `json:"from,omitempty" doc:"the civil day on which its last round began"`
	Day    string   `json:"day,omitempty" doc:"the civil day on which it ended; of an open step, its last day"`
	Rounds int      `json:"rounds,omitempty" doc:"the number of times that the step was entered"`
	Late   bool     `json:"late,omitempty" doc:"whether the step is open after its last day"`
	Clocks []string `json:"clocks,omitempty" doc:"the names of its deadlines"`

	Unneeded bool `json:"unneeded,omitempty" doc:"whether the step is stopped because the case has taken a way without it"`
}

// StepCount is the number of open cases that stand on a step.
type StepCount struct {
	Open int `json:"open"`
	Late int `json:"late" doc:"the number of open cases that are overdue at this step"`
}

// Step returns the step with an id, or nil.
func (g *Graph) Step(id string) *GraphStep {
	return g.findStep(func(s GraphStep) bool { return s.ID == id })
}

// StepOfStage returns the step that stands for a stage, or nil. g may be nil.
func (g *Graph) StepOfStage(stage string) *GraphStep {
	return g.findStep(func(s GraphStep) bool { return slices.Contains(s.Stages, stage) })
}

func (g *Graph) findStep(is func(GraphStep) bool) *GraphStep {
	if g == nil {
		return nil
	}
	if i := slices.IndexFunc(g.Steps, is); i >= 0 {
		return &g.Steps[i]
	}
	return nil
}

// StepsOfWait returns the steps that stand for the wait with a code. There are several if a definition opens linked
// cases in several lines. Of the patterns that match, only the longest counts.
func (g *Graph) StepsOfWait(what string) (steps []*GraphStep) {
	longest := 0
	for i, s := range g.Steps {
		for _, pattern := range s.Waits {
			prefix, open := strings.CutSuffix(pattern, "*")
			matches := prefix == what || (open && strings.HasPrefix(what, prefix))
			if matches && len(prefix) > longest {
				longest, steps = len(prefix), nil
			}
			if matches && len(prefix) == longest {
				steps = append(steps, &g.Steps[i])
			}
		}
	}
	return steps
}

// PhaseNames returns the names of the phases, in order.
func (g *Graph) PhaseNames() []string {
	return slicex.Map(g.Phases, func(p GraphPhase) string { return p.Name })
}

// Following returns the steps to which an answer to a stage usually leads. A step that some cases skip is followed by
// the steps that come after it. g may be nil.
func (g *Graph) Following(stage string, answer Answer) (steps []GraphStep) {
	from := g.StepOfStage(stage)
	if from == nil {
		return nil
	}

	add := func(follows func(GraphEdge) bool) {
		for _, e := range g.Edges {
			if follows(e) && !slices.ContainsFunc(steps, func(s GraphStep) bool { return s.ID == e.To }) {
				steps = append(steps, *g.Step(e.To))
			}
		}
	}

	add(func(e GraphEdge) bool { return e.From == from.ID && slices.Contains(e.Answers, answer) })
	for i := 0; i < len(steps); i++ {
		if skipped := steps[i]; skipped.Group == "" {
			add(func(e GraphEdge) bool { return e.From == skipped.ID && e.Passes })
		}
	}

	return steps
}
