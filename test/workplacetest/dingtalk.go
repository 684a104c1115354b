package workplacetest

import (
	"encoding/json"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"
)

// admit applies the checks of every call, and returns the failed one's code in the old and in the new API.
func (s *Server) admit(st *State, token string, charged bool) (old int, modern string) {
	now := s.now()
	st.recent = append(slices.DeleteFunc(st.recent, func(at time.Time) bool { return now.Sub(at) >= time.Second }), now)
	switch until, known := st.tokens[token]; {
	case !known || !now.Before(until):
		return 40014, "InvalidAuthentication"
	case st.Untrusted:
		return 60020, "Forbidden.AccessDenied.IpNotInWhiteList"
	case st.Code != 0:
		return st.Code, ""
	case st.PerSecond > 0 && len(st.recent) > st.PerSecond:
		st.Throttled++
		return 90018, "Forbidden.AccessDenied.QpsLimitForApi"
	case charged && (st.Exhausted || st.Calls >= st.Quota):
		return 90020, "Forbidden.AccessDenied.ApiCountLimitForOrg"
	case charged:
		st.Calls++
	}

	return 0, ""
}

func oldCall[Body any](s *Server, path string, answer func(*State, *http.Request, Body) (int, object)) {
	handle(s, "POST /topapi/"+path, strings.HasSuffix(path, "asyncsend_v2"),
		func(st *State, r *http.Request, body Body) (int, object) {
			if code, _ := s.admit(
				st, r.URL.Query().Get("access_token"), strings.HasPrefix(path, "message/"),
			); code != 0 {
				return errcode(r, code)
			}
			return answer(st, r, body)
		})
}

func refusal(code, message string) (int, object) {
	status := http.StatusBadRequest
	if strings.HasPrefix(code, "Forbidden") {
		status = http.StatusForbidden
	}
	return status, object{"code": code, "message": message}
}

const unionPrefix = "union-"

// todoCall registers a call about the to-dos of the person whom its path names.
func todoCall[Body any](
	s *Server, method, path string, answer func(st *State, r *http.Request, owner string, body Body) (int, object),
) {
	handle(s, method+" /v1.0/todo/users/{union}"+path, path == "/tasks",
		func(st *State, r *http.Request, body Body) (int, object) {
			if _, code := s.admit(st, r.Header.Get("x-acs-dingtalk-access-token"), true); code != "" {
				return refusal(code, "refused")
			}
			account, ok := strings.CutPrefix(r.PathValue("union"), unionPrefix)
			if _, found := st.member(account); !ok || !found {
				return refusal("todo.paramError", "unionId is invalid")
			}
			return answer(st, r, account, body)
		})
}

func dingTalkMember(m Member) object {
	return object{
		"userid":         m.Account,
		"unionid":        unionPrefix + m.Account,
		"name":           m.Name,
		"title":          m.Title,
		"mobile":         m.Phone,
		"state_code":     "86",
		"active":         true,
		"disable_status": m.Closed,
	}
}

type inDepartment struct {
	ID           int `json:"dept_id"`
	Cursor, Size int
}

func (s *Server) dingTalkRoutes() {
	handle(s, "POST /v1.0/oauth2/{corp}/token", false,
		func(st *State, r *http.Request, in map[string]string) (int, object) {
			if r.PathValue("corp") != CorpID || in["client_id"] != ClientID || in["client_secret"] != Secret ||
				in["grant_type"] != "client_credentials" {
				st.BadSecrets++
				return refusal("invalid.client", "invalid client "+in["client_secret"])
			}
			return http.StatusOK, object{"access_token": st.issueToken(s.now()), "expires_in": 7200}
		})

	oldCall(s, "v2/user/getuserinfo", func(st *State, r *http.Request, in struct{ Code string }) (int, object) {
		account, ok := st.redeem(in.Code, s.now())
		if !ok {
			return errcode(r, 40078)
		}
		m, found := st.member(account)
		if !found {
			return errcode(r, 60121)
		}
		return success(object{"result": object{"userid": m.Account, "unionid": unionPrefix + m.Account}})
	})

	oldCall(s, "v2/user/get", func(st *State, r *http.Request, in struct{ UserID string }) (int, object) {
		switch m, found := st.member(in.UserID); {
		case !found:
			return errcode(r, 60121)
		case m.Hidden:
			return errcode(r, 50002)
		default:
			return success(object{"result": dingTalkMember(m)})
		}
	})

	oldCall(s, "v2/department/get", func(st *State, r *http.Request, in inDepartment) (int, object) {
		if tree := st.tree(); in.ID >= 1 && in.ID <= len(tree) {
			return success(object{"result": object{"dept_id": in.ID, "name": tree[in.ID-1].name}})
		}
		return errcode(r, 60003)
	})

	oldCall(s, "v2/department/listsub", func(st *State, _ *http.Request, in inDepartment) (int, object) {
		list := []object{}
		for _, d := range st.tree() {
			if d.parent == in.ID {
				list = append(list, object{"dept_id": d.id, "parent_id": d.parent, "name": d.name})
			}
		}
		return success(object{"result": list})
	})

	oldCall(s, "v2/user/list", func(st *State, r *http.Request, in inDepartment) (int, object) {
		all, list := st.in(in.ID), []object{}
		if in.Size < 1 || in.Size > 100 || in.Cursor < 0 || in.Cursor > len(all) {
			return errcode(r, 40069)
		}
		end := min(in.Cursor+in.Size, len(all))
		for _, m := range all[in.Cursor:end] {
			list = append(list, dingTalkMember(m))
		}
		return success(object{"result": object{"has_more": end < len(all), "next_cursor": end, "list": list}})
	})

	oldCall(s, "message/corpconversation/asyncsend_v2", s.dingTalkSend)
	oldCall(s, "message/corpconversation/getsendresult", s.dingTalkResult)
	todoCall(s, "POST", "/tasks", createTodo)
	todoCall(s, "PUT", "/tasks/{id}", updateTodo)
	todoCall(s, "POST", "/org/tasks/query", queryTodos)
}

