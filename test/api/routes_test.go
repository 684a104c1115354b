package api

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/server/rest"
	"gongzhi/server/servertest"
	"gongzhi/test/filetest"
)

type sample struct {
	path, by          string
	body, foreign     string
	status            int // 200 when zero
	upload, streaming bool
	roll              map[string]string // fields of a form with the file of a roll
	file              string            // another file than a roll
	config            func(*servertest.Config)
	prepare           func(*servertest.World)
	vote              func(*testing.T) *pollstest.Voting // the vote that the route is about
	election          func(*testing.T) *servertest.World
}

// shared tells whether a sample needs nothing but what every world has in stock.
func (s sample) shared() bool {
	return s.vote == nil && s.election == nil && s.config == nil && s.prepare == nil
}

// world is where a sample is tried. A receipt gets its number there.
func (s sample) world(t *testing.T) (*servertest.World, sample) {
	t.Helper()
	if s.vote != nil {
		v := s.vote(t)
		s.path = v.WithTracker(s.path)
		return v.World, s
	}

	if s.election != nil {
		return s.election(t), s
	}
	var change []func(*servertest.Config)
	if s.config != nil {
		change = append(change, s.config)
	}

	w := newWorld(t, change...)
	w.Stock()
	s.path = withIncident(w, s.path)
	if s.prepare != nil {
		s.prepare(w)
	}

	return w, s
}

// withIncident puts the incident in stock where an address asks for one: the store gives it its id.
func withIncident(w *servertest.World, path string) string {
	return strings.Replace(path, "{incident}", w.Incident, 1)
}

func (s sample) send(c *servertest.Client, method string) int {
	var body any
	if s.body != "" {
		body = s.body
	}
	if s.upload {
		return c.Do(method, s.path, servertest.FileForm("清单.txt", []byte("内容"), nil)).Code
	}
	if s.roll != nil {
		return c.Do(method, s.path, servertest.FileForm("清册.csv", []byte(s.file), s.roll)).Code
	}
	return c.Do(method, s.path, body).Code
}

// TestRoutesDocumentPolicies compares the route table, the OpenAPI document and the policies.
func TestRoutesDocumentPolicies(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	paths := w.App.Server.OpenAPI().Paths
	documented := 0
	for _, item := range paths {
		for _, present := range []bool{
			item.Get != nil,
			item.Post != nil,
			item.Put != nil,
			item.Delete != nil,
			item.Patch != nil,
			item.Head != nil,
		} {
			if present {
				documented++
			}
		}
	}

	require.Equal(t, len(w.App.Server.Routes()), documented)
	ids := map[string]bool{}
	for _, r := range w.App.Server.Routes() {
		path := urlpath.API + r.Path
		item := paths[path]
		require.NotNil(t, item, path)
		op := map[string]any{
			http.MethodGet:    item.Get,
			http.MethodPost:   item.Post,
			http.MethodPut:    item.Put,
			http.MethodDelete: item.Delete,
		}[r.Method]
		raw, err := json.Marshal(op)
		require.NoError(t, err)
		require.Contains(t, string(raw), `"x-policy":"`+string(r.Policy.Who)+`"`)
		require.Equal(t, r.NeedsKey(), strings.Contains(string(raw), rest.KeyHeader), "%s: key in the document", r.ID)
		require.False(t, ids[r.ID], "id %s twice", r.ID)
		require.True(t, r.Policy.IsValid(), r.ID)
		require.True(t, servertest.Chinese(r.Summary), r.ID)
		ids[r.ID] = true
	}
}

// TestDocumentFile holds the console's copy of the document against the server.
func TestDocumentFile(t *testing.T) {
	t.Parallel()
	stored := filetest.Read(t, "../../web/src/api/openapi.json")
	fresh, err := app.Document()
	require.NoError(t, err)
	require.True(t, strings.TrimSpace(string(stored)) == string(fresh),
		"the document is old; run: go run ./cmd/openapi > web/src/api/openapi.json")
}
