package activities

import (
	"context"

	"gongzhi/procedure"
)

// CaseOpener files a case in the name of a person, by the rules by which he would file it himself; a server.Filer does. It may be told
// twice. A child without a number was refused.
type CaseOpener interface {
	OpenCase(ctx context.Context, o procedure.Opening) (procedure.Child, error)
}

// Family holds what opening other cases (子办件) needs. Its methods are the activities.
type Family struct {
	Opener CaseOpener
}

// OpenCase opens a child of a case. It is idempotent: the engine may repeat it.
func (f *Family) OpenCase(ctx context.Context, o procedure.Opening) (procedure.Child, error) {
	return f.Opener.OpenCase(o.AsOf.Context(ctx), o)
}
