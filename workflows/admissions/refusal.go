package admissions

import (
	"slices"

	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// Refusal is the workflow in which a community refuses work that was handed down without approval. The community gets
// a receipt that is valid at once. The unit that handed the work down stops or objects, and the office rules on an
// objection.
func Refusal(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	var facts refusal.Facts
	describe := func() caserun.Facts {
		return caserun.Facts{Title: facts.Title, Communities: []string{facts.Community}}
	}
	c, err := caserun.Open(ctx, refusal.Procedure(), filing, &facts, describe)
	if err != nil {
		return procedure.Outcome{}, err
	}

	c.Record(procedure.ReceiptIssued, filing.Initiator, procedure.Issued{Receipt: filing.Case, Text: facts.Receipt})
	r := refusalCase{Case: c, facts: &facts}
	if facts.Has(refusal.OnlyAcknowledged) {
		return c.CloseWith(r.collectAcknowledgements())
	}

	c.EarlyEnd().SetWithdrawalResult(procedure.RefusalWithdrawn)
	for _, seat := range []procedure.Seat{refusal.Office, refusal.Supervisors} {
		c.CopyTo("社区已拒绝该项工作，回执即时生效", seat, "")
	}
	c.OnCorrection(func(lane caserun.Case, made procedure.Correction) {
		if slices.Contains(made.Fields, "department") {
			lane.Corrections().ExplainReplacement(refusal.Response)
		}
	})
	for {
		// A correction may name another unit, which is then heard from the beginning.
		unit := facts.Department
		isReplaced := func() bool { return facts.Department != unit }
		outcome := r.hearAssigner(isReplaced)
		if c.IsOver() || !isReplaced() {
			return c.CloseWith(outcome)
		}
	}
}

// refusalCase is a running refusal with its current facts.
type refusalCase struct {
	caserun.Case
	facts *refusal.Facts
}

func refusalStands(result string) procedure.Outcome {
	return procedure.Outcome{State: procedure.Completed, Result: result}
}

// hearAssigner asks the unit that handed the work down, and has the office rule on its objection. It stops early once
// isReplaced is true.
func (c refusalCase) hearAssigner(isReplaced func() bool) procedure.Outcome {
	switch answer := c.awaitResponse(isReplaced); {
	case c.IsOver() || isReplaced():
		return procedure.Outcome{}
	case answer == refusal.Dispute:
		return c.rule(isReplaced)
	case answer == refusal.Stop:
		return refusalStands("拒绝有效，布置单位已停止布置")
	}

	const recourse = "仍有异议的，可向准入办反映"
	c.copyToAssigner("异议期已结束，该拒绝有效，请停止布置。" + recourse + "，由其决定是否撤销拒绝")
	return refusalStands("拒绝有效，布置单位未在期限内提出异议；" + recourse)
}

// awaitResponse keeps the task of the unit that handed the work down open for the period of objections. The case waits
// for that period and not for the unit, so silence is no delay. If the task has reached nobody by then, it stays open
// until somebody has answered.
func (c refusalCase) awaitResponse(isReplaced func() bool) (answer procedure.Answer) {
	stage, span := refusal.Response, refusal.ObjectionPeriod
	period := c.StartClock(stage.OptionalDuring, "异议期", span, stage.Basis)
	if period == nil {
		return procedure.NoAnswer
	}

	var round *caserun.Round
	isEnded := false
	hasEnded := func() bool { return isEnded || isReplaced() }
	c.Together(
		func(lane caserun.Case) {
			lane.Deadlines().AwaitAnswerPeriod(period, hasEnded)
			if hasEnded() || !lane.AwaitsUnreached(round) {
				isEnded = true
				c.ReplyAfterRoundsClose()
			}
		},
		func(lane caserun.Case) {
			// The task names the last day, so it is given anew if a suspension moves that day.
			for asks := true; asks; {
				day := period.Deadline().Day
				hasMoved := func() bool { return period.Deadline().Day != day }
				answer = lane.Decide(stage, c.askAssigner(), caserun.For(c.facts.Department), caserun.Tracking(&round),
					caserun.About("如有异议，请于"+day.Long()+"前提出"),
					caserun.Until(func() bool { return hasEnded() || hasMoved() }), caserun.WithCloseReason("异议期已结束"))
				asks = answer == procedure.NoAnswer && hasMoved() && !hasEnded() && !c.IsOver()
			}
			isEnded = true
		},
	)
	return answer
}

// askAssigner gives a stage to the post that answers for the unit that handed the work down.
func (c refusalCase) askAssigner() caserun.Option {
	if c.facts.IsByStreet && (c.facts.Has(refusal.OnlyAcknowledged) || !c.UsesNewPath(gate.StreetIsAskedLikeOthers)) {
		return caserun.Edited(formerStreetStage)
	}
	return caserun.Edited(c.facts.ForAssigner)
}

// rule has the office decide on the objection, and tells those concerned of both.
func (c refusalCase) rule(isReplaced func() bool) procedure.Outcome {
	const objected = "布置单位对该拒绝提出异议，已交准入办处理。处理期间拒绝仍然有效"
	c.CopyTo(objected, refusal.Director, "")
	if !c.facts.IsByStreet {
		c.CopyTo(objected, refusal.Street, "")
	}

	var by procedure.Actor
	answer := c.Decide(refusal.Ruling, caserun.AnsweredBy(&by),
		caserun.Until(isReplaced), caserun.WithCloseReason(caserun.WhyReplaced))
	if answer == procedure.NoAnswer {
		return procedure.Outcome{}
	}

	office := c.nameUnitOf(by)
	if answer == refusal.Uphold {
		c.tellOfRuling(office + "维持该拒绝，布置单位应停止布置")
		return refusalStands("拒绝有效，" + office + "未采纳布置单位的异议")
	}

	overruled := procedure.Overruled{Receipt: c.Filing().Case, Office: office, Stage: refusal.Ruling.Name}
	c.Record(procedure.ReceiptSetAside, by, overruled)
	c.tellOfRuling(overruled.Announcement())
	c.CopyTo(overruled.Announcement(), refusal.Supervisors, "")
	return overruled.Outcome(c.Now())
}

// nameUnitOf returns the name of the unit in which somebody has acted. It is not the office's if that was recused.
func (c refusalCase) nameUnitOf(by procedure.Actor) string {
	seat := procedure.Seat{Role: refusal.Office.Role, Where: procedure.AtTarget}
	if holders := c.Seats().Holders(seat, by.Unit); len(holders) > 0 {
		return holders[0].UnitName
	}
	return seat.Role.Title()
}

func (c refusalCase) copyToAssigner(why string) {
	c.CopyTo(why, c.facts.ForAssigner(refusal.Response).Seat, c.facts.Department)
}

// tellOfRuling sends a copy to the unit that has objected, and to the street. The director is told as the applicant.
func (c refusalCase) tellOfRuling(ruling string) {
	c.copyToAssigner(ruling)
	if !c.facts.IsByStreet {
		c.CopyTo(ruling, refusal.Street, "")
	}
}
