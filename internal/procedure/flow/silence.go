package flow

import (
	"cmp"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// A stage can be set to move on when nobody answers in time, which is called silence. Silence must not approve an
// application, so this file detects definitions in which it would.

// SilenceConsents returns the consenting answer that silence at a stage would amount to for a case with
// these values, or nil.
//
// It follows silence through every line at which no person decides. Silence is consent if it reaches an approval that
// way, or a deciding stage to which consent would have led. Silence is no consent if it reaches a refusal, the stage
// itself, or a person who decides instead.
func (d *Definition) SilenceConsents(stage string, values Values) *Answer {
	own := d.Line(stage)
	if own.Ask.Silence == "" || own.Ask.IsAdvisory() { // a consultation decides nothing
		return nil
	}

	g := newRoutes(d, own, values)
	granting := slices.DeleteFunc(slices.Clone(own.Ask.Answers), func(a Answer) bool {
		return a.Danger || a.Means == MeansRefusal || a.Answer == procedure.Object || !g.canComplete(a, nil)
	})
	explicit := slicex.Locate(granting, Answer.IsConsent)
	if len(granting) == 0 || (len(granting) == len(own.Ask.Answers) && len(own.Ask.Back) == 0 && explicit == nil) {
		return nil // the stage is no approval
	}

	for _, reached := range g.reachableAfter(Answer{Answer: procedure.Silent, Then: own.Ask.Silence}, isDecision) {
		leadsThere := func(a Answer) bool {
			return a.IsConsent() && slices.Contains(g.reachableAfter(a, isDecision), reached)
		}
		switch {
		case reached == own || (!IsApproval(reached) && !isDecision(reached)):
		case own.Ask.Coauthor && !IsApproval(reached):
		case slices.ContainsFunc(granting, leadsThere):
			return slicex.Locate(granting, leadsThere)
		case IsApproval(reached) ||
			!slices.ContainsFunc(granting, func(a Answer) bool { return g.canComplete(a, reached) }):
			return cmp.Or(explicit, &granting[0])
		}
	}

	return nil
}

// isDecision reports whether a person decides at a line: the stage has several answers, allows a return, or
// asks for consent.
func isDecision(l *Line) bool {
	return IsHumanStage(l) && (len(l.Ask.Answers) > 1 || len(l.Ask.Back) > 0 || l.Ask.Answers[0].IsConsent())
}

// IsApproval reports whether a line approves the application: it starts the execution phase, or ends the
// case as completed.
func IsApproval(l *Line) bool {
	return l.Phase != "" || (l.End != nil && l.End.State == procedure.Completed)
}

// routes is the order as a graph, seen from one stage. Conditions on filed fields and on that stage's answer are
// evaluated; any other may come out either way.
type routes struct {
	d      *Definition
	own    *Line
	values Values
	lines  []*Line
	after  map[*Line]*Line

	isKnown func(name string) bool // whether conditions on a name are evaluated
}

// newRoutes returns the graph of d's lines for finding where the answers of the stage own lead in a case
// with these values.
func newRoutes(d *Definition, own *Line, values Values) *routes {
	g := &routes{d: d, own: own, values: values, lines: d.Lines(), after: map[*Line]*Line{}}
	g.isKnown = d.IsFiledField
	g.linkSuccessors(d.Order, nil)
	return g
}

// linkSuccessors fills in g.after for a list and its nested lists; after is the line that follows the list.
// Parallel lanes are chained one after the other, since all must end, except those beside the stage g.own, which do
// not follow from its answer.
func (g *routes) linkSuccessors(list []Line, after *Line) {
	for i := len(list) - 1; i >= 0; i-- {
		l, lane := &list[i], after
		g.after[l] = after
		for _, inner := range slices.Backward(l.Lists()) {
			g.linkSuccessors(inner, lane)
			if !slices.Contains(FlattenLines(list[i:i+1]), g.own) {
				lane = &inner[0]
			}
		}
		after = l
	}
}

// target returns the line that a jump by name leads to; the empty name means the next line.
func (g *routes) target(from *Line, name string) *Line {
	if name == "" || name == Onward {
		return g.after[from]
	}
	if name == Back { // the lines of a change are over
		return nil
	}
	return g.lines[slices.IndexFunc(g.lines, func(l *Line) bool { return l.Name == name })]
}

// targetsOf are the lines to which an answer of a stage can lead.
func (g *routes) targetsOf(from *Line, a Answer) []*Line {
	if a.Then != Back {
		return []*Line{g.target(from, a.Then)}
	}
	return slices.DeleteFunc(slices.Clone(g.lines), func(l *Line) bool {
		return l.Ask == nil ||
			!slices.ContainsFunc(l.Ask.Answers, func(b Answer) bool { return b.Aside && b.Then == from.Name })
	})
}

// reachableAfter returns the lines that can be carried out after the answer a to the stage g.own. It includes, but does
// not go past, that stage and the lines for which stops is true.
func (g *routes) reachableAfter(a Answer, stops func(*Line) bool) (reached []*Line) {
	values := g.values.With(Value{Name: g.own.Name, Is: string(a.Answer)})
	seen := map[*Line]bool{nil: true}
	for queue := g.targetsOf(g.own, a); len(queue) > 0; queue = queue[1:] {
		l := queue[0]
		if seen[l] {
			continue
		}

		seen[l] = true
		known := slices.DeleteFunc(slices.Clone(l.When), func(t Test) bool {
			return !values.determines(t, func(name string) bool { return name == g.own.Name || g.isKnown(name) })
		})
		holds := values.Hold(known)
		if !holds || len(known) < len(l.When) {
			queue = append(queue, g.after[l])
		}

		if !holds {
			continue
		}
		reached = append(reached, l)

		switch {
		case l == g.own || stops(l) || l.End != nil:
		case l.Ask != nil:
			for _, answer := range l.Ask.Answers {
				queue = append(queue, g.targetsOf(l, answer)...)
			}
		case l.ObjectionStage() != "":
			stage, next := g.target(l, l.ObjectionStage()), g.after[l]
			if next == stage {
				next = g.after[stage]
			}
			queue = append(queue, next, stage)
		case len(l.Lists()) > 0:
			queue = append(queue, &l.Lists()[0][0])
		default:
			queue = append(queue, g.target(l, l.Go))
		}
	}

	return reached
}

// canComplete reports whether the case can still be completed after the answer a to the stage g.own, without passing
// that stage again. If the argument without is not nil, the path must avoid that line too.
func (g *routes) canComplete(a Answer, without *Line) bool {
	return slices.ContainsFunc(g.reachableAfter(a, func(l *Line) bool { return l == without }), func(l *Line) bool {
		return l.End != nil && IsApproval(l)
	})
}
