package flow

import (
	"cmp"
	"slices"

	"gongzhi/internal/procedure"
	chart "gongzhi/internal/procedure/graph"
)

// This file builds the flowchart that the editor shows while a definition is being written, with the places where a new
// step (line) can be inserted.

// The node ids of the start of a case, and of the placeholder end of a draft that has no end yet.
const (
	filingStep     = "@start"
	unfinishedStep = "@unfinished"
)

// Picture is the graph that the editor draws. Unlike the Flowchart it has the filing, the changes, and the lines that
// need nobody except the jumps. A step that a shorthand adds names the line of that shorthand.
type Picture struct {
	Graph    procedure.Graph `json:"graph"`
	Openings []Opening       `json:"openings"`
}

// Opening is an edge on which a line can be inserted: below the line that it leaves, or at the top of one of
// that line's lists.
type Opening struct {
	From string `json:"from"`
	To   string `json:"to"`
	List *int   `json:"list,omitempty" doc:"the index of that list"`
}

// Picture returns the picture of a draft, which may have flaws. It returns nil if the draft is far too long, or if its
// lines cannot be told apart by their names.
func (d *Definition) Picture() *Picture {
	if len(d.Lines()) > 2*MaxLines {
		return nil
	}

	ended := d.Clone()
	if len(d.Order) == 0 || d.Order[len(d.Order)-1].CanFallThrough() {
		ended.Order = append(ended.Order, Line{Name: unfinishedStep, End: &End{State: procedure.Completed}})
	}
	run := ended.Expand()
	if run.HasLine(func(l *Line) bool { return l.Name == "" || run.Line(l.Name) != l }) {
		return nil
	}

	c := run.newGraphBuilder()
	c.g.Steps = slices.DeleteFunc(c.g.Steps, func(s procedure.GraphStep) bool { return s.Optional })
	for i, s := range c.g.Steps {
		if l := d.Line(s.ID); l != nil && s.Kind == stepAuto && l.Go == "" && l.End == nil {
			s.Kind = procedure.StepTask
		}
		if s.ID == unfinishedStep {
			s.Title = "缺少办结步骤"
		}
		s.Group, s.Line = "", d.LocateInSource([]Flaw{{Line: s.Line}})[0].Line
		c.g.Steps[i] = s
	}

	c.connectLines()
	usual := c.findUsualSteps()
	c.attachChanges()
	c.reduce(usual)
	if len(c.g.Steps) == 0 {
		return nil
	}

	c.g.Steps = slices.Insert(c.g.Steps, 0, procedure.GraphStep{
		ID:    filingStep,
		Kind:  procedure.StepTask,
		Title: "发起",
		Phase: c.g.Phases[0].Name,
	})

	for i, e := range c.g.Edges {
		c.g.Edges[i].From = cmp.Or(e.From, filingStep)
	}
	return &Picture{Graph: *chart.ForPage(c.g), Openings: c.listOpenings()}
}

// attachChanges adds an edge from the line that begins the execution to each change (an Anytime stage), and an exit
// from the end of a change back to that line.
func (c *graphBuilder) attachChanges() {
	execution := ""
	if first := FindLine(c.d.Order, func(l *Line) bool { return l.Phase != "" }); first != nil {
		execution = first.Name
	}
	for _, l := range c.d.Order {
		if l.IsAnytime() {
			e := procedure.GraphEdge{From: execution, To: l.Name, Label: "随时发起"}
			c.exits, c.g.Edges = append(c.exits, e), append(c.g.Edges, e)
		}
		if l.Go == Back {
			c.exits = append(c.exits, procedure.GraphEdge{From: l.Name, To: execution, Label: "继续执行"})
		}
	}
}

// listOpenings returns the edges on which a new line can be inserted. It omits those that no case takes.
func (c *graphBuilder) listOpenings() (all []Opening) {
	add := func(from, to string, list *int) {
		if arrival := c.arrival[[2]string{from, to}]; arrival != "" {
			all = append(all, Opening{From: cmp.Or(from, filingStep), To: arrival, List: list})
		}
	}

	add("", firstName(c.d.Order, ""), nil)
	for _, l := range c.d.Lines() {
		after := c.d.lineAfterObjections(*l, c.next[l.Name])
		if l.Every != nil {
			after = l.Name + periodEndSuffix
		}
		for i, list := range l.Lists() {
			add(l.Name, firstName(list, after), &i)
		}
		if len(l.Lists()) == 0 && l.CanFallThrough() {
			add(l.Name, after, nil)
		}
	}

	return all
}
