package registerstore

import (
	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/visibility"
)

// This file decides who may read the entries of a register (台账, a table that cases fill). Each entry takes its
// readers and its key from the procedure definition under which its case was filed. A user sees each row as assembled
// from only the entries that this user may read.

// readableEntries selects the entries that a reader may read. table is the name or alias of register_entries.
func readableEntries(r record.RegisterReader, table string) db.Condition {
	list := []db.Condition{db.Where(table+".readers = ?", string(procedure.ReadersDistrict))}
	if len(r.Scope) > 0 {
		c := visibility.To(r.Scope, projection.CasesTable, "number")
		list = append(list, db.Where(
			"EXISTS (SELECT 1 FROM cases WHERE cases.number = "+table+".case_number AND "+c.SQL()+")", c.Args()...,
		))
		list = append(list, readableImports(r.Scope, table))
	}
	for _, p := range r.Posts {
		named := db.Where("replace("+table+".readers, ?, '') <> "+table+".readers", ","+string(p.Role)+",")
		list = append(list, named.And(db.Where(table+".unit IN (SELECT code FROM units WHERE path >= ? AND path < ?)",
			p.Path, p.Path+string(db.MaxRune))))
	}
	return db.Either(list)
}

// QueryReadableEntries starts a query of the entries that a reader may read.
func QueryReadableEntries(tx *gorm.DB, r record.RegisterReader) *gorm.DB {
	c := readableEntries(r, projection.EntriesTable)
	return db.Fresh(tx).Table(projection.EntriesTable).Where(c.SQL(), c.Args()...)
}
