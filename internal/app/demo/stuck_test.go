package demo

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/apiclient"
)

// listing is a program whose list never changes.
func listing(t *testing.T, items string) *incidentStory {
	t.Helper()
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case strings.HasSuffix(r.URL.Path, "/incidents"):
			_, _ = io.WriteString(w, `{"items":[`+items+`]}`)
		case strings.HasSuffix(r.URL.Path, "/verify"):
			_, _ = io.WriteString(w, `{"ok":false}`)
		default:
			_, _ = io.WriteString(w, `{}`)
		}
	}))

	t.Cleanup(s.Close)
	who := apiclient.New(s.URL)
	clients := map[string]*apiclient.Client{"ops.bai": who, "audit.dou": who}
	return &incidentStory{player: &player{ctx: t.Context(), base: s.URL, out: io.Discard, clients: clients}}
}

// What is not found, is still there, or left a record that is not whole, is an error.
func TestStuckNoticesWhatIsMissing(t *testing.T) {
	t.Parallel()
	nothing := listing(t, "")
	nothing.registerExpectedIncident("overdue", "1", nil)
	found, err := nothing.findIncident(nothing.incidents[0])
	require.NoError(t, err)
	require.False(t, found)
	err = nothing.sweepUntil(time.Millisecond, func() (string, error) { return "overdue 1", nil })
	require.ErrorContains(t, err, "overdue 1")
	require.NoError(t, nothing.expectNoneListed())
	require.Empty(t, nothing.mismatches)
	require.NoError(t, nothing.expectEventLogsIntact())
	require.Len(t, nothing.mismatches, 1)

	one := listing(t, `{"id":"i","kind_title":"超期未办","sentence":{"text":"还没有办"}}`)
	one.registerExpectedIncident("overdue", "1", nil)
	found, err = one.findIncident(one.incidents[0])
	require.NoError(t, err)
	require.True(t, found)
	require.NoError(t, one.expectNoneListed())
	require.Len(t, one.mismatches, 1)
}

// The engine may repeat a failing step before the remedy arrives. A refused remedy is accepted only if nothing is
// failing any more.
func TestStuckAcceptsThatTheEngineWasFirst(t *testing.T) {
	t.Parallel()
	const refused, notDone = `{"status":409,"code":"machine.sound"}`, `{"results":[{"done":false}]}`
	for _, c := range []struct {
		answer, inside string
		accepted       bool
	}{
		{refused, `{}`, true}, {notDone, `{"pending":[{"attempt":1}]}`, true},
		{refused, `{"attempt":3}`, false}, {notDone, `{"pending":[{"attempt":4}]}`, false},
	} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			body := c.inside
			if r.Method == http.MethodPost {
				body = c.answer
			}
			if body == refused {
				w.WriteHeader(http.StatusConflict)
			}
			_, _ = io.WriteString(w, body)
		}))

		t.Cleanup(server.Close)
		s := &incidentStory{
			player: &player{
				ctx:     t.Context(),
				out:     io.Discard,
				clients: map[string]*apiclient.Client{"ops.bai": apiclient.New(server.URL)},
			},
		}

		err := s.retryFailingStep(&stagedIncident{number: "1"}, map[string]any{"remedy": "rewind"})
		require.Equal(t, c.accepted, err == nil, "%+v: %v", c, err)
	}
}
