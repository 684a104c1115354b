package purchase

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/rules"
)

// dossierReader builds the dossier of a purchase from its events.
type dossierReader struct {
	intake
	Timeline
	purchasing.Dossier
	number string
	pinned procedure.Filing
	rule   rules.PurchaseRule
	pack   rules.Pack

	round       int
	announced   time.Time // the notice of the round; zero: there is none yet
	invitation  string    // the id of that notice
	corrections []purchasing.Correction
	// awarded tells that the last award stands, and signed that its contract is signed.
	awarded bool
	signed  bool
}

// Dossier is part of purchasing.Hooks.
func (i intake) Dossier(ctx context.Context, number string, unsent purchasing.Unsent) (purchasing.Dossier, error) {
	r, err := i.readDossier(ctx, number)
	if err != nil || r == nil {
		return purchasing.Dossier{}, err
	}
	if r.filed.State.Open() {
		err = r.drafts(ctx, unsent)
	}
	return r.Dossier, err
}

// readDossier reads the acts on record; nil: there is no such case.
func (i intake) readDossier(ctx context.Context, number string) (*dossierReader, error) {
	record, err := ReadRecord[Form](ctx, i, number)
	if err != nil || record == nil {
		return nil, err
	}
	f := record.Form
	r := &dossierReader{intake: i, number: number, pinned: record.History.Pinned, round: 1}
	if r.rule, r.pack, err = ruleOf(r.pinned); err != nil {
		return nil, err
	}
	if r.Timeline, err = TimelineOf(record.Filed, record.Events); err != nil {
		return nil, err
	}
	r.Dossier = purchasing.Dossier{Figures: procedure.Figures(r.pack), Channel: f.Channel, Divided: len(f.Lots) > 0, Renewal: f.IsRenewal(),
		ProjectNumber: f.ProjectNumber(number)}
	for n := range record.Events {
		if err := r.read(ctx, n); err != nil {
			return nil, err
		}
	}
	if r.signed {
		r.last(func(c *purchasing.Contract) { c.TerminatedOn = f.TerminatedOn })
	}
	return r, nil
}

// read takes up the event with an index.
func (r *dossierReader) read(ctx context.Context, n int) error {
	e, left := r.Timeline.Events[n], r.Left(n)
	switch {
	case e.Type == procedure.NoticePosted:
		var p procedure.Posted
		if err := json.Unmarshal(e.Data, &p); err != nil {
			return err
		}
		if p.What == PaperStart {
			r.invitation = p.Notice
		}
		return r.notice(ctx, n, p.What)
	case e.Type == procedure.ClockStarted && r.awarded:
		var p procedure.Clocked
		if json.Unmarshal(e.Data, &p) == nil && p.Clock == SigningClock {
			r.Awards[len(r.Awards)-1].SignBy = p.Deadline.Day
		}
	case e.Type == procedure.StageEntered:
		var p procedure.Entered
		if json.Unmarshal(e.Data, &p) == nil && p.Stage == Award.Name {
			r.revoke(e.At, "质疑或者投诉成立")
		}
	case left.Answer == Declined:
		r.revoke(e.At, "供应商没有签订合同")
	case left.Stage == Opening.Name:
		return r.opening(ctx, r.act(n, left.Stage), r.Forms[n], n, true)
	case left.Stage == Evaluation.Name:
		return r.evaluation(ctx, r.act(n, left.Stage), r.Forms[n], n)
	case left.Stage == Signature.Name && left.Answer == procedure.Submit:
		r.signed = true
		if r.OwnContract = r.Uploaded(Signature.Name, n); !r.OwnContract {
			return r.contract(ctx, r.act(n, left.Stage), r.Forms[n], n)
		}
	}
	return nil
}

func (r *dossierReader) act(n int, stage string) purchasing.Act {
	return purchasing.Act{At: r.Timeline.Events[n].At, Stage: stage, Round: r.round}
}

func (r *dossierReader) notice(ctx context.Context, n int, what string) error {
	at := r.Timeline.Events[n].At
	switch place := awardOf(what); {
	case place > 0:
		r.revoke(at, "质疑或者投诉成立")
		return r.award(ctx, r.act(n, Notice.Name), r.Forms[n], n, place)
	case what == PaperStart:
		r.announced = at
		if !r.Uploaded(Invitation.Name, n) {
			return r.solicitation(r.act(n, Invitation.Name), r.Forms[n])
		}
	case what == PaperChange && !r.Uploaded(Invitation.Name, n):
		return r.solicitation(r.act(n, Change.Name), r.Forms[n])
	case what == PaperContract:
		r.last(func(c *purchasing.Contract) { c.Published = true })
	case what == PaperVoid:
		r.revoke(at, "质疑或者投诉成立")
		r.endRound(at)
	}
	return nil
}

