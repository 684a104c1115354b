package api

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/election/electing"
	"gongzhi/rules/identity"
	"gongzhi/server/rest"
)

// postsWatchedDays is how long after the end of a case the posts of its community are compared with its result.
const postsWatchedDays = 90

// DuePosts lists the posts that do not yet follow the result of an election.
type DuePosts struct {
	Items []DuePost `json:"items"`
}

// DuePost is a post of a community that an administrator should give to somebody else, or end.
type DuePost struct {
	Community string         `json:"community"`
	Role      procedure.Role `json:"role"`
	Text      string         `json:"text" doc:"what is to be done, in Chinese"`
	Elected   string         `json:"elected,omitempty" doc:"who has been elected and does not hold the post"`
	Leaving   []LeavingUser  `json:"leaving" doc:"who has held it since before the result, and is not elected to it"`
}

// LeavingUser is an account whose post should end.
type LeavingUser struct {
	User string `json:"user"`
	Name string `json:"name"`
}

// listDuePosts returns the due posts of the communities that the user may see.
func (s *Service) listDuePosts(ctx context.Context, in *unitInput) (*rest.Reply[DuePosts], error) {
	due, err := s.collectDuePosts(ctx, access.From(ctx).Scope, in.Unit)
	return rest.Answer(DuePosts{Items: due}), err
}

// listKindsWithOffices returns the procedures that fill or end offices.
func (s *Service) listKindsWithOffices() (kinds []procedure.Kind) {
	for kind, hooks := range s.Hooks {
		if hooks.Elect != nil || hooks.PartyRecord != nil || hooks.Leaves != nil {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}

func (s *Service) postsWatchedSince() time.Time {
	return calendar.DateOf(s.Clock.Now()).AddDays(-postsWatchedDays).Start()
}

// groupByCommunity returns cases by the community whose offices they are about, in their order.
func (s *Service) groupByCommunity(ctx context.Context, cases []record.Case) (map[string][]record.Case, error) {
	casesOf := map[string][]record.Case{}
	for _, c := range cases {
		form, err := s.Reader.CaseForm(ctx, c.Number)
		if err != nil {
			return nil, err
		}
		community := electing.ElectingCommunity(form, c.Unit)
		casesOf[community] = append(casesOf[community], c)
	}
	return casesOf, nil
}

// collectDuePosts compares posts and results in the communities whose elections, recalls and departures are running or have ended lately.
func (s *Service) collectDuePosts(ctx context.Context, scope record.Scope, unit string) ([]DuePost, error) {
	cases, err := s.listCasesIn(ctx, scope, record.CaseFilter{Unit: unit, Kinds: s.listKindsWithOffices()})
	if err != nil {
		return nil, err
	}
	earliest := s.postsWatchedSince()
	cases = slices.DeleteFunc(cases, func(c record.Case) bool { return !c.State.Open() && c.ChangedAt.Before(earliest) })
	slices.SortStableFunc(cases, func(a, b record.Case) int { return b.ChangedAt.Compare(a.ChangedAt) })
	casesOf, err := s.groupByCommunity(ctx, cases)
	if err != nil {
		return nil, err
	}
	due := []DuePost{}
	for _, community := range slices.Sorted(maps.Keys(casesOf)) {
		found, err := s.findDuePosts(ctx, community, casesOf[community]...)
		if err != nil {
			return nil, err
		}
		due = append(due, found...)
	}
	return due, nil
}

// findDuePosts returns the posts of a community that differ from its results. cases are some of its cases, the
// one that has changed last first. Whoever was appointed after the day of that change may stay.
func (s *Service) findDuePosts(ctx context.Context, community string, cases ...record.Case) (due []DuePost, err error) {
	listOffices := s.Hooks[programmeKind].Offices
	units, err := s.Access.Units(ctx)
	if err != nil || listOffices == nil || units[community].MergedInto != "" {
		return nil, err
	}
	offices, err := listOffices(ctx, community)
	if err != nil {
		return nil, err
	}
	for _, c := range cases {
		if offices, err = s.withAnnouncedChair(ctx, c, offices); err != nil {
			return nil, err
		}
	}
	for _, office := range offices {
		holders, err := s.Cases.Incumbents(ctx, procedure.Holder{Unit: community, Role: office.Role}, s.Clock.Today())
		if err != nil {
			return nil, err
		}
		post := comparePost(office, holders, calendar.DateOf(cases[0].ChangedAt))
		if post.Text != "" {
			post.Community, post.Text = community, units[community].Name+"的"+post.Text
			due = append(due, post)
		}
	}
	return due, nil
}

const programmeKind = "election-programme"

// comparePost returns what must change in the holders of an office. Its Text is empty if nothing must.
func comparePost(office electing.Office, holders []procedure.Person, changed calendar.Date) DuePost {
	post := DuePost{Role: office.Role, Elected: office.Head, Leaving: []LeavingUser{}}
	for _, p := range holders {
		isHolder := func(name string) bool { return identity.SameName(identity.BareName(name), identity.BareName(p.Name)) }
		if isHolder(office.Head) {
			post.Elected = ""
		}
		mayStay := isHolder(office.Head) || office.Head == "" && slices.ContainsFunc(office.Members, isHolder) // a member may act for the head
		if !mayStay && p.Since <= changed.String() {
			post.Leaving = append(post.Leaving, LeavingUser{p.User, p.Name})
		}
	}
	var steps []string
	if post.Elected != "" {
		steps = append(steps, post.Elected+"已经当选，还没有任职")
	}
	leaving := strings.Join(procedure.Map(post.Leaving, func(u LeavingUser) string { return u.Name }), "、")
	switch {
	case leaving == "":
	case office.Role == procedure.ElectionCommittee:
		steps = append(steps, "选举已经结束，"+leaving+"还没有免去")
	default:
		steps = append(steps, leaving+"不再担任这个职务，还没有免去")
	}
	if len(steps) > 0 {
		post.Text = fmt.Sprintf("「%s」：%s", office.Role.Title(), strings.Join(steps, "；"))
	}
	return post
}
