package procedure

import "slices"

// A stage with AbsentIn stays in the declaration of every version, so that clients can look it up. This file leads the
// versions that lack it past it. Suppose that today's steps are review, audit and payment, and that version 1 lacks the
// audit. Then in version 1 the review's answer is followed by the payment, and a case's flowchart has no audit.

// bypassAbsentStages changes the answers and the flowchart of p, so that they pass over the stages that its version
// lacks. p.Stages must be p's own copy.
func (p *Procedure) bypassAbsentStages() {
	for i := range p.Stages {
		absent := p.Stages[i]
		if !p.Differences.Lacks(absent) {
			continue
		}

		for j, stage := range p.Stages {
			p.Stages[j].Options = bypassInOptions(stage.Options, absent)
		}
		p.Graph = bypassInGraph(p.Graph, absent)
	}
}

// bypassInOptions returns a copy of options in which an answer that leads to the absent stage leads to what follows
// that stage's first answer.
func bypassInOptions(options []Option, absent Stage) []Option {
	onward := absent.Options[0]
	options = slices.Clone(options)
	for i, o := range options {
		at := slices.Index(o.Then, absent.Name)
		if at < 0 {
			continue
		}

		if len(o.Then) == 1 {
			options[i].Last = onward.Last
			options[i].After = onward.After
		}
		isListed := func(name string) bool { return slices.Contains(o.Then, name) }
		following := slices.DeleteFunc(slices.Clone(onward.Then), isListed)
		options[i].Then = slices.Concat(o.Then[:at], following, o.Then[at+1:])
	}
	return options
}

// bypassInGraph returns a copy of g in which no case reaches the step of the absent stage, and cases go on along the
// edges of its first answer. The step itself stays, because the earlier version still declares its stage, and
// every stage has a step.
func bypassInGraph(g *Graph, absent Stage) *Graph {
	if g == nil || g.Step(absent.Name) == nil {
		return g
	}

	changed := *g
	changed.Steps = slices.Clone(g.Steps)
	changed.Step(absent.Name).Applies = func(Filing) bool { return false }

	changed.Edges = slices.Clone(g.Edges)
	for i, e := range changed.Edges {
		if e.From == absent.Name && slices.Contains(e.Answers, absent.Options[0].Answer) {
			changed.Edges[i].Passes = true
		}
	}
	return &changed
}
