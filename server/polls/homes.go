package polls

import (
	"context"
	"slices"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// This file tells a canvasser where to go. A canvasser has no right to the roll, and so gets addresses without names,
// telephone numbers or choices. Whoever enters a ballot gets the address of its number, so that a slip is seen.

// DoorHome is a home as a canvasser sees it.
type DoorHome struct {
	No      string `json:"no"`
	Address string `json:"address"`
	Voted   bool   `json:"voted"`
	Waiting bool   `json:"waiting" doc:"whether the home's ballot has been entered, and waits for a second person"`

	SetAside bool `json:"set_aside,omitempty" doc:"whether the home has handed in a ballot that is set aside, and has none that counts"`
}

type doorHomesInput struct {
	PollPath
	rest.Paging
	Building string `query:"building" maxLength:"50"`
	Voter    string `query:"voter" maxLength:"20" doc:"a ballot number, to list only that home, even if it has voted"`
}

// DoorHomes returns a page of the homes that have not voted, or the home of one ballot number. It records the access in
// the audit log.
func (h *Handlers) DoorHomes(ctx context.Context, in *doorHomesInput) (*rest.Reply[record.Page[DoorHome]], error) {
	m, err := h.loadForPostOrNamed(ctx, in.Number, func(p ballot.Poll, user string) bool {
		return isCanvasser(p, user) || (in.Voter != "" && isNamedEnterer(p, user))
	})
	if err != nil {
		return nil, err
	}
	if !m.poll.TakesPapers() {
		return nil, procedure.Conflictf(ballot.CodeNotOpen, "待走访住户名单仅可在表决期内查看。")
	}

	voters, err := h.loadHomes(ctx, in)
	if err != nil {
		return nil, err
	}
	sheets, err := h.Store.WaitingPapers(ctx, in.Number, maxSearchedSheets)
	if err != nil {
		return nil, err
	}
	if err := h.Readings.Read(ctx, m.kase); err != nil {
		return nil, err
	}

	out := record.Page[DoorHome]{Next: voters.Next}
	for _, v := range voters.Items {
		out.Items = append(out.Items, DoorHome{
			No:      v.No,
			Address: v.Address,
			Voted:   v.Choice != "",
			Waiting: slices.ContainsFunc(sheets, func(s ballot.WaitingPaper) bool { return s.Voter == v.No }),

			SetAside: v.Uncounted == ballot.UncountedAside,
		})
	}
	return rest.Answer(out), nil
}

// loadHomes returns the voters that a request selects. An unknown ballot number selects nobody.
func (h *Handlers) loadHomes(ctx context.Context, in *doorHomesInput) (record.Page[ballot.Voter], error) {
	if in.Voter == "" {
		silent := ballot.VoterFilter{Building: in.Building, Silent: true}
		return h.loadVoterPage(ctx, in.Number, silent, in.After, in.Limit)
	}

	voter, err := h.Store.Voter(ctx, in.Number, in.Voter)
	if refusal := procedure.AsError(err); refusal != nil && refusal.Kind == procedure.NotFound {
		return record.Page[ballot.Voter]{}, nil
	}
	return record.Page[ballot.Voter]{Items: []ballot.Voter{voter}}, err
}
