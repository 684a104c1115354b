// Package casepath follows the events of a case along the graph of its procedure, and marks the graph with what the case has done.
//
// A case moves along edges. Besides, it may repeat a step, take an optional one, pass over a step that can be skipped or that it has
// done before, and end early. An intervention may also put it at any step: a correction of its form, an amendment, the ruling of a
// linked case, an answer that is taken back, an operator's return, a lapse or a migration. Every other move is a deviation.
package casepath

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/procedure"
)

// Path is the way that a case has taken through a graph.
type Path struct {
	// Deviations describe the moves that the graph does not have. They mean that the graph and the workflow disagree.
	Deviations []string

	graph  *procedure.Graph
	visits map[string]*visit // by step
	taken  map[int]bool      // by the index of the edge
	last   string            // the step, not an optional one, that was entered last
	closed *closing

	exits        []*exit
	intervention *intervention
	waits        map[string]string // the step of each open wait, by the wait's id
	childKey     string            // of the linked case that was opened last
	openStages   int
	hasAnswered  bool // the last move was the answer to a stage

	undoing     Undoing
	lapsed      map[string]bool     // by task
	units       map[string]string   // by task: the unit of its lane
	returned    *procedure.Answered // the answer that has returned the case, until it is known to which step
	isGoingBack bool                // a correction has changed the path, and no step has been entered since
}

// visit sums up the rounds of one step.
type visit struct {
	entered, left procedure.Event // the last ones
	until         *time.Time      // the end of its last wait
	rounds        int
	stages, waits int // how many are open
	answers       []procedure.Answer
	isCut         bool // its last round ended without an answer, and so did the rounds beside it
	tasks         []laneTask
	isDone        bool                // its last round was answered, or was a wait that has run its course
	isSilent      bool                // its last round ended because nobody answered in time
	hasLapsed     bool                // what was answered in its last round no longer stands
	happened      *procedure.Happened // the earlier day of its last answer
}

// stands reports whether the step may be shown as done.
func (v *visit) stands() bool { return v != nil && v.isDone && !v.hasLapsed }

func (v *visit) isOpen() bool { return v != nil && v.stages+v.waits > 0 }

// endedAt returns when a wait has ended: at its time, or earlier.
func (v *visit) endedAt() time.Time {
	if v.until != nil && v.until.Before(v.left.At) {
		return *v.until
	}
	return v.left.At
}

// exit is the end of a round, from which the case goes on. One that has led to a step stays until the next answer, because it may
// lead to several steps side by side.
type exit struct {
	step   string
	answer procedure.Answer
	isCut  bool // a stage has ended without an answer
	isUsed bool
}

// intervention lets a case leave the edges. It may take effect later, and then lasts until the case is beyond where it stood.
type intervention struct {
	reach  int // the place of the step at which the case stood
	isUsed bool
}

// closing is the end of a case.
type closing struct {
	event procedure.Event
	state procedure.CaseState
	step  string // empty: the graph has no such end
}

// Trace follows the events of a case, from its first, along g. With an empty u no answer lapses, so the path is not
// fit for showing.
func Trace(g *procedure.Graph, events []procedure.Event, u Undoing) (*Path, error) {
	p := &Path{graph: g, visits: map[string]*visit{}, taken: map[int]bool{}, waits: map[string]string{}, exits: []*exit{{}},
		undoing: u, lapsed: map[string]bool{}, units: map[string]string{}}
	for _, e := range events {
		if err := p.addEvent(e); err != nil {
			return nil, fmt.Errorf("event %d of %s: %w", e.Seq, e.Case, err)
		}
	}
	return p, nil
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
	case procedure.CaseCorrected:
		return handle(e, p.noteCorrection)
	case procedure.CaseMigrated:
		p.Deviations = nil // the earlier moves were made on the graph of another version
		p.intervene()
	}
	return nil
}

func (p *Path) intervene() {
	reach := p.placeOf(p.last)
	if p.intervention != nil {
		reach = max(reach, p.intervention.reach)
	}
	p.intervention = &intervention{reach: reach}
}

// placeOf returns the index of a step in the reading order, or -1.
func (p *Path) placeOf(id string) int {
	return slices.IndexFunc(p.graph.Steps, func(s procedure.GraphStep) bool { return s.ID == id })
}

func (p *Path) noteAnswer(e procedure.Event, a procedure.Answered) {
	p.exits = slices.DeleteFunc(p.exits, func(x *exit) bool { return x.isUsed })
	if p.intervention != nil && p.intervention.isUsed && p.placeOf(p.last) > p.intervention.reach {
		p.intervention = nil
	}
	step := p.graph.StepOfStage(a.Stage)
	if step != nil && !step.Optional && p.visits[step.ID] != nil && p.undoing.Returns != nil && p.undoing.Returns(a.Stage, a.Answer) {
		p.returned = &a
	}
	if a.Amends != nil && !a.Amends.Filled || a.Answer == procedure.Return && e.Actor.Role == procedure.Operator {
		p.intervene()
	}
}

func (p *Path) noteDroppedTask(_ procedure.Event, d procedure.Dropped) {
	if d.Reason() == procedure.DropTakenBack || d.Reason() == procedure.DropCaseEnded {
		p.intervene()
	}
}

func (p *Path) noteChild(_ procedure.Event, c procedure.Child) {
	if c.Outcome == nil {
		p.childKey = c.Key
	} else if c.Outcome.Asks != procedure.NoAnswer {
		p.intervene()
	}
}

