// Package opsapi has the routes of the operations console (运行监控): incidents, repairs (ops.Remedy), batches and the
// health page. It also runs batches for the worker, through the same checks.
package opsapi

import (
	"context"
	"log/slog"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/clock"
	"gongzhi/internal/notify"
	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/server/auth"
	"gongzhi/server/module"
	"gongzhi/server/rest"
)

// Deps are the dependencies of the Service. All are required unless they say otherwise.
type Deps struct {
	Access     *access.Directory
	Cases      *cases.Service
	Auth       *auth.Service
	Reader     Reader
	Incidents  Incidents
	Views      Views
	Proposals  Proposals
	Batches    Batches
	Deliveries Deliveries
	Sweeper    Sweeper
	Inspector  Inspector
	Starter    BatchStarter
	Vitals     Vitals
	Storage    Storage // optional
	// Checks are the lines that other modules add to the health page.
	Checks       []module.Check
	UnnamedProxy *rest.UnnamedProxy
	Version      string // the version of the program
	// Console returns the address of a workflow run in Temporal's own console. It is optional.
	Console func(workflow, run string) string
	Clock   clock.Clock
	Logger  *slog.Logger
}

// Service holds the handlers.
type Service struct {
	Deps
	healthCache      healthCache
	sweepTimeout     time.Duration // how long a request waits for a sweep; the sweep itself goes on
	componentTimeout time.Duration // how long a part of the machine may take to answer
}

// New returns the service.
func New(d Deps) *Service {
	return &Service{Deps: d, sweepTimeout: sweepTimeout, componentTimeout: componentTimeout}
}

// Module returns what the service adds to the program.
func (s *Service) Module() module.Module {
	return module.Module{
		Name:   "ops",
		Duties: s.dutySources(),
		Routes: s.routes(),
		Schemas: rest.Schemas{
			Prefixes: map[string]string{rest.PackageOf[ops.Counts](): "Ops"},
			Aliases: []rest.Alias{
				rest.EnumOf[ops.Kind](),
				rest.EnumOf[ops.Remedy](),
				rest.EnumOf[ops.ProposalState](),
				rest.EnumOf[ops.ItemState](),
				rest.EnumOf[module.Level](),
			},
		},
	}
}

// Reader is the part of the store that this package reads.
type Reader interface {
	// Calendar returns the calendar of a version; the empty version is the current one.
	Calendar(ctx context.Context, version string) (*calendar.Calendar, error)
	CaseTasks(ctx context.Context, number string) ([]record.Task, error)
	Cases(ctx context.Context, scope record.Scope, filter record.CaseFilter) (record.Page[record.Case], error)
	Command(ctx context.Context, id string) (record.Command, error)
	Contacts(ctx context.Context, users ...string) (map[string]record.Contact, error)
	// LateWork returns the tasks that make the cases of a scope late.
	LateWork(ctx context.Context, scope record.Scope, now time.Time) ([]record.LateWork, error)
	Post(ctx context.Context, id string) (record.Post, error)
	// PostsAround returns the posts that are held on a day in some units and in their parents.
	PostsAround(ctx context.Context, units []string, day string) (record.HeldPosts, error)
	// PostsOf returns the posts that are in force on a day.
	PostsOf(ctx context.Context, user, day string) ([]record.Post, error)
	UserByLogin(ctx context.Context, login string) (user record.User, passwordHash string, err error)
}

// Deliveries lists and retries the messages of a case.
type Deliveries interface {
	CaseDeliveries(ctx context.Context, number, after string, limit int) (record.Page[notify.Delivery], error)
	RetryDelivery(ctx context.Context, number, id string, now time.Time) error
}

