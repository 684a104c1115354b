package caserun

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// This file lets a case start other cases and hear of their results (关联办件, linked cases). A child is not a Temporal
// child workflow. It is an ordinary case, filed in somebody's name, and may outlive its parent. The two signal each
// other by workflow id, so continue-as-new does not affect them.

// familyActivities names the activities by method; its value is never used.
var familyActivities *activities.Family

// family is a case's state of its linked cases.
type family struct {
	children []*procedure.Child // in the order in which they were opened
	// outcomes of children that ended before OpenCase returned, by number
	early map[string]procedure.Outcome
	// the outcome of the preceding sibling; zero if the parent ended without reporting it
	predecessor *procedure.Outcome
	demands     map[procedure.Answer]func(by string) // the handlers that OnDemand has registered
	news        *inbox                               // receives FamilySignal; nil until one is expected
	vote        *procedure.VoteResult                // the result to pass to a parent that is defined as data
	filings     map[string]string                    // by task: the command that brought the form of a child
	heldFrom    calendar.Date                        // see HoldFrom
	decidedOn   calendar.Date                        // see ReportDecisionDay
}

// Subcase describes a child case to open (子办件).
type Subcase struct {
	Key  string // its name within the procedure, and the idempotency key of opening it
	Kind procedure.Kind
	// By is the applicant, who must be allowed to start such a case by hand. The default is whoever filed this case.
	By   procedure.Actor
	Form any               // the part of its form that this procedure knows: ids and figures
	Take map[string]string // fields copied from this case's form: the child's field name to this case's
	Ends bool              // it ends with this case when that ends early; otherwise it goes on by itself
	// After is the key of a preceding sibling. The child is notified of that sibling's outcome, and decides what to do.
	After string
	// Segment is this case's segment of the stage bar while it waits for the child.
	Segment string
	// Answered is the command with which By has filled in its whole form.
	Answered string
}

// openTimeout is the timeout of one attempt to open a child. It is retried until the child exists or is refused.
const openTimeout = 30 * time.Second

// Launch opens a child case, or returns the one already opened under the same key. A child that could not be opened has
// the reason in Refused and may be launched again. The result is nil when the case is over.
func (c Links) Launch(s Subcase) *procedure.Child {
	if c.IsOver() {
		return nil
	}
	if child := c.FindChild(s.Key); child != nil {
		return child
	}

	c.Listen()
	c.markStep("child " + s.Key)
	if s.By.User == "" {
		s.By = c.filing.Initiator
	}

	form, err := json.Marshal(s.Form)
	c.Fail(err)
	if err != nil {
		return nil
	}

	parent, before := procedure.Parent{Case: c.filing.Case, Key: s.Key}, c.FindChild(s.After)
	if before != nil {
		parent.After = before.Case
	}
	if c.filing.Definition != "" {
		parent.Kinds = append(slices.Clone(cmp.Or(c.filing.Parent, &procedure.Parent{}).Kinds), c.filing.Kind)
	}

	// Wait for the activity even if this case is cancelled: the child will exist, and its parent must record it.
	ctx, cancel := workflow.NewDisconnectedContext(c.ctx)
	defer cancel()
	child := &procedure.Child{}

	err = writeActivity(ctx, openTimeout, "发起子办件", familyActivities.OpenCase, child, procedure.Opening{
		Parent:   parent,
		Kind:     s.Kind,
		By:       s.By,
		Form:     form,
		Take:     s.Take,
		AsOf:     c.asOf,
		Answered: s.Answered,
	})

	c.Fail(err)
	if err != nil {
		return nil
	}
	child.Ends = s.Ends
	child.Segment = s.Segment

	child.After = s.After
	if child.Case == "" {
		c.emit(ctx, procedure.ChildRefused, s.By, "", child)
		return child
	}

	c.children = append(c.children, child)
	c.emit(ctx, procedure.ChildOpened, s.By, "", child)
	if before != nil && before.Outcome != nil {
		notifyNextSibling(ctx, before, child)
	}
	if o, ended := c.early[child.Case]; ended {
		c.recordChildOutcome(ctx, child, o)
	}

	return child
}

// RepeatAnswer copies this case's last answer that had a form, and submits it as the answer to the child's stage, in
// the name of by. It returns why the child refused it, or "". A zero by means the user who gave the original answer.
func (c Links) RepeatAnswer(child *procedure.Child, stage procedure.Stage, by procedure.Actor) (refused string) {
	if c.IsOver() {
		return ""
	}
	c.Fail(writeActivity(
		c.ctx,
		openTimeout,
		"同步到子办件",
		familyActivities.RepeatAnswer,
		&refused,
		procedure.Repetition{
			ID:    fmt.Sprintf("%s.%s.%d", c.filing.Case, child.Key, c.seq),
			Child: child.Case,
			Stage: stage.Name,
			By:    by,
			AsOf:  c.asOf,
		},
	))
	return refused
}

