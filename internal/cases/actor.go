package cases

import (
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// A post is a person's role in an organisational unit, and one person may hold several. This file chooses the post in
// which such a person performs an action or starts a case.

// chooseActor returns the command's actor or, if the command is forbidden to that post, the user in another post
// that may perform it. A clerk answers the organiser's task as a clerk.
func (loaded Loaded) chooseActor(c procedure.Command) procedure.Actor {
	if c.Action == procedure.ActAnswer && loaded.hasAbleClerks {
		t := slicex.First(loaded.Tasks, func(t record.Task) bool { return t.ID == c.Task })
		if loaded.answersBesideHolder(t) {
			return loaded.actorForAnswer(t)
		}
	}

	first := c.Actor
	permitted := func(by procedure.Actor) bool {
		c.Actor = by
		no := loaded.Snapshot.May(c)
		if no == nil {
			no = loaded.requirePost(c)
		}
		return no == nil || no.Kind != procedure.Forbidden
	}
	if (len(loaded.Who.Posts) < 2 && first.For == "") || permitted(first) {
		return first
	}

	for _, by := range loaded.Who.Actors() {
		if permitted(by) {
			return by
		}
	}

	return first
}

// contextWithActor returns a context whose principal has the actor's post as the active one.
func (loaded Loaded) contextWithActor(ctx context.Context, by procedure.Actor) context.Context {
	return access.NewContext(ctx, loaded.Who.Prefer(func(p record.Post) bool {
		return p.Unit == by.Unit && p.Carries(by.Role)
	}))
}

// Starters returns a copy of who for each unit in which who may start p, active in a post that may, the present active
// post first. If there is no such unit, it returns the refusal. posts reports whether a role may start p.
func Starters(
	who *access.Principal, p procedure.Procedure, posts func(procedure.Role) bool,
) ([]*access.Principal, *procedure.Error) {
	var starters []*access.Principal
	why := ErrNoProcedure
	for _, in := range who.InEachPost() {
		if !in.Units().IsOfferedAt(p, in.Active.Unit) {
			continue
		}
		same := slices.IndexFunc(starters, func(o *access.Principal) bool { return o.Active.Unit == in.Active.Unit })
		switch no := MayStartKind(in, p, posts); {
		case no == nil && same < 0:
			starters = append(starters, in)
		case no == nil && starters[same].Active.Role == procedure.Member:
			// a condition on the filer reads his post with duties
			starters[same] = in
		case no != nil && (why == ErrNoProcedure || posts(in.Active.Role)):
			why = no
		}
	}

	if len(starters) == 0 {
		return nil, why
	}
	return starters, nil
}
