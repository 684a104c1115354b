package elections

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/elections"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// An election decides who holds an office, such as the chair of the residents' committee. A post is the role of a
// user account, which gives it tasks and permissions. This file compares the two, and lists the "due" posts that an
// administrator still has to change.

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
	Text      string         `json:"text" doc:"the thing to be done, in Chinese"`
	Elected   string         `json:"elected,omitempty" doc:"the person who has been elected and does not hold the post"`
	Eligible  []string       `json:"eligible,omitempty" doc:"the people of whom one should get the post, if the result names no holder"`
	Leaving   []LeavingUser  `json:"leaving" doc:"the users who have held the post since before the result, and are not elected to it"`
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

// groupByCommunity returns cases by the community whose offices they are about, in their order. With an error it
// returns the cases that it could read.
func (s *Service) groupByCommunity(
	ctx context.Context, cases []record.Case,
) (map[string][]record.Case, error) {
	casesOf := map[string][]record.Case{}
	err := each.Do(ctx, cases, awaited.NameCase, func(c record.Case) error {
		community, err := s.communities.LoadCase(ctx, s.Clock.Now(), c, func() (string, error) {
			form, err := s.Reader.CaseForm(ctx, c.Number)
			return elections.ElectingCommunity(form, c.Unit), err
		})
		if err != nil {
			return err
		}
		casesOf[community] = append(casesOf[community], c)
		return nil
	})
	return casesOf, err
}

// collectDuePosts compares posts and results in the communities whose elections, recalls and departures are running or
// have ended lately.
func (s *Service) collectDuePosts(ctx context.Context, scope record.Scope, unit string) ([]DuePost, error) {
	cases, err := s.listCasesIn(ctx, scope, record.CaseFilter{Unit: unit, Kinds: s.listKindsWithOffices()})
	if err != nil {
		return nil, err
	}

	earliest := s.postsWatchedSince()
	cases = slices.DeleteFunc(cases, func(c record.Case) bool {
		return !c.State.Open() && c.ChangedAt.Before(earliest)
	})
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
func (s *Service) findDuePosts(ctx context.Context, community string, cases ...record.Case) ([]DuePost, error) {
	offices, err := s.loadOffices(ctx, community, cases)
	if err != nil {
		return nil, err
	}
	return s.compareOffices(ctx, community, offices, calendar.DateOf(cases[0].ChangedAt))
}

// loadOffices returns who should hold a community's posts, by the results on file and by those that its running
// cases have announced.
func (s *Service) loadOffices(ctx context.Context, community string, cases []record.Case) ([]elections.Office, error) {
	listOffices := s.Hooks[programmeKind].Offices
	if listOffices == nil {
		return nil, nil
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
	return offices, nil
}

// compareOffices returns the offices whose holders must change. A community that has been merged has none.
func (s *Service) compareOffices(
	ctx context.Context, community string, offices []elections.Office, changed calendar.Date,
) (due []DuePost, _ error) {
	units, err := s.Access.Units(ctx)
	if err != nil || units[community].MergedInto != "" {
		return nil, err
	}

	for _, office := range offices {
		holders, err := s.Cases.Incumbents(ctx, procedure.Holder{Unit: community, Role: office.Role}, s.Clock.Today())
		if err != nil {
			return nil, err
		}
		post := comparePost(office, holders, changed)
		if post.Text != "" {
			post.Community, post.Text = community, units[community].Name+"的"+post.Text
			due = append(due, post)
		}
	}

	return due, nil
}

const programmeKind = "election-programme"

// comparePost returns what must change in the holders of an office. Its Text is empty if nothing must.
func comparePost(office elections.Office, holders []procedure.Person, changed calendar.Date) DuePost {
	post := DuePost{Role: office.Role, Leaving: []LeavingUser{}}
	settled := cmp.Or(office.Settled, changed)
	for _, p := range holders {
		if !office.MayBeHeldBy(p) && p.Since <= settled.String() {
			post.Leaving = append(post.Leaving, LeavingUser{p.User, p.Name})
		}
	}

	var steps []string
	switch {
	case slices.ContainsFunc(holders, office.MayBeHeldBy):
	case office.Head != "":
		post.Elected = office.Head
		steps = append(steps, post.Elected+"已当选，尚未办理任职")
	case len(office.Eligible) > 0 && len(post.Leaving) == len(holders):
		post.Eligible = office.Eligible
		steps = append(steps, describeEligible(office))
	}

	leaving := strings.Join(slicex.Map(post.Leaving, func(u LeavingUser) string { return u.Name }), "、")
	switch {
	case leaving == "":
	case office.Role == procedure.ElectionCommittee:
		steps = append(steps, "选举已结束，"+leaving+"尚未免职")
	default:
		steps = append(steps, leaving+"不再担任该职务，尚未免职")
	}

	if len(steps) > 0 {
		post.Text = fmt.Sprintf("「%s」：%s", office.Role.Title(), strings.Join(steps, "；"))
	}
	return post
}

// describeEligible says who should get an office to which nobody is elected.
func describeEligible(office elections.Office) string {
	who := strings.Join(office.Eligible, "、")
	if len(office.Eligible) > 1 {
		who += "中的一人"
	}
	if office.Role == procedure.CommunityDirector {
		return "主任暂缺，由" + who + "主持工作，尚未任职"
	}
	return "应由新一届的" + who + "担任，尚未任职"
}
