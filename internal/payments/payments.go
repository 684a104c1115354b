// Package payments describes a payment in the one shape that every list of payments reads. It stores nothing: each
// Source derives its rows from the record that it keeps anyway, such as a case's answers or a contract's book.
package payments

import (
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// State says whether the money has arrived.
type State string

// The states of a payment.
const (
	Due      State = "due"
	Paid     State = "paid"
	Returned State = "returned" // the bank has sent it back (退票); another row is then due, or has been paid
)

// Title returns the Chinese name of the state.
func (s State) Title() string {
	return map[State]string{Due: "待发放", Paid: "已发放", Returned: "已退票"}[s]
}

// Row is one transfer that is due or has been made, as one user may read it. A text that she may not read says so.
type Row struct {
	ID       string         `json:"id" doc:"the id of the payment, which never changes once the payment has its task"`
	Case     string         `json:"case,omitempty" doc:"the number of the case; absent for a contract without a case"`
	Contract string         `json:"contract,omitempty" doc:"the id of the contract whose book has the payment"`
	Kind     procedure.Kind `json:"kind,omitempty" doc:"the code of the case's procedure"`
	Title    string         `json:"title" doc:"the title of the case or the contract"`
	Purpose  string         `json:"purpose" doc:"the stage and its period, or the milestone"`
	Unit     string         `json:"unit" doc:"the code of the unit that pays"`

	Payee   string `json:"payee" doc:"the name of whoever is paid"`
	Card    string `json:"card,omitempty" doc:"the payee's identity number"`
	Bank    string `json:"bank,omitempty" doc:"the bank that keeps the payee's account"`
	Account string `json:"account,omitempty" doc:"the payee's account"`
	Fen     int64  `json:"fen" doc:"the amount in fen; 100 fen are one yuan"`
	NoSum   string `json:"no_sum,omitempty" doc:"the reason why the amount is not given, in Chinese"`

	State      State         `json:"state" enum:"due,paid,returned" doc:"the state of the payment; a returned one is followed by another row"`
	Day        calendar.Date `json:"day,omitzero" doc:"the day of the transfer; for a due payment its last day, if it has one"`
	ReturnedOn calendar.Date `json:"returned_on,omitzero" doc:"the day on which the money came back"`
	Voucher    string        `json:"voucher,omitempty" doc:"the number of the voucher, or the names of its files"`
	Notes      []string      `json:"notes,omitempty" doc:"the remarks on the payment, in Chinese"`

	MayReturn bool `json:"may_return,omitempty" doc:"whether the caller may report that the bank has returned the payment"`
	MayRepeat bool `json:"may_repeat,omitempty" doc:"whether the caller may record this due row's transfer, which repeats a returned one, or waive it"`
	MayRevoke bool `json:"may_revoke,omitempty" doc:"whether the caller may revoke this paid row's transfer, which repeats a returned one, in order to record it anew"`
	NeedsFile bool `json:"needs_file,omitempty" doc:"whether that transfer needs an uploaded voucher, as the first one did"`
}

// Filter chooses rows. The zero value chooses all.
type Filter struct {
	From, To calendar.Date // bounds of Row.Day, both included
	Units    []string
	Kinds    []procedure.Kind
	States   []State
	Case     string
}

// Chooses reports whether the filter chooses a row. What is due stays due, so such a row is in every period that does
// not end before its day. Another row without a day is in no period.
func (f Filter) Chooses(row Row) bool {
	isDue := row.State == Due
	isTooEarly := !f.From.IsZero() && !isDue && (row.Day.IsZero() || row.Day.Before(f.From))
	isTooLate := !f.To.IsZero() && ((row.Day.IsZero() && !isDue) || row.Day.After(f.To))
	return !isTooEarly && !isTooLate && (f.Case == "" || f.Case == row.Case) &&
		allows(f.Units, row.Unit) && allows(f.Kinds, row.Kind) && allows(f.States, row.State)
}

func allows[T comparable](chosen []T, value T) bool {
	return len(chosen) == 0 || slices.Contains(chosen, value)
}

// Repeat is the report that a returned payment has been transferred again.
type Repeat struct {
	Day     calendar.Date `json:"day" doc:"the day of the transfer"`
	Voucher string        `json:"voucher" minLength:"1" maxLength:"60" doc:"the number of the voucher"`
	Files   []string      `json:"files,omitempty" maxItems:"50" doc:"the ids of the uploaded vouchers"`
}

// Return is the report that the bank has sent a payment back.
type Return struct {
	Day  calendar.Date `json:"day" doc:"the day on which the money came back"`
	Why  string        `json:"why" minLength:"1" maxLength:"500" text:"lines" doc:"the bank's reason"`
	Slip string        `json:"slip" minLength:"1" doc:"the id of the uploaded slip of the bank"`
}

// Waiver is the report that a returned payment is not to be made again, or that its second transfer is revoked.
type Waiver struct {
	Ground procedure.Waiver `json:"ground" enum:"not_owed,not_returned,not_repeated" doc:"the ground: not_owed if the money is no longer owed (不再发放), not_returned if the return was recorded by mistake, not_repeated if the second transfer was recorded wrongly"`
	Why    string           `json:"why" minLength:"1" maxLength:"500" text:"lines" doc:"the reason in words"`
	Files  []string         `json:"files,omitempty" maxItems:"50" doc:"the ids of the uploaded proofs"`
}

// Source derives the payments of one kind of record.
type Source interface {
	// List returns the rows that the filter chooses and the session may see.
	List(context.Context, Filter) ([]Row, error)
	// Owns reports whether an id has the form of this source's ids.
	Owns(id string) bool
	// Return reports that the bank has sent back the paid row with an id. It takes effect once it is confirmed.
	Return(ctx context.Context, id string, r Return) error
}
