// Package module defines the interface between the core and its features. The server, the worker and the case service
// know a feature only as a Module.
package module

import (
	"context"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/document"
	"gongzhi/internal/jobs"
	"gongzhi/internal/notify"
	"gongzhi/internal/ops"
	"gongzhi/internal/payments"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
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
	// Documents are the kinds of document (文书) of the module's procedures.
	Documents []document.Kind
	// Menu returns the console's menu entries that a role gets.
	Menu func(procedure.Role) []string
	// Topic is the heading under which the overview (总览) shows a feature's procedures. The program adds their kinds
	// from the catalogue.
	Topic record.Topic
	// Checks are the module's health checks.
	Checks []Check
	// Activities are values whose methods the worker registers as activities, under the methods' names.
	Activities []any
	// PastActivityResults returns what one of those activities may have returned in the past, the likeliest result
	// first, and nothing for other activities. It writes nothing. Only the recovery of a run without a journal reads
	// it, so a new activity does not need it.
	PastActivityResults func(context.Context, record.PastCall) ([]any, error)
	// Detectors find incidents in the module's data, in every sweep.
	Detectors []ops.Detector
	// Duties derive the work that people owe besides tasks. The core lists, counts, reminds and escalates it.
	Duties []awaited.DutySource
	// Payments derive the rows of a feature's own payments.
	Payments []payments.Source
	// Remind queues the news that time brings, such as the turnout. It must be idempotent; an activity of the
	// housekeeping calls it.
	Remind func(context.Context) error
	// SendExternal sends one of the messages that the module has queued for people without an account. A worker calls
	// it for each attempt.
	SendExternal notify.SenderFunc
	// Abandon cleans up after a case that is closed without its workflow. It is called for cases of every kind.
	Abandon func(ctx context.Context, number string) error

	// Start runs once in every process, after the database is unlocked and before any request or activity. An error
	// stops the program.
	Start func(context.Context) error
	// Jobs are the periodic work that every server runs.
	Jobs []jobs.Job
	// Close waits for pending writes, after the last request and job and before the database is closed.
	Close func()
}

// MenuEntry returns a menu with the named entry if shown is true, else nil.
func MenuEntry(name string, shown bool) []string {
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

// Documents returns the kinds of document of all modules.
func Documents(modules []Module) []document.Kind {
	return slicex.FlatMap(modules, func(m Module) []document.Kind { return m.Documents })
}

// Payments returns the sources of payments of all modules.
func Payments(modules []Module) []payments.Source {
	return slicex.FlatMap(modules, func(m Module) []payments.Source { return m.Payments })
}

// Duties returns the sources of duties of all modules.
func Duties(modules []Module) []awaited.DutySource {
	return slicex.FlatMap(modules, func(m Module) []awaited.DutySource { return m.Duties })
}

// Checks returns the health checks of all modules.
func Checks(modules []Module) []Check {
	return slicex.FlatMap(modules, func(m Module) []Check { return m.Checks })
}

// Topics returns the overview's topics of all modules.
func Topics(modules []Module) []record.Topic {
	return slicex.FilterMap(modules, func(m Module) (record.Topic, bool) { return m.Topic, m.Topic.Title != "" })
}
