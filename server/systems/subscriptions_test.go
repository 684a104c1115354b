package systems_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"testing"
	"time"

	webhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/events"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
	"gongzhi/server/servertest"
	"gongzhi/server/systems"
)

// subscriber is the hotline with a local receiver, to which it has subscribed.
type subscriber struct {
	*servertest.World
	dispatcher *events.Dispatcher
	origin     string
	path       string // of the subscription in the API
	secret     string
	filed      int

	mu      sync.Mutex
	respond http.HandlerFunc
	got     []received
}

type received struct {
	path   string
	header http.Header
	body   []byte
}

func (r received) signedWith(secret string) bool {
	verifier, err := webhooks.NewWebhook(secret)
	return err == nil && verifier.VerifyIgnoringTimestamp(r.body, r.header) == nil // the World has its own clock
}

// subscribe subscribes to all events. networks are added to the allow-list.
func subscribe(t *testing.T, networks string) *subscriber {
	t.Helper()
	s := &subscriber{}
	s.answers(http.StatusNoContent)

	receiver := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body) // a part fails the signature
		s.mu.Lock()
		s.got = append(s.got, received{r.URL.Path, r.Header, body})
		respond := s.respond
		s.mu.Unlock()
		respond(w, r)
	}))

	t.Cleanup(receiver.Close)
	s.origin, s.World = receiver.URL, withHotline(t, receiver.URL+","+networks)
	s.dispatcher = servertest.FeatureOf[*systems.Service](s.World).Dispatcher
	made := servertest.Read[systems.SubscriptionSecret](t,
		s.As("clerk").Do(post, hotline+"/subscriptions", servertest.Object{"url": receiver.URL + "/hook?key=hush"}))
	require.NotEmpty(t, made.Secret)

	s.path, s.secret = hotline+"/subscriptions/"+made.ID, made.Secret
	return s
}

const loopback = "127.0.0.1/32"

func (s *subscriber) responds(h http.HandlerFunc) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.respond = h
}

// answers sets the receiver's status, and its headers as pairs.
func (s *subscriber) answers(status int, headers ...string) {
	s.responds(func(w http.ResponseWriter, _ *http.Request) {
		for i := 0; i < len(headers); i += 2 {
			w.Header().Set(headers[i], headers[i+1])
		}
		w.WriteHeader(status)
	})
}

// files records a case of a unit, and returns the id of its event.
func (s *subscriber) files(unit string) string {
	s.filed++
	number := fmt.Sprintf("XW-ZR-2026-1%02d", s.filed)
	head, err := s.LastChange(s.T.Context())
	require.NoError(s.T, err)
	s.AppendScript(storetest.NewScriptBy(number, procedure.Actor{
		User: "somebody",
		Unit: unit,
		Role: procedure.DepartmentClerk,
	}, "XW"))
	changes, err := s.Changes(s.T.Context(), head, 1)
	require.NoError(s.T, err)
	return number + "_1_" + changes[0].Tag
}

// after advances time, runs the dispatcher, and returns what the receiver has got.
func (s *subscriber) after(d time.Duration) (got []received) {
	s.After(d)
	s.dispatcher.Dispatch(s.T.Context())
	s.dispatcher.Wait()
	s.mu.Lock()
	defer s.mu.Unlock()
	got, s.got = s.got, nil
	return got
}

func ids(got []received) (all []string) {
	for _, r := range got {
		all = append(all, r.header.Get("webhook-id"))
	}
	return all
}

// newest returns the first line of the delivery log.
func (s *subscriber) newest() record.Push {
	s.T.Helper()
	return servertest.Read[record.Page[record.Push]](s.T, s.As("operator").Do(get, s.path+"/deliveries", nil)).Items[0]
}

func TestEventsAreSignedAndLimitedToWhatTheAccountSees(t *testing.T) {
	t.Parallel()
	s := subscribe(t, loopback)
	s.files("XW-CZ")
	own := s.files("XW-TJ")
	got := s.after(0)
	require.Equal(t, []string{own}, ids(got))
	require.True(t, got[0].signedWith(s.secret))
	require.JSONEq(t,
		`{"id":"`+own+
			`","type":"case.started","timestamp":"2026-09-01T01:00:00Z","data":{"case":"XW-ZR-2026-102","seq":1,"kind":"admission"}}`,
		string(got[0].body),
	)
	require.Empty(t, s.after(time.Hour), "what has arrived is not sent again")

	next := servertest.Read[systems.SubscriptionSecret](t, s.As("clerk").Do(post, s.path+"/secret", nil)).Secret
	succeeds(s.As("operator"), post, s.path+"/ping", nil)
	got = s.after(0)
	require.True(t, got[0].signedWith(s.secret) && got[0].signedWith(next))
	succeeds(s.As("operator"), post, s.path+"/resend", servertest.Object{"id": own})
	got = s.after(events.Overlap)
	require.Equal(t, []string{own}, ids(got))
	require.True(t, !got[0].signedWith(s.secret) && got[0].signedWith(next))

	succeeds(s.As("operator"), post, s.path+"/resend", servertest.Object{"id": own})
	succeeds(s.As("admin"), put, hotline,
		settings("revision", 1, "disabled", false, "scopes", []string{record.ScopeStart}))
	require.Empty(t, s.after(0), "it has lost sight of the case since")
	require.Contains(t, s.As("clerk").Do(get, s.path+"/deliveries?state=withheld", nil).Body.String(), own)
}

