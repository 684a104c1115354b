// Package admissionstest adds the burden ledger to the test servers (worlds) of package servertest.
package admissionstest

import (
	"gongzhi/internal/admissions/admission"
	"gongzhi/server/admissions"
	"gongzhi/server/servertest"
)

// With adds the routes of the burden ledger to a world.
func With(c *servertest.Config) {
	c.Features = append(c.Features, func(w *servertest.World) servertest.Feature {
		return admissions.New(admissions.Deps{
			Reader:  w.Store.Reader(),
			Debts:   w.App.Cases.Debts(),
			Cases:   w.App.Cases,
			Hooks:   admission.Hooks(),
			Proxies: w.App.Auth.Proxies,
			Clock:   w.App.Clock,
			Logger:  w.App.Logger,
		})
	})
}
