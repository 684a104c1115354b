// Package store persists cases, people, notifications and incidents in SQLite or PostgreSQL, and holds the migrations of all tables. Each
// feature has its own store in internal/features/*/store, built on this one (feature.go, personal.go). Only store packages use GORM.
//
// A case is a log of events (事件), hash-chained per case. What screens show are projections, updated in the transaction that appends the
// events; Rebuild recomputes them.
//
// Refusals are *procedure.Error with a stable code; any other error is a fault of the database or the program.
package store
