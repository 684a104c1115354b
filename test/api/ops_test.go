package api

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/danielgtaylor/huma/v2"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/app"
	"gongzhi/internal/ops"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
	"gongzhi/server/servertest"
)

// Two operators who act on the same incident: the second is told what the first one did, and nothing of his is
// done. TestOperations_AnotherDistrict: for an operator nothing exists that stands still in another district, nor
// what is done about it.
func TestOperations_AnotherDistrict(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.Stock()
	w.Hires("far", "示例-远一", "HC", procedure.Operator)

	before := w.Kept()
	far := w.As("far")
	near := w.As("operator")
	samples := samples(w)
	for _, r := range w.App.Server.Routes() {
		s := samples[r.ID]
		s.path = withIncident(w, s.path)
		switch {
		case slices.ContainsFunc([]string{
			"/incidents/{", "/remedies/{", "/batches/{", "/cases/{number}/inside", "/cases/{number}/deliveries/{",
		}, func(p string) bool { return strings.HasPrefix(r.Path, p) }):
			require.Equal(t, http.StatusNotFound, s.send(far, r.Method), r.ID)
		case slices.Contains([]string{"/incidents", "/remedies", "/batches"}, r.Path) && r.Method == http.MethodGet:
			require.NotContains(t, far.Do(r.Method, r.Path, nil).Body.String(), `"id"`, r.ID)
			require.Contains(t, near.Do(r.Method, r.Path, nil).Body.String(), `"id"`, "control")
		}
	}

	whole := `{"incidents":{"kind":"overdue","id":"` + w.Incident + `"},"remedy":"urge","reason":"来电"}`
	servertest.RefusedWith(t, far.Do(http.MethodPost, "/batches", whole), http.StatusNotFound, "incident.not_found")
	require.Equal(t, before, w.Kept(), "a 404 has done nothing")
	require.Equal(t, http.StatusOK, near.Do(http.MethodPost, "/batches", whole).Code, "control")
}

// The kinds in the document are those there are, in the order of the list.
func TestIncidentKindsInTheDocument(t *testing.T) {
	t.Parallel()
	var want []any
	for _, k := range ops.Kinds() {
		want = append(want, string(k))
	}

	raw, err := app.Document()
	require.NoError(t, err)
	var whole struct {
		Components struct {
			Schemas map[string]struct {
				Properties map[string]struct{ Enum []any }
			}
		}
	}
	require.NoError(t, json.Unmarshal(raw, &whole))
	require.Equal(t, want, whole.Components.Schemas["IncidentView"].Properties["kind"].Enum)

	doc := newWorld(t).App.Server.OpenAPI()
	params := doc.Paths[urlpath.API+"/incidents"].Get.Parameters
	i := slices.IndexFunc(params, func(p *huma.Param) bool { return p.Name == "kind" })
	require.Equal(t, want, params[i].Schema.Enum)
}
