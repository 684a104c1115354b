package activities

import (
	"context"

	"gongzhi/internal/procedure"
)

// CaseOpener files a child case on behalf of a person, with the same checks as if that person filed it. It is
// idempotent. If the filing is refused, the returned Child has no case number.
type CaseOpener interface {
	OpenCase(ctx context.Context, o procedure.Opening) (procedure.Child, error)
	// RepeatAnswer submits a parent case's answer to a child case too. It returns why the child refused it, or "".
	RepeatAnswer(ctx context.Context, r procedure.Repetition) (refused string, err error)
}

// Family holds the dependencies of the activity that opens child cases (子办件).
type Family struct {
	Opener CaseOpener
	// Winners returns the names of the people whom a case has elected, as one text.
	Winners func(ctx context.Context, child procedure.Child) (string, error)
}

// ChildWinners returns the names of the people whom a child case has elected, as one text.
func (f *Family) ChildWinners(ctx context.Context, child procedure.Child) (string, error) {
	return f.Winners(ctx, child)
}

// OpenCase files a child case. It is idempotent. If the filing is refused, it returns a Child without a case number.
func (f *Family) OpenCase(ctx context.Context, o procedure.Opening) (procedure.Child, error) {
	return f.Opener.OpenCase(o.AsOf.Context(ctx), o)
}

// RepeatAnswer submits a parent case's answer to a child case too. It returns why the child refused it, or "".
// It is idempotent.
func (f *Family) RepeatAnswer(ctx context.Context, r procedure.Repetition) (refused string, err error) {
	return f.Opener.RepeatAnswer(r.AsOf.Context(ctx), r)
}
