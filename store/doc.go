// Package store persists cases and units in SQLite or PostgreSQL, and holds the migrations of all tables. The stores below it and those
// of the features (features/*/store) are built on it (feature.go, personal.go), and write the outbox and the audit log in their own
// transactions. Package stores joins those of the core. Only store packages use GORM.
//
// A case is a log of events (事件), hash-chained per case. What screens show are projections, updated in the transaction that appends the
// events; Rebuild recomputes them.
//
// Refusals are *procedure.Error with a stable code; any other error is a failure of the database or the program.
package store
