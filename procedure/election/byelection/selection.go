package byelection

import (
	"context"

	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/electing"
)

var (
	_ procedure.FieldLocker  = intake{}
	_ electing.WriteInVetter = intake{}
)

// LockedFields implements procedure.FieldLocker.
func (i intake) LockedFields(ctx context.Context, number, stage string) ([]string, error) {
	enrolled, err := i.enrols(ctx, number, nil)
	if err != nil {
		return nil, err
	}
	return election.Form{Partial: true, Enrolled: enrolled}.LockedFields(ctx, i, number, stage)
}

// Unvetted implements electing.WriteInVetter.
func (intake) Unvetted(raw []byte, elected []string) ([]string, error) {
	f, err := Parse(raw)
	return f.Unvetted(elected), err
}
