package election

import (
	"maps"
	"slices"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/rules"
)

// SchemeStage is the name of the stage that announces the days of a by-election.
const SchemeStage = "scheme"

// progress is the part of a plan that no longer follows from the election day: the days on which steps were taken, and the windows that
// were announced.
type progress struct {
	cal   *calendar.Calendar
	pack  rules.Pack
	draft Draft
	// shifted is true if the nominations were announced a second time, because the roll was published after their first day.
	shifted bool
	// republished is the day on which the roll was last published again; zero: it never was.
	republished calendar.Date
}

// newProgress returns a progress with no step taken. partial means a by-election, and enrolled that it has a roll of its own.
func newProgress(cal *calendar.Calendar, pack rules.Pack, partial, enrolled bool) progress {
	return progress{cal: cal, pack: pack, draft: Draft{Running: true, Partial: partial, Enrolled: enrolled, Chosen: map[string]calendar.Date{}}}
}

// plan computes the schedule, as of today, for an election on day. The days that p has recorded stay fixed.
func (p progress) plan(day, today calendar.Date) (Plan, error) {
	p.draft.Day, p.draft.Today = day, today
	return MakePlan(p.cal, p.draft, p.pack)
}

// afterStage returns a copy of p with a further step taken. Only stages from which a period runs change it.
func (p progress) afterStage(step takenStep) (progress, error) {
	if !slices.Contains([]string{Method.Name, SchemeStage, Roll.Name, MoveDay.Name, NewDay.Name}, step.stage) {
		return p, nil
	}
	p.draft.Chosen = maps.Clone(p.draft.Chosen)
	err := p.recordStage(step)
	return p, err
}

// recordStage records that a stage has ended, and fixes the periods that it announces.
// A moved election day removes the days of the steps that must be repeated.
func (p *progress) recordStage(step takenStep) error {
	chosen, stage, on, day := p.draft.Chosen, step.stage, step.on, step.electionDay
	switch stage {
	case Method.Name:
		chosen[stage] = on
		return p.fixWindows(step, registration)
	case SchemeStage:
		return p.fixWindows(step, registration, nominations)
	case Roll.Name:
		return p.recordRollPublication(step)
	case MoveDay.Name, NewDay.Name:
		delete(chosen, Place.Name) // their notices name the day
		delete(chosen, Proxies.Name)
		p.judgeRoll(day)
	default:
		if slices.ContainsFunc(p.draft.stepRules(false), func(r stepRule) bool { return r.key == stage && r.isChoosable() }) {
			chosen[stage] = on
		}
	}
	return nil
}

// judgeRoll records whether the published roll holds for an election on day, or must be published again. Only that day counts, so
// a day that was too late and has been moved back leaves no trace.
func (p *progress) judgeRoll(day calendar.Date) {
	if p.draft.RollFor.IsZero() {
		return
	}
	isOutdated := day.After(p.draft.RollFor.AddDays(int(p.pack.Values()["postponement"])))
	p.draft.Renewed = isOutdated || !p.republished.IsZero()
	delete(p.draft.Chosen, RollAgain)
	if !isOutdated && p.draft.Renewed {
		p.draft.Chosen[RollAgain] = p.republished
	}
}

// recordRollPublication records that the roll was published. The first publication also stores
// the nomination period's days; if the announced period began earlier, it is planned again and p.shifted is set.
func (p *progress) recordRollPublication(step takenStep) error {
	chosen, on := p.draft.Chosen, step.on
	p.draft.RollFor, p.draft.RollTypedOn = step.electionDay, step.typedOn
	if _, again := chosen[rollStep]; again {
		chosen[RollAgain], p.draft.Renewed, p.republished = on, true, on
		return nil
	}
	chosen[rollStep] = on
	if from, announced := chosen[nominations.from]; announced && from.Before(laterOf(on, step.typedOn)) {
		delete(chosen, nominations.from)
		delete(chosen, nominations.to)
		p.shifted = true
	}
	return p.fixWindows(step, nominations)
}

// fixWindows plans the election as of a step, and stores each window's first and last day in p.draft.Chosen. A window that was
// announced on paper first begins as announced there, and ends no earlier than if it had been announced only here.
func (p *progress) fixWindows(step takenStep, windows ...window) error {
	if step.electionDay.IsZero() {
		return nil
	}
	plan, err := p.plan(step.electionDay, step.on)
	if err != nil {
		return err
	}
	for _, w := range windows {
		from, planned := plan.Step(w.from)
		if !planned {
			continue
		}
		to, _ := plan.Step(w.to)
		if !step.typedOn.IsZero() {
			late, err := p.plan(step.electionDay, step.typedOn.AddDays(w.gap))
			if err != nil {
				return err
			}
			lateTo, _ := late.Step(w.to)
			to.Day = laterOf(to.Day, lateTo.Day)
		}
		p.draft.Chosen[w.from], p.draft.Chosen[w.to] = from.Day, to.Day
	}
	return nil
}

