package store

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// WithFormerEndCause gives a case the cause of its end, if an earlier release stored that only in its result.
func WithFormerEndCause(c record.Case) record.Case {
	cause := procedure.Outcome{State: c.State, Result: c.Result, Cause: c.EndCause}.KnownCause()
	if cause != c.EndCause {
		c.EndCause = cause
		c.EndName = cause.Title()
	}
	return c
}
