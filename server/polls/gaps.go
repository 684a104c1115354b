package polls

import (
	"context"

	"gongzhi/internal/polls/ballot"
	"gongzhi/server/rest"
)

// A poll's ledger is the append-only log of its ballots. A gap is a range of entries that were signed but are no
// longer in the database. Voting stops when one is found, until somebody decides to resume it.

// GapView is a gap in a vote's ledger, with its description.
type GapView struct {
	ballot.Gap
	Text string `json:"text" doc:"缺少表决记录第 10 至 12 条，共 3 条"`
}

// loadGaps returns the ranges of signed entries that a vote's ledger has lost, as after a database
// restore, oldest first.
func (h *Handlers) loadGaps(ctx context.Context, p ballot.Poll) ([]GapView, error) {
	if p.Gaps == 0 {
		return nil, nil
	}
	gaps, err := h.Store.Gaps(ctx, p.Number)
	views := make([]GapView, len(gaps))
	for i, g := range gaps {
		views[i] = GapView{Gap: g, Text: g.Text()}
	}
	return views, err
}

// Resume lets a vote that was stopped because its ledger has lost entries take ballots again, and records who
// decided it and why.
func (h *Handlers) Resume(ctx context.Context, in *rest.CaseBody[ResumeInput]) (*rest.None, error) {
	m, err := h.loadPoll(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	return nil, h.Store.ResumePoll(ctx, in.Number, in.Body.Reason, m.who.Actor(), h.Clock.Now())
}
