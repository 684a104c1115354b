package store

import (
	"context"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/db"
)

// segmentExpr is the SQL for the segment of the stage bar that a case is in.
func (r *Reader) segmentExpr() clause.Expr { return r.bodyMember("segment") }

// bodyMember is the SQL for a text member of a row's JSON body.
func (r *Reader) bodyMember(name string) clause.Expr {
	if r.db.Postgres() {
		return gorm.Expr("(CAST(body AS json) ->> CAST(? AS TEXT))", name)
	}
	return gorm.Expr("(body ->> ?)", name)
}

// Standings counts by segment the open cases of a procedure that the scope sees, in no order.
func (r *Reader) Standings(ctx context.Context, s record.Scope, kind procedure.Kind) ([]record.Standing, error) {
	var all []record.Standing
	result := limitToScope(r.db.Read(ctx).Table(casesTable), s, casesTable, "number").Where("open = ? AND kind = ?", true, string(kind)).
		Select("? AS segment, count(*) AS cases, count(CASE WHEN card = 'yellow' THEN 1 END) AS yellow, count(CASE WHEN card = 'red' THEN 1 END) AS red", r.segmentExpr()).
		Group("segment").Scan(&all)
	return all, db.ErrorOf(result, "count where cases stand")
}
