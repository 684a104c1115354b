package election

import (
	"maps"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/elections/election/timetable"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/rules"
)

// This file keeps the timetable of a running election up to date. A step (milestone) that has happened, or a period
// that was announced, keeps its dates when the rest is planned again.

// SchemeStage is the name of the stage that announces the days of a by-election.
const SchemeStage = "scheme"

// progress is the part of a timetable that no longer follows from the election day: the days on which milestones were
// reached, and the periods that were announced.
type progress struct {
	cal   *calendar.Calendar
	pack  rules.Pack
	draft timetable.Draft
	// shifted is true if the nominations were announced a second time, because the roll was published
	// after their first day.
	shifted bool
	// republished is the day on which the roll was last published again; zero: it never was.
	republished calendar.Date
}

// newProgress returns a progress with no milestone reached. partial means a by-election, and enrolled that it has a
// roll of its own.
func newProgress(cal *calendar.Calendar, pack rules.Pack, partial, enrolled bool) progress {
	return progress{
		cal:   cal,
		pack:  pack,
		draft: timetable.Draft{Running: true, Partial: partial, Enrolled: enrolled, Chosen: map[string]calendar.Date{}},
	}
}

// plan computes the schedule, as of today, for an election on day. The days that p has recorded stay fixed.
func (p progress) plan(day, today calendar.Date) (timetable.Plan, error) {
	p.draft.Day, p.draft.Today = day, today
	return timetable.MakePlan(p.cal, p.draft, p.pack)
}

// afterStage returns a copy of p with a further milestone reached. Only stages from which a period runs change it.
func (p progress) afterStage(milestone reachedMilestone) (progress, error) {
	if !slices.Contains([]string{Method.Name, SchemeStage, Roll.Name, MoveDay.Name, NewDay.Name}, milestone.stage) {
		return p, nil
	}
	p.draft.Chosen = maps.Clone(p.draft.Chosen)
	err := p.recordStage(milestone)
	return p, err
}

// recordStage records that a stage has ended, and fixes the periods that it announces.
// A moved election day removes the days of the milestones that must be repeated.
func (p *progress) recordStage(milestone reachedMilestone) error {
	chosen := p.draft.Chosen
	stage := milestone.stage
	on := milestone.on
	day := milestone.electionDay
	switch stage {
	case Method.Name:
		chosen[stage] = on
		return p.fixWindows(milestone, timetable.RegistrationWindow)
	case SchemeStage:
		return p.fixWindows(milestone, timetable.RegistrationWindow, timetable.NominationWindow)
	case Roll.Name:
		return p.recordRollPublication(milestone)
	case MoveDay.Name, NewDay.Name:
		delete(chosen, Place.Name) // their notices name the day
		delete(chosen, Proxies.Name)
		p.judgeRoll(day)
	default:
		if slices.ContainsFunc(p.draft.Rules(false), func(r timetable.Rule) bool {
			return r.Key == stage && r.IsChoosable()
		}) {
			chosen[stage] = on
		}
	}

	return nil
}

// judgeRoll records whether the published roll holds for an election on day, or must be published again. Only that day
// counts, so a day that was too late and has been moved back leaves no trace.
func (p *progress) judgeRoll(day calendar.Date) {
	if p.draft.RollFor.IsZero() {
		return
	}
	isOutdated := day.After(p.draft.RollFor.AddDays(int(p.pack.Values()["postponement"])))
	p.draft.Renewed = isOutdated || !p.republished.IsZero()
	delete(p.draft.Chosen, timetable.RollAgain)
	if !isOutdated && p.draft.Renewed {
		p.draft.Chosen[timetable.RollAgain] = p.republished
	}
}

