// Package casepath replays the events of a case on the graph of its procedure, to show what the case has done and what
// lies ahead. It also finds the moves for which the graph has no edge.
//
// These words are used throughout:
//
//   - A step is a node of the graph. The case is at a step while one of the step's stages or waits is open.
//   - A round is one stay at a step. A case that is sent back has several rounds at the same step.
//   - An exit is the end of a round, with its answer. The next step must be reachable from an exit.
//   - An intervention may put the case at any step: a correction of its form, an amendment, the ruling of a linked
//     case, an answer that is taken back, an operator's return, a lapse or a migration.
//   - A deviation is a move that neither the graph nor an intervention explains.
//
// Besides following an edge, a case may repeat a step, take an optional one, pass over a step that can be skipped or
// that it has done before, and end early. None of these is a deviation.
//
// trace.go reads the events, route.go finds the edges between two steps, standing.go decides which answers still stand,
// and marks.go writes the result into a copy of the graph.
package casepath

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// Path is the way that a case has taken through a graph.
type Path struct {
	// Deviations describe the moves that the graph does not have. They mean that the graph and the workflow disagree.
	Deviations []string

	// What the case has done.
	graph  *procedure.Graph
	visits map[string]*visit // by step
	taken  map[int]bool      // the edges that the case has followed, by their index
	closed *closing          // nil while the case is open

	// Where the case stands after the events that were read so far.
	last         string            // the step, not an optional one, that was entered last
	exits        []*exit           // from which the next step may be reached
	intervention *intervention     // nil if none is in effect
	waits        map[string]string // the step of each open wait, by the wait's id
	childKey     string            // the key of the linked case that was opened last
	openStages   int
	hasAnswered  bool // the last move was the answer to a stage

	// Which answers no longer stand; see standing.go.
	undoing     Undoing
	lapsed      map[string]bool     // by task
	units       map[string]string   // by task: the unit of its lane
	returned    *procedure.Answered // the answer that has returned the case, until it is known to which step
	isGoingBack bool                // a correction has changed the path, and no step has been entered since

	isStopped bool // the case has stayed open for its payment after its work has ended
}

// visit sums up the rounds of one step.
type visit struct {
	rounds  int
	answers []procedure.Answer // the answers of all rounds, each once
	stages  int                // how many are open
	waits   int                // how many are open

	// The rest describes the last round.
	entered   procedure.Event
	left      procedure.Event
	until     *time.Time          // the planned end of its wait
	happened  *procedure.Happened // the earlier day that its answer names
	tasks     []laneTask
	isDone    bool // it was answered, or was a wait that has run its course
	isCut     bool // it ended without an answer, and so did the rounds beside it
	isSilent  bool // it ended because nobody answered in time
	hasLapsed bool // its answer no longer stands
}

// stands reports whether the step may be shown as done.
func (v *visit) stands() bool { return v != nil && v.isDone && !v.hasLapsed }

// isOpen reports whether the case is at the step.
func (v *visit) isOpen() bool { return v != nil && v.stages+v.waits > 0 }

// endedAt returns when a wait has ended: at its time, or earlier.
func (v *visit) endedAt() time.Time {
	if v.until != nil && v.until.Before(v.left.At) {
		return *v.until
	}
	return v.left.At
}

// exit is the end of a round, from which the case goes on. One that has led to a step stays until the next answer,
// because it may lead to several steps side by side.
type exit struct {
	step   string // empty: the filing
	answer procedure.Answer
	isCut  bool // a stage has ended without an answer
	isUsed bool // it has led to a step
}

// intervention lets a case leave the edges. It may take effect later, and then lasts until the case is
// beyond where it stood.
type intervention struct {
	reach  int  // the place of the step at which the case stood, in reading order
	isUsed bool // it has explained a move
}

// closing is the end of a case.
type closing struct {
	event procedure.Event
	state procedure.CaseState
	cause procedure.EndCause
	step  string // empty: the graph has no such end
}

