package auth

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/alexedwards/scs/v2"

	"gongzhi/internal/access"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// baseKey holds the context of a request as it was before its session was loaded.
type baseKey struct{}

// Cookies and life of sessions.
const (
	SecureCookie      = "__Host-gongzhi"
	PlainCookie       = "gongzhi" // HTTP without TLS: a demonstration on this machine
	sessionIdle       = 30 * time.Minute
	sessionLife       = 12 * time.Hour
	lastUsedPrecision = time.Minute // how exactly the last use is kept: one write a minute, not one a request
)

// The values of a session.
const (
	keyUser        = "user"
	keyPost        = "post"
	keyStarted     = "born"
	keyLastUsed    = "seen"
	keyFingerprint = "print"

	keyID     = "id"     // by which its owner knows it
	keyFrom   = "from"   // the address
	keyAgent  = "agent"  // what the browser says it is
	keyProved = "proved" // when he last showed again who he is
	keyFirst  = "first"  // what he has to do before anything else
)

type (
	managerKey    struct{}
	unattendedKey struct{} // set on requests that machines make: they do not keep a session alive
)

// Unattended is the header of requests that a page makes by itself while nobody touches it.
const Unattended = "X-Gongzhi-Unattended"

func (s *Service) newManager(name string, secure bool) *scs.SessionManager {
	// Not scs.New: it starts a store of its own, with a goroutine that cannot be ended safely.
	m := &scs.SessionManager{Store: ctxStore{s.Sessions}, Codec: &sessionCodec{}, Lifetime: sessionLife, HashTokenInStore: true}
	m.Cookie = scs.SessionCookie{Name: name, Secure: secure, HttpOnly: true, SameSite: http.SameSiteLaxMode, Path: "/"}
	m.ErrorFunc = func(w http.ResponseWriter, r *http.Request, err error) {
		rest.Explain(r.Context(), s.Logger, err).Write(w)
	}
	return m
}

// WithSession loads the session of a request: under the __Host- name over TLS, under the plain name otherwise.
func (s *Service) WithSession(secureName, plainName string, next http.Handler) http.Handler {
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
			saved.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), baseKey{}, r.Context())))
		})
	}
	secure, plain := branch(s.newManager(secureName, true)), branch(s.newManager(plainName, false))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if s.Proxies.OverTLS(r) {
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

// MayHaveSession refuses to open a session over plain HTTP from afar: its cookie could be read on the way.
func (s *Service) MayHaveSession(r *http.Request) error {
	from, known := rest.Peer(r)
	if s.Proxies.OverTLS(r) || s.Demo || s.PlainHTTP || known && from.IsLoopback() {
		return nil
	}
	return procedure.Errorf(procedure.Forbidden, "auth.insecure", "当前连接未加密，不能登录。请改用 https:// 开头的地址。")
}

func manager(ctx context.Context) *scs.SessionManager {
	m, _ := ctx.Value(managerKey{}).(*scs.SessionManager)
	return m
}

// Principal returns the official of the request's session, or nil without one. A session that has expired, whose account is disabled,
// whose password was changed elsewhere, or whose post has ended is destroyed.
func (s *Service) Principal(ctx context.Context) (*access.Principal, error) {
	m := manager(ctx)
	if m == nil {
		return nil, nil
	}
	var who *access.Principal
	valid, err := s.CheckSession(ctx, keyUser, sessionIdle, func(user string) (fingerprint string, err error) {
		if who, err = s.Access.Principal(ctx, user, access.PostID(m.GetString(ctx, keyPost))); who == nil {
			return "", err
		}
		return who.Fingerprint, nil
	})
	if !valid {
		return nil, err
	}
	if m.Status(ctx) == scs.Modified && m.GetString(ctx, keyID) == "" { // an earlier release started it; it is being saved anyway
		m.Put(ctx, keyID, rest.NewID())
	}
	who.First = m.GetString(ctx, keyFirst)
	return s.Access.WithHotlineScope(who), nil
}

// longestAgent is how much is kept of what a browser says it is.
const longestAgent = 300

// open starts the session of an official.
func (s *Service) open(ctx context.Context, who *access.Principal, kept ...string) error {
	if err := s.StartSession(ctx, keyUser, who.User.ID, who.Fingerprint, kept...); err != nil {
		return err
	}
	m := manager(ctx)
	m.Put(ctx, keyPost, who.Active.ID)
	m.Put(ctx, keyFirst, who.First)
	r := rest.RequestOf(ctx)
	m.Put(ctx, keyID, rest.NewID())
	m.Put(ctx, keyFrom, s.Proxies.Client(r))
	agent := r.UserAgent()
	m.Put(ctx, keyAgent, agent[:min(len(agent), longestAgent)])
	return nil
}

// Refresh reads the session anew: a stream outlives the request that opened it, but not the session.
func (s *Service) Refresh(ctx context.Context) (*access.Principal, error) {
	m := manager(ctx)
	base, ok := ctx.Value(baseKey{}).(context.Context)
	if m == nil || !ok {
		return nil, nil
	}
	fresh, err := m.Load(base, m.Token(ctx))
	if err != nil {
		return nil, err
	}
	return s.Principal(context.WithValue(context.WithValue(fresh, managerKey{}, m), unattendedKey{}, true))
}

// WithoutActivity marks a request that a machine makes: it does not keep its session alive.
func WithoutActivity(ctx context.Context) context.Context {
	return context.WithValue(ctx, unattendedKey{}, true)
}