// last changes the contract that was signed last, unless it is the buyer's own text.
func (r *dossierReader) last(change func(*purchasing.Contract)) {
	if len(r.Contracts) > 0 && !r.OwnContract {
		change(&r.Contracts[len(r.Contracts)-1])
	}
}

// revoke marks the standing award, and a contract signed on it, as void.
func (r *dossierReader) revoke(at time.Time, why string) {
	void := why + "，采购结果已于" + calendar.DateOf(at).Long() + "作废"
	if r.awarded {
		r.Awards[len(r.Awards)-1].Void = void
	}
	if r.signed {
		r.last(func(c *purchasing.Contract) { c.Void = void })
	}
	r.awarded, r.signed = false, false
}

// endRound marks the documents of a failed round. Its records of the opening and the evaluation remain true.
func (r *dossierReader) endRound(at time.Time) {
	for n := range r.Solicitations {
		if s := &r.Solicitations[n]; s.Round == r.round {
			s.Void = "本次采购已于" + calendar.DateOf(at).Long() + "终止"
		}
	}
	r.round, r.announced, r.corrections = r.round+1, time.Time{}, nil
}

// drafts adds the acts that the case is waiting for.
func (r *dossierReader) drafts(ctx context.Context, unsent purchasing.Unsent) error {
	last := len(r.Timeline.Events) - 1
	for _, d := range []struct {
		stage procedure.Stage
		due   bool
		add   func(purchasing.Act, json.RawMessage) error
	}{
		{Invitation, r.announced.IsZero() && !r.Renewal, r.solicitation},
		{Change, r.Awaits(Change.Name) && unsent.Stage == Change.Name, r.solicitation},
		{Opening, r.Awaits(Opening.Name), func(a purchasing.Act, form json.RawMessage) error {
			return r.opening(ctx, a, form, last, unsent.Stage == Opening.Name)
		}},
		{Evaluation, r.Awaits(Evaluation.Name), func(a purchasing.Act, form json.RawMessage) error { return r.evaluation(ctx, a, form, last) }},
		{Notice, r.Awaits(Notice.Name), func(a purchasing.Act, form json.RawMessage) error {
			h, err := HistoryOf(r.Timeline.Events)
			return cmp.Or(err, r.award(ctx, a, form, last, h.Candidate))
		}},
		{Signature, (r.awarded || r.Awaits(Signature.Name)) && !r.signed, func(a purchasing.Act, form json.RawMessage) error { return r.contract(ctx, a, form, last) }},
	} {
		if !d.due {
			continue
		}
		form, err := r.DraftForm(Procedure(), d.stage, unsent)
		if err != nil {
			return err
		}
		act := r.Draft(d.stage.Name)
		act.Round = r.round
		if err := d.add(act, form); err != nil {
			return err
		}
	}
	return nil
}

func (r *dossierReader) solicitation(act purchasing.Act, raw json.RawMessage) error {
	f, err := Parse(raw)
	if err != nil {
		return err
	}
	corrections := r.corrections
	if act.Stage == Change.Name {
		c := purchasing.Correction{Text: f.Change}
		if !act.Draft {
			c.At = act.At
		}
		corrections = append(slices.Clone(corrections), c)
	}
	if !act.Draft {
		r.corrections = corrections
		for n := range r.Solicitations {
			if s := &r.Solicitations[n]; s.Round == r.round {
				s.Replaced = true
			}
		}
	}
	s := purchasing.Solicitation{Act: act, Corrections: corrections, DefaultScoring: f.competes() && !f.statesScoring()}
	if s.DefaultScoring {
		f = f.withDefaultScoring(r.rule, r.pack)
	}
	s.Project = f.project(r.number)
	r.Solicitations = append(r.Solicitations, s)
	return nil
}

// sealed returns the online offers of the round that an event belongs to. They are read only if the form lacks something that they have.
func (r *dossierReader) sealed(ctx context.Context, f Form, n int) ([]purchasing.OpenedOffer, error) {
	if len(f.Bidders) > 0 && !slices.ContainsFunc(f.Bidders, func(b Bidder) bool { return b.Code == "" || b.Price == 0 }) {
		return nil, nil
	}
	tender, err := r.Tender(r.Forms[n], r.Timeline.Events[:n+1])
	if err != nil {
		return nil, err
	}
	offers, err := r.OpenedOffers(ctx, r.number, tender)
	if procedure.AsError(err) != nil { // the list of offers reports a damaged one
		return nil, nil
	}
	return offers, err
}

