// Package workplacetest is a local server that follows the documented APIs of 企业微信 and 钉钉, with their errors
// and limits. It shares no code with the clients. Tests use it directly; the command in the folder cmd serves it
// with a page for people.
package workplacetest

import (
	"crypto/rand"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"
)

// The vendors, as in GONGZHI_WORKPLACE.
const (
	WeCom    = "wecom"
	DingTalk = "dingtalk"
)

// The credentials of the app.
const (
	CorpID   = "corp0001"
	AgentID  = 1000002
	ClientID = "client0001"
	Secret   = "not-a-real-secret"
)

// Accounts of people who can open the app without being members.
const (
	Outsider = "outsider"           // has only an openid
	Linked   = "corp0002/colleague" // belongs to a linked organisation
)

// Member is a person in the directory.
type Member struct {
	Account, Name, Title, Phone string
	Departments                 []string // paths such as 梧桐里街道/槐荫社区, the main one first
	Closed                      bool     // disabled by the organisation
	Hidden                      bool     // outside of the app's range
}

// Message is a card that the vendor has accepted.
type Message struct {
	To, Title, Text, Link string // Text is HTML in 企业微信
	DesktopLink           string // 钉钉
	At                    time.Time
	Dropped               string // why it was not delivered although the call succeeded: the vendor's code or a word
	content               string
}

// Todo is an entry in a person's list in 钉钉.
type Todo struct {
	ID, Source, To, Subject, Link string
	DesktopLink                   string
	Announced                     bool  // the to-do assistant has sent a message of its own
	Due                           int64 // Unix milliseconds
	Done                          bool
}

// Faults are failures that last until they are switched off.
type Faults struct {
	Untrusted bool // the caller's IP address is not on the list
	Exhausted bool // 钉钉: the month's calls are used up
	Code      int  // every call of the APIs with an errcode is refused with this one
	Down      bool // 503
	Hang      bool // no answer
	Lose      bool // a message or to-do is created, and the connection is closed without an answer
	Flooded   bool // 钉钉: everybody has had his 500 messages of the day
}

// State is what a Server holds. Read and change it through Server.With.
type State struct {
	Members  []Member
	Messages []Message
	Todos    []Todo
	Faults
	Calls      int // charged to 钉钉's monthly quota
	Quota      int
	PerSecond  int // 钉钉's rate limit; 0: none
	Issued     int // access tokens
	BadSecrets int // requests for a token with a wrong secret
	Throttled  int // calls refused by the rate limit

	tokens      map[string]time.Time // their ends
	codes       map[string]grant
	departments []string // an id is the index plus one
	recent      []time.Time
}

type grant struct {
	account string
	until   time.Time
}

// Server is the vendor.
type Server struct {
	vendor string
	now    func() time.Time
	routes *http.ServeMux
	mu     sync.Mutex
	state  State
}

// New returns a vendor with a directory.
func New(vendor string, now func() time.Time, members ...Member) *Server {
	s := &Server{
		vendor: vendor,
		now:    now,
		routes: http.NewServeMux(),
		state: State{
			Members:     members,
			Quota:       5000,
			tokens:      map[string]time.Time{},
			codes:       map[string]grant{},
			departments: []string{""},
		},
	}
	if vendor == DingTalk {
		s.dingTalkRoutes()
	} else {
		s.weComRoutes()
	}
	return s
}

// With runs f while no request does.
func (s *Server) With(f func(*State)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f(&s.state)
}

// Now returns a copy of the state.
func (s *Server) Now() (c State) {
	s.With(func(st *State) {
		c = *st
		c.Members = slices.Clone(st.Members)
		c.Messages = slices.Clone(st.Messages)
		c.Todos = slices.Clone(st.Todos)
	})
	return c
}

// EndTokens ends all access tokens early.
func (s *Server) EndTokens() { s.With(func(st *State) { clear(st.tokens) }) }

// Code returns an authorisation code, as the app gives it to a page. It works once, within five minutes.
func (s *Server) Code(account string) string {
	code := rand.Text()
	s.With(func(st *State) { st.codes[code] = grant{account, s.now().Add(5 * time.Minute)} })
	return code
}

// ServeHTTP serves the API.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) { s.routes.ServeHTTP(w, r) }

type object = map[string]any

// handle registers a call, whose answer is a status and a body. creates marks one whose answer Faults.Lose loses.
func handle[Body any](s *Server, pattern string, creates bool, answer func(*State, *http.Request, Body) (int, object)) {
	s.routes.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
		var body Body
		if r.Method != http.MethodGet && json.NewDecoder(r.Body).Decode(&body) != nil {
			http.Error(w, `{"errcode":47001,"code":"InvalidParameter"}`, http.StatusBadRequest)
			return
		}

		var faults Faults
		status, said := http.StatusServiceUnavailable, object{}
		s.With(func(st *State) {
			if faults = st.Faults; !faults.Down && !faults.Hang {
				status, said = answer(st, r, body)
			}
		})

		if faults.Hang {
			<-r.Context().Done()
		}
		if faults.Hang || (faults.Lose && creates) {
			panic(http.ErrAbortHandler)
		}

		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(status)
		_ = json.NewEncoder(w).Encode(said) // the caller may have gone
	})
}

func (st *State) issueToken(now time.Time) string {
	token := "token-" + rand.Text()
	st.tokens[token] = now.Add(2 * time.Hour)
	st.Issued++
	return token
}

func (st *State) redeem(code string, now time.Time) (account string, ok bool) {
	g, ok := st.codes[code]
	delete(st.codes, code)
	return g.account, ok && now.Before(g.until)
}

func (st *State) member(account string) (Member, bool) {
	i := slices.IndexFunc(st.Members, func(m Member) bool { return strings.EqualFold(m.Account, account) })
	if i < 0 {
		return Member{}, false
	}
	return st.Members[i], true
}

func (st *State) reachable(account string) bool {
	m, found := st.member(account)
	return found && !m.Closed && !m.Hidden
}

// delivered counts the messages that a person has got since a time; with content, only the same ones.
func (st *State) delivered(account, content string, since time.Time) (n int) {
	for _, m := range st.Messages {
		if strings.EqualFold(m.To, account) && m.Dropped == "" && m.At.After(since) &&
			(content == "" || m.content == content) {
			n++
		}
	}
	return n
}

type department struct {
	id, parent int
	name       string
}

// tree returns the departments that the members' paths imply. Ids stay the same when members change.
func (st *State) tree() []department {
	for _, m := range st.Members {
		for _, path := range m.Departments {
			for end := 1; end <= len(path); end++ {
				if (end == len(path) || path[end] == '/') && !slices.Contains(st.departments, path[:end]) {
					st.departments = append(st.departments, path[:end])
				}
			}
		}
	}

	list := []department{{1, 0, "示例单位"}}
	for i, path := range st.departments[1:] {
		slash := strings.LastIndexByte(path, '/')
		list = append(list, department{i + 2, slices.Index(st.departments, path[:max(slash, 0)]) + 1, path[slash+1:]})
	}

	return list
}

// in returns the visible members of a department, without those of the departments below it.
func (st *State) in(id int) (list []Member) {
	for _, m := range st.Members {
		if id >= 1 && id <= len(st.departments) && !m.Hidden && slices.Contains(m.Departments, st.departments[id-1]) {
			list = append(list, m)
		}
	}
	return list
}
