package purchase

import (
	"cmp"
	"fmt"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase/noticeformat"
	"gongzhi/rules"
)

// This file turns the public notices of a purchase into structured open data.

// discloser builds a purchase's open data from its notices. Each attempt to award the contract (a round) is one
// "process" in that data. The first round of a lot, which is a separately awarded part, belongs to the process of the
// whole purchase.
type discloser struct {
	purchases.Disclosure
	state      State
	number     string
	lot        int
	failures   int
	announced  bool   // the present round has a notice
	award      string // the id of the award in force
	contracted bool
	invited    Form // the form at the last invitation or correction
}

// Disclose returns the open data of the purchase's notices, from its filed form and its events.
func (intake) Disclose(filed []byte, events []procedure.Event) (purchases.Disclosure, error) {
	var d discloser
	f, err := Parse(filed)
	if err != nil || len(events) == 0 {
		return d.Disclosure, err
	}

	switch o := f.Origin; {
	case o != nil && o.Lot > 0:
		d.Parent, d.lot = o.Case, o.Lot
	case o != nil:
		d.Renews = o.Case
	}

	if d.state, err = Fold(events); err != nil {
		return d.Disclosure, err
	}

	// These children can include a renewal, although its own open data names no parent.
	d.number, d.Parts = events[0].Case, purchases.ListChildren(d.state.History, Kind)
	for _, p := range purchases.Postings(filed, d.state.History) {
		if err := d.addPosting(p); err != nil {
			return d.Disclosure, err
		}
	}

	return d.Disclosure, nil
}

// processID returns the open-data id of the procurement round that follows a number of failed rounds.
func (d *discloser) processID(failures int) string {
	switch {
	case failures > 0:
		return fmt.Sprintf("%s-r%d", d.number, failures+1)
	case d.lot > 0:
		return d.Parent
	}
	return d.number
}

// addPosting converts a posted notice, or the end of the case, to open data and appends it. It skips those
// without open data.
func (d *discloser) addPosting(posting purchases.Posting) error {
	form, err := Parse(posting.Form)
	if err != nil {
		return err
	}

	var published Publication // stays zero for the end of the case
	if i := slices.IndexFunc(d.state.Publications, func(o Publication) bool {
		return o.Index == posting.Index
	}); i >= 0 {
		published = d.state.Publications[i]
	}

	notice := posting.Notice(d.processID(d.failures))
	notice.Agency, notice.Repeats = oneLine(form.Agency.Name), published.Repeats
	if published.At.Before(published.Typed) {
		notice.AppearedAt = published.At
	}
	if d.failures > 0 {
		notice.Retries = d.processID(d.failures - 1)
	} else {
		notice.Lot = d.lot
	}

	switch {
	case posting.What == NoticeNeed:
		notice.Step = purchases.Planned
		notice.Title = form.Title
		notice.Need = form.Need
	case posting.What == NoticeIntent:
		notice.Step = purchases.Planned
		notice.Title = form.Title
		notice.Need = form.Need
		notice.Budget = form.Budget
	case posting.What == NoticeStart:
		form.addInvitationFacts(&notice, purchases.Invited)
		d.addEvaluationTerms(&notice, form)
	case posting.What == NoticeChange:
		form.addInvitationFacts(&notice, purchases.Amended)
		d.addEvaluationTerms(&notice, form)
	case awardedPlace(posting.What) > 0:
		notice.Step = purchases.Awarded
		d.addAward(&notice, form, published.Result)
		if len(notice.Awards) > 0 {
			notice.Tenderers = form.tenderers()
		}
	case posting.What == NoticeContract:
		if d.Renews != "" && d.award == "" { // a renewal has no earlier notice
			form.addInvitationFacts(&notice, purchases.Contracted)
			notice.Renewal = "原合同的采购方式为" + form.Channel.Label() + "。" + notice.Renewal
			notice.Channel = rules.SoleSource
			d.addAward(&notice, form, published.Result)
		}
		notice.Step = purchases.Contracted
		notice.Award = d.award
		d.contracted = true
		notice.Contract = &purchases.PublicContract{
			Number: oneLine(cmp.Or(form.Booked.Number, form.ContractNo)),
			Title:  form.Title,
			Signed: form.signingDay(published.Signed),
			Term:   form.serviceTerm(),
		}
	case posting.What == NoticeVoid && published.Void != Voiding{}: // a correction has resumed the tender
		return nil
	case posting.What == NoticeVoid && !posting.Last:
		notice.Step, notice.Withdrawn = purchases.Failed, d.withdrawAward()
		d.failures++
		d.announced, d.Notices = false, append(d.Notices, notice)
		return nil
	case posting.What == NoticeVoid || (purchases.IsAborted(posting.Closed) && d.announced && !d.contracted):
		notice.Step, notice.Withdrawn = purchases.Cancelled, d.withdrawAward()
	default:
		return nil
	}

	d.announced, d.Notices = true, append(d.Notices, notice)
	return nil
}

