package purchase

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
)

// This file builds the dossier, the data from which a purchase's documents are printed. It consists of acts, such as
// the opening of the offers or the signing, each with the values that applied at that time.

// dossierBuilder builds the dossier of a purchase from its state.
type dossierBuilder struct {
	intake
	*Record
	dossier purchases.Dossier
	number  string
}

// actWithForm is an act with the form in force at that time, or a draft act with the input so far.
type actWithForm struct {
	purchases.Act
	form Form
}

// Dossier collects the facts that the purchase's documents print. For an open case it adds drafts, with the
// user's unsent input.
func (i intake) Dossier(
	ctx context.Context, number string, unsent purchases.Unsent,
) (d purchases.Dossier, err error) {
	r, err := Read(ctx, i, number)
	if err != nil || r == nil {
		return d, err
	}

	b := dossierBuilder{intake: i, Record: r, number: number}
	f := r.Form
	b.dossier = purchases.Dossier{
		Figures:       b.State.pack.Values(),
		Channel:       f.Channel,
		Divided:       len(f.Lots) > 0,
		Renewal:       f.IsRenewal(),
		ProjectNumber: f.ProjectNumber(number),
		Reported:      b.State.isRoundReported() || f.awaitsReport(b.State),
	}

	for n, round := range r.State.Rounds {
		if err := b.addRound(ctx, n+1, round); err != nil {
			return d, err
		}
	}

	if err := b.addAwards(ctx); err != nil {
		return d, err
	}
	if r.Filed.State.Open() {
		err = b.addDrafts(ctx, unsent)
	}

	return b.dossier, err
}

// actAt returns the time of event m with the given stage and round, and the form as it was at that event.
func (b *dossierBuilder) actAt(m procedure.Moment, stage procedure.Stage, round int) (actWithForm, error) {
	f, err := b.FormAt(m)
	return actWithForm{purchases.Act{At: m.At, Stage: stage.Name, Round: round}, f}, err
}

// addRound adds round no to the dossier: its solicitation documents, unless the buyer uploaded them, its opening and
// its evaluation. If the round has failed, only the solicitation documents are marked void. A round from an agency's
// report has none of them, because the agency has written its own.
func (b *dossierBuilder) addRound(ctx context.Context, no int, round Round) error {
	if round.Invitation != nil && b.State.isReported(NoticeStart, round.Invitation.Index) {
		return nil
	}

	for _, version := range round.Versions {
		if purchases.RequiredUpload(b.State.History, Invitation.Name, version.Moment) {
			continue
		}
		o, err := b.actAt(version.Moment, Invitation, no)
		if err != nil {
			return err
		}
		if version.What == NoticeChange {
			o.Stage = Change.Name
		}
		if !round.Ended.IsZero() {
			o.Void = "本次采购已于" + round.Ended.Long() + "终止"
		}
		b.addSolicitation(o)
	}

	if round.Opening == nil {
		return nil
	}
	o, err := b.actAt(*round.Opening, Opening, no)
	if err != nil {
		return err
	}

	announced := procedure.Happened{Day: o.form.Open}
	namesNoDay := o.At.Equal(round.Opening.Typed)
	if namesNoDay && !announced.Day.IsZero() && o.At.After(announced.Time()) {
		o.At = announced.Time() // offers are opened when they close, however late that is entered
	}

	if err := b.addOpening(ctx, o, true); err != nil || round.Evaluation == nil {
		return err
	}
	if o, err = b.actAt(*round.Evaluation, Evaluation, no); err != nil {
		return err
	}

	return b.addEvaluation(ctx, o)
}

// addAwards adds the announced results and the signed contracts to the dossier. It skips the results that an
// agency has announced, and the contracts whose text was not written here.
func (b *dossierBuilder) addAwards(ctx context.Context) error {
	for _, result := range b.State.Results {
		o, err := b.actAt(result.Moment, Notice, result.Round)
		if err != nil {
			return err
		}
		if o.form.isAnnouncedByAgency(b.State, result.Place, result.Index) {
			continue
		}
		o.Void = voidMark(result.Void)
		if err := b.addAward(ctx, o, result); err != nil {
			return err
		}
	}
	for _, signing := range b.State.Signings {
		o, err := b.actAt(signing.Moment, Signature, signing.Round)
		if err != nil {
			return err
		}
		b.dossier.OwnContract = purchases.RequiredUpload(b.State.History, Signature.Name, signing.Moment) ||
			o.form.isSignedBeforeReport(b.State, signing)
		if b.dossier.OwnContract {
			continue
		}
		o.Void = voidMark(signing.Void)
		if err := b.addContract(ctx, o, signing); err != nil {
			return err
		}
	}
	return nil
}

