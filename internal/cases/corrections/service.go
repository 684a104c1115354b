// Package corrections corrects (更正) what was entered into a case by mistake: values of its form, opinions, days, the
// count of a ballot, and the transfer of a payment. It replays the case with the right values to find what follows,
// and who must confirm that.
//
// Begin with [Service.Correct]. [Service.Corrections] lists what a user may correct.
package corrections

import (
	"context"
	"encoding/json"
	"log/slog"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/payouts"
	"gongzhi/internal/clock"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/record"
	"gongzhi/rules"
)

// Service assesses and makes corrections. The principal comes with the context: see access.NewContext.
type Service struct {
	core      Core
	reader    Reader
	people    People
	simulator Simulator
	clock     clock.Clock
	logger    *slog.Logger
}

// New returns the service. It must also become the Assessor of the case service.
func New(
	core Core, reader Reader, people People, simulator Simulator, now clock.Clock, logger *slog.Logger,
) *Service {
	return &Service{
		core:      core,
		reader:    reader,
		people:    people,
		simulator: simulator,
		clock:     now,
		logger:    logger,
	}
}

// Core is the part of the case service that loads a case, chooses confirmers and delivers commands.
type Core interface {
	ExtensionOf(p procedure.Procedure) cases.Extension
	FilterEventAttachments(
		ctx context.Context, loaded cases.Loaded, events []procedure.Event, hidden []string,
	) ([]record.Attachment, error)
	FilterFiling(
		ctx context.Context,
		loaded cases.Loaded,
		v cases.FilingView,
		hidden []string,
	) (cases.FilingView, error)
	FindConfirmerAbove(
		ctx context.Context, loaded cases.Loaded, by procedure.Actor, post procedure.Holder, stage string,
	) (procedure.Holder, error)
	GuardRepeat(
		ctx context.Context,
		past cases.CasePast,
		due payouts.Transfer,
		day calendar.Date,
		a *cases.Prepared,
	) error
	LoadFilingView(ctx context.Context, loaded cases.Loaded) (cases.FilingView, error)
	LoadForReading(ctx context.Context, number string) (cases.Loaded, error)
	LoadPast(ctx context.Context, loaded cases.Loaded) (p cases.CasePast, err error)
	NewFormAttachments(
		ctx context.Context, p procedure.Procedure, number string, form json.RawMessage,
	) ([]procedure.Paper, error)
	PrincipalInActorPost(ctx context.Context, by procedure.Actor) (*access.Principal, error)
	RefuseOrReplay(
		ctx context.Context, call idempotency.Call, a cases.Prepared, why error,
	) (*cases.ActionResult, error)
	SeatingOfConfirmers(loaded cases.Loaded, by procedure.Actor) procedure.Seating
	StoreAndDeliver(
		ctx context.Context, call idempotency.Call, kase record.Case, t *record.Task, c procedure.Command,
		w cases.Input,
	) (*cases.ActionResult, error)
	ValidateInput(ctx context.Context, action cases.Action, entered cases.Input, number string) error
}

// Reader is the part of the store that corrections read. The case service has checked the scope before.
type Reader interface {
	claims.ClaimReader
	CaseDeadlines(ctx context.Context, number string) ([]record.Deadline, error)
	CaseForm(ctx context.Context, number string) (json.RawMessage, error)
	Command(ctx context.Context, id string) (record.Command, error)
	DistrictRules(ctx context.Context, district string) (rules.District, error)
}

// People reads who holds which post.
type People interface {
	procedure.Staffing
	// PostsOf returns the posts that are in force on a day.
	PostsOf(ctx context.Context, user, day string) ([]record.Post, error)
}

// Simulator runs a case's workflow in memory.
type Simulator interface {
	// Effects returns what the commands of a correction would do to a running case. form is the corrected one.
	Effects(
		ctx context.Context, f procedure.Filing, form json.RawMessage, commands []procedure.Command,
	) (schedule.Effects, error)
}
