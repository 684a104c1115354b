package rest

// CasePath names a case by its number.
type CasePath struct {
	Number string `path:"number" maxLength:"40"`
}

// TaskPath names a task.
type TaskPath struct {
	ID string `path:"id" maxLength:"80" doc:"number.seq: XW-ZR-2026-014.7"`
}

// KindPath names a procedure by its kind.
type KindPath struct {
	Kind string `path:"kind" maxLength:"64"`
}
