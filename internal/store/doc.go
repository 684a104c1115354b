// Package store persists cases and units in SQLite or PostgreSQL, and holds the migrations of all tables. The stores
// below it and those of the features (internal/*/store) are built on it (feature.go, personal.go), and write the outbox
// and the audit log in their own transactions. Package stores joins those of the core. Only store packages use GORM.
//
// A case is a log of events (事件), hash-chained per case. What screens show are projections, updated in the
// transaction that appends the events; Rebuild recomputes them.
//
// Refusals are *procedure.Error with a stable code; any other error is a failure of the database or the program.
//
// # Files
//
// Begin with store.go, which has [Open], [Store] and [Reader], and then read record_append.go.
//   - Writing the log: record_start.go files a case, record_commands.go stores a command, record_work.go completes
//     its events, and record_append.go appends them. record_verify.go checks a chain. The other record_*.go
//     complete or read events of some kinds. claims.go has the locks across cases.
//   - Projections: record_projections.go has their rows, record_fold*.go fold events into them, and
//     record_rebuild.go recomputes them. lateness.go derives what older cases lack.
//   - Reading cases: cases*.go have cases, tasks, copies, drafts, lists, counts and search. awaited*.go and
//     duties.go say what open cases wait for. notices.go, residents.go and settlements.go have notices, tracking
//     codes and the cases that ended early.
//   - Oversight: reports*.go, indicators*.go, alterations.go, interventions.go and warned_payments.go. audit*.go
//     have the log of actions outside cases.
//   - What a district sets: units*.go, officers.go, calendars.go, rules.go, definitions*.go, standards.go,
//     lists*.go, registers*.go, table_answers.go, district_setup.go and settings.go.
//   - Messages: outbox*.go queue them in the transaction that causes them.
//   - Personal data: seal*.go encrypt values, private*.go the private fields of forms, and retention*.go erase
//     them.
//   - Operation: setup.go, copy.go and restores*.go.
//   - For other stores: feature.go, personal.go and errors.go.
//
// # Packages below this folder
//
// Package store is built on db (connections, migrations and pieces of SQL), visibility (who sees a case), rolls (the
// keys of rolls) and jsonlike (the patterns that search stored JSON). The packages whose names end in "store" are built
// on it, each for tables of its own. Package storetest has the fixtures of tests.
package store
