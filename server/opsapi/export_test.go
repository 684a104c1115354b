package opsapi

import (
	"context"
	"time"

	"gongzhi/internal/ops"
)

// What the external tests of this package need of its internals.

const (
	CheckupKeeps = healthCacheAge
	MaxBatched   = maxBatched
	MaxFiltered  = maxFiltered
	MaxRemedied  = maxRemedied
	ShownCases   = shownCases
)

var (
	Batched          = batchable
	ErrDelivered     = errDelivered
	MachineIncidents = machineIncidents
	Weigh            = weigh
)

type (
	Frozen = frozen
)

func (s *Service) Freeze(ctx context.Context, o BatchOrder) (*Frozen, error) { return s.freeze(ctx, o) }
func (s *Service) Chosen(ctx context.Context, i ops.Incident, numbers []string) ([]ops.Affected, error) {
	return s.chosen(ctx, i, numbers)
}
func (s *Service) Beside(ctx context.Context, r ops.Remedy, number string) (string, error) {
	return s.planRepair(ctx, r, number)
}
func (s *Service) Redeliver(ctx context.Context, number string) error {
	return s.redeliver(ctx, number)
}
func (s *Service) Examined(ctx context.Context) HealthView { return s.examined(ctx) }
func (s *Service) SetPartWithin(d time.Duration)           { s.componentTimeout = d }
func (s *Service) SetSweepWithin(d time.Duration)          { s.sweepTimeout = d }

func (f *Frozen) Cases() []ops.Affected { return f.cases }
