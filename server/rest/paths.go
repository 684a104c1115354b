package rest

// CasePath is the path parameter of a case number.
type CasePath struct {
	Number string `path:"number" maxLength:"40"`
}

// TaskPath is the path parameter of a task ID.
type TaskPath struct {
	ID string `path:"id" maxLength:"80" doc:"number.seq: XW-ZR-2026-014.7"`
}

// KindPath is the path parameter of a procedure's kind.
type KindPath struct {
	Kind string `path:"kind" maxLength:"64"`
}
