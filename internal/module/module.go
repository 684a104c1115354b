// Package module defines the interface between the core and its features. The server, the worker and the case service
// know a feature only as a Module.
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
	// Checks are the module's health checks.
	Checks []Check
	// Activities are values whose methods the worker registers as activities, under the methods' names.
	Activities []any
	// Run does background work in a server until its context ends.
	Run func(context.Context) error
}

// Entry returns a menu with the named entry if shown is true, else nil.
func Entry(name string, shown bool) []string {
	if !shown {
		return nil
	}
	return []string{name}
}

// Extensions returns the case service extensions of all modules.
func Extensions(modules []Module) (all []cases.Extension) {
	for _, m := range modules {
		if m.Cases != nil {
			all = append(all, *m.Cases)
		}
	}
	return all
}

// Checks returns the health checks of all modules.
func Checks(modules []Module) (all []Check) {
	for _, m := range modules {
		all = append(all, m.Checks...)
	}
	return all
}
