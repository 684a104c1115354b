package hook

import (
	"slices"

	"gongzhi/internal/procedure"
)

// A check of a form can warn of something without refusing the form. Some warnings (Finding.Doubt) are stored with the
// case, so that officials see them later. This file decides on whose tasks a warning appears.

// CodeOpinionMissing is the code of the warning that an official answered in spite of a stored warning, and wrote no
// reason. Only earlier releases accepted such an answer.
const CodeOpinionMissing = "opinion.missing"

// WarnedStages keeps warnings away from officials who can do nothing about them. It maps the code of a warning to the
// names of the only stages that show it. For example, a warning about a price may be only for the stage that sets the
// budget.
//
// If a code is not in the map, a stored warning appears at the stages that approve or pay, and any other warning at the
// stage whose form was checked.
type WarnedStages map[string][]string

// Limit makes stages the only ones that show the warnings with these codes.
func (w WarnedStages) Limit(stages []procedure.Stage, codes ...string) {
	var names []string
	for _, stage := range stages {
		names = append(names, stage.Name)
	}

	for _, code := range codes {
		w[code] = names
	}
}

// Excludes reports whether only other stages show the warnings with a code.
func (w WarnedStages) Excludes(code, stage string) bool {
	stages, isLimited := w[code]
	return isLimited && !slices.Contains(stages, stage)
}

// ShowsDoubt reports whether the tasks of a stage show a warning that is stored with the case. isIrregular says that
// the warning is about a rule that has already been broken. Nobody can mend that, so the map does not apply to it:
// those who approve or pay must know of it.
func (w WarnedStages) ShowsDoubt(code string, isIrregular bool, stage procedure.Stage) bool {
	if stages, isLimited := w[code]; isLimited && !isIrregular {
		return slices.Contains(stages, stage.Name)
	}
	return stage.CanPay() || isApproval(stage)
}

// isApproval reports whether the official at a stage approves or refuses what others have entered. A stage can say so
// in Stage.Reviews. Otherwise it counts if it has an answer that refuses, unless it only requests a change of the case,
// or fills in the form without deciding on it.
func isApproval(s procedure.Stage) bool {
	if s.Reviews != nil {
		return len(s.Reviews) > 0
	}

	requestsChange := s.Amends != nil
	onlyFillsIn := s.EditsForm && !s.Decides
	canRefuse := slices.ContainsFunc(s.Options, procedure.Option.IsRefusal)
	return canRefuse && !requestsChange && !onlyFillsIn
}
