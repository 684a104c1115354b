package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// In a procedure with procedure.Clerking.HoldTasks, the street names the clerks from the community that the case is
// about. This file says who holds a task of that community: its first clerk, else the post that the stage asks, else
// the street. clerks_first.go chooses the clerks with whom such a case begins.

// loadClerkUnit returns the unit in which the clerks of a case work.
func (s *Service) loadClerkUnit(ctx context.Context, loaded Loaded) (record.Unit, error) {
	if !loaded.Proc.Clerks.HoldTasks {
		return record.Unit{Code: loaded.Case.Unit, Name: loaded.Case.UnitName}, nil
	}

	form, err := s.Reader.CaseForm(ctx, loaded.Case.Number)
	if err != nil {
		return record.Unit{}, err
	}
	units, err := s.Access.Units(ctx)
	return units[cmp.Or(readClerksForm(form).Community, loaded.Case.Unit)], err
}

// communityPost returns the post of the community that a stage asks. Its Role is empty if the stage asks none.
func (loaded Loaded) communityPost(name string) procedure.Holder {
	stage, _ := loaded.Proc.Stage(name)
	return postIn(loaded.clerkUnit, stage.CommunityRole(loaded.Filed.Figures))
}

// streetPost returns the post that does the community's tasks for which there is nobody else.
func (loaded Loaded) streetPost(units record.Tree) procedure.Holder {
	return postIn(units[units.StreetOf(units.Successor(loaded.clerkUnit.Code))], procedure.StreetOffice)
}

func (loaded Loaded) holdsCommunityPost(stage string) bool {
	_, holds := loaded.Who.ActorFor(loaded.communityPost(stage), loaded.Case.Kind)
	return holds
}

func (loaded Loaded) wasClerk(user string) bool {
	return slices.ContainsFunc(loaded.clerks, func(c record.Clerk) bool { return c.User == user })
}

// wasForCommunity reports whether a task was assigned to a clerk, or to the post for which clerks work.
func (loaded Loaded) wasForCommunity(t record.Task) bool {
	return loaded.Proc.Clerks.HoldTasks && loaded.isClerical(t) && t.Post().Unit == loaded.clerkUnit.Code
}

// isWithClerk reports whether a clerk holds an unfinished task by name.
func (loaded Loaded) isWithClerk(t record.Task) bool {
	return loaded.Proc.Clerks.HoldTasks && t.Unfinished() && loaded.isClerical(t) && loaded.wasClerk(t.Holder.User)
}

// actorInClerkedPost returns the user as an actor in the post for which a clerk holds a task, or false.
func (loaded Loaded) actorInClerkedPost(t record.Task) (procedure.Actor, bool) {
	if !loaded.isWithClerk(t) {
		return procedure.Actor{}, false
	}
	return loaded.Who.ActorFor(loaded.communityPost(t.Stage), loaded.Case.Kind)
}

// AssignClerkedTask returns who gets the task that a stage opens for a community's post. A case that has never had a
// clerk first gets those of nameFirstClerks. It needs no session.
func (s *Service) AssignClerkedTask(
	ctx context.Context, number, stage string, post procedure.Holder,
) (procedure.Assignment, error) {
	loaded, err := s.LoadUnscoped(ctx, number)
	if err != nil {
		return procedure.Assignment{}, err
	}
	if len(loaded.clerks) == 0 {
		if loaded, err = s.nameFirstClerks(ctx, loaded); err != nil {
			return procedure.Assignment{}, err
		}
	}

	if clerk, found := loaded.findClerkFor(stage); found {
		return procedure.Assignment{Holder: clerk}, nil
	}
	post.RoleName = cmp.Or(post.RoleName, post.Role.Title())
	toStreet, err := s.planMoveToStreet(ctx, loaded, s.newSeating(loaded, stage, s.People), post)
	return procedure.Assignment{Holder: post, Recused: toStreet}, err
}

// listClerksAt returns today's clerks without those whom a stage excludes as parties.
func (loaded Loaded) listClerksAt(name string) []record.Clerk {
	stage, _ := loaded.Proc.Stage(name)
	parties := procedure.NewRecusal(loaded.Case.Filer(), false, stage.Excludes, loaded.Parties)
	return slicex.Filter(loaded.clerks, func(c record.Clerk) bool {
		return c.Active && parties.Reason(procedure.Person{User: c.User}, loaded.clerkUnit.Code) == ""
	})
}

// findClerkFor returns the holder of a stage's task if the stage is clerical and the case has a clerk for it.
func (loaded Loaded) findClerkFor(stage string) (procedure.Holder, bool) {
	clerks := loaded.listClerksAt(stage)
	if len(clerks) == 0 || !loaded.Proc.Clerks.IsClerical(stage) {
		return procedure.Holder{}, false
	}

	return procedure.Holder{
		Unit:     loaded.clerkUnit.Code,
		UnitName: loaded.clerkUnit.Name,
		RoleName: procedure.ClerkTitle,
		User:     clerks[0].User,
		UserName: clerks[0].Name,
	}, true
}