// voidMark returns the text printed on a void award or contract, or "". If the round's end voided it, the text blames
// an upheld challenge.
func voidMark(v Voiding) string {
	if v.Cause == roundEnded {
		v.Cause = remedyUpheld
	}
	return v.String()
}

// addDrafts adds a draft of each document that is due next, from the current form and the user's unsent input.
func (b *dossierBuilder) addDrafts(ctx context.Context, unsent purchases.Unsent) error {
	s := b.State
	result := s.Result()
	awarded := result.Place > 0 && result.Void == Voiding{}
	signed := slices.ContainsFunc(s.Signings, func(signing Signing) bool { return signing.Void == Voiding{} })
	for _, d := range []struct {
		stage procedure.Stage
		due   bool
	}{
		{Invitation, s.currentRound().Invitation == nil && !b.Form.IsRenewal() && !b.Form.awaitsReport(s)},
		{Change, s.IsStageOpen(Change.Name) && unsent.Stage == Change.Name},
		{Opening, s.IsStageOpen(Opening.Name)},
		{Evaluation, s.IsStageOpen(Evaluation.Name)},
		{Notice, s.IsStageOpen(Notice.Name) && !b.Form.isAnnouncedByAgency(s, s.Candidate, s.Last.Index+1)},
		{Signature, (awarded || s.IsStageOpen(Signature.Name)) && !signed},
	} {
		if !d.due {
			continue
		}

		typedAt := d.stage
		if d.stage.Name == Invitation.Name && unsent.Stage == Need.Name { // the documents are drafted with the need
			typedAt = Need
		}
		form, err := b.DraftForm(Procedure(), typedAt, unsent)
		if err != nil {
			return err
		}

		o := actWithForm{purchases.DraftAct(s.History, typedAt.Name), form}
		o.Round = len(s.Rounds)
		switch o.Stage {
		case Need.Name, Invitation.Name, Change.Name:
			b.addSolicitation(o)
		case Opening.Name:
			err = b.addOpening(ctx, o, unsent.Stage == Opening.Name)
		case Evaluation.Name:
			err = b.addEvaluation(ctx, o)
		case Notice.Name:
			err = b.addAward(ctx, o, Announcement{Place: s.Candidate})
		case Signature.Name:
			err = b.addContract(ctx, o, Signing{Result: result, StaleAwardee: s.StaleAwardee})
		}

		if err != nil {
			return err
		}
	}

	return nil
}

// addSolicitation adds a version of the solicitation documents. Unless it is a draft, it marks the round's previous
// version as replaced.
func (b *dossierBuilder) addSolicitation(o actWithForm) {
	f := o.form
	s := purchases.Solicitation{
		Act:            o.Act,
		Project:        b.withScoring(f).projectFacts(b.number),
		DefaultScoring: f.isCompetitive() && !f.hasOwnScoring(),
	}

	if all := b.dossier.Solicitations; len(all) > 0 && all[len(all)-1].Round == o.Round {
		previous := &all[len(all)-1]
		previous.Replaced = !o.Draft
		s.Corrections = slices.Clone(previous.Corrections)
	}

	if o.Stage == Change.Name {
		c := purchases.Correction{Text: f.Change}
		if !o.Draft {
			c.At = o.At
		}
		s.Corrections = append(s.Corrections, c)
	}

	b.dossier.Solicitations = append(b.dossier.Solicitations, s)
}

// withScoring returns a form with the scoring rules that its notice publishes.
func (b *dossierBuilder) withScoring(f Form) Form {
	if f.isCompetitive() && !f.hasOwnScoring() {
		return f.withDefaultScoring(b.State.rule, b.State.pack)
	}
	return f
}

// readOffers returns the online offers of o's round. It returns nil if o.form has every bidder's code and price, or an
// offer is unreadable.
func (b *dossierBuilder) readOffers(ctx context.Context, o actWithForm) ([]purchases.OpenedOffer, error) {
	bidders := o.form.Bidders
	if len(bidders) > 0 && !slices.ContainsFunc(bidders, func(b Bidder) bool { return b.Code == "" || b.Price == 0 }) {
		return nil, nil
	}
	rounds := b.State.Tenders[:b.State.Rounds[o.Round-1].Tenders]
	offers, err := b.OpenedOffers(ctx, b.number, o.form.tender(rounds))
	if procedure.AsError(err) != nil { // the list of offers reports a damaged one
		return nil, nil
	}
	return offers, err
}

