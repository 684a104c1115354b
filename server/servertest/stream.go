package servertest

import (
	"bufio"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
)

// Listener is an open stream, over a real connection.
type Listener struct {
	t     *testing.T
	Res   *http.Response
	lines chan string // closed at the end of the stream
}

// Message is a server-sent event.
type Message struct {
	Id, Event, Data string
}

// Listen starts a test server and opens the live stream as a user.
func (w *World) Listen(login, lastID string) *Listener {
	w.T.Helper()
	web := httptest.NewServer(w.App.Server.Handler())
	w.T.Cleanup(web.Close)
	w.T.Cleanup(w.App.Server.Close) // before the web server, which waits for its streams
	return w.ListenAt(web, w.As(login).Cookie, lastID)
}

// ListenAt opens the live stream on a test server. lastID, if set, is sent as
// Last-Event-ID.
func (w *World) ListenAt(web *httptest.Server, cookie, lastID string) *Listener {
	w.T.Helper()
	r, err := http.NewRequestWithContext(w.T.Context(), http.MethodGet, web.URL+urlpath.API+"/stream", nil)
	require.NoError(w.T, err)
	r.Header.Set("Cookie", cookie)
	if lastID != "" {
		r.Header.Set("Last-Event-ID", lastID)
	}

	res, err := web.Client().Do(r)
	require.NoError(w.T, err)
	w.T.Cleanup(func() { _ = res.Body.Close() })
	l := &Listener{t: w.T, Res: res, lines: make(chan string, 1000)}

	go func() {
		defer close(l.lines)
		for s := bufio.NewScanner(res.Body); s.Scan(); {
			l.lines <- s.Text()
		}
	}()
	return l
}

// Patience is how long a test waits for an event; heartbeats do not count.
const Patience = time.Minute // only a failure reaches it

// line gives the next line, or fails when the time is up.
func (l *Listener) line(up <-chan time.Time) (string, bool) {
	l.t.Helper()
	select {
	case line, open := <-l.lines:
		return line, open
	case <-up:
		l.t.Fatal("the stream does not say what it should")
		return "", false
	}
}

// First returns the first line of a stream.
func (l *Listener) First() string {
	l.t.Helper()
	line, open := l.line(time.After(Patience))
	require.True(l.t, open, "the stream ended")
	return line
}

// Next returns the next event, skipping comments.
func (l *Listener) Next() Message {
	l.t.Helper()
	var m Message
	for up := time.After(Patience); ; {
		line, open := l.line(up)
		require.True(l.t, open, "the stream ended")
		name, value, _ := strings.Cut(line, ": ")
		switch name {
		case "id":
			m.Id = value
		case "event":
			m.Event = value
		case "data":
			m.Data = value
		case "":
			if m.Event != "" {
				return m
			}
		}
	}
}

// Ended waits for the end of the stream.
func (l *Listener) Ended() {
	l.t.Helper()
	for up := time.After(Patience); ; {
		if _, open := l.line(up); !open {
			return
		}
	}
}

// Touch records an event without effect in a case, and returns its id in the change feed.
func (w *World) Touch(number string) int64 {
	w.T.Helper()
	w.Record(number, procedure.CaseComplained, procedure.Complained{})
	id, err := w.LastChange(w.T.Context())
	require.NoError(w.T, err)
	return id
}
