// Package history tells a user what has happened in a case: its events as sentences, whether their chain is intact, and
// the summary that the approval form prints. It leaves out what the user may not read.
//
// Begin with [Service.Events].
package history

import (
	"context"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/casepath"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
)

// Service reads the history of a case. The principal comes with the context: see access.NewContext.
type Service struct {
	Cases   Cases
	Paths   Paths
	Reader  Reader
	Intakes map[procedure.Kind]hook.Intake
}

// Paths traces the path that a case has taken through its procedure.
type Paths interface {
	TracePath(ctx context.Context, loaded cases.Loaded, events []procedure.Event) (*casepath.Path, error)
}

// Cases is the part of the case service that this package calls.
type Cases interface {
	AddNamedTasks(ctx context.Context, loaded cases.Loaded, events []procedure.Event) ([]record.Task, error)
	ChildTitles(ctx context.Context, loaded cases.Loaded, events []procedure.Event) (map[string]string, error)
	Detail(ctx context.Context, number string, current bool) (*cases.CaseDetail, error)
	DoubtsByEvent(
		ctx context.Context, loaded cases.Loaded, hidden []string,
	) (map[int64][]procedure.Finding, error)
	FilingWithCurrentFacts(ctx context.Context, events []procedure.Event) (procedure.Filing, error)
	FilterEventAttachments(
		ctx context.Context, loaded cases.Loaded, events []procedure.Event, hidden []string,
	) ([]record.Attachment, error)
	HasHiddenSupplier(ctx context.Context, loaded cases.Loaded) (bool, error)
	HidesHashes(ctx context.Context, loaded cases.Loaded, hidden []string) (bool, error)
	ListFormChanges(ctx context.Context, loaded cases.Loaded, filing cases.FilingView) ([]cases.FormChange, error)
	LoadBrief(
		ctx context.Context, loaded cases.Loaded, filing cases.FilingView, stage string, set procedure.Set,
		events []procedure.Event,
	) (b hook.Brief, err error)
	LoadCurrent(ctx context.Context, number string) (cases.Loaded, error)
	LoadForReading(ctx context.Context, number string) (cases.Loaded, error)
	LoadShownPosts(ctx context.Context, loaded cases.Loaded) (cases.ShownPosts, error)
	SpecifyUnmannedCause(
		ctx context.Context, loaded cases.Loaded, e procedure.Event, text string,
	) (string, error)
}

// Reader is the part of the store that this package reads.
type Reader interface {
	CaseFiling(ctx context.Context, number string) (record.Filing, error)
	Events(ctx context.Context, number string, afterSeq int64, limit int) ([]procedure.Event, error)
	VerifyCase(ctx context.Context, number string) (record.Verification, error)
}
