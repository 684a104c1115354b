package caserun

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// A task is what one official or post (its holder) must do in a stage. This file has its state within the workflow.

// taskState is the state of one open task inside the workflow.
type taskState int

const (
	taskOpen    taskState = iota
	taskBlocked           // waits for a signer added before it, or for its parent
	taskDone
	taskSilent // the deadline passed in a stage where silence is noted
	taskClosed
)

// Why an extra task exists.
const (
	addedBefore = "before" // a co-signer who signs before the holder (前加签)
	addedAfter  = "after"  // a co-signer who signs after the holder (后加签)
)

// task is a task of one holder.
type task struct {
	id      string
	round   *Round
	seat    procedure.Holder // the holder to which the stage assigned it, before any transfer
	post    procedure.Holder // the post that it belongs to: the seat, or its substitute after a recusal
	recused *procedure.Recused
	holder  procedure.Holder
	owner   *procedure.Holder // the delegating holder, while a helper has it (委派)
	added   string            // addedBefore or addedAfter for an added signer; otherwise ""
	parent  *task             // the task to which this signer was added
	state   taskState
	read    map[string]bool
	urges   []time.Time
	told    []time.Time // when an operator escalated it

	unmanned bool         // nobody can act on it
	own      *ownDeadline // nil: the round's deadline applies
	stints   []stint      // who has had it, oldest first

	answer   procedure.Answer
	actor    procedure.Actor
	returnTo string
	mode     procedure.ReturnMode
	to       *procedure.Holder   // whom the answer names
	also     []procedure.Holder  // further assignees, if the answer names several people
	shut     string              // why it was closed without an answer
	cause    procedure.DropCause // the code of shut
	happened *procedure.Happened // the earlier day of its answer
	joins    string              // the case that the answer joins this one to
}

// label returns the button label of the task's answer.
func (t *task) label() string {
	if o, ok := t.round.stage.Option(t.answer); ok && t.parent == nil {
		return o.Label
	}
	return procedure.Option{Answer: t.answer}.Word()
}

// isLive reports whether the task is open or blocked.
func (t *task) isLive() bool { return t.state == taskOpen || t.state == taskBlocked }

// mustWait reports whether t still waits for a signer added before it or, if t was added after a task, for
// that task's answer.
func (t *task) mustWait(r *Round) bool {
	if t.added == addedAfter && t.parent.state != taskDone {
		return true
	}
	return slices.ContainsFunc(r.tasks, func(o *task) bool {
		return o.parent == t && o.added == addedBefore && o.isLive()
	})
}

// openTask gives an id to a task whose round and holders are set, and records its opening.
func (state *caseState) openTask(ctx workflow.Context, t *task, by procedure.Actor, command string) {
	r := t.round
	t.id, t.read = state.nextTaskID(), map[string]bool{}
	e := procedure.Opened{
		Task:    t.id,
		Stage:   r.stage.Name,
		Title:   r.taskTitle(t.holder),
		Does:    r.taskText(t.holder),
		Round:   r.n,
		Holder:  t.holder,
		Seat:    t.postIfNotHolder(),
		Recused: t.recused,
		Sign:    r.stage.Sign,
		Added:   t.added,
		Options: r.stage.Options,
		Subject: r.subject,
		Ordinal: r.ordinal,
		Set:     r.set,
		Lane:    r.lane.name,
		Returns: r.lane.returnTargets(r.stage.Name),
	}

	if local := r.stage.Under(state.filing.Sources).Basis; local != r.stage.Basis {
		e.Basis = local
	}
	e.Reached = r.earliestDay(calendar.DateOf(state.now(ctx)))
	if t.parent != nil {
		e.Parent = t.parent.id
		e.Options = procedure.SignerOptions()
	}

	if r.clock != nil {
		e.Clock = r.clock.name
		due, day, isProvisional := r.clock.due()
		e.Due, e.Day = due, day
		e.Provisional = isProvisional
		if r.clock.limited != nil {
			e.Basis = r.clock.basis
		}
	}

	if own := state.startHolderDeadline(ctx, t); own != nil {
		e.Due = own.Due
		e.Day = own.Day
		e.Provisional = false
		e.Overdue = own.Overdue
	}

	state.emit(ctx, procedure.TaskOpened, by, command, e)
	state.addTask(t)
	r.tasks = append(r.tasks, t)
}

// postIfNotHolder returns the post that the task belongs to if another holder has the task now, and otherwise nil.
func (t *task) postIfNotHolder() *procedure.Holder {
	if t.post == t.holder {
		return nil
	}
	return new(t.post)
}

// dropTask closes a task without an answer, and records that.
func (c Case) dropTask(ctx workflow.Context, t *task, cause procedure.DropCause, why string) {
	c.emit(ctx, procedure.TaskClosed, procedure.SystemEngine, "", t.close(cause, why))
}

// close marks a task as closed without an answer, and returns the payload of that event.
func (t *task) close(cause procedure.DropCause, why string) procedure.Dropped {
	t.state = taskClosed
	t.cause = cause
	t.shut = why
	return procedure.Dropped{Task: t.id, Cause: cause, Why: why}
}

// findKeptAnswer returns the answered task of a seat among kept, or nil. Tasks of added signers do not count.
func findKeptAnswer(kept []*task, seat procedure.Holder) *task {
	i := slices.IndexFunc(kept, func(t *task) bool { return t.added == "" && t.seat == seat })
	if i < 0 {
		return nil
	}
	return kept[i]
}

