package server

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/alexedwards/scs/v2"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// Cookies and life of sessions.
const (
	secureCookie = "__Host-gongzhi"
	plainCookie  = "gongzhi" // HTTP without TLS: a demonstration on this machine
	sessionIdle  = 30 * time.Minute
	sessionLife  = 12 * time.Hour
	seenEvery    = time.Minute // how exactly the last use is kept: one write a minute, not one a request
)

// The values of a session.
const (
	keyUser  = "user"
	keyPost  = "post"
	keyBorn  = "born"
	keySeen  = "seen"
	keyPrint = "print"

	keyID     = "id"     // by which its owner knows it
	keyFrom   = "from"   // the address
	keyAgent  = "agent"  // what the browser says it is
	keyProved = "proved" // when he last showed again who he is
	keyFirst  = "first"  // what he has to do before anything else
)

type (
	managerKey struct{}
	quietKey   struct{} // set on requests that machines make: they do not keep a session alive
)

// unattended is the header of requests that a page makes by itself while nobody touches it.
const unattended = "X-Gongzhi-Unattended"

func (s *Server) newManager(name string, secure bool) *scs.SessionManager {
	// Not scs.New: it starts a store of its own, with a goroutine that cannot be ended safely.
	m := &scs.SessionManager{Store: ctxStore{s.Sessions}, Codec: &sessionCodec{}, Lifetime: sessionLife, HashTokenInStore: true}
	m.Cookie = scs.SessionCookie{Name: name, Secure: secure, HttpOnly: true, SameSite: http.SameSiteLaxMode, Path: "/"}
	m.ErrorFunc = func(w http.ResponseWriter, r *http.Request, err error) { s.problem(r.Context(), err).Write(w) }
	return m
}

// withSession loads the session of a request: under the __Host- name over TLS, under the plain name otherwise.
func (s *Server) withSession(secureName, plainName string, next http.Handler) http.Handler {
	branch := func(m *scs.SessionManager) http.Handler {
		saved := m.LoadAndSave(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), managerKey{}, m)))
		}))
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if has, err := r.Cookie(m.Cookie.Name); err == nil {
				news := newCookies{w, has, r.Method == http.MethodDelete && strings.HasSuffix(r.URL.Path, "/session")}
				defer news.drop() // of an answer without a body
				w = news
			}
			saved.ServeHTTP(w, r)
		})
	}
	secure, plain := branch(s.newManager(secureName, true)), branch(s.newManager(plainName, false))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if s.proxies.OverTLS(r) {
			secure.ServeHTTP(w, r)
			return
		}
		plain.ServeHTTP(w, r)
	})
}

// newCookies leaves out a cookie that the browser has sent itself, and takes it away only from somebody who leaves. The session manager does
// both whenever it notes that somebody is still there, or that a session is over: an answer that comes late would change the session of
// whoever has signed in meanwhile. A cookie of no session does no harm.
type newCookies struct {
	http.ResponseWriter
	has    *http.Cookie
	leaves bool
}

func (w newCookies) drop() {
	if set := w.Header()["Set-Cookie"]; len(set) > 0 {
		w.Header()["Set-Cookie"] = slices.DeleteFunc(set, func(c string) bool {
			return strings.HasPrefix(c, w.has.Name+"="+w.has.Value+";") || !w.leaves && strings.HasPrefix(c, w.has.Name+"=;")
		})
	}
}

func (w newCookies) WriteHeader(code int) {
	w.drop()
	w.ResponseWriter.WriteHeader(code)
}

func (w newCookies) Write(b []byte) (int, error) {
	w.drop()
	return w.ResponseWriter.Write(b)
}

// Unwrap is for http.ResponseController.
func (w newCookies) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// mayHaveSession refuses to open a session over plain HTTP from afar: its cookie could be read on the way.
func (s *Server) mayHaveSession(r *http.Request) error {
	from, known := rest.Peer(r)
	if s.proxies.OverTLS(r) || s.Demo || s.PlainHTTP || known && from.IsLoopback() {
		return nil
	}
	return procedure.Errorf(procedure.Forbidden, "auth.insecure", "当前连接未加密，不能登录。请改用 https:// 开头的地址。")
}

func manager(ctx context.Context) *scs.SessionManager {
	m, _ := ctx.Value(managerKey{}).(*scs.SessionManager)
	return m
}

// principal is the person of the request's session, or nil without one. A session that has expired, whose account is disabled,
// whose password was changed elsewhere, or whose post has ended is destroyed.
func (s *Server) principal(ctx context.Context) (*Principal, error) {
	m := manager(ctx)
	if m == nil {
		return nil, nil
	}
	user := m.GetString(ctx, keyUser)
	if user == "" {
		return nil, nil
	}
	now := s.Now()
	born, seen := time.Unix(m.GetInt64(ctx, keyBorn), 0), time.Unix(m.GetInt64(ctx, keySeen), 0)
	if now.Sub(born) >= sessionLife || now.Sub(seen) >= sessionIdle {
		return nil, m.Destroy(ctx)
	}
	a, err := s.account(ctx, user)
	if refusal := (*procedure.Error)(nil); errors.As(err, &refusal) {
		return nil, m.Destroy(ctx) // the account is gone
	}
	if err != nil {
		return nil, err
	}
	active, ok := postByID(a.posts, m.GetString(ctx, keyPost))
	if a.user.Disabled || a.print != m.GetString(ctx, keyPrint) || !ok {
		return nil, m.Destroy(ctx)
	}
	if quiet, _ := ctx.Value(quietKey{}).(bool); !quiet && now.Sub(seen) >= seenEvery {
		m.Put(ctx, keySeen, now.Unix())
		if m.GetString(ctx, keyID) == "" { // it is older than these
			m.Put(ctx, keyID, rest.NewID())
		}
	}
	units, err := s.unitsByCode(ctx)
	if err != nil {
		return nil, err
	}
	who := s.withReports(newPrincipal(a, active, units))
	who.First = m.GetString(ctx, keyFirst)
	return who, nil
}

// longestAgent is how much is kept of what a browser says it is.
const longestAgent = 300

// open starts a session with a new token.
func (s *Server) open(ctx context.Context, a account, post record.Post, first string, kept ...string) error {
	m := manager(ctx)
	for _, key := range m.Keys(ctx) {
		if !slices.Contains(kept, key) {
			m.Remove(ctx, key)
		}
	}
	if err := m.RenewToken(ctx); err != nil {
		return err
	}
	now := s.Now().Unix()
	m.Put(ctx, keyUser, a.user.ID)
	m.Put(ctx, keyPost, post.ID)
	m.Put(ctx, keyPrint, a.print)
	m.Put(ctx, keyBorn, now)
	m.Put(ctx, keySeen, now)
	m.Put(ctx, keyFirst, first)
	r := rest.RequestOf(ctx)
	m.Put(ctx, keyID, rest.NewID())
	m.Put(ctx, keyFrom, s.proxies.Client(r))
	agent := r.UserAgent()
	m.Put(ctx, keyAgent, agent[:min(len(agent), longestAgent)])
	return nil
}

func postByID(posts []record.Post, id string) (record.Post, bool) {
	i := slices.IndexFunc(posts, func(p record.Post) bool { return p.ID == id })
	if i < 0 {
		return record.Post{}, false
	}
	return posts[i], true
}
