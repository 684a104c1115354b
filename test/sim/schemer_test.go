package sim

import (
	"bytes"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/test/filetest"
)

// schemedPaths matches the routes on a task, a case, a contract or a delegation.
var schemedPaths = regexp.MustCompile(`^/api/v1/(tasks/|cases/|contracts|delegations|payments/)`)

// readingPosts are the operations among them that are sent as POST and change nothing.
var readingPosts = []string{
	"caseForecast", "checkCorrection", "checkPayment", "computeEvaluation", "draftDocument", "exportCase",
	"previewCorrection", "previewNotices", "readSchedule",
}

type apiSchema struct {
	Ref        string `json:"$ref"`
	Enum       []any
	Properties map[string]apiSchema
}

// apiAction is one thing that the API offers: an operation, one of its actions, or one kind of entry.
type apiAction struct {
	name, method string
	path         *regexp.Regexp
	inBody       string
}

// listAPIActions reads the writes on schemedPaths from the API's document.
func listAPIActions(t *testing.T) (all []apiAction) {
	var doc struct {
		Paths map[string]map[string]struct {
			OperationID string
			RequestBody struct {
				Content map[string]struct{ Schema apiSchema }
			}
		}
		Components struct{ Schemas map[string]apiSchema }
	}
	require.NoError(t, json.Unmarshal(filetest.Read(t, "../../web/src/api/openapi.json"), &doc))

	parameter := regexp.MustCompile(`\{\w+\}`)
	for route, methods := range doc.Paths {
		for method, op := range methods {
			if method == "get" || !schemedPaths.MatchString(route) || slices.Contains(readingPosts, op.OperationID) {
				continue
			}
			pattern := regexp.MustCompile("^" + parameter.ReplaceAllString(route, "[^/]+") + "$")
			body := doc.Components.Schemas[path.Base(op.RequestBody.Content["application/json"].Schema.Ref)]
			for _, variant := range listVariants(route, body) {
				all = append(all, apiAction{
					name:   op.OperationID + variant,
					method: strings.ToUpper(method),
					path:   pattern,
					inBody: variant,
				})
			}
		}
	}

	return all
}

// listVariants returns, for each action or kind of entry of a route, the text that marks it in a request's body.
func listVariants(route string, body apiSchema) (variants []string) {
	switch path.Base(route) {
	case "actions":
		for _, action := range body.Properties["action"].Enum {
			variants = append(variants, `"action":`+string(Encode(action)))
		}
	case "entries":
		for name, member := range body.Properties {
			if member.Ref != "" {
				variants = append(variants, `{"`+name+`":`)
			}
		}
	default:
		return []string{""}
	}
	return variants
}

// An action counts as drawn when a move has sent it with a body that fits the API's schema.
func TestSchemer_DrawsEveryAction(t *testing.T) {
	missing := listAPIActions(t)
	names := func() []string { return slicex.Map(missing, func(a apiAction) string { return a.name }) }
	require.Subset(t, names(), []string{
		`actOnCase"action":"pause"`, `actOnTask"action":"take_back"`, `writeContract{"undo":`, "correctCase",
	})

	Story(t, func(w *World) {
		s := auditedStreet{w: w, street: w.Streets[0].Code}
		defer func() { t.Log(strings.Join(w.trace, "\n")) }()
		program := w.Program.Handler

		watched := http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
			var body bytes.Buffer
			if r.Body != nil {
				r.Body = io.NopCloser(io.TeeReader(r.Body, &body))
			}
			response := httptest.NewRecorder()
			program.ServeHTTP(response, r)
			if !strings.Contains(response.Body.String(), `"input.invalid"`) {
				missing = slices.DeleteFunc(missing, func(a apiAction) bool {
					return a.method == r.Method && a.path.MatchString(r.URL.Path) &&
						strings.Contains(body.String(), a.inBody)
				})
			}
			maps.Copy(out.Header(), response.Header())
			out.WriteHeader(response.Code)
			_, _ = response.Body.WriteTo(out) // it is a recorder too
		})

		c := s.file(1000)
		c.registerContract()
		for i := range c.listMoves() {
			if !c.At("approval") {
				c = s.file(1000)
			}
			w.Program.Handler = watched
			c.listMoves()[i]()
			w.Program.Handler = program
		}
	})
	assert.Empty(t, names(), "give the self-interested person a move for these in schemer_moves.go")
}

func TestSchemer_GetsPostsAndDelegations(t *testing.T) {
	Story(t, func(w *World) {
		for _, a := range slices.Clone(w.Actors) {
			if a.Role.Level() != procedure.Department {
				require.True(t, w.isSchemer(w.schemerFor(procedure.Holder{Unit: a.Unit, Role: a.Role})))
			}
		}
		for _, way := range []string{schemerInBuiltInPost, schemerInCustomPost, schemerAsDeputy} {
			assert.Positive(t, w.Coverage[way], way)
		}
	})
}