type dingTalkMessage struct {
	Agent int    `json:"agent_id"`
	To    string `json:"userid_list"`
	Task  int    `json:"task_id"`
	Msg   json.RawMessage
}

// dingTalkSend succeeds for any account and beyond any limit. Only the result says what became of the message.
func (s *Server) dingTalkSend(st *State, r *http.Request, in dingTalkMessage) (int, object) {
	var msg struct {
		MsgType string
		OA      struct {
			Link        string `json:"message_url"`
			DesktopLink string `json:"pc_message_url"`
			Body        struct{ Title, Content, Author string }
		}
	}

	switch {
	case in.Agent != AgentID:
		return errcode(r, 40056)
	case len(in.Msg) > 2048:
		return errcode(r, 45002)
	case json.Unmarshal(in.Msg, &msg) != nil || msg.MsgType != "oa" || msg.OA.Link == "":
		return errcode(r, 40035)
	}

	body, day := msg.OA.Body, s.now().Add(-24*time.Hour)
	m := Message{To: in.To, Title: body.Title, Text: body.Content + "\n" + body.Author, Link: msg.OA.Link, At: s.now()}
	m.DesktopLink = msg.OA.DesktopLink
	switch m.content = m.Title + m.Text; {
	case !st.reachable(in.To):
		m.Dropped = "invalid"
	case st.delivered(in.To, m.content, day) > 0:
		m.Dropped = "143106"
	case st.Flooded || st.delivered(in.To, "", day) >= 500:
		m.Dropped = "143105"
	}

	st.Messages = append(st.Messages, m)
	return success(object{"task_id": len(st.Messages)})
}

func (s *Server) dingTalkResult(st *State, r *http.Request, in dingTalkMessage) (int, object) {
	if in.Agent != AgentID || in.Task < 1 || in.Task > len(st.Messages) ||
		s.now().Sub(st.Messages[in.Task-1].At) > 24*time.Hour {
		return errcode(r, 40035)
	}
	switch m := st.Messages[in.Task-1]; m.Dropped {
	case "":
		return success(object{"send_result": object{"unread_user_id_list": []string{m.To}}})
	case "invalid":
		return success(object{"send_result": object{"invalid_user_id_list": []string{m.To}}})
	default:
		return success(object{
			"send_result": object{
				"forbidden_user_id_list": []string{m.To},
				"forbidden_list":         []object{{"code": m.Dropped, "userid": m.To}},
			},
		})
	}
}

type todoFields struct {
	SourceID, Subject, NextToken string
	ExecutorIDs                  []string
	DetailURL                    struct{ AppURL, PCURL string }
	NotifyConfigs                struct{ SendAssistantChat string }
	DueTime                      int64
	Done, IsDone                 bool
}

func createTodo(st *State, _ *http.Request, owner string, in todoFields) (int, object) {
	const code = "todo.taskCreate.paramError"
	switch {
	case in.Subject == "" || utf8.RuneCountInString(in.Subject) > 1024:
		return refusal(code, "subject is oversize")
	case in.DetailURL.AppURL == "" || in.DetailURL.PCURL == "" ||
		!slices.Equal(in.ExecutorIDs, []string{unionPrefix + owner}):
		return refusal(code, code)
	case slices.ContainsFunc(st.Todos, func(t Todo) bool { return t.Source == in.SourceID }):
		return refusal(code, "task exist")
	}

	t := Todo{
		ID:      "task" + strconv.Itoa(len(st.Todos)+1),
		Source:  in.SourceID,
		To:      owner,
		Subject: in.Subject,
		Link:    in.DetailURL.AppURL,
		Due:     in.DueTime,
	}

	t.DesktopLink, t.Announced = in.DetailURL.PCURL, in.NotifyConfigs.SendAssistantChat != "false"
	st.Todos = append(st.Todos, t)
	return http.StatusOK, object{"id": t.ID, "sourceId": t.Source}
}

func updateTodo(st *State, r *http.Request, owner string, in todoFields) (int, object) {
	i := slices.IndexFunc(st.Todos, func(t Todo) bool { return t.ID == r.PathValue("id") && t.To == owner })
	if i < 0 {
		return refusal("todo.taskUpdate.paramError", "task not exist")
	}
	st.Todos[i].Done = st.Todos[i].Done || in.Done
	if in.DueTime != 0 {
		st.Todos[i].Due = in.DueTime
	}
	return http.StatusOK, object{"result": true}
}

func queryTodos(st *State, _ *http.Request, owner string, in todoFields) (int, object) {
	cards := []object{}
	for _, t := range st.Todos {
		if t.To == owner && t.Done == in.IsDone {
			cards = append(cards, object{"taskId": t.ID, "sourceId": t.Source, "isDone": t.Done})
		}
	}
	from, _ := strconv.Atoi(in.NextToken)
	from = min(max(from, 0), len(cards))
	page := object{"todoCards": cards[from:min(from+15, len(cards))], "nextToken": nil}
	if from+15 < len(cards) {
		page["nextToken"] = strconv.Itoa(from + 15)
	}
	return http.StatusOK, page
}
