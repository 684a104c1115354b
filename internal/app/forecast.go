package app

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"time"

	"golang.org/x/sync/semaphore"

	"gongzhi/activities"
	pollstore "gongzhi/internal/polls/store"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/store/stores"
	"gongzhi/workflows/forecast"
	"gongzhi/workflows/interpreter"
)

// forecaster simulates cases with the program's workflows and the read-only part of the store.
type forecaster struct {
	store *stores.Reader
	clock *clock
	kinds procedureSet
	turn  *semaphore.Weighted // one at a time: a simulation keeps a processor busy
}

func (a *App) newForecaster(s *stores.Store, k *clock) forecaster {
	return forecaster{store: s.Reader(), clock: k, kinds: a.kinds, turn: semaphore.NewWeighted(1)}
}

// Forecast simulates the rest of a case from its filing and its recorded events, with the assumed answers.
// It stores nothing.
func (f forecaster) Forecast(
	ctx context.Context, filing procedure.Filing, form json.RawMessage, assumed []schedule.Assumption,
) (out schedule.Forecast, err error) {
	if err := f.turn.Acquire(ctx, 1); err != nil {
		return out, err
	}
	defer f.turn.Release(1)
	c, err := f.loadCase(ctx, filing, form)
	if err != nil {
		return out, err
	}
	return forecast.Of(ctx, c, f.clock.Now(), assumed)
}

// Effects simulates the commands of a correction in a running case. It stores nothing.
func (f forecaster) Effects(
	ctx context.Context, filing procedure.Filing, form json.RawMessage, commands []procedure.Command,
) (out schedule.Effects, err error) {
	if err := f.turn.Acquire(ctx, 1); err != nil {
		return out, err
	}
	defer f.turn.Release(1)
	c, err := f.loadCase(ctx, filing, form)
	if err != nil {
		return out, err
	}
	return forecast.EffectsOf(ctx, c, f.clock.Now(), commands)
}

// loadCase reads what the simulation of a case needs.
func (f forecaster) loadCase(
	ctx context.Context, filing procedure.Filing, form json.RawMessage,
) (c forecast.Case, err error) {
	c = forecast.Case{
		Procedure: f.kinds.find(filing.Kind),
		Workflow:  f.kinds.workflow(filing),
		Filing:    filing,
		Form:      form,
		Plan:      (&activities.Activities{Directory: f.store, Calendars: f.store, Connections: f.store}).Plan,
		Command: func(ctx context.Context, id string) (procedure.Command, error) {
			stored, err := f.store.Command(ctx, id)
			return stored.Command, err
		},
	}

	c.Suppose = f.kinds.intakes(nil)[filing.Kind].Suppose
	if filing.Definition != "" {
		p, err := f.store.Published(ctx, filing.Kind, filing.Version)
		if p == nil {
			return c, cmp.Or[error](err, forecast.ErrDiffers)
		}
		c.Procedure = p.Procedure
		c.Workflow = interpreter.Flow
		c.Filing.Text = p.Text
		c.Suppose = p.Definition.Suppose
	}

	if c.Calendar, err = f.store.Calendar(ctx, ""); err != nil {
		return c, err
	}
	if c.Events, err = f.store.Events(ctx, filing.Case, 0, 0); err != nil {
		return c, err
	}

	// the case was migrated
	if version := procedure.CaseVersion(filing.Version, c.Events...); version != filing.Version {
		p, err := f.store.Published(ctx, filing.Kind, version)
		if p == nil {
			return c, cmp.Or[error](err, forecast.ErrDiffers)
		}
		c.Procedure, c.Suppose = p.Procedure, p.Definition.Suppose
	}

	poll, err := pollstore.NewReader(f.store.Reader).Poll(ctx, filing.Case)
	if _, noPoll := errors.AsType[*procedure.Error](err); err != nil && !noPoll {
		return c, err
	}
	c.Days = poll.Days
	if poll.Result != nil {
		c.Tally = poll.PublicResult().Tally()
	}

	return c, nil
}

// Rehearse simulates a case of definition d that is filed at from and takes the path way. It returns the events
// as readable lines.
func (f forecaster) Rehearse(
	ctx context.Context, district string, d *flow.Definition, way flow.Way, from time.Time,
) (_ []schedule.DiaryLine, err error) {
	if err := f.turn.Acquire(ctx, 1); err != nil {
		return nil, err
	}
	defer f.turn.Release(1)
	c := forecast.Case{
		Workflow: interpreter.Flow,
		Filing:   procedure.Filing{District: district},
		Plan:     (&activities.Activities{Directory: f.store, Calendars: f.store, Connections: f.store}).Plan,
	}
	if c.Calendar, err = f.store.Calendar(ctx, ""); err != nil {
		return nil, err
	}
	events, err := forecast.Rehearse(ctx, c, d, way, from)
	return forecast.Diary(events), err
}
