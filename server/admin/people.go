package admin

import (
	"cmp"
	"context"
	"crypto/rand"
	"net/http"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/auth"
	"gongzhi/server/rest"
)

// listUnitPeople lists the enabled accounts that have a post in a unit, each with only those posts.
func (s *Service) listUnitPeople(ctx context.Context, in *UnitPath) (*rest.Reply[[]Person], error) {
	if _, err := s.Reader.Unit(ctx, in.Code); err != nil {
		return nil, err
	}
	users, err := s.Reader.Users(ctx, record.UserFilter{Unit: in.Code, InUse: true})
	people := []Person{}
	for _, u := range users {
		u.Posts = slices.DeleteFunc(slices.Clone(u.Posts), func(p record.Post) bool { return p.Unit != in.Code })
		if len(u.Posts) > 0 {
			people = append(people, personView(u))
		}
	}
	return rest.Answer(people), err
}

// findPeople searches for users who can be given a task.
func (s *Service) findPeople(ctx context.Context, in *peopleInput) (*rest.Reply[FoundPeople], error) {
	users, more, err := s.Reader.FindPeople(ctx, record.PeopleFilter{
		Text:   in.Text,
		Role:   in.Role,
		Levels: in.Levels,
		Day:    s.Clock.Today(),
		Near:   cmp.Or(in.Near, access.From(ctx).Active.Unit),
		Limit:  in.Limit,
	})
	return rest.Answer(FoundPeople{People: personViews(users), More: more}), err
}

// listUsers searches accounts. An administrator gets all accounts of the area, other users get the enabled accounts.
func (s *Service) listUsers(ctx context.Context, in *usersInput) (*rest.Reply[[]Person], error) {
	f := record.UserFilter{Text: in.Text, Unit: in.Unit, After: in.After, Limit: in.Limit}
	if who := access.From(ctx).Prefer(access.InRole(procedure.Admin)); who.Active.Role == procedure.Admin {
		f.Area, f.Day = who.Area, s.Clock.Today()
	} else {
		f.InUse = true
	}
	users, err := s.Reader.Users(ctx, f)
	return rest.Answer(personViews(users)), err
}

// findUserInArea returns an account in the administrator's area. Any other is reported as not found.
func (s *Service) findUserInArea(ctx context.Context, login string) (record.User, error) {
	users, err := s.Reader.Users(ctx, record.UserFilter{ID: login, Area: access.From(ctx).Area, Day: s.Clock.Today()})
	if err != nil {
		return record.User{}, err
	}
	if len(users) == 0 {
		return record.User{}, procedure.Errorf(procedure.NotFound, "user.not_found", "账号 %.40s 不存在或不在您的管理范围内。",
			login)
	}
	return users[0], nil
}

// findChangeableUser returns an account in the administrator's area. It refuses an account that also has a post outside
// the area, because the administrator could set its password and then act in that post.
func (s *Service) findChangeableUser(ctx context.Context, login string) (record.User, error) {
	who := access.From(ctx)
	u, err := s.findUserInArea(ctx, login)
	for _, p := range u.Posts {
		if !p.Ended(s.Clock.Today()) && !access.InArea(who.Units()[p.Unit], who.Area) {
			return u, procedure.Conflictf("user.elsewhere", "%s在%s也有岗位，账号须由市级系统管理员修改。",
				u.Title(), p.UnitName)
		}
	}
	return u, err
}

func (s *Service) createUser(ctx context.Context, in *rest.Body[NewUser]) (*rest.Reply[Person], error) {
	name, err := rest.RequireName(in.Body.Name)
	if err != nil {
		return nil, err
	}
	if err := auth.CheckPassword(in.Body.ID, in.Body.Password); err != nil {
		return nil, err
	}

	hash, err := s.Auth.Hash(ctx, in.Body.Password)
	if err != nil {
		return nil, err
	}
	rules, err := s.Auth.SignInRules(ctx)
	if err != nil {
		return nil, err
	}

	u := record.User{ID: in.Body.ID, Name: name, PasswordGiven: *rules.Initial}
	return rest.Answer(personView(u)), s.People.CreateUser(ctx, u, hash)
}

