package notify

import (
	"context"
	"net/url"
	"time"
)

// Parcel is one notification that is ready to be sent. It has the rendered text (Letter) and the addressing data that
// its channel needs.
type Parcel struct {
	ID string // Message-ID and idempotency key: the same delivery always has the same
	Letter
	Person Person
	Kind   Kind
	Case   string
	Task   string    // id; may be empty
	At     time.Time // case time
	Link   string    // the URL of the case; may be empty
	Result string    // the result that an SMS tells a resident, such as 已办结
	Choice Choice    // with the recipient's addresses
	// External is set instead of the letter, the person and the addresses in a parcel of the kind ToExternal.
	External *External
	// Reminder is set in a parcel of the kind RemindVoter.
	Reminder *VoterReminder

	mark string // begins a variable of the Brief, whose fixed text cannot be marked
}

// ForHolder reports whether a parcel is about a task that its recipient holds. It is false for an escalation, which
// goes to a superior.
func (p Parcel) ForHolder() bool { return p.Task != "" && p.Kind != Escalated }

// DirectLink is the link for a person to follow: to the task if it is the recipient's, otherwise Link.
func (p Parcel) DirectLink() string {
	if p.Link == "" || !p.ForHolder() {
		return p.Link
	}
	return TaskLink(p.Link, p.Task)
}

// TaskLink returns the address that opens a task of a case. A phone gets a page with only that task.
func TaskLink(caseLink, task string) string { return caseLink + "?act=" + url.QueryEscape(task) }

// Sender sends letters through one channel.
type Sender interface {
	// Send sends parcels with the same Station and returns one error for each: nil if it was accepted, a
	// retry.PermanentError if a retry cannot help, a retry.Postponed if it was not attempted.
	Send(ctx context.Context, parcels []Parcel) []error
	// Station returns the key of a parcel's destination server. Parcels are grouped by it, so that an unresponsive
	// server delays only its own.
	Station(p Parcel) string
}
