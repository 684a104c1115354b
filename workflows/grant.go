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

// grantFunds tracks the budget and the projects of a call.
type purse struct {
	clerk  procedure.Actor // the user who published the list, in whose name projects are opened
	left   int64           // in fen
	taken  map[int]bool    // places of the ranking that have been offered money
	funded int             // projects that got money
	good   int             // funded projects that passed acceptance
}

func (p *purse) take(place int, fen int64) {
	p.taken[place] = true
	p.left -= fen
}

// onLane returns the same call for use on k's lane.
func (c grantCase) on(k Case) grantCase {
	c.Case = k
	return c
}

// postNotice publishes a notice. Between the call and its result, it also sets the notice for an early end.
func (c grantCase) post(what string) {
	if c.over() {
		return
	}
	c.Post(c.matter.Paper(what))
	switch what {
	case grant.PaperCall:
		c.abortNotice = new(c.matter.Paper(grant.PaperVoid))
	case grant.PaperResult, grant.PaperNobody:
		c.abortNotice = nil
	}
}

// approveScheme has the scheme decided, and revised as often as the head asks. It reports whether it was approved.
func (c grantCase) approve() bool {
	answer := c.Decide(grant.Approval)
	for answer == procedure.Supplement && c.Decide(grant.Revision) == procedure.Submit {
		answer = c.Decide(grant.Approval)
	}
	return answer == procedure.Agree
}

// collectProposals repeats the call until there are enough proposals or the head accepts fewer. It reports whether to go on.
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

// selectProjects has the proposals reviewed and the list decided and displayed, again after an upheld objection. It reports
// whether any project is funded.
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

func (c grantCase) launch(place int, fen int64, by procedure.Actor) *procedure.Child {
	return c.Launch(Subcase{Key: strconv.Itoa(place), Kind: grant.Project, By: by, Segment: grant.Succession.Segment,
		Form: map[string]any{"call": c.filing.Case, "place": place, "fen": fen}})
}

// followProject waits for a project's outcome. If its organisation declines, the next in rank follows if the budget allows. A
// project that could not be opened is retried once a user has removed the cause.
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
		c.take(place, fen) // reserve it during the decision, so that no other lane takes it
		if c.Decide(grant.Succession, About(fmt.Sprintf(grant.PlaceSubject, place))) != procedure.Agree {
			c.left += fen
			return
		}
		c.post(fmt.Sprintf("%s-%d", grant.PaperNext, place))
		child = c.launch(place, fen, c.clerk)
	}
}
