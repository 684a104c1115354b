package db

import (
	"slices"

	"gorm.io/gorm"
)

// Condition is a piece of SQL with its arguments. Every request checks a scope, and text is built much faster
// than GORM's clauses.
//
// Its text is made of constants: only the functions of this file set it, and tools/gormsql checks what they are given.
type Condition struct {
	sql  string
	args []any
}

// Where returns the condition with a text, and the arguments of its placeholders.
func Where(sql string, args ...any) Condition { return Condition{sql, args} }

// SQL returns the text of c.
func (c Condition) SQL() string { return c.sql }

// Args returns the arguments of the placeholders in the text of c.
func (c Condition) Args() []any { return c.args }

// And joins c and d by AND. It adds no brackets.
func (c Condition) And(d Condition) Condition {
	return Condition{c.sql + " AND " + d.sql, append(slices.Clip(c.args), d.args...)}
}

// JoinSQL joins the texts of a list with a separator, and their arguments in the same order.
func JoinSQL(separator string, list []Condition) (all Condition) {
	for i, c := range list {
		if i > 0 {
			all.sql += separator
		}
		all.sql += c.sql
		all.args = append(all.args, c.args...)
	}
	return all
}

// Either joins conditions by OR. The result is false for an empty list.
func Either(list []Condition) Condition {
	if len(list) == 0 {
		return Where("1 = 0")
	}
	all := JoinSQL(" OR ", list)
	return Condition{"(" + all.sql + ")", all.args}
}

// Exists wraps c, which starts with a table name, in an EXISTS subquery that is run for each row. OFFSET keeps
// PostgreSQL from hashing the table instead, which takes longer with every closed case.
func Exists(c Condition) Condition {
	return Condition{"EXISTS (SELECT 1 FROM " + c.sql + " LIMIT 1 OFFSET 0)", c.args}
}

// UnionAll joins queries by UNION ALL.
func UnionAll(sets ...Condition) Condition { return JoinSQL(" UNION ALL ", sets) }

// maxParts limits the subqueries of UnionOfRows and UnionOfPages. SQLite takes 500.
const maxParts = 64

// UnionOfRows is a subquery for some columns, which must include a key, of the rows that meet any of some conditions. A
// covering index serves each condition; joined by OR, they would make SQLite read every row from the table.
func UnionOfRows(columns, table string, list []Condition) Condition {
	if len(list) == 0 || len(list) > maxParts {
		list = []Condition{Either(list)}
	}
	from := "SELECT " + columns + " FROM " + table + " WHERE "
	all := JoinSQL(" UNION "+from, list)
	return Condition{"(" + from + all.sql + ") AS parts", all.args}
}

// UnionOfPages runs a sorted and limited query once for each condition, and unites the results. An index returns the
// rows of each condition in order; joined by OR, all their rows would be read and sorted.
func UnionOfPages(page *gorm.DB, list []Condition) *gorm.DB {
	if len(list) == 0 || len(list) > maxParts {
		c := Either(list)
		return Fresh(page).Table("(?) AS parts", page.Where(c.sql, c.args...))
	}
	page = page.Session(&gorm.Session{})
	parts := make([]Condition, len(list))
	for i, c := range list {
		parts[i] = Where("SELECT * FROM (?) AS part", page.Where(c.sql, c.args...))
	}
	all := JoinSQL(" UNION ", parts)
	return Fresh(page).Table("("+all.sql+") AS parts", all.args...)
}
