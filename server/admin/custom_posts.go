package admin

import (
	"cmp"
	"context"
	"crypto/rand"
	"path"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/staff"
	"gongzhi/rules/identity"
	"gongzhi/server/rest"
)

// PostTypes are the posts to which an administrator can appoint.
type PostTypes struct {
	BuiltIn []BuiltInPost    `json:"built_in"`
	Custom  []CustomPostView `json:"custom"`
}

// BuiltInPost describes a built-in role.
type BuiltInPost struct {
	Role      procedure.Role  `json:"role"`
	Name      string          `json:"name"`
	Does      string          `json:"does"`
	Level     procedure.Level `json:"level,omitempty" enum:"street,community" doc:"the level of the post; procedures look for it only in units of this level"`
	Where     string          `json:"where" doc:"the unit in which the post belongs, in words"`
	Separated bool            `json:"separated,omitempty" doc:"whether the post is one of the three officers: no custom post can carry it"`
}

// CustomPostView is a custom post with the number of its appointments.
type CustomPostView struct {
	record.CustomPost
	OwnerName string `json:"owner_name"`
	Holders   int    `json:"holders" doc:"the number of people who hold the post today"`
	MayChange bool   `json:"may_change"`

	ProposedLevels []procedure.Level `json:"proposed_levels,omitempty" enum:"community,street,department" doc:"the levels at which a post without a level is held; each but the first would become a new post"`
}

// CustomPostInput is the body that creates or changes a custom post.
type CustomPostInput struct {
	Title   string           `json:"title" maxLength:"80"`
	Duties  []procedure.Role `json:"duties" maxItems:"40" required:"false"`
	Level   procedure.Level  `json:"level,omitempty" enum:"community,street,department" doc:"the level of the units that have the post; with a level, definitions can use the post; once set, it stays"`
	Version int64            `json:"version,omitempty" doc:"the version that was read, for a change"`
}

// customPosts returns the custom posts that can be held in the administrator's area.
func (s *Service) customPosts(ctx context.Context) ([]CustomPostView, error) {
	all, err := s.Reader.CustomPosts(ctx)
	if err != nil {
		return nil, err
	}
	units := access.From(ctx).Units()
	area, views := access.From(ctx).Area, []CustomPostView{}
	for _, c := range all {
		owner := units[c.Owner]
		if own := access.InArea(owner, area); own || (owner.Path != "" && strings.HasPrefix(area, owner.Path)) {
			views = append(views, CustomPostView{CustomPost: c, OwnerName: owner.Name, MayChange: own})
		}
	}
	return views, nil
}

// findCustomPost returns a custom post that can be held in the administrator's area. Any other is
// reported as not found.
func (s *Service) findCustomPost(ctx context.Context, id string) (CustomPostView, error) {
	all, err := s.customPosts(ctx)
	if err != nil {
		return CustomPostView{}, err
	}
	i := slices.IndexFunc(all, func(c CustomPostView) bool { return c.ID == id })
	if i < 0 {
		return CustomPostView{}, procedure.Errorf(procedure.NotFound, "custom_post.not_found",
			"该自设岗位不存在或不在您的管理范围内。")
	}
	return all[i], nil
}

// findChangeableCustomPost returns a custom post, and refuses one that a unit above the administrator's area owns.
func (s *Service) findChangeableCustomPost(ctx context.Context, id string) (record.CustomPost, error) {
	c, err := s.findCustomPost(ctx, id)
	if err == nil && !c.MayChange {
		err = procedure.Errorf(procedure.Forbidden, "admin.city", "「%s」是%s设立的岗位，须由该单位的系统管理员修改。",
			c.Title, c.OwnerName)
	}
	return c.CustomPost, err
}

// listPostTypes lists the built-in roles, and the custom posts with the number of their holders.
func (s *Service) listPostTypes(ctx context.Context, _ *rest.None) (*rest.Reply[PostTypes], error) {
	custom, err := s.customPosts(ctx)
	if err != nil {
		return nil, err
	}

	held, err := s.Reader.Officers(ctx, s.Clock.Today(),
		append(procedure.GrantableRoles(), procedure.Member, procedure.AnyOwnRole)...)
	for i, c := range custom {
		people := map[string]bool{}
		for _, p := range held {
			if p.Custom == c.ID {
				people[p.User] = true
			}
		}
		custom[i].Holders = len(people)
	}

	if err != nil {
		return nil, err
	}
	if _, err = s.proposeLevels(ctx, custom); err != nil {
		return nil, err
	}

	v := PostTypes{Custom: custom}
	for _, role := range procedure.GrantableRoles() {
		b := BuiltInPost{Role: role, Name: role.Title(), Separated: slices.Contains(procedure.SeparatedRoles(), role)}
		b.Where, b.Does = staff.Describe(role)
		if role.Level() != procedure.Department {
			b.Level = role.Level()
		}
		v.BuiltIn = append(v.BuiltIn, b)
	}

	return rest.Answer(v), nil
}

