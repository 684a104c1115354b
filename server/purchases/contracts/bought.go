package contracts

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/access/partial"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/payments"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file lists everything that was bought. A purchase with a registered contract is read from its book, and any
// other from its case. Lots, renewals and the projects of a grant have a contract each, and so a row each.

// boughtSource says where the sums of a purchase are recorded. Its value is the word that the table shows.
type boughtSource string

const (
	sourceBook         boughtSource = "合同台账"
	sourceCase         boughtSource = "办件中登记"
	sourceUnregistered boughtSource = "合同待登记"
)

const unregisteredRemark = "合同尚未登记，支付情况不详"

// boughtRow is a purchase, a small purchase or a grant. Amounts are in fen.
type boughtRow struct {
	source    boughtSource
	isSmall   bool
	channel   rules.Channel
	number    string // of its case
	contract  string // the contract's number
	title     string
	buyer     string
	buyerCode string
	applicant record.Unit   // the unit that has filed its case, and without a case the buyer
	served    []string      // the names of the communities that it serves
	day       calendar.Date // of the signing or, without a contract, of the purchase
	fund      string        // as its case names it
	budgets   []string      // the documents that grant the money of its contract
	item      string
	supplier  string
	state     string
	remarks   []string

	agreed int64
	paid   *int64 // in all years, less what has come back; nil: unknown

	// moves are all payments and repayments if hasAllMoves, and otherwise those that are known.
	moves       []payments.Row
	hasAllMoves bool

	terms *contracts.Terms     // nil unless the source is sourceBook
	form  *purchases.SmallForm // nil unless the source is sourceCase
}

// belongsTo reports whether the purchase was made in a year, or money has moved for it then or may have.
func (r boughtRow) belongsTo(year int) bool {
	mayHaveMoved := !r.hasAllMoves && r.source == sourceBook && r.day.Year < year
	return r.day.Year == year || mayHaveMoved || len(r.listMovesOf(year)) > 0
}

func (r boughtRow) listMovesOf(year int) []payments.Row {
	return slicex.Filter(r.moves, func(m payments.Row) bool { return m.Day.Year == year })
}

func sumPayments(rows []payments.Row) int64 {
	return slicex.Sum(rows, func(row payments.Row) int64 { return row.Fen })
}

// listBought returns what the session sees of a year's purchases, by buyer and day. unit is that of ContractFilter.
func (s *Service) listBought(ctx context.Context, unit string, year int) ([]boughtRow, error) {
	inBooks, err := s.listBoughtInBooks(ctx, unit)
	if err != nil {
		return nil, err
	}
	inCases, err := s.listBoughtInCases(ctx, unit, year)
	if err != nil {
		return nil, err
	}

	inBooks = mergeFormerCopies(inBooks, inCases)
	noteRepeats(inBooks, inCases)
	rows := slicex.Filter(slices.Concat(inBooks, inCases), func(r boughtRow) bool { return r.belongsTo(year) })
	slices.SortFunc(rows, func(a, b boughtRow) int {
		return cmp.Or(
			cmp.Compare(a.buyer, b.buyer),
			cmp.Compare(a.day.String(), b.day.String()),
			cmp.Compare(a.number, b.number),
			cmp.Compare(a.contract, b.contract),
		)
	})
	return rows, nil
}

// noteRepeats adds a remark to both rows if a contract without a case may repeat a small purchase.
func noteRepeats(inBooks, inCases []boughtRow) {
	for i, book := range inBooks {
		for j, small := range inCases {
			if small.form != nil && small.buyerCode == book.buyerCode && book.terms.MayRepeat(*small.form) {
				inBooks[i].remarks = append(inBooks[i].remarks, "可能与办件 "+small.number+" 重复，请核对")
				inCases[j].remarks = append(inCases[j].remarks, "可能与合同 "+book.contract+" 重复，请核对")
			}
		}
	}
}

