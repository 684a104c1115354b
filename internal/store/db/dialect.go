package db

import (
	"gorm.io/gorm"
	"gorm.io/gorm/clause"
)

// JoinByLookup makes q join the subquery from to table on table.column = from.key, by one lookup for each row, in
// the order of from.
func (r *Reader) JoinByLookup(q *gorm.DB, from Condition, key, table, column string) *gorm.DB {
	if r.Postgres() { // OFFSET keeps it from joining in another way
		return q.Table(
			"("+from.SQL()+") sought CROSS JOIN LATERAL (SELECT * FROM "+table+" WHERE "+column+
				" = sought."+key+" OFFSET 0) "+table,
			from.Args()...,
		)
	}
	// SQLite keeps the order of a cross join.
	return q.Table("("+from.SQL()+") sought CROSS JOIN "+table+" ON "+table+"."+column+" = sought."+key, from.Args()...)
}

// IndexedBy returns the clause that follows a table's name and tells SQLite, which has no statistics, its index.
func (r *Reader) IndexedBy(index string) string {
	if r.Postgres() {
		return ""
	}
	return " INDEXED BY " + index
}

// BodyMember is the SQL for a text member of a row's JSON body.
func (r *Reader) BodyMember(name string) clause.Expr {
	return gorm.Expr("("+r.AsJSON("body")+" ->> CAST(? AS TEXT))", name)
}

// AsJSON is the SQL that reads a text column as a JSON object. It is NULL for a damaged one, which would fail the whole
// query. PostgreSQL 15 cannot test JSON, so there only a text that is cut short counts as damaged.
func (r *Reader) AsJSON(column string) string {
	if r.Postgres() {
		return "CAST(CASE WHEN right(" + column + ", 1) = '}' THEN " + column + " END AS json)"
	}
	return "(CASE WHEN json_valid(" + column + ") THEN " + column + " END)"
}
