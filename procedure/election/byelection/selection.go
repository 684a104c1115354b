package byelection

import (
	"context"

	"gongzhi/procedure/election"
)

// LockedFields is part of procedure.Intake.
func (i intake) LockedFields(ctx context.Context, number, stage string) ([]string, error) {
	enrolled, err := i.enrols(ctx, number, nil)
	if err != nil {
		return nil, err
	}
	return election.Form{Partial: true, Enrolled: enrolled}.LockedFields(ctx, i, number, stage)
}
