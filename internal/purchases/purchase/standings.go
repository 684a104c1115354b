package purchase

import (
	"cmp"
	"context"
	"slices"
	"time"

	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase/evaluation"
	"gongzhi/rules/identity"
)

// This file computes the standings, the table that shows each bidder's status, marks, scores and rank in the
// evaluation.

// Standings returns the evaluation table of a form; published scoring rules override the form's.
func (i intake) Standings(ctx context.Context, number string, raw []byte, now time.Time) (purchases.Standings, error) {
	form, err := Parse(raw)
	if err != nil {
		return purchases.Standings{}, err
	}

	r, err := i.requireRecord(ctx, number)
	if err != nil {
		return purchases.Standings{}, err
	}

	ch := checker{
		Context: Context{Case: number, State: r.State, Stored: r.Form, Pack: r.State.pack, Finals: Finals{Now: now}},
		rule:    r.State.rule,
	}
	if err := i.loadOffers(ctx, form, &ch.Context); err != nil {
		return purchases.Standings{}, err
	}

	if r.State.ScoringPublished && r.Form.hasOwnScoring() {
		form.Weight = r.Form.Weight
		form.Deduction = r.Form.Deduction
		form.Criteria = r.Form.Criteria
		form.ConsortiumDeduction = r.Form.ConsortiumDeduction
	}

	ch.form, _ = completeReport(form, ch.Context)
	return ch.standings(), nil
}

// standings returns the table of the evaluation that the form holds, under the rules of its case. opened are the offers
// that came online; they supply credit codes and first prices that the form lacks, and may be nil. An unfinished
// evaluation gives what can be computed so far.
func (f Form) standings(s State, opened []purchases.OpenedOffer) purchases.Standings {
	ch := checker{Context: Context{Pack: s.pack, Offered: opened}, form: f, rule: s.rule}
	return ch.standings()
}

// standings computes the evaluation table of ch's form: each bidder's status, marks, scores and rank, as
// far as they are known.
func (ch *checker) standings() purchases.Standings {
	f := ch.form
	scoring := f.scoring(ch.rule)
	s := purchases.Standings{
		Scored:    isScored(f.Channel),
		Deduction: scoring.Deduction,
		Criteria:  []purchases.Criterion{},
		Experts:   append([]string{}, f.judgeNames()...),
		Failed:    f.hasFailed(ch.rule, ch.Pack),
		Informal:  !UnderProcurementLaw(f.Channel),
		Bidders:   []purchases.Standing{},
	}
	if s.Scored && !f.hasTotals() {
		s.Weight, s.Criteria = f.Weight, append(s.Criteria, f.Criteria...)
		summed := len(f.Sheets) == 0 && slices.ContainsFunc(f.Offers, func(o Offer) bool { return o.Points != "" })
		if len(f.Criteria) == 0 && len(scoring.Criteria) == 1 && !summed { // one mark for everything beside the price
			s.Criteria = []purchases.Criterion{{Name: scoring.Criteria[0].Name, Most: scoring.Criteria[0].Most / 100}}
		}
	}

	for _, b := range f.Bidders {
		s.Bidders = append(s.Bidders, ch.standingRow(b))
	}
	low, _ := f.lowOffers(ch.rule) // prices that cannot be compared yet are not low
	for _, l := range low {
		evaluation.RowOf(&s, l.Bidder).Low = l.Text
	}

	valid := f.selectOffers(func(o Offer) bool { return !o.Void })
	means := evaluation.AddSheets(&s, scoring, f.validSheets())
	if !s.Scored || len(f.Sheets) == 0 {
		means, _ = f.nonPriceScores(scoring, valid) // without sheets it cannot fail
	}

	if f.hasTotals() {
		f.addTotals(&s, ch.rule, valid)
	} else {
		evaluation.AddScores(&s, scoring, valid, means)
	}
	if ranked, err := f.Ranked(ch.rule); err == nil && !s.Failed {
		evaluation.AddRanks(&s, ranked, f.tiedLabels(ch.rule))
	}
	return s
}

// standingRow returns b's row of the evaluation table with its identity, prices and status, but without
// marks, scores or rank.
func (ch *checker) standingRow(b Bidder) purchases.Standing {
	f, known := ch.form, ch.bids().withOnlineOffer(b)
	row := purchases.Standing{
		Label:      f.bidderLabel(b),
		Name:       b.Name,
		Members:    b.Members,
		Status:     purchases.BidValid,
		FirstPrice: known.Price,
		Sheets:     []purchases.MemberMarks{},
	}

	row.Code, _ = identity.CreditCode(known.Code)
	if len(b.Members) == 0 {
		row.NonEnterprise = identity.NonEnterpriseKind(row.Code)
	}
	row.OnRecord, _ = ch.bids().finalPriceOf(b)
	if priceIsFinal(f.Channel) {
		row.OnRecord = known.Price
	}

	at := slices.IndexFunc(f.Offers, func(o Offer) bool { return f.offerLabel(o) == row.Label })
	switch {
	case !b.Passed:
		row.Status, row.Why = purchases.BidUnqualified, b.Why
	case at < 0 && priceIsFinal(f.Channel):
		row.Status, row.Why = purchases.BidInvalid, "评审报告未列出其报价"
	case at < 0:
		row.Status, row.Why = purchases.BidLeft, "未提交最后报价"
	default:
		o := f.Offers[at]
		row.FinalPrice = o.Price
		row.Small, row.Mixed = f.sizeClass(o)
		if row.Code == "" {
			row.Code = f.firmOf(o).Code
		}
		if over := f.overLimitReason(o.Price); o.Void || over != "" {
			row.Status, row.Why = purchases.BidInvalid, cmp.Or(o.Proof, over)
		}
	}

	return row
}
