package project

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/grant"
)

// Disclose returns the project's open data: its agreement, or that the grant was declined. An agreement has no notice
// of its own, so it becomes public with the project's result.
func (intake) Disclose(filed []byte, events []procedure.Event) (d purchases.Disclosure, err error) {
	f, s, err := purchases.ParseAndFold[Form](filed, events, Fold)
	d.Parent = f.Call
	for _, p := range purchases.Postings(filed, s.History) {
		n, award := p.Notice(f.Call), grant.AwardID(f.Call, f.Place)
		switch {
		case p.What == NoticeResult:
			n.Step, n.Award = purchases.Contracted, award
		case p.Closed == procedure.Rejected: // the organisation has declined
			n.Step, n.Withdrawn = purchases.Awarded, []string{award}
		default:
			continue
		}
		d.Notices = append(d.Notices, n)
	}

	return d, err
}
