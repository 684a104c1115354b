package api

import (
	"context"

	"gongzhi/internal/features/polls/ballot"
	"gongzhi/server/rest"
)

// GapView is what the ledger of a vote lacks, in words.
type GapView struct {
	ballot.Gap
	Text string `json:"text" doc:"缺少表决记录第 10 至 12 条，共 3 条"`
}

// gaps are what the ledger of a vote lacks, oldest first. Mostly there is nothing to read.
func (h *Handlers) gaps(ctx context.Context, p ballot.Poll) ([]GapView, error) {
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

// Resume has a vote take ballots again, without what its ledger lacks.
func (h *Handlers) Resume(ctx context.Context, in *resumeInput) (*rest.None, error) {
	m, err := h.load(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	return nil, h.Store.ResumePoll(ctx, in.Number, in.Body.Reason, m.who, h.Clock.Now())
}