// changeUser renames, disables or enables an account, or resets its password, which requires re-authentication.
// It refuses to disable the caller. A change that needs a second person is only proposed, and cannot be
// combined with another change.
func (s *Service) changeUser(ctx context.Context, in *rest.IDBody[UserChange]) (*rest.Reply[Person], error) {
	user, err := s.findChangeableUser(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	if in.Body.Disabled != nil && *in.Body.Disabled && user.ID == access.From(ctx).User.ID {
		return nil, procedure.Invalidf("user.self", "不得停用您本人的账号。")
	}

	if in.Body.Name != nil {
		name, err := rest.RequireName(*in.Body.Name)
		if err != nil {
			return nil, err
		}
		in.Body.Name = &name
	}

	if in.Body.Disabled != nil && *in.Body.Disabled != user.Disabled {
		label, roles := "停用账号", overseers
		if user.Disabled { // enabling gives the posts back
			label, roles = "恢复使用账号", protectedRoles
		}
		switch post, err := s.findGuardedPost(ctx, user.Posts, roles); {
		case err != nil:
			return nil, err
		case post == nil:
		case in.Body.Name != nil || in.Body.Password != nil:
			return nil, procedure.Invalidf("user.watched",
				"%s是%s，%s须经另一岗位的人员复核。请单独提交，勿同时修改姓名、密码。", user.Title(), post.RoleName, label)
		default:
			v := personView(user)
			v.Waits = true
			return rest.Answer(v), s.proposeAccountChange(ctx, label, user, *post, record.Watched{
				Disable: !user.Disabled,
				Enable:  user.Disabled,
			})
		}
	}
	defer s.Cases.Reseater().StaffChanged(ctx)

	change := record.UserChange{Name: in.Body.Name, Disabled: in.Body.Disabled}
	if in.Body.Password != nil {
		if err := auth.CheckPassword(user.ID, *in.Body.Password); err != nil {
			return nil, err
		}
		if err := s.Auth.RequireProof(ctx); err != nil {
			return nil, err
		}

		hash, err := s.Auth.Hash(ctx, *in.Body.Password)
		if err != nil {
			return nil, err
		}
		post, err := s.findGuardedPost(ctx, user.Posts, protectedRoles)
		if err != nil {
			return nil, err
		}

		if post != nil {
			if in.Body.Name != nil || in.Body.Disabled != nil {
				return nil, procedure.Invalidf("user.watched",
					"%s是%s，重置密码须经另一岗位的人员复核。请单独提交，勿同时修改姓名或停用账号。",
					user.Title(), post.RoleName)
			}
			v := personView(user)
			v.Waits = true
			return rest.Answer(v), s.proposeAccountChange(ctx, "重置密码", user, *post, record.Watched{Password: hash})
		}

		change.PasswordHash, change.Given = &hash, true
	}

	if err := s.People.ChangeUser(ctx, user.ID, change); err != nil {
		return nil, err
	}
	user, _, err = s.Reader.UserByLogin(ctx, user.ID)
	return rest.Answer(personView(user)), err
}

// createPost appoints a user to a built-in or custom post, or proposes the appointment if it needs a second person.
// If the user holds the post on some of the days, it returns that term, extended to all of them.
func (s *Service) createPost(ctx context.Context, in *rest.Body[NewPost]) (*rest.Reply[record.Post], error) {
	if (in.Body.Role == "") == (in.Body.Custom == "") {
		return nil, procedure.Invalidf("post.role", "请选择一个内置岗位或自设岗位。")
	}
	if in.Body.Custom == "" && !slices.Contains(procedure.GrantableRoles(), in.Body.Role) {
		return nil, procedure.Invalidf("post.role", "未找到岗位「%s」。", in.Body.Role)
	}

	if in.Body.To == "9999-12-31" {
		in.Body.To = ""
	}
	if in.Body.To != "" && in.Body.To < in.Body.From {
		return nil, procedure.Invalidf("post.term", "任期的结束日期早于开始日期。")
	}
	if _, err := s.findUserInArea(ctx, in.Body.User); err != nil {
		return nil, err
	}

	unit, err := s.Access.GovernedUnit(ctx, in.Body.Unit)
	if err != nil {
		return nil, err
	}
	if err := access.RequireInUse(unit); err != nil {
		return nil, err
	}
	if err := s.Auth.RequireProofForPost(ctx, in.Body.Role); err != nil {
		return nil, err
	}
	defer s.Cases.Reseater().StaffChanged(ctx)

	p := record.Post{
		ID:       rand.Text(),
		User:     in.Body.User,
		Unit:     unit.Code,
		UnitName: unit.Name,
		Role:     in.Body.Role,
		RoleName: in.Body.Role.Title(),
		From:     in.Body.From,
		To:       in.Body.To,
	}

	rows := []record.Post{p}
	if in.Body.Custom != "" {
		if rows, err = s.customPostRows(ctx, in.Body.Custom, unit, p); err != nil {
			return nil, err
		}
	}

	waits, err := s.needsApproval(ctx, rows)
	switch {
	case err != nil:
		return nil, err
	case waits:
		err = s.proposePost(ctx, rows) // it marks rows[0] as waiting
		return rest.Answer(rows[0]), err
	case in.Body.Custom != "":
		err = s.People.ApplyStaffing(ctx, record.Staffing{Posts: rows})
	default:
		err = s.savePost(ctx, p, record.AreaOf(unit))
	}
	if err != nil {
		return nil, err
	}

	return rest.ReplyOf(s.Reader.Post(ctx, rows[0].ID))
}

// findGovernedPost returns a post in the administrator's area. Any other is reported as not found.
func (s *Service) findGovernedPost(ctx context.Context, id string) (record.Post, error) {
	p, err := s.Reader.Post(ctx, id)
	if err != nil {
		return p, err
	}
	if _, err := s.Access.GovernedUnit(ctx, p.Unit); err != nil {
		return p, procedure.Errorf(procedure.NotFound, "post.not_found", "该岗位不存在或不在您的管理范围内。")
	}
	return p, nil
}

// postEnded is an empty output: 204, or 202 if the end waits for a second person.
type postEnded struct{ Status int }

// endPost ends a post as of yesterday (204). If that needs a second person, it only stores a proposal (202).
func (s *Service) endPost(ctx context.Context, in *rest.IDPath) (*postEnded, error) {
	p, err := s.findGovernedPost(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	if err := s.Auth.RequireProofForPost(ctx, p.Role); err != nil {
		return nil, err
	}

	if p.User != "" {
		u, _, err := s.Reader.UserByLogin(ctx, p.User)
		if err != nil {
			return nil, err
		}
		if post, err := s.findGuardedPost(ctx, dutiesOf(p, u.Posts), overseers); err != nil {
			return nil, err
		} else if post != nil {
			return &postEnded{http.StatusAccepted},
				s.proposeAccountChange(ctx, "免去岗位", u, p, record.Watched{Ends: p.ID})
		}
	}
	defer s.Cases.Reseater().StaffChanged(ctx)

	yesterday := calendar.DateOf(s.Clock.Now()).AddDays(-1)
	return &postEnded{http.StatusNoContent}, s.People.EndPost(ctx, in.ID, yesterday.String())
}

func personView(u record.User) Person {
	posts := slices.Clone(u.Posts)
	for i, p := range posts {
		posts[i].Revision = rest.RevisionOf(p.Placement).Revision
	}
	return Person{User: u.ID, Name: u.Name, Disabled: u.Disabled, Posts: posts}
}

func personViews(users []record.User) []Person {
	views := make([]Person, len(users))
	for i, u := range users {
		views[i] = personView(u)
	}
	return views
}

// resetFactor removes the second factor of a user who has lost the phone, and ends all of that user's sessions. It
// requires re-authentication. For the holder of a protected post it only stores a proposal.
func (s *Service) resetFactor(ctx context.Context, in *rest.IDPath) (*rest.Reply[Person], error) {
	u, err := s.findChangeableUser(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	if err := s.Auth.RequireProof(ctx); err != nil {
		return nil, err
	}

	post, err := s.findGuardedPost(ctx, u.Posts, protectedRoles)
	if err != nil {
		return nil, err
	}

	v := personView(u)
	if post != nil {
		f, err := s.Auth.Logins.Factor(ctx, u.ID)
		if err != nil {
			return nil, err
		}
		if !f.On() {
			return nil, procedure.Errorf(procedure.NotFound, "factor.none", "%s未设置动态口令。", u.Title())
		}
		v.Waits = true
		return rest.Answer(v), s.proposeAccountChange(ctx, "清除动态口令", u, *post, record.Watched{Factor: true})
	}

	if err := s.Auth.Logins.DropFactor(ctx, u.ID); err != nil {
		return nil, err
	}
	return rest.Answer(v), s.Auth.EndAllSessions(ctx, u.ID)
}
