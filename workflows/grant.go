package workflows

import (
	"fmt"
	"strconv"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
	"gongzhi/procedure/purchase/grant"
)

// Grant is the workflow of a call for projects (公益创投), from its scheme to the outcome of all projects.
func Grant(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	var matter grant.Facts
	describe := func() Facts { return Facts{Title: matter.Title, Communities: matter.Communities} }
	k, err := openWithFacts(ctx, grant.Procedure(), filing, &matter, describe)
	if err != nil {
		return procedure.Outcome{}, err
	}
	c := grantCase{k, &matter, &purse{taken: map[int]bool{}}}

	if !c.approve() {
		return c.Close(procedure.Rejected, "街道不开展这次征集")
	}
	if !c.gather() {
		c.post(grant.PaperNobody)
		return c.Close(procedure.Rejected, "没有足够的合格申报，不再征集")
	}
	if !c.choose() {
		c.post(grant.PaperNobody)
		return c.Close(procedure.Rejected, "没有资助任何项目")
	}
	c.Decide(grant.Result, AnsweredBy(&c.clerk))
	c.Forbid() // the organisations have been told
	c.post(grant.PaperResult)
	c.carryOut()
	c.Decide(grant.Summary)
	c.post(grant.PaperSummary)
	return c.Close(procedure.Completed, fmt.Sprintf("资助 %d 个项目，%d 个通过验收", c.funded, c.good))
}

type grantCase struct {
	Case
	matter *grant.Facts
	*purse
}

// purse is where the money of a call is.
type purse struct {
	clerk  procedure.Actor // who has published the list: projects begin in his name
	left   int64           // fen that nobody has
	taken  map[int]bool    // places that have had their turn
	funded int             // projects that got money
	good   int             // of them, accepted
}

// take gives money to a place of the ranking.
func (p *purse) take(place int, fen int64) {
	p.taken[place] = true
	p.left -= fen
}

// on is the branch's view of the same call.
func (c grantCase) on(k Case) grantCase {
	c.Case = k
	return c
}

// post publishes a notice. From the call to its result an early end of the case is announced.
func (c grantCase) post(what string) {
	if c.over() {
		return
	}
	c.Post(c.matter.Paper(what))
	switch what {
	case grant.PaperCall:
		void := c.matter.Paper(grant.PaperVoid)
		c.abortNotice = &void
	case grant.PaperResult, grant.PaperNobody:
		c.abortNotice = nil
	}
}

// approve has the scheme decided on, and mended as long as the head asks for it.
func (c grantCase) approve() bool {
	answer := c.Decide(grant.Approval)
	for answer == procedure.Supplement && c.Decide(grant.Revision) == procedure.Submit {
		answer = c.Decide(grant.Approval)
	}
	return answer == procedure.Agree
}

// gather calls for proposals until there are enough, or the head is content with those that came. It tells whether there is something to judge.
func (c grantCase) gather() bool {
	for {
		if c.Decide(grant.Notice) == procedure.Publish {
			c.post(grant.PaperCall)
		}
		c.receive(grant.Change, func() (calendar.Date, time.Time) { return c.matter.Last, c.matter.Last.End() }, func(k Case, end time.Time, moved func() bool) {
			k.Await(procedure.Waiting{What: "proposals", For: "社会组织申报截止", Court: procedure.Time, Outside: true, Until: &end,
				Basis: grant.Notice.Basis, Segment: grant.Notice.Segment}, moved)
		}, func(k Case) { c.on(k).post(grant.PaperChange) })
		for c.Decide(grant.Screening) == procedure.Supplement {
			c.Decide(grant.Completion)
		}
		answer := procedure.Keep
		switch {
		case c.matter.Passed == 0:
			answer = c.Decide(grant.None)
		case c.matter.Passed < c.matter.Expected:
			answer = c.Decide(grant.Few)
		}
		if answer != procedure.Submit {
			return answer == procedure.Keep
		}
	}
}

// choose has the proposals judged and a list of them decided, which is put on display. An objection that is upheld has it made anew. It tells whether
// somebody gets money.
func (c grantCase) choose() bool {
	for held := true; held; {
		if c.judge() != procedure.Agree {
			return false
		}
		const title = "拟资助名单公示"
		paper := c.matter.Paper(grant.PaperList)
		paper.Until = c.lastDay(title, grant.Display)
		c.Show(paper, grant.Display, grant.Shown)
		c.AwaitDisplay(grant.PaperList, title, grant.Display, grant.Shown)
		held = c.Decide(grant.Objections) == purchase.Hold
	}
	for _, r := range c.matter.Ranking {
		if r.Fen > 0 {
			return true
		}
	}
	return false
}

// judge has the proposals scored, and the list drawn up and decided. A review that is repeated needs a new list, also when the matter was
// to come straight back to the head (直达).
func (c grantCase) judge() procedure.Answer {
	stale := false // the list is older than the review
	step := func(s procedure.Stage, outdates bool) Step {
		return Step{[]procedure.Stage{s}, func(k Case, again []Option) *round {
			stale = outdates
			return k.ask(s, again...)
		}}
	}
	decision := Step{[]procedure.Stage{grant.Decision}, func(k Case, again []Option) *round {
		if stale && k.since("a new list after a new review") {
			step(grant.Selection, false).run(k, nil)
		}
		return k.ask(grant.Decision, again...)
	}}
	return c.Chain(step(grant.Review, true), step(grant.Selection, false), decision)
}

// carryOut has every project of the list carried out, side by side.
func (c grantCase) carryOut() {
	c.Phase(procedure.Executing, "名单已公布，逐个项目签订协议")
	c.left = c.matter.Budget
	var lanes []func(Case)
	for i, r := range c.matter.Ranking {
		if r.Fen > 0 {
			c.take(i+1, r.Fen)
			child := c.launch(i+1, r.Fen, c.clerk)
			lanes = append(lanes, func(k Case) { c.on(k).fund(i+1, r.Fen, child) })
		}
	}
	c.Together(lanes...)
}

// launch makes a case of the project at a place of the ranking.
func (c grantCase) launch(place int, fen int64, by procedure.Actor) *procedure.Child {
	return c.Launch(Subcase{Key: strconv.Itoa(place), Kind: grant.Project, By: by, Segment: grant.Succession.Segment,
		Form: map[string]any{"call": c.filing.Case, "place": place, "fen": fen}})
}

// fund waits for what a project comes to. When its organisation declines, the next in rank follows, if the budget has the money. A project that
// could not be opened is tried again when somebody has removed the cause.
func (c grantCase) fund(place int, fen int64, child *procedure.Child) {
	for {
		by, which := c.clerk, About(fmt.Sprintf(grant.PlaceSubject, place))
		for child != nil && child.Case == "" && c.Decide(grant.Opening, which, AnsweredBy(&by)) == procedure.Submit {
			child = c.launch(place, fen, by)
		}
		o := c.Result(child)
		if o.Asks != purchase.Next {
			if o.State != "" {
				c.funded++
			}
			if o.State == procedure.Completed {
				c.good++
			}
			return
		}
		c.left += fen
		if place = c.matter.Next(c.left, c.taken); place == 0 {
			return
		}
		fen = c.matter.Ranking[place-1].Asked
		c.take(place, fen) // also while it is decided: nobody else follows in his place
		if c.Decide(grant.Succession, About(fmt.Sprintf(grant.PlaceSubject, place))) != procedure.Agree {
			c.left += fen
			return
		}
		c.post(fmt.Sprintf("%s-%d", grant.PaperNext, place))
		child = c.launch(place, fen, c.clerk)
	}
}
