package polls

import (
	"time"

	"gongzhi/internal/procedure/voting"
	"gongzhi/workflows/caserun"
)

// This file has the voting period of votes that began under earlier releases. Gates select these steps, so that their
// histories still replay.

// startUndatedClock is startVotingClock for a vote whose notice names no days: the window counts from now.
func (c consentCase) startUndatedClock(v voteOptions) (*caserun.Clock, time.Time) {
	clock := c.StartClock(voting.VotingClock, "表决期", v.span, v.basis)
	return clock, c.Now()
}

// extendWithoutClock is extendVote before gate.ExtensionOnItsClock: the clock keeps its first deadline.
func (c consentCase) extendWithoutClock(closes time.Time, v voteOptions) time.Time {
	end := c.extendPoll(closes, v)
	c.postExtension(end.Due, v)
	return end.Due
}

// closeWithoutEntry ends holdVote before gate.EntryAfterClose: no paper ballot can be entered afterwards.
func (c consentCase) closeWithoutEntry() (entering bool) {
	c.Write("截止表决", pollActivities.ClosePoll, nil, c.Filing().Case)
	return false
}
