package polls

import (
	"context"
	"slices"

	"gongzhi/features/polls/ballot"
)

func (p *fakePoll) DisputePoll(context.Context, ballot.Dispute) error { return p.tell("dispute") }

// HasPaperBallots says that every scripted vote is held on the web alone.
func (*fakePoll) HasPaperBallots(context.Context, string) (bool, error) { return false, nil }

// HasResultObjections knows of no objection but the witness's.
func (p *fakePoll) HasResultObjections(context.Context, string) (bool, error) {
	return slices.Contains(p.told, "dispute"), nil
}