// addOpening adds or replaces the dossier's opening record of o's round. If reviewed is true, it shows which
// bidders qualified.
func (b *dossierBuilder) addOpening(ctx context.Context, o actWithForm, reviewed bool) error {
	offered, err := b.readOffers(ctx, o)
	if err != nil {
		return err
	}

	f := o.form
	ch := checker{Context: Context{Offered: offered, State: b.State}, form: f, rule: b.State.rule}
	if o.Draft && len(f.Bidders) == 0 {
		f.Bidders, reviewed = ch.receivedBidders(), false
	} else if o.Draft {
		f.Bidders = ch.withoutUnopenedPrices()
	}

	opening := purchases.Opening{Act: o.Act, Project: f.projectFacts(b.number), Unopened: f.isUnopened(ch.rule)}
	reviewed = reviewed && !opening.Unopened
	for _, bidder := range f.Bidders {
		known := ch.bids().withOnlineOffer(bidder)
		bid := purchases.Bid{Name: bidder.Label(), Code: known.Code, Members: bidder.Members, First: known.Price}
		if reviewed {
			bid.Qualified = &bidder.Passed
		}
		if reviewed && !bidder.Passed {
			bid.Why = bidder.Why
		}
		opening.Bids = append(opening.Bids, bid)
	}

	others := slices.DeleteFunc(b.dossier.Openings, func(old purchases.Opening) bool { return old.Round == o.Round })
	b.dossier.Openings = append(others, opening)
	return nil
}

// loadStandings returns an act's form with its published scoring rules, and its evaluation table.
func (b *dossierBuilder) loadStandings(ctx context.Context, o actWithForm) (Form, purchases.Standings, error) {
	f := b.withScoring(o.form)
	offered, err := b.readOffers(ctx, o)
	return f, f.standings(b.State, offered), err
}

// addEvaluation adds or replaces the dossier's evaluation report of o's round.
func (b *dossierBuilder) addEvaluation(ctx context.Context, o actWithForm) error {
	f, s, err := b.loadStandings(ctx, o)
	if err != nil {
		return err
	}
	e := f.evaluationFacts(s, o.Draft && len(f.Offers) == 0)
	e.Act, e.Project = o.Act, f.projectFacts(b.number)
	if invitation := b.State.Rounds[o.Round-1].Invitation; invitation != nil {
		e.Announced, e.Notice = invitation.At, invitation.Notice
	}
	others := slices.DeleteFunc(b.dossier.Evaluations, func(old purchases.Evaluation) bool {
		return old.Round == o.Round
	})
	b.dossier.Evaluations = append(others, e)
	return nil
}

// winningBid returns the dossier's bid for the winning offer won, at its price, with the details from the evaluation
// table s if it has any.
func (f Form) winningBid(won Offer, s purchases.Standings) purchases.Bid {
	firm := f.firmOf(won)
	bid := purchases.Bid{Name: firm.Name, Code: firm.Code}
	if row, listed := s.RowOf(firm); listed {
		bid = BidOf(row)
		bid.Name = purchases.BidderName(row.Name, row.Members)
	}
	bid.Final = won.Price
	return bid
}

// addAward adds the award of result to the dossier, unless no winner is found. A draft names the
// candidate at result.Place.
func (b *dossierBuilder) addAward(ctx context.Context, o actWithForm, result Announcement) error {
	f, s, err := b.loadStandings(ctx, o)
	won, found := f.winningOffer(b.State.rule, result)
	if o.Draft {
		won, found = f.candidateAt(b.State.rule, result.Place)
	}

	if err != nil || !found {
		return err
	}

	award := purchases.Award{
		Act:     o.Act,
		Project: f.projectFacts(b.number),
		Place:   result.Place,
		Winner:  f.winningBid(won, s),
		SignBy:  result.SignBy,
	}

	b.dossier.Awards = append(b.dossier.Awards, award)
	return nil
}

// addContract adds the contract of signing to the dossier, unless no winner is found.
func (b *dossierBuilder) addContract(ctx context.Context, o actWithForm, signing Signing) error {
	f, s, err := b.loadStandings(ctx, o)
	won, found := f.winningOffer(b.State.rule, signing.Result)
	if err != nil || !found {
		return err
	}

	awardee := f.currentAwardee(signing.StaleAwardee)
	c := purchases.Contract{
		Act:             o.Act,
		Project:         f.projectFacts(b.number),
		Place:           signing.Result.Place,
		Provider:        f.winningBid(won, s),
		ProviderContact: purchases.Party{Address: awardee.Address, Phone: awardee.Phone},
		ContractNumber:  f.ContractNo,
		SignedOn:        f.SignedOn,
		PayWithin:       f.PayWithin,
		Bond:            f.Bond,
		Published:       signing.Published,
	}

	c.Provider.Code = f.providerCode(c.Provider.Code)
	if !o.Draft {
		c.SignedOn = cmp.Or(f.SignedOn, calendar.DateOf(o.At))
	}
	if !o.Draft && o.Void == "" {
		c.TerminatedOn = b.Form.TerminatedOn
	}

	c.Parts = f.contractParts(c.SignedOn)
	b.dossier.Contracts = append(b.dossier.Contracts, c)
	return nil
}
