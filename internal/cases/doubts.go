package cases

import (
	"context"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// A doubt is a warning from the validation of a form that does not block the answer, but is stored with it so that
// later readers see it. An opinion is the comment that a user writes with an answer.

// AnswerDoubt is a warning that the record has kept with a filing, an answer or a correction.
type AnswerDoubt struct {
	Task      string `json:"task" doc:"the id of the task whose answer is in doubt; empty for the filing and for a correction"`
	Title     string `json:"title" doc:"the title of the task, or the word for the filing or for a correction"`
	Code      string `json:"code" doc:"the stable code of the warning"`
	Message   string `json:"message" doc:"the warning, in Chinese"`
	Irregular bool   `json:"irregular,omitempty" doc:"whether the warning says that something which has happened broke a rule"`
}

// FilterDoubts returns the findings that are marked as doubts: warnings that staff should verify before answering.
func FilterDoubts(found []procedure.Finding) []procedure.Finding {
	return slices.DeleteFunc(slices.Clone(found), func(f procedure.Finding) bool { return !f.Doubt })
}

// LoadDoubts returns the entries of a case that have raised or ended doubts, without the doubts about hidden fields.
func (s *Service) LoadDoubts(ctx context.Context, loaded Loaded, hidden []string) ([]record.DoubtedAnswer, error) {
	canPay := slices.ContainsFunc(loaded.Proc.Stages, procedure.Stage.CanPay)
	if loaded.Proc.Definition != "" && !canPay { // its only doubts, of invoices, are judged anew
		return nil, nil
	}

	entries, err := s.Reader.DoubtedAnswers(ctx, loaded.Case.Number)
	for i, entry := range entries {
		entries[i].Warnings = slices.DeleteFunc(entry.Warnings, func(f procedure.Finding) bool {
			return slices.Contains(hidden, f.RootField())
		})
	}
	return entries, err
}

// DoubtsByEvent returns all doubts that the record has kept, by the number of their event.
func (s *Service) DoubtsByEvent(
	ctx context.Context, loaded Loaded, hidden []string,
) (map[int64][]procedure.Finding, error) {
	entries, err := s.LoadDoubts(ctx, loaded, hidden)
	doubts := map[int64][]procedure.Finding{}
	for _, entry := range entries {
		doubts[entry.Seq] = entry.Warnings
	}
	return doubts, err
}

// standingDoubt is a doubt whose cause has not gone.
type standingDoubt struct {
	procedure.Finding
	task  record.Task // zero for the filing and for a correction
	title string
}

// loadStandingDoubts returns the doubts of a case that stand, oldest first. A doubt ends when its answer or application
// is replaced, when a correction removes its cause, or as Intake.JudgedAgainAt says. The record keeps it all the same.
func (s *Service) loadStandingDoubts(ctx context.Context, loaded Loaded, hidden []string) ([]standingDoubt, error) {
	entries, err := s.LoadDoubts(ctx, loaded, hidden)
	if err != nil {
		return nil, err
	}

	var standing []standingDoubt
	for _, entry := range entries {
		standing = slices.DeleteFunc(standing, func(d standingDoubt) bool {
			return slices.ContainsFunc(entry.Ended, d.SaysSame)
		})

		isReplaced, err := s.isEntryReplaced(ctx, loaded, entry)
		if err != nil {
			return nil, err
		}
		if isReplaced {
			continue
		}

		task := loaded.FindTask(entry.Task)
		for _, found := range entry.Warnings {
			isRepeated := slices.ContainsFunc(standing, func(d standingDoubt) bool { return d.SaysSame(found) })
			if !isRepeated && !s.isJudgedAgain(loaded, found, entry.Seq) {
				standing = append(standing, standingDoubt{Finding: found, task: task, title: titleOfEntry(entry, task)})
			}
		}
	}

	return standing, nil
}

// isEntryReplaced reports whether a later application has replaced an application, or a later answer an answer.
func (s *Service) isEntryReplaced(ctx context.Context, loaded Loaded, entry record.DoubtedAnswer) (bool, error) {
	if entry.Type == procedure.CaseCorrected {
		return false, nil
	}

	task := loaded.FindTask(entry.Task)
	stage, _ := loaded.Proc.Stage(task.Stage)
	isApplication := entry.Type == procedure.CaseStarted || (entry.Amends && stage.RewritesApplication())
	if !isApplication {
		return task.ID == "" || loaded.lastAnswered(task.Stage).ID != task.ID, nil
	}

	filing, err := s.Reader.CaseFiling(ctx, loaded.Case.Number)
	return loaded.lastApplicationCommand(filing) != entry.Command, err
}

// isJudgedAgain reports whether an answer after the event seq has had the chance to supply what a doubt misses.
func (s *Service) isJudgedAgain(loaded Loaded, doubt procedure.Finding, seq int64) bool {
	stage, isNamed := s.Intakes[loaded.Case.Kind].JudgedAgainAt[doubt.Code]
	return isNamed && !doubt.Irregular && loaded.lastAnswered(stage).Seq > seq
}

func titleOfEntry(entry record.DoubtedAnswer, task record.Task) string {
	switch entry.Type {
	case procedure.CaseStarted:
		return "申请"
	case procedure.CaseCorrected:
		return procedure.ActCorrect.Title()
	}
	return task.Title
}

// currentDoubts returns the doubts of a case that stand: see loadStandingDoubts.
func (s *Service) currentDoubts(ctx context.Context, loaded Loaded, hidden []string) ([]AnswerDoubt, error) {
	standing, err := s.loadStandingDoubts(ctx, loaded, hidden)
	var doubts []AnswerDoubt
	for _, d := range standing {
		doubts = append(doubts, AnswerDoubt{
			Task:      d.task.ID,
			Title:     d.title,
			Code:      d.Code,
			Message:   d.Message,
			Irregular: d.Irregular,
		})
	}
	return doubts, err
}
