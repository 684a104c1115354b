package purchases

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/workflows/caserun"
)

// A purchase can be divided into lots (采购包), each with its own contract. The parent case publishes the tender notice
// and its corrections. Each lot is a child case that copies these answers, and goes on from there like any purchase.

// beginAsLot treats the waiting period after the purchase intention as over: the lot's parent has published the
// intention and waited.
func (c purchaseCase) beginAsLot() {
	if purchase.UnderProcurementLaw(c.facts.Channel) {
		c.intentDay = c.Today().AddDays(-int(c.Filing().Figures["intent"]))
	}
}

// isRepeatingParent reports whether this case is a lot whose last answer with a form was copied from its parent by
// Links.RepeatAnswer.
func (c purchaseCase) isRepeatingParent() bool {
	return c.facts.Lot > 0 && purchase.IsRepeated(c.Corrections().AsOf().Command, c.Filing().Parent)
}

// runLots opens the lots of a published purchase. It forwards to them the purchase's corrections until offers close,
// and suppliers' challenges and complaints throughout. The first award of a lot makes the case irrevocable. It closes
// the case when all lots have ended.
func (c purchaseCase) runLots() (procedure.Outcome, error) {
	var opened, closed, awarded bool
	c.Links().OnDemand(purchase.Awarded, func(string) { awarded = true })
	ended := func() bool { return opened && !slices.ContainsFunc(c.Links().Children(), isRunningLot) }

	c.Together(func(lane caserun.Case) {
		c.onLane(lane).passToLots(purchase.Invitation, c.publisher)
		opened = true
		if !ended() {
			c.onLane(lane).awaitOffers()
		}
		closed = true
		lane.Await(procedure.Waiting{
			What:         procedure.WaitChild,
			For:          "各采购包办结",
			AwaitedParty: procedure.Time,
			Outside:      true,
			Segment:      purchase.Opening.Segment,
		}, ended)
	}, func(lane caserun.Case) {
		c.onLane(lane).forwardRemedies(ended)
	}, func(lane caserun.Case) {
		lane.WaitUntil(nil, "采购包成交", func() bool { return awarded || ended() })
		if awarded {
			c.EarlyEnd().SetNotice(nil) // that lot goes on, whatever becomes of this case
			lane.MakeIrrevocable()
			lane.SetPhase(procedure.Executing, "已有采购包成交，各包分别签订合同和履约")
		} else if ended() && !closed { // every lot was withdrawn while offers could still come
			state, result := c.lotsOutcome()
			c.End(procedure.Outcome{State: state, Result: result}, procedure.SystemEngine)
		}
	})

	return c.Close(c.lotsOutcome())
}

// lotsOutcome returns the final state and result of a purchase from the outcomes of its lots.
func (c purchaseCase) lotsOutcome() (procedure.CaseState, string) {
	outcomes := make([]*procedure.Outcome, c.facts.Lots)
	for i := range outcomes {
		if lot := c.findLot(i + 1); lot != nil {
			outcomes[i] = lot.Outcome
		}
	}
	return purchase.LotsOutcome(outcomes)
}

// findLot returns the case of lot n, from 1, or nil.
func (c purchaseCase) findLot(n int) *procedure.Child {
	return c.FindChild(fmt.Sprintf(purchase.LotKey, n))
}

func isRunningLot(child *procedure.Child) bool {
	return child.Kind == purchase.Kind && child.Outcome == nil
}

// passToLots calls passToLot for every lot, so that each gets this case's last answer as its own answer to stage, in
// the name of by. If some lots refuse the answer, the buyer is asked to retry or to skip them.
func (c purchaseCase) passToLots(stage procedure.Stage, by procedure.Actor) {
	var left []int
	for n := 1; n <= c.facts.Lots; n++ {
		left = append(left, n)
	}
	for {
		var reasons []string
		left = slices.DeleteFunc(left, func(n int) bool {
			why := c.passToLot(n, stage, by)
			if why != "" {
				reasons = append(reasons, fmt.Sprintf("第 %d 包未收到：%s", n, procedure.FullStop(why)))
			}
			return why == ""
		})
		if len(left) == 0 ||
			c.Decide(
				purchase.Retry, caserun.About(strings.Join(reasons, "")), caserun.AnsweredBy(&by),
			) != procedure.Submit {
			return
		}
	}
}

// passToLot submits this case's last answer to the stage of lot n, and returns why that was refused, or "". It skips a
// lot that is missing or has ended. For the invitation stage it opens the lot's case first.
func (c purchaseCase) passToLot(n int, stage procedure.Stage, by procedure.Actor) (refused string) {
	lot := c.findLot(n)
	if stage.Name == purchase.Invitation.Name {
		lot = c.Links().Launch(caserun.Subcase{
			Key:  fmt.Sprintf(purchase.LotKey, n),
			Kind: purchase.Kind,
			By:   c.childApplicant(by),
			Ends: true,
		})
	}

	switch {
	case lot == nil || lot.Outcome != nil:
		return ""
	case lot.Case == "":
		return lot.Refused
	}

	return c.Links().RepeatAnswer(lot, stage, by)
}

// childApplicant returns in whose name a child is filed: answerer if it has the applicant's role and is no deputy,
// else the applicant.
func (c purchaseCase) childApplicant(answerer procedure.Actor) procedure.Actor {
	if answerer.Role == c.Filing().Initiator.Role && answerer.For == "" {
		return answerer
	}
	return c.Filing().Initiator
}

// forwardRemedies tells every running lot when a challenge (质疑) or complaint (投诉) about the purchase is filed,
// changes its hold, or ends. It runs until ended is true.
func (c purchaseCase) forwardRemedies(ended func() bool) {
	type state struct{ holds, ended bool }
	told := map[[2]string]state{}
	next := func() (lot, remedy *procedure.Child) {
		for _, lot := range c.Links().Children() {
			for _, remedy := range c.Links().Children() {
				was, known := told[[2]string{lot.Case, remedy.Case}]
				changed := (known && was != state{remedy.Holds, remedy.Outcome != nil}) ||
					(!known && remedy.Outcome == nil)
				if isRunningLot(lot) && (remedy.Kind == purchase.Challenge || remedy.Kind == purchase.Complaint) &&
					changed {
					return lot, remedy
				}
			}
		}
		return nil, nil
	}

	for !c.IsOver() && !ended() {
		lot, remedy := next()
		if lot == nil {
			c.WaitUntil(nil, "质疑、投诉", func() bool { lot, _ := next(); return lot != nil || ended() })
			continue
		}
		told[[2]string{lot.Case, remedy.Case}] = state{remedy.Holds, remedy.Outcome != nil}
		news := procedure.FamilyNews{
			Case:  remedy.Case,
			Joins: &procedure.Joining{Child: *remedy, By: procedure.SystemEngine},
		}
		if remedy.Outcome != nil {
			news = procedure.FamilyNews{Case: remedy.Case, Outcome: *remedy.Outcome}
		}
		c.Links().Notify(lot.Case, news)
	}
}
