package history

import (
	"context"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
)

// Summary is a case with its result and the changes of its form, as the approval form (审批表) prints it.
type Summary struct {
	cases.CaseDetail
	Brief   hook.Brief         // without Fields, all fields are printed
	Changes []cases.FormChange // newest first
	// HasLapsed reports whether the answer to a task no longer stands.
	HasLapsed func(task string) bool
	// ChoiceNames is the result of Intake.NameChoices.
	ChoiceNames map[string]string
}

// Summarize returns the summary of a case, as the session may read it.
func (s Service) Summarize(ctx context.Context, number string) (*Summary, error) {
	d, err := s.Cases.Detail(ctx, number, false)
	if err != nil {
		return nil, err
	}

	loaded, err := s.Cases.LoadForReading(ctx, number)
	if err != nil {
		return nil, err
	}
	events, err := s.Reader.Events(ctx, number, 0, 0)
	if err != nil {
		return nil, err
	}

	path, err := s.Paths.TracePath(ctx, loaded, events)
	if err != nil {
		return nil, err
	}
	posts, err := s.Cases.LoadShownPosts(ctx, loaded)
	if err != nil {
		return nil, err
	}
	posts.ApplyToTasks(d.Tasks, events)

	summary := Summary{CaseDetail: *d, HasLapsed: path.HasLapsed}
	if summary.ChoiceNames, err = s.loadChoiceNames(ctx, loaded, events); err != nil {
		return nil, err
	}
	if summary.Brief, err = s.Cases.LoadBrief(ctx, loaded, d.Filing, "", procedure.Set{}, events); err != nil {
		return nil, err
	}

	summary.Changes, err = s.Cases.ListFormChanges(ctx, loaded, d.Filing)
	return &summary, err
}

func (s Service) loadChoiceNames(
	ctx context.Context, loaded cases.Loaded, events []procedure.Event,
) (map[string]string, error) {
	nameChoices := s.Intakes[loaded.Case.Kind].NameChoices
	if nameChoices == nil {
		return nil, nil
	}
	filing, err := s.Cases.FilingWithCurrentFacts(ctx, events)
	if err != nil {
		return nil, err
	}
	return nameChoices(filing)
}