// Trace follows the events of a case, from its first, along the graph. With an empty undoing no answer lapses, so the
// path is not fit for showing.
func Trace(graph *procedure.Graph, events []procedure.Event, undoing Undoing) (*Path, error) {
	filing := &exit{}
	p := &Path{
		graph:   graph,
		visits:  map[string]*visit{},
		taken:   map[int]bool{},
		exits:   []*exit{filing},
		waits:   map[string]string{},
		undoing: undoing,
		lapsed:  map[string]bool{},
		units:   map[string]string{},
	}

	for _, e := range events {
		if err := p.addEvent(e); err != nil {
			return nil, fmt.Errorf("event %d of %s: %w", e.Seq, e.Case, err)
		}
	}
	return p, nil
}

// OpenSteps returns the ids of the steps that have an open stage or wait, in reading order.
func (p *Path) OpenSteps() []string {
	return slicex.FilterMap(p.graph.Steps, func(s procedure.GraphStep) (string, bool) {
		return s.ID, p.visits[s.ID].isOpen()
	})
}

// addEvent moves the path on by one event. It ignores the events that move nothing.
func (p *Path) addEvent(e procedure.Event) error {
	switch e.Type {
	case procedure.StageEntered:
		return handle(e, p.enterStage)
	case procedure.StageLeft:
		return handle(e, p.leaveStage)
	case procedure.WaitOpened:
		return handle(e, p.openWait)
	case procedure.WaitClosed:
		return handle(e, p.closeWait)
	case procedure.TaskOpened:
		return handle(e, p.openTask)
	case procedure.TaskAnswered:
		return handle(e, p.noteAnswer)
	case procedure.TaskClosed:
		return handle(e, p.noteDroppedTask)
	case procedure.ChildOpened, procedure.ChildEnded:
		return handle(e, p.noteChild)
	case procedure.CaseClosed:
		return handle(e, p.close)
	case procedure.CaseWithdrawn, procedure.CaseStopped:
		p.isStopped = true
	case procedure.CaseCorrected:
		return handle(e, p.noteCorrection)
	case procedure.CaseMigrated:
		p.Deviations = nil // the earlier moves were made on the graph of another version
		p.intervene()
	}
	return nil
}

// handle decodes the payload of e, and calls add with it.
func handle[P any](e procedure.Event, add func(procedure.Event, P)) error {
	var payload P
	if err := json.Unmarshal(e.Data, &payload); err != nil {
		return err
	}
	add(e, payload)
	return nil
}

// enterStage begins a round at the step of a stage.
func (p *Path) enterStage(e procedure.Event, entered procedure.Entered) {
	p.openStages++
	step := p.graph.StepOfStage(entered.Stage)
	switch {
	case step != nil:
		v := p.enter(e, step)
		v.stages++
	case entered.Stage != procedure.ConfirmationStage:
		p.deviate(e, "the stage %s is no step", entered.Stage)
	}
}

// leaveStage ends the round of a stage, and notes how it was answered.
func (p *Path) leaveStage(e procedure.Event, left procedure.Left) {
	p.openStages--
	step := p.graph.StepOfStage(left.Stage)
	if step == nil || p.visits[step.ID] == nil {
		return
	}

	isCut := left.Answer == procedure.NoAnswer
	p.exit(e, step, &exit{step: step.ID, answer: left.Answer, isCut: isCut})
	p.hasAnswered = !isCut && !step.Optional
	p.visits[step.ID].endStage(left)

	hasAmended := step.Amends && !isCut && left.Answer != procedure.Abandon
	if hasAmended {
		p.intervene()
	}
}

// endStage notes the answer with which one of the step's stages has ended.
func (v *visit) endStage(left procedure.Left) {
	v.stages--
	v.happened = left.Happened
	v.isSilent = left.Answer == procedure.Silent
	if left.Answer == procedure.NoAnswer {
		return
	}

	v.isCut = false
	if !v.isSilent {
		v.isDone = true
	}
	if !slices.Contains(v.answers, left.Answer) {
		v.answers = append(v.answers, left.Answer)
	}
}

