package purchasing

import (
	"gongzhi/calendar"
	"gongzhi/procedure"
)

// NoticeDuty says whether the law requires a public notice of a purchase to appear in the officially designated
// medium, outside this product, and what depends on its appearing there.
type NoticeDuty struct {
	Required     bool     // it must appear in the designated medium
	Early        bool     // it precedes the invitation of suppliers
	Invites      bool     // it invites suppliers
	Repeats      bool     // it repeats for a lot what the purchase has published
	Files        []string // the attachments that are public with it
	FileWord     string   // if set, only those of Files that have it in their names are public
	Part         string   // the part of the service that it is about, if there are several
	EndsContract bool     // it announces that the contract was terminated
	Void         string   // why it no longer stands; empty: it does
	// Cancels reports that it ends the purchase or its round. Refund is then the last day for returning the deposits,
	// if there are any.
	Cancels bool
	Refund  calendar.Date
	// Earliest is the first day on which it can have appeared elsewhere; zero: the day on which it appeared here.
	Earliest calendar.Date
	// ResultDay is the day of its step, if it announces the result in force and also appears elsewhere.
	ResultDay calendar.Date
	// Late explains a period that was counted from the notice's own day although the medium published it later. Short
	// reports that the period was cut short, or is still running.
	Late  string
	Short bool
}

// PlacedOn returns what the case must learn when the notice has appeared elsewhere on a day, or nil if no deadline
// counts from it. The zero day retracts a placement. A day after that of the step gives nobody more time.
func (d NoticeDuty) PlacedOn(day calendar.Date) *procedure.Placed {
	switch {
	case d.ResultDay.IsZero():
		return nil
	case day.Before(d.ResultDay):
		return &procedure.Placed{Day: day}
	}
	return &procedure.Placed{}
}

// ChangeStage names the optional step that publishes a change of a signed contract, such as a supplementary contract.
const ChangeStage = "contract_change"
