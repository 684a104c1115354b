package auth

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/alexedwards/scs/v2"

	"gongzhi/internal/access"
	"gongzhi/internal/platform/dberror"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// ctxStore makes scs use the methods that take a context, and stores each session with its user.
type ctxStore struct {
	Sessions
	service *Service
}

// CommitCtx stores a session together with the user that its data names.
func (c ctxStore) CommitCtx(ctx context.Context, token string, data []byte, expiry time.Time) error {
	h, err := decodeSession("", data)
	if err != nil {
		return err
	}
	return c.service.saveSession(ctx, h, func(ctx context.Context) error {
		return c.Save(ctx, h.stringValue(keyUser), token, data, expiry)
	})
}

// DeleteCtx ends a session. During SignOut an unwritable database is only logged, so that scs still expires the cookie.
func (c ctxStore) DeleteCtx(ctx context.Context, token string) error {
	err := c.Sessions.DeleteCtx(ctx, token)
	if dberror.IsUnwritable(err) && ctx.Value(signOutKey{}) != nil {
		c.service.Logger.WarnContext(ctx, "a session is not deleted at sign-out", "error", err)
		return nil
	}
	return err
}

// StoredSession is a decoded session from the store.
type StoredSession struct {
	name   string // the session's key in the store
	values map[string]any
}

func decodeSession(name string, data []byte) (StoredSession, error) {
	_, values, err := scs.GobCodec{}.Decode(data)
	if err != nil {
		return StoredSession{}, fmt.Errorf("read a session: %w", err)
	}
	return StoredSession{name, values}, nil
}

func (h StoredSession) stringValue(key string) string { v, _ := h.values[key].(string); return v }

func (h StoredSession) timeValue(key string) time.Time {
	v, _ := h.values[key].(int64)
	return time.Unix(v, 0)
}

// sessionsOf returns all stored sessions of a user. One that looks idle may be in use on a server that
// could not store that.
func (s *Service) sessionsOf(ctx context.Context, user string) ([]StoredSession, error) {
	kept, err := s.Sessions.OfUser(ctx, user)
	if err != nil {
		return nil, err
	}
	var all []StoredSession
	for name, data := range kept {
		h, err := decodeSession(name, data)
		if err != nil {
			return nil, err
		}
		all = append(all, h)
	}
	return all, nil
}

// validSessionsOf returns a user's valid sessions, most recently used first.
func (s *Service) validSessionsOf(ctx context.Context, user string) ([]StoredSession, error) {
	a, err := s.Access.Account(ctx, user)
	if err != nil {
		return nil, err
	}

	all, err := s.sessionsOf(ctx, user)
	if err != nil {
		return nil, err
	}
	for _, h := range all {
		h.values[keyLastUsed] = s.unsaved.latest(h.stringValue(keyID), h.timeValue(keyLastUsed)).Unix()
	}

	all = slices.DeleteFunc(all, func(h StoredSession) bool {
		isIdle := s.Clock.Engine().Sub(h.timeValue(keyLastUsed)) >= sessionIdle
		return isIdle || h.stringValue(keyFingerprint) != a.Fingerprint
	})

	slices.SortFunc(all, func(a, b StoredSession) int {
		return cmp.Or(
			b.timeValue(keyLastUsed).Compare(a.timeValue(keyLastUsed)),
			b.timeValue(keyStarted).Compare(a.timeValue(keyStarted)),
			strings.Compare(a.name, b.name),
		)
	})
	return all, nil
}

// EndSessions ends the sessions of a user for which match returns true.
func (s *Service) EndSessions(ctx context.Context, user string, match func(StoredSession) bool) error {
	all, err := s.sessionsOf(ctx, user)
	if err != nil {
		return err
	}
	names := slicex.FilterMap(all, func(h StoredSession) (string, bool) { return h.name, match(h) })
	if len(names) == 0 {
		return nil
	}
	return s.Sessions.End(ctx, names...)
}

// EndAllSessions signs a user out everywhere.
func (s *Service) EndAllSessions(ctx context.Context, user string) error {
	return s.EndSessions(ctx, user, func(StoredSession) bool { return true })
}

func (s *Service) listSessions(ctx context.Context, _ *rest.None) (*rest.Reply[[]OwnSession], error) {
	all, err := s.validSessionsOf(ctx, access.From(ctx).User.ID)
	here := sessionManager(ctx).GetString(ctx, keyID)
	views := make([]OwnSession, len(all))
	for i, h := range all {
		clock := s.Clock.Mapping()
		views[i] = OwnSession{
			ID:      h.stringValue(keyID),
			Here:    h.stringValue(keyID) == here,
			Since:   clock.Case(h.timeValue(keyStarted)),
			Seen:    clock.Case(h.timeValue(keyLastUsed)),
			From:    h.stringValue(keyFrom),
			Browser: describeBrowser(h.stringValue(keyAgent)),
		}
	}

	return rest.Answer(views), err
}

func (s *Service) endSession(ctx context.Context, in *rest.IDPath) (*rest.Done, error) {
	found := false
	err := s.EndSessions(ctx, access.From(ctx).User.ID, func(h StoredSession) bool {
		match := h.stringValue(keyID) == in.ID
		found = found || match
		return match
	})
	if err == nil && !found {
		err = procedure.ErrNotFound
	}
	return &rest.Done{}, err
}

func (s *Service) endOtherSessions(ctx context.Context, _ *rest.None) (*rest.Done, error) {
	here := sessionManager(ctx).GetString(ctx, keyID)
	return &rest.Done{}, s.EndSessions(ctx, access.From(ctx).User.ID, func(h StoredSession) bool {
		return h.stringValue(keyID) != here
	})
}

// User-Agent tokens of browsers and systems, in matching order: most browsers also name the engines that they derive
// from.
var (
	browsers = [][2]string{
		{"wxwork", "企业微信"},
		{"MicroMessenger", "微信"},
		{"DingTalk", "钉钉"},
		{"Lark", "飞书"},
		{"Edg", "Edge"},
		{"QQBrowser", "QQ 浏览器"},
		{"360", "360 浏览器"},
		{"MetaSr", "搜狗浏览器"},
		{"HuaweiBrowser", "华为浏览器"},
		{"Firefox", "Firefox"},
		{"Chrome", "Chrome"},
		{"Safari", "Safari"},
		{"Trident", "IE 浏览器"},
	}
	systems = [][2]string{
		{"HarmonyOS", "鸿蒙"},
		{"OpenHarmony", "鸿蒙"},
		{"Android", "安卓手机"},
		{"iPhone", "iPhone"},
		{"iPad", "iPad"},
		{"Windows", "Windows 电脑"},
		{"Macintosh", "苹果电脑"},
		{"Linux", "Linux 电脑"},
	}
)

// describeBrowser returns the operating system and browser that a User-Agent header names, in Chinese words for the
// list of sessions.
func describeBrowser(agent string) string {
	named := func(list [][2]string) string {
		if i := slices.IndexFunc(list, func(k [2]string) bool { return strings.Contains(agent, k[0]) }); i >= 0 {
			return list[i][1]
		}
		return ""
	}
	browser, system := named(browsers), named(systems)
	switch {
	case browser == "" && system == "":
		return "其他程序"
	case browser == "" || system == "":
		return browser + system
	}
	return system + "上的 " + browser
}
