// Package activities is everything a workflow may do to the world: read the calendar and the posts, and record events.
// It declares the interfaces it needs; the store satisfies them.
package activities

import (
	"context"
	"errors"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// Recorder appends events to a case's record and folds them into the projections, in one transaction.
type Recorder interface {
	Append(ctx context.Context, number string, events []procedure.Event) (head int64, err error)
}

// Directory knows who holds which post.
type Directory interface {
	Holders(ctx context.Context, q record.HolderQuery) ([]procedure.Holder, error)
	Manned(ctx context.Context, h procedure.Holder, day string) (bool, error)
}

// Calendars gives the calendar in force, or an older version by its digest.
type Calendars interface {
	Calendar(ctx context.Context, version string) (*calendar.Calendar, error)
}

// Lists gives out numbers of list versions, once for each key.
type Lists interface {
	AllocateListVersion(ctx context.Context, district string, year int, key string) (version, base string, err error)
	List(ctx context.Context, district, version string) (record.ListVersion, error)
}

// Commands is the table of stored commands that the relay empties.
type Commands interface {
	PendingCommands(ctx context.Context, olderThan time.Time, limit int) ([]record.Command, error)
	TouchCommand(ctx context.Context, id string) error
	SettleCommand(ctx context.Context, id string, end record.CommandEnd) error
}

// Engine sends a stored command to the workflow of its case, starting it when the command says so.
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
}

// Record writes events. It is idempotent by case and sequence number, so that the engine may repeat it. Whoever has earlier events in
// reserve is told when they are missing; for anybody else that is a fault.
func (a *Activities) Record(ctx context.Context, number string, events []procedure.Event, reserve bool) (missing bool, err error) {
	_, err = a.Recorder.Append(ctx, number, events)
	if refusal, is := errors.AsType[*procedure.Error](err); is && reserve && refusal.Code == record.CodeGap {
		return true, nil
	}
	return false, err
}
