package connections

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// Limits of a district's connections. They are product defaults [D].
const (
	maxConnections = 50
	maxName        = 20
)

func (s *Service) listConnections(ctx context.Context, _ *rest.None) (*rest.Reply[ConnectionList], error) {
	all, err := s.Store.Connections(ctx, access.From(ctx).District)
	if err != nil {
		return nil, err
	}

	out := ConnectionList{Items: []ConnectionView{}}
	if out.Accounts, err = s.answeringAccounts(ctx); err != nil {
		return nil, err
	}

	inUse, err := s.definitionsInUse(ctx)
	for _, c := range all {
		out.Items = append(out.Items, ConnectionView{
			ID:       c.ID,
			Revision: c.Revision,
			Name:     c.Name,
			URL:      c.URL,
			HasToken: c.Token != "",
			Account:  c.Account,
			Disabled: c.Disabled,
			UsedBy:   procedureNamesUsing(inUse, c.Name),
			Problem:  s.describeProblem(c, out.Accounts),
		})
	}

	return rest.Answer(out), err
}

// describeProblem returns why a saved connection no longer works because of a change elsewhere, or "".
func (s *Service) describeProblem(c record.Connection, accounts []ConnectionAccount) string {
	switch refused := s.Caller.Check(c.URL); {
	case c.Lost:
		return "地址和密钥已无法解密，请重新填写。"
	case c.URL != "" && refused != nil:
		return fmt.Sprintf("接收地址无法使用：%s。", refused)
	case c.Account != "" && !hasAccount(accounts, c.Account):
		return "答复账号已停用或无权办理待办，相关环节将改由跟进岗位办理。"
	}
	return ""
}

func hasAccount(accounts []ConnectionAccount, code string) bool {
	return slices.ContainsFunc(accounts, func(a ConnectionAccount) bool { return a.Code == code })
}

// answeringAccounts returns the service accounts of the caller's district that may answer tasks.
func (s *Service) answeringAccounts(ctx context.Context) ([]ConnectionAccount, error) {
	all, err := s.Store.ServiceAccounts(ctx, "")
	usable := []ConnectionAccount{}
	for _, a := range all {
		if a.District == access.From(ctx).District && !a.Disabled && a.Has(record.ScopeAnswer) {
			usable = append(usable, ConnectionAccount{a.Code, a.Name})
		}
	}
	return usable, err
}

// definitionsInUse returns the definition versions of the caller's district that take new cases or have running ones.
func (s *Service) definitionsInUse(ctx context.Context) (inUse []flow.Definition, err error) {
	all, err := s.Store.Definitions(ctx, access.From(ctx).District)
	if err != nil {
		return nil, err
	}

	for _, d := range all {
		versions, err := s.Store.DefinitionVersions(ctx, d.Kind)
		if err != nil {
			return nil, err
		}
		for _, v := range versions {
			if v.Running == 0 && (v.Version != d.Version || d.Retired) {
				continue
			}
			var text flow.Definition
			if err := json.Unmarshal(v.Text, &text); err != nil {
				return nil, fmt.Errorf("version %d of %s: %w", v.Version, d.Kind, err)
			}
			inUse = append(inUse, text)
		}
	}

	return inUse, nil
}

func procedureNamesUsing(inUse []flow.Definition, connection string) []string {
	names := []string{}
	for _, d := range inUse {
		if d.UsesConnection(connection) && !slices.Contains(names, d.Name) {
			names = append(names, d.Name)
		}
	}
	return names
}

// find returns a connection of the caller's district.
func (s *Service) find(ctx context.Context, id string) (record.Connection, error) {
	all, err := s.Store.Connections(ctx, access.From(ctx).District)
	if err != nil {
		return record.Connection{}, err
	}
	i := slices.IndexFunc(all, func(c record.Connection) bool { return c.ID == id })
	if i < 0 {
		return record.Connection{}, procedure.ErrNotFound
	}
	return all[i], nil
}

