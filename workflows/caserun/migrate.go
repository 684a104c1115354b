package caserun

import (
	"slices"

	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
)

// This file handles an administrator's command to move (migrate) a running case to a newer version of its definition.

// checkMigrate runs the checks of ActMigrate that do not need an idle case.
func (c Case) checkMigrate(cmd procedure.Command) error {
	switch m := cmd.Migrating; {
	case c.IsOver():
		return procedure.CaseOver()
	case cmd.Actor.Role != procedure.Admin:
		return procedure.NotInPost(cmd.Action, procedure.Admin, cmd.Actor.Role)
	case m == nil || c.interpreter == nil:
		return procedure.Errorf(procedure.Invalid, "migrate.none", "「%s」无其他版本。", c.def.Name)
	case m.From != c.filing.Version || m.To <= m.From:
		return procedure.Errorf(procedure.Conflict, "migrate.version", "本件已按第 %d 版办理。", c.filing.Version)
	case 0 < m.Base && m.Base < c.amended:
		return procedure.Errorf(procedure.Conflict, "migrate.stale", "本件的表格内容已变更，请重试。")
	case m.Standard != nil && 0 < m.Base && m.Base < c.seq: // its form and its arrears were computed from the record
		return procedure.Errorf(procedure.Conflict, "migrate.stale", "本件已有新的办理操作，请重试。")
	}
	return nil
}

// migrate applies ActMigrate as soon as the case is idle.
func (c Case) migrate(cmd procedure.Command) error {
	if err := workflow.Await(c.ctx, c.isIdle); err != nil {
		return err
	}
	if err := c.checkMigrate(cmd); err != nil {
		return err
	}
	return c.interpreter.Migrate(c, cmd)
}

// Position returns what the case itself knows of where it stands. Its clocks are those that run; Held is
// set if Pause holds one.
func (c Control) Position() flow.Position {
	p := flow.Position{
		Version:   c.filing.Version,
		Now:       c.now(c.ctx),
		Filer:     c.filing.Initiator.Role,
		State:     c.state,
		Suspended: c.suspended != nil,
		Joined:    c.isJoined(),
		Changing:  c.isAmending(),
	}
	for _, clock := range c.clocks {
		if !clock.stopped {
			p.Clocks = append(p.Clocks, flow.RunningClock{Name: clock.name, Deadline: clock.deadline, Held: clock.held})
			p.Paused = p.Paused || clock.ordered
		}
	}
	return p
}

// Migrate gives the case the declaration def of the version that cmd names, and records that. isUrgent is as in Facts.
// adopt moves the open rounds to the new version, and adds their tasks to the event.
func (c Control) Migrate(
	cmd procedure.Command, def procedure.Procedure, isUrgent bool, adopt func(*procedure.Migrated),
) {
	to := cmd.Migrating
	c.def, c.facts.Urgent = def, isUrgent
	c.def.Kind = c.filing.Kind
	c.filing.Version = to.To
	c.filing.Definition = to.Definition
	c.amended = c.seq + 1 // a form that was checked under the old version is refused

	event := procedure.Migrated{
		From:       to.From,
		To:         to.To,
		Definition: to.Definition,
		Confirmed:  to.Confirmed,
		Standard:   to.Standard,

		BeginsPeriodAmounts: to.BeginsPeriodAmounts,
	}

	if to.Standard != nil {
		c.corrections++
		c.asOf = procedure.AsOf{Case: c.filing.Case, Command: cmd.ID}
	}
	adopt(&event)
	c.emit(c.ctx, procedure.CaseMigrated, cmd.Actor, cmd.ID, event)
	for _, row := range to.Entries {
		c.Record(procedure.RegisterEntered, procedure.SystemEngine, row)
	}

	if to.Letter != nil {
		c.Record(procedure.LetterIssued, procedure.SystemEngine, *to.Letter)
	}
}

// AskAgain ends an open round whose stage a migration has changed.
func (c Control) AskAgain(r *Round) {
	r.replaced = true
	c.markBusy(r.lane)
}

// Renew gives an open round the texts and answers of stage, and returns its tasks as they are then. back and led
// are as in RunRound.
func (r *Round) Renew(stage procedure.Stage, back []string, led *Round) (tasks []procedure.RenewedTask) {
	stage.Seat = r.stage.Seat
	stage.Silence = r.stage.Silence
	stage.Within = r.stage.Within
	stage.MustReach = r.stage.MustReach
	r.stage = stage
	r.lane.previous, r.lane.chain = led, append(slices.Clone(back), stage.Name)
	for _, t := range r.tasks {
		renewed := procedure.RenewedTask{
			Task:    t.id,
			Title:   stage.Title,
			Does:    stage.Does,
			Segment: stage.Segment,
			Returns: r.lane.returnTargets(stage.Name),
		}
		if stage.System != "" {
			renewed.Does = r.taskText(t.holder)
		}
		if t.parent == nil {
			renewed.Options = stage.Options
		}
		if t.state != taskClosed {
			tasks = append(tasks, renewed)
		}
	}

	return tasks
}

// ChangeClock calls change, and wakes the rounds on the clock if its dates have changed: they wait for
// other alarms then.
func (c Control) ChangeClock(clock *Clock, change func()) {
	version := clock.version
	change()
	for _, t := range c.liveTasks() {
		if t.round.clock == clock && clock.version != version {
			c.markBusy(t.round.lane)
		}
	}
}
