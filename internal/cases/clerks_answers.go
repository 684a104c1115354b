package cases

import (
	"context"
	"slices"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
)

// A clerk (see clerks.go) answers those of the organiser's tasks that decide nothing: see procedure.Clerking.Answers.
// Like a deputy, she does so in her own name and in the role that holds the task, so the workflow need not know her.
// She does not hold the task, and has no other action on it.

// isOpenToClerks reports whether the clerks of the case may answer a task. They may not once it has left the
// organiser's post.
func (loaded Loaded) isOpenToClerks(t record.Task) bool {
	return t.Unfinished() && loaded.isWithOrganiser(t) && len(loaded.proc.Clerks.Answers[t.Stage]) > 0
}

// isWithOrganiser reports whether the organiser's post holds a task, and gives more than an opinion in it.
func (loaded Loaded) isWithOrganiser(t record.Task) bool {
	return t.Holder.User == "" && t.Holder.IsSame(loaded.organiser()) && isDecidingTask(t)
}

// TasksOpenToClerks returns the tasks of a case that its clerks may answer now. It needs no session, and does not apply
// Extension.ClerkLimit.
func (s *Service) TasksOpenToClerks(ctx context.Context, number string) ([]record.Task, error) {
	loaded, err := s.loadUnscoped(ctx, number)
	return slicex.Filter(loaded.Tasks, func(t record.Task) bool {
		return t.State == record.TaskOpen && loaded.isOpenToClerks(t)
	}), err
}

// loadIsAbleClerk reports whether the user is a clerk of the case today, and no Extension.ClerkLimit applies.
func (s *Service) loadIsAbleClerk(ctx context.Context, loaded Loaded) (bool, error) {
	if !isActiveClerk(loaded.clerks, loaded.who.User.ID) {
		return false, nil
	}
	limit, err := s.loadClerkLimit(ctx, loaded)
	return err == nil && limit == "", err
}

// answersAsClerk reports whether the user may answer a task only by being a clerk.
func (loaded Loaded) answersAsClerk(t record.Task) bool {
	return loaded.isAbleClerk && loaded.isOpenToClerks(t) && !loaded.holdsTask(t)
}

// answersTask reports whether the user is among those who answer a task, as its holder or as a clerk.
func (loaded Loaded) answersTask(t record.Task) bool {
	return loaded.holdsTask(t) || loaded.answersAsClerk(t)
}

// actorForAnswer is actorForTask for an answer, which a clerk may give too.
func (loaded Loaded) actorForAnswer(t record.Task) procedure.Actor {
	if !loaded.answersAsClerk(t) {
		return loaded.actorForTask(t)
	}
	return procedure.Actor{
		User: loaded.who.User.ID,
		Name: loaded.who.User.Title(),
		Unit: t.Holder.Unit,
		Role: t.Holder.Role,
		Post: procedure.ClerkTitle,
	}
}

// checkClerkAnswer refuses a clerk an answer that is the organiser's decision.
func (loaded Loaded) checkClerkAnswer(t record.Task, answer procedure.Answer) *procedure.Error {
	if loaded.proc.Clerks.MayAnswer(t.Stage, answer) {
		return nil
	}
	return procedure.Errorf(procedure.Forbidden, "clerk.decision", "此项须由%s决定。", t.Holder.Role.Title())
}

// withClerkNote returns said, followed by the names of the clerks if they can answer one of the open tasks.
func (s *Service) withClerkNote(
	ctx context.Context, loaded Loaded, said procedure.Sentence,
) (procedure.Sentence, error) {
	clerks := slicex.Filter(loaded.clerks, func(c record.Clerk) bool { return c.Active })
	i := slices.IndexFunc(loaded.Tasks, func(t record.Task) bool {
		return t.IsForAnyClerk(loaded.Case, loaded.proc) && !loaded.waitsForCorrection(t)
	})
	if len(clerks) == 0 || i < 0 {
		return said, nil
	}
	if limit, err := s.loadClerkLimit(ctx, loaded); err != nil || limit != "" {
		return said, err
	}

	note := procedure.Phrase{Text: "「" + loaded.Tasks[i].Title + "」" + record.DescribeClerks(clerks) + "。"}
	said.Text, said.Parts = said.Text+note.Text, append(said.Parts, note)
	return said, nil
}
