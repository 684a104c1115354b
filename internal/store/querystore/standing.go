package querystore

import (
	"context"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/visibility"
)

// This file reports how far the open cases of a procedure have come. A "segment" is one part of the progress bar on a
// case's page, and may cover several stages. A yellow card marks a deadline that is near, and a red card one that has
// passed.

// Standings counts by segment the open cases of a procedure that the scope sees, in no order.
func (r *Reader) Standings(
	ctx context.Context, s record.Scope, kind procedure.Kind, now time.Time,
) ([]record.Standing, error) {
	ownRed := db.Exists(
		db.Where("tasks WHERE case_number = cases.number AND open = TRUE").
			And(isOverdueTask(now)).
			And(isOwnWork(s, "holder_unit", "tasks.case_number", "")),
	)
	ownRed = db.Where(r.isRunning("cases.number")).And(ownRed)

	var all []record.Standing
	result := visibility.LimitToScope(r.db.Read(ctx).Table(projection.CasesTable), s, projection.CasesTable, "number").
		Where("open = ? AND kind = ?", true, string(kind)).
		Select("? AS segment, count(*) AS cases, count(CASE WHEN card = 'yellow' THEN 1 END) AS yellow, count(CASE WHEN card = 'red' THEN 1 END) AS red, count(CASE WHEN ? THEN 1 END) AS own_red",
			r.segmentExpr(kind), gorm.Expr(ownRed.SQL(), ownRed.Args()...)).
		Group("segment").
		Scan(&all)
	return all, db.ErrorOf(result, "count where cases stand")
}

// Positions lists the open tasks and waits of the open cases of a procedure that the scope sees, in no order. A task is
// late if it makes its case late.
func (r *Reader) Positions(
	ctx context.Context, s record.Scope, kind procedure.Kind, now time.Time,
) ([]record.Position, error) {
	open := func() *gorm.DB {
		return visibility.LimitToScope(r.db.Read(ctx).Table(projection.CasesTable), s, projection.CasesTable, "number").
			Where("open = ? AND kind = ?", true, string(kind)).Select("number")
	}
	var tasks, waits []record.Position

	late := db.Where(r.isRunning("case_number")).And(isOverdueTask(now))
	result := r.db.Read(ctx).Table("tasks").
		Where("open = TRUE AND case_number IN (?)", open()).
		Select("case_number AS number, ? AS stage, (?) AS late",
			r.db.BodyMember("stage"), gorm.Expr(late.SQL(), late.Args()...)).
		Scan(&tasks)
	if err := db.ErrorOf(result, "read the stages at which cases stand"); err != nil {
		return nil, err
	}

	result = r.db.Read(ctx).Table("waits").Where("open = TRUE AND case_number IN (?)", open()).
		Select("case_number AS number, ? AS wait", r.db.BodyMember("what")).Scan(&waits)
	return append(tasks, waits...), db.ErrorOf(result, "read the waits at which cases stand")
}
