package workflows

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/procedure"
)

// Linked cases (关联办件). A child is not a Temporal child workflow: it is an ordinary case, filed in somebody's name, and may outlive its parent.
// They signal each other by workflow id, so continue-as-new does not affect them.

// familyActivities names the activities by method; its value is never used.
var familyActivities *activities.Family

// family is what a case knows of those it has opened.
type family struct {
	children []*procedure.Child                   // in the order in which they were opened
	early    map[string]procedure.Outcome         // of those that ended before their numbers came back
	before   *procedure.Outcome                   // of the case that goes before this one; without a state when nobody is left to tell
	demands  map[procedure.Answer]func(by string) // what a case about this one can demand, with the consequence
	news     *inbox                               // of other cases; nil: none is expected
	vote     *procedure.VoteResult                // for the definition that has opened this case
	filings  map[string]string                    // by task: the command that brought the form of a child
}

// Subcase describes a child case to open (子办件).
type Subcase struct {
	Key  string // its name within the procedure, and the idempotency key of opening it
	Kind procedure.Kind
	// By is the applicant, who must be allowed to start such a case by hand. The default is whoever filed this case.
	By   procedure.Actor
	Form any               // the part of its form that this procedure knows: ids and figures
	Take map[string]string // fields of its form that are taken from the form of this case, by name: theirs from ours
	Ends bool              // it ends with this case when that ends early; otherwise it goes on by itself
	// After is the key of another child that goes before this one, which is told how that one has ended. It decides itself what to make of it.
	After string
	// Segment of the stage bar in which this case is while it waits for that one.
	Segment string
	// Answered is the command with which By has filled in its whole form.
	Answered string
}

// openBudget is the timeout of one attempt to open a child. It is retried until the child exists or is refused.
const openBudget = 30 * time.Second

// Launch opens a child case, or returns the one already opened under the same key. A child that could not be opened has the reason in Refused and may
// be launched again. The result is nil when the case is over.
func (c Case) Launch(s Subcase) *procedure.Child {
	if c.over() {
		return nil
	}
	if child := c.child(s.Key); child != nil {
		return child
	}
	c.receiveFamily()
	c.mark("child " + s.Key)
	if s.By.User == "" {
		s.By = c.filing.Initiator
	}
	form, err := json.Marshal(s.Form)
	c.fail(err)
	if err != nil {
		return nil
	}
	parent, before := procedure.Parent{Case: c.filing.Case, Key: s.Key}, c.child(s.After)
	if before != nil {
		parent.After = before.Case
	}
	if c.filing.Definition != "" {
		parent.Kinds = append(slices.Clone(cmp.Or(c.filing.Parent, &procedure.Parent{}).Kinds), c.filing.Kind)
	}
	// What has been asked for is waited for although the case ends meanwhile: it is a case of its own, and its parent must know it.
	ctx, cancel := workflow.NewDisconnectedContext(c.ctx)
	defer cancel()
	child := &procedure.Child{}
	err = writeActivity(ctx, openBudget, "发起子办件", familyActivities.OpenCase, child, procedure.Opening{
		Parent: parent, Kind: s.Kind, By: s.By, Form: form, Take: s.Take, AsOf: c.asOf, Answered: s.Answered})
	c.fail(err)
	if err != nil {
		return nil
	}
	child.Ends, child.Segment, child.After = s.Ends, s.Segment, s.After
	if child.Case == "" {
		c.emit(ctx, procedure.ChildRefused, s.By, "", child)
		return child
	}
	c.children = append(c.children, child)
	c.emit(ctx, procedure.ChildOpened, s.By, "", child)
	if before != nil && before.Outcome != nil {
		tellOf(ctx, before, child)
	}
	if o, ended := c.early[child.Case]; ended {
		c.ended(ctx, child, o)
	}
	return child
}

// Repeat gives the last answer that brought a form in a child too, and returns why the child refused it. The zero by is whoever gave it.
func (c Case) Repeat(child *procedure.Child, stage procedure.Stage, by procedure.Actor) (refused string) {
	if c.over() {
		return ""
	}
	c.fail(writeActivity(c.ctx, openBudget, "同步到子办件", familyActivities.RepeatAnswer, &refused, procedure.Repetition{
		ID: fmt.Sprintf("%s.%s.%d", c.filing.Case, child.Key, c.seq), Child: child.Case, Stage: stage.Name, By: by, AsOf: c.asOf}))
	return refused
}

// tell signals a linked case. One that has ended cannot be told, and need not be.
func (c Case) tell(number string, news procedure.FamilyNews) {
	_ = signal(c.ctx, number, procedure.FamilySignal, news).Get(c.ctx, nil)
}

// previous is the number of the case that goes before this one, opened by the same parent; empty: there is none.
func (c Case) previous() string {
	if c.filing.Parent == nil {
		return ""
	}
	return c.filing.Parent.After
}

// Result waits until a child has ended and returns its outcome.
func (c Case) Result(child *procedure.Child) procedure.Outcome {
	if child == nil || child.Case == "" {
		return procedure.Outcome{}
	}
	c.Await(procedure.Waiting{What: procedure.WaitChild, For: child.Title() + "办结", Court: procedure.Time, Outside: true, Segment: child.Segment},
		func() bool { return child.Outcome != nil })
	if c.over() {
		return procedure.Outcome{}
	}
	return *child.Outcome
}

