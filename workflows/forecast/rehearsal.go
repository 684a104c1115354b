package forecast

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/procedure/wording"
)

const rehearsalKind procedure.Kind = "rehearsal"

// rehearsal is a dry run (预演) of a procedure defined as data. It simulates one path through the definition, with a
// district's real units and calendar.
type rehearsal struct {
	*simulation
	def   *flow.Definition
	host  procedure.Holder
	filer procedure.Actor
	form  flow.Values
	left  []flow.Step           // the steps not reached yet
	asked map[string]*flow.Step // the answer for the open round of each stage
	late  string                // the clock that this path lets expire
	idle  time.Time             // no task is answered before this time, so that it expires
	read  int                   // how many events have been handled
	err   error

	objections []int // the numbers of the open objections
}

// Rehearse simulates a path that the checker found through a definition, starting at now, and returns the resulting
// events. c needs Workflow, Calendar, Plan and the filing's district. Everybody answers on the next working day, or
// halfway through a shorter period.
func Rehearse(
	ctx context.Context, c Case, def *flow.Definition, way flow.Way, now time.Time,
) ([]procedure.Event, error) {
	def = def.Expand()
	way = checker.ShiftToToday(def, way, calendar.DateOf(now))
	c.Plan = withStandIns(def, c.Plan)

	r := &rehearsal{
		simulation: newSimulation(ctx, c, now),
		def:        def,
		late:       way.Overdue,
		left:       slices.Clone(way.Steps),
		asked:      map[string]*flow.Step{},
	}

	r.chooseFiler(procedure.Role(way.Form.Get(flow.CaseFiler).Is))
	text := def.Text()
	r.Filing = procedure.Filing{
		Case:       "预演",
		Kind:       rehearsalKind,
		District:   c.Filing.District,
		Initiator:  r.filer,
		Clock:      r.clock,
		Command:    "start",
		Definition: flow.Digest(text),
		Text:       text,
		Facts:      r.fillForm(way.Form, nil, "", now).Facts,
	}
	if r.err != nil {
		return nil, r.err
	}

	broken := r.runWorkflow(r.run)
	return r.timeline.events, cmp.Or(broken, r.err, r.failed, r.timeline.err)
}

// fillForm puts real dates and units into a copy of the checker's form, stores it in r.form, and returns the case's
// facts with totals. An unset date of stage becomes 30 days after now, or after the date that bounds it. That of
// another stage keeps its earlier value.
func (r *rehearsal) fillForm(form, totals flow.Values, stage string, now time.Time) *procedure.Amended {
	form = slices.DeleteFunc(slices.Clone(form), func(v flow.Value) bool { return v.Name == flow.CaseFiler })
	for i, v := range form {
		_, undated := calendar.ParseDate(v.Is)
		switch f := r.def.Field(v.Name); {
		case undated == nil: // the checker has chosen the day
		case f.Type == procedure.FieldDate && f.At != stage:
			form[i] = r.form.Get(v.Name)
		case f.Type == procedure.FieldDate:
			day := calendar.DateOf(now).AddDays(30)
			if bound, err := calendar.ParseDate(form.Get(f.Within).Is); err == nil {
				day = bound.AddDays(30)
			}
			form[i].Is, form[i].Text = day.String(), day.Long()
		case f.Level != "":
			h := r.findHolder(r.def.RequiredPost(*f))
			form[i].Is = h.Unit
			form[i].Text = h.UnitName
			form[i].Holders = []procedure.Holder{{Unit: h.Unit, UnitName: h.UnitName}}
		}
		if form[i].Name == "" { // a correction has brought it
			form[i] = flow.Value{Name: v.Name, Is: calendar.DateOf(now).AddDays(30).String()}
		}
	}

	form = r.def.HappenedOn(calendar.DateOf(now), stage, form, r.form)
	r.form = form
	facts := r.def.Facts(form.With(flow.FilerValue(r.filer)), r.host)
	facts.Totals = totals
	raw, err := json.Marshal(facts)
	r.err = cmp.Or(r.err, err)
	return &procedure.Amended{Title: facts.Title, Facts: raw}
}