// recordRollPublication records that the roll was published. The first publication also stores
// the nomination period's days; if the announced period began earlier, it is planned again and p.shifted is set.
func (p *progress) recordRollPublication(milestone reachedMilestone) error {
	chosen, on := p.draft.Chosen, milestone.on
	p.draft.RollFor, p.draft.RollTypedOn = milestone.electionDay, milestone.typedOn
	if _, again := chosen[timetable.RollKey]; again {
		chosen[timetable.RollAgain] = on
		p.draft.Renewed = true
		p.republished = on
		return nil
	}
	chosen[timetable.RollKey] = on
	start := p.draft.PeriodStart(on, milestone.typedOn)
	if from, announced := chosen[timetable.NominationWindow.From]; announced && from.Before(start) {
		delete(chosen, timetable.NominationWindow.From)
		delete(chosen, timetable.NominationWindow.To)
		p.shifted = true
	}
	return p.fixWindows(milestone, timetable.NominationWindow)
}

// fixWindows plans the election as of a milestone, and stores each window's first and last day in p.draft.Chosen. A
// window that was announced on paper first has the days that it had there. With Draft.CountsFromEntry it ends no
// earlier than if it had been announced only here.
func (p *progress) fixWindows(milestone reachedMilestone, windows ...timetable.Window) error {
	if milestone.electionDay.IsZero() {
		return nil
	}

	plan, err := p.plan(milestone.electionDay, milestone.on)
	if err != nil {
		return err
	}

	for _, w := range windows {
		from, planned := plan.Step(w.From)
		if !planned {
			continue
		}
		to, _ := plan.Step(w.To)
		if p.draft.CountsFromEntry && !milestone.typedOn.IsZero() {
			late, err := p.plan(milestone.electionDay, milestone.typedOn.AddDays(w.Gap))
			if err != nil {
				return err
			}
			lateTo, _ := late.Step(w.To)
			to.Day = calendar.Later(to.Day, lateTo.Day)
		}
		p.draft.Chosen[w.From], p.draft.Chosen[w.To] = from.Day, to.Day
	}

	return nil
}

// PlanFrom returns the schedule of a running election or by-election from its events, with the findings that can still
// be acted on. If other is not zero, it plans as if the election day moved there today.
func (f Form) PlanFrom(
	cal *calendar.Calendar, events []procedure.Event, other, today calendar.Date,
) (schedule.DayPlan, error) {
	state, err := Fold(events)
	if err != nil {
		return schedule.DayPlan{}, err
	}
	h, err := f.newHistory(state, cal)
	if err != nil {
		return schedule.DayPlan{}, err
	}

	p := h.progress
	p.draft.Counting = h.counting
	if !other.IsZero() && other != f.Day {
		f.Day = other
		p.draft.Counting = false
		if p, err = p.afterStage(reachedMilestone{stage: MoveDay.Name, on: today, electionDay: other}); err != nil {
			return schedule.DayPlan{}, err
		}
	}
	if counted := len(h.Standing()); counted > 1 || (counted == 1 && (h.called || h.counting)) {
		p.draft.LastBallot = f.Next
	}
	if t := h.LastCount().Tally; t != nil {
		p.draft.LastBallot = calendar.Later(p.draft.LastBallot, t.LaterDay)
	}

	plan, err := p.plan(f.Day, today)
	plan.Findings = f.keepOpenFindings(h, plan, today)
	plan.Steps = slices.DeleteFunc(
		plan.Steps,
		func(s timetable.Milestone) bool { return f.omitsMilestone(h, s, today) },
	)
	for i, s := range plan.Steps {
		plan.Steps[i].Stage, plan.Steps[i].Done = stageOf(s.Key), p.isRepeatedMilestoneDone(s, h.heard)
		if s.Key == timetable.RollAgain {
			plan.Steps[i].Stage = Roll.Name
		}
	}
	h.markDaysWithoutTask(f, plan, today)
	return plan, err
}