// stateFingerprint returns a number that changes when a task is added or changes its state.
func (r *Round) stateFingerprint() int {
	n := 0
	for _, t := range r.tasks {
		n += 1 + int(t.state)*100
	}
	return n
}

// isSettled reports whether the round needs no further answers.
func (r *Round) isSettled() bool {
	if len(r.waiting) == 0 && !slices.ContainsFunc(r.tasks, (*task).isLive) {
		return true
	}
	if r.hasQuorumRule() && r.isResultCertain() {
		return true
	}

	for _, t := range r.tasks {
		if t.state != taskDone {
			continue
		}
		switch {
		case t.answer == procedure.Return:
			return true
		case t.added == addedBefore: // advice to the holder, who still decides
		case t.vetoes():
			return true // one refusal ends the step
		case t.added == "" && r.stage.Sign == procedure.Any && !r.hasPendingSignerAfter(t):
			return true
		}
	}

	return false
}

// vetoes reports whether the task's answer is an objection that ends its round. A signer added afterwards can veto only
// if the stage offers Object; otherwise the objection reopens the original task.
func (t *task) vetoes() bool {
	if t.answer != procedure.Object || t.added == addedBefore || t.round.stage.Sign == procedure.Collect ||
		t.round.hasQuorumRule() {
		return false
	}
	_, known := t.round.stage.Option(procedure.Object)
	return known
}

// hasPendingSignerAfter reports whether a signer who was added after t (后加签) has yet to answer.
func (r *Round) hasPendingSignerAfter(t *task) bool {
	return slices.ContainsFunc(r.tasks, func(o *task) bool {
		return o.parent == t && o.added == addedAfter && o.isLive()
	})
}

// conclude sets the round's answer and summary from the answers of its tasks.
func (r *Round) conclude() {
	count := map[procedure.Answer]int{}
	for _, t := range r.tasks {
		if t.state != taskDone && t.state != taskSilent {
			continue
		}
		if t.added == addedBefore ||
			(t.added != "" && t.answer == procedure.Object && !t.vetoes() && r.stage.Sign != procedure.Collect) {
			continue // advice
		}

		count[r.countedAnswer(t)]++
		switch {
		case t.answer == procedure.Return:
			r.answer, r.back = procedure.Return, t
		case r.answer == procedure.Return:
		case t.vetoes():
			r.answer = procedure.Object
		case r.answer == procedure.Object && r.stage.Sign != procedure.Collect:
		case r.answer == procedure.NoAnswer, t.answer == procedure.AgreeIf, r.answer == procedure.Silent:
			r.answer = t.answer
		}
	}

	r.text = r.summary(count)
	if r.hasQuorumRule() {
		r.concludeCount()
	}
}

// namedAssignees returns the holders to whom the round's answer assigns the case (派单), or nil.
func (r *Round) namedAssignees() []procedure.Holder {
	for _, t := range r.tasks {
		if t.state == taskDone && t.answer == r.answer && t.to != nil {
			return append([]procedure.Holder{*t.to}, t.also...)
		}
	}
	return nil
}

// summary counts the answers in words: 「同意 4，附条件同意 1」.
func (r *Round) summary(count map[procedure.Answer]int) string {
	asked := 0
	for _, t := range r.tasks {
		if t.added == "" {
			asked++
		}
	}

	var parts []string
	for _, o := range slices.Concat(r.stage.Options, procedure.SignerOptions(), implicitOptions) {
		n := count[o.Answer]
		delete(count, o.Answer)
		word := o.Word()

		switch {
		case n == 0:
		case asked == 1 && n == 1:
			parts = append(parts, word)
		default:
			parts = append(parts, fmt.Sprintf("%s %d", word, n))
		}
	}

	return strings.Join(parts, "，")
}

// unanswered stands in a summary for silence that is not the holder's fault. No task has it as its answer.
const unanswered procedure.Answer = "(unanswered)"

// countedAnswer returns the answer under which the summary counts t.
func (r *Round) countedAnswer(t *task) procedure.Answer {
	if t.answer == procedure.Silent && (t.unmanned || r.wasCutOff()) {
		return unanswered
	}
	return t.answer
}

// implicitOptions are the answers that can occur although a stage does not offer them.
var implicitOptions = []procedure.Option{
	{Answer: procedure.Known},
	{Answer: procedure.Return},
	{Answer: procedure.Silent},
	{Answer: unanswered, Said: procedure.Unanswered},
}

// dropReason returns the cause and the Chinese reason with which the round's unanswered tasks are closed.
func (r *Round) dropReason() (procedure.DropCause, string) {
	if r.undone != nil {
		return procedure.DropUnneeded, procedure.WhyStageTakenBack
	}
	if r.replaced {
		return procedure.DropUnneeded, procedure.WhyMigrated
	}
	if r.off {
		return procedure.DropUnneeded, procedure.WhyOperatorReturned
	}

	if r.moot != nil && r.moot() {
		if r.overtaken == "" {
			return procedure.DropMoot, "事项已结束"
		}
		return procedure.DropUnneeded, r.overtaken
	}

	if r.hasQuorumRule() && r.isResultCertain() {
		return procedure.DropUnneeded, r.stage.Title + "的结果已确定"
	}
	for _, t := range r.tasks {
		if t.state == taskDone && t.added == "" {
			return procedure.DropUnneeded, fmt.Sprintf("%s已由%s办理", r.stage.Title, t.actor.Title())
		}
	}

	return procedure.DropUnneeded, "本环节已结束"
}
