package recovery

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/workflows/caserun"
)

// The activity Plan finds the assignees (holders) and the deadline of a stage. This file reconstructs what it returned
// in the past. Holders and deadlines are taken from the event log, because appointments and calendars have changed
// since. What no event shows yet, such as the superior or the later holders of a stage that asks them in turn, is
// computed as of today.

// planRequest returns the argument of a call to the activity Plan; ok is false for any other call.
func planRequest(c *caserun.Call) (r activities.PlanRequest, ok bool) {
	if len(c.Args) == 1 {
		r, ok = c.Args[0].(activities.PlanRequest)
	}
	return r, ok
}

// opening is what the record shows of the stage that the next event enters.
type opening struct {
	procedure.Entered
	clock string
	tasks []procedure.Opened
}

// nextOpening returns the stage that the next recorded event enters, with its clock and first tasks, or nil
// if it enters none.
func (a *attempt) nextOpening() *opening {
	return readOnce(a.search, fmt.Sprint("opening ", a.matched), func() (*opening, error) {
		rest := a.events[a.matched:]
		if len(rest) == 0 || rest[0].Type != procedure.StageEntered {
			return nil, nil
		}
		o := &opening{Entered: procedure.PayloadOf[procedure.Entered](rest[0])}
		for _, e := range rest[1:] {
			switch {
			case e.Type == procedure.ClockStarted && o.tasks == nil:
				o.clock = procedure.PayloadOf[procedure.Clocked](e).Clock
			case e.Type == procedure.TaskOpened && e.Command == "":
				o.tasks = append(o.tasks, procedure.PayloadOf[procedure.Opened](e))
			case e.Type != procedure.TaskUnmanned:
				return o, nil
			}
		}
		return o, nil
	})
}

// likelihood scores from 0 to 4 how well a call to the activity Plan fits the next recorded event. Any
// other call scores 0.
func (a *attempt) likelihood(c *caserun.Call) (score int) {
	r, isPlan := planRequest(c)
	if !isPlan {
		return 0
	}

	if r.Stage == "" {
		to := a.recordedAddressees(r)
		if (r.Reckon == nil && len(to) > 0 && to[0].Unit == r.Target) || a.nextDeadline(r) != nil {
			return 1
		}
		return 0
	}

	o := a.nextOpening()
	if o == nil || o.Stage != r.Stage || o.Round != r.Round {
		return 0
	}
	if len(o.tasks) > 0 && o.tasks[0].Lane == c.Lane {
		score++
	}
	if r.Target != "" &&
		(strings.HasSuffix(o.clock, r.Target) || (len(o.tasks) > 0 && plannedHolderOf(o.tasks[0]).Unit == r.Target)) {
		score += 2
	}

	return score + 1
}

// nextDeadline returns the deadline in the next recorded event if it has the rule or the day that r asks for,
// and otherwise nil.
func (a *attempt) nextDeadline(r activities.PlanRequest) *calendar.Deadline {
	rest := a.events[a.matched:]
	if r.Stage != "" && len(rest) > 0 { // it follows StageEntered
		rest = rest[1:]
	}
	if r.Reckon == nil || len(rest) == 0 || !carriesDeadline(rest[0]) {
		return nil
	}
	d := procedure.PayloadOf[procedure.Clocked](rest[0]).Deadline
	if on := r.Reckon.On; (on.IsZero() && d.Rule == r.Reckon.Rule) || (!on.IsZero() && d.Day == on) {
		return &d
	}
	return nil
}

// planToday returns the holders that the activity Plan finds for r with today's posts, without a deadline. The
// result is cached.
func (a *attempt) planToday(r activities.PlanRequest) activities.Plan {
	r.Reckon, r.Running = nil, nil
	if !r.People {
		return activities.Plan{}
	}
	key, _ := json.Marshal(r) // it has passed through Temporal as JSON
	return readOnce(a.search, string(key), func() (activities.Plan, error) { return a.Plan(a.ctx, r) })
}

