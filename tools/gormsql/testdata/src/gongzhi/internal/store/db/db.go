// Package db hands on what others say: its text is judged where it is called.
package db

import (
	"strings"

	"gorm.io/gorm"
)

type Script struct{ DB *gorm.DB }

func (s *Script) Add(text string, args ...any) { s.DB.Raw(text, args...) }

func Each(db *gorm.DB, scan func(), text string, args []any) { db.Raw(text, args...) }

type Order struct{ list, by, id string }

func Ascending(list, by, id string) Order { return Order{list: list, by: by, id: id} }

func (o Order) Page(db *gorm.DB) { db.Order(o.by + ", " + o.id) }

func (o Order) Named(db *gorm.DB) { db.Order(o.list) } // want `gorm's Order is not made of constants`

func Repeated(piece string, n int) string {
	return strings.TrimSuffix(strings.Repeat(piece+", ", n), ", ")
}

func Other(db *gorm.DB, text string) {
	db.Raw(text)             // want `gorm's Raw is not made of constants`
	Each(db, nil, text, nil) // want `db's Each is not made of constants`
}

func (s *Script) Bulk(table, columns string) {}

type Condition struct{ sql string }

func Where(sql string, args ...any) Condition { return Condition{sql} }

func (c Condition) SQL() string { return c.sql }
