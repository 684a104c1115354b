package flowchart

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file builds the flowchart on a case's page. It is the procedure's graph, in which each step has a mark that
// says what this case has done there.

// Graph returns the graph of a case that the session sees, with its marks.
func (s Service) Graph(ctx context.Context, number string) (procedure.Graph, error) {
	loaded, err := s.Cases.LoadForReading(ctx, number)
	if err != nil {
		return procedure.Graph{}, err
	}

	events, err := s.Reader.Events(ctx, number, 0, 0)
	if err != nil {
		return procedure.Graph{}, err
	}
	path, err := s.TracePath(ctx, loaded, events)
	if err != nil {
		return procedure.Graph{}, err
	}

	filing, err := s.Cases.FilingWithCurrentFacts(ctx, events)
	if err != nil {
		return procedure.Graph{}, err
	}
	g := path.Marked(loaded.Proc, filing)
	for _, step := range g.Steps {
		addTasksToMark(loaded, step)
	}

	return *g, nil
}

// addTasksToMark adds to the mark of a step who has answered it or is awaited, its deadline, and its clocks.
func addTasksToMark(loaded cases.Loaded, step procedure.GraphStep) {
	mark := step.Mark
	var holders []string
	for _, what := range step.Waits {
		// the clock of a display has the code of its wait
		mark.Clocks = append(mark.Clocks, strings.TrimSuffix(what, "*"))
	}

	listed := map[string]bool{}
	for _, t := range loaded.Tasks {
		if !slices.Contains(step.Stages, t.Stage) {
			continue
		}

		if t.Clock != "" && !listed[t.Clock] && !slices.Contains(step.Waits, t.Clock) {
			listed[t.Clock] = true
			mark.Clocks = append(mark.Clocks, t.Clock)
		}
		isAwaited := mark.State == procedure.MarkCurrent && t.Unfinished()
		if isAwaited && t.Due != nil {
			mark.Day = min(cmp.Or(mark.Day, t.Day), t.Day)
			mark.Late = mark.Late || !t.Due.After(loaded.Now)
		}

		mark.Late = mark.Late || (isAwaited && t.Missed != nil)
		hasAnswered := mark.State == procedure.MarkDone && t.State == record.TaskDone && t.Added == "" &&
			calendar.DateOf(t.OpenedAt).String() >= mark.From
		if name := nameOnGraph(t.Holder); (isAwaited || hasAnswered) && !slices.Contains(holders, name) {
			holders = append(holders, name)
		}
	}

	if len(holders) > 0 {
		mark.By = holders[0]
	}
	if len(holders) > 1 {
		mark.By += fmt.Sprintf("等 %d 个", len(holders))
	}
}

// nameOnGraph returns the short name of a holder. A street has many posts, so it names the post and not the street.
func nameOnGraph(h procedure.Holder) string {
	switch {
	case h.User != "":
		return h.UserName
	case h.Role.Level() == procedure.Street:
		return cmp.Or(h.RoleName, h.Role.Title())
	}
	return h.UnitName
}
