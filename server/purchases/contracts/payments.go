package contracts

import (
	"context"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/payments"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// bookPayments is the payments.Source of the contracts' books.
type bookPayments struct{ *Service }

// List implements payments.Source.
func (s bookPayments) List(ctx context.Context, f payments.Filter) (rows []payments.Row, _ error) {
	all, err := s.Contracts.ContractsWithPayments(ctx, f)
	if err != nil {
		return nil, err
	}
	units := access.From(ctx).Units()
	visible := slicex.Filter(all, func(c contracts.Summary) bool { return s.canSeeSummary(ctx, c, units) })

	numbers := slicex.FilterMap(visible, func(c contracts.Summary) (string, bool) { return c.Case, c.Case != "" })
	cases, err := s.Reader.CasesByNumber(ctx, numbers)
	if err != nil {
		return nil, err
	}

	for _, c := range visible {
		if len(f.Kinds) > 0 && !slices.Contains(f.Kinds, cases[c.Case].Kind) {
			continue
		}
		own, err := s.listOfContract(ctx, c, cases[c.Case], f)
		if err != nil {
			return nil, err
		}
		rows = append(rows, own...)
	}

	unregistered, err := s.listUnregistered(ctx, f)
	return append(rows, unregistered...), err
}

// listUnregistered returns a row for each running purchase whose signed contract has no book. It says that the payments
// are unknown, in every period from the signing on.
func (s bookPayments) listUnregistered(ctx context.Context, f payments.Filter) (rows []payments.Row, _ error) {
	list, err := s.listCasesWithoutBook(ctx, record.CaseFilter{Open: new(true)})
	if err := damage.Skip(ctx, err); err != nil {
		return nil, err
	}

	f.From = calendar.Date{}
	for _, kase := range list {
		signed, err := s.LoadSignedContract(ctx, kase)
		if err := damage.Skip(ctx, err); err != nil {
			return nil, err
		}
		if signed == nil {
			continue
		}

		terms := contracts.FromPurchase(kase.Number, *signed)
		row := payments.Row{
			ID:    contracts.PaymentID(kase.Number, 0),
			Case:  kase.Number,
			Kind:  kase.Kind,
			Title: terms.Title,
			Unit:  buyerOf(ctx, kase),
			Payee: terms.Provider.Label(),
			NoSum: unregisteredRemark,
			State: payments.Paid,
		}
		earliest := row
		earliest.Day = terms.Signed
		if f.Chooses(earliest) {
			rows = append(rows, row)
		}
	}
	return rows, nil
}

// listOfContract returns the rows of a visible contract that f chooses. If its entries were altered in the database, a
// further row says that the rest is unknown, whatever the period and the state.
func (s bookPayments) listOfContract(
	ctx context.Context, c contracts.Summary, kase record.Case, f payments.Filter,
) ([]payments.Row, error) {
	book, err := s.loadCachedBook(ctx, c)
	if procedure.AsError(err) != nil {
		return []payments.Row{newUnknownRow(c, kase)}, nil
	}
	if err != nil {
		return nil, err
	}

	if c.DependsOnHolds(calendar.DateOf(s.Clock.Now())) {
		if book, err = s.applyHolds(ctx, book, kase); err != nil {
			return []payments.Row{newUnknownRow(c, kase)}, damage.Skip(ctx, err)
		}
	}

	who := access.From(ctx)
	_, mayPay := findPayer(who.Seats(""), c.Unit, who.Units())
	rows := book.ListPayments(c.ID)
	for i := range rows {
		rows[i].Kind = kase.Kind
		rows[i].MayReturn = rows[i].MayReturn && mayPay
		if !mayPay {
			rows[i].Account = contracts.AbridgeAccount(rows[i].Account)
		}
	}

	rows, err = s.applyCaseToDueRows(ctx, runningContract{book: book, kase: kase}, slicex.Filter(rows, f.Chooses))
	if book.Broken > 0 {
		rows = append(rows, newUnknownRow(c, kase))
	}
	return rows, err
}

func newUnknownRow(c contracts.Summary, kase record.Case) payments.Row {
	return payments.Row{
		ID:       contracts.PaymentID(c.ID, 0),
		Case:     c.Case,
		Contract: c.ID,
		Kind:     kase.Kind,
		Title:    c.Title,
		Unit:     c.Unit,
		Payee:    c.Provider,
		NoSum:    "记录无法读取，金额不详",
		State:    payments.Paid,
	}
}

// applyCaseToDueRows drops what is due under a contract that its case has cancelled, and adds the warnings of a
// challenge or a complaint to the other due rows.
func (s bookPayments) applyCaseToDueRows(
	ctx context.Context, c runningContract, rows []payments.Row,
) ([]payments.Row, error) {
	isDue := func(row payments.Row) bool { return row.State == payments.Due }
	if !slices.ContainsFunc(rows, isDue) {
		return rows, nil
	}

	isCancelled, err := s.isCancelled(ctx, c)
	if err != nil || isCancelled {
		return slices.DeleteFunc(rows, isDue), damage.Skip(ctx, err)
	}

	cautions, err := s.listCautions(ctx, VisibleContract{Book: c.book, kase: c.kase})
	for i, row := range rows {
		if isDue(row) {
			rows[i].Notes = append(row.Notes, cautions...)
		}
	}
	return rows, damage.Skip(ctx, err)
}

// Owns implements payments.Source.
func (bookPayments) Owns(id string) bool {
	_, _, isOfContract := contracts.ParsePaymentID(id)
	return isOfContract
}

// Return implements payments.Source.
func (s bookPayments) Return(ctx context.Context, id string, r payments.Return) error {
	contract, seq, _ := contracts.ParsePaymentID(id)
	report := contracts.BankReturn{Seq: seq, Day: r.Day, Why: r.Why, Slip: r.Slip}
	_, err := s.writeEntry(ctx, contract, ContractEntry{bankReturn: &report})
	return err
}

// mayReadSlip reports whether an entry has a slip of the bank that the session may download. A slip shows the account,
// so it is only for those who pay, review or audit.
func (s *Service) mayReadSlip(ctx context.Context, h VisibleContract, seq int) (bool, error) {
	if !h.Book.HasEntry(seq) || h.Book.Entries[seq-1].BankReturn == nil {
		return false, nil
	}

	district := access.DistrictOf(h.Book.Unit, h.Units)
	audits := func(post record.Post) bool {
		return post.Role == procedure.Auditor && access.DistrictOf(post.Unit, h.Units) == district
	}
	if h.may.Pay || slices.ContainsFunc(access.From(ctx).Usable(), audits) {
		return true, nil
	}
	_, reviews, err := s.findSuperior(ctx, h, seq)
	return reviews, err
}

type slipInput struct {
	rest.IDPath
	Seq int `path:"seq" doc:"the sequence number of the entry that reports the return"`
}

func (s *Service) downloadSlip(ctx context.Context, in *slipInput) (*rest.Stream, error) {
	h, err := s.LoadContract(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	may, err := s.mayReadSlip(ctx, h, in.Seq)
	if err != nil {
		return nil, err
	}
	if !may {
		return nil, procedure.Errorf(procedure.NotFound, record.CodeAttachment, "未找到该退票回单，或您无权查看。")
	}

	slip, err := s.Reader.Attachment(ctx, h.Book.Entries[in.Seq-1].BankReturn.Slip)
	if err != nil {
		return nil, err
	}
	content, err := s.Cases.Blobs.Open(ctx, slip.SHA256)
	if err != nil {
		return nil, fmt.Errorf("content of a bank's slip: %w", err)
	}
	return rest.StoredFile(s.Logger, slip.Name, slip.Type, slip.Size, content), nil
}

// Payments returns the payments under contracts, as a source for the list of all payments.
func (s *Service) Payments() payments.Source { return bookPayments{s} }
