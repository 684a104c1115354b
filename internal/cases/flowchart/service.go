// Package flowchart marks the graph of a procedure with what one case has done at each step, or with the numbers of the
// cases that stand there.
//
// Begin with [Service.Graph].
package flowchart

import (
	"context"
	"time"

	"gongzhi/internal/cases"
	"gongzhi/internal/clock"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
)

// Service builds flowcharts. The principal comes with the context: see access.NewContext.
type Service struct {
	Cases       Cases
	Reader      Reader
	Definitions Definitions
	Clock       clock.Clock
}

// Cases is the part of the case service that this package calls.
type Cases interface {
	FilingWithCurrentFacts(ctx context.Context, events []procedure.Event) (procedure.Filing, error)
	LoadForReading(ctx context.Context, number string) (cases.Loaded, error)
}

// Reader is the part of the store that this package reads.
type Reader interface {
	Command(ctx context.Context, id string) (record.Command, error)
	Events(ctx context.Context, number string, afterSeq int64, limit int) ([]procedure.Event, error)
	Positions(ctx context.Context, scope record.Scope, kind procedure.Kind, now time.Time) ([]record.Position, error)
}

// Definitions reads published definitions.
type Definitions interface {
	Published(ctx context.Context, kind procedure.Kind, version int) (*flow.Published, error)
}