// ended notes how a child has ended.
func (f *caseState) ended(ctx workflow.Context, child *procedure.Child, o procedure.Outcome) {
	if child.Outcome == nil {
		child.Outcome = &o
		f.emit(ctx, procedure.ChildEnded, procedure.SystemEngine, "", child)
		for _, next := range f.children {
			if next.After == child.Key && next.Outcome == nil {
				tellOf(ctx, child, next)
			}
		}
	}
}

// child finds a case that was opened by its key; nil: there is none.
func (f *caseState) child(key string) *procedure.Child {
	for _, child := range f.children {
		if child.Key == key {
			return child
		}
	}
	return nil
}

// tellOf tells a child how the one before it has ended. It is not waited for: whoever has ended meanwhile need not know.
func tellOf(ctx workflow.Context, before, next *procedure.Child) {
	signal(ctx, next.Case, procedure.FamilySignal, procedure.FamilyNews{Case: before.Case, Outcome: *before.Outcome})
}

// receiveFamily starts to receive the signals of a case's parent and children.
func (c Case) receiveFamily() {
	if c.news != nil {
		return
	}
	c.news = openInbox(c.ctx, procedure.FamilySignal)
	workflow.Go(c.ctx, func(ctx workflow.Context) {
		k := Case{ctx: ctx, lane: &lane{}, caseState: c.caseState}
		// It does not block in Receive: news would be handed to it and be lost when the case goes on in a new run.
		for workflow.Await(ctx, k.hasNews) == nil {
			k.takeNews()
			k.flush(ctx)
		}
	})
}

func (f *caseState) hasNews() bool { return f.news != nil && f.news.Len() > 0 }

// takeNews takes up what other cases have told. A case that is over needs to know nothing any more.
func (c Case) takeNews() {
	for c.hasNews() {
		var n procedure.FamilyNews
		c.news.ReceiveAsync(&n)
		parent := c.filing.Parent
		switch {
		case c.over():
		case n.Joins != nil:
			c.joined(*n.Joins)
		case c.demands[n.Outcome.Asks] != nil:
			c.demands[n.Outcome.Asks](n.Case)
		case parent != nil && parent.After == n.Case:
			c.before = &n.Outcome
		case parent == nil || parent.Case != n.Case:
			c.childEnded(n)
		case !c.sealed: // what nobody can withdraw any more does not end for another case's sake
			c.end(n.EndsWith(), procedure.SystemEngine, "")
		case c.before == nil:
			c.before = &procedure.Outcome{}
		}
	}
}

// joined takes up a case that somebody has filed about this one.
func (c Case) joined(j procedure.Joining) {
	for _, child := range c.children {
		if child.Case == j.Case {
			child.Holds = j.Holds
			return
		}
	}
	child := j.Child
	c.children = append(c.children, &child)
	c.emit(c.ctx, procedure.ChildOpened, j.By, "", child)
}

// Join signals the case that this one is about that it is linked to it, and whether it is on hold. It may be called again. It is ignored if that case
// has ended.
func (c Case) Join(holds bool) {
	if c.over() || c.filing.Parent == nil {
		return
	}
	news := procedure.FamilyNews{Case: c.filing.Case, Joins: &procedure.Joining{By: c.filing.Initiator,
		Child: procedure.Child{Key: c.filing.Case, Kind: c.def.Kind, Name: c.def.Name, Case: c.filing.Case, Holds: holds}}}
	_ = signal(c.ctx, c.filing.Parent.Case, procedure.FamilySignal, news).Get(c.ctx, nil)
}

// Demand asks the case that this one is about to act now, where Ask waits for the end of this one. It is ignored if that case has ended.
func (c Case) Demand(answer procedure.Answer) {
	if !c.over() && c.filing.Parent != nil {
		news := procedure.FamilyNews{Case: c.filing.Case, Outcome: procedure.Outcome{Asks: answer}}
		_ = signal(c.ctx, c.filing.Parent.Case, procedure.FamilySignal, news).Get(c.ctx, nil)
	}
}

// OnDemand registers the consequence of a Demand. It gets the number of the demanding case, and must not block.
func (c Case) OnDemand(answer procedure.Answer, follow func(by string)) {
	if c.demands == nil {
		c.demands = map[procedure.Answer]func(string){}
	}
	c.demands[answer] = follow
	c.receiveFamily()
}

func (c Case) childEnded(n procedure.FamilyNews) {
	for _, child := range c.children {
		if child.Case == n.Case {
			c.ended(c.ctx, child, n.Outcome)
			return
		}
	}
	if c.early == nil {
		c.early = map[string]procedure.Outcome{}
	}
	c.early[n.Case] = n.Outcome
}

// Report keeps the result of a vote for the definition that has opened the case, if one has.
func (c Case) Report(r procedure.VoteResult) {
	if parent := c.filing.Parent; !c.over() && parent != nil && len(parent.Kinds) > 0 {
		c.vote = &r
	}
}

// tellFamily tells the case that waits for this one how it has ended, and its children when they end with it. One that has ended itself
// cannot be told, and need not be.
func (c Case) tellFamily(ctx workflow.Context, early bool) {
	var told []workflow.Future
	outcome := *c.outcome
	outcome.Vote = c.vote
	tell := func(number string) {
		told = append(told, signal(ctx, number, procedure.FamilySignal,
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
		_ = f.Get(ctx, nil) // it has ended
	}
}

// decider is who gave the answer of a step; nobody when silence did.
func (r *round) decider() procedure.Actor {
	for _, t := range r.tasks {
		if t.state == done && t.answer == r.answer {
			return t.actor
		}
	}
	return procedure.Actor{}
}