// omitsMilestone reports whether the schedule of a running election leaves a milestone out.
func (f Form) omitsMilestone(h *history, s timetable.Milestone, today calendar.Date) bool {
	if s.Key == Meeting.Name && !h.met && (h.counting || h.LastCount().Ballot > 0) {
		return true // its task has ended; the street is told when it files the result
	}

	if s.Key == Preselection.Name && h.HasPassed(s.Key) {
		return false // it has shortened the list, so the form no longer shows that it was needed
	}

	// On the election day, a list of proxies that nobody needed is no longer asked for.
	isUnneededProxyList := s.Key == Proxies.Name && !s.Chosen && len(f.Proxies) == 0 && !today.Before(f.Day)
	return !f.hasMilestone(s.Key, h.figures) || h.isInherited(s.Key) || isUnneededProxyList
}

// keepOpenFindings returns the findings of a plan that can still be acted on. It reuses the plan's slice.
func (f Form) keepOpenFindings(h *history, plan timetable.Plan, today calendar.Date) []procedure.Finding {
	lastReached := -1 // what comes before a milestone that was reached is over, whether or not anybody noted its day
	for i, s := range plan.Steps {
		if s.Chosen && !timetable.IsWindowBound(s.Key) {
			lastReached = i
		}
	}

	return slices.DeleteFunc(plan.Findings, func(found procedure.Finding) bool {
		at := slices.IndexFunc(plan.Steps, func(s timetable.Milestone) bool { return s.Key == found.Field })
		s := plan.Steps[at]
		switch {
		case f.omitsMilestone(h, s, today):
			return true
		case h.voting && !s.Day.After(f.Day): // once people have voted, nothing moves the days before
			return true
		case s.Key == Meeting.Name && !today.Before(f.Day): // its task has ended with the poll
			return true
		case s.Chosen:
			// The day of a finished milestone cannot be changed. Report only that election day comes too soon after it.
			return found.Level != procedure.Block || found.Code != timetable.CodeLate || s.Day.After(f.Day)
		}

		isOver := at <= lastReached && s.Key != timetable.RollAgain
		hasPassedWithoutTask := stageOf(s.Key) == "" && s.Day.Before(today)
		return isOver || hasPassedWithoutTask
	})
}

// isRepeatedMilestoneDone reports whether a milestone that a moved election day makes necessary again is done. It
// returns nil for any other milestone. heard is true if the objections to the latest roll are answered.
func (p progress) isRepeatedMilestoneDone(s timetable.Milestone, heard bool) *bool {
	_, republished := p.draft.Chosen[timetable.RollAgain]
	switch {
	case s.Key == Place.Name, s.Key == Proxies.Name, p.draft.Renewed && s.Key == timetable.RollKey:
		return &s.Chosen
	case !p.draft.Renewed:
	case s.Key == timetable.RollAgain:
		return &republished
	case s.Key == "objection", s.Key == Objections.Name:
		return new(republished && heard)
	}
	return nil
}

// markDaysWithoutTask sets Done in those steps of plan that have no task of their own in this version of the procedure.
func (h *history) markDaysWithoutTask(f Form, plan timetable.Plan, today calendar.Date) {
	_, published := h.progress.draft.Chosen[timetable.RollKey]
	_, republished := h.progress.draft.Chosen[timetable.RollAgain]
	decision, _ := plan.Step(Objections.Name)

	isSettled := h.heard || (today.After(decision.Day) && !h.IsUnfinished(Objections.Name))
	for i, s := range plan.Steps {
		switch {
		case s.Key == Meeting.Name && !f.MetOn.IsZero():
			plan.Steps[i].Done = new(true)
		case s.Key == Nominees.Name && !f.Has(NomineesByTask):
			plan.Steps[i].Stage, plan.Steps[i].Done = Vetting.Name, new(s.Chosen)
		case f.Has(ObjectionsByTask):
		case s.Key == Objections.Name && !h.progress.draft.Renewed:
			plan.Steps[i].Done = new(published && isSettled)
		case s.Key == Objections.Name, s.Key == "objection" && h.progress.draft.Renewed:
			plan.Steps[i].Done = new(republished && isSettled)
		}
	}
}
