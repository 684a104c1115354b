package admin

import (
	"context"
	"maps"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// This file manages users' contact details. A "workplace account" is a user's ID in WeCom (企业微信) or DingTalk
// (钉钉). It lets its owner sign in without a password, so setting one follows the rules of a password reset.

// UserContact holds the phone, mail address and workplace account of a user.
type UserContact struct {
	record.Contact
	Waits bool `json:"waits,omitempty" doc:"whether the workplace account changes once a second person has confirmed it"`
}

// ContactInput is a partial update of a contact. An empty text removes the value.
type ContactInput struct {
	Phone       *string `json:"phone,omitempty" maxLength:"40"`
	Mail        *string `json:"mail,omitempty" maxLength:"254"`
	Workplace   *string `json:"workplace,omitempty" maxLength:"80"`
	OfficePhone *string `json:"office_phone,omitempty" maxLength:"40"`
}

const ownWorkplaceRefusal = "不得修改您本人的企业微信或钉钉账号，请另一位系统管理员填写，或请运维人员使用 gongzhi staff import 导入"

// parse validates the input and returns it in its stored form.
func (in ContactInput) parse() (c record.ContactChange, _ error) {
	for _, f := range []struct {
		typed   *string
		into    **string
		read    func(string) (string, bool)
		code    string
		refusal string
	}{
		{
			typed:   in.Phone,
			into:    &c.Phone,
			read:    parseOneMobile,
			code:    "contact.phone",
			refusal: "请填写 11 位手机号，座机无法接收短信。",
		},
		{
			typed:   in.Mail,
			into:    &c.Mail,
			read:    record.ParseMail,
			code:    "contact.mail",
			refusal: "请填写一个邮箱地址，格式如 name@example.cn。",
		},
		{
			typed:   in.Workplace,
			into:    &c.Workplace,
			read:    record.ParseWorkplace,
			code:    "contact.workplace",
			refusal: "企业微信或钉钉账号" + record.WorkplaceRule + "。",
		},
		{
			typed:   in.OfficePhone,
			into:    &c.OfficePhone,
			read:    record.ParseOfficePhone,
			code:    "contact.office_phone",
			refusal: record.OfficePhoneRule + "。",
		},
	} {
		if f.typed == nil {
			continue
		}
		value, ok := f.read(*f.typed)
		if !ok && strings.TrimSpace(*f.typed) != "" {
			return c, procedure.Invalidf(f.code, "%s", f.refusal)
		}
		*f.into = &value
	}
	return c, nil
}

func parseOneMobile(text string) (string, bool) {
	if numbers := record.Mobiles(text); len(numbers) == 1 {
		return numbers[0], true
	}
	return "", false
}

func (s *Service) getUserContact(ctx context.Context, in *rest.IDPath) (*rest.Reply[UserContact], error) {
	u, err := s.findUserInArea(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	all, err := s.Reader.Contacts(ctx, u.ID)
	return rest.Answer(UserContact{Contact: all[u.ID]}), err
}

// changeContact updates a user's phone, mail address and workplace account. Changing the workplace account requires
// re-authentication, and is only proposed if it needs a second person. Replacing or removing a workplace account ends
// the user's sessions.
func (s *Service) changeContact(ctx context.Context, in *rest.IDBody[ContactInput]) (*rest.Reply[UserContact], error) {
	u, err := s.findChangeableUser(ctx, in.ID)
	if err != nil {
		return nil, err
	}

	change, err := in.Body.parse()
	if err != nil {
		return nil, err
	}
	all, err := s.Reader.Contacts(ctx, u.ID)
	if err != nil {
		return nil, err
	}

	var post *record.Post
	account, old := change.Workplace, all[u.ID].Workplace
	if account != nil && strings.EqualFold(*account, old) {
		change.Workplace = nil
	} else if account != nil {
		if post, err = s.checkWorkplace(ctx, u, *account); err != nil {
			return nil, err
		}
	}

	if post != nil {
		if err := s.proposeWorkplace(ctx, u, *post, *account); err != nil {
			return nil, err
		}
		change.Workplace = nil
	}

	if err := s.People.ChangeContact(ctx, u.ID, change); err != nil {
		return nil, err
	}
	if change.Workplace != nil && old != "" {
		if err := s.Auth.EndAllSessions(ctx, u.ID); err != nil {
			return nil, err
		}
	}

	all, err = s.Reader.Contacts(ctx, u.ID)
	return rest.Answer(UserContact{all[u.ID], post != nil}), err
}

// checkWorkplace refuses a new workplace account for u that is taken or not allowed, and requires re-authentication. It
// returns the post that makes the change need a second person, or nil.
func (s *Service) checkWorkplace(ctx context.Context, u record.User, account string) (*record.Post, error) {
	other, err := s.Reader.WorkplaceUser(ctx, account)
	if err != nil {
		return nil, err
	}

	if other != "" {
		if holder, err := s.findUserInArea(ctx, other); err == nil {
			return nil, procedure.Conflictf("workplace.taken", "%s 已用于%s的账号 %s，请先在该账号中清除。",
				account, holder.Name, holder.ID)
		}
		return nil, procedure.Conflictf("workplace.taken", "%s 已用于您管理范围以外的账号。", account)
	}

	post, allowed, err := s.findWorkplaceApprovalPost(ctx, u)
	switch {
	case err != nil:
		return nil, err
	case !allowed:
		return nil, procedure.Conflictf("workplace.own", ownWorkplaceRefusal+"。")
	}

	return post, s.Auth.RequireProof(ctx)
}

// findWorkplaceApprovalPost returns the protected post because of which a second person must confirm u's new workplace
// account, or nil. If u is the caller, it returns the active post; allowed is then false while the area lacks its three
// officers (三员) to confirm it.
func (s *Service) findWorkplaceApprovalPost(
	ctx context.Context, u record.User,
) (post *record.Post, allowed bool, err error) {
	if who := access.From(ctx); who.User.ID == u.ID {
		allowed, err = s.areDutiesSeparatedAt(ctx, who.Active.Unit)
		return &who.Active, allowed, err
	}
	post, err = s.findGuardedPost(ctx, u.Posts, protectedRoles)
	return post, true, err
}

// proposeWorkplace stores a proposal to set the workplace account of u, or to remove it if account is empty.
func (s *Service) proposeWorkplace(ctx context.Context, u record.User, post record.Post, account string) error {
	label := "清除企业微信或钉钉账号"
	if account != "" {
		label = "把企业微信或钉钉账号设为 " + account
	}
	return s.proposeAccountChange(ctx, label, u, post, record.Watched{Workplace: &account})
}

// StaffContact is what an import changes in the contact of one person.
type StaffContact struct {
	User   string         `json:"user"`
	Name   string         `json:"name"`
	Before record.Contact `json:"before"`
	After  record.Contact `json:"after" doc:"the contact details after the import; an empty value stays as it was"`
	Note   string         `json:"note,omitempty" doc:"the reason why the workplace account is not set at once"`

	post *record.Post // the post that makes the workplace account need a second person
}

// holdBackWorkplaces removes from the import change the workplace accounts that the administrator cannot set alone. It
// returns each imported contact beside its old value, for the report. users and old hold the stored accounts and
// contacts by login.
func (s *Service) holdBackWorkplaces(
	ctx context.Context, change *record.Staffing, users map[string]record.User, old map[string]record.Contact,
) ([]StaffContact, error) {
	var list []StaffContact
	for _, login := range slices.Sorted(maps.Keys(change.Contacts)) {
		c := change.Contacts[login]
		u, existing := users[login]
		if !existing {
			u = change.Users[slices.IndexFunc(change.Users, func(u record.User) bool { return u.ID == login })]
		}

		v := StaffContact{User: login, Name: u.Name, Before: old[login], After: c}
		if c.Workplace != "" {
			switch post, allowed, err := s.findWorkplaceApprovalPost(ctx, u); {
			case err != nil:
				return nil, err
			case !allowed:
				v.Note = ownWorkplaceRefusal
				v.After.Workplace = ""
				c.Workplace = ""
			case post != nil:
				v.Note = "企业微信或钉钉账号须经另一岗位的人员复核后生效"
				v.post = post
				c.Workplace = ""
			}
		}

		change.Contacts[login], list = c, append(list, v)
	}
	return list, nil
}

// setsWorkplaceOfExistingUser reports whether the import sets or proposes a workplace account for a user whom
// it does not create.
func (v StaffReport) setsWorkplaceOfExistingUser(change record.Staffing) bool {
	return slices.ContainsFunc(v.Contacts, func(c StaffContact) bool {
		return c.After.Workplace != "" &&
			!slices.ContainsFunc(change.Users, func(u record.User) bool { return u.ID == c.User })
	})
}

// settleWorkplaces proposes to a second person the workplace accounts that holdBackWorkplaces removed, and signs out
// the users whose workplace account was replaced. The import is already stored, so a failure is logged and written to
// the Note in list.
func (s *Service) settleWorkplaces(ctx context.Context, list []StaffContact) {
	for i, c := range list {
		var err error
		note := "企业微信或钉钉账号未提交复核，请重新导入"
		switch {
		case c.post != nil:
			err = s.proposeWorkplace(ctx, record.User{ID: c.User, Name: c.Name}, *c.post, c.After.Workplace)
		case c.After.Workplace != "" && c.Before.Workplace != "":
			err, note = s.Auth.EndAllSessions(ctx, c.User), "已修改，但此前登录的设备未退出"
		}
		if err != nil {
			s.Logger.ErrorContext(ctx, "an imported workplace account has not been settled", "error", err)
			list[i].Note = note
		}
	}
}
