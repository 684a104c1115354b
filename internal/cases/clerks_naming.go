package cases

import (
	"context"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file shows and changes the list of a case's clerks (see clerks.go).

// ClerksView is the clerks of a case, and who can be named.
type ClerksView struct {
	Clerks     []record.Clerk `json:"clerks" doc:"the namings of the case, oldest first, with those that have ended"`
	MayName    bool           `json:"may_name" doc:"whether the session may change the clerks now"`
	Candidates []Colleague    `json:"candidates" doc:"the people who can be on the list, with the present clerks; empty unless may_name is set"`
	Community  bool           `json:"community,omitempty" doc:"whether the street names the clerks from a community, whose tasks they hold"`
	Limit      string         `json:"limit,omitempty" doc:"the reason why the clerks of this case can only draft answers, in Chinese"`
	Revision   int64          `json:"revision,omitempty" doc:"the revision to be sent with a change of the clerks"`
}

// Colleague is a person with a post in a unit.
type Colleague struct {
	User string `json:"user" doc:"the login of the person"`
	Name string `json:"name" doc:"the name of the person"`
	Post string `json:"post" doc:"the titles of the person's posts in the unit"`
}

var errNoClerks = procedure.Errorf(procedure.NotFound, "clerk.none", "本事项不设经办人。")

// CaseClerks returns the clerks of a case that the user sees.
func (s *Service) CaseClerks(ctx context.Context, number string) (*ClerksView, error) {
	loaded, err := s.LoadCurrent(ctx, number)
	if err != nil {
		return nil, err
	}
	if !loaded.Proc.HasClerks() {
		return nil, errNoClerks
	}

	_, refusal := loaded.namingActor()
	view := ClerksView{Clerks: loaded.clerks, MayName: refusal == nil, Community: loaded.Proc.Clerks.HoldTasks}
	if view.Limit, err = s.loadClerkLimit(ctx, loaded); err != nil {
		return nil, err
	}
	if view.MayName {
		view.Candidates, err = s.listClerkCandidates(ctx, loaded)
	}
	return &view, err
}

// listClerkCandidates returns the present clerks, and the people whom the user can name. It omits those who hold the
// organiser's post, since a naming would give them nothing.
func (s *Service) listClerkCandidates(ctx context.Context, loaded Loaded) ([]Colleague, error) {
	users, err := s.People.Users(ctx, record.UserFilter{Unit: loaded.clerkUnit.Code, InUse: true})
	return slicex.FilterMap(users, func(user record.User) (Colleague, bool) {
		posts := loaded.postsInUnit(user, loaded.clerkUnit.Code)
		organises := slices.ContainsFunc(posts, access.InRole(loaded.organiser().Role))
		canBeNamed := !organises && loaded.checkNameable(user) == nil
		return newColleague(user, posts), canBeNamed || isActiveClerk(loaded.clerks, user.ID)
	}), err
}

func newColleague(user record.User, posts []record.Post) Colleague {
	return Colleague{User: user.ID, Name: user.Name, Post: postTitles(posts)}
}

// postsInUnit returns the posts that a user holds in a unit today, except read-only ones.
func (loaded Loaded) postsInUnit(user record.User, unit string) []record.Post {
	return access.HeldOn(access.WorkingPosts(user.Posts, unit, loaded.Who.Units()), loaded.today())
}

// namingActor returns the actor as which the user changes the case's clerks, or why the user may not.
func (loaded Loaded) namingActor() (procedure.Actor, *procedure.Error) {
	if !loaded.Proc.HasClerks() {
		return procedure.Actor{}, errNoClerks
	}

	roles := loaded.Proc.Clerks.Namers(loaded.Case.InitiatorRole)
	by, may := loaded.findNamingActor(roles)
	recusal := loaded.whyPartyToClericalWork(loaded.sessionUser())
	switch {
	case !may:
		return by, procedure.Errorf(procedure.Forbidden, "clerk.forbidden", "本件的经办人由%s本人指定。",
			strings.Join(slicex.Map(roles, procedure.Role.Title), "或"))
	case loaded.Proc.Clerks.HoldTasks && recusal != "":
		return by, procedure.Errorf(procedure.Forbidden, "clerk.forbidden", "您%s，应当回避，不得指定经办人。", recusal)
	case !loaded.Case.State.Open():
		return by, procedure.Conflictf("clerk.closed", "本件已结束，无需指定经办人。")
	}
	return by, nil
}

// findNamingActor returns the user as an actor in one of some roles, in the clerks' unit or its street. A deputy names
// nobody, because a clerk's rights would outlast the delegation.
func (loaded Loaded) findNamingActor(roles []procedure.Role) (procedure.Actor, bool) {
	seats, units := loaded.Who.OwnSeats(), loaded.Who.Units()
	by, found := access.FindVoteActor(seats, roles, loaded.clerkUnit.Code, units)
	if found || !loaded.Proc.Clerks.HoldTasks {
		return by, found
	}
	return access.FindVoteActor(seats, roles, units.StreetOf(loaded.clerkUnit.Code), units)
}

// sessionUser returns the session's user with all posts.
func (loaded Loaded) sessionUser() record.User {
	user := loaded.Who.User
	user.Posts = loaded.Who.Posts
	return user
}

// checkNameable returns why the session may not name a user today, or nil. An organiser who named himself would keep
// his rights after leaving that post.
func (loaded Loaded) checkNameable(user record.User) *procedure.Error {
	why := loaded.whyNoClerk(user, loaded.today(), loaded.Who.Units())
	if user.ID == loaded.Who.User.ID {
		why = "是您本人"
	}
	if why == "" {
		return nil
	}
	return procedure.Invalidf("clerk.unfit", "%s%s，不能指定为本件经办人。", user.Name, why)
}

// NameClerks replaces the clerks of a case, and returns the new list. The clerical tasks of those who are left out go
// back to the organiser.
func (s *Service) NameClerks(ctx context.Context, number string, users []string) (*ClerksView, error) {
	loaded, err := s.LoadCurrent(ctx, number)
	if err != nil {
		return nil, err
	}
	change, err := s.planClerkChange(ctx, loaded, users)
	if err != nil {
		return nil, err
	}

	if err := s.Commands.ChangeClerks(ctx, change); err != nil {
		return nil, err
	}
	s.reseatAfterChange(ctx, number)
	return s.CaseClerks(ctx, number)
}

// planClerkChange returns the change after which exactly the given users are the case's clerks. It refuses a session
// that may not name clerks, and a user who cannot be named.
func (s *Service) planClerkChange(ctx context.Context, loaded Loaded, users []string) (record.ClerkChange, error) {
	change := record.ClerkChange{Case: loaded.Case, Unit: loaded.clerkUnit.Code}
	by, refusal := loaded.namingActor()
	if refusal != nil {
		return change, refusal
	}

	for _, clerk := range loaded.clerks {
		stays := clerk.Active && slices.Contains(users, clerk.User)
		if !clerk.Listed || stays {
			continue
		}
		if clerk.Active {
			clerk.EndedBy, clerk.EndedAt = &by, &loaded.Now
		}
		change.Removed = append(change.Removed, clerk)
	}

	for _, login := range record.AppendOnce(nil, users...) {
		if isActiveClerk(loaded.clerks, login) {
			continue
		}
		clerk, err := s.newClerk(ctx, loaded, login, by)
		if err != nil {
			return change, err
		}
		change.Named = append(change.Named, clerk)
	}
	return change, nil
}

// newClerk returns the naming of the user with a login. Its refusal does not tell whether an account outside the unit
// exists.
func (s *Service) newClerk(ctx context.Context, loaded Loaded, login string, by procedure.Actor) (record.Clerk, error) {
	user, _, err := s.People.UserByLogin(ctx, login)
	if err != nil && procedure.AsError(err) == nil {
		return record.Clerk{}, err
	}

	posts := loaded.postsInUnit(user, loaded.clerkUnit.Code)
	if len(posts) == 0 {
		return record.Clerk{}, procedure.Invalidf("clerk.unfit",
			"账号「%.64s」不在%s任职，或仅有查阅权限，不能指定为本件经办人。", login, loaded.clerkUnit.Name)
	}
	if refusal := loaded.checkNameable(user); refusal != nil {
		return record.Clerk{}, refusal
	}

	return loaded.newNaming(user, posts, by), nil
}

// newNaming returns the naming of a user who has some posts in the clerks' unit.
func (loaded Loaded) newNaming(user record.User, posts []record.Post, by procedure.Actor) record.Clerk {
	return record.Clerk{
		User:    user.ID,
		Name:    user.TitleInUnit(),
		Post:    postTitles(posts),
		NamedBy: by,
		NamedAt: loaded.Now,
		Turn:    slicex.Count(loaded.clerks, func(c record.Clerk) bool { return c.User == user.ID }),
	}
}
