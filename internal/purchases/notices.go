package purchases

import (
	"cmp"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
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
	// Cancels reports that it ends the purchase or its round. Refund is then the last day for returning the deposits,
	// if there are any.
	Cancels bool
	Refund  calendar.Date
	// FirstOn is the day on which its step says that it has appeared elsewhere; zero: it has first appeared here.
	FirstOn calendar.Date
	// Earliest is the first day that its step could have named; zero: the day on which it appeared here.
	Earliest calendar.Date
	// Timing is set if the case follows the day on which it has appeared elsewhere.
	Timing NoticeTiming
	// Late explains a period that was counted from the notice's own day although the medium published it later. Short
	// reports that the period was cut short.
	Late  string
	Short bool
}

// NoticeTiming has what a case needs to follow the day of a notice in the designated medium.
type NoticeTiming struct {
	What    string        // the code of the notice
	StepDay calendar.Date // the day of its step
	// Possible is the first day on which it can have appeared at all. A day before NoticeDuty.Earliest is listed.
	Possible     calendar.Date
	StartsPeriod bool // a period that the case still counts begins with it
}

// FirstDay returns the first day that a placement may have. posted is the day on which the notice appeared here.
func (d NoticeDuty) FirstDay(posted calendar.Date) calendar.Date {
	first := cmp.Or(d.Earliest, posted)
	if possible := d.Timing.Possible; !possible.IsZero() && possible.Before(first) {
		return possible
	}
	return first
}

// PlacedOn returns what the case must learn when the notice has appeared elsewhere on a day, or nil if nothing follows
// from that. The zero day retracts a placement. A day after that of the step prolongs the periods of others. That of
// an early notice also postpones the buyer's invitation.
func (d NoticeDuty) PlacedOn(day calendar.Date) *procedure.Placed {
	step := d.Timing.StepDay
	placed := procedure.Placed{What: d.Timing.What}
	switch {
	case day.IsZero():
	case day.Before(step):
		placed.Day, placed.BeforeStep = day, day.Before(cmp.Or(d.Earliest, step))
	case day.After(step):
		placed.Later, placed.Postpones = day, d.Early
	}

	if !d.Timing.StartsPeriod && !placed.BeforeStep {
		return nil
	}
	return &placed
}

// ChangeStage names the optional step that publishes a change of a signed contract, such as a supplementary contract.
const ChangeStage = "contract_change"
