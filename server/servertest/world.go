// Package servertest is the fixture of the API's tests: a small district on the real store, with a fake engine, behind
// the real server and the modules of the core. It imports no feature; each feature has a package that adds itself.
// Tests arrange cases with builders that append real events, and pass in the procedures that they need.
package servertest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"reflect"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/store"
	"gongzhi/internal/store/stores"
	"gongzhi/internal/store/storetest"
	"gongzhi/server/rest"
)

// Password is the password of every account.
const Password = "Yunting-2026-xw"

// Monday is the World's case time, 21 September 2026.
var Monday = time.Date(2026, 9, 21, 10, 0, 0, 0, calendar.Zone)

// World is a small district with one case in it, and a server in front of it.
type World struct {
	*stores.Store
	Engine
	T         *testing.T
	App       *App
	Log       *bytes.Buffer
	Kind      procedure.Procedure // the procedure of the sample case; a test may change it between two requests
	TaskID    string              // the open task of the sample case
	Broken    error               // what reading a case fails with
	Vitals    fakeVitals
	Inspector fakeInspector
	Incident  string // one of those in stock
	Robot     robot
	reader    reader

	mu    sync.Mutex // guards the fields below
	Now   time.Time  // engine time
	Clock procedure.Clock
	Blobs map[string][]byte
}

// New returns a World with the sample case. It has only the features and built-in procedures that a change adds.
func New(t *testing.T, change ...func(*Config)) *World {
	t.Helper()
	w, c := configure(t, change)
	w.TaskID = sampleTaskID
	if reflect.DeepEqual(c.Case, SampleCase()) && reflect.DeepEqual(c.Task, SampleTask()) {
		w.open(&sampleTown, c)
		return w
	}
	w.open(&town, c)
	require.NoError(t, fileSample(t.Context(), w.Store, c))
	return w
}

// NewEmpty returns a World without units, accounts and cases, as after the first start of a program.
func NewEmpty(t *testing.T, change ...func(*Config)) *World {
	t.Helper()
	w, c := configure(t, change)
	c.Demo = false
	w.open(&emptyDatabase, c)
	return w
}

// configure returns a World without a store, and its configuration after the changes.
func configure(t *testing.T, change []func(*Config)) (*World, Config) {
	w := &World{
		T:     t,
		Log:   &bytes.Buffer{},
		Kind:  casestest.Procedure(),
		Now:   Monday,
		Clock: procedure.RealClock(),
		Blobs: map[string][]byte{},
	}

	w.reader.w = w
	c := Config{
		Case:       SampleCase(),
		Task:       SampleTask(),
		Intakes:    map[procedure.Kind]hook.Intake{w.Kind.Kind: Intake()},
		Reader:     &w.reader,
		SSO:        obliging{now: func() time.Time { return w.Now }},
		Rehearser:  &Rehearsing{},
		Demo:       true,
		DemoClock:  jumper{w},
		DemoFaults: &fakeFaults{},
	}

	for _, apply := range change {
		apply(&c)
	}
	return w, c
}

// open gives a World its copy of a database, and its services.
func (w *World) open(database *storetest.Template, c Config) {
	names := map[procedure.Kind]string{}
	for _, p := range w.builtIn(c.Procedures) {
		names[p.Kind] = p.Name
	}
	w.Store = database.Copy(w.T, store.Options{Now: w.engineTime, Kinds: names, Intakes: maps.Clone(c.Intakes)})
	require.NoError(w.T, w.EncryptWith(w.T.Context(), storetest.SealKey))
	w.Engine.store = w.Store
	w.reader.Reader = w.Store.Reader()
	w.assemble(c)
}

// builtIn returns a test's procedures after the sample one, unless one of them takes its place.
func (w *World) builtIn(procedures []procedure.Procedure) []procedure.Procedure {
	if slices.ContainsFunc(procedures, func(p procedure.Procedure) bool { return p.Kind == w.Kind.Kind }) {
		return procedures
	}
	return append([]procedure.Procedure{w.Kind}, procedures...)
}

// AllowEarlierSteps lets applications name an earlier version of their steps. Such a case stands for one that an
// earlier release has left running.
func (w *World) AllowEarlierSteps() { w.App.Cases.FilesEarlierSteps = true }

// Lock locks the clocks and the blobs, and returns the function that unlocks them.
func (w *World) Lock() func() {
	w.mu.Lock()
	return w.mu.Unlock
}

func (w *World) engineTime() time.Time {
	defer w.Lock()()
	return w.Now
}

func (w *World) caseClock() procedure.Clock {
	defer w.Lock()()
	return w.Clock
}

// lockedWriter lets several goroutines log.
type lockedWriter struct {
	mu sync.Mutex
	w  io.Writer
}

