package contracts

import (
	"fmt"
	"strconv"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/payments"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file derives a contract's rows in the list of payments.

const paymentIDPrefix = "contract."

// PaymentID returns the id of the row that the entry seq of a contract gives.
func PaymentID(contract string, seq int) string {
	return paymentIDPrefix + contract + "." + strconv.Itoa(seq)
}

// ParsePaymentID returns the contract of a row, and its entry. The entry is 0 for a row that has none.
func ParsePaymentID(id string) (contract string, seq int, isOfContract bool) {
	rest, isOfContract := strings.CutPrefix(id, paymentIDPrefix)
	contract, number, _ := strings.Cut(rest, ".")
	seq, _ = strconv.Atoi(number)
	return contract, seq, isOfContract
}

// ListPayments returns the rows of the contract id: what was paid, what the bank has returned, and what is payable.
// What the provider has paid back is a paid row with a negative sum. A reversed entry gives no row, but a reversed
// payment is noted on the next row of its milestone. The rows are those of a reader who may pay.
func (b *Book) ListPayments(id string) (rows []payments.Row) {
	blank := payments.Row{Case: b.Case, Contract: id, Title: b.Title, Unit: b.Unit, Payee: b.Provider.Label()}
	reversals := map[string][]string{} // the notes that no row has yet, by Obligation.Of
	for _, e := range b.Entries {
		subject := b.Subject(e)
		milestone := strconv.Itoa(subject.milestoneNumber())
		row := blank
		row.ID, row.State = PaymentID(id, e.Seq), payments.Paid
		switch {
		case b.Undone(e.Seq) && !b.IsReturned(e.Seq):
		case e.Undo != nil && subject.Payment != nil:
			reversals[milestone] = append(reversals[milestone], subject.Payment.describeAsReversed())
		case e.Payment != nil:
			row.Notes = reversals[milestone]
			delete(reversals, milestone)
			rows = append(rows, b.completePaidRow(row, e))
		case e.Return != nil:
			row.Purpose, row.Fen = b.EntryTitle(e), -e.Return.Fen
			row.Day, row.Voucher = e.Return.Day, e.Return.Voucher
			rows = append(rows, row)
		}
	}

	for _, o := range b.Obligations() {
		if o.Kind != ToPay {
			continue
		}
		row := blank
		row.ID, row.State = paymentIDPrefix+id+".due"+o.Of, payments.Due
		row.Purpose, row.Fen = o.Milestone, o.Fen
		row.Day, row.Notes = o.Day, reversals[o.Of]
		if o.Review != 0 {
			row.Notes = append(row.Notes, "复核同意后方可支付")
		}
		rows = append(rows, row)
	}
	return rows
}

func (p Payment) describeAsReversed() string {
	return fmt.Sprintf("%s支付的 %s 元（凭证 %s）已冲销", p.Day.Long(), rules.Yuan(p.Fen), p.Voucher)
}

// ListPaid returns the rows of the payments and repayments that stand, without the id of the contract.
func (b *Book) ListPaid() []payments.Row {
	return slicex.Filter(b.ListPayments(""), func(row payments.Row) bool { return row.State == payments.Paid })
}

func (b *Book) completePaidRow(row payments.Row, e Entry) payments.Row {
	p := e.Payment
	row.Purpose, row.Fen = b.Stages[p.Milestone-1].Name, p.Fen
	row.Day, row.Voucher = p.Day, p.Voucher
	row.Account, row.MayReturn = p.Account, b.Returnable(e.Seq)
	if !isBlank(p.Payee) {
		row.Payee = p.Payee
	}

	if e.AlreadyPaid {
		row.Notes = append(row.Notes, e.What())
	}
	switch report, isReported := b.FindBankReturn(e.Seq); {
	case b.IsReturned(e.Seq):
		row.State, row.ReturnedOn = payments.Returned, report.BankReturn.Day
		row.Notes = append(row.Notes, "退票原因："+report.BankReturn.Why)
	case isReported:
		row.Notes = append(row.Notes, "退票待复核")
	}
	return row
}

// LastDayOfRows returns a day after which none of the contract's rows lies. An unfinished contract has no such day.
func (b *Book) LastDayOfRows() (last calendar.Date, isKnown bool) {
	for _, row := range b.ListPayments("") {
		last = calendar.Later(last, row.Day)
	}
	return last, b.Finished()
}
