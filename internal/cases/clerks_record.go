package cases

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// The record says whose decision a community's clerk has entered. The stored event names only the body, in the actor's
// Post, because an actor passes through the workflow's history. The name of the body's chair is added when the record
// is read.

// communityClerkTitle returns the Actor.Post of a community's clerk who acts for a post. Unlike the clerk of a vote,
// she also enters what the residents' committee has decided.
func communityClerkTitle(post procedure.Role) string {
	if post == procedure.CommunityDirector {
		return procedure.ClerkTitle + "，代居民委员会录入"
	}
	return procedure.ClerkTitleFor(post)
}

// ShownPosts are, by the Seq of an event, the texts that are shown in place of its actor's Post.
type ShownPosts map[int64]string

// LoadShownPosts returns the result of Extension.NameChairs for a case that has had a clerk.
func (s *Service) LoadShownPosts(ctx context.Context, loaded Loaded) (ShownPosts, error) {
	nameChairs := s.ExtensionOf(loaded.Proc).NameChairs
	if nameChairs == nil || len(loaded.clerks) == 0 {
		return nil, nil
	}
	return nameChairs(ctx, loaded.Case)
}

// ApplyToEvent returns e as its sentence describes it. The result no longer matches its hash.
func (posts ShownPosts) ApplyToEvent(e procedure.Event) procedure.Event {
	e.Actor.Post = cmp.Or(posts[e.Seq], e.Actor.Post)
	return e
}

// ApplyToTasks names in some tasks, in place, whoever answered them as the sentences of the case's events do.
func (posts ShownPosts) ApplyToTasks(tasks []TaskView, events []procedure.Event) {
	for _, e := range events {
		if posts[e.Seq] == "" {
			continue
		}
		id := AnsweredTask(e)
		at := slices.IndexFunc(tasks, func(t TaskView) bool { return t.ID == id && t.State == record.TaskDone })
		if at >= 0 && tasks[at].ActorUser == e.Actor.User {
			tasks[at].ActorName = posts.ApplyToEvent(e).Actor.Title()
		}
	}
}
