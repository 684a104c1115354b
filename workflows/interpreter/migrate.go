package interpreter

import (
	"encoding/json"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/migration"
	"gongzhi/internal/slicex"
)

// This file moves (migrates) a running case to a newer version of its definition. Package flow computes the new
// position, and the code here applies it.

// position returns where the case stands, with its open stages and running clocks. It handles flow.PositionQuery
// and changes nothing.
func (c flowCase) position() (flow.Position, error) {
	p := c.Position()
	p.Facts, p.Entered = *c.facts, *c.entered
	if len(c.frames.active) > 0 {
		p.Track = c.withRounds(c.frames.active[0].Track)
	}
	for i, k := range p.Clocks {
		p.Clocks[i].Held = k.Held && !isHeldForSupplement(c.RunningClock(k.Name))
	}
	return p, nil
}

// withRounds returns a copy of track t (the lines run so far) in which Asking describes each open round: clock,
// answers, signers.
func (c flowCase) withRounds(t *flow.Track) *flow.Track {
	out := *t
	out.Done, out.Looped = nil, nil
	for _, d := range t.Done {
		done := flow.Done{Line: d.Line}
		done.Inner = slicex.Map(d.Inner, c.withRounds)
		out.Done = append(out.Done, done)
	}
	if f := c.frameOf(t); f != nil && f.round != nil {
		out.Asking = f.round.Asking()
	}
	return &out
}

// migrateTo moves the case to the version of its definition that cmd carries, or returns a refusal and changes nothing.
func (c flowCase) migrateTo(cmd procedure.Command) error {
	var next flow.Definition
	var form flow.Refit
	to := cmd.Migrating
	if json.Unmarshal(to.Text, &next) != nil || !flow.IsReadableFormat(next.Format) ||
		json.Unmarshal(to.Form, &form) != nil {
		return procedure.Errorf(procedure.Conflict, "migrate.format", "流程引擎暂无法读取第 %d 版，请在升级完成后重试。",
			to.To)
	}

	next = *next.Expand()
	var m migration.Migration
	plan := func() any {
		at, _ := c.position()
		return migration.Migrate(c.flow, &next, at, form)
	}
	if err := c.ComputeOnce(plan, &m); err != nil {
		return err
	}
	if m.Refusal != "" {
		return procedure.Errorf(procedure.Conflict, "migrate.refused", "%s", procedure.FullStop(m.Refusal))
	}

	for _, f := range c.frames.active {
		f.Standing = c.flow.KeepStanding(f.Standing, &next)
	}
	*c.flow = next
	*c.facts = form.Facts
	*c.text = to.Text
	c.Migrate(cmd, next.Procedure(), form.Facts.Urgent, func(event *procedure.Migrated) {
		event.Notes = m.Notes
		c.adoptTrack(m.Track, next.Order, event)
	})
	if next.Joins() {
		c.onLane(c.main).ReceiveJoins()
	}

	c.migrateClocks(m.Clocks)
	return nil
}

// adoptTrack switches the active frames to track t and the lines in list, which belong to the definition's new version.
// Each open round is either ended so that its stage is asked again, or renewed and added to event.
func (c flowCase) adoptTrack(t *flow.Track, list []flow.Line, event *procedure.Migrated) {
	f := c.frameOf(t)
	if f == nil {
		return
	}

	t.Standing, t.Stopped = f.Standing, f.Stopped
	f.Track = t
	f.list = list
	f.form = c.formValues()
	f.last = f.last.migrate(t.Walk, list)
	switch r := f.round; {
	case r == nil:
	case t.Again:
		c.AskAgain(r)
	default:
		stage := c.stageWithOfferedAnswers(f.line(), f.values())
		event.Tasks = append(event.Tasks, r.Renew(stage, f.line().Ask.Back, f.last.round)...)
	}

	t.Again = false
	lists := f.line().Lists()
	for i, inner := range t.Done[len(t.Done)-1].Inner {
		c.adoptTrack(inner, lists[min(i, len(lists)-1)], event)
	}
}

// migrate returns s with its position in list, the new version of its lines; w is the migrated walk. Unless s's stage
// is the last entry of w.Path, it returns the zero step, which cannot be taken back.
func (s answeredStep) migrate(w flow.Walk, list []flow.Line) answeredStep {
	n := len(w.Path) - 1
	if s.round == nil || n < 0 || list[w.Path[n].At].Name != s.round.Stage().Name {
		return answeredStep{}
	}
	return answeredStep{
		flow.Walk{At: w.Path[n].At, Path: w.Path[:n:n], Known: s.from.Known, Aside: s.from.Aside},
		s.round,
	}
}

// migrateClocks applies a migration's operations to the running clocks, and watches those for which the new version
// has consequences.
func (c flowCase) migrateClocks(acts []flow.Act) {
	for _, def := range c.flow.Clocks {
		clock := c.RunningClock(def.Name)
		if clock != nil && !clock.IsWatched() && (clock.IsPaused() || c.Now().Before(clock.Deadline().Due)) {
			c.onLane(c.main).watchClock(clock, def)
		}
	}
	for _, a := range acts {
		if clock := c.RunningClock(a.Clock); clock != nil {
			c.ChangeClock(clock, func() { c.applyClockAct(a, nil) })
		}
	}
}