func (l *lockedWriter) Write(b []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.w.Write(b)
}

// Client is a browser: it keeps its cookie.
type Client struct {
	T      *testing.T
	H      http.Handler
	Cookie string
	Head   http.Header
	Addr   string
}

// Client returns a client without a session.
func (w *World) Client() *Client { return NewClient(w.T, w.App.Server.Handler()) }

// NewClient returns a client of any handler, without a session.
func NewClient(t *testing.T, h http.Handler) *Client {
	return &Client{T: t, H: h, Head: http.Header{}, Addr: "127.0.0.1:5000"}
}

// As returns a client that is signed in as a user.
func (w *World) As(login string) *Client {
	w.T.Helper()
	c := w.Client()
	Expect(w.T, http.StatusOK,
		c.Do(http.MethodPost, "/session", map[string]string{"login": login, "password": Password}))
	return c
}

var keys atomic.Int64

// NewKey returns a unique idempotency key.
func NewKey() string { return fmt.Sprintf("key-%016d", keys.Add(1)) }

// Do sends a request with a new idempotency key. The body is an apiclient.Content, JSON, raw text, or nothing. A path
// with two leading slashes is a page of the site, not a route of the API.
func (c *Client) Do(method, path string, body any, heads ...string) *httptest.ResponseRecorder {
	c.T.Helper()
	return c.Keyed(NewKey(), method, path, body, heads...)
}

// Keyed is like Do with a given idempotency key.
func (c *Client) Keyed(key, method, path string, body any, heads ...string) *httptest.ResponseRecorder {
	c.T.Helper()
	var reader io.Reader
	media := "application/json"
	switch b := body.(type) {
	case nil:
	case apiclient.Content:
		reader = bytes.NewReader(b.Data)
		media = b.Type
	case string:
		reader = strings.NewReader(b)
	case []byte:
		reader = bytes.NewReader(b)
	default:
		raw, err := json.Marshal(b)
		require.NoError(c.T, err)
		reader = bytes.NewReader(raw)
	}

	address := urlpath.API + path
	if strings.HasPrefix(path, "//") {
		address = path[1:]
	}
	r := httptest.NewRequestWithContext(c.T.Context(), method, address, reader)
	r.RemoteAddr = c.Addr
	r.Header = c.Head.Clone()
	if body != nil {
		r.Header.Set("Content-Type", media)
	}
	if key != "" {
		r.Header.Set(rest.KeyHeader, key)
	}
	if c.Cookie != "" {
		r.Header.Set("Cookie", c.Cookie)
	}

	for i := 0; i+1 < len(heads); i += 2 {
		r.Header.Set(heads[i], heads[i+1])
	}
	rec := httptest.NewRecorder()
	c.H.ServeHTTP(rec, r)
	for _, k := range rec.Result().Cookies() {
		c.Cookie = k.Name + "=" + k.Value
	}

	return rec
}

// Read decodes a JSON response.
func Read[T any](t *testing.T, r *httptest.ResponseRecorder) T {
	t.Helper()
	var v T
	require.NoError(t, json.Unmarshal(r.Body.Bytes(), &v), r.Body.String())
	return v
}

// Expect asserts the status of a response, and returns the response.
func Expect(t *testing.T, status int, r *httptest.ResponseRecorder) *httptest.ResponseRecorder {
	t.Helper()
	require.Equal(t, status, r.Code, r.Body.String())
	return r
}

// ReadOK decodes a JSON response whose status must be 200.
func ReadOK[T any](t *testing.T, r *httptest.ResponseRecorder) T {
	t.Helper()
	return Read[T](t, Expect(t, http.StatusOK, r))
}

// RefusedWith asserts that a response is a problem in Chinese with the given status and code.
func RefusedWith(t *testing.T, r *httptest.ResponseRecorder, status int, code string) rest.Problem {
	t.Helper()
	require.Equal(t, status, r.Code, r.Body.String())
	require.Equal(t, rest.ProblemType, r.Header().Get("Content-Type"))
	p := Read[rest.Problem](t, r)
	require.Equal(t, code, p.Code, r.Body.String())
	require.Equal(t, status, p.Status)
	require.Equal(t, procedure.FullStop(p.Detail), p.Detail, "a sentence ends with a full stop")
	require.Truef(t, Chinese(p.Detail) && Chinese(p.Title), "%q is not Chinese", p.Detail)
	return p
}

// Chinese reports whether s contains a Chinese character.
func Chinese(s string) bool {
	return strings.ContainsFunc(s, func(r rune) bool { return r >= 0x4e00 && r <= 0x9fff })
}

// TaskPath returns the API path of a task.
func (w *World) TaskPath(id string) string { return "/tasks/" + id }
