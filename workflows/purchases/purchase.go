package purchases

import (
	"fmt"
	"slices"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// The results of a purchase that the buyer ends, by an answer or by a withdrawal.
const (
	givenUp             = "街道不再采购"
	givenUpAfterFailure = "采购未成交，街道不再采购"
	notRenewed          = "街道不再续签"
)

// Purchase is the workflow of the purchase of a service, from the need to the archive.
func Purchase(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	c, err := openPurchaseCase(ctx, filing)
	if err != nil {
		return procedure.Outcome{}, err
	}
	if c.facts.Renewal {
		return c.runRenewal()
	}

	// Opinions on the need are heard, the purchase is reviewed, and suppliers are invited. The purchase goes on unless
	// the review's answer is a refusal, which closes it at the start of the loop below.
	review := procedure.NoAnswer
	if c.facts.Lot > 0 { // Lot is the number of this case among the lots of a divided purchase
		c.beginAsLot() // it was reviewed as a part of the whole purchase
		c.inviteAfter(review)
	} else {
		c.Repeatable(func() {
			c.intentDay = calendar.Date{} // a pass after a correction must not count from an earlier pass's intention
			c.consultOnNeed()
			review = c.reviewPurchase()
			c.inviteAfter(review)
		})
	}

	// Offers are opened and evaluated, and the contract is awarded, signed and performed. A failed tender is repeated.
	for !c.IsOver() {
		if endsPurchase(review) {
			return c.closeAfterReview(review)
		}
		answer := c.runTender()
		if answer == purchase.Awarded {
			break
		}
		if answer == procedure.Abandon {
			return c.Close(procedure.Rejected, givenUpAfterFailure)
		}
		// A review has lapsed if the buyer has since changed what it approved.
		review = c.repeatLapsedReviews()
		c.inviteAfter(review)
	}

	if c.facts.Lots > 0 { // Lots is the number of lots into which this purchase is divided
		return c.runLots() // each lot has its own tender, as a case of its own
	}
	return c.archiveAndClose()
}

// purchaseCase is a purchase. Each lane has its own copy, and all copies share what the pointers point to.
type purchaseCase struct {
	caserun.Case
	facts *purchase.Facts
	*purchaseProgress
}

// purchaseProgress is how far a purchase has come, which decides what a challenge (质疑) or a complaint (投诉) can
// change.
type purchaseProgress struct {
	intentDay       calendar.Date   // the day on which the intention was published
	lapsed          []string        // the stages whose answers repeatLapsedReviews asks for again
	place           int             // the place of the current candidate in the ranking, from 1
	signing         bool            // the result is known: a 质疑 can hold it from here on
	serving         bool            // the service has begun: a remedy leads to compensation, and nothing is undone
	hasContract     bool            // a contract is signed, and no ruling has cancelled it
	holds           purchases.Holds // those of signed contracts
	appliedRemedies map[string]bool // by case number
	// depositHeld is set while the deposit of a cancelled contract's supplier has not been returned.
	depositHeld bool
	// depositsDue is set while deposits of this round are held and no task has been opened for their return.
	depositsDue bool
	publisher   procedure.Actor // the user who answered the invitation stage of this tender

	isReported           bool // this round was entered from an agency's report
	isRoundPublic        bool // the invitation is published, and the round's failure is not
	isReturningDeposits  bool // the task to return the deposits of a failed round is open
	hasReportedCollusion bool // in this round

	depositsRound *caserun.Round // the last one that has asked for the deposits of a failed tender

	realDays
	placedDays
	formerProgress
}

// openPurchaseCase opens the case of a filing, and registers what can happen beside its steps: an early end,
// amendments, corrections and remedies.
func openPurchaseCase(ctx workflow.Context, filing procedure.Filing) (purchaseCase, error) {
	var facts purchase.Facts
	describe := func() caserun.Facts { return caserun.Facts{Title: facts.Title, Communities: facts.Communities} }
	opened, err := caserun.Open(ctx, purchase.Procedure(), filing, &facts, describe)
	if err != nil {
		return purchaseCase{}, err
	}

	progress := &purchaseProgress{appliedRemedies: map[string]bool{}}
	c := purchaseCase{Case: opened, facts: &facts, purchaseProgress: progress}
	c.Seats().Entrust(c.agentFor)
	c.EarlyEnd().SetWithdrawalResult(givenUp)
	c.EarlyEnd().SetHandler(func(lane caserun.Case, end procedure.Outcome) { c.onLane(lane).followEarlyEnd(end) })
	c.watchAmendments()
	c.OnCorrection(func(lane caserun.Case, made procedure.Correction) { c.onLane(lane).followCorrection(made) })
	c.OnPlacement(func(lane caserun.Case, placed procedure.Placed) { c.onLane(lane).followPlacement(placed) })
	c.Links().Listen() // 质疑 and 投诉 are cases of their own
	return c, nil
}

// onLane returns the same purchase for use on another lane.
func (c purchaseCase) onLane(lane caserun.Case) purchaseCase {
	c.Case = lane
	return c
}

// watchAmendments registers what follows from each amendment of a purchase.
func (c purchaseCase) watchAmendments() {
	post := func(notice string) func(caserun.Case) {
		return func(lane caserun.Case) { c.onLane(lane).postNotice(notice) }
	}

	c.OnAmendment(purchase.FinalCall, func(lane caserun.Case) { c.onLane(lane).awaitFinalPrices() })
	c.OnAmendment(purchase.ContractChange, post(purchase.NoticeContractChange))
	if !c.facts.Has(purchase.TerminationNoticeApart) {
		c.OnAmendment(purchase.Termination, post(purchase.NoticeTerminated))
	}
	c.registerRestatementNotices()
}

// followEarlyEnd has the withdrawal of a public tender announced, reports the cancellation, and reminds the buyer of
// the deposits.
func (c purchaseCase) followEarlyEnd(end procedure.Outcome) {
	if end.State == procedure.Withdrawn && c.isRoundPublic { // a signing that was annulled has removed the notice
		c.EarlyEnd().SetNotice(new(c.facts.Notice(purchase.NoticeVoid)))
	}
	c.reportCancellation()
	c.remindOfDeposits() // last, because the buyer sees only the latest copy
}

// endsPurchase reports whether the answer of the reviews ends the purchase before its tender.
func endsPurchase(review procedure.Answer) bool {
	return review == procedure.Refuse || review == procedure.Abandon
}

// closeAfterReview closes a purchase whose funding was refused, or that the buyer has given up during its reviews.
func (c purchaseCase) closeAfterReview(review procedure.Answer) (procedure.Outcome, error) {
	if review == procedure.Refuse {
		return c.Close(procedure.Rejected, "未列入预算，不得采购")
	}
	return c.Close(procedure.Withdrawn, givenUp)
}

// consultOnNeed publishes the notice that asks for opinions on the need (需求征求意见). It waits for the end of the
// display, and for the stage that collects opinions meanwhile. A purchase that began on paper only publishes when that
// was done.
func (c purchaseCase) consultOnNeed() {
	if c.facts.OnPaper {
		c.Post(c.facts.Notice(purchase.NoticeNeed))
		return
	}

	const title = "需求征求意见"
	span := procedure.Span{Figure: "opinions", Unit: calendar.Day}
	notice := c.facts.Notice(purchase.NoticeNeed)
	notice.Until = c.LastDay(title, span)
	c.Show(notice, span, purchase.Hearing)
	c.Together(
		func(c caserun.Case) { c.AwaitDisplay(purchase.NoticeNeed, title, span, purchase.Hearing) },
		func(c caserun.Case) { c.Decide(purchase.Voices) })
}

// reviewPurchase runs the chain of reviews before the tender: need, funding, counsel and the review group. A reviewer
// can return the case. It returns the chain's answer.
func (c purchaseCase) reviewPurchase() procedure.Answer {
	steps := append([]caserun.ChainLink{c.approval(purchase.Need), c.approval(purchase.Funding)}, c.reviews()...)
	if c.facts.Has(purchase.IntentByTask) {
		steps = c.withFormerIntentTask(steps)
	}
	return c.runReviews(steps)
}

// runReviews runs a chain that ends with the review group, and returns its answer.
func (c purchaseCase) runReviews(steps []caserun.ChainLink) procedure.Answer {
	answer := c.Chain(steps...)
	c.noteFormerScoring()
	return answer
}

// reviews returns the steps of the counsel and of the review group.
func (c purchaseCase) reviews() []caserun.ChainLink {
	return slicex.Map(purchase.ReviewStages(c.facts), c.approval)
}

// repeatLapsedReviews asks again for the reviews whose content the last answer has rewritten, if any, and
// returns the chain's answer. A reviewer can return the case to the need. A correction of that answer can make
// the reviews needless.
func (c purchaseCase) repeatLapsedReviews() (answer procedure.Answer) {
	c.lapsed = c.facts.Lapse.Stages()
	if len(c.lapsed) == 0 {
		return procedure.NoAnswer
	}
	c.Repeatable(func() {
		answer = procedure.NoAnswer
		if len(c.lapsed) > 0 {
			answer = c.runReviews(
				append([]caserun.ChainLink{c.ifLapsed(purchase.Need), c.ifLapsed(purchase.Funding)}, c.reviews()...),
			)
		}
	})
	c.facts.Lapse = purchase.Lapse{}
	return answer
}

// ifLapsed returns the chain link of a single stage. If the stage's answer is still valid (it is not in c.lapsed), the
// stage is asked only when a later link returns the case to it.
func (c purchaseCase) ifLapsed(stage procedure.Stage) caserun.ChainLink {
	if slices.Contains(c.lapsed, stage.Name) {
		return c.approval(stage)
	}
	return c.approval(stage).OnlyAfterReturn()
}

// inviteAfter begins a tender with its invitation, unless the answer of the reviews has ended the purchase.
func (c purchaseCase) inviteAfter(review procedure.Answer) {
	if c.IsOver() || endsPurchase(review) {
		return
	}
	c.signing = false
	if c.pendingRuling() != nil && c.UsesNewPath(gate.RulingBetweenRounds) { // it was about the round that has ended
		c.takeRulings()
	}
	c.publisher, c.isReported = procedure.Actor{}, false
	c.soleShownOn = calendar.Date{}
	c.runInvitationStage()
}

// runTender runs one tender from its answered invitation to the end of the service, and returns purchase.Awarded if it
// succeeded. For a purchase with lots it returns that at once. After a failure it returns the buyer's answer on how to
// go on. It returns NoAnswer if the invitation's form has changed what was reviewed, so that the reviews must be
// repeated.
func (c purchaseCase) runTender() (answer procedure.Answer) {
	if c.publisher.User != "" && c.facts.Lapse.Reviews {
		return procedure.NoAnswer
	}
	if c.facts.Lots > 0 && c.publisher.User != "" {
		c.takeRulings()
		return purchase.Awarded
	}

	offered := c.facts.Lots == 0 && (c.isReported || c.awaitOffers())
	repeated := false
	c.Repeatable(func() {
		if repeated {
			c.resumeTender()
		}
		repeated = true
		answer = c.concludeTender(offered)
	})
	return answer
}

// concludeTender runs a tender from the opening of the offers on, and returns the same answers as runTender. If offered
// is false, it only handles the tender's failure. After a correction, the opening and the evaluation are reused and the
// rest is done again.
func (c purchaseCase) concludeTender(offered bool) procedure.Answer {
	ranked := offered && c.openAndEvaluateOffers()
	if !c.IsOver() && (!ranked || !c.Corrections().IsCatchingUp()) { // a new evaluation begins with its first candidate
		c.place = 1
	}
	c.Corrections().StartAfresh()

	if ranked {
		c.copyFormerScoring()
		c.reportCollusion()
	}
	signed := ranked && c.awardInOrder()
	c.takeRulings() // the end of this round satisfies any pending ruling
	if signed {
		return purchase.Awarded
	}

	c.postNotice(purchase.NoticeVoid)
	return c.askAfterFailedTender()
}

// openAndEvaluateOffers has the offers opened and, if there are enough, evaluated. It reports whether they are ranked.
func (c purchaseCase) openAndEvaluateOffers() bool {
	if c.isReported {
		return c.recordReportedOffers()
	}

	day := calendar.Later(c.facts.Open, c.Deadlines().ReachedDay())
	opening := c.decideUnlessOverruled(purchase.Opening, caserun.DueOn(day))
	if opening == procedure.NoAnswer || !c.facts.Enough {
		return false
	}
	return c.decideUnlessOverruled(purchase.Evaluation) != procedure.NoAnswer
}

// awardInOrder offers the contract to the candidates from c.place on, and reports whether one of them has
// signed and kept it.
func (c purchaseCase) awardInOrder() bool {
	for ; c.place <= c.facts.Ranked && !c.IsOver(); c.place++ {
		answer := c.decideOnCandidate()
		if answer == purchase.Anew {
			return false
		}
		if answer != purchase.Next && c.awardAndSign(c.place) {
			return true
		}
		if c.IsOver() || c.takeRulings() == purchase.Anew {
			return false
		}
	}
	return false
}

// decideOnCandidate asks the street's head whether the candidate at c.place gets the contract. Without an answer the
// order of the evaluation applies. Once a candidate has dropped out, the head may also order a new tender
// (政府采购法实施条例 art. 49).
func (c purchaseCase) decideOnCandidate() procedure.Answer {
	c.AllowWithdrawal() // no result stands
	if c.facts.Has(purchase.AwardFromEntry) {
		return c.askForFormerAward()
	}
	return c.askForAward(caserun.FromLastStep)
}

// askForAward runs the stage of decideOnCandidate with some options.
func (c purchaseCase) askForAward(opts ...caserun.Option) procedure.Answer {
	how := append(c.askingForRealDay(purchase.Award), caserun.AboutNth("第 %d 名候选供应商", c.place))
	how = append(how, opts...)
	if c.place <= 1 || !c.UsesNewPath(gate.NewTenderInsteadOfNextCandidate) {
		how = append(how, caserun.WithoutAnswer(purchase.Anew))
	}

	proposedOn := c.Deadlines().ReachedDay()
	answer := c.decideUnlessOverruled(purchase.Award, how...)
	c.noteEarliestResult(proposedOn, answer)
	return answer
}

// askAfterFailedTender asks the buyer how to go on after a failed tender, and also waits until its deposits
// have been returned.
func (c purchaseCase) askAfterFailedTender() (answer procedure.Answer) {
	c.AllowWithdrawal()
	c.EarlyEnd().SetWithdrawalResult(givenUpAfterFailure)
	due := c.depositsDue || c.depositHeld
	c.depositsDue = false
	if !due || !c.UsesNewPath(gate.DepositsReturnedInEveryRound) {
		return c.Decide(purchase.Again)
	}

	c.depositHeld = false
	c.isReturningDeposits = true
	returnDeposits := func(lane caserun.Case) {
		c.isReturningDeposits = lane.Decide(purchase.Losers, caserun.Tracking(&c.depositsRound)) == procedure.NoAnswer
	}
	askBuyer := func(lane caserun.Case) { answer = lane.Decide(purchase.Again) }
	c.Together(returnDeposits, askBuyer)
	return answer
}

// runInvitationStage asks the buyer to publish the invitation, and stores the user who answers in c.publisher. If the
// answer is Publish, it posts the notice and sets c.depositsDue. Nothing is published if a ruling sends the purchase
// back, or the reviews lapse. A tender that an agency has finished is entered from its report instead.
func (c purchaseCase) runInvitationStage() {
	byReport := c.facts.Finished && c.facts.MayBeReported()
	for !c.IsOver() {
		if byReport && !c.askForReport() {
			return
		}

		was, moves := *c.facts, c.startMoves
		corrected := func() bool {
			return c.facts.Start != was.Start ||
				c.facts.IntentOn != was.IntentOn ||
				c.facts.Urgent != was.Urgent ||
				c.facts.Channel != was.Channel ||
				c.startMoves != moves
		}
		answer := c.askToInvite(corrected)
		if answer == procedure.Publish && !c.facts.Lapse.Reviews {
			c.postNotice(purchase.NoticeStart)
			c.copyFormerScoring()
			c.depositsDue = c.takesDeposits()
		}

		byReport = answer == purchase.ByReport
		isMoot := answer == procedure.NoAnswer && corrected()
		if !byReport && !isMoot {
			return
		}
	}
}

// takesDeposits reports whether the suppliers who answer the invitation pay a deposit.
func (c purchaseCase) takesDeposits() bool {
	return c.facts.Deposit && c.facts.Channel != rules.SoleSource
}

// askToInvite waits until the purchase may begin, and returns the answer to the invitation, or NoAnswer once moot is
// true. An intention that is still unpublished comes first.
func (c purchaseCase) askToInvite(moot func() bool) procedure.Answer {
	if c.facts.NeedsIntent() && c.intentDay.IsZero() {
		c.publishIntent(moot)
	}
	first, basis := c.firstInvitationDay()
	ready := c.Deadlines().ReachedDay()
	c.awaitUnlessOverruled("start", fmt.Sprintf("采购公告的等待期（%d月%d日起可以发布）", first.Month, first.Day),
		first.Start(), basis, moot)

	how := []caserun.Option{
		c.Deadlines().DueSoon(first), caserun.AnsweredBy(&c.publisher), caserun.NotingDay(&c.invitedOn),
		caserun.DatedFrom(c.earliestInvitation(ready, first)),
	}
	if !c.facts.MayBeReported() || c.agentFor(purchase.Invitation) != nil {
		how = append(how, caserun.WithoutAnswer(purchase.ByReport))
	}
	return c.decideUnless(moot, purchase.Invitation, how...)
}

// publishIntent publishes the procurement intention (采购意向) of a purchase that has passed its reviews.
func (c purchaseCase) publishIntent(moot func() bool) {
	if c.facts.Has(purchase.IntentByTask) {
		c.askForFormerIntent(moot)
		return
	}

	c.postNotice(purchase.NoticeIntent)
	c.intentDay = c.Today()
	c.CopyTo("审查已通过，采购意向已公开。请将其发布至政府采购网，并在「文件」中登记发布情况",
		purchase.Invitation.Seat, "")
}

// awaitOffers waits until offers close or a ruling intervenes; meanwhile it publishes changes of the documents and
// passes them to the lots. A sole-source purchase (单一来源) first hears objections; the result is false only if the
// purchase ends there.
func (c purchaseCase) awaitOffers() bool {
	single := c.facts.Channel == rules.SoleSource
	if single && !c.hearObjections() {
		return false
	}
	change := purchase.Change
	if single || c.haveOffersClosedElsewhere() {
		change = procedure.Stage{}
	}

	deadline := func() (calendar.Date, time.Time) { return c.facts.Open, c.facts.Closes() }
	wait := func(lane caserun.Case, end time.Time, moved func() bool) {
		c.onLane(lane).awaitUnlessOverruled("offers", "响应截止", end, purchase.Opening.Basis, moved)
	}
	publishChange := func(lane caserun.Case) {
		c.onLane(lane).postNotice(purchase.NoticeChange)
		c.onLane(lane).copyFormerScoring()
		c.onLane(lane).passToLots(purchase.Change, procedure.Actor{})
	}
	awaitSubmissionDeadline(c.Case, change, deadline, wait, publishChange)
	return true
}

// awaitSubmissionDeadline waits for the deadline for submitting offers or proposals. Meanwhile amendStage, unless it is
// the zero Stage, stays open, and each Publish answer to it may postpone the deadline and is followed by onAmended.
// deadline returns the current last day and its end. wait must block until end, or until moved reports that the
// deadline has changed.
func awaitSubmissionDeadline(c caserun.Case, amendStage procedure.Stage, deadline func() (calendar.Date, time.Time),
	wait func(c caserun.Case, end time.Time, moved func() bool), onAmended func(c caserun.Case),
) {
	lastDay := func() calendar.Date {
		day, _ := deadline()
		return day
	}
	end := func() time.Time {
		_, moment := deadline()
		return moment
	}

	closed := false
	awaitClose := func(lane caserun.Case) {
		for !closed && !c.IsOver() {
			was := end()
			moved := func() bool { return !end().Equal(was) }
			wait(lane, was, moved)
			closed = !moved()
		}
	}
	acceptAmendments := func(lane caserun.Case) {
		if amendStage.Name == "" {
			return
		}
		isClosed := func() bool { return closed }
		for lane.Decide(amendStage, caserun.DueOn(lastDay()), caserun.Until(isClosed)) == procedure.Publish {
			onAmended(lane)
		}
	}
	c.Together(awaitClose, acceptAmendments)
}

// awardAndSign has the award to the supplier at a place of the ranking published, its contract signed and performed,
// and the other suppliers' deposits returned. It reports whether the contract stands. The purchase cannot be withdrawn
// while the published award stands.
func (c purchaseCase) awardAndSign(place int) (signed bool) {
	if !c.announceResult() {
		return false
	}

	if !c.Corrections().IsCatchingUp() { // it is a new result
		c.placedOn, c.resultShownOn = calendar.Date{}, calendar.Date{}
	}
	c.resultEnteredAt = c.Now()
	c.postNotice(fmt.Sprintf("%s-%d", purchase.NoticeResult, place))
	c.MakeIrrevocable() // the supplier has been notified, which binds the street
	c.signing = true
	c.reportCollusion() // a report of an earlier release did not record that fact, but the answer to the notice has
	if c.facts.Lot > 0 {
		c.Links().DemandNow(purchase.Awarded)
	}

	signature := purchase.Signature
	period := c.Deadlines().StartClockFrom(c.Deadlines().MomentOf(c.resultDay()), purchase.SigningClock,
		signature.Title, *signature.Within, signature.Basis, false)
	sign := func(lane caserun.Case) { signed = c.onLane(lane).signAndPerformContract(period) }
	returnDeposits := func(lane caserun.Case) { lane.Decide(purchase.Losers) }

	if c.owesDepositsAtAward(place) {
		c.depositHeld, c.depositsDue = false, false
		c.Together(sign, returnDeposits)
	} else {
		c.Together(sign)
	}
	c.resultEnteredAt = time.Time{}
	return signed
}

// owesDepositsAtAward reports whether the award to the supplier at a place of the ranking makes deposits returnable.
func (c purchaseCase) owesDepositsAtAward(place int) bool {
	if (c.facts.Deposit && place == 1) || c.depositHeld {
		return true
	}
	return c.depositsDue && c.UsesNewPath(gate.DepositsReturnedInEveryRound)
}
