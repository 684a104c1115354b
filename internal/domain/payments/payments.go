// Package payments describes a payment in the one shape that every list of payments reads. It stores nothing: each
// Source derives its rows from the record that it keeps anyway, such as a case's answers or a contract's book.
package payments

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

// State says whether the money has arrived.
type State string

// The states of a payment.
const (
	Due      State = "due"
	Paid     State = "paid"
	Returned State = "returned" // the bank has sent it back (退票); another row is then due, or has been paid
)

// Row is one transfer that is due or has been made, as one user may read it. A text that she may not read says so.
type Row struct {
	ID       string // never changes, and names the row among those of all sources
	Case     string // empty for a contract without a case
	Contract string // id
	Kind     procedure.Kind
	Title    string // of the case or the contract
	Purpose  string // such as the stage and its period, or the milestone
	Unit     string // the code of the unit that pays

	Payee, Card   string
	Bank, Account string
	Fen           int64
	NoSum         string // why Fen is not given, or ""

	State      State
	Day        calendar.Date // on which it was paid; for a due row its last day, if it has one
	ReturnedOn calendar.Date
	Voucher    string
	Notes      []string
}

// Filter chooses rows. The zero value chooses all.
type Filter struct {
	From, To calendar.Date // bounds of Row.Day, both included
	Units    []string
	Kinds    []procedure.Kind
	States   []State
	Case     string
}

// Return is the report that the bank has sent a payment back.
type Return struct {
	Day  calendar.Date `json:"day" doc:"the day on which the money came back"`
	Why  string        `json:"why" minLength:"1" maxLength:"500" text:"lines" doc:"the bank's reason"`
	Slip string        `json:"slip" minLength:"1" doc:"the id of the uploaded slip of the bank"`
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
