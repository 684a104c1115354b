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