// reconstructPlan returns what the activity Plan probably returned for r: holders, superior, deadline and reminders. It
// takes them from the events where it can; each guess is a choice under key, which the search may revise.
func (a *attempt) reconstructPlan(key string, r activities.PlanRequest, lane string) activities.Plan {
	today, p := a.planToday(r), activities.Plan{}
	var tasks []procedure.Opened
	switch o := a.nextOpening(); {
	case r.Stage != "" && (o == nil || o.Stage != r.Stage || o.Round != r.Round):
		// No stage opens, because its community has merged or the case has ended meanwhile.
		return activities.Plan{Merged: today.Merged}
	case r.Stage != "":
		tasks = o.tasks
		p = a.reconstructHolders(key, r, lane, tasks, today)
	case r.Reckon == nil && r.People:
		candidates := [][]procedure.Holder{a.recordedAddressees(r), today.Holders, nil}
		if len(candidates[0]) == 0 && a.hasGoneBack() { // the case asks whether a standing answer still has its holders
			candidates = [][]procedure.Holder{today.Holders, a.lastSeated(r), nil}
		}
		p.Holders = candidates[a.pick(key+" holders", len(candidates), false)]
	}

	if r.EscalateTo.Role != "" {
		candidates := a.possibleSuperiors(r, tasks, today)
		p.Superior = candidates[a.pick(key+" superior", len(candidates), true)]
	}
	if p.Superior != nil && r.EscalateTo.Where == procedure.AtStreets {
		p.Superiors = a.communitySuperiors(tasks, today)
	}

	calendars := a.possibleCalendars()
	if len(calendars) == 0 || (r.Reckon == nil && r.Running == nil) {
		return p
	}

	cal := calendars[0]
	if p.Deadline = cmp.Or(r.Running, a.nextDeadline(r)); p.Deadline == nil {
		cal = calendars[a.pick(key+" calendar", len(calendars), true)]
		r.People = false
		dates, err := (&activities.Activities{Calendars: fixedCalendar{cal}}).Plan(a.ctx, r)
		if err != nil {
			a.failure = err
			return p
		}
		p.Deadline = dates.Deadline
	}

	p.NextWorkday = activities.NextWorkdayIfDue(cal, *p.Deadline, r.Now)
	p.Alarms = awaited.Ladder(cal, *p.Deadline, r.RemindDays, p.Superior != nil, r.Case, r.Now)
	if a.pick(key+" alarms", 2, true) == 1 {
		p.Alarms = a.alarmsOnRecord(p.Alarms)
	}
	return p
}

type fixedCalendar struct{ cal *calendar.Calendar }

func (f fixedCalendar) Calendar(context.Context, string) (*calendar.Calendar, error) {
	return f.cal, nil
}

// recordedAddressees returns the holders for a request that opens no stage. They are the recipients of the copies
// (抄送) in the next events, or the unit that opens an amendment.
func (a *attempt) recordedAddressees(r activities.PlanRequest) (holders []procedure.Holder) {
	for _, e := range a.events[a.matched:] {
		if e.Type == procedure.AmendmentOpened && holders == nil {
			return []procedure.Holder{{Unit: e.Actor.Unit}}
		}
		if e.Type != procedure.CaseCopied || e.Command != "" {
			break
		}
		to := procedure.PayloadOf[procedure.Copied](e).To
		isUnitTold := slices.ContainsFunc(holders, func(h procedure.Holder) bool { return h.Unit == to.Unit })
		mayStandIn := r.Seat.OrHead && !isUnitTold && (holders == nil || r.Seat.Where != procedure.AtDistrict)
		standsIn := mayStandIn && slices.Contains(r.Seat.Role.Heads(), to.Role)
		isOtherRole := to.Role != r.Seat.Role && to.Role != "" && !standsIn
		isOtherTarget := r.Target != "" && len(holders) > 0 && to.Unit != holders[0].Unit
		if slices.Contains(holders, to) || isOtherRole || isOtherTarget {
			break
		}
		holders = append(holders, to)
	}
	return holders
}

// plannedHolderOf returns the holder that the plan named for a task, before any recusal or replacement.
func plannedHolderOf(t procedure.Opened) procedure.Holder {
	if t.Recused != nil {
		return t.Recused.From
	}
	return *cmp.Or(t.Seat, &t.Holder)
}

