package money

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// This file finds the one sum that stands for a case in the list of cases. Everybody who sees the case sees this sum,
// so it never follows from a private field. A case has none rather than one that is only a part of its money.

// CaseAmount is the sum that a case is about.
type CaseAmount struct {
	Fen    int64  `json:"fen" doc:"the amount in fen"`
	Title  string `json:"title" doc:"what the amount is, in Chinese: 预算"`
	PartOf string `json:"part_of,omitempty" doc:"the number of the case whose amount includes this one, as a purchase's includes its lots"`
}

// CaseTotal sums up all the cases that a filter chooses.
type CaseTotal struct {
	Cases      int    `json:"cases" doc:"the number of cases"`
	Open       int    `json:"open" doc:"the number of cases that have not ended"`
	WithAmount int    `json:"with_amount" doc:"the number of cases that have an amount"`
	Parts      int    `json:"parts" doc:"the number of amounts that are not added, because another of the cases includes them"`
	Fen        *int64 `json:"fen,omitempty" doc:"the sum of the amounts in fen; absent if no case has one"`
}

// amountForm is a case's form by field.
type amountForm map[string]json.RawMessage

// readField returns the value of a field, or the zero value if the field is empty or has another type.
func readField[T any](form amountForm, field string) T {
	var value, zero T
	if json.Unmarshal(form[field], &value) != nil {
		return zero
	}
	return value
}

// FindCaseAmount returns the amount of a case with a state and a form, or nil. paidIn are the stages in which an ended
// case of a designed procedure has recorded a payment.
func FindCaseAmount(
	p procedure.Procedure, state procedure.CaseState, paidIn []string, text json.RawMessage,
) *CaseAmount {
	var form amountForm
	if json.Unmarshal(text, &form) != nil {
		return nil
	}

	switch p.Kind {
	case "admission":
		return form.sumForCommunities()
	case "small-purchase":
		return form.firstOf(p, "final", "amount")
	case "grant":
		return form.firstOf(p, "budget")
	case "grant-project":
		return asPartOf(form.firstOf(p, "fen"), readField[string](form, "call"))
	case "purchase":
		return asPartOf(form.firstOf(p, "budget"), form.dividedPurchase())
	}
	return form.sumOfPayouts(p, state, paidIn)
}

func asPartOf(amount *CaseAmount, whole string) *CaseAmount {
	if amount != nil {
		amount.PartOf = whole
	}
	return amount
}

// firstOf returns the first of some fields that has an amount, or nil.
func (form amountForm) firstOf(p procedure.Procedure, fields ...string) *CaseAmount {
	for _, field := range fields {
		if fen := readField[int64](form, field); fen > 0 {
			return &CaseAmount{Fen: fen, Title: TitleOf(p, field)}
		}
	}
	return nil
}

// sumForCommunities returns the funds of an admission, whose form has them for each community.
func (form amountForm) sumForCommunities() *CaseAmount {
	each := readField[*int64](form, "fen")
	communities := readField[[]string](form, "communities")
	if each == nil || len(communities) == 0 {
		return nil
	}
	return &CaseAmount{Fen: *each * int64(len(communities)), Title: "各社区经费合计"}
}

// dividedPurchase returns the number of the purchase of which this one is a lot, or "". A renewed lot has a budget
// of its own.
func (form amountForm) dividedPurchase() string {
	origin := readField[struct {
		Case      string
		Lot, Year int
	}](form, "origin")
	if origin.Lot == 0 || origin.Year > 0 {
		return ""
	}
	return origin.Case
}

// sumOfPayouts returns what the stages of a designed procedure pay together. Payments may be alternatives, so several
// amounts are added only when the case has ended, and then only those that it has paid. The limit that they share
// stands in while none is known.
func (form amountForm) sumOfPayouts(p procedure.Procedure, state procedure.CaseState, paidIn []string) *CaseAmount {
	paid, limits := listPayoutFields(p)
	if len(paid) == 0 || followsFromPrivate(p, slices.Concat(paid, limits)) {
		return nil
	}

	known := slicex.Filter(paid, func(field string) bool { return readField[*int64](form, field) != nil })
	if len(known) == 0 {
		if len(limits) > 1 || state == procedure.Completed {
			return nil
		}
		return form.firstOf(p, limits[0])
	}

	if len(known) > 1 || (len(paid) > 1 && !state.Open()) {
		known = slicex.Filter(known, func(field string) bool { return isPaidIn(p, paidIn, field) })
	}
	last := paid[len(paid)-1]
	if len(known) == 0 || (state.Open() && !slices.Contains(known, last)) {
		return nil
	}

	sum := &CaseAmount{Title: TitleOf(p, last)}
	if len(paid) > 1 {
		sum.Title = "各次付款合计"
	}
	for _, field := range known {
		sum.Fen += readField[int64](form, field)
	}
	return sum
}

// isPaidIn reports whether one of the named stages pays the amount in a field.
func isPaidIn(p procedure.Procedure, stages []string, field string) bool {
	return slices.ContainsFunc(p.Stages, func(s procedure.Stage) bool {
		return s.Pays != nil && s.Pays.Amount == field && slices.Contains(stages, s.Name)
	})
}

// listPayoutFields returns the fields that a designed procedure pays and their limits, each once. It returns none if a
// payment is repeated, or if its amount is not declared.
func listPayoutFields(p procedure.Procedure) (paid, limits []string) {
	if p.Definition == "" || PaysPeriodically(p) {
		return nil, nil
	}

	for _, stage := range p.Stages {
		if !stage.CanPay() {
			continue
		}
		if stage.Pays == nil || stage.Pays.Amount == "" || stage.Sign.IsCosigned() {
			return nil, nil
		}
		if !slices.Contains(paid, stage.Pays.Amount) {
			paid = append(paid, stage.Pays.Amount)
			limits = append(limits, stage.Pays.Limit)
		}
	}
	return paid, slices.Compact(limits)
}

// followsFromPrivate reports whether one of some fields is private, or is computed from a private one.
func followsFromPrivate(p procedure.Procedure, fields []string) bool {
	private, err := p.Private()
	isPrivate := func(field string) bool {
		_, is := private[field]
		return is
	}
	return err != nil || slices.ContainsFunc(fields, func(field string) bool {
		return isPrivate(field) || slices.ContainsFunc(p.AmountSources[field], isPrivate)
	})
}