// nameServed returns the names of the communities with some codes. It returns 全街道 for none, as a form means it, and
// for all communities of a street that has several.
func nameServed(units map[string]record.Unit, street string, codes []string) []string {
	isWhole := len(codes) > 1
	for code, u := range units {
		if u.Level == procedure.Community && u.Parent == street && !u.Disabled && !slices.Contains(codes, code) {
			isWhole = false
		}
	}
	isOutside := func(code string) bool { return units[code].Parent != street }

	if len(codes) == 0 || (isWhole && !slices.ContainsFunc(codes, isOutside)) {
		return []string{"全街道"}
	}
	return slicex.Map(codes, func(code string) string { return units[code].Name })
}

// describeBoughtView says whether the session sees only some of the contracts, or of the cases that lead to one. A
// street buys for its communities, so only somebody who sees the street's cases sees all that a community has got.
func (s *Service) describeBoughtView(ctx context.Context, unit string) partial.View {
	units := access.From(ctx).Units()
	seesCases := partial.SightOf(ctx, s.listBuyingKinds())
	return partial.Describe(ctx, "采购", unit, func(area string) bool {
		buyer := area
		if units[area].Level == procedure.Community {
			buyer = units.StreetOf(area)
		}
		return seesCases(buyer) && s.canSeeAnyUnit(ctx, []string{area}, units)
	})
}