func (p *Path) enterStage(e procedure.Event, s procedure.Entered) {
	p.openStages++
	step := p.graph.StepOfStage(s.Stage)
	switch {
	case step != nil:
		p.enter(e, step).stages++
	case s.Stage != procedure.ConfirmationStage:
		p.deviate(e, "the stage %s is no step", s.Stage)
	}
}

func (p *Path) leaveStage(e procedure.Event, s procedure.Left) {
	p.openStages--
	step := p.graph.StepOfStage(s.Stage)
	if step == nil || p.visits[step.ID] == nil {
		return
	}
	v := p.visits[step.ID]
	v.stages--
	isCut := s.Answer == procedure.NoAnswer
	p.exit(e, step, &exit{step: step.ID, answer: s.Answer, isCut: isCut})
	p.hasAnswered = !isCut && !step.Optional
	v.isCut = v.isCut && isCut
	v.isSilent, v.happened = s.Answer == procedure.Silent, s.Happened
	v.isDone = v.isDone || !isCut && !v.isSilent
	if !isCut && !slices.Contains(v.answers, s.Answer) {
		v.answers = append(v.answers, s.Answer)
	}
	if step.Amends && !isCut && s.Answer != procedure.Abandon {
		p.intervene()
	}
}

func (p *Path) openWait(e procedure.Event, w procedure.Waiting) {
	steps := p.graph.StepsOfWait(w.What)
	if len(steps) == 0 {
		if !slices.Contains(p.graph.Background, w.What) {
			p.deviate(e, "the wait %s is no step", w.What)
		}
		return
	}
	opensChild := func(s *procedure.GraphStep) bool { return strings.HasPrefix(p.childKey, s.Line+"-") }
	step := steps[max(0, slices.IndexFunc(steps, opensChild))]
	p.waits[w.Wait] = step.ID
	v := p.enter(e, step)
	v.waits++
	v.until = w.Until
}

func (p *Path) closeWait(e procedure.Event, w procedure.Waiting) {
	p.hasAnswered = false
	step := p.graph.Step(p.waits[w.Wait])
	if step == nil {
		return
	}
	delete(p.waits, w.Wait)
	v := p.visits[step.ID]
	v.waits--
	v.isCut = false
	isUnused := step.Kind == procedure.StepTask && len(v.tasks) > 0 && len(v.answers) == 0 // a task that was offered during the wait
	v.isDone = v.isDone || !isUnused && (!p.isGoingBack || v.until == nil || !e.At.Before(*v.until))
	p.exit(e, step, &exit{step: step.ID})
}

// enter notes that a round of a step begins, and returns the step's visit.
func (p *Path) enter(e procedure.Event, step *procedure.GraphStep) *visit {
	v := cmp.Or(p.visits[step.ID], &visit{})
	if !step.Optional {
		p.followReturn(step)
		if !p.moveTo(step.ID) && !v.isOpen() && !p.excuse() {
			p.deviate(e, "no edge leads to %s after %s", step.ID, p.describeExits())
		}
		p.joinToPath(step.ID)
		p.last, p.isGoingBack = step.ID, false
	}
	if !v.isOpen() {
		v.entered, v.isCut = e, true
		v.isDone = v.isDone && step.Optional // using it once more and giving up undoes nothing
		v.hasLapsed = false
		v.rounds++
	}
	p.visits[step.ID] = v
	return v
}

func (p *Path) exit(e procedure.Event, step *procedure.GraphStep, x *exit) {
	p.visits[step.ID].left = e
	if !step.Optional {
		p.exits = append(slices.DeleteFunc(p.exits, func(o *exit) bool { return o.step == x.step && o.answer == x.answer }), x)
	}
}

// excuse reports whether an intervention explains a move without an edge. The stages that it has cut short then lead nowhere.
func (p *Path) excuse() bool {
	if p.intervention == nil {
		return false
	}
	p.intervention.isUsed = true
	for _, x := range p.exits {
		x.isUsed = x.isUsed || x.isCut
	}
	return true
}

// close notes the end of the case. Only an end that the workflow chooses after an answer needs an edge; all others are early ends.
func (p *Path) close(e procedure.Event, c procedure.Closed) {
	p.closed = &closing{event: e, state: c.Outcome.State}
	isEarly := p.openStages > 0 || e.Actor.User != ""
	for _, s := range p.graph.Steps {
		if !isEarly && slices.Contains(s.States, p.closed.state) && p.moveTo(s.ID) {
			p.closed.step = s.ID
			return
		}
	}
	isChosen := p.hasAnswered && e.Actor == procedure.SystemEngine && p.closed.state != procedure.Terminated && p.closed.state != procedure.Lapsed
	if !isEarly && isChosen && !p.excuse() {
		p.deviate(e, "no edge leads to the end %s after %s", p.closed.state, p.describeExits())
	}
}

func (p *Path) deviate(e procedure.Event, format string, args ...any) {
	p.Deviations = append(p.Deviations, fmt.Sprintf("event %d: ", e.Seq)+fmt.Sprintf(format, args...))
}

func (p *Path) describeExits() string {
	all := procedure.Map(p.exits, func(x *exit) string { return fmt.Sprintf("%s (%s)", cmp.Or(x.step, "the filing"), x.answer) })
	return strings.Join(all, ", ")
}

// OpenSteps returns the ids of the steps that have an open stage or wait, in reading order.
func (p *Path) OpenSteps() []string {
	return procedure.FilterMap(p.graph.Steps, func(s procedure.GraphStep) (string, bool) { return s.ID, p.visits[s.ID].isOpen() })
}
