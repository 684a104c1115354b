package casepath

import (
	"cmp"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
	"gongzhi/internal/procedure/voting"
)

// Marked returns the flow chart that shows a case's progress. proc is the case's procedure, and filing has its
// current form values. The chart has the steps that the case has visited and those that can still follow without
// going back, each marked with its state. It also marks the edges taken and the states of the phases.
func (p *Path) Marked(proc procedure.Procedure, filing procedure.Filing) *procedure.Graph {
	g := graph.Clone(p.graph)
	applies := func(test procedure.CaseTest) bool { return test == nil || test(filing) }
	for i := range g.Edges {
		g.Edges[i].Taken = p.taken[i]
	}

	g.Edges = slices.DeleteFunc(g.Edges, func(e procedure.GraphEdge) bool { return !e.Taken && !applies(e.Applies) })
	for i, s := range g.Steps {
		g.Steps[i].Mark = p.markStep(s)
		if s.TitleIn != nil {
			g.Steps[i].Title = s.TitleIn(filing)
		}
		// The step is shown only if its condition holds, so the condition's text is dropped. A branch of a
		// district-defined procedure keeps the text, to say why the case takes it.
		if (s.Applies != nil || p.visits[s.ID] != nil) && (s.Line == "" || s.Group != "") {
			g.Steps[i].When = ""
		}
	}

	p.markEnd(g, proc)
	isUntouched := func(s procedure.GraphStep) bool { return s.Mark.Rounds == 0 }
	graph.Remove(g, func(s procedure.GraphStep) bool { return isUntouched(s) && !applies(s.Applies) })
	p.removeRuledOutEdges(g)
	ahead := p.findStepsAhead(g)
	graph.Remove(g, func(s procedure.GraphStep) bool { return isUntouched(s) && !s.Optional && !ahead[s.ID] })
	p.moveStrandedExceptions(g)
	bypassUnneeded(g)
	p.markPhases(g)
	graph.Remove(g, func(s procedure.GraphStep) bool { return isUntouched(s) && s.Optional && !isOnOffer(g, s) })
	g = graph.ForPage(g)
	p.markPhases(g)
	return g
}

// removeRuledOutEdges removes the edges that require an answer which the case has not had, and can no longer get.
func (p *Path) removeRuledOutEdges(g *procedure.Graph) {
	ahead := p.findStepsAhead(g)
	g.Edges = slices.DeleteFunc(g.Edges, func(e procedure.GraphEdge) bool {
		if e.Taken || e.Requires == nil {
			return false
		}
		v := p.visits[e.Requires.Step]
		wasGiven := v != nil && slices.Contains(v.answers, e.Requires.Answer)
		return !wasGiven && !v.isOpen() && !ahead[e.Requires.Step]
	})
}

// moveStrandedExceptions moves each exception whose phase the case skips into the phase of a step that leads to it.
// Several stages may share one exception, which would otherwise keep the skipped phase in the stage bar.
func (p *Path) moveStrandedExceptions(g *procedure.Graph) {
	for i, s := range g.Steps {
		isSkipped := hasUsualStep(p.graph, s.Phase) && !hasUsualStep(g, s.Phase)
		into := slices.IndexFunc(g.Edges, func(e procedure.GraphEdge) bool {
			return e.To == s.ID && e.From != "" && !e.Back
		})
		if s.Exception && isSkipped && into >= 0 {
			g.Steps[i].Phase = g.Step(g.Edges[into].From).Phase
		}
	}
	graph.Complete(g)
}

func hasUsualStep(g *procedure.Graph, phase string) bool {
	return slices.ContainsFunc(g.Steps, func(s procedure.GraphStep) bool {
		return s.Phase == phase && !s.Optional && !s.Exception
	})
}

// bypassUnneeded redraws the path that the case has taken, so that it goes around the steps that are no longer
// needed.
func bypassUnneeded(g *procedure.Graph) {
	for _, s := range g.Steps {
		for i, out := range g.Edges {
			if !s.Mark.Unneeded || out.From != s.ID || !out.Taken || out.Back {
				continue
			}
			g.Edges[i].Taken = false
			for _, in := range g.Edges {
				goesRound := func(e procedure.GraphEdge) bool {
					return s.Line != "" && e.From == in.From && e.To == out.To
				}
				if in.To == s.ID && in.Taken && !in.Back && s.Group == "" &&
					(out.Passes || slices.ContainsFunc(g.Edges, goesRound)) {
					graph.AddEdge(g, procedure.GraphEdge{From: in.From, To: out.To, Taken: true})
				}
			}
		}
	}
}

