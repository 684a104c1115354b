package cases

import (
	"context"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Legal periods and limits come from rule packs, which a district can adjust and which change over time. A new case
// gets the rules in force, and keeps them ("pinned") for its whole life. This file applies both sets to procedures.

// FilerIn returns the filer of a new application, with the rules in force in the district.
func (s *Service) FilerIn(ctx context.Context, district string, by procedure.Actor) (procedure.Filer, error) {
	own, err := s.Reader.DistrictRules(ctx, district)
	return procedure.Filer{Actor: by, District: district, Rules: own}, err
}

// WithDistrictRules returns the procedures with the periods and legal bases that a new case in the district gets.
func (s *Service) WithDistrictRules(
	ctx context.Context, district string, list ...procedure.Procedure,
) ([]procedure.Procedure, error) {
	own, err := s.Reader.DistrictRules(ctx, district)
	under := make([]procedure.Procedure, len(list))
	for i := 0; i < len(list) && err == nil; i++ {
		under[i], err = list[i].Under(own)
	}
	return under, err
}

// applyPinnedRules returns the case with the steps, periods and legal bases that were in force when its case was filed.
func (s *Service) applyPinnedRules(ctx context.Context, loaded Loaded) (_ Loaded, err error) {
	if loaded.Proc.Pack == "" {
		return loaded, nil
	}
	loaded.Filed, err = s.pinnedRules.get(loaded.Case, func() (procedure.Filing, error) {
		return s.Filed(ctx, loaded.Case.Number)
	})
	if err == nil {
		loaded.Proc, err = loaded.Proc.ForFiling(loaded.Filed).Under(loaded.Filed)
		loaded.Tasks = withTodaysAnswers(loaded.Proc, loaded.Tasks)
	}
	return loaded, err
}

// withTodaysAnswers returns a copy of tasks in which the unfinished ones offer the answers that their stage has gained
// too, and none that it has replaced.
func withTodaysAnswers(p procedure.Procedure, tasks []record.Task) []record.Task {
	tasks = slices.Clone(tasks)
	for i, t := range tasks {
		if !t.Unfinished() || !t.IsDeciding() {
			continue
		}

		stage, _ := p.Stage(t.Stage)
		for _, declared := range stage.Options {
			isSame := func(stored procedure.Option) bool { return stored.Answer == declared.Answer }
			switch {
			case declared.Replaced:
				tasks[i].Options = slices.DeleteFunc(slices.Clone(tasks[i].Options), isSame)
			case declared.Gained && !slices.ContainsFunc(t.Options, isSame):
				tasks[i].Options = append(slices.Clip(tasks[i].Options), declared)
			}
		}
	}
	return tasks
}
