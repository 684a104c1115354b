// Package awaitedstore finds what open cases wait for, and by which day it is expected: tasks, waits and duties, and
// what the detectors of stuck cases look for. It has no tables of its own. Begin with [Reader.AwaitedBy].
package awaitedstore

import (
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// Reader has the methods that only read.
type Reader struct {
	db   *db.Reader
	core *store.Reader
}

// NewReader returns the reader on the core's database.
func NewReader(core *store.Reader) *Reader {
	return &Reader{db: core.ReadDB(), core: core}
}
