package procedure

import "slices"

// CodeOpinionMissing marks a stored answer that an earlier release accepted without the opinion that a doubt requires.
const CodeOpinionMissing = "opinion.missing"

// WarnedStages names, by the code of a warning, the stages that can act on it. A stored doubt whose code is absent goes
// to the stages that approve or pay. Any other warning whose code is absent is shown wherever it arises.
type WarnedStages map[string][]string

// Limit shows the warnings with some codes at the given stages only.
func (w WarnedStages) Limit(stages []Stage, codes ...string) {
	var names []string
	for _, stage := range stages {
		names = append(names, stage.Name)
	}
	for _, code := range codes {
		w[code] = names
	}
}

// Excludes reports whether the warnings with a code are limited to other stages.
func (w WarnedStages) Excludes(code, stage string) bool {
	stages, isLimited := w[code]
	return isLimited && !slices.Contains(stages, stage)
}

// ShowsDoubt reports whether the tasks of a stage show a stored doubt. An irregularity has happened and cannot be
// mended, so it goes to those who approve or pay, whatever its code.
func (w WarnedStages) ShowsDoubt(code string, isIrregular bool, stage Stage) bool {
	if stages, isLimited := w[code]; isLimited && !isIrregular {
		return slices.Contains(stages, stage.Name)
	}
	return stage.CanPay() || stage.judgesOthers()
}

// judgesOthers reports whether the stage approves or refuses what others have entered.
func (s Stage) judgesOthers() bool {
	if s.Reviews != nil {
		return len(s.Reviews) > 0
	}
	entersOwnWork := s.EditsForm && !s.Decides
	return s.Amends == nil && !entersOwnWork && slices.ContainsFunc(s.Options, Option.IsRefusal)
}
