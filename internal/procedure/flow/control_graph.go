package flow

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// ControlGraph is the control-flow graph of a definition. It has every path that a case can take, and some that none
// can: a
// condition may come out either way, unless it is one that the graph was asked to decide. So what holds on all its
// paths holds for all cases.
type ControlGraph struct {
	d     *Definition
	After map[string]string // the line that follows each line; the last of a lane is followed by what follows the lanes
	Nodes []*Vertex         // the first is where a case begins
}

// Vertex is a line, with the last answers of the stages that decided conditions read.
type Vertex struct {
	Line  *Line
	known Values
	Arcs  []Arc
}

// Arc leads from a vertex to one that can follow it, or to nil if the case ends.
type Arc struct {
	From, To *Vertex
	done     bool // the line was carried out: not skipped, returned, left unanswered or left without its fields
	returns  bool // a return or a correction
	answer   procedure.Answer
	// replaces names the display that the answer reports as held on paper, or is empty.
	replaces string
}

// NewControlGraph builds d's control-flow graph. It evaluates the conditions of the lines in decided, which may read
// only
// answers of stages; every other condition gets an arc for both results.
func NewControlGraph(d *Definition, decided []string) *ControlGraph {
	g := &ControlGraph{d: d, After: map[string]string{}}
	g.linkSuccessors(d.Order, "")
	var tracked []string
	for _, name := range decided {
		for _, t := range d.Line(name).When {
			tracked = append(tracked, t.Of)
		}
	}

	at := func(name string, known Values) *Vertex {
		i := slices.IndexFunc(g.Nodes, func(v *Vertex) bool {
			return v.Line.Name == name && !slices.ContainsFunc(tracked, func(stage string) bool {
				return v.known.Get(stage).Is != known.Get(stage).Is
			})
		})
		if i < 0 {
			i, g.Nodes = len(g.Nodes), append(g.Nodes, &Vertex{Line: d.Line(name), known: known})
		}
		return g.Nodes[i]
	}

	at(d.Order[0].Name, nil)
	for i := 0; i < len(g.Nodes); i++ {
		v := g.Nodes[i]
		l, certain := v.Line, slices.Contains(decided, v.Line.Name)
		add := func(to string, answer procedure.Answer, done bool) {
			known := v.known
			if answer != procedure.NoAnswer && slices.Contains(tracked, l.Name) {
				known = known.With(Value{Name: l.Name, Is: string(answer)})
			}
			a := Arc{
				From:    v,
				done:    done,
				returns: answer == procedure.Return,
				answer:  answer,
			}
			if to != "" {
				a.To = at(to, known)
			}
			v.Arcs = append(v.Arcs, a)
		}

		if len(l.When) > 0 && (!certain || !v.known.Hold(l.When)) {
			add(g.After[l.Name], procedure.NoAnswer, false)
		}
		if !certain || v.known.Hold(l.When) {
			g.addExits(l, add)
		}
	}

	g.addCorrectionArcs()
	return g
}

// linkSuccessors fills in g.after for a list and its nested lists. after is the line that follows the list.
func (g *ControlGraph) linkSuccessors(list []Line, after string) {
	for _, l := range slices.Backward(list) {
		g.After[l.Name] = after
		for _, inner := range l.Lists() {
			g.linkSuccessors(inner, after)
		}
		after = l.Name
	}
}

// addExits calls add for each line that can follow l when l's condition holds; to is "" after an end, and done is
// arc.done. A direct return needs no arc of its own: Advance skips only lines whose inputs are unchanged.
func (g *ControlGraph) addExits(l *Line, add func(to string, answer procedure.Answer, done bool)) {
	next := func(to string) string {
		if to == "" || to == Onward {
			return g.After[l.Name]
		}
		return to
	}
	switch {
	case l.End != nil, l.Go == Back:
		add("", procedure.NoAnswer, true)
	case len(l.Lists()) > 0:
		for _, inner := range l.Lists() {
			add(inner[0].Name, procedure.NoAnswer, true)
		}
	case l.ObjectionStage() != "":
		add(g.d.lineAfterObjections(*l, next("")), procedure.NoAnswer, true)
		add(l.ObjectionStage(), procedure.NoAnswer, true)
	case l.Phase != "":
		add(next(""), procedure.NoAnswer, true)
		for _, change := range slices.DeleteFunc(slices.Clone(g.d.Order), func(o Line) bool { return !o.IsAnytime() }) {
			add(change.Name, procedure.NoAnswer, true)
		}
	case l.Ask == nil:
		add(next(l.Go), procedure.NoAnswer, true)
	default:
		for _, a := range g.d.exitsOf(*l) {
			add(next(a.Then), a.Answer, !a.SkipsForm)
		}
	}
}

