package workflows

import (
	"encoding/json"
	"fmt"
	"slices"

	"go.temporal.io/sdk/workflow"

	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

// position returns where the case stands, with its open stages and running clocks. It handles flow.PositionQuery and changes nothing.
func (c flowCase) position() (flow.Position, error) {
	p := flow.Position{Version: c.filing.Version, Now: c.now(c.ctx), Filer: c.filing.Initiator.Role, Facts: *c.matter, Entered: *c.entered,
		Suspended: c.suspended != nil, Joined: c.lead != "", State: c.state, Changing: c.isChanging()}
	if len(c.frames.active) > 0 {
		p.Track = c.withRounds(c.frames.active[0].Track)
	}
	for _, k := range c.clocks {
		if !k.stopped {
			p.Clocks = append(p.Clocks, flow.RunningClock{Name: k.name, Deadline: k.deadline, Held: k.held && !k.isHeldForSupplement()})
			p.Paused = p.Paused || k.ordered
		}
	}
	return p, nil
}

// withRounds returns a copy of track t (the lines run so far) in which Asking describes each open round: clock, answers, signers.
func (c flowCase) withRounds(t *flow.Track) *flow.Track {
	out := *t
	out.Done, out.Looped = nil, nil
	for _, d := range t.Done {
		done := flow.Done{Line: d.Line}
		for _, inner := range d.Inner {
			done.Inner = append(done.Inner, c.withRounds(inner))
		}
		out.Done = append(out.Done, done)
	}
	if f := c.frameOf(t); f != nil && f.round != nil {
		out.Asking = &flow.Asking{}
		if k := f.round.clock; k != nil {
			out.Asking.Clock = k.name
		}
		for _, o := range f.round.tasks {
			if o.state == taskDone && o.added == "" {
				out.Asking.Given = append(out.Asking.Given, o.answer)
			}
			out.Asking.Signers = out.Asking.Signers || o.isLive() && (o.added != "" || o.owner != nil)
		}
	}
	return &out
}

// checkMigrate runs the checks of ActMigrate that do not need an idle case.
func (c Case) checkMigrate(cmd procedure.Command) error {
	switch m := cmd.Migrating; {
	case c.isOver():
		return procedure.CaseOver()
	case cmd.Actor.Role != procedure.Admin:
		return procedure.NotInPost(cmd.Action, procedure.Admin, cmd.Actor.Role)
	case m == nil || c.migrate == nil:
		return procedure.Errorf(procedure.Invalid, "migrate.none", "「%s」没有别的版本。", c.def.Name)
	case m.From != c.filing.Version || m.To <= m.From:
		return procedure.Errorf(procedure.Conflict, "migrate.version", "本件已经按第 %d 版办理。", c.filing.Version)
	case 0 < m.Base && m.Base < c.amended:
		return procedure.Errorf(procedure.Conflict, "migrate.stale", "本件的表格刚刚更改过，请再试一次。")
	}
	return nil
}

// migrateTo moves the case to the version of its definition that cmd carries, or returns a refusal and changes nothing.
func (c flowCase) migrateTo(cmd procedure.Command) error {
	if err := workflow.Await(c.ctx, c.isIdle); err != nil {
		return err
	}
	if err := c.checkMigrate(cmd); err != nil {
		return err
	}
	var next flow.Definition
	var form flow.Refit
	to := cmd.Migrating
	if json.Unmarshal(to.Text, &next) != nil || !flow.IsReadableFormat(next.Format) || json.Unmarshal(to.Form, &form) != nil {
		return procedure.Errorf(procedure.Conflict, "migrate.format", "流程引擎还读不了第 %d 版，请升级完成以后再试。", to.To)
	}
	next = *next.Expand()
	var m flow.Migration
	plan := func() any {
		at, _ := c.position()
		return flow.Migrate(c.flow, &next, at, form)
	}
	if err := c.computeOnce(plan, &m); err != nil {
		return err
	}
	if m.Refusal != "" {
		return procedure.Errorf(procedure.Conflict, "migrate.refused", "%s", procedure.FullStop(m.Refusal))
	}
	for _, f := range c.frames.active {
		f.Standing = c.flow.KeepStanding(f.Standing, &next)
	}
	*c.flow, *c.matter, c.facts.Urgent = next, form.Facts, form.Facts.Urgent
	*c.text = to.Text
	c.def = next.Procedure()
	c.def.Kind, c.filing.Version, c.filing.Definition = c.filing.Kind, to.To, to.Definition
	c.amended = c.seq + 1 // a form that was checked under the old version is refused
	event := procedure.Migrated{From: to.From, To: to.To, Definition: to.Definition, Confirmed: to.Confirmed, Notes: m.Notes}
	c.adoptTrack(m.Track, next.Order, &event)
	c.emit(c.ctx, procedure.CaseMigrated, cmd.Actor, cmd.ID, event)
	if next.Joins() && c.joinNews == nil {
		c.main.receiveJoins()
	}
	c.migrateClocks(m.Clocks)
	return nil
}

// adoptTrack switches the active frames to track t and the lines in list, which belong to the definition's new version. Each open
// round is either ended so that its stage is asked again, or updated by renewRound and added to event.
func (c flowCase) adoptTrack(t *flow.Track, list []flow.Line, event *procedure.Migrated) {
	f := c.frameOf(t)
	if f == nil {
		return
	}
	t.Standing, t.Stopped = f.Standing, f.Stopped
	f.Track, f.list, f.form = t, list, c.formValues()
	f.last = f.last.migrate(t.Walk, list)
	switch r := f.round; {
	case r == nil:
	case t.Again:
		r.replaced = true
		c.markBusy(r.lane)
	default:
		c.renewRound(f, event)
	}
	t.Again = false
	lists := f.line().Lists()
	for i, inner := range t.Done[len(t.Done)-1].Inner {
		c.adoptTrack(inner, lists[min(i, len(lists)-1)], event)
	}
}

// migrate returns s with its position in list, the new version of its lines; w is the migrated walk. Unless s's stage is the last entry
// of w.Path, it returns the zero step, which cannot be taken back.
func (s answeredStep) migrate(w flow.Walk, list []flow.Line) answeredStep {
	n := len(w.Path) - 1
	if s.round == nil || n < 0 || list[w.Path[n].At].Name != s.round.stage.Name {
		return answeredStep{}
	}
	return answeredStep{flow.Walk{At: w.Path[n].At, Path: w.Path[:n:n], Known: s.from.Known, Aside: s.from.Aside}, s.round}
}

// renewRound gives a frame's open round the texts and answers of the new version, and adds its tasks to event.
func (c flowCase) renewRound(f *frame, event *procedure.Migrated) {
	r, line := f.round, f.line()
	stage := c.stageWithOfferedAnswers(line, f.values())
	stage.Seat, stage.Silence, stage.Within = r.stage.Seat, r.stage.Silence, r.stage.Within
	r.stage = stage
	f.lane.previous, f.lane.chain = f.last.round, append(slices.Clone(line.Ask.Back), line.Name)
	for _, t := range r.tasks {
		renewed := procedure.RenewedTask{Task: t.id, Title: stage.Title, Does: stage.Does, Segment: stage.Segment, Returns: f.lane.returnTargets(stage.Name)}
		if stage.System != "" {
			renewed.Does = r.taskText(t.holder)
		}
		if t.parent == nil {
			renewed.Options = stage.Options
		}
		if t.state != taskClosed {
			event.Tasks = append(event.Tasks, renewed)
		}
	}
}

// migrateClocks applies a migration's operations to the running clocks, and watches those for which the new version has consequences.
func (c flowCase) migrateClocks(acts []flow.Act) {
	for _, def := range c.flow.Clocks {
		if k := c.runningClock(def.Name); k != nil && !k.watched && (k.isPaused() || c.now(c.ctx).Before(k.deadline.Due)) {
			watcher := c
			watcher.Case = c.main
			watcher.watchClock(k, def)
		}
	}
	for _, a := range acts {
		k := c.runningClock(a.Clock)
		if k == nil {
			continue
		}
		version := k.version
		c.applyClockAct(a, nil)
		for _, t := range c.liveTasks() {
			if t.round.clock == k && k.version != version {
				c.markBusy(t.round.lane) // the round waits for other alarms now
			}
		}
	}
}

// receiveMigrations makes the case answer queries for its position and accept ActMigrate.
func (c flowCase) receiveMigrations() {
	c.migrate = func(handler Case, cmd procedure.Command) error {
		k := c
		k.Case = handler
		return k.migrateTo(cmd)
	}
	if err := workflow.SetQueryHandler(c.ctx, flow.PositionQuery, c.position); err != nil {
		c.fail(fmt.Errorf("the query of %s: %w", c.filing.Case, err))
	}
}
