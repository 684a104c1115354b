package workplace

import (
	"cmp"
	"context"
	"html"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"gongzhi/internal/platform/outbound"
)

// weCom is the API client for an organisation's own app (自建应用) in the messenger WeCom (企业微信), or in a private
// deployment with the same API.
type weCom struct {
	*transport
	config Config
}

const (
	weComPerSecond = 100 // the limit is 10,000 a minute
	weComTitle     = 128 // characters
	weComText      = 512
	// weComRepeats is the longest period, in seconds, in which the vendor drops a repeated request.
	weComRepeats = 4 * 3600
)

var appDisabled = meaning{class: Setup, reason: "已停用该应用或禁止其调用接口", advice: "管理后台中应用的状态"}

var weComCodes = map[string]meaning{
	"-1": busy, "45009": busy, "45033": busy, "45036": busy,
	"40014": tokenEnded, "42001": tokenEnded,
	"40003": noMember, "46004": noMember, "60111": noMember, "60021": noMember, "81013": noMember,
	"40029": codeUsed, "42003": codeUsed,
	"40001": {class: Setup, reason: "提示应用密钥无效", advice: " GONGZHI_WORKPLACE_SECRET"},
	"40091": {class: Setup, reason: "提示应用密钥无效", advice: " GONGZHI_WORKPLACE_SECRET"},
	"40013": {class: Setup, reason: "提示企业 ID 无效", advice: " GONGZHI_WORKPLACE_CORP_ID"},
	"40056": wrongAgent, "301002": wrongAgent,
	"50003": appDisabled, "60031": appDisabled, "48006": appDisabled,
	"50001": {class: Setup, reason: "未信任本系统的域名", advice: "应用的可信域名，端口也须一致"},
	"48002": noPermission, "60011": noPermission, "60020": untrustedIP,
}

func newWeCom(c Config, proxy outbound.Proxy, now func() time.Time) *weCom {
	w := &weCom{newTransport(WeCom, weComPerSecond, proxy, now), c}
	w.issue = func(ctx context.Context) (string, int, error) {
		var got tokenResponse
		query := url.Values{"corpid": {c.CorpID}, "corpsecret": {c.Secret}}
		err := w.callWithErrcode(ctx, request{
			method: http.MethodGet,
			url:    c.API + "/cgi-bin/gettoken?" + query.Encode(),
		}, weComCodes, &got)
		if e, ok := err.(*Error); ok && e.code == "45009" { // here it is no passing rate limit
			e.Class, e.Advice = Setup, " GONGZHI_WORKPLACE_SECRET：密钥多次错误时，本机 IP 将被封禁一小时"
		}
		return got.Token, got.Seconds, err
	}
	return w
}

func (w *weCom) get(ctx context.Context, path string, query url.Values, answer any) error {
	return w.call(ctx, http.MethodGet, path, query, nil, answer)
}

// call sends a request to the 企业微信 API and decodes the response into answer. It adds the access token
// to query, in place.
func (w *weCom) call(ctx context.Context, method, path string, query url.Values, body, answer any) error {
	return w.withAccessToken(ctx, func(token string) error {
		query.Set("access_token", token)
		return w.callWithErrcode(ctx, request{
			method: method,
			url:    w.config.API + path + "?" + query.Encode(),
			body:   body,
		}, weComCodes, answer)
	})
}

// CheckAgent returns an error if the AgentId belongs to another app, or the app is disabled. It
// implements AgentChecker.
func (w *weCom) CheckAgent(ctx context.Context) error {
	var got struct{ Close int }
	err := w.get(ctx, "/cgi-bin/agent/get", url.Values{"agentid": {w.config.AgentID}}, &got)
	if e, ok := err.(*Error); ok && (weComCodes[e.code] == wrongAgent || weComCodes[e.code] == appDisabled) {
		return err
	}
	if got.Close == 1 {
		return &Error{Class: Setup, Reason: WeCom.Title() + appDisabled.reason, Advice: appDisabled.advice}
	}
	return nil // any other failure proves nothing: a private deployment may lack this call
}

func (*weCom) Vendor() Vendor { return WeCom }

// Limits returns how many messages one person can receive in a minute and in an hour.
func (*weCom) Limits() []Limit {
	return []Limit{{Most: 30, Within: time.Minute, Title: "分钟"}, {Most: 1000, Within: time.Hour, Title: "小时"}}
}

// Entry returns the OAuth URL that redirects to back with a code and state. The vendor checks the order
// of its parameters.
func (w *weCom) Entry(back, state string) Entry {
	return Entry{
		URL: w.config.Authorize + "?appid=" + url.QueryEscape(w.config.CorpID) + "&redirect_uri=" +
			url.QueryEscape(back) + "&response_type=code&scope=snsapi_base&state=" + url.QueryEscape(state) +
			"&agentid=" + w.config.AgentID + "#wechat_redirect",
	}
}

