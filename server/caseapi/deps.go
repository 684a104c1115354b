// Package caseapi has the routes of cases: the catalogue, filing, tasks, drafts, attachments, notices, archives and the
// lists of duties. What may be read and done is decided in package cases.
package caseapi

import (
	"context"
	"encoding/json"
	"log/slog"
	"slices"
	"sync"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/clock"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/personal"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/worklist"
	"gongzhi/internal/record"
	"gongzhi/server/auth"
	"gongzhi/server/module"
	"gongzhi/server/rest"
)

// Deps are the dependencies of the Service. All are required unless they say otherwise.
type Deps struct {
	Access      *access.Directory
	Cases       *cases.Service
	Corrections *corrections.Service
	Auth        *auth.Service
	Reader      Reader
	Templates   Templates
	Retention   personal.Store
	Periods     personal.Periods // how long the people on rolls are kept; the zero value: for ever
	ArchiveKeys func(ctx context.Context, number string) (ArchiveKeys, error)
	Lists       ListKeeper // optional: without it nobody imports a list
	Forecaster  Forecaster // optional: without it there are no forecasts
	PublicURL   string     // see rest.Proxies.Origin
	Proxies     rest.Proxies
	Clock       clock.Clock
	Logger      *slog.Logger
}

// Service holds the handlers.
type Service struct {
	Deps
	exporting sync.Mutex // exports take much memory: one is prepared at a time
}

// New returns the service.
func New(d Deps) *Service {
	return &Service{Deps: d}
}

// Module returns the service's routes and the kinds of document that every procedure has.
func (s *Service) Module() module.Module {
	return module.Module{
		Name: "cases",
		Duties: []awaited.DutySource{
			{List: s.Cases.Preparations().ListSigningDuties}, s.Cases.Debts().Source(), s.publicFiles().Source(),
		},
		Routes:    slices.Concat(s.routes(), s.documentRoutes(), s.tickedRoutes(), s.correctionRoutes()),
		Documents: s.documentKinds(),
	}
}

// Reader is the part of the store that this package reads.
type Reader interface {
	worklist.Emergencies
	Attachment(ctx context.Context, id string) (record.Attachment, error)
	Attachments(ctx context.Context, ids []string) ([]record.Attachment, error)
	// Calendar returns a version of the calendar. The empty version means the current one.
	Calendar(ctx context.Context, version string) (*calendar.Calendar, error)
	CaseAmounts(ctx context.Context, numbers []string) (map[string]*money.CaseAmount, error)
	CaseFiling(ctx context.Context, number string) (record.Filing, error)
	CaseForm(ctx context.Context, number string) (json.RawMessage, error)
	CaseTotal(ctx context.Context, scope record.Scope, filter record.CaseFilter) (money.CaseTotal, error)
	CaseWaits(ctx context.Context, number string) ([]record.Wait, error)
	Cases(ctx context.Context, scope record.Scope, filter record.CaseFilter) (record.Page[record.Case], error)
	Command(ctx context.Context, id string) (record.Command, error)
	Copies(
		ctx context.Context, scope record.Scope, unreadOnly bool, after string, limit int,
	) (record.Page[record.Copy], error)
	Draft(ctx context.Context, user, id string) (record.Draft, error)
	Drafts(ctx context.Context, user string) ([]record.Draft, error)
	Events(ctx context.Context, number string, afterSeq int64, limit int) ([]procedure.Event, error)
	// List returns one version with its items; the empty version is the newest.
	List(ctx context.Context, district, version string) (record.ListVersion, error)
	// Lists returns the versions without their items, newest first; the empty district means all.
	Lists(ctx context.Context, district string) ([]record.ListVersion, error)
	MayReadNotice(ctx context.Context, scope record.Scope, id, today string) (bool, error)
	Notice(ctx context.Context, id string) (record.Notice, error)
	Notices(ctx context.Context, filter record.NoticeFilter) (record.Page[record.Notice], error)
	Standings(ctx context.Context, scope record.Scope, kind procedure.Kind, now time.Time) ([]record.Standing, error)
	// VerifyCase recomputes the chain of a case, its head and the hash of its form.
	VerifyCase(ctx context.Context, number string) (record.Verification, error)
	// Visible reports which of the cases are within the scope.
	Visible(ctx context.Context, scope record.Scope, numbers []string) (map[string]bool, error)
}