// listBuyingKinds returns the procedures whose cases can lead to a contract.
func (s *Service) listBuyingKinds() (kinds []procedure.Kind) {
	for kind, hooks := range s.Hooks {
		if hooks.SignedContract != nil {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}

// listBoughtInBooks returns a row for each contract of the register, apart from the void ones.
func (s *Service) listBoughtInBooks(ctx context.Context, unit string) (rows []boughtRow, _ error) {
	visible, err := s.visibleContracts(ctx, unit)
	if err != nil {
		return nil, err
	}

	units := access.From(ctx).Units()
	for _, c := range visible {
		if c.Void {
			continue
		}
		book, err := s.loadBookForExport(ctx, c.ID)
		if err != nil {
			return nil, err
		}
		kase, err := s.loadContractCase(ctx, book)
		if err := damage.Skip(ctx, err); err != nil {
			return nil, err
		}
		fund, err := s.findFundOfCase(ctx, kase)
		if err := damage.Skip(ctx, err); err != nil {
			return nil, err
		}

		row := boughtRow{
			source:      sourceBook,
			isSmall:     kase.Kind == purchases.Small || (c.Case == "" && book.Channel == rules.BelowLimit),
			channel:     book.Channel,
			number:      c.Case,
			contract:    c.Number,
			title:       c.Title,
			buyer:       c.Buyer,
			buyerCode:   c.Unit,
			applicant:   units[cmp.Or(kase.Unit, c.Unit)],
			served:      nameServed(units, c.Unit, c.Communities),
			day:         c.Signed,
			fund:        fund,
			item:        book.Item,
			supplier:    c.Provider,
			state:       c.describeState(),
			agreed:      c.Price,
			paid:        &c.Paid,
			moves:       book.ListPaid(),
			hasAllMoves: len(book.Entries) > 0 && book.Broken == 0,
			terms:       &book.Terms,
		}
		for _, granted := range book.Funds {
			if granted.Basis != fund { // a signing registers the case's fund in place of a document
				row.budgets = record.AppendOnce(row.budgets, granted.Basis)
			}
		}

		switch {
		case !row.hasAllMoves:
			row.remarks = []string{"合同记录已在数据库中被改动，各年度的支付不详"}
		case c.Rejected:
			row.remarks = []string{"复核未通过"}
		}
		rows = append(rows, row)
	}
	return rows, nil
}

// findFundOfCase returns the fund (经费来源) that the case of a contract names. It is "" for the zero case, and if the
// case has cancelled its contract.
func (s *Service) findFundOfCase(ctx context.Context, kase record.Case) (string, error) {
	if s.Hooks[kase.Kind].SignedContract == nil {
		return "", nil
	}
	signed, err := s.LoadSignedContract(ctx, kase)
	if err != nil || signed == nil {
		return "", err
	}
	return signed.BudgetLine, nil
}

// listBoughtInCases returns a row for each visible case that has bought something and has no contract in the register.
// Only those that belong to a year have their payments.
func (s *Service) listBoughtInCases(ctx context.Context, unit string, year int) (rows []boughtRow, _ error) {
	list, err := s.listCasesWithoutBook(ctx, record.CaseFilter{})
	if err != nil {
		return nil, err
	}
	forms, err := s.readSmallForms(ctx, list)
	if err != nil {
		return nil, err
	}
	paid, err := s.listPaidInCases(ctx, list, forms, year)
	if err != nil {
		return nil, err
	}

	units := access.From(ctx).Units()
	for _, kase := range list {
		row, communities, err := s.readBoughtInCase(ctx, kase, forms[kase.Number])
		if err := damage.Skip(ctx, err); err != nil {
			return nil, fmt.Errorf("the purchase %s: %w", kase.Number, err)
		}
		if row == nil || !isAnyWithin(units, append([]string{kase.Unit}, communities...), unit) {
			continue
		}

		row.number, row.buyerCode = kase.Number, buyerOf(ctx, kase)
		row.buyer = units[row.buyerCode].Name
		row.applicant, row.served = units[kase.Unit], nameServed(units, row.buyerCode, communities)
		row.isSmall = kase.Kind == purchases.Small
		if row.source == sourceCase {
			row.setPaidInCase(paid[kase.Number])
		}
		rows = append(rows, *row)
	}
	return rows, nil
}

// setPaidInCase gives the row the payments that its case records. If one has no amount, its sums are unknown.
func (r *boughtRow) setPaidInCase(paid []payments.Row) {
	r.moves = paid
	r.hasAllMoves = !slices.ContainsFunc(paid, func(row payments.Row) bool { return row.NoSum != "" })
	if r.hasAllMoves {
		r.paid = new(sumPayments(paid))
	}
}

// listPaidInCases returns, by case number, all payments of those small purchases in a list that were made or paid in a
// year, or may have been paid then in a book: see mergeFormerCopies.
func (s *Service) listPaidInCases(
	ctx context.Context, list []record.Case, forms map[string]*purchases.SmallForm, year int,
) (map[string][]payments.Row, error) {
	isPaid := []payments.State{payments.Paid}
	inYear, err := s.Cases.ListPayments(ctx, payments.Filter{
		From:   calendar.Date{Year: year, Month: time.January, Day: 1},
		To:     calendar.Date{Year: year, Month: time.December, Day: 31},
		Kinds:  []procedure.Kind{purchases.Small},
		States: isPaid,
	})
	if err != nil {
		return nil, err
	}

	isPaidInYear := slicex.Index(inYear, func(row payments.Row) (string, bool) { return row.Case, true })
	ofYear := slicex.Filter(list, func(c record.Case) bool {
		form := forms[c.Number]
		return form != nil && (form.From.Year == year || isPaidInYear[c.Number] || form.OwnContract != "")
	})
	rows, err := s.Cases.ListPaymentsOf(ctx, ofYear, payments.Filter{States: isPaid})

	paid := map[string][]payments.Row{}
	for _, row := range rows {
		paid[row.Case] = append(paid[row.Case], row)
	}
	return paid, err
}

// listCasesWithoutBook returns the visible cases of a filter that buy, are open or completed, and have no contract in
// force.
func (s *Service) listCasesWithoutBook(ctx context.Context, filter record.CaseFilter) ([]record.Case, error) {
	kinds := s.listBuyingKinds()
	if len(kinds) == 0 { // a filter without kinds would select all cases
		return nil, nil
	}

	summaries, err := s.Contracts.Contracts(ctx) // also those that the session does not see
	if err != nil {
		return nil, err
	}
	hasBook := map[string]bool{}
	for _, c := range summaries {
		hasBook[c.Case] = hasBook[c.Case] || c.IsInForceFor(c.Case)
	}

	filter.Kinds = kinds
	filter.Sort, filter.Limit = "started", 200
	all, err := record.ReadAll(func(after string) (record.Page[record.Case], error) {
		filter.After = after
		return s.Reader.Cases(ctx, access.From(ctx).Scope, filter)
	})
	return slicex.Filter(all, func(c record.Case) bool {
		return !hasBook[c.Number] && (c.State.Open() || c.State == procedure.Completed)
	}), err
}

// readSmallForms returns the current forms of the small purchases among some cases, by case number.
func (s *Service) readSmallForms(
	ctx context.Context,
	list []record.Case,
) (map[string]*purchases.SmallForm, error) {
	small := slicex.Filter(list, func(c record.Case) bool { return c.Kind == purchases.Small })
	forms := map[string]*purchases.SmallForm{}
	err := s.Cases.EachShownForm(ctx, small, func(shown cases.ShownForm) error {
		if shown.IsUnreadable {
			return nil
		}
		form := new(purchases.SmallForm)
		forms[shown.Number] = form
		return json.Unmarshal(shown.Values, form)
	})
	return forms, err
}

// readBoughtInCase returns what a case without a book has bought, and for which communities. The row is nil if nothing
// is bought yet. small is the form of a small purchase, and otherwise nil.
func (s *Service) readBoughtInCase(
	ctx context.Context, kase record.Case, small *purchases.SmallForm,
) (_ *boughtRow, communities []string, _ error) {
	if small == nil || !small.SignedOn.IsZero() {
		signed, err := s.LoadSignedContract(ctx, kase)
		if err != nil {
			return nil, nil, err
		}
		if signed != nil {
			return newUnregisteredRow(kase.Number, *signed), signed.Communities, nil
		}
	}
	if small == nil {
		return nil, nil, nil
	}

	state, err := s.describeSmallState(ctx, kase, *small)
	if err != nil || state == "" {
		return nil, nil, err
	}
	return newRowPaidInCase(kase, *small, state), small.Communities, nil
}

// newUnregisteredRow returns the row of a signed contract that has no book, so that its payments are unknown.
func newUnregisteredRow(number string, signed purchases.SignedContract) *boughtRow {
	terms := contracts.FromPurchase(number, signed)
	return &boughtRow{
		source:   sourceUnregistered,
		channel:  terms.Channel,
		contract: terms.Number,
		title:    terms.Title,
		day:      terms.Signed,
		fund:     signed.BudgetLine,
		item:     terms.Item,
		supplier: terms.Provider.Label(),
		state:    "已签订",
		remarks:  []string{unregisteredRemark},
		agreed:   terms.Price,
	}
}

// describeSmallState says in Chinese how far a small purchase without a contract has come. It returns "" if the
// purchase has not come to its acceptance, as while it awaits an approval, a signing or its first day.
func (s *Service) describeSmallState(
	ctx context.Context,
	kase record.Case,
	form purchases.SmallForm,
) (string, error) {
	if kase.State == procedure.Completed {
		return "已办结", nil
	}

	desk, err := s.Reader.CaseDesk(ctx, access.Everything, kase.Number)
	asksAcceptance := func(t record.Task) bool { return t.Stage == purchases.SmallAcceptance && t.Unfinished() }
	switch {
	case err != nil:
		return "", err
	case slices.ContainsFunc(desk.Tasks, asksAcceptance) && form.From.String() <= s.Clock.Today():
		return "待验收", nil
	case !form.AcceptedOn.IsZero():
		return "已验收，未支付", nil
	}
	return "", nil
}

// newRowPaidInCase returns the row of a small purchase that is paid in its case, without its payments.
func newRowPaidInCase(kase record.Case, form purchases.SmallForm, state string) *boughtRow {
	row := &boughtRow{
		source:   sourceCase,
		contract: form.OwnContract,
		channel:  rules.BelowLimit,
		title:    form.Title,
		day:      form.From,
		fund:     form.BudgetLine,
		item:     form.Item,
		supplier: form.Supplier,
		state:    state,
		agreed:   form.Amount,
		form:     &form,
	}

	if form.Final != 0 && form.Final != form.Amount {
		row.remarks = []string{"验收的实际金额为 " + rules.Yuan(form.Final) + " 元"}
	}
	if note := kase.ReturnNote(); note != "" {
		row.remarks = append(row.remarks, note)
	}
	return row
}
