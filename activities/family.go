package activities

import (
	"context"

	"gongzhi/procedure"
)

// CaseOpener files a case on behalf of a person, with the same checks as if that person filed it. It is idempotent. A child without a
// number was refused.
type CaseOpener interface {
	OpenCase(ctx context.Context, o procedure.Opening) (procedure.Child, error)
}

// Family holds the dependencies of the activity that opens child cases (子办件).
type Family struct {
	Opener CaseOpener
}

// OpenCase opens a child case. It is idempotent, so Temporal may retry it.
func (f *Family) OpenCase(ctx context.Context, o procedure.Opening) (procedure.Child, error) {
	return f.Opener.OpenCase(o.AsOf.Context(ctx), o)
}
