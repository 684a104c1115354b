// Package workplacestore stores the messages, to-dos and faults of the installation's app in the workplace messenger
// WeCom (企业微信) or DingTalk (钉钉).
package workplacestore

import "gongzhi/internal/store/db"

// Reader has the methods that only read.
type Reader struct{ db *db.Reader }

// Store implements workplace.Store.
type Store struct {
	*Reader
	db *db.DB
}

// New returns the store on a database.
func New(d *db.DB) *Store { return &Store{Reader: &Reader{db: d.Reader}, db: d} }
