package auth

import (
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/personal"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

func (s *Service) getMe(ctx context.Context, _ *rest.None) (*rest.Reply[Me], error) {
	return s.describeSession(ctx, access.From(ctx))
}

// describeSession returns the session's user with posts, rights, menu and task counts.
func (s *Service) describeSession(ctx context.Context, who *access.Principal) (*rest.Reply[Me], error) {
	counts, err := s.Cases.CountsWithDuties(ctx, who)
	if err != nil {
		return nil, err
	}

	unused, err := s.Cases.UnusedGroups(ctx, who)
	if err != nil {
		return nil, err
	}
	menu, err := s.addClerkEntries(access.NewContext(ctx, who), s.menuOf(who, unused))
	if err != nil {
		return nil, err
	}
	_, buys := access.Buyer(who, "")

	me := Me{
		User:   UserRef{ID: who.User.ID, Name: who.User.Name},
		Posts:  who.Posts,
		Active: who.Active,
		Demo:   s.Demo,
		Now:    s.Clock.Now(),
		Counts: counts,
		Menu:   menu,
		First:  who.First,
		May: MeRights{
			Operate:  who.Has(access.Operators...),
			KeepList: who.Has(access.KeepsLists.Roles...),
			Buy:      buys,
			Audit:    who.Has(access.Audits.Roles...),
		},

		Fictional: s.IsFictional(),
	}

	for _, r := range who.Represents {
		me.Represents = append(me.Represents, Represented{
			User:  r.From,
			Name:  r.Delegator(),
			Until: r.End,
			Kinds: r.Kinds,
		})
	}

	mayBeAsked := s.NeedsPhrase != nil && who.Has(procedure.Admin)
	if mayBeAsked && s.Access.RequireCityAdmin(access.NewContext(ctx, who)) == nil {
		me.NeedsPhrase, err = s.NeedsPhrase(ctx)
	}
	return rest.Answer(me), err
}

// menuOf returns the keys of the console's menu entries for all of a user's posts, without duplicates. An entry
// that only a later post has is inserted after the entry that precedes it in that post's menu. The features named
// in unused add none.
func (s *Service) menuOf(who *access.Principal, unused []string) []string {
	var merged []string
	for _, in := range who.InEachPost() {
		next := 0
		for _, entry := range s.menuOfPost(in.Active, in.District, unused) {
			if !slices.Contains(merged, entry) {
				merged = slices.Insert(merged, next, entry)
			}
			next = slices.Index(merged, entry) + 1
		}
	}

	// A deputy needs the joint meeting's sheet too.
	if slices.ContainsFunc(who.AllPosts(), access.InRole(procedure.AdmissionOffice, procedure.JointMeeting)) {
		merged = slices.Insert(merged, slices.Index(merged, "cases")+1, "meeting")
	}
	return merged
}

// addClerkEntries adds to a menu the entries of the features in whose cases the user is a clerk. They are the entries
// that the post which named her has.
func (s *Service) addClerkEntries(ctx context.Context, menu []string) ([]string, error) {
	clerked, err := s.Cases.ClerkedCases(ctx)
	if err != nil {
		return nil, err
	}

	for _, c := range clerked {
		of, _ := s.Cases.Procedure(c.Kind)
		for _, m := range s.features {
			if m.Menu == nil || m.Cases == nil || !m.Cases.Serves(of) {
				continue
			}
			added := slices.DeleteFunc(m.Menu(c.InitiatorRole), func(e string) bool { return slices.Contains(menu, e) })
			menu = slices.Insert(menu, slices.Index(menu, "cases")+1, added...)
		}
	}
	return menu, nil
}

func (s *Service) menuOfPost(post record.Post, district string, unused []string) []string {
	role := post.Role
	menu := []string{"desk"}
	if access.IsLeader(post) {
		menu = append(menu, "overview")
	}

	if slices.ContainsFunc(s.Cases.Catalog(), func(p procedure.Procedure) bool {
		return p.CanBeStartedBy(role) && p.IsOfferedIn(district)
	}) ||
		role == procedure.Assistant {
		menu = append(menu, "launch")
	}

	menu = append(menu, "cases")
	for _, m := range s.features {
		if m.Menu != nil && !slices.Contains(unused, m.Name) {
			menu = append(menu, m.Menu(role)...)
		}
	}

	menu = append(menu, "lists", "notices", "registers")
	if slices.Contains(access.Watchers, role) {
		menu = append(menu, "ops")
	}
	if usesBurdenLedger(post) {
		menu = append(menu, "burden")
	}
	if access.SeesIndicators(post) {
		menu = append(menu, "indicators")
	}
	if slices.Contains(access.Designs.Roles, role) {
		menu = append(menu, "definitions")
	}
	if role == procedure.Admin || slices.Contains(access.Audits.Roles, role) {
		menu = append(menu, "admin")
	}

	return menu
}

// usesBurdenLedger reports whether a post leads or oversees units, assesses admissions, or answers for a community.
func usesBurdenLedger(post record.Post) bool {
	others := []procedure.Role{procedure.AdmissionMember, procedure.CommunityDirector, procedure.PartySecretary}
	return access.IsLeader(post) || slices.Contains(others, post.Role)
}

// switchPost makes another of the user's posts the active post of the session.
func (s *Service) switchPost(ctx context.Context, in *rest.Body[PostInput]) (*rest.Reply[Me], error) {
	who, err := s.Access.Principal(ctx, access.From(ctx).User.ID, access.PostID(in.Body.Post))
	if err != nil {
		return nil, err
	}
	if who == nil {
		return nil, procedure.Errorf(procedure.NotFound, "post.not_found", "您未担任该岗位，或任期已结束。")
	}
	sessionManager(ctx).Put(ctx, keyPost, who.Active.ID)
	return s.describeSession(ctx, who)
}

// signInNotice returns the privacy notice that officials see before they sign in.
func (s *Service) signInNotice(context.Context, *rest.None) (*rest.Reply[personal.Notice], error) {
	return rest.Answer(personal.CurrentNotice(personal.Official)), nil
}