// takeStep removes from r.left and returns the next step of the definition step named line, or nil if none
// precedes a NoAnswer step.
func (r *rehearsal) takeStep(line string) *flow.Step {
	leaves := func(s flow.Step) bool { return s.Answer == procedure.NoAnswer }
	// Skip leading NoAnswer steps only when r.asked is empty. Until then, other lanes must not take the steps after
	// them.
	for len(r.left) > 0 && leaves(r.left[0]) && len(r.asked) == 0 {
		r.left = r.left[1:]
	}
	i := slices.IndexFunc(r.left, func(s flow.Step) bool { return s.Line == line || leaves(s) })
	if i < 0 || leaves(r.left[i]) {
		return nil
	}
	step := r.left[i]
	r.left = slices.Delete(r.left, i, i+1)
	return &step
}

// handleNewEvents follows the path for each new event: it picks a stage's answer, raises an objection or
// ends a child case.
func (r *rehearsal) handleNewEvents(ctx workflow.Context) {
	for ; r.read < len(r.timeline.events); r.read++ {
		switch e := r.timeline.events[r.read]; e.Type {
		case procedure.StageEntered:
			stage := decodePayload[procedure.Entered](r.timeline, e).Stage
			if strings.HasSuffix(stage, procedure.ChildStartSuffix) {
				r.asked[stage] = &flow.Step{Line: stage, Result: flow.Result{Answer: flow.FileChild}}
			} else if step := r.takeStep(stage); step != nil {
				r.asked[stage] = step
			}
		case procedure.CaseStarted, procedure.CasePhased:
			r.startChange(ctx, e.Type == procedure.CaseStarted)
		case procedure.StageLeft:
			delete(r.asked, decodePayload[procedure.Left](r.timeline, e).Stage)
		case procedure.ClockStarted:
			if k := decodePayload[procedure.Clocked](r.timeline, e); k.Clock == r.late {
				r.late, r.idle = "", k.Deadline.Due.Add(10*time.Hour)
			}
		case procedure.NoticePosted:
			r.raiseObjection(ctx, decodePayload[procedure.Posted](r.timeline, e))
		case procedure.ObjectionRaised:
			r.objections = append(r.objections, decodePayload[procedure.Objected](r.timeline, e).No)
		case procedure.ChildOpened:
			child := decodePayload[procedure.Child](r.timeline, e)
			if step := r.takeStep(flow.LineOf(child.Key)); step != nil {
				r.sendSignal(ctx, procedure.FamilySignal, procedure.FamilyNews{
					Case:    child.Case,
					Outcome: procedure.Outcome{State: procedure.CaseState(step.Answer), Vote: step.Vote()},
				})
			}
		}
	}
}

// idleYears is how long nothing may happen before a rehearsal gives up: no period is longer.
const idleYears = 6

// run answers the tasks of the path at their planned times, until the case ends, a command fails, or nothing
// happens for idleYears.
func (r *rehearsal) run(ctx workflow.Context) {
	for n := 0; n < maxAnswers && !r.over && r.err == nil; n++ {
		r.handleNewEvents(ctx)
		now := r.caseTime(ctx)
		at := now.AddDate(idleYears, 0, 0)
		var next *task
		for _, t := range r.timeline.openTasks() {
			step := r.asked[t.Stage]
			if step != nil && step.Answer != procedure.Silent && r.plannedAnswerTime(t).Before(at) {
				at, next = r.plannedAnswerTime(t), t
			}
		}

		seq := r.timeline.seq
		if !at.After(now) {
			r.sendAnswer(ctx, next, *r.asked[next.Stage])
		} else if moved, _ := workflow.AwaitWithTimeout(ctx, at.Sub(now), func() bool {
			return r.over || r.timeline.seq != seq
		}); !moved && next == nil {
			return
		}

		r.sleep(ctx, 0)
		r.err = cmp.Or(r.err, r.request.Err())
	}
}