// opening adds a record of the opening. reviewed tells that the form has the results of the qualification review.
func (r *dossierReader) opening(ctx context.Context, act purchasing.Act, raw json.RawMessage, n int, reviewed bool) error {
	f, err := Parse(raw)
	if err != nil {
		return err
	}
	k := checker{form: f}
	if k.Offered, err = r.sealed(ctx, f, n); err != nil {
		return err
	}
	if act.Draft && len(f.Bidders) == 0 {
		f.Bidders, reviewed = k.bidderProposals(), false
	}
	o := purchasing.Opening{Act: act, Project: f.project(r.number)}
	for _, b := range f.Bidders {
		known := k.recorded(b)
		bid := purchasing.Bid{Name: purchasing.BidderName(b.Name, b.Members), Code: known.Code, Members: b.Members, First: known.Price}
		if reviewed {
			bid.Qualified = &b.Passed
		}
		if reviewed && !b.Passed {
			bid.Why = b.Why
		}
		o.Bids = append(o.Bids, bid)
	}
	r.Openings = append(slices.DeleteFunc(r.Openings, func(old purchasing.Opening) bool { return old.Round == o.Round }), o)
	return nil
}

// standings returns a form with its published scoring rules, and the rows of its evaluation.
func (r *dossierReader) standings(ctx context.Context, raw json.RawMessage, n int) (Form, Standings, error) {
	f, err := Parse(raw)
	if err != nil {
		return f, Standings{}, err
	}
	if f.competes() && !f.statesScoring() {
		f = f.withDefaultScoring(r.rule, r.pack)
	}
	sealed, err := r.sealed(ctx, f, n)
	if err != nil {
		return f, Standings{}, err
	}
	s, err := f.Standings(r.pinned, sealed)
	return f, s, err
}

func (r *dossierReader) evaluation(ctx context.Context, act purchasing.Act, raw json.RawMessage, n int) error {
	f, s, err := r.standings(ctx, raw, n)
	if err != nil {
		return err
	}
	e := f.evaluation(s, act.Draft && len(f.Offers) == 0)
	e.Act, e.Project, e.Announced, e.Notice = act, f.project(r.number), r.announced, r.invitation
	r.Evaluations = append(slices.DeleteFunc(r.Evaluations, func(old purchasing.Evaluation) bool { return old.Round == e.Round }), e)
	return nil
}

// winning returns the row of the winner at an event: of the announced one, or of the candidate at a place if that is not 0.
func (r *dossierReader) winning(ctx context.Context, raw json.RawMessage, n, place int) (f Form, bid purchasing.Bid, found bool, err error) {
	f, s, err := r.standings(ctx, raw, n)
	if err != nil {
		return f, bid, false, err
	}
	h, err := HistoryOf(r.Timeline.Events[:n+1])
	won, found := f.winner(r.rule, h)
	if place > 0 {
		won, found = f.candidate(r.rule, place)
	}
	firm := f.firmOf(won)
	bid = purchasing.Bid{Name: firm.Name, Code: firm.Code}
	if row, listed := s.Of(firm); listed {
		bid = BidOf(row)
		bid.Name = purchasing.BidderName(row.Name, row.Members)
	}
	bid.Final = won.Price
	return f, bid, found, err
}

func (r *dossierReader) award(ctx context.Context, act purchasing.Act, raw json.RawMessage, n, place int) error {
	candidate := 0
	if act.Draft {
		candidate = place
	}
	f, bid, found, err := r.winning(ctx, raw, n, candidate)
	if err != nil || !found {
		return err
	}
	r.awarded = !act.Draft
	r.Awards = append(r.Awards, purchasing.Award{Act: act, Project: f.project(r.number), Place: place, Winner: bid})
	return nil
}

func (r *dossierReader) contract(ctx context.Context, act purchasing.Act, raw json.RawMessage, n int) error {
	f, bid, found, err := r.winning(ctx, raw, n, 0)
	if err != nil || !found {
		return err
	}
	c := purchasing.Contract{Act: act, Project: f.project(r.number), Provider: bid, SignedOn: f.SignedOn, ContractNumber: f.ContractNo}
	awardee := AwardeeOf(f, r.Timeline.Events[:n+1])
	c.ProviderContact = purchasing.Party{Address: awardee.Address, Phone: awardee.Phone}
	if r.awarded {
		c.Place = r.Awards[len(r.Awards)-1].Place
	}
	if !act.Draft {
		c.SignedOn = cmp.Or(f.SignedOn, calendar.DateOf(act.At))
	}
	c.Parts, c.PayWithin, c.Bond = f.contractParts(c.SignedOn), f.PayWithin, f.Bond
	r.Contracts = append(r.Contracts, c)
	return nil
}
