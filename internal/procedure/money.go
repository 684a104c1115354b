package procedure

import (
	"slices"

	"gongzhi/calendar"
)

// This file has helpers for the controls on payments. They say which amounts need which approval, and which fields
// decide how much is paid and to whom.

// Authoring marks a person as a party to a case because they have entered an amount or a payee.
const Authoring PartyKind = "authoring"

// Payout declares what a paying stage pays, and to whom. Its members name fields of the form.
type Payout struct {
	Amount string // empty: the form does not hold it
	// Limit is the approved amount from which Amount is paid. It counts where nobody has approved Amount itself, and
	// the payments that share it are added up.
	Limit    string
	Payees   []string // the payee's name; one that is entered later must agree with the earlier ones
	Accounts []string // the payee's account, compared in the same way
	Bank     string   // the bank that keeps the account; empty: the stage names none
	// Until are date fields, such as a day of death, after whose day nothing is owed.
	Until []string
	// IsByPeriod says that each period has the Amount with which it has fallen due, however late it is paid.
	IsByPeriod bool
	// Reviewed marks the rounds in which the stage's holder reviews the payment and does not make it.
	Reviewed FieldValue

	// The members below are read only by the lists of payments.
	Entered EnteredTransfer
	// Each lists the units of which each gets Amount. A unit that answers Missing is paid again by the same stage.
	Each string
	// IsInBook says that a contract's book records the transfers, and the stage's answer does not.
	IsInBook bool
}

// PeriodRun is a run of periods, at the end of each of which one stage is certain to be asked.
type PeriodRun struct {
	Periods
	Times int
	From  string // the date field from which the periods count; empty: from the day on which they are reached
	Wait  string // the Waiting.What of the waits for their ends
}

// Periods counts the periods of a PeriodRun, from 1.
type Periods interface {
	FirstDay(from string, reached calendar.Date) calendar.Date
	LastDay(first calendar.Date, n int) calendar.Date
	DescribePeriod(first calendar.Date, n int) string
}

// EnteredTransfer names the fields in which the payer of a built-in procedure describes her transfer.
type EnteredTransfer struct{ Payee, Account, Voucher string }

// FieldValue is the condition that a field has a text. The zero value never holds.
type FieldValue struct{ Field, Is string }

// Recipients returns the fields that say who is paid, each once.
func (p Payout) Recipients() []string {
	others := slices.DeleteFunc(slices.Concat(p.Accounts, []string{p.Bank}), func(field string) bool {
		return field == "" || slices.Contains(p.Payees, field)
	})
	return slices.Concat(p.Payees, others)
}

// IsAdvisory reports whether the stage's consent is only an opinion, which approves no money.
func (s Stage) IsAdvisory() bool { return s.Advises || s.Sign == Collect }

// Tier is a range of amounts that needs an approval which smaller amounts do not need.
type Tier struct {
	Reads string   // the field that decides whether a case gets this approval
	Least int64    // the lowest amount, in fen
	Below int64    // where the next tier begins; 0: nowhere
	Paid  []string // the amounts to pay for which the tier is meant
	// Stages are the tier's own stage, and then the other approvals of its post. It is empty if a jump makes the tier.
	Stages []string
}

// Includes reports whether an amount belongs to the tier.
func (t Tier) Includes(fen int64) bool { return fen >= t.Least && (t.Below == 0 || fen < t.Below) }

// TypedMoney returns the fields that people type and that decide how much is paid, or to whom.
func (r FieldRules) TypedMoney() []string {
	fields := slices.DeleteFunc(slices.Concat(r.Amounts, r.Payees, r.MoneyInputs), func(field string) bool {
		_, isComputed := r.AmountSources[field]
		return isComputed
	})
	slices.Sort(fields)
	return slices.Compact(fields)
}

// IsApprovalOf reports whether the stage reviews a field and can consent to it.
func (s Stage) IsApprovalOf(field string) bool {
	return s.Name != ConfirmationStage &&
		s.Sign != Collect &&
		s.IsReviewOf(field) &&
		(s.CanConsent() || s.Reviews != nil)
}
