// Package store persists cases and units in SQLite or PostgreSQL, and holds the migrations of all tables. The stores
// below it and those of the families (internal/*/store) are built on it, and write the outbox and the audit log in
// their own transactions. Package stores joins those of the core. Only store packages use GORM.
//
// A case is a log of events (事件), hash-chained per case. What screens show are projections, updated in the
// transaction that appends the events; [Store.Rebuild] recomputes them.
//
// Refusals are *procedure.Error with a stable code; any other error is a failure of the database or the program.
//
// Begin with [Open], which returns a [Store] and its [Reader], and then read [Store.Append]. Beside the log, this
// package keeps what is written in a case's transactions or read by them: commands, filings, private fields, the
// outbox, the audit log, the units, and a district's calendars, rules and definitions.
//
// # Packages below this folder
//
// Package store is built on db (connections, migrations and pieces of SQL), projection (the fold of events into rows),
// unittable (queries on the tree of units), visibility (who sees a case), rolls (the keys of rolls) and jsonlike (the
// patterns that search stored JSON). The packages whose names end in "store" are built on it, each for one subject:
// querystore, for example, has the lists of cases and the reports. Package storetest has the fixtures of tests.
package store
