package admin

import (
	"context"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// AccountChecks lists the accounts of an area that a person other than their holder may control (身份核实).
type AccountChecks struct {
	Accounts []AccountCheck `json:"accounts"`
	Days     int            `json:"days" doc:"the number of days after which an account leaves the list by itself, counted from when its holder has set a password"`
}

// AccountCheck is one account to verify with its holder.
type AccountCheck struct {
	User    string          `json:"user"`
	Name    string          `json:"name"`
	Posts   []string        `json:"posts" doc:"the account's posts, each as unit and title"`
	Changes []AccountChange `json:"changes"`
	WhyNot  string          `json:"why_not,omitempty" doc:"the reason why the session cannot verify the account now"`

	controls  []record.Control
	protected bool // it holds one of protectedRoles
}

// AccountChange is a creation or a reset that one person made alone.
type AccountChange struct {
	ID      string     `json:"id"`
	What    string     `json:"what"`
	By      string     `json:"by" doc:"the name of whoever made the change"`
	At      time.Time  `json:"at"`
	Claimed *time.Time `json:"claimed,omitempty" doc:"the time when the account next got a password of its own"`
}

// AccountVerification is the body that confirms that accounts are controlled by their holders.
type AccountVerification struct {
	Changes []string `json:"changes" minItems:"1" maxItems:"5000" doc:"the ids of all changes of the chosen accounts, as they were listed"`
	Reason  string   `json:"reason" minLength:"1" maxLength:"200" doc:"the way the holders were asked"`
}

// listAccountChecks lists the accounts that an officer has yet to verify with their holders.
func (s *Service) listAccountChecks(ctx context.Context, _ *rest.None) (*rest.Reply[AccountChecks], error) {
	accounts, err := s.listUnverifiedAccounts(ctx)
	return rest.Answer(AccountChecks{Accounts: accounts, Days: record.ControlDays}), err
}

// listUnverifiedAccounts returns, by login, the accounts of the session's area that one person created or reset alone,
// and so may still control. It sets WhyNot on those that the session may not verify.
func (s *Service) listUnverifiedAccounts(ctx context.Context) ([]AccountCheck, error) {
	who, accounts := access.From(ctx), []AccountCheck{}
	open, err := s.Reader.OpenControls(ctx, s.Clock.Now())
	if err != nil || len(open) == 0 {
		return accounts, err
	}

	byUser := map[string][]record.Control{}
	for _, c := range open {
		if !access.IsTrusted(c, who.Area) {
			byUser[c.User] = append(byUser[c.User], c)
		}
	}

	users, err := s.Reader.Users(ctx, record.UserFilter{Area: who.Area, Day: s.Clock.Today(), InUse: true})
	if err != nil {
		return nil, err
	}

	for _, u := range users {
		a := AccountCheck{User: u.ID, Name: u.Name, Posts: []string{}, controls: byUser[u.ID]}
		if len(a.controls) == 0 {
			continue
		}

		for _, p := range u.Posts {
			if p.Ended(s.Clock.Today()) {
				continue
			}
			a.protected = a.protected || slices.Contains(protectedRoles, p.Role)
			if title := p.UnitName + "·" + p.Title(); !slices.Contains(a.Posts, title) {
				a.Posts = append(a.Posts, title)
			}
		}

		for _, c := range a.controls {
			change := AccountChange{ID: c.ID, What: c.Kind.Title(), By: c.ByName, At: c.At}
			if !c.Claimed.IsZero() {
				change.Claimed = &c.Claimed
			}
			a.Changes = append(a.Changes, change)
		}

		accounts = append(accounts, a)
	}

	return accounts, s.setWhyNotVerifiable(ctx, accounts)
}

// setWhyNotVerifiable sets WhyNot on each account that the session may not verify: the verifier is the holder, made a
// change, or is not independent of the user who did (see access.Controllers), or the holder has not set a password yet.
func (s *Service) setWhyNotVerifiable(ctx context.Context, accounts []AccountCheck) error {
	who := access.From(ctx)
	verifier, err := s.Access.ControllersOf(ctx, who.Area, record.Act{User: who.User.ID})
	if err != nil {
		return err
	}

	makers := map[record.Act]access.Controllers{} // an import is one act for all its accounts
	for i, a := range accounts {
		why := ""
		for _, c := range a.controls {
			act := record.Act{User: c.By, At: c.At}
			if makers[act] == nil {
				if makers[act], err = s.Access.ControllersOf(ctx, who.Area, act); err != nil {
					return err
				}
			}
			switch _, one := verifier.SharedWith(makers[act]); {
			case a.User == who.User.ID:
				why = "您本人的账号须由他人核实。"
			case c.By == who.User.ID:
				why = "该账号由您新建或变更，须由他人核实。"
			case one:
				why = "尚未确认您与操作人" + c.ByName + "的账号由不同人员使用，该账号须由他人核实。"
			case c.Claimed.IsZero() && why == "":
				why = "该用户尚未修改密码。"
			}
		}
		accounts[i].WhyNot = why
	}

	return nil
}

// verifyAccounts records, after re-authentication, that the chosen accounts are controlled by their holders. The body
// names the changes that the officer saw, so that a later reset is not verified with them.
func (s *Service) verifyAccounts(ctx context.Context, in *rest.Body[AccountVerification]) (*rest.Done, error) {
	reason := strings.TrimSpace(in.Body.Reason)
	if reason == "" {
		return nil, procedure.Invalidf("reason.required", "请填写身份核实方式。")
	}

	accounts, err := s.listUnverifiedAccounts(ctx)
	if err != nil {
		return nil, err
	}

	chosen := slicex.Index(in.Body.Changes, func(id string) (string, bool) { return id, true })
	var controls []record.Control
	for _, a := range accounts {
		switch {
		case !slices.ContainsFunc(a.controls, func(c record.Control) bool { return chosen[c.ID] }):
		case slices.ContainsFunc(a.controls, func(c record.Control) bool { return !chosen[c.ID] }):
			return nil, procedure.Conflictf("account.moved", "%s的账号有新的变动。请刷新页面，重新向该用户核实。", a.Name)
		case a.WhyNot != "":
			return nil, procedure.Conflictf("account.unverifiable", "无法核实%s的账号：%s", a.Name, a.WhyNot)
		default:
			controls = append(controls, a.controls...)
		}
	}

	if len(controls) != len(chosen) {
		return nil, procedure.Conflictf("account.moved", "部分所选账号已核实或不在您的管理范围内，请刷新页面。")
	}
	if err := s.Auth.RequireProof(ctx); err != nil {
		return nil, err
	}

	return &rest.Done{}, s.People.ClearControls(ctx, controls, reason)
}
