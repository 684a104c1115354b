package polls

import (
	pollactivities "gongzhi/activities/polls"
	"gongzhi/internal/polls"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// If an objection to the result of a vote is upheld, the organiser can refer it to the street (the subdistrict office),
// which either confirms the result or declares the vote void.

// askForRuling has the street decide on an upheld objection, makes the poll final or void, and publishes the decision.
// It returns the street's answer and, if the result stands, what the result's notice says of objection and ruling.
func (c consentCase) askForRuling() (_ procedure.Answer, ruled string) {
	var by procedure.Actor
	for why := ""; ; {
		answer := c.Decide(consent.Ruling, caserun.About(why), caserun.AnsweredBy(&by), requirePollReady(nil))
		var finished pollactivities.Finished
		switch answer {
		case procedure.Keep:
			c.Write("确认结果", pollActivities.FinishRuledPoll, &finished, c.Filing().Case)
		case consent.Annul:
			c.Write("表决作废", pollActivities.VoidPoll, nil, c.Filing().Case)
		default:
			return answer, ""
		}
		if finished.Why == "" {
			c.showRuling(answer, by)
			return answer, finished.Ruled
		}
		why = finished.Why // an objection was registered at the same moment
	}
}

// showRuling publishes a ruling in the name of the street. The district signs if it has decided in the street's place.
func (c consentCase) showRuling(answer procedure.Answer, by procedure.Actor) {
	signed := ""
	for _, street := range c.Seats().Holders(consent.Ruling.Seat, "") {
		if street.Unit == by.Unit {
			signed = street.UnitName
		}
	}
	span, basis := c.facts.ResultDisplay()
	c.Show(c.facts.RulingNotice(answer, signed, c.LastDay("结果公示", span)), span, basis)
}

// closeAsVoid closes the case of a vote that the street has declared void.
func (c consentCase) closeAsVoid() (procedure.Outcome, error) {
	c.Links().ReportVote(procedure.VoteResult{Void: true})
	if c.facts.Has(polls.WitnessSendsCountBack) {
		return c.closeOnUpheldObjection()
	}
	return c.Close(consent.VoidState, "经街道认定，表决无效。同一方案可以重新表决")
}
