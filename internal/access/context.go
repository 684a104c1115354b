package access

import (
	"context"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

var errSignedOut = procedure.Errorf(procedure.Unauthenticated, "auth.signed_out",
	"您尚未登录或登录已过期，请重新登录。")

type principalKey struct{}

// NewContext returns a context that carries the principal.
func NewContext(ctx context.Context, who *Principal) context.Context {
	return context.WithValue(ctx, principalKey{}, who)
}

// From returns the context's principal, or nil. The server's guard sets it on every route that is not public.
func From(ctx context.Context) *Principal {
	who, _ := ctx.Value(principalKey{}).(*Principal)
	return who
}

// AuditActor describes a caller for the audit log: the network address, the time and, unless who is nil,
// the user and post.
func (dir *Directory) AuditActor(address string, who *Principal) record.AuditActor {
	d := record.AuditActor{Address: address, At: dir.Clock.Now()}
	if who != nil {
		return who.fillAuditActor(d)
	}
	return d
}

// fillAuditActor returns d with the user, the active post and its area filled in.
func (p *Principal) fillAuditActor(d record.AuditActor) record.AuditActor {
	d.By = p.Actor()
	d.Post = p.Active.UnitName + "·" + p.Active.Title()
	d.Area = p.Area
	return d
}

// Prefer returns a context in which the caller acts in the first usable post that matches, in the audit log too.
func Prefer(ctx context.Context, match func(record.Post) bool) context.Context {
	who := From(ctx).Prefer(match)
	caller, _ := record.AuditActorOf(ctx)
	return record.WithAuditActor(NewContext(ctx, who), who.fillAuditActor(caller))
}
