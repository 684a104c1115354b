package polls

import (
	"gongzhi/features/polls/ballot"
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
	"gongzhi/procedure/consent/polling"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// settleResult counts the ballots, has a witness confirm the count, displays it as the provisional result
// (初步统计结果), and has objections answered. It then publishes and returns the final result, unless the street office
// voids the vote. The count is checked again if the witness or the organiser asks for that. counted, unless nil,
// replaces the first count.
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
		if c.Decide(consent.Witnessing, caserun.About(t.Marks)) != procedure.Agree {
			continue
		}

		c.addWitnessCalls(&t)
		span, basis := c.facts.Opinions()
		c.Show(c.facts.ProvisionalResultNotice(t.ForNotice(), c.LastDay("异议期", span)), span, basis)
		c.AwaitDisplay("opinions", "异议期", span, basis)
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
	c.askOrganiser(consent.Count, caserun.About(subject))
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
		answer := c.askOrganiser(consent.Settle, caserun.About(why), c.requirePollReadyIfNew(gate.ResultIsChecked, nil))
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