func (s *Service) createConnection(
	ctx context.Context, in *rest.Body[NewConnection],
) (*rest.Reply[SavedConnection], error) {
	c := record.Connection{
		ID:       rand.Text(),
		District: access.From(ctx).District,
		Name:     strings.Join(strings.Fields(in.Body.Name), " "),
	}

	all, err := s.Store.Connections(ctx, c.District)
	switch {
	case err != nil:
		return nil, err
	case c.District == "":
		return nil, procedure.Conflictf("connection.district", "外部系统由各区自行登记，请使用区级系统管理岗位。")
	case c.Name == "" || utf8.RuneCountInString(c.Name) > maxName ||
		strings.ContainsFunc(c.Name, func(r rune) bool { return !unicode.IsGraphic(r) }):
		return nil, procedure.Invalidf("connection.name", "请填写名称，最多 %d 字。", maxName)
	case slices.ContainsFunc(all, func(o record.Connection) bool { return strings.EqualFold(o.Name, c.Name) }):
		return nil, procedure.Conflictf("connection.twice", "「%s」已登记，请更换名称或修改原登记信息。", c.Name)
	case len(all) >= maxConnections:
		return nil, procedure.Conflictf("connection.many", "每个区最多登记 %d 个外部系统，请先删除不再使用的系统。",
			maxConnections)
	}

	return s.applyChange(ctx, c, ConnectionChange{ConnectionSettings: in.Body.ConnectionSettings}, "登记外部系统")
}

// changeConnection replaces the settings of a connection. It refuses if they have changed since the client read them.
func (s *Service) changeConnection(
	ctx context.Context, in *rest.IDBody[ConnectionChange],
) (*rest.Reply[SavedConnection], error) {
	c, err := s.find(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	if c.Revision != in.Body.Revision {
		return nil, record.ErrConnectionChanged()
	}
	return s.applyChange(ctx, c, in.Body, "修改外部系统")
}

// applyChange validates and stores a connection's settings; what titles the audit entry. The reply has the signing
// secret only if new.
func (s *Service) applyChange(
	ctx context.Context, old record.Connection, change ConnectionChange, what string,
) (*rest.Reply[SavedConnection], error) {
	c, err := s.changedConnection(ctx, old, change)
	if err != nil {
		return nil, err
	}
	saved := SavedConnection{ID: c.ID, Revision: c.Revision + 1}
	if c.Secret != old.Secret {
		saved.Secret = c.Secret
	}
	return rest.Answer(saved), s.Store.SaveConnection(ctx, c, auditEntry(what, old, c))
}

// deleteConnection deletes a connection. It refuses one that a definition in force or a running case uses.
func (s *Service) deleteConnection(ctx context.Context, in *rest.IDPath) (*rest.Done, error) {
	c, err := s.find(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	inUse, err := s.definitionsInUse(ctx)
	if err != nil {
		return nil, err
	}
	if names := procedureNamesUsing(inUse, c.Name); len(names) > 0 {
		return nil, procedure.Conflictf("connection.used",
			"「%s」或其在办件仍在使用「%s」，无法删除。如需停止发送，可将其停用。",
			strings.Join(names, "」「"), c.Name)
	}
	return &rest.Done{}, s.Store.DeleteConnection(ctx, c, auditEntry("删除外部系统", c, c))
}

// sendTestMessage sends a test message to a connection's URL. A failed call is reported in the reply, not as an error.
func (s *Service) sendTestMessage(ctx context.Context, in *rest.IDPath) (*rest.Reply[ConnectionTrial], error) {
	c, err := s.find(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	err = s.Caller.Try(ctx, c, rand.Text())
	if f, failed := errors.AsType[*record.CallFailure](err); failed {
		return rest.Answer(ConnectionTrial{Reason: f.Reason}), nil
	}
	return rest.Answer(ConnectionTrial{Arrived: true}), err
}
