package activities

import (
	"context"

	"gongzhi/procedure"
)

// CaseOpener files a case on behalf of a person, with the same checks as if that person filed it. It is idempotent. A child without a
// number was refused.
type CaseOpener interface {
	OpenCase(ctx context.Context, o procedure.Opening) (procedure.Child, error)
	// RepeatAnswer gives an answer of a parent in a child too, and returns why that was refused.
	RepeatAnswer(ctx context.Context, r procedure.Repetition) (refused string, err error)
}

// Family holds the dependencies of the activity that opens child cases (子办件).
type Family struct {
	Opener CaseOpener
	// Winners returns the names of the people whom a case has elected, as one text.
	Winners func(ctx context.Context, child procedure.Child) (string, error)
}

// ChildWinners reads whom a child case has elected.
func (f *Family) ChildWinners(ctx context.Context, child procedure.Child) (string, error) {
	return f.Winners(ctx, child)
}

// OpenCase opens a child case. It is idempotent, so Temporal may retry it.
func (f *Family) OpenCase(ctx context.Context, o procedure.Opening) (procedure.Child, error) {
	return f.Opener.OpenCase(o.AsOf.Context(ctx), o)
}

// RepeatAnswer gives an answer of a parent in a child too. It is idempotent.
func (f *Family) RepeatAnswer(ctx context.Context, r procedure.Repetition) (refused string, err error) {
	return f.Opener.RepeatAnswer(r.AsOf.Context(ctx), r)
}