// Notify signals a linked case. It ignores the error that the case has ended.
func (c Links) Notify(number string, news procedure.FamilyNews) {
	_ = sendSignal(c.ctx, number, procedure.FamilySignal, news).Get(c.ctx, nil)
}

// PrecedingSibling returns the number of the sibling case that this one follows (Subcase.After), or "".
func (c Links) PrecedingSibling() string {
	if c.filing.Parent == nil {
		return ""
	}
	return c.filing.Parent.After
}

// Predecessor returns the outcome of the preceding sibling, or nil while it runs. It is zero if the parent has ended
// without reporting it.
func (c Links) Predecessor() *procedure.Outcome { return c.predecessor }

// Children returns the cases that this one has opened or that were filed about it, in that order of time.
func (c Links) Children() []*procedure.Child { return c.children }

// AwaitOutcome waits until a child has ended and returns its outcome. It returns the zero Outcome if the child is nil
// or was refused, or if this case is over.
func (c Links) AwaitOutcome(child *procedure.Child) procedure.Outcome {
	if child == nil || child.Case == "" {
		return procedure.Outcome{}
	}
	c.Await(procedure.Waiting{
		What:         procedure.WaitChild,
		For:          child.Title() + "办结",
		AwaitedParty: procedure.Time,
		Outside:      true,
		Segment:      child.Segment,
	}, func() bool { return child.Outcome != nil })
	if c.IsOver() {
		return procedure.Outcome{}
	}
	return *child.Outcome
}

// recordChildOutcome records a child's outcome once, and notifies the siblings that follow it.
func (state *caseState) recordChildOutcome(ctx workflow.Context, child *procedure.Child, o procedure.Outcome) {
	if child.Outcome == nil {
		child.Outcome = &o
		state.emit(ctx, procedure.ChildEnded, procedure.SystemEngine, "", child)
		for _, next := range state.children {
			if next.After == child.Key && next.Outcome == nil {
				notifyNextSibling(ctx, child, next)
			}
		}
	}
}

// FindChild returns the child that was opened under a key, or nil.
func (state *caseState) FindChild(key string) *procedure.Child {
	for _, child := range state.children {
		if child.Key == key {
			return child
		}
	}
	return nil
}

// notifyNextSibling sends the outcome of before to next. It does not wait, since a case that has ended need not know.
func notifyNextSibling(ctx workflow.Context, before, next *procedure.Child) {
	sendSignal(ctx, next.Case, procedure.FamilySignal, procedure.FamilyNews{
		Case:    before.Case,
		Outcome: *before.Outcome,
	})
}

// Listen starts the coroutine that applies the signals of linked cases, unless it is running already.
func (c Links) Listen() {
	if c.news != nil {
		return
	}
	c.news = openInbox(c.ctx, procedure.FamilySignal)
	workflow.Go(c.ctx, func(ctx workflow.Context) {
		lane := Case{ctx: ctx, lane: &Lane{}, caseState: c.caseState}
		// Blocking in Receive would take a signal that is then lost if the case continues as new.
		for workflow.Await(ctx, lane.hasFamilySignals) == nil {
			lane.applyFamilySignals()
			lane.flush(ctx)
		}
	})
}

func (state *caseState) hasFamilySignals() bool { return state.news != nil && state.news.Len() > 0 }

// applyFamilySignals applies the pending signals of linked cases. A case that is over discards them.
func (c Case) applyFamilySignals() {
	for c.hasFamilySignals() {
		var n procedure.FamilyNews
		c.news.ReceiveAsync(&n)
		parent := c.filing.Parent
		switch {
		case c.IsOver():
		case n.Joins != nil:
			c.linkFiledCase(*n.Joins)
		case c.demands[n.Outcome.Asks] != nil:
			c.demands[n.Outcome.Asks](n.Case)
		case parent != nil && parent.After == n.Case:
			c.predecessor = &n.Outcome
		case parent == nil || parent.Case != n.Case:
			c.handleChildEnd(n)
		case !c.irrevocable: // an irrevocable case does not end with its parent
			c.setOutcome(n.TerminationOutcome(), procedure.SystemEngine, "")
		case c.predecessor == nil:
			c.predecessor = &procedure.Outcome{}
		}
	}
}

