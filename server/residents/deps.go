// Package residents has the public routes by which a resident files a report and follows it with a code,
// without an account.
package residents

import (
	"log/slog"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/clock"
	"gongzhi/internal/personal"
	"gongzhi/server/auth"
	"gongzhi/server/module"
)

// Deps are the dependencies of the Service. All are required unless they say otherwise.
type Deps struct {
	Access    *access.Directory
	Cases     *cases.Service
	Auth      *auth.Service
	Residents ResidentCodes
	Periods   personal.Periods // the zero value: for ever
	SMS       bool             // text messages are set up
	Clock     clock.Clock
	Logger    *slog.Logger
}

// Service holds the handlers.
type Service struct {
	Deps
}

// New returns the service.
func New(d Deps) *Service {
	return &Service{Deps: d}
}

// Module returns the service's routes.
func (s *Service) Module() module.Module {
	return module.Module{Name: "residents", Routes: append(s.routes(), s.objectionRoutes()...)}
}
