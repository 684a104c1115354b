package casepath

import (
	"slices"

	"gongzhi/internal/procedure"
)

// This file tracks which of a case's earlier answers are still valid ("stand"). An answer becomes invalid ("lapses")
// when the case is sent back to its step or an earlier one, or when a correction repeats the step or takes it off the
// path. If the case later passes a step that cannot be skipped, and nobody is asked again, the workflow has reused
// the earlier answer, which is then valid again.

// Undoing tells Trace which answers and corrections make earlier answers lapse. The events alone do not say that.
type Undoing struct {
	// Returns reports whether an answer returns or refuses the matter. Other answers that lead back only
	// begin a new period.
	Returns func(stage string, answer procedure.Answer) bool
	Reworks map[int64]Rework // by the event of the correction
}

// Rework names the stages whose answers lapse through a correction.
type Rework struct {
	Stages []string
	Units  []string // only in the lanes of these units; none: in all
}

// laneTask is a task from the latest visit to a step, in one parallel branch (lane) of the workflow.
type laneTask struct {
	task, unit string
	round      int
}

// HasLapsed reports whether the answer to a task no longer stands.
func (p *Path) HasLapsed(task string) bool { return p.lapsed[task] }

func (p *Path) openTask(_ procedure.Event, t procedure.Opened) {
	p.units[t.Task] = t.Set.Unit
	if step := p.graph.StepOfStage(t.Stage); step != nil && p.visits[step.ID] != nil {
		v := p.visits[step.ID]
		v.tasks = slices.DeleteFunc(v.tasks, func(o laneTask) bool {
			return o.unit == t.Set.Unit && o.round != t.Round
		})
		v.tasks = append(v.tasks, laneTask{task: t.Task, unit: t.Set.Unit, round: t.Round})
		v.hasLapsed = false
	}
}

// setLapsed says whether the last answers at a step have lapsed, in the lanes of some units or else in all.
func (p *Path) setLapsed(v *visit, units []string, lapsed bool) {
	if v == nil || len(v.tasks) == 0 {
		return
	}
	for _, t := range v.tasks {
		if len(units) == 0 || t.unit == "" || slices.Contains(units, t.unit) {
			p.lapsed[t.task] = lapsed
		}
	}
	v.hasLapsed = !slices.ContainsFunc(v.tasks, func(t laneTask) bool { return !p.lapsed[t.task] })
}

// restore lets the answers stand again at a step that the case has passed over, and at the steps beside it.
func (p *Path) restore(passed *procedure.GraphStep) {
	for _, s := range p.graph.Steps {
		v := p.visits[s.ID]
		if v != nil && v.hasLapsed && (s.ID == passed.ID || (s.Group != "" && s.Group == passed.Group)) {
			p.setLapsed(v, nil, false)
		}
	}
}

func (p *Path) noteCorrection(e procedure.Event, c procedure.Corrected) {
	p.intervene()
	p.isGoingBack = c.GoesBack
	rework := p.undoing.Reworks[e.Seq]
	for _, stage := range rework.Stages {
		if step := p.graph.StepOfStage(stage); step != nil {
			p.setLapsed(p.visits[step.ID], rework.Units, true)
		}
	}
}

// followReturn lets the answers lapse that lie between a step that the case enters and the one that has just
// returned the case.
func (p *Path) followReturn(step *procedure.GraphStep) {
	if p.returned == nil {
		return
	}

	from := p.graph.StepOfStage(p.returned.Stage).ID
	leadsBack := func(e procedure.GraphEdge) bool { return e.From == step.ID && p.leadsTo(e.To, from) }
	switch {
	case p.leadsTo(step.ID, from):
		units := slices.DeleteFunc([]string{p.units[p.returned.Task]}, func(unit string) bool { return unit == "" })
		for id, v := range p.visits {
			isRepeated := id == step.ID ||
				(p.returned.Mode != procedure.Straight && p.leadsTo(step.ID, id) && p.leadsTo(id, from))
			if isRepeated && id != from {
				p.setLapsed(v, units, true)
			}
		}
		p.visits[from].hasLapsed, p.returned = true, nil
	case step.Exception && slices.ContainsFunc(p.graph.Edges, leadsBack):
		// a step such as 补正 comes before the case goes back
		p.visits[from].hasLapsed = true
	case p.leadsTo(from, step.ID): // the case goes on after all
		p.visits[from].hasLapsed, p.returned = false, nil
	}
}

// leadsTo reports whether from and to are the same step, or forward edges lead from one to the other.
func (p *Path) leadsTo(from, to string) bool {
	reached := []string{from}
	for i := 0; i < len(reached); i++ {
		for _, e := range p.graph.Edges {
			if e.From == reached[i] && !e.Back && !slices.Contains(reached, e.To) {
				reached = append(reached, e.To)
			}
		}
	}
	return slices.Contains(reached, to)
}