// validateCustomPost returns c normalised, and generates its Role if it has a level but no role yet. It refuses an
// invalid post. It also refuses a title that another custom post has, if that post has the same owner or is owned by a
// unit above the administrator's area.
func (s *Service) validateCustomPost(ctx context.Context, c record.CustomPost) (record.CustomPost, error) {
	c, invalid := staff.CheckCustomPost(c)
	if invalid != nil {
		return c, invalid
	}

	others, err := s.customPosts(ctx)
	var taken []procedure.Role
	for _, o := range others {
		taken = append(taken, o.Role)
		if o.ID != c.ID && identity.SameName(o.Title, c.Title) && (o.Owner == c.Owner || !o.MayChange) {
			return c, procedure.Conflictf("custom_post.exists", "岗位「%s」已存在，请更换名称或修改原岗位。",
				o.Title)
		}
	}

	if c.Level != "" && c.Role == "" {
		c.Role = procedure.OwnRole(c.Level, c.Title, taken)
	}
	return c, err
}

func (s *Service) createCustomPost(
	ctx context.Context, in *rest.Body[CustomPostInput],
) (*rest.Reply[record.CustomPost], error) {
	c, err := s.validateCustomPost(ctx, record.CustomPost{
		ID:      rand.Text(),
		Owner:   path.Base(access.From(ctx).Area),
		Title:   in.Body.Title,
		Duties:  in.Body.Duties,
		Level:   in.Body.Level,
		Version: 1,
	})
	if err != nil {
		return nil, err
	}
	return rest.Answer(c), s.People.ApplyStaffing(ctx, record.Staffing{Custom: []record.CustomPost{c}})
}

// changeCustomPost updates a custom post for all holders. It refuses to alter a level once set, and a level or a duty
// that needs a second person.
func (s *Service) changeCustomPost(
	ctx context.Context, in *rest.IDBody[CustomPostInput],
) (*rest.Reply[record.CustomPost], error) {
	c, err := s.findChangeableCustomPost(ctx, in.ID)
	if err != nil {
		return nil, err
	}

	old := c
	c.Level = cmp.Or(in.Body.Level, old.Level)
	if old.Level != "" && c.Level != old.Level {
		return nil, procedure.Conflictf("custom_post.level",
			"「%s」是%s的岗位，事项按该层级确定办理人，层级不可修改。其他层级请另设岗位。", old.Title, old.Level.Title())
	}

	if c.Level != old.Level {
		if err := s.requireMaySetLevel(ctx, old); err != nil {
			return nil, err
		}
	}

	c.Title = in.Body.Title
	c.Duties = in.Body.Duties
	c.Version = in.Body.Version
	if c, err = s.validateCustomPost(ctx, c); err != nil {
		return nil, err
	}
	if err := s.requireUnguardedDuties(ctx, old, c.Duties); err != nil {
		return nil, err
	}
	defer s.Cases.Reseater().StaffChanged(ctx)

	err = s.People.ChangeCustomPost(ctx, c, s.Clock.Today())
	c.Version++
	return rest.Answer(c), err
}

// deleteCustomPost deletes a custom post and ends its appointments. It refuses if ending one would
// need a second person.
func (s *Service) deleteCustomPost(ctx context.Context, in *rest.IDPath) (*rest.Done, error) {
	c, err := s.findChangeableCustomPost(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	if err := s.requireUnguardedDuties(ctx, c, nil); err != nil {
		return nil, err
	}
	defer s.Cases.Reseater().StaffChanged(ctx)
	return &rest.Done{}, s.People.DeleteCustomPost(ctx, in.ID, calendar.DateOf(s.Clock.Now()))
}

// customPostRows returns one unsaved post for each duty of the custom post id, with the user and term of p. It refuses
// if the custom post cannot be held in unit, or if the user holds it there in an overlapping term.
func (s *Service) customPostRows(
	ctx context.Context, id string, unit record.Unit, p record.Post,
) ([]record.Post, error) {
	c, err := s.findCustomPost(ctx, id)
	if err != nil {
		return nil, err
	}
	if !c.AppliesTo(unit) {
		return nil, procedure.Invalidf("custom_post.elsewhere",
			"「%s」是%s设立的岗位，无法在%s任职。请在「岗位设置」中另设岗位。", c.Title, c.OwnerName, unit.Name)
	}

	rows := c.Appoint(p)
	for i := range rows {
		rows[i].ID = rand.Text()
	}
	return rows, nil
}
