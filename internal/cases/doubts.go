package cases

import (
	"context"
	"slices"
	"strings"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// A doubt is a warning from the validation of a form that does not block the answer, but is stored with it so that
// later readers see it. An opinion is the comment that a user writes with an answer.

// AnswerDoubt is a warning that the record has kept with an answer.
type AnswerDoubt struct {
	Task    string `json:"task" doc:"the id of the task whose answer is in doubt"`
	Title   string `json:"title" doc:"the title of the task"`
	Code    string `json:"code" doc:"the stable code of the warning"`
	Message string `json:"message" doc:"the warning, in Chinese"`
}

// filterDoubts returns the findings that are marked as doubts: warnings that staff should verify before answering.
func filterDoubts(found []procedure.Finding) []procedure.Finding {
	return slices.DeleteFunc(slices.Clone(found), func(f procedure.Finding) bool { return !f.Doubt })
}

// waiveOpinionForDoubt changes a, an answer without an opinion, if only a doubt (see filterDoubts), not the stage,
// requires an opinion: it clears the requirement and adds the warning opinion.missing. Only the console insists on the
// opinion. Definitions are not affected, nor is an answer that the task records in other words than the stage does: it
// is a decision of its own.
func (loaded Loaded) waiveOpinionForDoubt(t record.Task, a *Prepared) {
	stage, _ := loaded.proc.Stage(t.Stage)
	declared, known := stage.Option(a.Command.Answer)
	asked, _ := procedure.Stage{Options: t.Options}.Option(a.Command.Answer)
	isOwnDecision := asked.Said != "" && asked.Said != declared.Said
	waived := known && !declared.Opinion && !isOwnDecision && loaded.proc.Definition == "" && isDecidingTask(t)
	if !waived || !a.action.Needs.Opinion || strings.TrimSpace(a.Input.Opinion) != "" {
		return
	}
	a.action.Needs.Opinion = false
	found := procedure.Findings(a.Input.warnings)
	found.Doubt("opinion.missing", "", "本环节存在需核实的疑点，办理时未写明核实情况")
	a.Input.warnings = found
}

// doubtsByTask returns the doubts about the answers of a case, without those about hidden fields.
func (s *Service) doubtsByTask(
	ctx context.Context, loaded Loaded, hidden []string,
) (map[string][]procedure.Finding, error) {
	// only its payments raise any
	if loaded.proc.Definition != "" && !slices.ContainsFunc(loaded.proc.Stages, procedure.Stage.CanPay) {
		return nil, nil
	}

	answers, err := s.Reader.DoubtedAnswers(ctx, loaded.Case.Number)
	if err != nil {
		return nil, err
	}

	doubts := map[string][]procedure.Finding{}
	for _, a := range answers {
		doubts[a.Task] = slices.DeleteFunc(a.Warnings, func(f procedure.Finding) bool {
			field, _, _ := strings.Cut(f.Field, ".")
			return slices.Contains(hidden, field)
		})
	}

	return doubts, nil
}

// currentDoubts returns the doubts about the last answer of each stage. Those about a replaced answer stay in
// the case's events.
func (s *Service) currentDoubts(ctx context.Context, loaded Loaded, hidden []string) ([]AnswerDoubt, error) {
	doubts, err := s.doubtsByTask(ctx, loaded, hidden)
	if err != nil {
		return nil, err
	}
	var standing []AnswerDoubt
	for _, t := range loaded.Tasks {
		if len(doubts[t.ID]) == 0 || loaded.lastAnswered(t.Stage).ID != t.ID {
			continue
		}
		for _, f := range doubts[t.ID] {
			standing = append(standing, AnswerDoubt{Task: t.ID, Title: t.Title, Code: f.Code, Message: f.Message})
		}
	}
	return standing, nil
}
