package api

import (
	"context"

	"gongzhi/internal/features/polls/ballot"
	"gongzhi/server/rest"
)

// GapView is a gap in a vote's ledger, with its description.
type GapView struct {
	ballot.Gap
	Text string `json:"text" doc:"缺少表决记录第 10 至 12 条，共 3 条"`
}

// loadGaps returns the gaps in a vote's ledger, oldest first. It usually needs no query.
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

// Resume accepts the gap in a held vote's ledger, so that the vote takes ballots again.
func (h *Handlers) Resume(ctx context.Context, in *rest.CaseBody[ResumeInput]) (*rest.None, error) {
	m, err := h.loadPoll(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	return nil, h.Store.ResumePoll(ctx, in.Number, in.Body.Reason, m.who.Actor(), h.Clock.Now())
}
