package record

import (
	"encoding/json"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
)

// A command is a user's request to a case, such as an answer to a task. It is stored first and then sent to the
// case's workflow, so that it can be resent after a failure.

// CommandState is the processing state of a command.
type CommandState string

// The states of a command.
const (
	CommandPending CommandState = "pending" // stored; the engine has not answered yet
	CommandDone    CommandState = "done"
	CommandRefused CommandState = "refused"
)

// Command is a stored command with what the person wrote.
type Command struct {
	procedure.Command
	Opinion string            `json:"opinion,omitempty"`
	Fields  json.RawMessage   `json:"fields,omitempty"`
	Files   []string          `json:"files,omitempty"`
	Papers  []procedure.Paper `json:"papers,omitempty"` // those of Files that fields of the form list
	Filing  *procedure.Filing `json:"filing,omitempty"` // the filing of ActStart
	// SecondPerson is the name of whoever has approved an operator's command; empty: nobody has.
	SecondPerson string `json:"second_person,omitempty"`
	// LateReason says why an answer with an earlier day was typed late.
	LateReason string `json:"late_reason,omitempty"`
	// Warnings are what the user was warned of, either about the application that the command files or corrects, or
	// about any other answer.
	Warnings []procedure.Finding `json:"warnings,omitzero"`
	// ToldOfPayment are the recipients of a message with the warnings about an answer that records a payment.
	ToldOfPayment []procedure.Holder `json:"told_of_payment,omitempty"`
	// ToldOfIrregular is the recipient of the message about the irregular findings among the warnings. It is nil if
	// they have been reported before, or if the message about a payment reports them.
	ToldOfIrregular *procedure.Holder `json:"told_of_irregular,omitempty"`
	// EndedDoubts are the doubts that the wrong values of a correction raise, and the right ones do not.
	EndedDoubts []procedure.Finding `json:"ended_doubts,omitempty"`
	// NoticeTexts are the bodies of a correction's notices, each with the corrected facts, by the id of the notice
	// that it corrects.
	NoticeTexts map[string]procedure.NoticeRecord `json:"notice_texts,omitempty"`
	// Opinions are the right texts of the opinions that a correction corrects, by the event of their answer.
	Opinions map[int64]string `json:"opinions,omitempty"`
	// Persons are the identity numbers in its form. The store keeps only their digests.
	Persons []claims.PersonSeen `json:"-"`
	// Request is the digest of method, path and body. Reusing an idempotency key for a different
	// request is a conflict.
	Request string       `json:"-"`
	State   CommandState `json:"state"`
	Seq     int64        `json:"seq,omitempty"` // last event recorded because of it
	// Refusal, Code and Reason are the response to a refused command, replayed when the request is
	// repeated.
	Refusal  procedure.Refusal `json:"refusal,omitempty"`
	Code     string            `json:"code,omitempty"`
	Reason   string            `json:"reason,omitempty"`
	Kept     string            `json:"kept,omitempty"` // the sentence that says the user's input was saved as a draft
	Stored   time.Time         `json:"stored"`         // engine time
	Attempts int               `json:"attempts"`
}

// EntryType returns the type of the event with which the values that the command enters take effect.
func (c Command) EntryType() procedure.EventType {
	switch {
	case c.Action == procedure.ActStart:
		return procedure.CaseStarted
	case c.Correction != nil:
		return procedure.CaseCorrected
	}
	return procedure.TaskAnswered
}

// DoubtedAnswer is a filing, an answer or a correction that has taken effect, and has raised or ended doubts.
type DoubtedAnswer struct {
	Command  string              // the id of its command
	Type     procedure.EventType // see Command.EntryType
	Seq      int64               // the event of that type
	At       time.Time           // the time of that event
	Task     string              // empty unless it is an answer
	Amends   bool                // whether it has changed the form
	Warnings []procedure.Finding // only the doubts
	Ended    []procedure.Finding // see Command.EndedDoubts
}

// CommandEnd is the outcome of a pending command: done, or refused with the response that its sender got.
type CommandEnd struct {
	State   CommandState
	Refusal procedure.Refusal
	Code    string
	Reason  string
	Kept    string
}

// Refused returns the CommandEnd to store for a command that was refused with e.
func Refused(e *procedure.Error) CommandEnd {
	return CommandEnd{
		State:   CommandRefused,
		Refusal: e.Kind,
		Code:    e.Code,
		Reason:  procedure.FullStop(e.Message),
		Kept:    e.Kept,
	}
}