// plannedAnswerTime returns when the rehearsal answers a task: at 10:00 on the next working day, halfway through a
// shorter period, or after the deadline that the path lets expire.
func (r *rehearsal) plannedAnswerTime(t *task) time.Time {
	if t.from.Before(r.idle) {
		return r.idle
	}
	day, _ := r.Calendar.AddWorkdays(calendar.DateOf(t.from), 1)
	at := day.Start().Add(10 * time.Hour)
	// Truncate the deadline, because the task may have opened an instant after an answer at 10:00.
	if t.Due != nil && !at.Before(t.Due.Truncate(time.Minute)) {
		return t.from.Add((t.Due.Sub(t.from) / 2).Truncate(time.Minute))
	}
	return at
}

// sendAnswer answers a task as the path's step says, with its form, after dismissing open objections. An error
// is stored in r.err.
func (r *rehearsal) sendAnswer(ctx workflow.Context, t *task, step flow.Step) {
	c := procedure.Command{
		ID:       fmt.Sprint("rehearsal ", r.timeline.seq),
		Action:   procedure.ActAnswer,
		Task:     t.Task,
		Answer:   step.Answer,
		ReturnTo: step.ReturnTo,
		Mode:     step.Mode,
		Actor: procedure.Actor{
			User: cmp.Or(t.Holder.User, t.Task),
			Name: cmp.Or(t.Holder.UserName, t.Holder.PostTitle()),
			Unit: t.Holder.Unit,
			Role: t.Holder.Role,
		},
	}

	if role := step.Named.Role; role != "" {
		c.Target, c.Level = new(r.findHolder(role)), role.Level()
		if n := r.def.Stage(step.Line).Answer(step.Answer).Names; n.People > 0 {
			c.Target.User, c.Target.UserName = "rehearsal "+n.As, cmp.Or(n.Title, c.Target.PostTitle())
		}
	}

	r.dismissObjections(ctx, c)
	s := r.def.Stage(step.Line)
	if r.def.Public && s != nil && s.Corrects && step.Answer != procedure.Return &&
		s.Answer(step.Answer).Resident != "" {
		c.Actor = r.Filing.Initiator
	}
	if step.Form != nil {
		c.Amended = r.fillForm(step.Form, step.Totals, step.Line, r.caseTime(ctx))
	}

	r.err = cmp.Or(r.err, r.sendCommand(ctx, c))
}

// Diary returns a readable transcript of events. It omits stage entries, exits and clocks, ends of waits, and
// changes of due dates.
func Diary(events []procedure.Event) []schedule.DiaryLine {
	lines := []schedule.DiaryLine{}
	ofStage := map[string]bool{}
	d := newTimeline()
	for _, e := range events {
		if e.Type == procedure.StageEntered {
			ofStage[decodePayload[procedure.Entered](d, e).Title] = true
		}

		clocked := e.Type == procedure.ClockStarted || e.Type == procedure.ClockStopped
		if (clocked && ofStage[decodePayload[procedure.Clocked](d, e).Title]) ||
			slices.Contains([]procedure.EventType{
				procedure.StageEntered, procedure.StageLeft, procedure.WaitClosed, procedure.TaskRedated,
			}, e.Type) {
			continue
		}

		text, _ := wording.EventText(e)
		if e.Type == procedure.NoticePosted {
			text += "「" + decodePayload[procedure.Posted](d, e).Text + "」"
		}
		if e.Type == procedure.LetterIssued {
			l := decodePayload[procedure.IssuedLetter](d, e)
			text += "「" + strings.Join(strings.Fields(l.Salutation()+l.Fill(l.Text+"\n"+l.Signed)), " ") + "」"
		}

		lines = append(lines, schedule.DiaryLine{At: e.At, Type: e.Type, Text: text})
	}

	return lines
}