// isOnOffer reports whether an optional step can still be chosen: it is no wait, and its phase is not over.
func isOnOffer(g *procedure.Graph, s procedure.GraphStep) bool {
	return s.Kind != procedure.StepWait && slices.ContainsFunc(g.Phases, func(phase procedure.GraphPhase) bool {
		return phase.Name == s.Phase && (phase.State == procedure.MarkCurrent || phase.State == procedure.MarkAhead)
	})
}

func dayOf(e procedure.Event) string { return calendar.DateOf(e.At).String() }

// markStep returns the mark of a step, without its holders and deadlines.
func (p *Path) markStep(s procedure.GraphStep) *procedure.StepMark {
	v := p.visits[s.ID]
	if v == nil {
		return &procedure.StepMark{State: procedure.MarkAhead}
	}

	mark := &procedure.StepMark{From: dayOf(v.entered), Rounds: v.rounds}
	isReturning := p.returned != nil && slices.Contains(s.Stages, p.returned.Stage)
	switch {
	case v.isOpen() && p.closed != nil:
		mark.State, mark.Day = procedure.MarkStopped, dayOf(p.closed.event)
	case v.isOpen() && s.Offered:
		mark.State = procedure.MarkOffered
	case v.isOpen():
		mark.State = procedure.MarkCurrent
		if v.waits > 0 && v.until != nil {
			mark.Day = calendar.DateOf(voting.LastMoment(*v.until)).String()
		}
	case s.Offered && !slices.ContainsFunc(v.answers, func(a procedure.Answer) bool { return a != procedure.Silent }):
		// nobody has made use of it
		return &procedure.StepMark{State: procedure.MarkAhead}
	case p.liesAheadAgain(s) || (isReturning && p.closed == nil && v.hasLapsed):
		mark.State, mark.From = procedure.MarkAhead, ""
	case !v.stands():
		mark.State, mark.Day = procedure.MarkStopped, dayOf(v.left)
		hasGoneOn := p.closed == nil || p.closed.step != "" || p.placeOf(p.last) > p.placeOf(s.ID)
		mark.Unneeded = hasGoneOn && !v.isSilent && !isReturning && !p.isStopped
	case s.Kind == procedure.StepWait: // what ends at midnight has not taken the next day
		mark.State, mark.Day = procedure.MarkDone, max(mark.From,
			calendar.DateOf(voting.LastMoment(v.endedAt())).String())
	case v.happened != nil:
		mark.State, mark.Day = procedure.MarkDone, v.happened.Day.String()
		mark.From = min(mark.From, mark.Day)
	default:
		mark.State, mark.Day = procedure.MarkDone, dayOf(v.left)
	}

	return mark
}

// liesAheadAgain reports whether the case has gone back to before a step that it has left.
func (p *Path) liesAheadAgain(s procedure.GraphStep) bool {
	if p.closed != nil || s.Optional || s.Exception {
		return false
	}
	furthest := ""
	for _, id := range p.OpenSteps() {
		if !p.graph.Step(id).Optional {
			furthest = id
		}
	}
	return furthest != "" &&
		p.placeOf(s.ID) > p.placeOf(furthest) &&
		p.visits[s.ID].entered.Seq < p.visits[furthest].entered.Seq &&
		(s.Group == "" || s.Group != p.graph.Step(furthest).Group)
}

