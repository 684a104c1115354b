package polls_test

import (
	"compress/gzip"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/server/servertest"
)

// TestCompression: pages and JSON are sent compressed, unless another site may have had the browser ask, or a
// secret is in the answer.
func TestCompression(t *testing.T) {
	t.Parallel()
	voting := pollstest.NewVoting(t, func(o *servertest.Config) { o.TrustedProxies = []string{"127.0.0.1"} })
	voting.Prepare()
	voting.Enrol()
	voting.Freeze()
	voting.Begin()

	code := `{"code":"` + codeOf(voting, "0003") + `"}`
	for _, test := range []struct {
		name, method, path, body string
		heads                    map[string]string
		packed                   bool
	}{
		{name: "a public page", method: "GET", path: "/gs/" + servertest.PollNumber, packed: true},
		{
			name:   "a public page over TLS",
			method: "GET",
			path:   "/gs/" + servertest.PollNumber,
			heads:  map[string]string{"X-Forwarded-Proto": "https"},
			packed: true,
		},
		{
			name:   "JSON without TLS",
			method: "GET",
			path:   urlpath.API + "/public/polls/" + servertest.PollNumber,
			packed: true,
		},
		{
			name:   "JSON for our own page",
			method: "GET",
			path:   urlpath.API + "/public/polls/" + servertest.PollNumber,
			heads:  map[string]string{"X-Forwarded-Proto": "https", "Sec-Fetch-Site": "same-origin"},
			packed: true,
		},
		{
			name:   "JSON that a link of another site asks for",
			method: "GET",
			path:   urlpath.API + "/public/polls/" + servertest.PollNumber,
			heads:  map[string]string{"X-Forwarded-Proto": "https", "Sec-Fetch-Site": "cross-site"},
		},
		{
			name:   "the same behind a proxy that nobody named",
			method: "GET",
			path:   urlpath.API + "/public/polls/" + servertest.PollNumber,
			heads:  map[string]string{"Sec-Fetch-Site": "cross-site"},
		},
		{
			name:   "JSON over TLS for whoever does not say",
			method: "GET",
			path:   urlpath.API + "/public/polls/" + servertest.PollNumber,
			heads:  map[string]string{"X-Forwarded-Proto": "https"},
		},
		{name: "what a personal code opens", method: "POST", path: urlpath.API + "/vote/open", body: code},
		{
			name:   "a browser that cannot",
			method: "GET",
			path:   "/gs/" + servertest.PollNumber,
			heads:  map[string]string{"Accept-Encoding": "identity"},
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			r := httptest.NewRequestWithContext(t.Context(), test.method, test.path, strings.NewReader(test.body))
			r.RemoteAddr = "127.0.0.1:1"
			r.Header.Set("Accept-Encoding", "gzip, deflate, br")
			r.Header.Set("Content-Type", "application/json")
			for name, value := range test.heads {
				r.Header.Set(name, value)
			}

			rec := httptest.NewRecorder()
			voting.App.Server.Handler().ServeHTTP(rec, r)
			require.Equal(t, http.StatusOK, rec.Code)
			if !test.packed {
				require.Empty(t, rec.Header().Get("Content-Encoding"))
				require.Contains(t, rec.Body.String(), servertest.PollNumber)
				return
			}

			require.Equal(t, "gzip", rec.Header().Get("Content-Encoding"))
			require.Contains(t, rec.Header().Get("Vary"), "Accept-Encoding")
			unpacked, err := gzip.NewReader(rec.Body)
			require.NoError(t, err)
			text, err := io.ReadAll(unpacked)
			require.NoError(t, err)
			require.Contains(t, string(text), servertest.PollNumber)
		})
	}
}
