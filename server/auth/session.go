package auth

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/alexedwards/scs/v2"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/server/rest"
)

// baseKey holds the context of a request as it was before its session was loaded.
type baseKey struct{}

// Cookie names and session lifetimes.
const (
	SecureCookie      = "__Host-gongzhi"
	PlainCookie       = "gongzhi" // HTTP without TLS: a demonstration on this machine
	sessionIdle       = 30 * time.Minute
	sessionLife       = 12 * time.Hour
	lastUsedPrecision = time.Minute // one write a minute, not one a request
)

// Keys of session values. They are stored, so they must not change.
const (
	keyUser        = "user"
	keyPost        = "post"
	keyStarted     = "born"
	keyLastUsed    = "seen"
	keyFingerprint = "print"

	keyID     = "id"     // identifies the session in its user's list of sessions and in unsavedUses
	keyFrom   = "from"   // the client address
	keyAgent  = "agent"  // the User-Agent header
	keyProved = "proved" // time of the last re-authentication
	keyFirst  = "first"  // the pending setup step

	keyDemoEntry = "demo" // set if the session was started without a password, in the fictional district
)

type (
	managerKey    struct{}
	unattendedKey struct{} // set on background requests, which do not keep a session alive
)

// Unattended is the header that marks background requests, which do not keep a session alive.
const Unattended = "X-Gongzhi-Unattended"

// newSessionManager returns a session manager whose cookie is called name. secure limits the cookie to TLS.
func (s *Service) newSessionManager(name string, secure bool) *scs.SessionManager {
	// Not scs.New: it starts a store of its own, with a goroutine that cannot be ended safely.
	m := &scs.SessionManager{
		Store:            ctxStore{s.Sessions, s},
		Codec:            &sessionCodec{},
		Lifetime:         sessionLife,
		HashTokenInStore: true,
	}

	m.Cookie = scs.SessionCookie{
		Name:     name,
		Secure:   secure,
		HttpOnly: true,
		SameSite: http.SameSiteLaxMode,
		Path:     s.Site.Base + "/",
	}

	// browsers accept None only over TLS; writes from other sites are refused by their origin
	if secure && len(s.Site.Frames) > 0 {
		m.Cookie.SameSite = http.SameSiteNoneMode
	}
	m.ErrorFunc = s.answerSessionFailure
	return m
}

// WithSession is middleware that loads and saves the session. It uses the cookie secureName (__Host-) over TLS, and
// plainName otherwise.
func (s *Service) WithSession(secureName, plainName string, next http.Handler) http.Handler {
	branch := func(m *scs.SessionManager) http.Handler {
		saved := m.LoadAndSave(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), managerKey{}, m)))
		}))
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if has, err := r.Cookie(m.Cookie.Name); err == nil {
				news := cookieFilter{
					ResponseWriter: w,
					sent:           has,
					signsOut:       r.Method == http.MethodDelete && strings.HasSuffix(r.URL.Path, "/session"),
				}
				defer news.dropRedundantCookies() // for a response without a body
				w = news
			}
			ctx := context.WithValue(r.Context(), baseKey{}, r.Context())
			ctx = context.WithValue(ctx, useKey{}, &sessionUse{})
			saved.ServeHTTP(&sessionResponse{ResponseWriter: w}, r.WithContext(ctx))
		})
	}

	secure := branch(s.newSessionManager(s.Site.CookieName(secureName), true))
	plain := branch(s.newSessionManager(plainName, false))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if s.Proxies.OverTLS(r) {
			secure.ServeHTTP(w, r)
			return
		}
		plain.ServeHTTP(w, r)
	})
}

// cookieFilter filters Set-Cookie headers. It drops a cookie that the browser has just sent, and drops a deletion
// unless the user signs out. The session manager sets both whenever it touches or ends a session, and a late response
// would then overwrite the cookie of a user who has signed in since. A stale cookie is harmless.
type cookieFilter struct {
	http.ResponseWriter
	sent     *http.Cookie
	signsOut bool
}

func (w cookieFilter) dropRedundantCookies() {
	if set := w.Header()["Set-Cookie"]; len(set) > 0 {
		w.Header()["Set-Cookie"] = slices.DeleteFunc(set, func(c string) bool {
			return strings.HasPrefix(c, w.sent.Name+"="+w.sent.Value+";") ||
				(!w.signsOut && strings.HasPrefix(c, w.sent.Name+"=;"))
		})
	}
}

func (w cookieFilter) WriteHeader(code int) {
	w.dropRedundantCookies()
	w.ResponseWriter.WriteHeader(code)
}

func (w cookieFilter) Write(b []byte) (int, error) {
	w.dropRedundantCookies()
	return w.ResponseWriter.Write(b)
}

// Unwrap returns the underlying ResponseWriter, which http.ResponseController needs.
func (w cookieFilter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// MayHaveSession returns a refusal if r came over plain HTTP from a remote machine, where a session cookie could be
// intercepted. It returns nil otherwise, and always in a public demo or if PlainHTTP is set.
func (s *Service) MayHaveSession(r *http.Request) error {
	from, known := rest.Peer(r)
	if s.Proxies.OverTLS(r) || s.IsFictional() || s.PlainHTTP || (known && from.IsLoopback()) {
		return nil
	}
	return procedure.Errorf(procedure.Forbidden, "auth.insecure",
		"当前连接未加密，无法登录。请改用 https:// 开头的地址。")
}

func sessionManager(ctx context.Context) *scs.SessionManager {
	m, _ := ctx.Value(managerKey{}).(*scs.SessionManager)
	return m
}

// Principal returns the official of the request's session, or nil without one. A session that has expired, whose
// account is disabled, whose password was changed elsewhere, or whose post has ended is destroyed.
func (s *Service) Principal(ctx context.Context) (*access.Principal, error) {
	m := sessionManager(ctx)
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

	who.First = m.GetString(ctx, keyFirst)
	return who, nil
}

// maxUserAgent is how many bytes of the User-Agent header are stored.
const maxUserAgent = 300

// startOfficialSession starts a session that also holds the active post, the pending setup step and the client's
// address and browser. kept names the values to carry over from the previous session.
func (s *Service) startOfficialSession(ctx context.Context, who *access.Principal, kept ...string) error {
	if err := s.StartSession(ctx, keyUser, who.User.ID, who.Fingerprint, kept...); err != nil {
		return err
	}
	m := sessionManager(ctx)
	m.Put(ctx, keyPost, who.Active.ID)
	m.Put(ctx, keyFirst, who.First)
	r := rest.RequestOf(ctx)
	m.Put(ctx, keyFrom, s.Proxies.Client(r))
	agent := r.UserAgent()
	m.Put(ctx, keyAgent, agent[:min(len(agent), maxUserAgent)])
	return nil
}

// Refresh reloads the session and returns its principal, or nil if it has ended. Long-lived streams call it so that
// they do not outlive their session.
func (s *Service) Refresh(ctx context.Context) (*access.Principal, error) {
	m := sessionManager(ctx)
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

// WithoutActivity marks a context as that of a background request, which does not keep its session alive.
func WithoutActivity(ctx context.Context) context.Context {
	return context.WithValue(ctx, unattendedKey{}, true)
}