func TestAFailingReceiverIsRetriedListedAndResent(t *testing.T) {
	t.Parallel()
	s := subscribe(t, loopback)
	s.answers(http.StatusBadGateway)
	id := s.files("XW-TJ")
	require.Len(t, s.after(0), 1)
	require.Empty(t, s.after(4*time.Second))
	require.Empty(t, incidents(s.World), "one failure is no incident")
	require.Equal(t, []string{id}, ids(s.after(time.Second)))
	require.Contains(t, incidents(s.World), "正在重试")
	for range 8 {
		require.Len(t, s.after(day), 1)
	}
	require.Empty(t, s.after(day), "ten attempts")
	require.Equal(t, record.PushFailed, s.newest().State)
	require.Contains(t, incidents(s.World), "已停止重试")

	require.NoError(t, servertest.FeatureOf[*systems.Service](s.World).Chores(t.Context()))
	auditor := s.As("auditor")
	require.NotRegexp(t,
		"hush|whsec_",
		incidents(s.World)+s.Kept()+s.Log.String()+auditor.Do(get, "/deeds", nil).Body.String()+
			auditor.Do(get, "/service-accounts", nil).Body.String(),
	)

	s.answers(http.StatusOK)
	require.EqualValues(t, 1,
		servertest.Read[systems.Resent](t, s.As("operator").Do(post, s.path+"/resend", servertest.Object{})).Count)
	require.Equal(t, []string{id}, ids(s.after(0)))
	require.Len(t, s.newest().Attempts, 11)
	require.Empty(t, incidents(s.World))
}

// Retries wait behind the first attempts of a backlog, so the second failure is that of another event.
func TestABacklogOfFirstFailuresIsListed(t *testing.T) {
	t.Parallel()
	s := subscribe(t, loopback)
	s.answers(http.StatusBadGateway)
	s.files("XW-TJ")
	s.files("XW-TJ")
	require.Len(t, s.after(0), 2)
	require.Regexp(t, "2 个事件无法推送至.*对方返回 502", incidents(s.World))
}

func TestTheResponsiblePersonHearsDailyOfLateAnswers(t *testing.T) {
	t.Parallel()
	w := withHotline(t, "")
	issue(w, 90)
	told := func() int64 {
		require.NoError(t, servertest.FeatureOf[*systems.Service](w).Chores(t.Context()))
		return int64(w.Rows("outbox"))
	}
	script := storetest.NewScript("XW-ZR-2026-101")

	task := script.Task(procedure.Holder{
		Unit: "XW-TJ",
		Role: procedure.Service,
		User: procedure.ServiceUser("hotline"),
	}, 3)

	w.AppendScript(script)
	require.Equal(t, int64(w.Rows("outbox")), told(), "it is not late yet")
	script.Add(procedure.TaskReminded, procedure.SystemClock, "",
		procedure.Reminded{Task: task, Rung: procedure.RungRed})
	w.AppendScript(script)
	before := int64(w.Rows("outbox"))
	require.Equal(t, []int64{before + 1, before + 1}, []int64{told(), told()})

	w.After(day)
	require.Equal(t, before+2, told())
}

