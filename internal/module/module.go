// Package module is the seam between the core and its features. The server, the worker and the case service know a feature only as a Module.
package module

import (
	"context"

	"gongzhi/internal/cases"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// Module is what a feature, or an area of the API, adds to the program. Empty fields mean none.
type Module struct {
	Name    string
	Routes  []rest.Route
	Pages   []rest.Page
	Schemas rest.Schemas
	// Cases extends the case service for the module's procedures.
	Cases *cases.Extension
	// Menu returns the console's menu entries that a role gets.
	Menu func(procedure.Role) []string
	// Checks are lines of the health page.
	Checks []Check
	// Activities are values whose methods the worker registers as activities, under the methods' names.
	Activities []any
	// Run does background work in a server until its context ends.
	Run func(context.Context) error
}

// Entry is a menu of one entry, or of none.
func Entry(name string, shown bool) []string {
	if !shown {
		return nil
	}
	return []string{name}
}

// Extensions returns those of all modules.
func Extensions(modules []Module) (all []cases.Extension) {
	for _, m := range modules {
		if m.Cases != nil {
			all = append(all, *m.Cases)
		}
	}
	return all
}

// Checks returns those of all modules.
func Checks(modules []Module) (all []Check) {
	for _, m := range modules {
		all = append(all, m.Checks...)
	}
	return all
}
