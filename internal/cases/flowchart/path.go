package flowchart

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/casepath"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/graph"
)

// TracePath returns the path that a case has taken through its procedure, including which answers no longer count
// after a return or a correction. The page's header, the flowchart and the printed approval form all use it.
func (s Service) TracePath(ctx context.Context, loaded cases.Loaded, events []procedure.Event) (*casepath.Path, error) {
	var d *flow.Definition // nil for a built-in procedure
	if loaded.Proc.Definition != "" {
		published, err := s.Definitions.Published(ctx, loaded.Proc.Kind, loaded.Proc.Version)
		if published == nil {
			return nil, cmp.Or[error](err, cases.ErrNoProcedure)
		}
		d = published.Definition
	}

	u := casepath.Undoing{Reworks: map[int64]casepath.Rework{}}
	u.Returns = func(name string, answer procedure.Answer) bool {
		stage, _ := loaded.Proc.Stage(name)
		option, isOffered := stage.Option(answer)
		if isOffered && d != nil && d.Stage(name) != nil && d.Stage(name).Answer(answer) != nil {
			means := d.Stage(name).Answer(answer).Means
			return means == flow.MeansReturn || means == flow.MeansRefusal || option.IsRefusal()
		}
		return answer == procedure.Return || (isOffered && option.IsRefusal())
	}

	for _, e := range events {
		if made, _ := e.AsCorrected(); made.GoesBack {
			rework, err := s.readRework(ctx, loaded, d, events[:e.Seq])
			if err != nil {
				return nil, err
			}
			u.Reworks[e.Seq] = rework
		}
	}

	return casepath.Trace(graph.Clone(loaded.Proc.Graph), procedure.Restate(events), u)
}

// readRework returns the stages that a correction, the last of events, has asked again or taken off the
// path. d may be nil.
func (s Service) readRework(
	ctx context.Context, loaded cases.Loaded, d *flow.Definition, events []procedure.Event,
) (r casepath.Rework, _ error) {
	last := events[len(events)-1]
	made, err := s.Reader.Command(ctx, last.Command)
	if err != nil {
		return r, err
	}

	correction, rework := *made.Correction, *cmp.Or(made.Correction.Rework, &procedure.Rework{})
	if corrected, _ := last.AsCorrected(); corrected.Proposal != 0 {
		rework.Stages = slices.Concat(rework.Stages,
			listReconsidered(loaded, correction.Confirmers, events[corrected.Proposal:]))
	}

	r.Stages, correction.Rework = rework.Stages, &rework
	if d != nil {
		redo := d.NewRedo(correction)
		r = casepath.Rework{Stages: redo.Lines, Units: redo.Units}
		for _, name := range rework.Lines {
			r.Stages = append(r.Stages, d.LinesDecidedBy(name)...)
		}
	}

	before, err := procedure.FilingOf(events)
	after := before
	before.Facts, after.Facts = correction.FactsBefore, made.Amended.Facts
	for _, step := range graph.Clone(loaded.Proc.Graph).Steps {
		if step.Applies != nil && step.Applies(before) && !step.Applies(after) {
			r.Stages = append(r.Stages, step.Stages...)
		}
	}

	return r, err
}

// listReconsidered returns the review stages of the confirmers who have answered Reconsider in events. The stored
// Rework does not include these stages.
func listReconsidered(
	loaded cases.Loaded,
	confirmers []procedure.Confirmer,
	events []procedure.Event,
) (stages []string) {
	for _, e := range events {
		t := loaded.FindTask(cases.AnsweredTask(e))
		i := slices.IndexFunc(confirmers, func(c procedure.Confirmer) bool { return t.WasOpenedFor(c.Holder) })
		if i >= 0 && t.Stage == procedure.ConfirmationStage && t.Answer == procedure.Reconsider {
			stages = append(stages, confirmers[i].Review)
		}
	}
	return stages
}
