// Package definitions has the routes by which a district drafts, checks and publishes procedures of its own.
// Such a procedure is written as data instead of Go, and is called a definition.
package definitions

import (
	"context"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/clock"
	"gongzhi/internal/jobs"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/server/module"
	"gongzhi/server/rest"
)

// Deps are the dependencies of the Service. All are required unless they say otherwise.
type Deps struct {
	Access      *access.Directory
	Cases       *cases.Service
	Reader      Reader
	Definitions Definitions
	Rehearser   Rehearser
	Clock       clock.Clock
}

// Service holds the handlers.
type Service struct {
	Deps
	checks     *checkCache // the results of checking definitions
	rehearsals *rehearsals // trial runs of drafts (预演)
}

// New returns the service.
func New(d Deps) *Service {
	// Checks and rehearsals are expensive, so they share one turn and run one at a time.
	one := make(cpuTurn, 1)
	return &Service{Deps: d, checks: &checkCache{turn: one}, rehearsals: newRehearsals(one)}
}

// Module returns what the service adds to the program.
func (s *Service) Module() module.Module {
	return module.Module{
		Name:    "definitions",
		Duties:  s.dutySources(),
		Routes:  s.routes(),
		Close:   s.rehearsals.close,
		Jobs:    []jobs.Job{s.standardsJob()},
		Schemas: rest.Schemas{Prefixes: map[string]string{rest.PackageOf[flow.Definition](): "Flow"}},
	}
}

// Reader is the part of the store that this package reads.
type Reader interface {
	// Officers returns the posts in the given roles that enabled accounts hold on a day. A post is a person's role in
	// an organisational unit.
	Officers(ctx context.Context, day string, roles ...procedure.Role) ([]record.Post, error)
	// CustomPosts returns the kinds of post that districts have defined themselves.
	CustomPosts(ctx context.Context) ([]record.CustomPost, error)
}
