package admin

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// PasswordOrder is the body that issues first passwords anew.
type PasswordOrder struct {
	District string   `json:"district" minLength:"1" maxLength:"32"`
	Users    []string `json:"users,omitempty" maxItems:"3000" doc:"the logins among the unclaimed of the setup; empty: all of them"`
}

// usersOf returns the enabled accounts of a district, each with only the posts that have not ended.
func (s *Service) usersOf(ctx context.Context, district record.Unit) ([]record.User, error) {
	today := s.Clock.Today()
	users, err := s.Reader.Users(ctx, record.UserFilter{Area: district.Path, Day: today, InUse: true})
	for i, u := range users {
		users[i].Posts = slices.DeleteFunc(u.Posts, func(p record.Post) bool { return p.Ended(today) })
	}
	return users, err
}

// findUnclaimed returns those of users whose account the caller has made, and who have a post and still their first
// password. They are in the order of their units.
func (s *Service) findUnclaimed(ctx context.Context, users []record.User) ([]StaffPerson, error) {
	who := access.From(ctx)
	logins, err := s.Reader.UnclaimedAccounts(ctx, who.User.ID)
	if err != nil {
		return nil, err
	}

	var people []StaffPerson
	for _, u := range users {
		if len(u.Posts) > 0 && slices.Contains(logins, u.ID) {
			people = append(people, StaffPerson{User: u.ID, Name: u.Name, Posts: u.Posts})
		}
	}

	units := who.Units()
	slices.SortStableFunc(people, func(a, b StaffPerson) int {
		return cmp.Compare(units[a.Posts[0].Unit].Path, units[b.Posts[0].Unit].Path)
	})
	return people, nil
}

// reissuePasswords generates new first passwords for accounts that findUnclaimed returns. It requires
// re-authentication. The response holds the passwords, so it is not stored for a retry.
func (s *Service) reissuePasswords(
	ctx context.Context, in *rest.Body[PasswordOrder],
) (*rest.Reply[[]StaffPerson], error) {
	district, err := findDistrict(administeredDistricts(ctx), in.Body.District)
	if err != nil {
		return nil, err
	}

	users, err := s.usersOf(ctx, district)
	if err != nil {
		return nil, err
	}
	people, err := s.findUnclaimed(ctx, users)
	if err != nil {
		return nil, err
	}

	for _, login := range in.Body.Users {
		if !slices.ContainsFunc(people, func(p StaffPerson) bool { return p.User == login }) {
			return nil, procedure.Conflictf("password.claimed",
				"账号 %.64s 已在使用、暂无岗位或非您创建。如忘记密码，请在「账号与岗位」中重置。", login)
		}
	}

	if len(in.Body.Users) > 0 {
		people = slices.DeleteFunc(people, func(p StaffPerson) bool { return !slices.Contains(in.Body.Users, p.User) })
	}
	if err := s.Auth.RequireProof(ctx); err != nil {
		return nil, err
	}

	var change record.Staffing
	change.Users = slicex.Map(people, func(p StaffPerson) record.User { return record.User{ID: p.User} })
	passwords, err := FirstPasswords(&change)
	if err != nil {
		return nil, err
	}

	for i, p := range people {
		people[i].Password = passwords[p.User]
	}
	defer s.Access.InvalidateCache()
	return rest.Answer(people), s.People.ReissueFirstPasswords(ctx, access.From(ctx).User.ID, change.Hashes)
}
