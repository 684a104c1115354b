package polls

import (
	"gongzhi/features/polls/ballot"
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
	"gongzhi/procedure/consent/polling"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// settleResult counts the ballots, has a witness check the count, displays it as the provisional result
// (初步统计结果), and has objections answered. It then publishes and returns the final result, unless the street office
// voids the vote. In earlier versions the witness or the organiser can have the count checked again. counted, unless
// nil, replaces the first count.
func (c consentCase) settleResult(counted *ballot.Tally) (t ballot.Tally, isVoid bool) {
	checked := c.UsesNewPath(gate.ResultIsChecked)
	for ; !c.IsOver(); counted = nil {
		if counted != nil {
			t = *counted
		} else {
			t = c.countAndCheck(checked)
		}

		if t.Why != "" { // the certified result is not complete
			c.askOrganiser(consent.Certify, caserun.About(t.Why), c.requirePollReadyIfNew(gate.ResultIsChecked, nil))
			continue
		}
		witnessed := c.askWitness(t)
		if witnessed != procedure.Agree && witnessed != polling.Dispute {
			continue
		}

		c.addWitnessCalls(&t)
		c.displayProvisionalResult(t, witnessed)
		answer := c.finalizeResult()
		if answer == consent.Refer {
			answer = c.askForRuling()
		}

		if answer == consent.Annul {
			return t, true
		}
		if answer == procedure.Submit || answer == procedure.Keep {
			break
		}
	}

	c.addWitnessCalls(&t)
	span, basis := c.facts.ResultDisplay()
	c.Show(c.facts.ResultNotice(t.ForNotice(), c.LastDay("结果公示", span)), span, basis)
	return t, false
}

// askWitness returns the witness's answer on a count. It stores her disagreement as an objection to the result.
func (c consentCase) askWitness(t ballot.Tally) procedure.Answer {
	var by procedure.Actor
	answer := c.Decide(consent.Witnessing, caserun.About(t.Marks), caserun.AnsweredBy(&by))
	if answer == polling.Dispute {
		dispute := ballot.Dispute{Number: c.Filing().Case, By: by.Title(), At: c.Now()}
		c.Write("登记监票人的异议", pollActivities.DisputePoll, nil, dispute)
	}
	return answer
}

// displayProvisionalResult publishes a count, and waits until its period for objections has ended. witnessed is the
// witness's answer.
func (c consentCase) displayProvisionalResult(t ballot.Tally, witnessed procedure.Answer) {
	text := t.ForNotice()
	if witnessed == polling.Dispute {
		text += "\n" + consent.DisputedCount + "。"
	}

	span, basis := c.facts.Opinions()
	c.Show(c.facts.ProvisionalResultNotice(text, c.LastDay("异议期", span)), span, basis)
	c.AwaitDisplay("opinions", "异议期", span, basis)
}

// readDeadlineOption returns the option that leaves a stage its deadline only if there is something to decide. hasWork
// is the activity that tells. It is asked once, so work that arrives while the task is open brings no deadline.
func (c consentCase) readDeadlineOption(hasWork any) caserun.Option {
	isDue := true
	if !c.facts.Has(consent.EmptyTasksAreLate) && !c.IsOver() {
		c.Read("核对待处理事项", hasWork, &isDue, c.Filing().Case)
	}
	if isDue {
		return caserun.Edited(func(s procedure.Stage) procedure.Stage { return s })
	}
	return caserun.Edited(consent.WithNothingToDecide)
}

// addWitnessCalls reads the stored count into t again, because its text says how many web voters the witness has asked
// until now. It does nothing in a vote without that check.
func (c consentCase) addWitnessCalls(t *ballot.Tally) {
	if c.facts.Has(polling.CodeIsEnough) || c.facts.Platform != "" {
		return
	}
	c.Write("读取抽查结果", pollActivities.CountPoll, t, c.Filing().Case)
}

// countAndCheck counts the ballots and, if that succeeds, has the organiser check the count. checked is the result of
// gate.ResultIsChecked, and only selects the task's subject.
func (c consentCase) countAndCheck(checked bool) ballot.Tally {
	t := c.countPoll()
	if t.Why != "" {
		return t
	}
	subject := t.Text
	if checked { // the figures stand above the answers
		subject = t.Outcome()
	}
	c.askOrganiser(consent.Count, caserun.About(subject), c.readDeadlineOption(pollActivities.HasPaperBallots))
	return t
}

// countPoll runs the activity that counts the poll's ballots. The result's Why is set if they cannot be counted yet.
func (c consentCase) countPoll() (t ballot.Tally) {
	c.Write("计票", pollActivities.CountPoll, &t, c.Filing().Case)
	return t
}

// finalizeResult has objections answered, and returns the organiser's answer. With Submit the result is final.
func (c consentCase) finalizeResult() procedure.Answer {
	for why := ""; ; {
		due := c.readDeadlineOption(pollActivities.HasResultObjections)
		ready := c.requirePollReadyIfNew(gate.ResultIsChecked, nil)
		answer := c.askOrganiser(consent.Settle, caserun.About(why), due, ready)
		if answer != procedure.Submit {
			return answer
		}
		var f ballot.Finished
		c.Write("确认结果", pollActivities.FinishPoll, &f, c.Filing().Case)
		if why = f.Why; why == "" {
			return answer
		}
	}
}
