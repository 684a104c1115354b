package payments

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/access/partial"
	"gongzhi/internal/payments"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// This file has the one list of the payments of all sources.

// PaymentQuery chooses payments.
type PaymentQuery struct {
	From  string         `query:"from" maxLength:"10" doc:"the first day of the period; a due payment is chosen also if its last day is earlier, or if it has none"`
	To    string         `query:"to" maxLength:"10" doc:"the last day of the period"`
	Unit  string         `query:"unit" maxLength:"32" doc:"the code of the unit that pays, which selects it and the units below it"`
	Kind  procedure.Kind `query:"kind" maxLength:"64" doc:"the code of the procedure whose cases pay"`
	State payments.State `query:"state" enum:"due,paid,returned" doc:"the state of the payments"`
}

type listInput struct {
	rest.Paging
	PaymentQuery
}

// ListedPayment is a payment with the names that the list shows.
type ListedPayment struct {
	payments.Row
	UnitName string `json:"unit_name" doc:"the name of the unit that pays"`
	KindName string `json:"kind_name" doc:"the name of the case's procedure, or the word for a contract without a case"`
}

// PaymentList is a page of the chosen payments, with the totals of all pages.
type PaymentList struct {
	partial.Page[ListedPayment]
	Totals []payments.Total `json:"totals" doc:"the totals of all chosen payments, one for each chosen state"`
}

func (s *Service) listPayments(ctx context.Context, in *listInput) (*rest.Reply[PaymentList], error) {
	rows, err := s.choose(ctx, in.PaymentQuery)
	if err != nil {
		return nil, err
	}
	list := PaymentList{Totals: addUp(rows, in.State)}
	list.View = s.describeView(ctx, in.PaymentQuery)

	if in.After != "" {
		rows = slicex.Filter(rows, func(row ListedPayment) bool { return row.position() < in.After })
	}
	list.Items = append([]ListedPayment{}, rows[:min(in.Limit, len(rows))]...)
	if len(rows) > in.Limit {
		list.Next = rows[in.Limit-1].position()
	}
	return rest.Answer(list), nil
}

// position orders the list, and is the cursor of its pages. It stays valid when its row leaves the list.
func (p ListedPayment) position() string {
	const undated = "9999"
	return cmp.Or(p.Day.String(), undated) + "_" + p.ID
}

// choose returns the payments that a query chooses: those without a day, and then the latest first.
func (s *Service) choose(ctx context.Context, q PaymentQuery) (list []ListedPayment, _ error) {
	units := access.From(ctx).Units()
	filter, err := q.toFilter(units)
	if err != nil {
		return nil, err
	}

	kindNames := map[procedure.Kind]string{"": "直接登记的合同"}
	for _, p := range s.Cases.Catalog() {
		kindNames[p.Kind] = p.Name
	}

	for _, source := range s.Sources {
		rows, err := source.List(ctx, filter)
		if err != nil {
			return nil, err
		}
		for _, row := range rows {
			row.Card = "" // only the bank needs it
			kindName := cmp.Or(kindNames[row.Kind], string(row.Kind))
			list = append(list, ListedPayment{Row: row, UnitName: units[row.Unit].Name, KindName: kindName})
		}
	}

	positions := slicex.Index(list, func(p ListedPayment) (string, string) { return p.ID, p.position() })
	slices.SortFunc(list, func(a, b ListedPayment) int { return strings.Compare(positions[b.ID], positions[a.ID]) })
	return list, nil
}

func (q PaymentQuery) toFilter(units record.Tree) (f payments.Filter, err error) {
	if f.From, err = parseBound(q.From); err != nil {
		return f, err
	}
	if f.To, err = parseBound(q.To); err != nil {
		return f, err
	}
	if !f.To.IsZero() && f.To.Before(f.From) {
		return f, procedure.Invalidf(codePeriod, "截止日期不得早于起始日期。")
	}

	if q.Unit != "" {
		f.Units = listUnitsBelow(units, q.Unit)
	}
	if q.Kind != "" {
		f.Kinds = []procedure.Kind{q.Kind}
	}
	if q.State != "" {
		f.States = []payments.State{q.State}
	}
	return f, nil
}

const codePeriod = "payment.period"

// parseBound returns the zero day for a bound that is not given.
func parseBound(text string) (calendar.Date, error) {
	day, err := calendar.ParseDate(text)
	if err != nil && text != "" {
		return day, procedure.Invalidf(codePeriod, "起止日期无效，格式如 2026-01-31。")
	}
	return day, nil
}

// listUnitsBelow returns top, the units below it, and those that were merged into one of them.
func listUnitsBelow(units record.Tree, top string) []string {
	codes, area := []string{top}, []string{units[top].Path}
	for code, u := range units {
		if access.IsBelowAny(u.Path, area) || access.IsBelowAny(units[u.MergedInto].Path, area) {
			codes = append(codes, code)
		}
	}
	return codes
}

// addUp returns the total of the chosen state, or without one those of all.
func addUp(rows []ListedPayment, chosen payments.State) (totals []payments.Total) {
	plain := slicex.Map(rows, func(row ListedPayment) payments.Row { return row.Row })
	for _, state := range []payments.State{payments.Paid, payments.Due, payments.Returned} {
		if chosen == "" || chosen == state {
			totals = append(totals, payments.AddUp(plain, state))
		}
	}
	return totals
}

// describeView says whether the session sees only some of the payments that a query asks for. Call it after choose.
func (s *Service) describeView(ctx context.Context, q PaymentQuery) partial.View {
	kinds := []procedure.Kind{q.Kind}
	if q.Kind == "" {
		kinds = slicex.Map(s.Cases.Catalog(), func(p procedure.Procedure) procedure.Kind { return p.Kind })
	}
	return partial.Describe(ctx, "付款", q.Unit, partial.SightOf(ctx, kinds))
}
