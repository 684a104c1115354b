package rest

// CasePath is the path parameter of a case number.
type CasePath struct {
	Number string `path:"number" maxLength:"40"`
}

// TaskPath is the path parameter of a task ID.
type TaskPath struct {
	ID string `path:"id" maxLength:"80" doc:"the id of the task: the number of its case, a dot and a sequence number, such as XW-ZR-2026-014.7"`
}

// KindPath is the path parameter of a procedure's kind.
type KindPath struct {
	Kind string `path:"kind" maxLength:"64"`
}

// IDBody is an input with an ID in the path and a JSON body.
type IDBody[T any] struct {
	IDPath
	Body T
}

// CaseBody is an input with a case number in the path and a JSON body.
type CaseBody[T any] struct {
	CasePath
	Body T
}

// TaskBody is an input with a task ID in the path and a JSON body.
type TaskBody[T any] struct {
	TaskPath
	Body T
}

// KindBody is an input with a procedure's kind in the path and a JSON body.
type KindBody[T any] struct {
	KindPath
	Body T
}