// Incidents stores incidents. area is the path of the subtree that the reader monitors; an incident's cases are read
// within the session's scope.
type Incidents interface {
	Incidents(ctx context.Context, area string, f ops.Filter) (record.Page[ops.Incident], error)
	Incident(ctx context.Context, area, id string) (ops.Incident, error)
	IncidentHistory(ctx context.Context, id string) ([]ops.Entry, error)
	IncidentCases(
		ctx context.Context, scope record.Scope, id, after string, limit int,
	) (record.Page[ops.Affected], error)
	// FirstCases returns up to n cases of each incident, by incident id.
	FirstCases(ctx context.Context, scope record.Scope, ids []string, n int) (map[string][]ops.Affected, error)
	IncidentCounts(ctx context.Context, area string, today calendar.Date) (ops.Counts, error)
	// TasksByID returns some tasks, whoever may see them. It leaves out unknown and damaged ones.
	TasksByID(ctx context.Context, ids []string) (map[string]record.Task, error)
	// AppliedRemedies returns the repairs that operators have carried out on some cases, by case number.
	AppliedRemedies(ctx context.Context, numbers []string) (map[string][]ops.Applied, error)
	// Runs returns the last run of each detector.
	Runs(ctx context.Context) ([]ops.Run, error)
	// ActOnIncident returns incident.stale if the incident changed since it was read.
	ActOnIncident(ctx context.Context, area, id string, a ops.Act) (ops.Incident, error)
}

// Views stores named filters. The client chooses the id.
type Views interface {
	Views(ctx context.Context, user, page string) ([]ops.View, error)
	View(ctx context.Context, id string) (ops.View, error)
	SaveView(ctx context.Context, v ops.View) (ops.View, error)
	DeleteView(ctx context.Context, user, id string) error
}

// Sweeper runs the detectors on demand. Sweep returns when they finish or ctx ends; in that case they keep running. A
// call with the same id waits for the same sweep.
type Sweeper interface {
	Sweep(ctx context.Context, id string) error
}

// Proposals stores repairs that await a second person's approval.
type Proposals interface {
	Propose(ctx context.Context, p ops.Proposal) error
	Proposals(
		ctx context.Context, area string, state ops.ProposalState, after string, limit int,
	) ([]ops.Proposal, error)
	Proposal(ctx context.Context, area, id string) (ops.Proposal, error)
	// DecideProposal returns remedy.same_person to the proposer, and remedy.decided if the proposal is already decided.
	DecideProposal(
		ctx context.Context, area, id string, state ops.ProposalState, by, name, opinion string, at time.Time,
	) (ops.Proposal, error)
}

// Inspector inspects and repairs stuck cases in the workflow engine.
type Inspector interface {
	Inside(ctx context.Context, number string) (in record.Inside, known bool, err error)
	Retry(ctx context.Context, number string, by record.RepairRequest) error
	Hold(ctx context.Context, number string, by record.RepairRequest) error
	Rewind(ctx context.Context, number string, by record.RepairRequest) error
	Reconcile(ctx context.Context, number string, by record.RepairRequest) error
	MayAbandon(ctx context.Context, number string) error
	Abandon(ctx context.Context, number string, by record.RepairRequest) error
}

// Batches stores batches: fixed sets of cases with a repair. area is as in Incidents; empty means all.
type Batches interface {
	SaveBatch(ctx context.Context, b ops.Batch, items []ops.BatchItem) error
	Batches(ctx context.Context, area, after string, limit int) (record.Page[ops.Batch], error)
	Batch(ctx context.Context, area, id string) (ops.Batch, error)
	DraftBatches(ctx context.Context, since time.Time) ([]ops.Batch, error)
	BatchItems(
		ctx context.Context, id string, state ops.ItemState, after string, limit int,
	) (record.Page[ops.BatchItem], error)
	// ActOnBatch returns batch.stale if the batch changed since it was read.
	ActOnBatch(ctx context.Context, area, id string, a ops.BatchAct) (ops.Batch, error)
	// NextItem returns the next item without a result. found is false if there is none.
	NextItem(ctx context.Context, id string) (item ops.BatchItem, found bool, err error)
	// SettleItem records an item's result. The first result wins.
	SettleItem(ctx context.Context, id string, n int64, state ops.ItemState, text string, at time.Time) error
}

// BatchStarter starts the execution of a running batch. StartBatch is idempotent.
type BatchStarter interface {
	StartBatch(ctx context.Context, id string) error
}
