package systemtest

import (
	"bufio"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/apiclient"
)

// Live is an open stream of changes; it remembers what arrived.
type Live struct {
	mu     sync.Mutex
	cases  []string // in their order
	last   string   // id of the last event
	closed bool
}

// Listen opens somebody's stream and waits until it flows.
func Listen(t *testing.T, p *Person, lastEventID string) *Live {
	t.Helper()
	q := apiclient.Request{Method: http.MethodGet, Path: "/stream"}
	if lastEventID != "" {
		q.Header = map[string]string{"Last-Event-ID": lastEventID}
	}

	resp, err := p.Stream(t.Context(), q)
	require.NoError(t, err)
	require.Equal(t, http.StatusOK, resp.StatusCode)
	require.Equal(t, "text/event-stream", resp.Header.Get("Content-Type"))
	lines := bufio.NewScanner(resp.Body)
	require.True(t, lines.Scan(), "a stream begins with a comment at once")

	l := &Live{}
	go func() {
		defer func() { _ = resp.Body.Close() }()
		l.follow(lines)
	}()
	return l
}

func (l *Live) follow(lines *bufio.Scanner) {
	var id, name string
	for lines.Scan() {
		field, value, _ := strings.Cut(lines.Text(), ": ")
		switch field {
		case "id":
			id = value
		case "event":
			name = value
		case "data":
			var change struct{ Case string }
			if name == "change" && json.Unmarshal([]byte(value), &change) == nil {
				l.mu.Lock()
				l.cases, l.last = append(l.cases, change.Case), id
				l.mu.Unlock()
			}
		}
	}

	l.mu.Lock()
	l.closed = true
	l.mu.Unlock()
}

// Saw reports whether a change of a case has arrived.
func (l *Live) Saw(number string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Contains(l.cases, number)
}

// Position returns the id of the last change, and whether the stream has ended.
func (l *Live) Position() (last string, closed bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.last, l.closed
}
