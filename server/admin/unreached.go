package admin

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// Unreached is a person whom no reminder reaches outside the console.
type Unreached struct {
	User string `json:"user"`
	Name string `json:"name"`
	Unit string `json:"unit" doc:"the name of the unit of his first post"`
	Why  string `json:"why"`
}

// UnreachedList says whom the reminders of a district do not reach.
type UnreachedList struct {
	People []Unreached              `json:"people" doc:"the holders of posts whom no outside channel tells of a new task"`
	Posts  []notify.VacantAddressee `json:"posts" doc:"the posts and people to which messages went that nobody received"`
}

func (s *Service) listUnreached(ctx context.Context, _ *rest.None) (*rest.Reply[UnreachedList], error) {
	who := access.From(ctx)
	district := who.Units()[cmp.Or(who.District, who.Active.Unit)]
	district.Path = cmp.Or(district.Path, "?") // an empty path would match every unit
	users, err := s.usersOf(ctx, district)
	if err != nil {
		return nil, err
	}
	found, err := s.findUnreached(ctx, district.Path, users)
	if err != nil {
		return nil, err
	}

	posts, err := s.Reader.VacantAddressees(ctx, district.Path)
	return rest.Answer(UnreachedList{People: found.unreached, Posts: posts}), err
}

// reach says how well the outside channels reach the holders of posts.
type reach struct {
	serving   int
	unreached []Unreached
	mistyped  []Unreached // the workplace app does not know their account, but another channel reaches them
}

// findUnreached checks those of an area's users who hold a post.
func (s *Service) findUnreached(ctx context.Context, area string, users []record.User) (reach, error) {
	users = slicex.Filter(users, func(u record.User) bool { return len(u.Posts) > 0 })
	found := reach{serving: len(users)}
	choices, err := s.Reader.Recipients(ctx, slicex.Map(users, func(u record.User) string { return u.ID }))
	if err != nil {
		return found, err
	}
	plans, err := s.Reader.NotifyPlans(ctx)
	if err != nil {
		return found, err
	}

	for _, u := range users {
		choice := choices[u.ID]
		person := Unreached{User: u.ID, Name: u.Name, Unit: u.Posts[0].UnitName}
		person.Why = choice.UnreachableReason(plans.At(area), s.Channels)
		switch {
		case person.Why != "":
			found.unreached = append(found.unreached, person)
		case choice.Unknown && slices.Contains(s.Channels, notify.Workplace):
			person.Why = choice.UnknownAccount() + "；提醒改由其他渠道发送"
			found.mistyped = append(found.mistyped, person)
		}
	}
	return found, nil
}
