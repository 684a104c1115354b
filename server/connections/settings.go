package connections

import (
	"context"
	"net/url"
	"strings"

	"gongzhi/internal/platform/webhook"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// changedConnection validates change and returns old with it applied. It creates a signing secret if needed or
// requested; an empty URL clears secret and token. An unchanged URL or account is not checked again, so that a broken
// connection can still be disabled.
func (s *Service) changedConnection(
	ctx context.Context, old record.Connection, change ConnectionChange,
) (record.Connection, error) {
	c := old
	c.URL = strings.TrimSpace(change.URL)
	c.Account = change.Account
	c.Disabled = change.Disabled
	if change.Token != nil {
		c.Token = bearerToken(*change.Token)
	}

	accounts, err := s.answeringAccounts(ctx)
	if err != nil {
		return c, err
	}
	if c.URL != "" && c.URL != old.URL {
		if err := s.checkAddress(c.URL); err != nil {
			return c, err
		}
	}

	switch {
	case c.URL == "" && c.Account == "":
		return c, procedure.Invalidf("connection.empty", "接收地址和答复账号须至少填写一项。")
	case c.Account != "" && c.Account != old.Account && !hasAccount(accounts, c.Account):
		return c, procedure.Invalidf("connection.account",
			"本区「系统对接 › 外部接入」中无此账号，或该账号已停用、无权办理待办。")
	case strings.ContainsFunc(c.Token, func(r rune) bool { return r <= ' ' || r > '~' }):
		return c, procedure.Invalidf("connection.token", "令牌仅可包含英文字母、数字和半角符号，不得含有空格。")
	case c.URL == "":
		c.Endpoint = record.Endpoint{}
	case c.Token != "" && change.Token == nil && origin(c.URL) != origin(old.URL):
		return c, procedure.Invalidf("connection.token",
			"主机已更换，原令牌不会发送至新主机。请重新填写令牌，或勾选「不再使用令牌」。")
	case c.Secret == "" || change.NewSecret:
		c.Secret = webhook.NewSecret()
	}

	return c, nil
}

// bearerToken returns a pasted token without surrounding spaces and without a leading "Bearer".
func bearerToken(typed string) string {
	if words := strings.Fields(typed); len(words) == 2 && strings.EqualFold(words[0], "Bearer") {
		return words[1]
	}
	return strings.TrimSpace(typed)
}

// checkAddress refuses a URL that is malformed, holds credentials or has a host that is not allowed.
func (s *Service) checkAddress(address string) error {
	u, err := url.Parse(address)
	switch {
	case err != nil || u.Host == "" || strings.ContainsAny(address, " \u3000#"):
		return procedure.Invalidf("connection.url",
			"接收地址须为完整的网址，如 https://12345.example.cn/orders，使用半角符号，不含空格和 #。")
	case u.User != nil:
		return procedure.Invalidf("connection.url", "接收地址不得包含用户名和密码。如对方要求凭据，请填入令牌。")
	}
	if err := s.Caller.Check(address); err != nil {
		return procedure.Invalidf("connection.url",
			"接收地址无法使用：%s。请运维人员将 %s 列入 GONGZHI_WEBHOOK_HOSTS。", err, origin(address))
	}
	return nil
}

// origin returns the scheme and host of an address, without the path and query, which may hold a secret.
func origin(address string) string {
	u, err := url.Parse(address)
	if err != nil || u.Host == "" {
		return ""
	}
	return u.Scheme + "://" + strings.ToLower(u.Host)
}

// auditEntry returns an audit entry with the differences between old and c, without secrets.
func auditEntry(what string, old, c record.Connection) record.AuditEntry {
	e := record.AuditEntry{Kind: record.AuditDefinition, What: what, Thing: c.ID, Name: c.Name}
	note := func(changed bool, name, before, after string) {
		if changed {
			e.Changes = append(e.Changes, record.AuditChange{Name: name, Before: before, After: after})
		}
	}
	secret := map[bool]string{true: "已更换", false: "已清除"}
	state := map[bool]string{true: "停用", false: "启用"}
	note(c.URL != old.URL, "接收地址（只记主机）", origin(old.URL), origin(c.URL))
	note(c.Secret != old.Secret, "签名密钥", "", secret[c.Secret != ""])
	note(c.Token != old.Token, "令牌", "", secret[c.Token != ""])
	note(c.Account != old.Account, "答复用的账号", old.Account, c.Account)
	note(c.Disabled != old.Disabled, "状态", state[old.Disabled], state[c.Disabled])
	return e
}
