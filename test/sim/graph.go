package sim

import (
	"context"
	"slices"
	"strings"

	"gongzhi/internal/cases/casepath"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
)

// checkPaths: the path of every case lies on the graph of its procedure. It draws no random number and
// makes no request.
func (w *World) checkPaths(ctx context.Context) {
	for _, c := range w.Cases {
		g, err := w.loadGraph(ctx, c)
		if err != nil {
			c.Failf("graph.path", "%v", err)
			continue
		}
		events := make([]procedure.Event, len(c.Events))
		for i, e := range c.Events {
			events[i] = e.Event
		}
		if path, err := casepath.Trace(g, events, casepath.Undoing{}); err != nil {
			c.Failf("graph.path", "%v", err)
		} else if len(path.Deviations) > 0 {
			c.Failf("graph.path", "%s has left its graph: %s", c.Case.Kind, strings.Join(path.Deviations, "; "))
		}
	}
}

// loadGraph returns the whole graph of the procedure that a case runs under. The API leaves out which answer
// takes which edge.
func (w *World) loadGraph(ctx context.Context, c *Case) (*procedure.Graph, error) {
	if p, builtIn := catalog.Find(c.Case.Kind); builtIn {
		version, _ := c.Form()[procedure.VersionField].(float64)
		return p.InVersion(procedure.StepsVersion(version)).Graph, nil
	}
	published, err := w.Program.Store.Reader().Published(ctx, c.Case.Kind, max(c.Case.Version, 1))
	if published == nil {
		return &procedure.Graph{}, err
	}
	return published.Procedure.Graph, err
}

// checkPictures: the picture of a closed case shows its end, and nothing that is open or still to come.
func (w *World) checkPictures() {
	for _, c := range w.Cases {
		if c.Case.State.Open() {
			continue
		}
		var g procedure.Graph
		w.Auditor.Get("/cases/" + c.Number + "/graph").Into(&g)
		isEnd := func(s procedure.GraphStep) bool { return s.Kind == procedure.StepEnd }
		isPending := func(s procedure.GraphStep) bool {
			return s.Mark.State != procedure.MarkDone && s.Mark.State != procedure.MarkStopped
		}
		if !slices.ContainsFunc(g.Steps, isEnd) || slices.ContainsFunc(g.Steps, isPending) {
			c.Failf("graph.closed", "the picture of the closed case has no end, or a step that is not over")
		}
	}
}
