package store

import (
	"gongzhi/internal/record"
	"gongzhi/internal/store/projection"
)

// Codes of the refusals of this package, beside those of package db. They are stable: the API hands them on.
const (
	CodeGap       = record.CodeGap
	CodeConflict  = "record.conflict"
	CodeEvent     = projection.CodeEvent
	CodeReference = projection.CodeReference

	CodeCase       = "case.not_found"
	CodeCaseOpen   = "case.open"
	CodeReapplied  = "case.reapplied"
	CodeTask       = "task.not_found"
	CodeCopy       = "copy.not_found"
	CodeCopyRead   = "copy.read"
	CodeCommand    = "command.not_found"
	CodeIdempotent = "idempotency.conflict"
	CodeRunning    = "idempotency.running"
	CodeFilter     = "filter.invalid"
	CodeDraft      = "draft.not_found"
	CodeStale      = "draft.stale"
	CodeUser       = "user.not_found"
	CodeUserExists = "user.exists"
	CodeFactor     = "factor.none"
	CodeUnit       = "unit.not_found"
	CodeUnitExists = "unit.exists"
	CodePost       = "post.not_found"
	CodeLastAdmin  = "post.last_admin"
	CodeApart      = "post.apart"
	CodeDelegation = "delegation.not_found"
	CodeTerm       = "term.invalid"
	CodeList       = "list.not_found"
	CodeListExists = "list.exists"
	CodeListMoved  = "list.moved"
	CodeVersion    = projection.CodeVersion
	CodeNotice     = "notice.not_found"
	CodeCalendar   = "calendar.not_found"
	CodeCounter    = "counter.lower"
	CodeSeat       = "seat.invalid"
	CodeIncident   = "incident.not_found"
	CodeView       = "view.not_found"
	CodeViews      = "view.many"
)