// markEnd marks the end at which a closed case has arrived. For an early end it adds a step.
func (p *Path) markEnd(g *procedure.Graph, proc procedure.Procedure) {
	if p.closed == nil || len(g.Steps) == 0 {
		return
	}

	end := g.Step(p.closed.step)
	if end == nil {
		from := cmp.Or(g.Step(p.last), &g.Steps[0])
		id := graph.Finish + ":early"
		g.Edges = append(g.Edges, procedure.GraphEdge{From: p.last, To: id, Taken: true})
		g.Steps = append(g.Steps, procedure.GraphStep{ID: id, Kind: procedure.StepEnd, Phase: from.Phase})
		end = g.Step(id)
	}

	if slices.Index(end.States, p.closed.state) != 0 || p.closed.cause != "" {
		end.Title = cmp.Or(p.closed.cause.Title(), proc.Ending(p.closed.state))
		end.Exception = p.closed.state != procedure.Completed
	}
	day := dayOf(p.closed.event)
	end.Mark = &procedure.StepMark{State: procedure.MarkDone, From: day, Day: day, Rounds: 1}
}

// findStepsAhead returns the steps that an open case can reach without going back. A step off the usual way leads
// on by going back.
func (p *Path) findStepsAhead(g *procedure.Graph) map[string]bool {
	ahead := map[string]bool{}
	if p.closed != nil {
		return ahead
	}

	queue := p.OpenSteps()
	standing := slices.Clone(queue)
	if !slices.ContainsFunc(queue, func(id string) bool { return !p.graph.Step(id).Optional }) {
		queue = append(queue, p.last)
	}

	for ; len(queue) > 0; queue = queue[1:] {
		leadsBack := slices.Contains(standing, queue[0]) && p.graph.Step(queue[0]).Exception
		for _, e := range g.Edges {
			if e.From == queue[0] && (!e.Back || leadsBack) && !ahead[e.To] {
				ahead[e.To] = true
				queue = append(queue, e.To)
			}
		}
	}

	return ahead
}

// markPhases sets the states and days of the phases from the marks of their steps. Optional steps do not count.
func (p *Path) markPhases(g *procedure.Graph) {
	isCurrent := func(s procedure.GraphStep) bool { return !s.Optional && s.Mark.State == procedure.MarkCurrent }
	stands := slices.ContainsFunc(g.Steps, isCurrent)
	reached, last := -1, p.furthestBesideLast()
	for i := range g.Phases {
		phase := &g.Phases[i]
		phase.State = p.stateOfPastPhase(g, phase.Name)
		for _, s := range g.Steps {
			if s.Phase != phase.Name || s.Optional || s.Mark.From == "" {
				continue
			}
			phase.From = min(cmp.Or(phase.From, s.Mark.From), s.Mark.From)
			if !s.RecordsOthers || s.Mark.State != procedure.MarkDone {
				phase.To = max(phase.To, s.Mark.Day)
			}
			switch {
			case p.closed != nil:
				reached = i
				if s.Kind == procedure.StepEnd && p.closed.state != procedure.Completed {
					phase.State = procedure.MarkStopped
				}
			case isCurrent(s) || (!stands && s.ID == last):
				phase.State, reached = procedure.MarkCurrent, i
			}
		}
	}

	for i, phase := range g.Phases {
		switch {
		case i > reached || phase.From == "":
			g.Phases[i] = procedure.GraphPhase{Name: phase.Name, State: procedure.MarkAhead}
		case phase.State == procedure.MarkCurrent:
			g.Phases[i].To = ""
		}
	}
}

// furthestBesideLast returns the step that the case has entered last or, if a later step was open beside it, that one.
func (p *Path) furthestBesideLast() string {
	furthest, last := p.last, p.visits[p.last]
	for _, s := range p.graph.Steps {
		v := p.visits[s.ID]
		wasBeside := last != nil && v != nil && !s.Optional && v.left.Seq > last.entered.Seq
		if wasBeside && p.placeOf(s.ID) > p.placeOf(furthest) {
			furthest = s.ID
		}
	}
	return furthest
}

// stateOfPastPhase returns the state of a phase that the case has left. It is done only if all its steps
// that were needed are.
func (p *Path) stateOfPastPhase(g *procedure.Graph, phase string) string {
	state := procedure.MarkUnneeded
	if p.isStopped {
		state = procedure.MarkUnfinished
	}

	for _, s := range g.Steps {
		switch {
		case s.Phase != phase || s.Optional || s.Kind == procedure.StepEnd:
		case s.Mark.State == procedure.MarkStopped && !s.Mark.Unneeded:
			return procedure.MarkUnfinished
		case s.Mark.State != procedure.MarkStopped && s.Mark.From != "":
			state = procedure.MarkDone
		}
	}
	return state
}