// openWait begins a round at the step of a wait.
func (p *Path) openWait(e procedure.Event, waiting procedure.Waiting) {
	steps := p.graph.StepsOfWait(waiting.What)
	if len(steps) == 0 {
		if !slices.Contains(p.graph.Background, waiting.What) {
			p.deviate(e, "the wait %s is no step", waiting.What)
		}
		return
	}

	// Several steps may wait for the same thing. The one that has opened the last linked case is meant,
	// or else the first.
	step := steps[0]
	opensChild := func(s *procedure.GraphStep) bool { return strings.HasPrefix(p.childKey, s.Line+"-") }
	if i := slices.IndexFunc(steps, opensChild); i >= 0 {
		step = steps[i]
	}

	p.waits[waiting.Wait] = step.ID
	v := p.enter(e, step)
	v.waits++
	v.until = waiting.Until
}

// closeWait ends the round of a wait. The step is then done, unless it only offered a task that nobody answered, or a
// correction has ended it early.
func (p *Path) closeWait(e procedure.Event, waiting procedure.Waiting) {
	p.hasAnswered = false
	step := p.graph.Step(p.waits[waiting.Wait])
	if step == nil {
		return
	}
	delete(p.waits, waiting.Wait)

	v := p.visits[step.ID]
	v.waits--
	v.isCut = false
	isAnswered := slices.ContainsFunc(v.answers, func(a procedure.Answer) bool { return a != procedure.Silent })
	isUnusedTask := step.Kind == procedure.StepTask && len(v.tasks) > 0 && !isAnswered
	isEndedByCorrection := p.isGoingBack && v.until != nil && e.At.Before(*v.until)
	if !isUnusedTask && !isEndedByCorrection {
		v.isDone = true
	}

	p.exit(e, step, &exit{step: step.ID})
}

// noteAnswer forgets the exits and the intervention that have served, and notes whether the answer returns the case or
// is itself an intervention.
func (p *Path) noteAnswer(e procedure.Event, answered procedure.Answered) {
	p.exits = slices.DeleteFunc(p.exits, func(x *exit) bool { return x.isUsed })
	if p.intervention != nil && p.intervention.isUsed && p.placeOf(p.last) > p.intervention.reach {
		p.intervention = nil // the case is beyond where it stood
	}

	if p.returnsCase(answered) {
		p.returned = &answered
	}

	isAmendment := answered.Amends != nil && !answered.Amends.Filled
	isOperatorsReturn := answered.Answer == procedure.Return && e.Actor.Role == procedure.Operator
	if isAmendment || isOperatorsReturn {
		p.intervene()
	}
}

// returnsCase reports whether an answer, given at a step that is not optional, returns or refuses the matter.
func (p *Path) returnsCase(answered procedure.Answered) bool {
	step := p.graph.StepOfStage(answered.Stage)
	if step == nil || step.Optional || p.visits[step.ID] == nil {
		return false
	}
	return p.undoing.Returns != nil && p.undoing.Returns(answered.Stage, answered.Answer)
}

// noteDroppedTask notes an intervention if a task was dropped because an answer was taken back or the case has ended.
func (p *Path) noteDroppedTask(_ procedure.Event, dropped procedure.Dropped) {
	if dropped.Reason() == procedure.DropTakenBack || dropped.Reason() == procedure.DropCaseEnded {
		p.intervene()
	}
}

// noteChild notes that a linked case was opened, or has ended. An end that asks something of this case is an
// intervention.
func (p *Path) noteChild(_ procedure.Event, child procedure.Child) {
	switch {
	case child.Outcome == nil:
		p.childKey = child.Key
	case child.Outcome.Asks != procedure.NoAnswer:
		p.intervene()
	}
}

