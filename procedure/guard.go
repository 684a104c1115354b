package procedure

import (
	"context"
	"time"
)

// AnswerGuard is an Intake some of whose answers depend on records outside the case, such as another case or a supplier's letter.
type AnswerGuard interface {
	// RefusedAnswers returns the answers of an open stage that cannot be given now, each with the reason and what to do instead.
	RefusedAnswers(ctx context.Context, number, stage string, now time.Time) (map[Answer]*Error, error)
}

// Rechecker is an Intake whose approvers must know what has changed outside the case since its application was checked.
type Rechecker interface {
	// Recheck returns what the holder of an open stage is told. A blocking finding refuses the answer Agree.
	Recheck(ctx context.Context, number, stage string) (Findings, error)
}

// SubjectNamer is an Intake that supplies the name of whom a task is about, since the workflow has no names.
type SubjectNamer interface {
	// NameSubject returns what an open task's own subject leaves out; empty: nothing.
	NameSubject(ctx context.Context, number, stage, subject string) (string, error)
}
