package definitions

import (
	"maps"
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure/flow"
	"gongzhi/test/sim"
)

// A case of a template aims at a stage that its world has not covered: random answers seldom reach the late stages
// of a long template.

// unreachable is the distance to a stage that no path leads to.
const unreachable = 1 << 20

// lineGraph is the order of a definition without its conditions. It only steers the choice of answers, so it
// may be approximate.
type lineGraph struct {
	def      *flow.Definition
	next     map[string]string   // the line that follows; empty at the end
	inner    map[string][]string // the first lines of nested lists
	repeated map[string]bool     // lines that wait for a period to pass
}

func newLineGraph(def *flow.Definition) lineGraph {
	g := lineGraph{def: def, next: map[string]string{}, inner: map[string][]string{}, repeated: map[string]bool{}}
	g.link(def.Order, "", false)
	return g
}

func (g lineGraph) link(list []flow.Line, after string, repeated bool) {
	for i, l := range list {
		g.next[l.Name], g.repeated[l.Name] = after, repeated
		if i+1 < len(list) {
			g.next[l.Name] = list[i+1].Name
		}
		var nested [][]flow.Line
		for _, branch := range l.Side {
			nested = append(nested, branch.Do)
		}

		if l.Each != nil {
			nested = append(nested, l.Each.Do)
		}
		if l.Every != nil {
			nested = append(nested, l.Every.Do)
		}

		for _, lines := range nested {
			g.inner[l.Name] = append(g.inner[l.Name], lines[0].Name)
			g.link(lines, g.next[l.Name], repeated || l.Every != nil)
		}
	}
}

// after is the line to which an answer leads.
func (g lineGraph) after(stage string, a *flow.Answer) string {
	if a != nil && g.def.Line(a.Then) != nil {
		return a.Then
	}
	return g.next[stage]
}

func (g lineGraph) successors(name string) (to []string) {
	l := g.def.Line(name)
	switch {
	case l == nil:
		return nil
	case l.Ask != nil:
		for _, a := range l.Ask.Answers {
			to = append(to, g.after(name, &a))
		}
	case l.Go != "":
		to = []string{l.Go}
	case l.Show != nil && l.Show.Objections != "":
		to = []string{g.next[name], l.Show.Objections}
	case l.End == nil:
		to = append(slices.Clone(g.inner[name]), g.next[name])
	}

	if len(l.When) > 0 {
		to = append(to, g.next[name])
	}
	return to
}

// distance counts the lines on the shortest path.
func (g lineGraph) distance(from, to string) int {
	steps := map[string]int{from: 0}
	for queue := []string{from}; len(queue) > 0; queue = queue[1:] {
		if queue[0] == to {
			return steps[to]
		}
		for _, next := range g.successors(queue[0]) {
			if _, seen := steps[next]; !seen {
				steps[next], queue = steps[queue[0]]+1, append(queue, next)
			}
		}
	}
	return unreachable
}

// follow is the first stage, end or nested list from a line on, with the conditions as a form decides them.
func (g lineGraph) follow(name string, form sim.Object) string {
	for range g.next {
		switch l := g.def.Line(name); {
		case l == nil:
			return name
		case !holds(g.def, l.When, form, nil):
			name = g.next[name]
		case l.Ask != nil || l.End != nil || len(g.inner[name]) > 0:
			return name
		case l.Go != "":
			name = l.Go
		default:
			name = g.next[name]
		}
	}
	return name
}

// count is how often the world has reached a stage or an answer of the template.
func (d *definitionCase) count(key string) int { return d.W.Coverage[string(d.Case.Case.Kind)+"/"+key] }

// maxAimedRounds ends an aim that leads in a circle.
const maxAimedRounds = 3

// takeAim keeps the aim of the case, or chooses another: a stage that the world has not entered, or else one with an
// answer that it has not given. No stage is aimed at twice, so that the case ends.
func (d *definitionCase) takeAim(task cases.TaskView) {
	if d.def.Template == "" || task.Round > maxAimedRounds {
		d.aim = ""
		return
	}
	if d.aim != "" && (d.aim == task.Stage || d.entered(d.aim) == d.enteredBefore) &&
		d.graph.distance(task.Stage, d.aim) < unreachable {
		return
	}

	var unseen, unanswered []string
	for _, l := range d.def.Lines() {
		switch {
		case l.Ask == nil || d.aimed[l.Name] || d.graph.distance(task.Stage, l.Name) == unreachable:
		case d.count(l.Name) == 0:
			unseen = append(unseen, l.Name)
		case slices.ContainsFunc(l.Ask.Answers, func(a flow.Answer) bool {
			return d.count(l.Name+"/"+string(a.Answer)) == 0
		}):
			unanswered = append(unanswered, l.Name)
		}
	}

	d.aim = ""
	if len(unseen) == 0 {
		unseen = unanswered
	}
	if len(unseen) > 0 {
		d.aim = sim.Pick(d.W, unseen)
		d.aimed[d.aim], d.enteredBefore = true, d.entered(d.aim)
	}
}

// entered is the number of tasks that the case has had in a stage.
func (d *definitionCase) entered(stage string) int {
	return len(slices.DeleteFunc(slices.Clone(d.Tasks), func(t cases.TaskView) bool { return t.Stage != stage }))
}

// aimedAnswer is the answer that leads closest to the aim; at the aim, one that the world has not given.
func (d *definitionCase) aimedAnswer(
	s *flow.Stage, stage string, offers []cases.ActionView,
) (best cases.ActionView, found bool) {
	least := unreachable
	for _, o := range offers {
		n := unreachable
		switch a := s.Answer(o.Answer); {
		case a == nil || d.aim == "", a.SkipsForm && d.W.ChanceOnTape(50): // slips need the fields of the stage
		case d.aim != stage:
			n = d.graph.distance(d.graph.after(stage, a), d.aim)
		case d.count(stage+"/"+string(o.Answer)) == 0:
			n = d.W.Between(0, 9)
		}
		if n < least {
			best, least = o, n
		}
	}

	if d.aim == stage {
		d.aim = ""
	}
	return best, least < unreachable
}

// aimedForm is the one of some lawful forms that leads closest to the aim. The first has no borderline number.
func (d *definitionCase) aimedForm(t *sim.Turn, a *flow.Answer) (best sim.Object) {
	least, filler := unreachable+1, d.filler
	for n := range 24 {
		form := maps.Clone(t.Form)
		filler.borderline, filler.usual = true, n == 0
		filler.fill(form, t.Task.Stage)
		if n := d.graph.distance(d.graph.follow(d.graph.after(t.Task.Stage, a), filler.dated(form)), d.aim); n < least {
			best, least = form, n
		}
	}
	return best
}
