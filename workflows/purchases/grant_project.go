package purchases

import (
	"cmp"
	"fmt"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/grant/project"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// GrantProject is the workflow of one project that has won a grant (see Grant), from its agreement to the final
// settlement.
func GrantProject(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	var facts project.Facts
	describe := func() caserun.Facts { return caserun.Facts{Title: facts.Title, Communities: facts.Communities} }
	base, err := caserun.Open(ctx, project.Procedure(), filing, &facts, describe)
	if err != nil {
		return procedure.Outcome{}, err
	}
	c := projectCase{Case: base, facts: &facts, paid: new(int64)}

	if c.decideAgreement() == purchase.Declined {
		c.Links().DemandAtEnd(purchase.Next)
		return c.Close(procedure.Rejected, "社会组织放弃资助")
	}
	c.SetPhase(procedure.Executing, "协议已签订，项目开始")
	var passed bool
	c.Repeatable(func() {
		*c.paid = 0
		c.payInstalment(project.First, facts.First)
		if passed = c.runMidtermReview(); passed {
			c.payInstalment(project.Second, facts.Second)
			c.runAcceptance()
		}
	})
	back, returned := c.settleAccounts()
	c.Post(facts.Notice())
	result := fmt.Sprintf("支出 %s 元", rules.Yuan(facts.Spent))
	switch {
	case back > 0 && returned:
		result += "，退回结余 " + rules.Yuan(back) + " 元"
	case back > 0:
		result += "，结余 " + rules.Yuan(back) + " 元中无法收回的部分已核销或转追偿"
	}
	if c.isTerminated() {
		return c.Close(procedure.Revoked, "项目提前终止，"+result)
	}
	if !passed {
		return c.Close(procedure.Revoked, "未通过中期评估，项目终止，"+result)
	}
	return c.Close(procedure.Completed, "项目完成，"+result)
}

type projectCase struct {
	caserun.Case
	facts *project.Facts
	paid  *int64 // fen so far
}

// decideAgreement has the agreement signed. It may have been signed on paper before the list of grants was published.
func (c projectCase) decideAgreement() procedure.Answer {
	if !c.UsesNewPath(gate.AgreementPrecedesTask) {
		return c.decideFormerAgreement()
	}
	return c.Decide(project.Agreement, caserun.DatedFrom(earliestPaperDay(c.Case)))
}

// isTerminated reports whether an amendment has ended the project early. The case itself goes on to
// settle the accounts.
func (c projectCase) isTerminated() bool { return c.Amendments(project.Termination) > 0 }

func (c projectCase) decideUnlessTerminated(s procedure.Stage, opts ...caserun.Option) procedure.Answer {
	if c.isTerminated() {
		return procedure.NoAnswer
	}
	return c.Decide(s, append(opts, caserun.Until(c.isTerminated))...)
}

// payInstalment runs the payment stage s, and adds fen to *c.paid if it was paid. It does nothing
// unless fen is positive.
func (c projectCase) payInstalment(s procedure.Stage, fen int64) {
	if fen > 0 && c.decideUnlessTerminated(s, withCashier(c.facts), caserun.Owed) == procedure.Paid {
		*c.paid += fen
	}
}

// awaitUnlessTerminated waits until the given time or the project's termination. what is the wait's code; s gives its
// basis and segment. A project that is entered late does not wait for a time that has passed.
func (c projectCase) awaitUnlessTerminated(what, title string, until time.Time, s procedure.Stage) {
	if !until.After(c.Now()) && c.UsesNewPath(gate.ProjectSkipsPastWaits) {
		c.Deadlines().PassOver(until)
		return
	}

	c.Await(procedure.Waiting{
		What:         what,
		For:          title,
		AwaitedParty: procedure.Time,
		Outside:      true,
		Until:        &until,
		Basis:        s.Basis,
		Segment:      s.Segment,
	}, c.isTerminated)
}

// runMidtermReview checks the project at half time, and again after each correction. It reports whether it passed.
func (c projectCase) runMidtermReview() bool {
	c.awaitUnlessTerminated(project.Midterm.Name, "中期评估日期", c.facts.Mid.Start(), project.Midterm)
	answer := c.decideUnlessTerminated(project.Midterm)
	for answer == procedure.Supplement && c.decideUnlessTerminated(project.Mending) == procedure.Submit {
		answer = c.decideUnlessTerminated(project.Midterm)
	}
	return answer == procedure.Agree
}

// runAcceptance waits for the project's end, then runs the communities' opinion and the acceptance. Refused items are
// reworked or deducted.
func (c projectCase) runAcceptance() {
	c.awaitUnlessTerminated(project.WaitEnd, "项目期满", c.facts.Until.End(), project.Midterm)
	c.decideUnlessTerminated(project.Opinion)
	c.decideUnlessTerminated(project.Acceptance)
	moot := func() bool { return c.isTerminated() || c.facts.Refused == 0 } // a correction may leave nothing to mend
	for !moot() && c.Decide(project.Rework, caserun.Until(moot)) == procedure.Submit {
		c.decideUnlessTerminated(project.Acceptance)
	}
}

// balance returns what is still to be paid after the settlement. It is negative if money must come back.
func (c projectCase) balance() int64 {
	return c.facts.Spent - *cmp.Or(c.facts.Paid, c.paid) // an instalment may have been reduced
}

// settleAccounts runs the settlement, the payment or refund of its balance, and the closing. If an amendment
// (project.Restatement) changes who owes whom, the last two steps are repeated. back is the surplus in fen, and
// returned reports whether all of it has come back.
func (c projectCase) settleAccounts() (back int64, returned bool) {
	c.Decide(project.Settlement)
	balance, turned := c.balance(), false
	c.OnAmendment(project.Restatement, func(lane caserun.Case) {
		if c.balance() != balance && lane.UsesNewPath(gate.SettlementIsRestated) {
			turned = turned || cmp.Compare(c.balance(), 0) != cmp.Compare(balance, 0)
			balance = c.balance()
		}
	})

	untilTurned := caserun.Until(func() bool { return turned })
	for due := []caserun.Option{caserun.Owed}; ; due = dueByContract(c.Case, c.facts.PayBy) {
		turned = false
		if balance > 0 {
			c.Decide(project.Rest, append(due, withCashier(c.facts), untilTurned)...)
		} else if balance < 0 {
			returned = c.Decide(project.Refund,
				append(due, withCashier(c.facts), untilTurned)...) != project.WrittenOff
		}
		if !turned && (c.Decide(project.Closing, untilTurned) != procedure.NoAnswer || !turned) {
			return max(-balance, 0), returned
		}
	}
}