// addCorrectionArcs adds the arcs from a stage that corrects the application back to the first lines that have
// read a field of it.
func (g *ControlGraph) addCorrectionArcs() {
	if !g.d.IsCorrectable() {
		return
	}

	names := append(g.d.FieldsAskedAt(""), string(procedure.AtCommunities))
	var more []Arc
	for _, name := range names {
		reads := func(v *Vertex) bool { return slices.Contains(g.d.dependencies(*v.Line), name) }
		for _, reader := range g.Search("", func(a Arc) bool { return reads(a.From) }).Order {
			if !reads(reader) {
				continue
			}
			for _, v := range g.Nodes {
				if v.Line.Ask != nil && v.Line.Ask.Corrects && g.d.IsLater(v.Line.Name, reader.Line.Name) {
					more = append(more, Arc{From: v, To: reader, returns: true})
				}
			}
		}
	}

	for _, a := range more {
		a.From.Arcs = append(a.From.Arcs, a)
	}
}

// MarkReplacement records that an answer of a stage stands for a display.
func (g *ControlGraph) MarkReplacement(stage string, answer procedure.Answer, display string) {
	for _, v := range g.Nodes {
		for i, a := range v.Arcs {
			if v.Line.Name == stage && a.answer == answer {
				v.Arcs[i].replaces = display
			}
		}
	}
}

// SearchResult is the result of a breadth-first search.
type SearchResult struct {
	Order []*Vertex
	by    map[*Vertex]Arc
	first map[*Vertex]bool
}

// Search returns the vertices that a breadth-first search reaches after the line from was carried out, or from the
// filing if from is empty. Beyond the first step it follows no arc for which closed returns true.
func (g *ControlGraph) Search(from string, closed func(Arc) bool) SearchResult {
	r := SearchResult{by: map[*Vertex]Arc{}, first: map[*Vertex]bool{}}
	visit := func(a Arc, first bool) {
		if _, seen := r.by[a.To]; !seen && a.To != nil {
			r.Order = append(r.Order, a.To)
			r.by[a.To], r.first[a.To] = a, first
		}
	}

	if from == "" {
		visit(Arc{To: g.Nodes[0]}, true)
	}

	for _, v := range g.Nodes {
		for _, a := range v.Arcs {
			if v.Line.Name == from && a.done {
				visit(a, true)
			}
		}
	}

	for i := 0; i < len(r.Order); i++ {
		for _, a := range r.Order[i].Arcs {
			if !closed(a) {
				visit(a, false)
			}
		}
	}

	return r
}

// Find returns a vertex at which a line can be carried out, or nil.
func (r SearchResult) Find(line string) *Vertex {
	return slicex.First(r.Order, func(v *Vertex) bool {
		return v.Line.Name == line && slices.ContainsFunc(v.Arcs, func(a Arc) bool { return a.done })
	})
}

// PathTo returns the arcs by which the search has reached a vertex, in order.
func (r SearchResult) PathTo(to *Vertex) (arcs []Arc) {
	for v := to; r.by[v].From != nil; v = r.by[v].From {
		arcs = append(arcs, r.by[v])
		if r.first[v] {
			break
		}
	}
	slices.Reverse(arcs)
	return arcs
}

// SearchAvoiding returns the vertices reachable after the line from without carrying out a line in guard. returns says
// whether returns and corrections are followed too.
func (g *ControlGraph) SearchAvoiding(from string, guard []string, returns bool) SearchResult {
	return g.Search(from, func(a Arc) bool {
		isReplaced := a.replaces != "" && slices.Contains(guard, a.replaces)
		return (a.done && slices.Contains(guard, a.From.Line.Name)) || isReplaced || (a.returns && !returns)
	})
}

// SearchWithoutTest returns the vertices reachable after the line from without passing the line named test or
// taking any of the conditional jumps in all, whose order thus does not matter. It follows returns and corrections
// only if from is empty.
func (g *ControlGraph) SearchWithoutTest(from, test string, all []string) SearchResult {
	return g.Search(from, func(a Arc) bool {
		return a.From.Line.Name == test || (a.done && slices.Contains(all, a.From.Line.Name)) ||
			(a.returns && from != "")
	})
}