// withdrawAward clears the award in force, if any, and returns its id.
func (d *discloser) withdrawAward() (ids []string) {
	if d.award != "" {
		ids = []string{d.award}
	}
	d.award, d.contracted = "", false
	return ids
}

// addAward adds the winner of a result to n as the award in force, and marks any earlier award as withdrawn.
func (d *discloser) addAward(n *purchases.Notice, f Form, result Announcement) {
	n.Withdrawn = d.withdrawAward()
	won, found := f.winningOffer(d.state.rule, result)
	if !found {
		return
	}
	firms := f.MembersOf(won)
	firm := f.firmOf(won)
	if len(firms) == 0 {
		firms = []purchases.ConsortiumMember{{Name: firm.Name, Code: firm.Code}}
	}
	d.award, n.Awards = n.ID, []purchases.PublicAward{{ID: n.ID, Firms: firms, Fen: won.Price}}
}

// addInvitationFacts sets n's step, and copies the purchase's subject, method, budget, dates and lots
// from the form into n.
func (f Form) addInvitationFacts(n *purchases.Notice, step purchases.Step) {
	n.Step = step
	n.Title = f.Title
	n.Need = f.Need
	n.Item = f.Item
	n.Channel = f.Channel
	n.Budget = f.Budget
	n.Term = f.serviceTerm()
	n.Ceiling, n.Renewal = f.Ceiling, f.RenewalText()
	if step != purchases.Contracted && !f.Open.IsZero() && f.Channel != rules.SoleSource {
		n.Closes = f.Closes()
	}
	for _, lot := range f.Lots {
		n.Lots = append(n.Lots, purchases.InvitedLot{
			Title:   lot.Title,
			Need:    lot.Need,
			Budget:  lot.Budget,
			Ceiling: lot.Ceiling,
		})
	}
}

// addEvaluationTerms adds the scoring rules and the award criterion to n. If n is a correction, it also adds the
// changes since d.invited, except for contacts, which name people. It then stores f in d.invited.
func (d *discloser) addEvaluationTerms(n *purchases.Notice, f Form) {
	n.Criteria = f.publishedScoringText(d.state)
	if isScored(f.Channel) {
		n.Basis = purchases.HighestScore
	} else if f.Channel != rules.SoleSource {
		n.Basis = purchases.LowestPrice
	}

	f.Contact = Contact{}
	if n.Step == purchases.Amended {
		n.Change = blocks.Join(
			noticeformat.Field("原内容", f.ChangeWas),
			noticeformat.Field("更正内容", f.Change),
			f.changesSince(d.invited, d.state),
		).String()
	}

	d.invited = f
}

// tenderers returns all bidders recorded at the opening. A credit code may be known from the evaluation only.
func (f Form) tenderers() (all []purchases.ConsortiumMember) {
	for _, b := range f.Bidders {
		firm := f.firmOf(Offer{Name: b.Name, Code: b.Code})
		for _, o := range f.Offers {
			if evaluated := f.firmOf(o); firm.Code == "" && evaluated.Name == firm.Name {
				firm = evaluated
			}
		}
		all = append(all, purchases.ConsortiumMember{Name: firm.Name, Code: firm.Code})
	}
	return all
}
