package purchases

import (
	"fmt"
	"strconv"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/grant"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// Grant is the workflow of a call for projects (公益创投), in which a street office funds projects that social
// organisations propose. It runs from the plan of the call to the outcome of all projects.
func Grant(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	var facts grant.Facts
	describe := func() caserun.Facts { return caserun.Facts{Title: facts.Title, Communities: facts.Communities} }
	base, err := caserun.Open(ctx, grant.Procedure(), filing, &facts, describe)
	if err != nil {
		return procedure.Outcome{}, err
	}
	c := grantCase{Case: base, facts: &facts, grantFunds: &grantFunds{taken: map[int]bool{}}}
	c.OnCorrection(func(caserun.Case, procedure.Correction) {
		if c.EarlyEnd().Notice() != nil {
			c.EarlyEnd().SetNotice(new(facts.Notice(grant.NoticeVoid)))
		}
	})

	if !c.approveScheme() {
		return c.Close(procedure.Rejected, "街道不开展本次征集")
	}
	c.EarlyEnd().SetWithdrawalResult("方案批准后，街道不再开展本次征集")
	answer := procedure.Submit
	for answer == procedure.Submit {
		c.collectProposals()
		c.Repeatable(func() { answer = c.judgeProposals() })
	}
	if answer == procedure.Object {
		c.postNotice(grant.NoticeNobody)
		return c.Close(procedure.Rejected, "未资助任何项目")
	}
	if answer != procedure.Publish {
		c.postNotice(grant.NoticeNobody)
		return c.Close(procedure.Rejected, "合格申报不足，不再征集")
	}
	c.MakeIrrevocable() // the organisations have been told
	c.postNotice(grant.NoticeResult)
	c.runProjects()
	c.Decide(grant.Summary)
	c.postNotice(grant.NoticeSummary)
	return c.Close(procedure.Completed, fmt.Sprintf("资助 %d 个项目，%d 个通过验收", c.funded, c.accepted))
}

type grantCase struct {
	caserun.Case
	facts *grant.Facts
	*grantFunds
}

// grantFunds tracks the review, the budget and the projects of a call.
type grantFunds struct {
	reviewed    bool            // the experts have scored the proposals
	clerk       procedure.Actor // the user who published the list, in whose name projects are opened
	unallocated int64           // in fen
	taken       map[int]bool    // places of the ranking that have been offered money
	funded      int             // projects that got money
	accepted    int             // funded projects that passed acceptance
}

// allocate reserves an amount of the budget for the proposal at a place of the ranking.
func (p *grantFunds) allocate(place int, fen int64) {
	p.taken[place] = true
	p.unallocated -= fen
}

// onLane returns a copy of c that runs on the lane and shares c's state.
func (c grantCase) onLane(lane caserun.Case) grantCase {
	c.Case = lane
	return c
}

// postNotice publishes the notice with the code what. NoticeCall also sets the abort notice; NoticeResult and
// NoticeNobody clear it.
func (c grantCase) postNotice(what string) {
	if c.IsOver() {
		return
	}
	c.Post(c.facts.Notice(what))
	switch what {
	case grant.NoticeCall:
		c.EarlyEnd().SetNotice(new(c.facts.Notice(grant.NoticeVoid)))
	case grant.NoticeResult, grant.NoticeNobody:
		c.EarlyEnd().SetNotice(nil)
	}
}

// approveScheme has the scheme decided, and revised as often as the head asks. It reports whether it was approved.
func (c grantCase) approveScheme() bool {
	answer := c.Decide(grant.Approval)
	for answer == procedure.Supplement && c.Decide(grant.Revision) == procedure.Submit {
		answer = c.Decide(grant.Approval)
	}
	return answer == procedure.Agree
}

// collectProposals has the call published, and waits until proposals close.
func (c grantCase) collectProposals() {
	if c.Decide(grant.Notice) == procedure.Publish {
		c.postNotice(grant.NoticeCall)
	}
	awaitSubmissionDeadline(
		c.Case,
		grant.Change,
		func() (calendar.Date, time.Time) { return c.facts.Last, c.facts.Last.End() },
		func(c caserun.Case, end time.Time, moved func() bool) {
			c.Await(procedure.Waiting{
				What:         "proposals",
				For:          "社会组织申报截止",
				AwaitedParty: procedure.Time,
				Outside:      true,
				Until:        &end,
				Basis:        grant.Notice.Basis,
				Segment:      grant.Notice.Segment,
			}, moved)
		},
		func(lane caserun.Case) { c.onLane(lane).postNotice(grant.NoticeChange) },
	)
}

// judgeProposals runs the steps from the screening to the answer that publishes the list, and then returns Publish. It
// returns Submit if the call is extended, Abandon if it is given up, and Object if no project is funded.
func (c grantCase) judgeProposals() procedure.Answer {
	if !c.reviewed { // the review may have struck proposals, which does not reopen the call
		if answer := c.screenProposals(); answer != procedure.Keep {
			return answer
		}
	}
	if !c.selectProjects() {
		return procedure.Object
	}
	if c.facts.Has(grant.ResultApart) {
		c.askForFormerResult()
	}
	return procedure.Publish
}

// screenProposals has the proposals screened. It returns Keep if there are enough, and otherwise the answer of
// the street's head.
func (c grantCase) screenProposals() procedure.Answer {
	for c.Decide(grant.Screening) == procedure.Supplement {
		c.Decide(grant.Completion)
	}
	switch {
	case c.facts.Passed == 0:
		return c.Decide(grant.None)
	case c.facts.Passed < c.facts.Expected:
		return c.Decide(grant.Few)
	}
	return procedure.Keep
}

// selectProjects has the proposals reviewed and the list decided and displayed, again after an upheld objection. It
// reports whether any project is funded.
func (c grantCase) selectProjects() bool {
	for held := true; held; {
		if c.reviewProposals() != procedure.Agree {
			return false
		}
		c.Corrections().StartAfresh() // a list that is decided again is displayed again
		const title = "拟资助名单公示"
		notice := c.facts.Notice(grant.NoticeList)
		notice.Until = c.LastDay(title, grant.Display)
		c.Show(notice, grant.Display, grant.Shown)
		c.AwaitDisplay(grant.NoticeList, title, grant.Display, grant.Shown)
		held = c.Decide(grant.Objections, caserun.AnsweredBy(&c.clerk)) == purchase.Hold
	}
	return c.facts.FundsAny()
}

// reviewProposals has the proposals scored and the funding list drawn up and decided, and returns the decision. After a
// repeated review the list is drawn up again, even if the case was to return straight to the street's head
// (直达本环节).
func (c grantCase) reviewProposals() procedure.Answer {
	stale := false // the list is older than the review
	step := func(s procedure.Stage, outdates bool) caserun.ChainLink {
		return caserun.One(s).Before(func(caserun.Case, bool) { stale = outdates }).
			After(func(caserun.Case, procedure.Answer) { c.reviewed = true })
	}
	decision := caserun.One(grant.Decision).Before(func(c caserun.Case, _ bool) {
		if stale && c.UsesNewPath(gate.NewGrantListAfterReview) {
			stale = false
			c.Decide(grant.Selection)
		}
	})
	return c.Chain(step(grant.Review, true), step(grant.Selection, false), decision)
}

// runProjects starts the execution phase, opens a child case for each funded project, and waits until all have ended.
func (c grantCase) runProjects() {
	c.SetPhase(procedure.Executing, "名单已公布，逐个项目签订协议")
	c.unallocated = c.facts.Budget
	var lanes []func(caserun.Case)
	for i, r := range c.facts.Ranking {
		if r.Fen > 0 {
			c.allocate(i+1, r.Fen)
			child := c.launchProject(i+1, r.Fen, c.clerk)
			lanes = append(lanes, func(lane caserun.Case) { c.onLane(lane).followProject(i+1, r.Fen, child) })
		}
	}
	c.Together(lanes...)
}

// launchProject opens the child case of the project at a place of the ranking, with its funding in fen,
// in the name of by.
func (c grantCase) launchProject(place int, fen int64, by procedure.Actor) *procedure.Child {
	form := c.facts.ProjectForm(c.Filing().Case, place, fen)
	return c.Links().Launch(caserun.Subcase{
		Key:     strconv.Itoa(place),
		Kind:    grant.Project,
		By:      by,
		Segment: grant.Succession.Segment,
		Form:    form,
	})
}

// followProject waits for a project's outcome and counts it. If its organisation declines, the money is offered to the
// next reserve that the budget allows. A project that could not be opened is retried once a user has removed the cause.
func (c grantCase) followProject(place int, fen int64, child *procedure.Child) {
	for {
		by, which := c.clerk, caserun.AboutNth("第 %d 名", place)
		for child != nil && child.Case == "" &&
			c.Decide(grant.Opening, which, caserun.AnsweredBy(&by)) == procedure.Submit {
			child = c.launchProject(place, fen, by)
		}

		o := c.Links().AwaitOutcome(child)
		if o.Asks != purchase.Next {
			if o.State != "" {
				c.funded++
			}
			if o.State == procedure.Completed {
				c.accepted++
			}
			return
		}

		c.unallocated += fen
		if place = c.facts.NextReserve(c.unallocated, c.taken); place == 0 {
			return
		}
		fen = c.facts.Ranking[place-1].Asked
		c.allocate(place, fen) // reserve it during the decision, so that no other lane takes it
		if c.Decide(grant.Succession, caserun.AboutNth("第 %d 名", place)) != procedure.Agree {
			c.unallocated += fen
			return
		}

		c.postNotice(fmt.Sprintf("%s-%d", grant.NoticeNext, place))
		child = c.launchProject(place, fen, c.clerk)
	}
}