// linkFiledCase records a case that was filed about this one as a child. For a known child it only
// updates its hold.
func (c Case) linkFiledCase(j procedure.Joining) {
	for _, child := range c.children {
		if child.Case == j.Case {
			child.Holds, child.HeldFrom = j.Holds, j.HeldFrom
			return
		}
	}
	child := j.Child
	c.children = append(c.children, &child)
	c.emit(c.ctx, procedure.ChildOpened, j.By, "", child)
}

// Join registers this case as a child of the case that it was filed about, as a challenge (质疑) is about a purchase.
// holds puts that case on hold; a later call can release it. The signal is ignored if that case has ended. Join is
// unrelated to joined cases (并案).
func (c Links) Join(holds bool) {
	if c.IsOver() || c.filing.Parent == nil {
		return
	}
	news := procedure.FamilyNews{
		Case: c.filing.Case,
		Joins: &procedure.Joining{
			By: c.filing.Initiator,
			Child: procedure.Child{
				Key:      c.filing.Case,
				Kind:     c.def.Kind,
				Name:     c.def.Name,
				Case:     c.filing.Case,
				Holds:    holds,
				HeldFrom: c.heldFrom,
			},
		},
	}
	c.Notify(c.filing.Parent.Case, news)
}

// DemandNow signals the parent case to run its OnDemand handler for answer now, whereas DemandAtEnd defers that until
// this case ends. The signal is ignored if the parent has ended.
func (c Links) DemandNow(answer procedure.Answer) {
	if !c.IsOver() && c.filing.Parent != nil {
		c.Notify(c.filing.Parent.Case, procedure.FamilyNews{
			Case:    c.filing.Case,
			Outcome: procedure.Outcome{Asks: answer},
		})
	}
}

// OnDemand registers follow to run when a linked case calls DemandNow with answer, or ends after DemandAtEnd. follow
// gets that case's number, and must not block.
func (c Links) OnDemand(answer procedure.Answer, follow func(by string)) {
	if c.demands == nil {
		c.demands = map[procedure.Answer]func(string){}
	}
	c.demands[answer] = follow
	c.Listen()
}

// handleChildEnd records a child's outcome, or stores it for Launch if the child has ended before it was
// recorded as opened.
func (c Case) handleChildEnd(n procedure.FamilyNews) {
	for _, child := range c.children {
		if child.Case == n.Case {
			c.recordChildOutcome(c.ctx, child, n.Outcome)
			return
		}
	}
	if c.early == nil {
		c.early = map[string]procedure.Outcome{}
	}
	c.early[n.Case] = n.Outcome
}

// ReportVote sets the vote's result that is sent to the parent case when this case ends. Only a parent
// defined as data gets it.
func (c Links) ReportVote(r procedure.VoteResult) {
	if parent := c.filing.Parent; !c.IsOver() && parent != nil && len(parent.Kinds) > 0 {
		c.vote = &r
	}
}

// notifyFamilyOfEnd sends the outcome to the parent and, after an early end, to the children that end with this case.
func (c Case) notifyFamilyOfEnd(ctx workflow.Context, early bool) {
	var told []workflow.Future
	outcome := *c.outcome
	outcome.Vote, outcome.DecidedOn = c.vote, c.decidedOn
	tell := func(number string) {
		told = append(told, sendSignal(ctx, number, procedure.FamilySignal,
			procedure.FamilyNews{Case: c.filing.Case, Outcome: outcome}))
	}
	if c.filing.Parent != nil {
		tell(c.filing.Parent.Case)
	}

	for _, child := range c.children {
		if early && child.Ends && child.Outcome == nil {
			tell(child.Case)
		}
	}

	for _, f := range told {
		_ = f.Get(ctx, nil) // fails only if the recipient has ended
	}
}

// decider returns the actor of the first task that gave the round's answer, or the zero Actor if no task gave it.
func (r *Round) decider() procedure.Actor {
	for _, t := range r.tasks {
		if t.state == taskDone && t.answer == r.answer {
			return t.actor
		}
	}
	return procedure.Actor{}
}

// noteFiling stores cmd's id under task t if its answer files a child case, so that the child can be
// opened with cmd's form.
func (f *family) noteFiling(t *task, cmd procedure.Command) {
	if o, _ := t.round.stage.Option(cmd.Answer); o.Opens == nil {
		return
	}
	if f.filings == nil {
		f.filings = map[string]string{}
	}
	f.filings[t.id] = cmd.ID
}