// PlanFrom returns the schedule of a running election or by-election from its events, with the findings that can still be acted
// on. If other is not zero, it plans as if the election day moved there today.
func (f Form) PlanFrom(cal *calendar.Calendar, events []procedure.Event, other, today calendar.Date) (procedure.DayPlan, error) {
	state, err := Fold(events)
	if err != nil {
		return procedure.DayPlan{}, err
	}
	h, err := newHistory(state, cal, f.Partial)
	if err != nil {
		return procedure.DayPlan{}, err
	}
	p := h.progress
	if !other.IsZero() && other != f.Day {
		f.Day = other
		if p, err = p.afterStage(takenStep{stage: MoveDay.Name, on: today, electionDay: other}); err != nil {
			return procedure.DayPlan{}, err
		}
	}
	if counted := len(h.Standing()); counted > 1 || counted == 1 && (h.called || h.counting) {
		p.draft.LastBallot = f.Next
	}
	plan, err := p.plan(f.Day, today)
	last := -1 // what comes before a step that was taken is over, whether or not anybody noted its day
	for i, s := range plan.Steps {
		if s.Chosen && !isWindowBound(s.Key) {
			last = i
		}
	}
	omitted := func(s Step) bool { // on the election day, a list of proxies that nobody needed is no longer asked for
		if s.Key == Meeting.Name && !h.met && (h.counting || h.LastCount().Ballot > 0) { // its task has ended; the street is told when it files the result
			return true
		}
		return !f.hasStep(s.Key, h.figures) || h.isInherited(s.Key) || s.Key == Proxies.Name && !s.Chosen && len(f.Proxies) == 0 && !today.Before(f.Day)
	}
	plan.Findings = slices.DeleteFunc(plan.Findings, func(found procedure.Finding) bool {
		at := slices.IndexFunc(plan.Steps, func(s Step) bool { return s.Key == found.Field })
		s := plan.Steps[at]
		switch {
		case omitted(s), h.voting && !s.Day.After(f.Day): // once people have voted, nothing moves the days before
			return true
		case s.Key == Meeting.Name && !today.Before(f.Day): // its task has ended with the poll
			return true
		case s.Chosen: // nobody changes the day of what is done; report only an election day that comes too soon after it
			return found.Level != procedure.Block || found.Code != codeLate || s.Day.After(f.Day)
		}
		return at <= last && s.Key != RollAgain || stageOf(s.Key) == "" && s.Day.Before(today)
	})
	plan.Steps = slices.DeleteFunc(plan.Steps, omitted)
	for i, s := range plan.Steps {
		plan.Steps[i].Stage, plan.Steps[i].Done = stageOf(s.Key), p.isRepeatedStepDone(s, h.heard)
		if s.Key == RollAgain {
			plan.Steps[i].Stage = Roll.Name
		}
	}
	h.markDaysWithoutTask(f, plan, today)
	return plan, err
}

// isRepeatedStepDone reports whether a step that a moved election day makes necessary again is done. It returns nil for any
// other step. heard is true if the objections to the latest roll are answered.
func (p progress) isRepeatedStepDone(s Step, heard bool) *bool {
	_, republished := p.draft.Chosen[RollAgain]
	switch {
	case s.Key == Place.Name, s.Key == Proxies.Name, p.draft.Renewed && s.Key == rollStep:
		return &s.Chosen
	case !p.draft.Renewed:
	case s.Key == RollAgain:
		return &republished
	case s.Key == "objection", s.Key == Objections.Name:
		return new(republished && heard)
	}
	return nil
}

// markDaysWithoutTask says of the days of a plan that need no task of their own whether they are done.
func (h *history) markDaysWithoutTask(f Form, plan Plan, today calendar.Date) {
	_, published := h.progress.draft.Chosen[rollStep]
	_, republished := h.progress.draft.Chosen[RollAgain]
	decision, _ := plan.Step(Objections.Name)
	isSettled := h.heard || today.After(decision.Day) && !h.IsUnfinished(Objections.Name)
	for i, s := range plan.Steps {
		switch {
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
