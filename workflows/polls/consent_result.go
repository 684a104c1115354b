package polls

import (
	pollactivities "gongzhi/activities/polls"
	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// settleResult has a witness check the count, displays it as the provisional result (初步统计结果), and has objections
// answered. It then publishes and returns the final result, unless the street office voids the vote. counted is nil if
// the ballots have not been counted yet.
func (c consentCase) settleResult(counted *ballot.Tally) (t ballot.Tally, isVoid bool) {
	if c.mayCountAgain() {
		return c.settleWithRecounts(counted)
	}

	if counted == nil {
		counted = c.countAndCheck()
	}
	t = *counted

	answer, ruled := c.hearObjections(&t, c.askWitness(t), requirePollReady(nil))
	if answer == consent.Annul {
		return t, true
	}
	c.publishResult(&t, ruled)
	return t, false
}

// countAndCheck counts a poll that takes no more ballots, and has the organiser check the count. While a platform's
// certified result is not complete, it asks for that.
func (c consentCase) countAndCheck() *ballot.Tally {
	t := c.countPoll()
	for t.Why != "" {
		c.askOrganiser(consent.Certify, caserun.About(t.Why), requirePollReady(nil))
		t = c.countPoll()
	}

	c.askOrganiser(consent.Count, c.readDeadlineOption(pollActivities.HasPaperBallots))
	return &t
}

// hearObjections displays a count that the witness has answered, and has the objections to it settled. It returns the
// organiser's answer, or what askForRuling returns if the organiser refers them. ready is the precondition of the
// organiser's task.
func (c consentCase) hearObjections(
	t *ballot.Tally, witnessed procedure.Answer, ready caserun.Option,
) (answer procedure.Answer, ruled string) {
	c.addWitnessCalls(t)
	c.displayProvisionalResult(*t, witnessed)

	answer = c.finalizeResult(ready)
	if answer == consent.Refer {
		return c.askForRuling()
	}
	return answer, ""
}

// publishResult brings the final result t up to date, and publishes it with ruled, the text of askForRuling.
func (c consentCase) publishResult(t *ballot.Tally, ruled string) {
	c.addWitnessCalls(t)
	text := t.ForNotice()
	if ruled != "" {
		text += "\n" + ruled
	}

	span, basis := c.facts.ResultDisplay()
	c.Show(c.facts.ResultNotice(text, c.LastDay("结果公示", span)), span, basis)
}

// askWitness returns the witness's answer on a count. It stores her disagreement as an objection to the result.
func (c consentCase) askWitness(t ballot.Tally) procedure.Answer {
	var by procedure.Actor
	answer := c.Decide(consent.Witnessing, caserun.About(t.Marks), caserun.AnsweredBy(&by))
	if answer == polls.Dispute {
		dispute := pollactivities.Dispute{Number: c.Filing().Case, By: by.Title(), At: c.Now()}
		c.Write("登记监票人的异议", pollActivities.DisputePoll, nil, dispute)
	}
	return answer
}

// displayProvisionalResult publishes a count, and waits until its period for objections has ended. witnessed is the
// witness's answer.
func (c consentCase) displayProvisionalResult(t ballot.Tally, witnessed procedure.Answer) {
	text := t.ForNotice()
	if witnessed == polls.Dispute {
		text += "\n" + consent.DisputedCount + "。"
	}

	span, basis := c.facts.Opinions()
	c.Show(c.facts.ProvisionalResultNotice(text, c.LastDay("异议期", span)), span, basis)
	c.AwaitDisplay("opinions", "异议期", span, basis)
}

// readDeadlineOption returns the option that leaves a stage its deadline only if there is something to decide. hasWork
// is the activity that tells. It is asked once, so work that arrives while the task is open brings no deadline.
func (c consentCase) readDeadlineOption(hasWork any) caserun.Option {
	keepDeadline := caserun.Edited(func(s procedure.Stage) procedure.Stage { return s })
	if c.facts.Has(consent.EmptyTasksAreLate) || c.IsOver() {
		return keepDeadline
	}

	isDue := true
	c.Read("核对待处理事项", hasWork, &isDue, c.Filing().Case)
	if isDue {
		return keepDeadline
	}
	return caserun.Edited(consent.WithNothingToDecide)
}

// addWitnessCalls reads the stored count into t again, because its text says how many web voters the witness has asked
// until now. It does nothing in a vote without that check.
func (c consentCase) addWitnessCalls(t *ballot.Tally) {
	if c.facts.Has(polls.CodeIsEnough) || c.facts.Platform != "" {
		return
	}
	c.Write("读取抽查结果", pollActivities.CountPoll, t, c.Filing().Case)
}

// countPoll runs the activity that counts the poll's ballots. The result's Why is set if they cannot be counted yet.
func (c consentCase) countPoll() (t ballot.Tally) {
	c.Write("计票", pollActivities.CountPoll, &t, c.Filing().Case)
	return t
}

// finalizeResult has objections answered, and returns the organiser's answer. With Submit the result is final.
func (c consentCase) finalizeResult(ready caserun.Option) procedure.Answer {
	for why := ""; ; {
		due := c.readDeadlineOption(pollActivities.HasResultObjections)
		answer := c.askOrganiser(consent.Settle, caserun.About(why), due, ready)
		if answer != procedure.Submit {
			return answer
		}
		var f pollactivities.Finished
		c.Write("确认结果", pollActivities.FinishPoll, &f, c.Filing().Case)
		if why = f.Why; why == "" {
			return answer
		}
	}
}
