package workplace

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/platform/outbound"
)

// dingTalk is the API client for an organisation's internal app (企业内部应用) in the messenger DingTalk (钉钉).
type dingTalk struct {
	*transport
	config Config
	meter  Meter
}

const (
	dingTalkPerSecond = 15   // the limit is 20
	dingTalkMessage   = 2048 // bytes of JSON
	dingTalkTitle     = 100  // characters
	dingTalkLines     = 3    // so many lines of a message's text are shown
	dingTalkRoot      = 1    // department
	dingTalkPage      = 100
	// maxPages ends the reading of a list whose cursor does not advance.
	maxPages = 100
)

var (
	monthUsedUp = meaning{
		class:  Exhausted,
		reason: "本月的接口调用量已用尽",
		advice: "钉钉开发者后台的用量，可增购或待次月恢复",
	}
	banned        = meaning{class: Down, reason: "暂时禁止调用接口，稍后将自动重试", advice: ""}
	dingTalkCodes = map[string]meaning{
		"-1":                    busy,
		"90002":                 busy,
		"90018":                 busy,
		"143103":                busy,
		"143104":                busy,
		"90001":                 banned,
		"90003":                 banned,
		"90004":                 banned,
		"90005":                 banned,
		"90006":                 banned,
		"40014":                 tokenEnded,
		"42001":                 tokenEnded,
		"InvalidAuthentication": tokenEnded,
		"33012":                 noMember,
		"40003":                 noMember,
		"60121":                 noMember,
		"50002":                 noMember,
		"40079":                 noMember,
		"40056":                 wrongAgent,
		"70003":                 wrongAgent,
		"70004":                 wrongAgent,
		"40078":                 codeUsed,
		"40029":                 codeUsed,
		"90020":                 monthUsedUp,
		"invalid.client": {
			class:  Setup,
			reason: "提示应用的 Client ID 或密钥无效",
			advice: " GONGZHI_WORKPLACE_CLIENT_ID、GONGZHI_WORKPLACE_SECRET 和 GONGZHI_WORKPLACE_CORP_ID",
		},
		"50004": {class: Setup, reason: "未授权应用读取该部门", advice: "通讯录权限的范围，应为全部员工"},
		"60011": noPermission,
		"60020": untrustedIP,
	}
	// dingTalkFamilies explain the codes of the new API by a part of their names.
	dingTalkFamilies = []struct {
		part string
		meaning
	}{
		{"QpsLimit", busy},
		{"flowControlError", busy},
		{"lockError", busy},
		{"ApiCountLimit", monthUsedUp},
		{"IpNotInWhiteList", untrustedIP},
		{
			"PermissionDenied",
			meaning{class: Setup, reason: noPermission.reason, advice: "应用的权限 Todo.Todo.Write 和 Todo.Todo.Read"},
		},
	}
)

func newDingTalk(c Config, proxy outbound.Proxy, meter Meter, now func() time.Time) *dingTalk {
	d := &dingTalk{transport: newTransport(DingTalk, dingTalkPerSecond, proxy, now), config: c, meter: meter}
	d.issue = func(ctx context.Context) (string, int, error) {
		var got tokenResponse
		err := d.callWithStatus(ctx, request{
			method: http.MethodPost,
			url:    c.API + "/v1.0/oauth2/" + url.PathEscape(c.CorpID) + "/token",
			body:   object{"client_id": c.ClientID, "client_secret": c.Secret, "grant_type": "client_credentials"},
		}, &got)
		return got.Token, got.Seconds, err
	}
	return d
}

// callWithStatus sends r to 钉钉's v1.0 API and decodes the response into answer. A 4xx status and its code
// become an *Error.
func (d *dingTalk) callWithStatus(ctx context.Context, r request, answer any) error {
	var said struct{ Code, Message string }
	status, err := d.exchange(ctx, r, &said, answer)
	switch {
	case err != nil || status/100 == 2:
		return err
	case said.Code == "":
		return d.errBadResponse(status)
	}
	for _, f := range dingTalkFamilies {
		if strings.Contains(said.Code, f.part) {
			return DingTalk.explainCode(map[string]meaning{said.Code: f.meaning}, said.Code, said.Message)
		}
	}
	return DingTalk.explainCode(dingTalkCodes, said.Code, said.Message)
}

