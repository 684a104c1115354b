package paymentstore

import (
	"context"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// This file has the queries that are needed when the rates ("standard") of a benefit change with a new version of its
// procedure. They find the cases and imported rows that may still use the old rates.

// RunningOnVersions returns the numbers of the open cases of a kind that have one of the versions.
func (r *Reader) RunningOnVersions(
	ctx context.Context, kind procedure.Kind, versions []int,
) (numbers []string, err error) {
	err = r.db.Read(ctx).Table(projection.CasesTable).
		Where("open = TRUE AND kind = ?", string(kind)).
		Where("CAST(? AS INTEGER) IN ?", r.db.BodyMember("version"), versions).
		Order("number").
		Pluck("number", &numbers).Error
	return numbers, err
}

// CasesEndedSince returns the closed cases of a kind that have ended or changed since a moment.
func (r *Reader) CasesEndedSince(ctx context.Context, kind procedure.Kind, since time.Time) ([]record.Case, error) {
	q := r.db.Read(ctx).Table(projection.CasesTable).
		Where("open = FALSE AND kind = ? AND changed_at >= ?", string(kind), db.Micros(since))
	return projection.ListOfCases[record.Case](
		projection.WithBodies(q).Order("changed_at, number"),
		"the ended cases of "+string(kind),
	)
}
