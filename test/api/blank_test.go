package api

import (
	"encoding/json"
	"maps"
	"net/http"
	"path"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/test/filetest"
)

type bodySchema struct {
	Ref        string `json:"$ref"`
	MinLength  int
	Properties map[string]*bodySchema
	Items      *bodySchema
}

// blankVariants returns copies of a value, by path, in each of which one text that must not be empty is replaced.
func blankVariants(schemas map[string]*bodySchema, s *bodySchema, value any, blank string) map[string]any {
	variants := map[string]any{}
	if s == nil {
		return variants
	}

	if s.Ref != "" {
		s = schemas[path.Base(s.Ref)]
	}

	switch v := value.(type) {
	case string:
		if s.MinLength > 0 {
			variants[""] = blank
		}
	case []any:
		if len(v) > 0 {
			for at, item := range blankVariants(schemas, s.Items, v[0], blank) {
				variants[at] = append([]any{item}, v[1:]...)
			}
		}
	case map[string]any:
		for name, member := range v {
			for at, changed := range blankVariants(schemas, s.Properties[name], member, blank) {
				object := maps.Clone(v)
				object[name] = changed
				variants["."+name+at] = object
			}
		}
	}

	return variants
}

// TestNoRouteTakesABlankRequiredText changes one required text of each route's valid request to spaces, and to a
// zero-width space.
func TestNoRouteTakesABlankRequiredText(t *testing.T) {
	t.Parallel()
	var doc struct {
		Paths map[string]map[string]struct {
			OperationID string
			RequestBody struct {
				Content map[string]struct{ Schema *bodySchema }
			}
		}
		Components struct{ Schemas map[string]*bodySchema }
	}
	require.NoError(t, json.Unmarshal(filetest.Read(t, "../../web/src/api/openapi.json"), &doc))

	all, tried := samples(arrive(t, sample{}).World), 0
	for _, methods := range doc.Paths {
		for method, op := range methods {
			s := all[op.OperationID]
			var body any
			if json.Unmarshal([]byte(s.body), &body) != nil {
				continue
			}

			variants := func(blank string) map[string]any {
				return blankVariants(doc.Components.Schemas, op.RequestBody.Content["application/json"].Schema,
					body, blank)
			}
			if len(variants("")) == 0 {
				continue
			}

			tried++
			t.Run(op.OperationID, func(t *testing.T) {
				t.Parallel()
				world := arrive(t, s)
				client := world.enter(t, s.by)
				for _, blank := range []string{"\u200b", " \u3000"} {
					for field, changed := range variants(blank) {
						// no text: a sign-in with any wrong secret is answered with 200 and a reason
						if field == ".secret" {
							continue
						}
						r := client.Do(strings.ToUpper(method), world.sample.path, changed)
						assert.GreaterOrEqual(t, r.Code, http.StatusBadRequest, "%s takes %q", field, blank)
						assert.Less(t, r.Code, http.StatusInternalServerError, field)
					}
				}
			})
		}
	}

	require.Greater(t, tried, 30)
}