// callOldAPI posts body with the access token to a path of 钉钉's older API (/topapi), and decodes the
// response into answer.
func (d *dingTalk) callOldAPI(ctx context.Context, path string, body object, answer any) error {
	return d.withAccessToken(ctx, func(token string) error {
		return d.callWithErrcode(ctx, request{
			method: http.MethodPost,
			url:    d.config.OldAPI + path + "?access_token=" + url.QueryEscape(token),
			body:   body,
		}, dingTalkCodes, answer)
	})
}

// countCall counts a call that ended with err against the monthly quota, if err is nil or of class Refused or NoMember.
// It returns err. Calls for tokens, sign-in and the directory are free, and do not pass through it.
func (d *dingTalk) countCall(ctx context.Context, err error) error {
	if d.meter != nil && (err == nil || ClassOf(err) == Refused || ClassOf(err) == NoMember) {
		d.meter(context.WithoutCancel(ctx))
	}
	return err
}

func (*dingTalk) Vendor() Vendor { return DingTalk }

// Limits returns how many messages one person can receive in a day.
func (*dingTalk) Limits() []Limit { return []Limit{{Most: 500, Within: 24 * time.Hour, Title: "天"}} }

// Entry returns the ids with which a page asks the 钉钉 client for an authorisation code. There is no redirect.
func (d *dingTalk) Entry(_, _ string) Entry {
	return Entry{CorpID: d.config.CorpID, ClientID: d.config.ClientID}
}

type dingTalkMember struct {
	Account string `json:"userid"`
	UnionID string `json:"unionid"`
	Name    string `json:"name"`
	Title   string `json:"title"`
	Phone   string `json:"mobile"`
	Country string `json:"state_code"`
	Mail    string `json:"email"`
	OrgMail string `json:"org_email"`
	Closed  bool   `json:"disable_status"`
}

func (d *dingTalk) readActiveMember(ctx context.Context, account string) (dingTalkMember, error) {
	var got struct{ Result dingTalkMember }
	err := d.callOldAPI(ctx, "/topapi/v2/user/get", object{"userid": account}, &got)
	if err == nil && got.Result.Closed {
		err = d.errNoMember()
	}
	return got.Result, err
}

// Identify exchanges an authorisation code for the account of an active member.
func (d *dingTalk) Identify(ctx context.Context, code string) (string, error) {
	var got struct{ Result dingTalkMember }
	if err := d.callOldAPI(ctx, d.config.UserPath, object{"code": code}, &got); err != nil {
		return "", err
	}
	if got.Result.Account == "" {
		return "", &Error{Class: Outsider, Reason: "该用户未加入本单位的钉钉组织"}
	}
	_, err := d.readActiveMember(ctx, got.Result.Account)
	return got.Result.Account, err
}

// desktopLink returns an address that opens link in the workbench of the desktop client. A plain one would open in an
// outside browser, where nobody is signed in automatically.
func (d *dingTalk) desktopLink(link string) string {
	return "dingtalk://dingtalkclient/action/openapp?corpid=" + url.QueryEscape(d.config.CorpID) +
		"&container_type=work_platform&app_id=0_" + d.config.AgentID + "&redirect_type=jump&redirect_url=" +
		url.QueryEscape(link)
}

// Send sends a card as an OA message (plain text, cut to fit), counts the call against the quota, and returns a
// receipt for Outcome.
func (d *dingTalk) Send(ctx context.Context, account string, c Card) (string, error) {
	if strings.Contains(account, ",") { // a list of people
		return "", d.errNoMember()
	}

	lines := strings.FieldsFunc(stripControls(c.Text), func(r rune) bool { return r == '\n' })
	if more := len(lines) - dingTalkLines; more > 0 {
		lines, c.Footer = lines[:dingTalkLines], fmt.Sprintf("另有 %d 行，请打开查看 · %s", more, c.Footer)
	}

	message := func(text string) object {
		return object{
			"msgtype": "oa",
			"oa": object{
				"message_url":    c.Link,
				"pc_message_url": d.desktopLink(c.Link),
				"head":           object{"bgcolor": "FFBBBBBB", "text": "共治"},
				"body": object{
					"title":   truncate(singleLine(c.Title), dingTalkTitle, utf16Length),
					"content": text,
					"author":  c.Footer,
				},
			},
		}
	}

	text := truncate(strings.Join(lines, "\n"), dingTalkMessage, func(text string) int {
		return len(encode(message(text)))
	})
	var got struct {
		Task json.Number `json:"task_id"`
	}

	err := d.callOldAPI(ctx, "/topapi/message/corpconversation/asyncsend_v2", object{
		"agent_id":    d.config.agentID(),
		"userid_list": account,
		"msg":         message(text),
	}, &got)
	return got.Task.String(), d.countCall(ctx, err)
}

