// Package reporting has the routes that aggregate cases: the leader's page, the deadline board, the performance report,
// registers and indicators.
package reporting

import (
	"context"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/clock"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/reports/indicators"
	"gongzhi/server/module"
	"gongzhi/server/rest"
)

// Deps are the dependencies of the Service. All are required unless they say otherwise.
type Deps struct {
	Access     *access.Directory
	Cases      *cases.Service
	Reader     Reader
	Registers  Registers
	Indicators Indicators
	Clock      clock.Clock
	Topics     []record.Topic // optional
}

// Service holds the handlers.
type Service struct {
	Deps
}

// New returns the service.
func New(d Deps) *Service {
	return &Service{Deps: d}
}

// Module returns what the service adds to the program.
func (s *Service) Module() module.Module {
	return module.Module{
		Name:    "reporting",
		Routes:  s.routes(),
		Schemas: rest.Schemas{Prefixes: map[string]string{rest.PackageOf[indicators.Scorecard](): "Indicator"}},
	}
}

// Reader is the part of the store that this package reads.
type Reader interface {
	// Calendar returns a version of the calendar. The empty version means the current one.
	Calendar(ctx context.Context, version string) (*calendar.Calendar, error)
	CountAlteredCases(
		ctx context.Context, scope record.Scope, filter record.CaseFilter, ways ...record.Alteration,
	) (map[record.Alteration]int, error)
	WarnedPayments(ctx context.Context, scope record.Scope, filter record.CaseFilter) ([]record.WarnedPayment, error)
	Cases(ctx context.Context, scope record.Scope, f record.CaseFilter) (record.Page[record.Case], error)
	Tally(ctx context.Context, scope record.Scope, f record.CaseFilter, parts []record.Part) (record.Tally, error)
	LateWork(ctx context.Context, scope record.Scope, now time.Time) ([]record.LateWork, error)
	LateSpans(
		ctx context.Context, scope record.Scope, area string, first calendar.Date, now time.Time,
	) ([]record.LateSpan, error)
	ComingCases(ctx context.Context, scope record.Scope, area string, now time.Time) ([]record.ComingCase, error)
	Overview(ctx context.Context, scope record.Scope, f record.OverviewFilter) (record.Overview, error)
	DueBoard(ctx context.Context, scope record.Scope, f record.DueFilter) ([]record.DueCell, error)
	DueTasks(ctx context.Context, scope record.Scope, f record.DueFilter) (record.Page[record.Task], error)
	// SpellCases counts the cases in which a task was answered or ended late, by procedure.
	SpellCases(ctx context.Context, scope record.Scope, f record.SpellFilter) (map[procedure.Kind]int, error)
	// SpellSums aggregates the durations of tasks and waits, in working days of the given calendar.
	SpellSums(
		ctx context.Context, scope record.Scope, cal *calendar.Calendar, f record.SpellFilter,
	) ([]record.SpellSum, error)
}
