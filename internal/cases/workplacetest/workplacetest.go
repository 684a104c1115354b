// Package workplacetest builds the case service of a casestest.Workplace, for the tests of the packages that use that
// service. Begin with [NewService].
package workplacetest

import (
	"log/slog"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/casestest"
)

// store is the store and the engine of a workplace. A method that no test has needed yet panics.
type store struct {
	casestest.Store
	missingMethods
}

type missingMethods struct {
	cases.Reader
	cases.People
	cases.Lists
	cases.Commands
	cases.Drafts
	cases.Engine
}

// NewService returns the case service of a workplace. It has no Assessor.
func NewService(w *casestest.Workplace) *cases.Service {
	fake := store{Store: casestest.Store{W: w}}
	return &cases.Service{
		Access:   w.Access,
		Reader:   fake,
		People:   fake,
		Lists:    fake,
		Commands: fake,
		Drafts:   fake,
		Engine:   fake,
		Catalog:  w.Catalog,
		Intakes:  w.Intakes,
		Clock:    w.Clock(),
		Logger:   slog.New(slog.DiscardHandler),
	}
}