// reconstructHolders returns the holders, vacancies and recusals that Plan probably returned for a stage, judging by
// the tasks that opened.
func (a *attempt) reconstructHolders(
	key string, r activities.PlanRequest, lane string, tasks []procedure.Opened, today activities.Plan,
) (plan activities.Plan) {
	rest := a.events[a.matched:]
	inTurn := r.Opening.Sign == procedure.InTurn && len(tasks) > 0 && !tasks[0].Holder.IsMissing()
	if inTurn {
		tasks = tasksInTurn(tasks[0], rest)
	}
	var recorded []procedure.Holder
	for _, t := range tasks {
		if seat := plannedHolderOf(t); !seat.IsMissing() && !slices.Contains(recorded, seat) {
			recorded = append(recorded, seat)
		}
	}
	candidates := [][]procedure.Holder{recorded}
	if inTurn {
		later := slices.DeleteFunc(slices.Clone(today.Holders), func(h procedure.Holder) bool {
			return slices.ContainsFunc(recorded, h.IsSame)
		})
		candidates = slices.Insert(candidates, 0, slices.Concat(recorded, later))
	}
	// After an answer was taken back, the other answers of its round remain valid, and their holders get no new task.
	round := r.Stage + " " + r.Target + " " + lane
	previous := a.seated[round]
	if a.wasTakenBack(r.Stage) {
		kept := slices.DeleteFunc(slices.Clone(previous), func(h procedure.Holder) bool {
			return slices.ContainsFunc(recorded, h.IsSame)
		})
		candidates = slices.Insert(candidates, 0, sortLikeEarlierRound(slices.Concat(kept, recorded), previous),
			previous, today.Holders)
	}
	if a.hasGoneBack() && len(today.Holders) > len(recorded) { // holders whose answers stand get no new task
		candidates = slices.Insert(candidates, 0, today.Holders)
	}
	plan.Holders = candidates[a.pick(key+" holders", len(candidates), true)]
	a.seated[round], a.seated[seatKey(r)] = plan.Holders, plan.Holders

	for i, h := range plan.Holders {
		at := slices.IndexFunc(tasks, func(t procedure.Opened) bool { return plannedHolderOf(t) == h })
		if at < 0 {
			if slices.Contains(today.Unmanned, slices.Index(today.Holders, h)) {
				plan.Unmanned = append(plan.Unmanned, i)
			}
			plan.Recused = append(
				plan.Recused,
				slices.DeleteFunc(slices.Clone(today.Recused), func(o procedure.Recused) bool {
					return o.From != h
				})...,
			)
			continue
		}

		switch unmanned := a.findUnmannedEvent(tasks[at].Task); {
		case unmanned != nil && unmanned.Recused && tasks[at].Recused == nil:
			plan.Recused = append(plan.Recused, procedure.Recused{From: h})
		case unmanned != nil:
			plan.Unmanned = append(plan.Unmanned, i)
		}

		if recused := tasks[at].Recused; recused != nil {
			plan.Recused = append(plan.Recused, *recused)
		}
	}
	return plan
}

// sortLikeEarlierRound sorts holders in place into the order that they have in earlier, and returns them. New
// holders come last.
func sortLikeEarlierRound(holders, earlier []procedure.Holder) []procedure.Holder {
	place := func(h procedure.Holder) uint { return uint(slices.IndexFunc(earlier, h.IsSame)) }
	slices.SortStableFunc(holders, func(x, y procedure.Holder) int { return cmp.Compare(place(x), place(y)) })
	return holders
}

// tasksInTurn returns the tasks that the events in rest open in the same stage, round and lane as first.
func tasksInTurn(first procedure.Opened, rest []procedure.Event) (tasks []procedure.Opened) {
	for _, e := range rest {
		if e.Type != procedure.TaskOpened || e.Command != "" {
			continue
		}
		t := procedure.PayloadOf[procedure.Opened](e)
		if t.Stage == first.Stage && t.Round == first.Round && t.Lane == first.Lane && t.Added == "" {
			tasks = append(tasks, t)
		}
	}
	return tasks
}

// findUnmannedEvent returns the payload of the TaskUnmanned event that directly follows the opening of a task, or nil
// if there is none.
func (a *attempt) findUnmannedEvent(task string) *procedure.Tasked {
	var seq int
	_, _ = fmt.Sscan(task[strings.LastIndex(task, ".")+1:], &seq) // its id ends with the number of its event
	next := a.events[min(seq, len(a.events)):min(seq+1, len(a.events))]
	if len(next) == 0 || next[0].Command != "" {
		return nil
	}
	return record.FirstPayload(next, procedure.TaskUnmanned, func(t procedure.Tasked) bool { return t.Task == task })
}