// Outcome asks 钉钉 whether it has processed a message, and why it dropped the message if it did. It
// implements Receipts.
func (d *dingTalk) Outcome(ctx context.Context, receipt string) (known bool, dropped string, err error) {
	var got struct {
		Result struct {
			Invalid   []string `json:"invalid_user_id_list"`
			Forbidden []string `json:"forbidden_user_id_list"`
			Failed    []string `json:"failed_user_id_list"`
			Read      []string `json:"read_user_id_list"`
			Unread    []string `json:"unread_user_id_list"`
			Causes    []struct {
				Code json.Number `json:"code"`
			} `json:"forbidden_list"`
		} `json:"send_result"`
	}
	err = d.countCall(ctx, d.callOldAPI(ctx, "/topapi/message/corpconversation/getsendresult", object{
		"agent_id": d.config.agentID(),
		"task_id":  json.Number(receipt),
	}, &got))
	switch r := got.Result; {
	case err != nil:
		return false, "", err
	case len(r.Invalid) > 0:
		return true, d.errNoMember().Reason, nil
	case len(r.Causes) > 0 && r.Causes[0].Code == "143106":
		// every card has its own footer, so this very card has arrived before
		return true, "", nil
	case len(r.Causes) > 0 && r.Causes[0].Code == "143105":
		return true, "钉钉已接收但未送达：今日发给该用户的消息超过上限（代码 143105）", nil
	case len(r.Causes) > 0:
		return true, "钉钉已接收但未送达（代码 " + r.Causes[0].Code.String() + "）", nil
	case len(r.Forbidden)+len(r.Failed) > 0:
		return true, "钉钉已接收但未送达", nil
	default:
		return len(r.Read)+len(r.Unread) > 0, "", nil
	}
}

// Roots reads the top department of the directory from 钉钉 and returns it as the only root.
func (d *dingTalk) Roots(ctx context.Context) ([]Department, error) {
	var got struct{ Result struct{ Name string } }
	err := d.callOldAPI(ctx, "/topapi/v2/department/get", object{"dept_id": dingTalkRoot}, &got)
	return []Department{{ID: dingTalkRoot, Path: []string{got.Result.Name}}}, err
}

// Read returns the members and the direct subdepartments of a department.
func (d *dingTalk) Read(ctx context.Context, of Department) (members []Member, below []Department, err error) {
	var subs struct {
		Result []struct {
			ID   int64 `json:"dept_id"`
			Name string
		}
	}
	if err := d.callOldAPI(ctx, "/topapi/v2/department/listsub", object{"dept_id": of.ID}, &subs); err != nil {
		return nil, nil, err
	}

	for _, s := range subs.Result {
		below = append(below, Department{ID: s.ID, Path: append(slices.Clone(of.Path), s.Name)})
	}

	cursor := int64(0)
	for range maxPages {
		var got struct {
			Result struct {
				More bool  `json:"has_more"`
				Next int64 `json:"next_cursor"`
				List []dingTalkMember
			}
		}
		if err := d.callOldAPI(ctx, "/topapi/v2/user/list", object{
			"dept_id": of.ID,
			"cursor":  cursor,
			"size":    dingTalkPage,
		}, &got); err != nil {
			return nil, nil, err
		}

		for _, m := range got.Result.List {
			if m.Phone != "" && m.Country != "" && m.Country != "86" {
				m.Phone = "+" + m.Country + m.Phone
			}
			members = append(members, Member{
				Account:    m.Account,
				Name:       m.Name,
				Title:      m.Title,
				Phone:      m.Phone,
				Mail:       cmp.Or(m.Mail, m.OrgMail),
				Department: of.Path,
				Closed:     m.Closed,
			})
		}

		cursor = got.Result.Next
		if !got.Result.More {
			return members, below, nil
		}
	}

	return nil, nil, &Error{Class: Refused, Reason: "钉钉中某一部门人数过多，未能全部读取"}
}