// planMoveToStreet returns the move of a vacant post's task to the street. It returns nil if somebody holds the post,
// or nobody in the street could act either.
func (s *Service) planMoveToStreet(
	ctx context.Context, loaded Loaded, seating procedure.Seating, post procedure.Holder,
) (*procedure.Recused, error) {
	vacant, _, err := seating.Check(ctx, post, post.Unit)
	if err != nil || !vacant {
		return nil, err
	}
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}

	street := loaded.streetPost(units)
	vacant, recusal, err := seating.Check(ctx, street, street.Unit)
	if err != nil || vacant || recusal != "" {
		return nil, err
	}

	why := "没有账号，且本件暂无经办人"
	if post.Role == procedure.Witness {
		why = "没有账号"
	}
	return &procedure.Recused{From: post, To: &street, Why: why, Returned: true}, nil
}

// isClerkedTask reports whether an open task of the community follows the clerks. One that its holder has handed on
// stays where it is, unless it has gone to a clerk.
func (loaded Loaded) isClerkedTask(t record.Task) bool {
	if !loaded.Proc.Clerks.HoldTasks || !t.Unfinished() || !t.IsDeciding() {
		return false
	}

	community := loaded.clerkUnit.Code
	isOfCommunity := t.Post().Unit == community || (t.Recused != nil && t.Recused.From.Unit == community)
	isHandedOn := !t.Holder.IsSame(t.Post())
	return loaded.isWithClerk(t) || (isOfCommunity && !isHandedOn && loaded.communityPost(t.Stage).Role != "")
}

// planClerkedMove returns the assignment that gives a task for which isClerkedTask holds to today's holder, or nil if
// it is there. taken is as in planReassignment.
func (s *Service) planClerkedMove(
	ctx context.Context, loaded Loaded, seating procedure.Seating, t record.Task, taken []procedure.Holder,
) ([]procedure.Assignment, error) {
	if isActiveClerk(loaded.listClerksAt(t.Stage), t.Holder.User) {
		return nil, nil
	}
	if clerk, found := loaded.findClerkFor(t.Stage); found {
		return []procedure.Assignment{{Holder: t.Holder, Restored: &clerk}}, nil
	}

	post := loaded.communityPost(t.Stage)
	move, err := s.planMoveToStreet(ctx, loaded, seating, post)
	if err != nil {
		return nil, err
	}
	if loaded.isWithClerk(t) {
		if move, err = planMoveFromClerk(ctx, seating, t, post, move); err != nil {
			return nil, err
		}
	}

	if move == nil || move.To.IsSame(t.Holder) {
		return s.planReassignment(ctx, loaded, seating, t, taken)
	}
	return []procedure.Assignment{{Holder: t.Holder, Recused: move}}, nil
}

// planMoveFromClerk returns the move of a former clerk's task to its post, or to whoever acts for that. toStreet is the
// result of planMoveToStreet.
func planMoveFromClerk(
	ctx context.Context, seating procedure.Seating, t record.Task, post procedure.Holder, toStreet *procedure.Recused,
) (*procedure.Recused, error) {
	if toStreet != nil {
		return toStreet, nil
	}

	move := &procedure.Recused{From: t.Holder, To: &post, Why: "已不再担任本件经办人", Returned: true}
	_, recusal, err := seating.Check(ctx, post, post.Unit)
	if err != nil || recusal == "" {
		return move, err
	}

	substitute, err := seating.FindSubstitute(ctx, post, nil)
	if substitute != nil {
		move = &procedure.Recused{From: post, To: substitute, Why: recusal}
	}
	return move, err
}

// addClerkedStandIns adds to the case's stand-ins the actor as which the user opens an amendment of the community: as a
// clerk, or for the street where there is nobody else.
func (s *Service) addClerkedStandIns(ctx context.Context, loaded Loaded) error {
	if !loaded.Proc.Clerks.HoldTasks {
		return nil
	}

	_, isStreet := loaded.Who.ActorFor(loaded.streetPost(loaded.Who.Units()), loaded.Case.Kind)
	for _, stage := range loaded.Proc.Amendments() {
		post := loaded.communityPost(stage.Name)
		switch {
		case post.Role == "" || !loaded.Proc.Clerks.IsClerical(stage.Name):
		case loaded.isAbleClerk():
			loaded.amendState.standIns[stage.Name] = loaded.actorFor(post, communityClerkTitle(post.Role))
		case isStreet && !loaded.hasAbleClerks:
			holders, err := s.Incumbents(ctx, post, loaded.today())
			if err != nil {
				return err
			}
			if len(holders) == 0 {
				loaded.amendState.standIns[stage.Name] = loaded.actorFor(post, "街道代为录入")
			}
		}
	}
	return nil
}

