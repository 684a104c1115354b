package cases

import (
	"context"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// A clerk (see clerks.go) answers those of the organiser's tasks that decide nothing: see procedure.Clerking.Answers.
// Like a deputy, she does so in her own name and in the role that holds the task, so the workflow need not know her.
// She does not hold the task, and has no other action on it.

// isOpenToClerks reports whether the clerks of the case may answer a task. They may not once it has left the
// organiser's post.
func (loaded Loaded) isOpenToClerks(t record.Task) bool {
	return t.Unfinished() && loaded.isWithOrganiser(t) && len(loaded.Proc.Clerks.Answers[t.Stage]) > 0
}

// isWithOrganiser reports whether the organiser's post holds a task, and gives more than an opinion in it.
func (loaded Loaded) isWithOrganiser(t record.Task) bool {
	return t.Holder.User == "" && t.Holder.IsSame(loaded.organiser()) && t.IsDeciding()
}

// TasksOpenToClerks returns the tasks of a case that its clerks may answer now. It needs no session, and does not apply
// Extension.ClerkLimit.
func (s *Service) TasksOpenToClerks(ctx context.Context, number string) ([]record.Task, error) {
	loaded, err := s.LoadUnscoped(ctx, number)
	return slicex.Filter(loaded.Tasks, func(t record.Task) bool {
		return t.State == record.TaskOpen && loaded.isOpenToClerks(t)
	}), err
}

// isAbleClerk reports whether the user is a clerk of the case today, and no Extension.ClerkLimit applies.
func (loaded Loaded) isAbleClerk() bool {
	return loaded.hasAbleClerks && isActiveClerk(loaded.clerks, loaded.Who.User.ID)
}

// answersAsClerk reports whether the user may answer a task by being a clerk.
func (loaded Loaded) answersAsClerk(t record.Task) bool {
	return loaded.isAbleClerk() && (loaded.isWithClerk(t) || (loaded.isOpenToClerks(t) && !loaded.HoldsTask(t)))
}

// answersBesideHolder reports whether the user may answer a task as a clerk, or in the post for which a clerk holds it.
func (loaded Loaded) answersBesideHolder(t record.Task) bool {
	_, holdsPost := loaded.actorInClerkedPost(t)
	return holdsPost || loaded.answersAsClerk(t)
}

// answersTask reports whether the user is among those who answer a task, as its holder or beside him.
func (loaded Loaded) answersTask(t record.Task) bool {
	return loaded.HoldsTask(t) || loaded.answersBesideHolder(t)
}

// actorForAnswer is ActorForTask for an answer, which a clerk may give too.
func (loaded Loaded) actorForAnswer(t record.Task) procedure.Actor {
	if by, holdsPost := loaded.actorInClerkedPost(t); holdsPost {
		return by
	}
	if !loaded.answersAsClerk(t) {
		return loaded.ActorForTask(t)
	}

	if loaded.isWithClerk(t) {
		post := loaded.communityPost(t.Stage)
		return loaded.actorFor(post, communityClerkTitle(post.Role))
	}
	return loaded.actorFor(t.Holder, procedure.ClerkTitleFor(t.Holder.Role))
}

// actorFor returns the user as an actor who works for a post without holding it. title says in which capacity.
func (loaded Loaded) actorFor(post procedure.Holder, title string) procedure.Actor {
	return procedure.Actor{
		User: loaded.Who.User.ID,
		Name: loaded.Who.User.Title(),
		Unit: post.Unit,
		Role: post.Role,
		Post: title,
	}
}

// checkClerkAnswer refuses a clerk an answer that is the organiser's decision.
func (loaded Loaded) checkClerkAnswer(t record.Task, answer procedure.Answer) *procedure.Error {
	if loaded.Proc.Clerks.MayAnswer(t.Stage, answer) {
		return nil
	}
	return procedure.Errorf(procedure.Forbidden, "clerk.decision", "此项须由%s决定。", t.Holder.Role.Title())
}

// withClerkNote returns said, followed by the names of the clerks if each of them can answer one of the open tasks.
// That is not so for a second entry, since a clerk may have made the first.
func (loaded Loaded) withClerkNote(said wording.Sentence) wording.Sentence {
	i := slices.IndexFunc(loaded.Tasks, func(t record.Task) bool {
		isForAnyClerk := loaded.isOpenToClerks(t) && t.Stage != voting.SecondEntryStage
		return t.State == record.TaskOpen && isForAnyClerk && !loaded.Standing().WaitsForCorrection(t)
	})
	if !loaded.hasAbleClerks || i < 0 {
		return said
	}

	names := slicex.FilterMap(loaded.clerks, func(c record.Clerk) (string, bool) { return c.Name, c.Active })
	note := wording.Phrase{Text: "「" + loaded.Tasks[i].Title + "」可由经办人" + strings.Join(names, "、") + "办理。"}
	said.Text, said.Parts = said.Text+note.Text, append(said.Parts, note)
	return said
}