func TestReceiversThatRedirectHangOrAskForAPause(t *testing.T) {
	t.Parallel()
	s := subscribe(t, loopback)
	lastError := func() string { return s.newest().Attempts[len(s.newest().Attempts)-1].Error }
	s.answers(http.StatusTemporaryRedirect, "Location", s.origin+"/elsewhere")
	first := s.files("XW-TJ")
	require.Len(t, s.after(0), 1, "the redirect is not followed")
	require.Contains(t, lastError(), "不支持跳转")

	s.responds(func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() })
	s.dispatcher.Client.Timeout = 20 * time.Millisecond
	s.after(time.Minute)
	require.Contains(t, lastError(), "超时")
	s.dispatcher.Client.Timeout = events.Timeout

	s.answers(http.StatusTooManyRequests, "Retry-After", "7200")
	require.Contains(t, ids(s.after(time.Hour)), first)
	second := s.files("XW-TJ")
	require.Empty(t, s.after(time.Hour), "the pause holds for new events too")

	s.answers(http.StatusGone)
	require.Len(t, s.after(time.Hour), 1)
	third := s.files("XW-TJ")
	require.Empty(t, s.after(day))
	require.Contains(t, incidents(s.World), "410")
	servertest.RefusedWith(t, s.As("clerk").Do(post, s.path+"/ping", nil), 409, "subscription.paused")
	s.answers(http.StatusOK)
	succeeds(s.As("clerk"), put, s.path, servertest.Object{"paused": false})
	require.ElementsMatch(t, []string{first, second, third}, ids(s.after(0)))
}

func TestReceiversAreLimitedToTheAllowList(t *testing.T) {
	t.Parallel()
	s := subscribe(t, "") // the receiver is listed, and its network is not
	s.files("XW-TJ")
	require.Empty(t, s.after(0))
	require.Contains(t, s.newest().Attempts[0].Error, "GONGZHI_WEBHOOK_HOSTS")

	unlisted := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(unlisted.Close)
	clerk, host := s.As("clerk"), s.origin[len("http://"):]
	for address, code := range map[string]string{
		unlisted.URL:         "subscription.host",
		host:                 "subscription.url",
		"http://a:b@" + host: "subscription.url",
		s.origin + "/a b":    "subscription.url",
	} {
		servertest.RefusedWith(t, clerk.Do(post, hotline+"/subscriptions", servertest.Object{"url": address}),
			422, code)
		servertest.RefusedWith(t, clerk.Do(put, s.path, servertest.Object{"url": address}), 422, code)
	}
	servertest.RefusedWith(t, clerk.Do(post, hotline+"/subscriptions", servertest.Object{
		"url": s.origin + "/hook?key=hush",
	}), 409, "subscription.exists")
	servertest.RefusedWith(t, clerk.Do(post, hotline+"/subscriptions", servertest.Object{
		"url":   s.origin,
		"types": []string{"case.done"},
	}), 422, "event.type")
	succeeds(clerk, post, hotline+"/subscriptions", servertest.Object{
		"url":   " " + s.origin + " ",
		"types": []string{"case.closed"},
	})
}

func TestTheFeedHasEveryEventOnceInOrder(t *testing.T) {
	t.Parallel()
	w := withHotline(t, "")
	city, other := w.System("city", "XW", record.ScopeRead), w.System("other", "HC", record.ScopeRead)
	read := func(c *servertest.Client, after, filter string) (all []events.FeedEvent, next string) {
		for page := (systems.FeedPage{Next: after, More: true}); page.More; next = page.Next {
			page = servertest.ReadOK[systems.FeedPage](t, c.Do(get, "/events?limit=3&after="+page.Next+filter, nil))
			all = append(all, page.Items...)
		}
		return all, next
	}
	past, now := read(city, "now", "")
	require.Empty(t, past)
	script := storetest.Full("XW-ZR-2026-100")
	w.AppendScript(script)

	got, end := read(city, now, "")
	want := slices.DeleteFunc(slices.Clone(script.Events), func(e procedure.Event) bool {
		return !events.IsKnownType(e.Type)
	})
	require.Len(t, got, len(want))
	for i, e := range got {
		require.Equal(t, want[i].Seq, e.Data.Seq)
	}
	for _, k := range events.Kinds() {
		if k.Type == procedure.CaseCorrected { // it needs a stored command: see the simulator's stories of corrections
			continue
		}
		require.True(t, slices.ContainsFunc(got, func(e events.FeedEvent) bool { return e.Type == k.Type }), k.Type)
	}
	raw, err := json.Marshal(got)
	require.NoError(t, err)
	require.False(t, servertest.Chinese(string(raw)), "nothing that a person has written: %s", raw)
	closed, _ := read(city, "", "&type=case.closed&case="+script.Number)
	require.Len(t, closed, 1)
	require.NotEmpty(t, closed[0].Data.State)
	unseen, otherEnd := read(other, "", "")
	require.Empty(t, unseen)
	require.Equal(t, end, otherEnd, "the cursor passes what the reader does not see")

	servertest.RefusedWith(t, city.Do(get, "/events?after=x", nil), 422, "cursor.invalid")
	servertest.RefusedWith(t, city.Do(get, "/events?after=99999", nil), 409, "cursor.ahead")
	servertest.RefusedWith(t, city.Do(get, "/events?type=closed", nil), 422, "event.type")
}
