package visibility

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
)

// This file has the SQL conditions for the cases that a deputy sees: see record.Deputy.

// isHandedToDeputy is the condition that the deputy of a grant sees the case whose number is in a column.
func isHandedToDeputy(g record.Grant, column string) db.Condition {
	list := []db.Condition{db.Exists(actsOf(*g.Deputy).And(db.Where("act.case_number = " + column)))}
	if len(g.Deputy.Duties) > 0 {
		list = append(list, db.Where(column+" IN ?", g.Deputy.Duties))
	}
	if len(g.Holders) == 0 {
		return db.Either(list)
	}

	holders := db.Map(HoldersOf(record.Scope{g}, IsWritingRole), func(o Owner) db.Condition { return o.Match })
	open := db.Where("tasks AS handed WHERE handed.case_number = " + column + " AND handed.open = TRUE")
	list = append(list, db.Exists(open.And(db.Either(holders))))

	if len(g.Deputy.Served) > 0 {
		running := db.Where("cases AS served WHERE served.number = " + column + " AND served.open = TRUE").
			And(db.Where("served.kind IN ?", g.Deputy.Served))
		held := db.Where(HoldersTable + " WHERE case_number = served.number").And(db.Either(holderConditions(g, nil)))
		list = append(list, db.Exists(running.And(db.Exists(held))))
	}

	return db.Either(list)
}

// actsOf returns the table and the condition for the events that a deputy has caused as such. Opening a task is
// no act.
func actsOf(d record.Deputy) db.Condition {
	return db.Where(
		"events AS act WHERE act.actor LIKE "+jsonlike.ActorIsDeputy+` AND act.actor LIKE ? ESCAPE '\' AND act.at >= ?`,
		jsonlike.ActorRepresents(db.EscapeLike(d.User), db.EscapeLike(d.For)), db.Micros(d.Since),
	).And(db.Where("act.type <> ?", string(procedure.TaskRead)))
}

// deputyCaseSets returns queries for the cases that a deputy may see although the delegator has never held them.
func deputyCaseSets(d record.Deputy) []db.Condition {
	acts := actsOf(d)
	sets := []db.Condition{db.Where("SELECT case_number FROM "+acts.SQL(), acts.Args()...)}
	if len(d.Duties) > 0 {
		sets = append(sets, db.Where("SELECT number FROM cases WHERE number IN ?", d.Duties))
	}
	return sets
}
