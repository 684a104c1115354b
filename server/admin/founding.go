package admin

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/auth"
	"gongzhi/server/rest"
)

// FoundingState says whether the first administrator can still be created in the browser.
type FoundingState struct {
	Open     bool `json:"open" doc:"whether nobody has been appointed yet"`
	HasUnits bool `json:"has_units,omitempty" doc:"whether commands have made units: the administrator is appointed in the topmost"`
	Insecure bool `json:"insecure,omitempty" doc:"whether nobody can sign in over this connection"`
}

// FoundingInput is the body that creates the first administrator and the district.
type FoundingInput struct {
	Secret   string       `json:"secret" maxLength:"100" doc:"the text that follows # in the address that the program prints at its start"`
	District *NewDistrict `json:"district,omitempty" doc:"the district to create; ignored if there are units"`
	User     NewUser      `json:"user"`
}

// NewDistrict names the unit at the top of a new installation.
type NewDistrict struct {
	Code string `json:"code" minLength:"1" maxLength:"8" pattern:"^[A-Za-z0-9]+$" doc:"the code of the district, with which case numbers begin"`
	Name string `json:"name" minLength:"1" maxLength:"80" doc:"the name of the district; a street, town or township is used on its own, without a district"`
}

// level returns the level that the name implies.
func (d NewDistrict) level() procedure.Level {
	hasSuffix := func(suffix string) bool { return strings.HasSuffix(strings.TrimSpace(d.Name), suffix) }
	if slices.ContainsFunc([]string{"街道", "街道办", "街道办事处", "镇", "乡"}, hasSuffix) {
		return procedure.Street
	}
	return procedure.District
}

func (s *Service) getFounding(ctx context.Context, _ *rest.None) (*rest.Reply[FoundingState], error) {
	secret, err := s.People.FoundingSecret(ctx)
	if err != nil || secret == "" {
		return rest.Answer(FoundingState{}), err
	}
	units, err := s.Reader.Units(ctx)
	insecure := s.Auth.MayHaveSession(rest.RequestOf(ctx)) != nil
	return rest.Answer(FoundingState{Open: true, HasUnits: len(units) > 0, Insecure: insecure}), err
}

// found creates the first administrator for a caller who has the secret, and the district unless there are units. It
// starts no session.
func (s *Service) found(ctx context.Context, in *rest.Body[FoundingInput]) (*rest.Done, error) {
	if err := s.checkFoundingSecret(ctx, in.Body.Secret); err != nil {
		return nil, err
	}

	name, err := rest.RequireName(in.Body.User.Name)
	if err != nil {
		return nil, err
	}
	if err := auth.CheckPassword(in.Body.User.ID, in.Body.User.Password); err != nil {
		return nil, err
	}

	top, isNew, err := s.findOrPlaceTopUnit(ctx, in.Body.District)
	if err != nil {
		return nil, err
	}
	f := record.Founding{User: record.User{ID: in.Body.User.ID, Name: name}}

	f.Post = record.Post{
		ID:       rand.Text(),
		User:     f.User.ID,
		Unit:     top.Code,
		Role:     procedure.Admin,
		RoleName: procedure.Admin.Title(),
		From:     s.Clock.Today(),
	}

	if isNew {
		f.District, f.Setup = &top, newDistrictSetup()
	}
	if f.PasswordHash, err = s.Auth.Hash(ctx, in.Body.User.Password); err != nil {
		return nil, err
	}

	actor, _ := record.AuditActorOf(ctx)
	actor.By = procedure.Actor{User: f.User.ID, Name: name, Unit: top.Code, Role: procedure.Admin}
	actor.Post, actor.Area = f.Post.ID, top.Path
	defer s.Access.InvalidateCache()
	return &rest.Done{}, s.People.Found(record.WithAuditActor(ctx, actor), f)
}

// checkFoundingSecret refuses an installation that is in use, a connection over which nobody could sign in, and a wrong
// secret. Attempts are not limited: the secret has 128 random bits.
func (s *Service) checkFoundingSecret(ctx context.Context, given string) error {
	secret, err := s.People.FoundingSecret(ctx)
	if err != nil {
		return err
	}
	if secret == "" {
		return record.ErrFounded()
	}
	if err := s.Auth.MayHaveSession(rest.RequestOf(ctx)); err != nil {
		return err
	}
	if subtle.ConstantTimeCompare([]byte(strings.ToUpper(strings.TrimSpace(given))), []byte(secret)) != 1 {
		return procedure.Errorf(procedure.Forbidden, "founding.secret",
			"启用码不正确。请填写程序启动时显示的网址中 # 之后的部分。")
	}

	return nil
}

// findOrPlaceTopUnit returns the first unit in use that has no parent. Without one it returns district as a new
// unit, not yet stored.
func (s *Service) findOrPlaceTopUnit(
	ctx context.Context, district *NewDistrict,
) (top record.Unit, isNew bool, err error) {
	units, err := s.Reader.Units(ctx)
	if err != nil {
		return top, false, err
	}
	if i := slices.IndexFunc(units, func(u record.Unit) bool { return u.Parent == "" && !u.Disabled }); i >= 0 {
		return units[i], false, nil
	}
	if district == nil {
		return top, false, procedure.Invalidf("founding.district", "请填写本区的名称。")
	}

	top, err = Place(NewUnit{
		Code:  strings.ToUpper(district.Code),
		Name:  district.Name,
		Level: district.level(),
	}, record.TreeOf(units))
	return top, true, err
}
