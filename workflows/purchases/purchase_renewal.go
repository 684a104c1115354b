package purchases

import (
	"fmt"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// A service contract can be renewed (续签) if the tender notice said so. This file asks the buyer whether to renew, and
// starts the renewal as a child case.

// serveAndOfferRenewal runs acceptAndPayParts, in parallel with offerRenewal if the notice announced a renewal (续签).
func (c purchaseCase) serveAndOfferRenewal() {
	if c.facts.RenewsAfter.IsZero() {
		c.acceptAndPayParts()
		return
	}
	served := false
	c.Together(func(lane caserun.Case) {
		c.onLane(lane).acceptAndPayParts()
		served = true
	}, func(lane caserun.Case) { c.onLane(lane).offerRenewal(func() bool { return served }) })
}

// offerRenewal asks before the year ends whether to renew, and opens the renewal's case. It asks again if that cannot
// be opened, or is withdrawn before served reports the end of this year's service. Terminating this contract ends the
// task and an unsigned renewal.
func (c purchaseCase) offerRenewal(served func() bool) {
	for last := (calendar.Date{}); last != c.facts.RenewsAfter; { // a correction may move the end of the year
		last = c.facts.RenewsAfter
		from := last.AddDays(-int(c.Filing().Figures["renewal_lead"])).Start()
		if !from.After(c.Now()) {
			break
		}
		c.Await(procedure.Waiting{
			What:         purchase.WaitRenewal,
			For:          "续签考核开始",
			AwaitedParty: procedure.Time,
			Outside:      true,
			Until:        &from,
			Basis:        purchase.Appraisal.Basis,
			Segment:      purchase.Appraisal.Segment,
		}, func() bool { return c.isTerminated() || last != c.facts.RenewsAfter })
	}
	subject := ""
	for attempt := 1; !c.isTerminated() && !c.facts.RenewsAfter.IsZero(); attempt++ {
		var by procedure.Actor
		if c.Decide(
			purchase.Appraisal, caserun.About(subject), caserun.Until(c.isTerminated), caserun.AnsweredBy(&by),
		) != procedure.Agree {
			return
		}

		next := c.Links().Launch(caserun.Subcase{
			Key:  fmt.Sprintf(purchase.RenewalKey, attempt),
			Kind: purchase.Kind,
			By:   c.childApplicant(by),
			Ends: true,
		})
		if next == nil {
			return
		}
		if next.Case == "" {
			subject = "续签办件未能发起：" + next.Refused
			continue
		}

		c.WaitUntil(nil, "续签", func() bool { return next.Outcome != nil || served() || c.isTerminated() })
		if next.Outcome == nil && c.isTerminated() {
			c.Links().Notify(next.Case, procedure.FamilyNews{
				Case:    c.Filing().Case,
				Outcome: procedure.Outcome{State: procedure.Revoked, Asks: purchase.Declined},
			})
		}

		if next.Outcome == nil || next.Outcome.State != procedure.Withdrawn {
			return
		}
		subject = next.Case + " 已撤销"
	}
}

// runRenewal runs and closes the case of a renewal (续签): terms, funding, signing and performance, without a tender.
// The case ends early if the previous year's contract is terminated before this one is signed.
func (c purchaseCase) runRenewal() (procedure.Outcome, error) {
	c.EarlyEnd().SetWithdrawalResult(notRenewed)
	c.Links().OnDemand(purchase.Declined, func(previous string) {
		if !c.IsIrrevocable() {
			c.End(procedure.Outcome{
				State:  procedure.Terminated,
				Result: "上一年度的合同（" + previous + "）已提前解除，不再续签",
			}, procedure.SystemEngine)
		}
	})

	switch c.Chain(c.renewalTerms(), c.renewalApproval(purchase.RenewalFunding)) {
	case procedure.Refuse:
		return c.Close(procedure.Rejected, "未列入预算，不得续签")
	case procedure.Abandon:
		return c.Close(procedure.Rejected, notRenewed)
	}

	if c.Decide(
		purchase.Signature,
		caserun.DatedFrom(c.earliestRenewalDay()),
		caserun.Edited(purchase.RenewalSignature),
		caserun.DueOn(c.LaterOfTodayAnd(c.facts.From.AddDays(-1))),
	) != procedure.Submit {
		return c.Close(procedure.Rejected, "续签的合同未能签订")
	}

	c.MakeIrrevocable()
	c.signing = true
	c.performContract() // no remedy cancels a renewal
	return c.archiveAndClose()
}

// renewalTerms returns the link of the stage in which the buyer states a renewal's terms and budget.
func (c purchaseCase) renewalTerms() caserun.ChainLink {
	if !c.UsesNewPath(gate.RenewalAwaitsItsBudget) {
		return c.formerRenewalTerms()
	}
	return c.renewalApproval(purchase.RenewalTerms)
}

// earliestRenewalDay returns the first day that a renewal's signing may name: any day of the year before its service.
func (c purchaseCase) earliestRenewalDay() calendar.Date {
	if !c.UsesNewPath(gate.RenewalTakesItsTrueDay) {
		return formerDayOfTask()
	}
	return c.facts.From.AddMonths(-12)
}

// renewalApproval returns the link of a stage before a renewal's signing. It may have been done on paper at any time in
// the year before the service, or since.
func (c purchaseCase) renewalApproval(stage procedure.Stage, opts ...caserun.Option) caserun.ChainLink {
	return caserun.One(stage, append(opts, caserun.DatedFrom(c.facts.From.AddMonths(-12)),
		caserun.Worded(stage.Does+"；已在纸面办理的，请填写「实际办理日期」"))...)
}
