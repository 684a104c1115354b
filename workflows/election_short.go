package workflows

import (
	"gongzhi/features/elections/electorate"
	"gongzhi/procedure/election"
)

// awaitUnchallengedRoll reports whether an election of ShortVersion needs no task for objections to its roll. If none is recorded when
// their period ends, it waits for the last day for answering them and looks again, because one may be typed late.
func (c electionCase) awaitUnchallengedRoll(outdated func() bool) bool {
	if !c.matter.IsShort() || !c.isRollUnchallenged() {
		return false
	}
	c.awaitMomentOr(election.WaitRollAnswers, "处理对选民名单的申诉", c.matter.Due(election.Objections.Name).End(), election.Objections.Basis, outdated)
	return outdated() || c.isOver() || c.isRollUnchallenged()
}

func (c electionCase) isRollUnchallenged() (unchallenged bool) {
	if c.isOver() {
		return false
	}
	at := electorate.Place{District: c.filing.District, Community: c.matter.Community, Day: c.matter.Day.String()}
	c.fail(readActivity(c.ctx, "核对有没有申诉", electorateActivities.IsElectorateUnchallenged, &unchallenged,
		c.filing.Case, at, c.roll.published, c.matter.Voters))
	return unchallenged
}
