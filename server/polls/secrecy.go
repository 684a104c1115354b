package polls

import (
	"context"
	"slices"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/server/rest"
)

// Owners' votes are also weighted by floor area, so the exact total area of each choice can reveal how somebody
// voted. This file tells the organiser of that risk, and lets the organiser withhold those totals from the public.

// Secrecy tells the organiser what the result of a vote can reveal, and what voters are told about it.
type Secrecy struct {
	Reveals     bool   `json:"reveals" doc:"whether exact area totals can reveal choices on this roll"`
	Risk        string `json:"risk" doc:"the same in words"`
	Told        string `json:"told" doc:"the text that voters are shown before they choose"`
	MayWithhold bool   `json:"may_withhold" doc:"the caller may still decide that areas are withheld"`
	Restricted  bool   `json:"restricted" doc:"the caller gets only the public result: no totals, forecast or choices by building"`
}

// secrecy returns what the vote's result can reveal, and what the caller may see and decide about it.
func (m loadedPoll) secrecy() Secrecy {
	p := m.poll
	return Secrecy{
		Reveals:     p.Reveals(),
		Risk:        p.Risk(),
		Told:        describeWhoReadsChoices(p),
		Restricted:  m.isRestricted(),
		MayWithhold: m.doesClericalWork() && !p.WithholdAreas && p.CheckWithhold() == nil,
	}
}

// isRestricted reports whether the caller gets only the public result. A clerk knows who has just voted, and the codes
// tell her so even after her rights have ended, so running totals would give her that voter's choice.
func (m loadedPoll) isRestricted() bool {
	knowsWhoVotes := m.wasClerk && m.poll.Result == nil
	return !m.readsChoices() && (m.poll.WithholdAreas || knowsWhoVotes)
}

// removeNonPublic removes from a board whatever is not public. Running
// totals go too: the difference between two readings is one voter's choice.
func (b *Board) removeNonPublic() {
	b.Poll.Result = b.Poll.PublicResult()
	b.Totals = nil
	b.Forecast = nil
	for i, m := range b.Measures {
		b.Measures[i].Tests = slices.DeleteFunc(m.Tests, func(t TestView) bool { return !t.Quorum })
	}
}

// WithholdAreas switches a vote to publishing only whether the area thresholds are met, not the area of each choice. It
// is idempotent and cannot be undone.
func (h *Handlers) WithholdAreas(ctx context.Context, in *PollPath) (*rest.Done, error) {
	m, err := h.loadForClericalWork(ctx, in.Number)
	if err != nil || m.poll.WithholdAreas {
		return &rest.Done{}, err
	}
	p, err := h.withVotingWindow(ctx, m.kase.Kind, m.poll)
	if err != nil {
		return nil, err
	}
	if err := p.CheckWithhold(); err != nil {
		return nil, err
	}
	return &rest.Done{}, h.Store.WithholdAreas(ctx, in.Number)
}

// FullExport streams the export with the exact areas, for those who may read each voter's choice anyway.
func (h *Handlers) FullExport(ctx context.Context, in *PollPath) (*rest.Stream, error) {
	m, err := h.loadPoll(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	if !m.readsChoices() {
		return nil, procedure.Errorf(procedure.Forbidden, "poll.persons",
			"完整的表决数据仅限%s下载。公开数据见表决公示页。", nameChoiceReaders())
	}
	if isExportable(m.poll) {
		if err := h.Readings.Read(ctx, m.kase); err != nil {
			return nil, err
		}
	}
	return h.streamExport(ctx, m.poll, in.Number+"（完整，不得公开）.ndjson", ballot.FullExport)
}
