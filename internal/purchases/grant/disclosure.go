package grant

import (
	"fmt"
	"strconv"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// This file turns the public notices of a call for grant proposals into structured open data.

// AwardID returns the open-data id of the grant for the proposal at a place, from 1, in the ranking of the call
// with that number.
func AwardID(call string, place int) string { return fmt.Sprintf("%s-p%d", call, place) }

// Disclose returns the open data of the call's notices. The proposed list is not an award, because
// objections may change it.
func (intake) Disclose(filed []byte, events []procedure.Event) (d purchases.Disclosure, err error) {
	s, err := Fold(events)
	if err != nil {
		return d, err
	}

	d.Parts = purchases.ListChildren(s.History, Project)
	for _, p := range purchases.Postings(filed, s.History) {
		f, err := Parse(p.Form)
		if err != nil {
			return d, err
		}

		n := p.Notice(p.Case)
		award := func(place int, fen int64) {
			proposal, _ := f.ProposalAt(place)
			n.Step = purchases.Awarded
			n.Awards = append(n.Awards, purchases.PublicAward{
				ID:    AwardID(n.Process, place),
				Firms: []purchases.ConsortiumMember{{Name: proposal.Name, Code: proposal.Code}},
				Fen:   fen,
			})
		}

		switch what, place, _ := strings.Cut(p.What, "-"); what {
		case NoticeCall, NoticeChange:
			n.Step = purchases.Invited
			n.Title = f.Title
			n.Item = rules.Grant.Label()
			n.Channel = rules.Grant
			n.Budget = f.Budget
			n.Closes = f.Last.End()
			n.Term = rules.Term{From: f.From.String(), Until: f.Until.String()}
			if what == NoticeChange {
				n.Step, n.Change = purchases.Amended, f.Change
			}
		case NoticeResult:
			for i, g := range f.Grants {
				if g.Fen > 0 {
					award(i+1, g.Fen)
				}
			}
		case NoticeNext:
			at, _ := strconv.Atoi(place)
			if proposal, there := f.ProposalAt(at); there {
				award(at, proposal.Price)
			}
		case NoticeNobody:
			n.Step = purchases.Failed
		case NoticeVoid:
			n.Step = purchases.Cancelled
		}

		if n.Step != 0 {
			d.Notices = append(d.Notices, n)
		}
	}

	return d, nil
}
