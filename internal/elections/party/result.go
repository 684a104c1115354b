package party

import (
	"context"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
)

// ReadRecord returns what is on record of a filed Party election.
func ReadRecord(ctx context.Context, r procedure.EventReader, filed procedure.Filed) (elections.PartyRecord, error) {
	events, err := r.Events(ctx, filed.Number, 0, 0)
	if err != nil {
		return elections.PartyRecord{}, err
	}
	record, err := buildRecord(filed.Form, events)
	record.Case = filed.Number
	return record, err
}

// FindLastApproved returns the record of a community's latest Party election whose result the street has
// approved, or nil.
func FindLastApproved(ctx context.Context, cases procedure.Cases, community string) (*elections.PartyRecord, error) {
	all, err := cases.Concerning(ctx, community, Kind)
	if err != nil {
		return nil, err
	}
	for _, filed := range slices.Backward(all) {
		r, err := ReadRecord(ctx, cases, filed)
		if err != nil || (r.Community == community && r.Result.Known()) {
			return &r, err
		}
	}
	return nil, nil
}
