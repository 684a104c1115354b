package cases

import (
	"context"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// A clerk (经办人) is a colleague who is named to do the clerical work of one case: see procedure.Clerking. This file
// derives who is a clerk today, and who can be one. clerks_naming.go changes the list, and clerks_tasks.go deals with
// the transfer of tasks that need a clerk's rights. clerks_community.go has what is special to a community's clerks.

// Clerks returns all namings of a case, oldest first, with Active set for today. It needs no session.
func (s *Service) Clerks(ctx context.Context, c record.Case) ([]record.Clerk, error) {
	loaded, err := s.loadIfClerked(ctx, c)
	return loaded.clerks, err
}

// loadIfClerked loads a case that lists a clerk. For any other case it returns only the namings that have ended.
func (s *Service) loadIfClerked(ctx context.Context, c record.Case) (Loaded, error) {
	if p, _ := s.Procedure(c.Kind); !p.HasClerks() {
		return Loaded{}, nil
	}

	clerks, err := s.Reader.CaseClerks(ctx, c.Number)
	if err != nil || !slices.ContainsFunc(clerks, func(clerk record.Clerk) bool { return clerk.Listed }) {
		return Loaded{clerks: clerks}, err
	}
	return s.LoadUnscoped(ctx, c.Number)
}

// ClerkActor returns the session's user as an actor in the user's own post, and whether the user is a clerk of a case
// today. It does not apply Extension.ClerkLimit.
func (s *Service) ClerkActor(ctx context.Context, c record.Case) (procedure.Actor, bool, error) {
	who := access.From(ctx)
	loaded, err := s.loadIfClerked(ctx, c)
	if err != nil || !isActiveClerk(loaded.clerks, who.User.ID) {
		return procedure.Actor{}, false, err
	}

	actor, found := who.ActorIn(loaded.clerkUnit.Code)
	return actor, found, nil
}

// ClerkedCases returns the open cases of which the session's user is a clerk today.
func (s *Service) ClerkedCases(ctx context.Context) ([]record.Case, error) {
	clerked, err := s.loadClerkedCases(ctx)
	return slicex.Map(clerked, func(loaded Loaded) record.Case { return loaded.Case }), err
}

// loadClerkedCases loads the cases of which the session's user is a clerk today.
func (s *Service) loadClerkedCases(ctx context.Context) ([]Loaded, error) {
	user := access.From(ctx).User.ID
	numbers, err := s.Reader.CasesListingClerk(ctx, user)
	if err != nil {
		return nil, err
	}

	var clerked []Loaded
	for _, number := range numbers {
		loaded, err := s.LoadCurrent(ctx, number)
		switch {
		case damage.Is(err):
			damage.Note(ctx, err)
		case procedure.IsNotFound(err): // the user has left the unit
		case err != nil:
			return nil, err
		case isActiveClerk(loaded.clerks, user):
			clerked = append(clerked, loaded)
		}
	}
	return clerked, nil
}

func isActiveClerk(clerks []record.Clerk, user string) bool {
	return slices.ContainsFunc(clerks, func(c record.Clerk) bool { return c.User == user && c.Active })
}

// loadClerks returns a case whose parties are loaded with its clerks, and with whether they may answer tasks.
func (s *Service) loadClerks(ctx context.Context, loaded Loaded) (_ Loaded, err error) {
	loaded.clerkingParty = s.ExtensionOf(loaded.Proc).ClerkingParty
	if loaded.clerkUnit, err = s.loadClerkUnit(ctx, loaded); err != nil {
		return loaded, err
	}

	loaded.clerks, err = s.loadNamings(ctx, loaded)
	if err != nil || !slices.ContainsFunc(loaded.clerks, func(c record.Clerk) bool { return c.Active }) {
		return loaded, err
	}

	limit, err := s.loadClerkLimit(ctx, loaded)
	loaded.hasAbleClerks = err == nil && limit == ""
	return loaded, err
}

// loadNamings returns the namings of a case, with Active set for today. Active is derived anew each time. So a clerk
// whose account is enabled again has her rights back, whereas a gap in her posts ends the naming for good.
func (s *Service) loadNamings(ctx context.Context, loaded Loaded) ([]record.Clerk, error) {
	if !loaded.Proc.HasClerks() {
		return nil, nil
	}
	clerks, err := s.Reader.CaseClerks(ctx, loaded.Case.Number)
	if err != nil || len(clerks) == 0 || !loaded.Case.State.Open() {
		return clerks, err
	}

	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}
	for i, clerk := range clerks {
		if !clerk.Listed {
			continue
		}
		account, err := s.Access.Account(ctx, clerk.User)
		if procedure.IsNotFound(err) {
			continue
		}
		if err != nil {
			return nil, err
		}
		clerks[i].Active = loaded.whyNoClerk(account.User, calendar.DateOf(clerk.NamedAt).String(), units) == ""
	}
	return clerks, nil
}