// wasTakenBack reports whether an answer in any round of a stage was taken back in the events reproduced so far.
func (a *attempt) wasTakenBack(stage string) bool {
	undone := map[string]bool{}
	for _, e := range slices.Backward(a.events[:a.matched]) {
		switch e.Type {
		case procedure.TaskClosed:
			if d := procedure.PayloadOf[procedure.Dropped](e); d.Reason() == procedure.DropTakenBack {
				undone[d.Task] = true
			}
		case procedure.TaskOpened:
			if len(undone) > 0 {
				if t := procedure.PayloadOf[procedure.Opened](e); undone[t.Task] && t.Stage == stage {
					return true
				}
			}
		}
	}
	return false
}

// hasGoneBack reports whether a correction has sent the case back in the events reproduced so far.
func (a *attempt) hasGoneBack() bool {
	return record.FirstPayload(a.events[:a.matched], procedure.CaseCorrected, func(p procedure.Corrected) bool {
		return p.GoesBack
	}) != nil
}

// lastSeated returns the holders of the last round of the seat that r asks for.
func (a *attempt) lastSeated(r activities.PlanRequest) []procedure.Holder {
	return a.seated[seatKey(r)]
}

func seatKey(r activities.PlanRequest) string { return fmt.Sprint(r.Seat, r.Target) }

// recordedSuperior returns the holder to which one of the tasks was escalated, by an operator if manual and else by
// the clock, or nil.
func (a *attempt) recordedSuperior(tasks []procedure.Opened, manual bool) *procedure.Holder {
	if len(tasks) == 0 {
		return nil
	}

	escalated := readOnce(a.search, fmt.Sprint("escalations ", manual), func() (map[string]*procedure.Holder, error) {
		to := map[string]*procedure.Holder{}
		for _, e := range slices.Backward(a.events) {
			if e.Type == procedure.TaskReminded && (e.Command != "") == manual {
				p := procedure.PayloadOf[procedure.Reminded](e)
				to[p.Task] = cmp.Or(p.To, to[p.Task])
			}
		}
		return to, nil
	})

	for _, t := range tasks {
		if to := escalated[t.Task]; to != nil {
			return to
		}
	}

	return nil
}

// possibleSuperiors lists what Plan may have returned as the superior of tasks, the likeliest first; a nil element
// means no superior. The target of a manual escalation comes last, because such an escalation skips a superior whose
// post is vacant or does not exist.
func (a *attempt) possibleSuperiors(
	r activities.PlanRequest, tasks []procedure.Opened, today activities.Plan,
) []*procedure.Holder {
	likely := cmp.Or(a.recordedSuperior(tasks, false), today.Superior)
	candidates := []*procedure.Holder{likely, nil}
	if likely == nil { // only its existence matters, and only for the past
		candidates[1] = new(procedure.NoPost(r.District, r.EscalateTo.Role))
	}
	if reported := a.recordedSuperior(tasks, true); reported != nil {
		candidates = append(candidates, reported)
	}
	return candidates
}

// communitySuperiors maps each community to its superior: the target of its task's automatic
// escalation, or else today's.
func (a *attempt) communitySuperiors(tasks []procedure.Opened, today activities.Plan) map[string]procedure.Holder {
	superiors := map[string]procedure.Holder{}
	maps.Copy(superiors, today.Superiors)
	for i, t := range tasks {
		if to := a.recordedSuperior(tasks[i:i+1], false); to != nil {
			superiors[plannedHolderOf(t).Unit] = *to
		}
	}
	return superiors
}

// alarmsOnRecord returns the reminders recorded for the next task that is opened or redated, followed by the computed
// ones that fall after the last event. Earlier releases had other reminder schedules.
func (a *attempt) alarmsOnRecord(computed []procedure.Alarm) (alarms []procedure.Alarm) {
	rest, task := a.events[a.matched:], ""
	has := func(rung procedure.Rung) bool {
		return slices.ContainsFunc(alarms, func(o procedure.Alarm) bool { return o.Rung == rung })
	}
	for _, e := range rest {
		switch {
		case task == "" && (e.Type == procedure.TaskOpened || e.Type == procedure.TaskRedated):
			task = procedure.PayloadOf[procedure.Tasked](e).Task
		case e.Type == procedure.TaskReminded && e.Command == "":
			if p := procedure.PayloadOf[procedure.Reminded](e); p.Task == task && !has(p.Rung) {
				alarms = append(alarms, procedure.Alarm{At: e.At, Rung: p.Rung})
			}
		}
	}

	for _, alarm := range computed {
		if alarm.At.After(a.events[len(a.events)-1].At) && !has(alarm.Rung) {
			alarms = append(alarms, alarm)
		}
	}

	return alarms
}
