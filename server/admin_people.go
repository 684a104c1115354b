package server

import (
	"context"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

func (s *Server) unitPeople(ctx context.Context, in *UnitPath) (*rest.Reply[[]Person], error) {
	if _, err := s.Reader.Unit(ctx, in.Code); err != nil {
		return nil, err
	}
	users, err := s.Reader.Users(ctx, record.UserFilter{Unit: in.Code, InUse: true})
	if err != nil {
		return nil, err
	}
	people := []Person{}
	for _, u := range users {
		u.Posts = slices.DeleteFunc(slices.Clone(u.Posts), func(p record.Post) bool { return p.Unit != in.Code })
		if len(u.Posts) > 0 {
			people = append(people, person(u))
		}
	}
	return rest.Answer(people), nil
}

// findPeople finds whom something can be given to.
func (s *Server) findPeople(ctx context.Context, in *peopleInput) (*rest.Reply[FoundPeople], error) {
	users, more, err := s.Reader.FindPeople(ctx, record.PeopleFilter{
		Text: in.Text, Role: in.Role, Levels: in.Levels, Day: s.today(), Near: whoIs(ctx).Active.Unit, Limit: in.Limit,
	})
	if err != nil {
		return nil, err
	}
	found := FoundPeople{People: make([]Person, len(users)), More: more}
	for i, u := range users {
		found.People[i] = person(u)
	}
	return rest.Answer(found), nil
}

func (s *Server) listUsers(ctx context.Context, in *usersInput) (*rest.Reply[[]Person], error) {
	f := record.UserFilter{Text: in.Text, Unit: in.Unit, After: in.After, Limit: in.Limit}
	if who := whoIs(ctx); who.Active.Role == procedure.Admin {
		f.Area, f.Day = who.Area, s.today()
	} else {
		f.InUse = true
	}
	users, err := s.Reader.Users(ctx, f)
	if err != nil {
		return nil, err
	}
	people := []Person{}
	for _, u := range users {
		people = append(people, person(u))
	}
	return rest.Answer(people), nil
}

// governed finds an account of the area of the session's administrator. Any other does not exist for him.
func (s *Server) governed(ctx context.Context, login string) (record.User, error) {
	users, err := s.Reader.Users(ctx, record.UserFilter{ID: login, Area: whoIs(ctx).Area, Day: s.today()})
	if err != nil {
		return record.User{}, err
	}
	if len(users) == 0 {
		return record.User{}, procedure.Errorf(procedure.NotFound, "user.not_found", "没有账号 %.40s，或者它不归您管。", login)
	}
	return users[0], nil
}

// wholly refuses to change an account that acts in another area too: whoever has its password acts there.
func (s *Server) wholly(ctx context.Context, u record.User) error {
	units, err := s.unitsByCode(ctx)
	if err != nil {
		return err
	}
	for _, p := range u.Posts {
		if (p.To == "" || p.To >= s.today()) && !under(units[p.Unit], whoIs(ctx).Area) {
			return procedure.Errorf(procedure.Conflict, "user.elsewhere", "%s在%s也有岗位，账号要由市级的系统管理员修改。", u.Name, p.UnitName)
		}
	}
	return nil
}

// forAll refuses a district's administrator what all districts share, once the city has an administrator.
func (s *Server) forAll(ctx context.Context) error {
	if whoIs(ctx).District == "" {
		return nil
	}
	admins, err := s.Reader.Officers(ctx, s.today(), procedure.Admin)
	if err != nil {
		return err
	}
	units, err := s.unitsByCode(ctx)
	if err != nil {
		return err
	}
	for _, p := range admins {
		if districtOf(p.Unit, units) == "" && strings.HasPrefix(whoIs(ctx).Area, record.AreaOf(units[p.Unit])) {
			return procedure.Errorf(procedure.Forbidden, "admin.city", "工作日历、通知模板和登录规则是各区共用的，由%s的系统管理员修改。", p.UnitName)
		}
	}
	return nil
}

func (s *Server) createUser(ctx context.Context, in *rest.Body[NewUser]) (*rest.Reply[Person], error) {
	name, err := called(in.Body.Name)
	if err != nil {
		return nil, err
	}
	if err := CheckPassword(in.Body.ID, in.Body.Password); err != nil {
		return nil, err
	}
	hash, err := s.hashed(ctx, in.Body.Password)
	if err != nil {
		return nil, err
	}
	rules, err := s.signInRules(ctx)
	if err != nil {
		return nil, err
	}
	u := record.User{ID: in.Body.ID, Name: name, PasswordGiven: rules.Initial}
	return rest.Answer(person(u)), s.People.CreateUser(ctx, u, hash)
}

func (s *Server) changeUser(ctx context.Context, in *userChangeInput) (*rest.Reply[Person], error) {
	u, err := s.governed(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	if err := s.wholly(ctx, u); err != nil {
		return nil, err
	}
	if in.Body.Disabled != nil && *in.Body.Disabled && u.ID == whoIs(ctx).User.ID {
		return nil, rest.Invalid("user.self", "不能停用自己的账号。")
	}
	if in.Body.Name != nil {
		name, err := called(*in.Body.Name)
		if err != nil {
			return nil, err
		}
		in.Body.Name = &name
	}
	defer s.staffChanged(ctx)
	change := record.UserChange{Name: in.Body.Name, Disabled: in.Body.Disabled}
	if in.Body.Password != nil {
		if err := CheckPassword(u.ID, *in.Body.Password); err != nil {
			return nil, err
		}
		if err := s.proven(ctx); err != nil {
			return nil, err
		}
		hash, err := s.hashed(ctx, *in.Body.Password)
		if err != nil {
			return nil, err
		}
		post, err := s.watchedPost(ctx, u)
		if err != nil {
			return nil, err
		}
		if post != nil {
			if in.Body.Name != nil || in.Body.Disabled != nil {
				return nil, rest.Invalid("user.watched", "%s是%s，重置密码要另一岗位的人复核。请单独提出，不和姓名、停用一起改。", u.Name, post.RoleName)
			}
			v := person(u)
			v.Waits = true
			return rest.Answer(v), s.proposeAccount(ctx, "重置密码", u, *post, record.Watched{Password: hash})
		}
		change.PasswordHash, change.Given = &hash, true
	}
	if err := s.People.ChangeUser(ctx, u.ID, change); err != nil {
		return nil, err
	}
	u, _, err = s.Reader.UserByLogin(ctx, u.ID)
	return rest.Answer(person(u)), err
}

func (s *Server) createPost(ctx context.Context, in *rest.Body[NewPost]) (*rest.Reply[record.Post], error) {
	if !slices.Contains(procedure.Roles(), in.Body.Role) {
		return nil, rest.Invalid("post.role", "没有「%s」这种岗位。", in.Body.Role)
	}
	if in.Body.To != "" && in.Body.To < in.Body.From {
		return nil, rest.Invalid("post.term", "任期的结束日期早于开始日期。")
	}
	if _, err := s.governed(ctx, in.Body.User); err != nil {
		return nil, err
	}
	unit, err := s.governedUnit(ctx, in.Body.Unit)
	if err != nil {
		return nil, err
	}
	if err := inUse(unit); err != nil {
		return nil, err
	}
	if err := s.provenForPost(ctx, in.Body.Role); err != nil {
		return nil, err
	}
	defer s.staffChanged(ctx)
	p := record.Post{
		ID: rest.NewID(), User: in.Body.User, Unit: unit.Code, UnitName: unit.Name, Role: in.Body.Role, RoleName: in.Body.Role.Title(),
		From: in.Body.From, To: in.Body.To,
	}
	if waits, err := s.needsSecond(ctx, p); err != nil || waits {
		if err == nil {
			err = s.proposePost(ctx, &p)
		}
		return rest.Answer(p), err
	}
	return rest.Answer(p), s.People.SavePost(ctx, p)
}

func (s *Server) endPost(ctx context.Context, in *rest.IDPath) (*rest.Done, error) {
	p, err := s.Reader.Post(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	if _, err := s.governedUnit(ctx, p.Unit); err != nil {
		return nil, procedure.Errorf(procedure.NotFound, "post.not_found", "没有这个岗位，或者它不归您管。")
	}
	if err := s.provenForPost(ctx, p.Role); err != nil {
		return nil, err
	}
	defer s.staffChanged(ctx)
	yesterday := calendar.DateOf(s.now()).AddDays(-1)
	return &rest.Done{}, s.People.EndPost(ctx, in.ID, yesterday.String())
}
