package app

import (
	"context"

	"gongzhi/activities"
	"gongzhi/internal/engine"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/workflows/recovery"
)

// newRecovery returns the service that rebuilds cases from their records. It may be used once the modules are built.
func (c *services) newRecovery(eng *engine.Engine) *recovery.Service {
	return &recovery.Service{
		Store:               c.store,
		Engine:              eng,
		Inspector:           c.repairer.Inspector,
		Workflow:            c.kinds.workflow,
		PastActivityResults: c.pastActivityResults,
		Clock:               c.caseClock.Mapping,
		Now:                 c.caseClock.Now,
		Logger:              c.log,
		Plan: func(ctx context.Context, r activities.PlanRequest) (activities.Plan, error) {
			return (&activities.Activities{
				Directory:   c.store,
				Calendars:   c.store,
				Parties:     c.cases,
				Connections: c.store,
			}).Plan(ctx, r)
		},
	}
}

// pastActivityResults returns the candidates for a past activity call's result, which recovery tries, or nil if
// no module has any.
func (c *services) pastActivityResults(ctx context.Context, call record.PastCall) ([]any, error) {
	if call.Activity == "ChildWinners" {
		winners, err := c.cases.Winners(ctx, call.Args[0].(procedure.Child))
		return []any{winners}, err
	}
	for _, m := range c.features {
		if m.PastActivityResults == nil {
			continue
		}
		if results, err := m.PastActivityResults(ctx, call); len(results) > 0 || err != nil {
			return results, err
		}
	}
	return nil, nil
}
