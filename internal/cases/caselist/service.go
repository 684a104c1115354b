// Package caselist builds the rows of a list of cases: the time that each has left, whom it waits for, why it is stuck,
// and its warnings.
//
// Begin with [Service.Rows]. The methods whose names begin with Add complete its result.
package caselist

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/clock"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
)

// Service builds rows. The principal comes with the context: see access.NewContext.
type Service struct {
	Cases  Cases
	Reader Reader
	Lists  Lists
	Clock  clock.Clock
}

// Cases is the part of the case service that this package calls.
type Cases interface {
	Awaited(ctx context.Context, tasks []record.Task) (map[string]*cases.Awaited, error)
	CaseLeft(c record.Case, cal *calendar.Calendar) *wording.TimeLeft
	Procedure(kind procedure.Kind) (procedure.Procedure, bool)
	RewordChildWaits(ctx context.Context, waits []record.Wait) error
	TaskLeft(t record.Task, cal *calendar.Calendar) *calendar.Left
	WithResultNotes(ctx context.Context, list ...record.Case) ([]record.Case, error)
}

// Reader reads single cases and the calendar.
type Reader interface {
	Calendar(ctx context.Context, version string) (*calendar.Calendar, error)
	DoubtedAnswers(ctx context.Context, number string) ([]record.DoubtedAnswer, error)
}

// Lists reads many cases or tasks at once.
type Lists interface {
	FillExpected(ctx context.Context, tasks []record.Task) error
	OpenTasksOf(ctx context.Context, numbers []string) ([]record.Task, error)
	OpenWaits(ctx context.Context, numbers []string) ([]record.Wait, error)
	OwnShares(
		ctx context.Context, s record.Scope, f record.CaseFilter, numbers []string,
	) (map[string]record.OwnShare, error)
	StuckCauses(ctx context.Context, numbers []string) (map[string][]record.Focus, error)
	WarnedPaymentsOf(ctx context.Context, numbers []string) (map[string][]record.WarnedPayment, error)
}
