package cases

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/internal/domain/casepath"
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
	"gongzhi/procedure/graph"
)

// tracePath returns the path of a case, which knows the answers that no longer stand. The header, the flow picture and the approval
// form all read it.
func (s *Service) tracePath(ctx context.Context, m Loaded, events []procedure.Event) (*casepath.Path, error) {
	var d *flow.Definition // nil for a built-in procedure
	if m.proc.Definition != "" {
		published, err := s.Definitions.Published(ctx, m.proc.Kind, m.proc.Version)
		if published == nil {
			return nil, cmp.Or[error](err, ErrNoProcedure)
		}
		d = published.Definition
	}
	u := casepath.Undoing{Reworks: map[int64]casepath.Rework{}}
	u.Returns = func(name string, answer procedure.Answer) bool {
		stage, _ := m.proc.Stage(name)
		option, isOffered := stage.Option(answer)
		if isOffered && d != nil && d.Stage(name) != nil && d.Stage(name).Answer(answer) != nil {
			means := d.Stage(name).Answer(answer).Means
			return means == flow.MeansReturn || means == flow.MeansRefusal || option.IsRefusal()
		}
		return answer == procedure.Return || isOffered && option.IsRefusal()
	}
	for _, e := range events {
		if made, _ := e.AsCorrected(); made.GoesBack {
			rework, err := s.readRework(ctx, m, d, events[:e.Seq])
			if err != nil {
				return nil, err
			}
			u.Reworks[e.Seq] = rework
		}
	}
	return casepath.TraceWith(graph.Clone(m.proc.Graph), procedure.Restate(events), u)
}

// readRework returns the stages that a correction, the last of events, has asked again or taken off the path. d may be nil.
func (s *Service) readRework(ctx context.Context, m Loaded, d *flow.Definition, events []procedure.Event) (r casepath.Rework, _ error) {
	made, err := s.Reader.Command(ctx, events[len(events)-1].Command)
	if err != nil || made.Correction.Rework == nil {
		return r, err
	}
	r.Stages = slices.Clone(made.Correction.Rework.Stages)
	if d != nil {
		redo := d.NewRedo(*made.Correction)
		r = casepath.Rework{Stages: redo.Lines, Units: redo.Units}
		for _, name := range redo.Lines {
			r.Stages = append(r.Stages, stagesPassedOver(d, name)...)
		}
	}
	before, err := procedure.FilingOf(events)
	after := before
	before.Facts, after.Facts = made.Correction.FactsBefore, made.Amended.Facts
	for _, step := range graph.Clone(m.proc.Graph).Steps {
		if step.Applies != nil && step.Applies(before) && !step.Applies(after) {
			r.Stages = append(r.Stages, step.Stages...)
		}
	}
	return r, err
}

// stagesPassedOver returns the lines that the line name decides on: those that it jumps over, or its own lists if it has a condition.
func stagesPassedOver(d *flow.Definition, name string) (names []string) {
	lines, l := d.Lines(), d.Line(name)
	if l == nil || len(l.When) == 0 {
		return nil
	}
	for _, inner := range slices.Concat(l.Lists()...) {
		names = append(names, inner.Name)
	}
	for i := slices.Index(lines, l) + 1; l.Go != "" && i < slices.Index(lines, d.Line(l.Go)); i++ {
		names = append(names, lines[i].Name)
	}
	return names
}