// warnOfClerksAsParties warns of each clerk whose naming endNamingsOfParties would end if the case took a form.
func (s *Service) warnOfClerksAsParties(
	ctx context.Context, loaded Loaded, form json.RawMessage,
) (found procedure.Findings, err error) {
	if !loaded.Proc.Clerks.HoldTasks || !loaded.hasAbleClerks || len(form) == 0 {
		return nil, nil
	}
	read := func() (json.RawMessage, error) { return form, nil }
	if loaded.Parties, err = s.loadParties(ctx, loaded.Proc, loaded.Case.Number, read); err != nil {
		return nil, err
	}

	for _, clerk := range slicex.Filter(loaded.clerks, func(c record.Clerk) bool { return c.Active }) {
		account, err := s.Access.Account(ctx, clerk.User)
		if err != nil {
			return nil, err
		}
		if why := loaded.whyPartyToClericalWork(account.User); why != "" {
			found.Warn("clerk.party", "", "%s%s，应当回避，提交后不再担任本件经办人。可请街道另行指定", clerk.Name, why)
		}
	}
	return found, nil
}

// explainMoveFromClerk tells the holder of a clerical task why he has it, if the case has no clerk because she has
// become a party. It returns nothing once the street has named another.
func (s *Service) explainMoveFromClerk(
	ctx context.Context, loaded Loaded, t record.Task,
) (found procedure.Findings, _ error) {
	if loaded.hasAbleClerks || !loaded.isClerkedTask(t) || !loaded.isClerical(t) {
		return nil, nil
	}

	var reasons string
	for _, clerk := range loaded.clerks {
		isEndedBySystem := clerk.EndedBy != nil && clerk.EndedBy.IsSystem()
		if !clerk.Listed && !isEndedBySystem {
			continue
		}
		account, err := s.Access.Account(ctx, clerk.User)
		if err != nil {
			return nil, err
		}

		why := loaded.whyPartyToClericalWork(account.User)
		if why == "" && isEndedBySystem {
			why = "曾是本件的当事人"
		}
		if why != "" {
			reasons += "原经办人" + clerk.Name + why + "，已回避。"
		}
	}

	if reasons != "" {
		found.Warn("clerk.recused", "", "%s本待办暂由%s办理；街道在办件页的「经办人」中另行指定后，待办随即转交",
			reasons, t.Holder.Title())
	}
	return found, nil
}

// listFilledCommunityPosts returns the posts for which the clerks work, as far as somebody holds them.
func (s *Service) listFilledCommunityPosts(ctx context.Context, loaded Loaded) (filled []procedure.Holder, _ error) {
	for _, stage := range loaded.Proc.Clerks.Stages {
		post := loaded.communityPost(stage)
		if post.Role == "" || slices.ContainsFunc(filled, post.IsSame) {
			continue
		}
		holders, err := s.Incumbents(ctx, post, loaded.today())
		if err != nil {
			return nil, err
		}
		if len(holders) > 0 {
			filled = append(filled, post)
		}
	}
	return filled, nil
}

// endNamingsOfParties ends the naming of a community's clerk who has become a party to the case, as by being
// nominated, tells the community, and asks the street for another. She stays out even if she does not remain a
// candidate.
func (s *Service) endNamingsOfParties(ctx context.Context, c record.Case) error {
	if p, _ := s.Procedure(c.Kind); !p.Clerks.HoldTasks {
		return nil
	}
	loaded, err := s.LoadUnscoped(ctx, c.Number)
	if err != nil || !loaded.Proc.Clerks.HoldTasks || !loaded.Case.State.Open() {
		return err
	}
	units, err := s.Access.Units(ctx)
	if err != nil {
		return err
	}

	change := record.ClerkChange{Case: loaded.Case, Unit: loaded.clerkUnit.Code, Namer: loaded.streetPost(units)}
	for _, clerk := range loaded.clerks {
		if !clerk.Listed || clerk.Active {
			continue
		}
		account, err := s.Access.Account(ctx, clerk.User)
		if err != nil {
			return err
		}
		if why := loaded.whyPartyToClericalWork(account.User); why != "" {
			clerk.EndedBy, clerk.EndedAt = new(procedure.SystemEngine), &loaded.Now
			change.Removed = append(change.Removed, clerk)
			change.Lapse += clerk.Name + why + "，应当回避，不再担任本件经办人。"
		}
	}

	if len(change.Removed) == 0 {
		return nil
	}
	if change.Served, err = s.listFilledCommunityPosts(ctx, loaded); err != nil {
		return err
	}
	return s.Commands.ChangeClerks(ctx, change)
}
