package polls

import (
	"slices"

	"gongzhi/internal/polls/ballot"
)

// This file decides what the public page of a vote says about how to vote.

// TakesBallots reports whether a ballot that is cast now is accepted here.
func (p noticePage) TakesBallots() bool {
	isPaused := slices.ContainsFunc(p.Poll.Gaps, func(g GapView) bool { return g.Decided == nil })
	isInTime := p.Poll.Closes != nil && p.Poll.Now.Before(*p.Poll.Closes)
	return p.IsHeldHere() && p.Poll.State == ballot.Open && isInTime && !isPaused
}

// AwaitsBallots reports whether voting here is yet to begin, on days that are announced and still hold.
func (p noticePage) AwaitsBallots() bool {
	hasDays := p.Poll.Opens != nil && p.Poll.Closes != nil && p.Poll.Postponed == ""
	return p.IsHeldHere() && p.Poll.State == ballot.Preparing && hasDays
}

// OtherPlatform returns the official platform on which the vote is held, as long as it has no result.
func (p noticePage) OtherPlatform() string {
	if p.Poll.State != ballot.Preparing && p.Poll.State != ballot.Open {
		return ""
	}
	return p.Poll.platform
}
