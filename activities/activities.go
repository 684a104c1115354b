// Package activities holds the Temporal activities, through which workflows do all I/O: reading the calendar and the
// posts, recording events, sending notifications. It declares the interfaces it needs; the store implements them.
package activities

import (
	"context"
	"errors"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Recorder appends events to a case's event log and applies them to the projections, in one transaction.
type Recorder interface {
	Append(ctx context.Context, number string, events []procedure.Event) (head int64, err error)
}

// Directory looks up who holds a post.
type Directory interface {
	Holders(ctx context.Context, q record.HolderQuery) ([]procedure.Holder, error)
	Manned(ctx context.Context, h procedure.Holder, day string) (bool, error)
	IsInTerm(ctx context.Context, h procedure.Holder, day string) (bool, error)
}

// Calendars returns the current calendar, or an older version by its digest.
type Calendars interface {
	Calendar(ctx context.Context, version string) (*calendar.Calendar, error)
}

// Lists allocates list version numbers, once per key, and reads list versions.
type Lists interface {
	ListOwner(ctx context.Context, district string) (string, error)
	AllocateListVersion(ctx context.Context, district string, year int, key string) (version, base string, err error)
	List(ctx context.Context, district, version string) (record.ListVersion, error)
}

// Commands is the outbox of stored commands that RelayCommands drains.
type Commands interface {
	PendingCommands(ctx context.Context, olderThan time.Time, limit int) ([]record.Command, error)
	TouchCommand(ctx context.Context, id string) error
	SettleCommand(ctx context.Context, id string, end record.CommandEnd) error
}

// Engine sends a stored command to its case's workflow, and starts the workflow if the command says so.
type Engine interface {
	Send(ctx context.Context, c record.Command) (procedure.Receipt, error)
}

// Activities holds what the activities need. Its methods are the activities.
type Activities struct {
	Recorder  Recorder
	Directory Directory
	Calendars Calendars
	Lists     Lists
	Parties   Parties // nil: nobody is recused, as in a forecast

	Connections Connections
}

// Record appends events to a case's event log, idempotently by case and sequence number. If the log lacks earlier
// events, Record fails, unless reserve says that the caller still has those events and can resend them: then it
// returns missing = true.
func (a *Activities) Record(
	ctx context.Context, number string, events []procedure.Event, reserve bool,
) (missing bool, err error) {
	_, err = a.Recorder.Append(ctx, number, events)
	if refusal, is := errors.AsType[*procedure.Error](err); is && reserve && refusal.Code == record.CodeGap {
		return true, nil
	}
	return false, err
}