func (loaded Loaded) today() string { return calendar.DateOf(loaded.Now).String() }

// whyNoClerk returns why a user cannot have been a clerk of the case on all days from since until today, or "". The
// reason is a Chinese phrase that follows the user's name.
func (loaded Loaded) whyNoClerk(user record.User, since string, units record.Tree) string {
	unit, today := loaded.clerkUnit.Code, loaded.today()
	posts := access.WorkingPosts(user.Posts, unit, units)
	isWitness := func(p record.Post) bool {
		return p.Role == procedure.Witness && p.From <= today && !p.Ended(since)
	}

	switch {
	case user.Disabled:
		return "的账号已停用"
	case !access.CoverDays(posts, since, today):
		return "不在" + units[unit].Name + "任职，或仅有查阅权限"
	case slices.ContainsFunc(posts, isWitness):
		return "负责监票"
	}

	for _, t := range loaded.Tasks {
		stage, _ := loaded.Proc.Stage(t.Stage)
		hasAnswered := t.State == record.TaskDone && (t.ActorUser == user.ID || t.ActorFor == user.ID)
		if hasAnswered && loaded.Proc.Clerks.IsCheckedAt(stage) {
			return "办理了「" + t.Title + "」"
		}
	}

	return loaded.whyPartyToClericalWork(user)
}

// whyPartyToClericalWork returns why a user is recused from a clerical stage, such as being a candidate, or "".
func (loaded Loaded) whyPartyToClericalWork(user record.User) string {
	person := newPerson(user.ID, user.Name, access.HeldOn(user.Posts, loaded.today()))
	for _, name := range loaded.Proc.Clerks.Stages {
		stage, _ := loaded.Proc.Stage(name)
		excluded := slices.Concat(stage.Excludes, loaded.Proc.Clerks.Excludes)
		excluded = slices.DeleteFunc(excluded, func(k procedure.PartyKind) bool { return k == loaded.clerkingParty })
		parties := procedure.NewRecusal(loaded.Case.Filer(), false, excluded, loaded.Parties)
		if why := parties.Reason(person, loaded.clerkUnit.Code); why != "" {
			return why
		}
	}
	return ""
}

// clerksAsParties returns everybody who is or was a clerk of the case, if a stage checks their work.
func (loaded Loaded) clerksAsParties(stage procedure.Stage) []procedure.Party {
	if !loaded.Proc.Clerks.IsCheckedAt(stage) {
		return nil
	}
	return slicex.Map(loaded.clerks, func(c record.Clerk) procedure.Party {
		return procedure.Party{User: c.User, Why: "担任过本件经办人"}
	})
}

// organiser returns the post for which the case's clerks work.
func (loaded Loaded) organiser() procedure.Holder {
	role := loaded.Proc.OrganiserOf(loaded.Case.InitiatorRole)
	return postIn(loaded.clerkUnit, role)
}

func postIn(unit record.Unit, role procedure.Role) procedure.Holder {
	return procedure.Holder{Unit: unit.Code, UnitName: unit.Name, Role: role, RoleName: role.Title()}
}

// loadClerkLimit returns the result of Extension.ClerkLimit, or "" if the case's module has none.
func (s *Service) loadClerkLimit(ctx context.Context, loaded Loaded) (string, error) {
	limit := s.ExtensionOf(loaded.Proc).ClerkLimit
	if limit == nil {
		return "", nil
	}
	return limit(ctx, loaded.Case)
}

// postTitles returns the titles of some posts as one text.
func postTitles(posts []record.Post) string {
	return strings.Join(record.AppendOnce(nil, slicex.Map(posts, record.Post.Title)...), "、")
}
