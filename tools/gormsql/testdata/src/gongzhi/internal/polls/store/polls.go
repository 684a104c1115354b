package store

import (
	"gorm.io/gorm"

	"gongzhi/internal/store/db"
)

var newest = db.Ascending("polls", "prepared", "number")

func Read(tx *gorm.DB, s *db.Script, name string, n int) {
	db.Each(tx, nil, "SELECT 1", []any{name})
	db.Each(tx, nil, "SELECT "+name, nil) // want `db's Each is not made of constants`
	s.Add("DELETE FROM polls WHERE number = ?", name)
	s.Bulk("polls", name)            // want `db's Bulk is not made of constants`
	s.Add(name)                      // want `db's Add is not made of constants`
	db.Ascending(name, "a", "b")     // the name of a list is no SQL
	db.Ascending("polls", name, "b") // want `db's Ascending is not made of constants`
	db.Ascending("polls", "a", name) // want `db's Ascending is not made of constants`
	tx.Raw("VALUES " + db.Repeated("(?)", n))
	tx.Raw("VALUES " + db.Repeated(name, n)) // want `gorm's Raw is not made of constants`
}

func Filter(tx *gorm.DB, given db.Condition, name string) {
	tx.Raw("SELECT 1 WHERE " + given.SQL())
	db.Where("NOT "+given.SQL()+" AND name = ?", name)
	db.Where("name = " + name) // want `db's Where is not made of constants`
	tx.Raw(given.SQL() + name) // want `gorm's Raw is not made of constants`
}
