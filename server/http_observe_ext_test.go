package server_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	sdktrace "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/sdk/trace/tracetest"

	"gongzhi/internal/access/policy"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/telemetry"
	"gongzhi/server"
	"gongzhi/server/servertest"
)

// logLines are the lines of the log with a message.
func logLines(w *servertest.World, t *testing.T, message string) []map[string]any {
	t.Helper()
	var found []map[string]any
	for line := range strings.Lines(w.Log.String()) {
		var m map[string]any
		require.NoError(t, json.Unmarshal([]byte(line), &m))
		if m["msg"] == message {
			found = append(found, m)
		}
	}
	return found
}

// TestRequestsAreSeen: one line, one measure and one span a request say which route and which case, under one number.
func TestRequestsAreSeen(t *testing.T) {
	t.Parallel()
	spans := tracetest.NewInMemoryExporter()
	provider := sdktrace.NewTracerProvider(sdktrace.WithSyncer(spans))
	var mu sync.Mutex
	var measured []server.Answered
	w := servertest.New(t, func(o *servertest.Config) {
		o.Traces = provider
		o.Measure = func(a server.Answered) {
			mu.Lock()
			defer mu.Unlock()
			measured = append(measured, a)
		}
	})
	c := w.As("clerk")
	w.Log.Reset()
	spans.Reset()
	measured = nil

	r := c.Do(http.MethodGet, "/cases/XW-ZR-2026-014", nil)
	require.Equal(t, 200, r.Code)
	id := r.Header().Get("X-Request-Id")
	require.Len(t, id, 12)
	line := logLines(w, t, "request")[0]
	require.Equal(t, "/cases/{number}", line["route"])
	require.Equal(t, "XW-ZR-2026-014", line["case"])
	require.Equal(t, id, line["request"])
	require.InDelta(t, 200, line["status"], 0)
	require.Len(t, spans.GetSpans(), 1)
	span := spans.GetSpans()[0]
	require.Equal(t, "GET /cases/{number}", span.Name)
	require.Equal(t, span.SpanContext.TraceID().String(), line["trace"])
	require.Contains(t, span.Attributes, telemetry.Case.String("XW-ZR-2026-014"))
	require.Equal(t, []server.Answered{{Method: "GET", Route: "/cases/{number}", Status: 200}}, measured)

	// A task and a command belong to a case as well; what fails is found under the number that the person was told.
	c.Do(http.MethodGet, "/tasks/"+w.TaskID, nil)
	w.Broken = errors.New("disk")
	p := servertest.RefusedWith(t, c.Do(http.MethodGet, "/cases/XW-ZR-2026-014/events", nil), 500, "server.fault")
	lines := logLines(w, t, "request")
	require.Equal(t, "XW-ZR-2026-014", lines[1]["case"])
	require.Equal(t, p.Reference, lines[2]["request"])
	require.Equal(t, p.Reference, logLines(w, t, "request failed")[0]["request"])

	// A trace that the caller brings is not gone on with.
	w.Broken = nil
	spans.Reset()
	c.Do(http.MethodGet, "/cases", nil, "Traceparent", "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01")
	require.NotEqual(t, "0af7651916cd43dd8448eb211c80319c", spans.GetSpans()[0].SpanContext.TraceID().String())
	require.False(t, spans.GetSpans()[0].Parent.IsValid())
}

func TestARequestsLineNamesItsCaller(t *testing.T) {
	t.Parallel()
	w := servertest.New(t, func(o *servertest.Config) { o.TrustedProxies = []string{"127.0.0.1"} })
	direct := w.As("clerk")
	direct.Addr = "127.0.0.2:4"
	proxied := w.Client()
	proxied.Head.Set("X-Forwarded-Proto", "https")
	servertest.Expect(t, http.StatusOK, servertest.Login(proxied, "clerk", servertest.Password))
	system := w.System("oa", "XW", record.Scopes()...)

	for name, c := range map[string]struct {
		client  *servertest.Client
		path    string
		status  int
		account any
		address string
	}{
		"behind the proxy":    {proxied, "/cases", http.StatusOK, "clerk", "2001:db8::9"},
		"not through a proxy": {direct, "/cases", http.StatusOK, "clerk", "127.0.0.2"},
		"refused":             {proxied, "/deeds", http.StatusForbidden, "clerk", "2001:db8::9"},
		"a connected system":  {system, "/units", http.StatusOK, procedure.ServiceUser("oa"), "2001:db8::9"},
		"not signed in":       {w.Client(), "/cases", http.StatusUnauthorized, nil, "2001:db8::9"},
	} {
		w.Log.Reset()
		r := c.client.Do(http.MethodGet, c.path, nil, "X-Forwarded-For", "2001:db8::9", "X-Forwarded-Proto", "https")
		require.Equal(t, c.status, r.Code, name)

		line := logLines(w, t, "request")[0]
		require.Equal(t, c.account, line["account"], name)
		require.Equal(t, c.address, line["address"], name)
	}
}

// TestPublicRoutesNameNobody calls every public route with an official's cookie, and reads the log and the traces.
func TestPublicRoutesNameNobody(t *testing.T) {
	t.Parallel()
	const peer = "192.0.2.77:4"
	broken := &net.OpError{
		Op:   "write",
		Net:  "tcp",
		Addr: net.TCPAddrFromAddrPort(netip.MustParseAddrPort(peer)),
		Err:  errors.New("broken pipe"),
	}
	spans := tracetest.NewInMemoryExporter()
	w := servertest.New(t, func(o *servertest.Config) {
		o.Traces = sdktrace.NewTracerProvider(sdktrace.WithSyncer(spans))
		o.Console = http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic(broken) })
	})
	c := w.As("clerk")
	c.Addr = peer
	w.Log.Reset()
	spans.Reset()

	for _, route := range w.App.Server.Routes() {
		if route.Policy.Who == policy.Public && route.ID != "openapi" { // the document is slow to make
			c.Do(route.Method, route.Path, nil)
		}
	}
	servertest.Expect(t, http.StatusInternalServerError, c.Do(http.MethodGet, "//v", nil))
	servertest.Login(w.Client(), "typed-name", "typed-password")

	told := w.Log.String()
	for _, span := range spans.GetSpans() {
		told += fmt.Sprintln(span.Name, span.Attributes, span.Events, span.Status)
	}
	for _, personal := range []string{"clerk", "192.0.2.77", "127.0.0.1", "typed-"} {
		require.NotContains(t, told, personal)
	}
	require.Contains(t, told, `"route":"/public/cases"`)
	require.Contains(t, told, "POST /public/cases")
	require.Contains(t, told, "write tcp client: broken pipe")

	c.Do(http.MethodGet, "/cases", nil)
	require.Contains(t, w.Log.String(), `"account":"clerk"`, "control: the cookie is valid")
}
