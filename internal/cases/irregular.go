package cases

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// An irregular finding is a doubt which says that something that has happened broke a rule. The entry is accepted as
// it is. This file sees to it that its author and his head are told once, and that auditors can read it.

// IrregularFindings returns the irregular findings of a case that stand, oldest first. It checks no scope.
func (s *Service) IrregularFindings(ctx context.Context, number string) ([]AnswerDoubt, error) {
	loaded, err := s.LoadUnscoped(ctx, number)
	if err != nil {
		return nil, err
	}
	doubts, err := s.currentDoubts(ctx, loaded, nil)
	return slicex.Filter(doubts, func(d AnswerDoubt) bool { return d.Irregular }), err
}

// dropRecordedIrregular removes from the findings about a task's form the irregular ones that stand with another
// entry. It keeps those of the entry that the answer replaces, since they end with it.
func (s *Service) dropRecordedIrregular(
	ctx context.Context, loaded Loaded, task record.Task, found []procedure.Finding,
) ([]procedure.Finding, error) {
	stage, _ := loaded.Proc.Stage(task.Stage)
	if stage.RewritesApplication() || !slices.ContainsFunc(found, procedure.Finding.IsIrregular) {
		return found, nil
	}

	standing, err := s.loadStandingDoubts(ctx, loaded, nil)
	return slices.DeleteFunc(found, func(f procedure.Finding) bool {
		return f.Irregular && slices.ContainsFunc(standing, func(d standingDoubt) bool {
			return d.task.Stage != task.Stage && d.SaysSame(f)
		})
	}), err
}

// addToldOfIrregular names in an answer or a correction who is told of its irregular findings, unless the case has
// recorded them all before. If the command is a warned payment, he gets the message about that and no other.
func (s *Service) addToldOfIrregular(ctx context.Context, c *record.Command) error {
	irregular := slicex.Filter(c.Warnings, procedure.Finding.IsIrregular)
	if len(irregular) == 0 {
		return nil
	}

	entries, err := s.Reader.DoubtedAnswers(ctx, c.Case)
	if err != nil {
		return err
	}
	for _, entry := range entries {
		irregular = slices.DeleteFunc(irregular, func(f procedure.Finding) bool {
			return slices.ContainsFunc(entry.Warnings, f.SaysSame)
		})
	}
	if len(irregular) == 0 {
		return nil
	}

	loaded, err := s.LoadUnscoped(ctx, c.Case)
	if err != nil {
		return err
	}
	head, err := s.findHeadOf(ctx, loaded.Case.District, loaded.authorOf(c.Command))
	if err != nil || head == nil {
		return err
	}

	isHead := func(h procedure.Holder) bool { return h.Unit == head.Unit && h.Role == head.Role }
	switch {
	case len(c.ToldOfPayment) == 0:
		c.ToldOfIrregular = head
	case !slices.ContainsFunc(c.ToldOfPayment, isHead):
		c.ToldOfPayment = append(c.ToldOfPayment, *head)
	}
	return nil
}

// authorOf returns who has entered the values of a command. That is the proposer of a correction and not its
// confirmer, and the task's unit if the server gives the answer.
func (loaded Loaded) authorOf(c procedure.Command) procedure.Actor {
	if pending := loaded.Case.Correction; pending != nil && c.Correction != nil && c.Action == procedure.ActAnswer {
		return pending.By
	}
	author := c.Actor
	author.Unit = cmp.Or(author.Unit, loaded.FindTask(c.Task).Holder.Unit, loaded.Case.Unit)
	return author
}

// findHeadOf returns the head of the author's unit. If nobody but the author has that post, it returns the nearest
// post above, or nil.
func (s *Service) findHeadOf(ctx context.Context, district string, author procedure.Actor) (*procedure.Holder, error) {
	level, err := s.unitLevel(ctx, author.Unit)
	if err != nil {
		return nil, err
	}

	seating := procedure.Seating{Staffing: s.People, District: district, Initiator: author.Unit, Day: s.Clock.Today()}
	for _, user := range []string{author.User, author.For} {
		if user != "" {
			seating.Recusal.Parties = append(seating.Recusal.Parties, procedure.Party{User: user})
		}
	}

	head := procedure.Holder{Unit: author.Unit, Role: procedure.HeadAt(level)}
	isVacant, whyRecused, err := seating.Check(ctx, head, head.Unit)
	if err != nil {
		return nil, err
	}
	if isVacant || whyRecused != "" {
		return seating.FindSubstitute(ctx, head, nil)
	}
	return &head, nil
}