type weComMember struct {
	Account string `json:"userid"` // private deployments write UserId, which matches too
	Name    string `json:"name"`
	Title   string `json:"position"`
	Phone   string `json:"mobile"`
	Mail    string `json:"email"`
	BizMail string `json:"biz_mail"`
	Main    int64  `json:"main_department"`
	Status  int    `json:"status"`
}

// isClosed reports whether the member is disabled (2) or has left (5).
func (m weComMember) isClosed() bool { return m.Status == 2 || m.Status == 5 }

// Identify exchanges an authorisation code for the account of an active member. It also reads the member, because the
// vendor exchanges the code even for somebody outside the app's range.
func (w *weCom) Identify(ctx context.Context, code string) (string, error) {
	var who, member weComMember
	if err := w.get(ctx, w.config.UserPath, url.Values{"code": {code}}, &who); err != nil {
		return "", err
	}
	// an openid only, or CorpId/userid of a linked organisation
	if who.Account == "" || strings.Contains(who.Account, "/") {
		return "", &Error{Class: Outsider, Reason: "不是本单位企业微信的成员"}
	}
	err := w.get(ctx, "/cgi-bin/user/get", url.Values{"userid": {who.Account}}, &member)
	if e, ok := err.(*Error); (ok && e.code == "60011") || (err == nil && member.isClosed()) {
		return "", w.errNoMember()
	}
	return who.Account, err
}

// Send sends a text card to one account. The vendor's answer is final, so the receipt is empty.
func (w *weCom) Send(ctx context.Context, account string, c Card) (string, error) {
	if strings.Contains(account, "|") || strings.EqualFold(account, "@all") { // these address other people
		return "", w.errNoMember()
	}

	description := func(text string) string {
		return `<div class="normal">` + strings.ReplaceAll(html.EscapeString(text), "\n", "<br>") +
			`</div><div class="gray">` + html.EscapeString(c.Footer) + `</div>`
	}
	text := truncate(stripControls(c.Text), weComText, func(text string) int { return utf16Length(description(text)) })
	var got struct {
		Invalid    string `json:"invaliduser"`
		Unlicensed string `json:"unlicenseduser"`
	}

	err := w.call(ctx, http.MethodPost, "/cgi-bin/message/send", url.Values{}, object{
		"touser":                   account,
		"agentid":                  w.config.agentID(),
		"msgtype":                  "textcard",
		"enable_duplicate_check":   1,
		"duplicate_check_interval": weComRepeats,
		"textcard": object{
			"title":       truncate(singleLine(c.Title), weComTitle, utf16Length),
			"description": description(text),
			"url":         c.Link,
			"btntxt":      "查看",
		},
	}, &got)
	if err == nil && got.Invalid+got.Unlicensed != "" {
		return "", w.errNoMember()
	}

	return "", err
}

// Roots returns every department in the app's range.
func (w *weCom) Roots(ctx context.Context) ([]Department, error) {
	type department struct {
		ID     int64  `json:"id"`
		Parent int64  `json:"parentid"`
		Name   string `json:"name"`
	}

	var got struct {
		List []department `json:"department"`
	}
	if err := w.get(ctx, "/cgi-bin/department/list", url.Values{}, &got); err != nil {
		return nil, err
	}

	byID := map[int64]department{}
	for _, d := range got.List {
		byID[d.ID] = d
	}

	list := make([]Department, len(got.List))
	for i, d := range got.List {
		list[i].ID = d.ID
		for known := true; known && len(list[i].Path) < maxDepth; d, known = byID[d.Parent] {
			list[i].Path = append([]string{d.Name}, list[i].Path...)
		}
	}

	return list, nil
}

// maxDepth ends the walk up a directory whose parents form a cycle. The vendor allows 15 levels.
const maxDepth = 30

// Read returns the members of a department. It returns no subdepartments, because Roots lists them all.
func (w *weCom) Read(ctx context.Context, d Department) (members []Member, _ []Department, err error) {
	var got struct {
		List []weComMember `json:"userlist"`
	}
	err = w.get(ctx, "/cgi-bin/user/list", url.Values{"department_id": {strconv.FormatInt(d.ID, 10)}}, &got)

	for _, m := range got.List {
		members = append(members, Member{
			Account:    m.Account,
			Name:       m.Name,
			Title:      m.Title,
			Phone:      m.Phone,
			Mail:       cmp.Or(m.Mail, m.BizMail),
			Department: d.Path,
			Main:       m.Main == d.ID,
			Closed:     m.isClosed(),
		})
	}

	return members, nil, err
}
