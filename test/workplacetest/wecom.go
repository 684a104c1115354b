package workplacetest

import (
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"
)

// errcode is a refusal of the APIs that answer 200 with a code. Its words repeat the URL, as a
// careless gateway's might.
func errcode(r *http.Request, code int) (int, object) {
	return http.StatusOK, object{"errcode": code, "errmsg": "refused, hint: " + r.URL.String()}
}

func success(fields object) (int, object) {
	fields["errcode"], fields["errmsg"] = 0, "ok"
	return http.StatusOK, fields
}

func weComCall[Body any](s *Server, pattern string, answer func(*State, *http.Request, Body) (int, object)) {
	handle(s, pattern, strings.HasPrefix(pattern, "POST"), func(st *State, r *http.Request, body Body) (int, object) {
		switch until, known := st.tokens[r.FormValue("access_token")]; {
		case !known:
			return errcode(r, 40014)
		case !s.now().Before(until):
			return errcode(r, 42001)
		case st.Untrusted:
			return errcode(r, 60020)
		case st.Code != 0:
			return errcode(r, st.Code)
		}
		return answer(st, r, body)
	})
}

type none struct{}

func (s *Server) weComRoutes() {
	handle(s, "GET /cgi-bin/gettoken", false, func(st *State, r *http.Request, _ none) (int, object) {
		switch {
		case r.FormValue("corpid") != CorpID:
			return errcode(r, 40013)
		case r.FormValue("corpsecret") != Secret:
			st.BadSecrets++
			return errcode(r, 40001)
		}
		return success(object{"access_token": st.issueToken(s.now()), "expires_in": 7200})
	})

	// Private deployments have the older path, and other names for the fields.
	for path, names := range map[string][2]string{"auth": {"userid", "openid"}, "user": {"UserId", "OpenId"}} {
		weComCall(s, "GET /cgi-bin/"+path+"/getuserinfo", func(st *State, r *http.Request, _ none) (int, object) {
			account, ok := st.redeem(r.FormValue("code"), s.now())
			if !ok {
				return errcode(r, 40029)
			}
			if _, member := st.member(account); !member && !strings.Contains(account, "/") {
				return success(object{names[1]: "openid-of-" + account})
			}
			return success(object{names[0]: account})
		})
	}

	weComCall(s, "GET /cgi-bin/user/get", func(st *State, r *http.Request, _ none) (int, object) {
		switch m, found := st.member(r.FormValue("userid")); {
		case !found:
			return errcode(r, 60111)
		case m.Hidden:
			return errcode(r, 60011)
		default:
			return success(st.weComMember(m))
		}
	})

	weComCall(s, "GET /cgi-bin/department/list", func(st *State, _ *http.Request, _ none) (int, object) {
		var list []object
		for _, d := range st.tree() {
			list = append(list, object{"id": d.id, "parentid": d.parent, "name": d.name})
		}
		return success(object{"department": list})
	})

	weComCall(s, "GET /cgi-bin/user/list", func(st *State, r *http.Request, _ none) (int, object) {
		id, _ := strconv.Atoi(r.FormValue("department_id"))
		if id < 1 || id > len(st.departments) {
			return errcode(r, 60123)
		}
		list := []object{}
		for _, m := range st.in(id) {
			list = append(list, st.weComMember(m))
		}
		return success(object{"userlist": list})
	})

	weComCall(s, "GET /cgi-bin/agent/get", func(_ *State, r *http.Request, _ none) (int, object) {
		if r.FormValue("agentid") != strconv.Itoa(AgentID) {
			return errcode(r, 301002)
		}
		return success(object{"agentid": AgentID, "close": 0})
	})
	weComCall(s, "POST /cgi-bin/message/send", s.weComSend)
}

// weComMember has no mobile number, like that of any app made since June 2022.
func (st *State) weComMember(m Member) object {
	o := object{"userid": m.Account, "name": m.Name, "position": m.Title, "status": 1}
	if len(m.Departments) > 0 {
		o["main_department"] = slices.Index(st.departments, m.Departments[0]) + 1
	}
	if m.Closed {
		o["status"] = 2
	}
	return o
}

type weComMessage struct {
	ToUser, MsgType string
	AgentID         int
	TextCard        struct{ Title, Description, URL string }
	Check           int `json:"enable_duplicate_check"`
	Interval        int `json:"duplicate_check_interval"`
}

func (s *Server) weComSend(st *State, r *http.Request, in weComMessage) (int, object) {
	card, now := in.TextCard, s.now()
	switch {
	case in.AgentID != AgentID:
		return errcode(r, 301002)
	case in.MsgType != "textcard" || card.Title == "" || card.Description == "" || card.URL == "" ||
		len(card.URL) > 2048 || in.Interval > 4*3600:
		return errcode(r, 40058)
	case utf8.RuneCountInString(card.Title) > 128 || utf8.RuneCountInString(card.Description) > 512:
		// the vendor cuts silently
		return errcode(r, 45002)
	}

	var invalid []string
	for to := range strings.SplitSeq(in.ToUser, "|") {
		m := Message{
			To:      to,
			Title:   card.Title,
			Text:    card.Description,
			Link:    card.URL,
			At:      now,
			content: card.Title + card.Description + card.URL,
		}
		switch _, found := st.member(to); {
		case !found && !strings.Contains(in.ToUser, "|"):
			return errcode(r, 81013)
		case !st.reachable(to):
			invalid = append(invalid, strings.ToLower(to))
			continue
		case in.Check == 1 &&
			st.delivered(to, m.content, now.Add(-time.Duration(max(in.Interval, 1800))*time.Second)) > 0:
			m.Dropped = "重复"
		case st.delivered(to, "", now.Add(-time.Minute)) >= 30 || st.delivered(to, "", now.Add(-time.Hour)) >= 1000:
			m.Dropped = "太多"
		}
		st.Messages = append(st.Messages, m)
	}

	return success(object{"invaliduser": strings.Join(invalid, "|"), "msgid": strconv.Itoa(len(st.Messages))})
}
