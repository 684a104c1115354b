// Package admissions is the module of admissions (社区工作准入): it joins the documents and the burden ledger below
// internal/admissions with the routes of server/admissions. The procedures also run without it. Package
// internal/admissions describes the family's layout.
package admissions

import (
	"context"
	"log/slog"

	"gongzhi/internal/access"
	"gongzhi/internal/admissions"
	"gongzhi/internal/admissions/papers"
	"gongzhi/internal/cases"
	"gongzhi/internal/clock"
	"gongzhi/internal/record"
	admissionapi "gongzhi/server/admissions"
	"gongzhi/server/module"
	"gongzhi/server/rest"
)

// Deps are the module's dependencies. All are required.
type Deps struct {
	Reader admissionapi.Reader
	Cases  *cases.Service
	// Read and Hooks are those of the procedure.
	Read    admissions.Reader
	Hooks   admissions.Hooks
	Proxies rest.Proxies
	Clock   clock.Clock
	Logger  *slog.Logger
}

// New returns the module.
func New(d Deps) module.Module {
	m := admissionapi.New(admissionapi.Deps{
		Reader:  d.Reader,
		Debts:   d.Cases.Debts(),
		Cases:   d.Cases,
		Hooks:   d.Hooks,
		Proxies: d.Proxies,
		Clock:   d.Clock,
		Logger:  d.Logger,
	}).Module()
	m.Documents = papers.Source{Read: d.Read, Posts: d.listPosts}.Kinds()
	return m
}

// listPosts returns the posts in which the user of ctx sees a case.
func (d Deps) listPosts(ctx context.Context, number string) ([]record.Post, error) {
	who := access.From(ctx)
	if who == nil {
		return nil, nil
	}

	who, err := d.Cases.Access.ForCase(ctx, who, number)
	if err != nil {
		return nil, err
	}
	return who.Usable(), nil
}
