package contracts

import (
	"slices"
	"strings"
	"unicode"

	"gongzhi/calendar"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file handles budget that is added to a contract after its registration.

// Review is a second person's decision on added budget, a write-off, a later day of payment or a contract
// without a case (复核).
type Review struct {
	Seq      int    `json:"seq" doc:"the sequence number of the entry that awaits the review, or 1 for the contract itself"`
	Approved bool   `json:"approved"`
	Why      string `json:"why,omitempty" maxLength:"500" text:"lines" doc:"the reason for a refusal"`
}

// findReview returns the review of the entry seq, or nil.
func (b *Book) findReview(seq int) *Entry {
	if i := slices.IndexFunc(b.Entries, func(e Entry) bool { return e.Review != nil && e.Review.Seq == seq }); i >= 0 {
		return &b.Entries[i]
	}
	return nil
}

// AwaitsReview reports whether an entry needs a second person, and none has decided.
func (b *Book) AwaitsReview(seq int) bool {
	return b.HasEntry(seq) &&
		(b.Entries[seq-1].Pending || b.Postpones(seq)) &&
		!b.Undone(seq) &&
		b.findReview(seq) == nil
}

// isRefused reports whether a reviewer has rejected the entry seq.
func (b *Book) isRefused(seq int) bool {
	r := b.findReview(seq)
	return r != nil && !r.Review.Approved
}

// grantedFunds returns the budgets in force: the agreed ones, and added ones that are not reversed,
// rejected or awaiting review.
func (b *Book) grantedFunds() []Fund {
	funds := slices.Clone(b.Entries[0].Agreed.Funds)
	for _, e := range b.EntriesInForce() {
		if e.Fund != nil && !b.AwaitsReview(e.Seq) && !b.isRefused(e.Seq) {
			funds = append(funds, *e.Fund)
		}
	}
	return funds
}

// applyFund recomputes b.Funds, and posts the added budget f to the ledger under the entry number seq.
func (b *Book) applyFund(seq int, f Fund) {
	b.Funds = b.grantedFunds()
	b.post(seq, Granted, Funds, f.Fen)
}

// checkFund refuses added budget for too late a year, without a document number, entered twice, or beyond the
// contract's needs.
func (ch checker) checkFund(f Fund) error {
	if err := f.check(ch.Terms); err != nil {
		return err
	}
	if until, _ := calendar.ParseDate(ch.Term.Until); f.Year > max(until.Year+1, ch.today.Year) {
		return invalidf(CodeBudget, "合同于 %s 到期，不涉及 %d 年的预算，请核对年度。", until, f.Year)
	}
	if !strings.ContainsFunc(f.Basis, unicode.IsDigit) {
		return invalidf(CodeBudget, "“%.40s”不是有效的批复文号。请按预算批复填写文号，如“财预〔2027〕12号”。", f.Basis)
	}

	have := ch.FundsOf(f.Year)
	for _, e := range ch.EntriesInForce() {
		if e.Fund == nil || e.Fund.Year != f.Year || ch.isRefused(e.Seq) {
			continue
		}
		if e.Fund.Fen == f.Fen && identity.SameReference(e.Fund.Basis, f.Basis) {
			return conflictf(CodeTwice, "%s 批复的该笔预算已登记在第 %d 笔。", e.Fund.Basis, e.Seq)
		}
		if ch.AwaitsReview(e.Seq) {
			have += e.Fund.Fen
		}
	}

	if most := max(ch.Budget, ch.Total()); have+f.Fen > most {
		return conflictf(CodeBudget,
			"%d 年已有预算 %s 元（含待复核的金额），最多再增加 %s 元：单个年度的预算不得超过采购预算或合同总额 %s 元。批复中含其他项目的，仅填写本合同的部分。",
			f.Year, rules.Yuan(have), rules.Yuan(max(most-have, 0)), rules.Yuan(most))
	}

	return nil
}

// isOverdrawn reports whether the payments of some year exceed the sum of its budget and the unspent budget
// of the year before.
func (b *Book) isOverdrawn() bool {
	return slices.ContainsFunc(b.EntriesInForce(), func(e Entry) bool {
		if e.Payment == nil {
			return false
		}
		before := e.Payment.Day.Year - 1
		return b.DrawnFrom(before) > b.FundsOf(before)
	})
}

// PaidIn returns the amount paid in a year.
func (b *Book) PaidIn(year int) (fen int64) {
	for _, e := range b.EntriesInForce() {
		if e.Payment != nil && e.Payment.Day.Year == year {
			fen += e.Payment.Fen
		}
	}
	return fen
}

// FundsOf returns the budget of a year.
func (b *Book) FundsOf(year int) (fen int64) {
	for _, f := range b.Funds {
		if f.Year == year {
			fen += f.Fen
		}
	}
	return fen
}

// DrawnFrom returns what was paid out of a year's budget: in that year, and in the next year beyond that year's own
// budget (结转, 预算法第四十二条).
func (b *Book) DrawnFrom(year int) int64 {
	return min(b.PaidIn(year), b.FundsOf(year)) + max(b.PaidIn(year+1)-b.FundsOf(year+1), 0)
}

// availableFunds returns what can still be paid in a year: the rest of its own budget, and then
// that of the year before.
func (b *Book) availableFunds(year int) int64 {
	own := b.FundsOf(year) - b.DrawnFrom(year)
	// If the next year has used this year's remainder, this year stayed within its own budget and took nothing
	// from the year before.
	if b.PaidIn(year+1) > b.FundsOf(year+1) {
		return own
	}
	return own + b.FundsOf(year-1) - b.DrawnFrom(year-1)
}