// close notes the end of the case. Only an end that the workflow chooses after an answer needs an edge; all others are
// early ends.
func (p *Path) close(e procedure.Event, closed procedure.Closed) {
	state := closed.Outcome.State
	p.closed = &closing{event: e, state: state, cause: closed.Outcome.KnownCause()}
	if isEarly := p.openStages > 0 || e.Actor.User != "" || p.isStopped; isEarly {
		return
	}

	for _, step := range p.graph.Steps {
		if slices.Contains(step.States, state) && p.moveTo(step.ID) {
			p.closed.step = step.ID
			return
		}
	}

	isForced := state == procedure.Terminated || state == procedure.Lapsed
	isChosenByWorkflow := p.hasAnswered && e.Actor == procedure.SystemEngine && !isForced
	if isChosenByWorkflow && !p.excuse() {
		p.deviate(e, "no edge leads to the end %s after %s", state, p.describeExits())
	}
}

// enter notes that a round of a step begins, and returns the step's visit. A stage or wait that opens beside another of
// the same step belongs to that one's round.
func (p *Path) enter(e procedure.Event, step *procedure.GraphStep) *visit {
	v := cmp.Or(p.visits[step.ID], &visit{})
	if !step.Optional {
		p.advanceTo(e, step, v)
	}

	if !v.isOpen() {
		v.rounds++
		v.entered = e
		v.isCut = true                       // until it gets an answer
		v.isDone = v.isDone && step.Optional // using an optional step once more and giving up undoes nothing
		v.hasLapsed = false
	}
	p.visits[step.ID] = v
	return v
}

// advanceTo moves the case to a step that is not optional. The move is a deviation unless edges lead there, the case is
// there already, or an intervention explains it.
func (p *Path) advanceTo(e procedure.Event, step *procedure.GraphStep, v *visit) {
	p.followReturn(step)
	hasEdges := p.moveTo(step.ID)
	if !hasEdges && !v.isOpen() && !p.excuse() {
		p.deviate(e, "no edge leads to %s after %s", step.ID, p.describeExits())
	}

	p.joinToPath(step.ID)
	p.last = step.ID
	p.isGoingBack = false
}

// exit notes that a round of a step has ended. The new exit replaces an earlier one of the step with the same answer.
// An optional step has no exits, because the case does not go on from there.
func (p *Path) exit(e procedure.Event, step *procedure.GraphStep, latest *exit) {
	p.visits[step.ID].left = e
	if step.Optional {
		return
	}

	isReplaced := func(x *exit) bool { return x.step == latest.step && x.answer == latest.answer }
	p.exits = append(slices.DeleteFunc(p.exits, isReplaced), latest)
}

// intervene notes an intervention. One that follows another lasts at least as long as that would have.
func (p *Path) intervene() {
	reach := p.placeOf(p.last)
	if p.intervention != nil {
		reach = max(reach, p.intervention.reach)
	}
	p.intervention = &intervention{reach: reach}
}

// excuse reports whether an intervention explains a move without an edge. If so, it marks the intervention as used, and
// also the exits of the stages that it has cut short, which then lead nowhere.
func (p *Path) excuse() bool {
	if p.intervention == nil {
		return false
	}

	p.intervention.isUsed = true
	for _, x := range p.exits {
		if x.isCut {
			x.isUsed = true
		}
	}
	return true
}

// placeOf returns the index of a step in the reading order, or -1.
func (p *Path) placeOf(id string) int {
	return slices.IndexFunc(p.graph.Steps, func(s procedure.GraphStep) bool { return s.ID == id })
}

// deviate adds a deviation at an event.
func (p *Path) deviate(e procedure.Event, format string, args ...any) {
	p.Deviations = append(p.Deviations, fmt.Sprintf("event %d: ", e.Seq)+fmt.Sprintf(format, args...))
}

// describeExits lists the exits for the text of a deviation.
func (p *Path) describeExits() string {
	all := slicex.Map(p.exits, func(x *exit) string {
		return fmt.Sprintf("%s (%s)", cmp.Or(x.step, "the filing"), x.answer)
	})
	return strings.Join(all, ", ")
}
