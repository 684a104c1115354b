package server

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

// rehearsing stands for the workflow, whose rehearsals are tested with it.
type rehearsing struct{ refuses error }

func (r *rehearsing) Rehearse(_ context.Context, _ string, _ *flow.Definition, way flow.Way, from time.Time) ([]procedure.DiaryLine, error) {
	return []procedure.DiaryLine{{At: from, Text: way.End}}, r.refuses
}

// formReads is what forms are judged by in the town.
type formReads struct{ *fake }

func (formReads) UnitsAt(_ context.Context, district string, _ procedure.Level) ([]string, error) {
	return map[string][]string{"XW": {"0101"}}[district], nil
}

func (formReads) UnitNames(_ context.Context, codes ...string) ([]string, error) { return codes, nil }

// defines stores a definition: published, or as a draft.
func (w *world) defines(kind procedure.Kind, d *flow.Definition, published bool) {
	w.t.Helper()
	stored, version := record.Definition{Kind: kind, District: "XW", Draft: d.Text()}, (*record.DefinitionVersion)(nil)
	if published {
		stored.Draft, stored.Version, version = nil, 1, &record.DefinitionVersion{By: "示例-陈十", At: w.now, Text: d.Text()}
	}
	require.NoError(w.t, w.SaveDefinition(w.t.Context(), stored, version, record.Deed{}))
}

const simplePath = "/definitions/xw-simple"

func definitionSamples() map[string]sample {
	drafted := func(w *world) { w.defines("xw-simple", flow.Template("simple"), false) }
	text := fmt.Sprintf(`"definition":%s}`, flow.Template("simple").Text())
	return map[string]sample{
		"definitions":       {path: "/definitions", by: "admin"},
		"createDefinition":  {path: "/definitions", by: "admin", body: `{"template":"simple"}`},
		"definition":        {path: simplePath, by: "admin", prepare: drafted},
		"draftDefinition":   {path: simplePath, by: "admin", prepare: drafted, body: `{"revision":1,` + text},
		"definitionFile":    {path: simplePath + "/file", by: "admin", prepare: drafted},
		"proveDefinition":   {path: simplePath + "/proof", by: "admin", prepare: drafted, body: `{` + text},
		"discardDefinition": {path: simplePath + "/discard", by: "admin", prepare: drafted, body: `{"revision":1}`, status: 204},
		"publishDefinition": {path: simplePath + "/versions", by: "admin", prepare: drafted, body: `{"revision":1}`},
		"reviewDefinition": {path: simplePath + "/review", by: "operator", body: `{"revision":1,"agree":true}`, prepare: func(w *world) {
			drafted(w)
			w.exec("UPDATE definitions SET proposer = 'another'")
		}},
		"retireDefinition": {path: simplePath + "/retirement", by: "admin", body: `{"revision":1,"retired":true}`,
			prepare: func(w *world) { w.defines("xw-simple", flow.Template("simple"), true) }},
	}
}

type object = map[string]any

func TestADefinitionNeedsASecondPerson(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	admin, operator := w.as("admin"), w.as("operator")
	v := read[DefinitionView](t, admin.do(http.MethodPost, "/definitions", object{"template": "simple"}))
	then := func(c *client, method, path string, body object) {
		t.Helper()
		body["revision"] = v.Revision
		r := c.do(method, simplePath+path, body)
		require.Equal(t, http.StatusOK, r.Code, r.Body.String())
		v = read[DefinitionView](t, r)
	}
	refused := func(c *client, path string, body object, status int, code string) {
		t.Helper()
		body["revision"] = v.Revision
		refusedWith(t, c.do(http.MethodPost, simplePath+path, body), status, code)
	}
	refused(operator, "/review", object{"agree": true}, 409, "definition.unproposed")
	refusedWith(t, admin.do(http.MethodPut, simplePath+"/retirement", object{"revision": v.Revision, "retired": true}), 409, "definition.unpublished")

	then(admin, http.MethodPost, "/versions", object{})
	require.Zero(t, v.Version)
	refused(admin, "/review", object{"agree": true}, 403, "definition.same_person")
	refused(operator, "/review", object{"agree": false, "reason": "　"}, 422, "reason.required")
	then(operator, http.MethodPost, "/review", object{"agree": false, "reason": "期限太长"})
	require.Equal(t, "期限太长", v.Declined)

	// What is changed after it was proposed is not what the second person has read.
	then(admin, http.MethodPost, "/versions", object{})
	seen := v.Revision
	v.Definition.Stage("review").Within[0].N = 3
	then(admin, http.MethodPut, "", object{"definition": v.Definition})
	refusedWith(t, operator.do(http.MethodPost, simplePath+"/review", object{"revision": seen, "agree": true}), 409, "definition.stale")
	refused(operator, "/review", object{"agree": true}, 409, "definition.unproposed")

	then(admin, http.MethodPost, "/versions", object{})
	w.leaves("street")
	w.leaves("street2")
	refused(operator, "/review", object{"agree": true}, 422, "definition.flawed")
	w.hires("street3", "示例-街三", "XW-01", procedure.StreetOffice)
	then(operator, http.MethodPost, "/review", object{"agree": true})
	require.Equal(t, []any{1, false, "示例-陈十", "示例-冯九"}, []any{v.Version, v.Drafted, v.Versions[0].By, v.Versions[0].Confirmed})
	refused(admin, "/versions", object{}, 409, "definition.unchanged")
	require.Contains(t, ask[string](w, "SELECT changes FROM deeds WHERE what = '发布事项第 1 版' AND by_user = 'operator'"), "3 个工作日内")

	form := object{"kind": "xw-simple", "form": object{"matter": "借场地", "reason": "开会"}}
	require.Equal(t, http.StatusCreated, w.as("director").do(http.MethodPost, "/cases", form).Code)
	then(admin, http.MethodPut, "/retirement", object{"retired": true})
	refusedWith(t, w.as("director").do(http.MethodPost, "/cases", form), 409, "procedure.retired")
}

func TestAnAdministratorAlonePublishes(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.exec("DELETE FROM posts WHERE role = 'operator'")
	w.defines("xw-simple", flow.Template("simple"), false)
	require.Equal(t, 1, read[DefinitionView](t, w.as("admin").do(http.MethodPost, simplePath+"/versions", object{"revision": 1})).Version)
}

func TestWhatHasAFlawIsNotPublished(t *testing.T) {
	t.Parallel()
	opens := func(o flow.Open) func(*flow.Definition) {
		return func(d *flow.Definition) { d.Order = slices.Insert(d.Order, 1, flow.Line{Name: "other", Open: &o}) }
	}
	for name, c := range map[string]struct {
		code  string
		plant func(*flow.Definition)
	}{
		"nothing":       {"", opens(flow.Open{Kind: "xw-other", Take: map[string]string{"matter": "matter", "reason": "reason"}})},
		"own":           {"order.unreachable", func(d *flow.Definition) { d.Stage("review").Answers[1].Then = "" }},
		"vacant":        {"seat.vacant", func(d *flow.Definition) { d.Stage("review").Who.Role = procedure.StreetCounsel }},
		"prefix":        {"name.taken", func(d *flow.Definition) { d.Prefix = "ZR" }},
		"law":           {"fixed", func(d *flow.Definition) { d.Template = "deliberation" }},
		"no such kind":  {"order.open", opens(flow.Open{Kind: "nothing"})},
		"not his":       {"order.open", opens(flow.Open{Kind: "admission"})},
		"field missing": {"order.open", opens(flow.Open{Kind: "xw-other", Take: map[string]string{"matter": "matter"}})},
		"field unknown": {"order.open", opens(flow.Open{Kind: "xw-other", Take: map[string]string{"matter": "matter", "reason": "reason", "x": "reason"}})},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, d, other := newWorld(t), flow.Template("simple"), flow.Template("simple")
			other.Name, other.Prefix = "另一个", "LG"
			w.defines("xw-other", other, true)
			c.plant(d)
			w.defines("xw-simple", d, false)
			d.Template = "" // it is not the editor's to change
			admin := w.as("admin")
			proof := read[DefinitionProof](t, admin.do(http.MethodPost, simplePath+"/proof", object{"definition": d, "way": 99}))
			published := admin.do(http.MethodPost, simplePath+"/versions", object{"revision": 1})
			if c.code == "" {
				require.Empty(t, proof.Flaws)
				require.Equal(t, "done", proof.Diary[0].Text)
				require.Equal(t, http.StatusOK, published.Code)
				return
			}
			require.Equal(t, c.code, proof.Flaws[0].Code)
			refusedWith(t, published, 422, "definition.flawed")
		})
	}
}

func TestWhatCannotBeRehearsedIsNotPublished(t *testing.T) {
	t.Parallel()
	w := newWorld(t, func(o *Options) { o.Rehearser = &rehearsing{conflict("rehearsal.vacant", "不能预演。")} })
	w.defines("xw-simple", flow.Template("simple"), false)
	refusedWith(t, w.as("admin").do(http.MethodPost, simplePath+"/versions", object{"revision": 1}), 409, "rehearsal.vacant")
}

func TestADefinitionIsItsDistrictsAlone(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.defines("xw-simple", flow.Template("simple"), true)
	w.hires("admin2", "示例-外管", "HC", procedure.Admin)
	w.hires("director2", "示例-外主", "HC", procedure.CommunityDirector)
	w.hires("admin3", "示例-市管", "YT", procedure.Admin)
	form := object{"form": object{}}
	for login, status := range map[string]int{"director": 200, "director2": 404} {
		c := w.as(login)
		require.Equal(t, status, c.do(http.MethodGet, "/procedures/xw-simple", nil).Code)
		require.Equal(t, status, c.do(http.MethodPost, "/procedures/xw-simple/check", form).Code)
		require.Equal(t, status == 200, len(read[[]ProcedureCard](t, c.do(http.MethodGet, "/procedures", nil))) == 2)
	}
	refusedWith(t, w.as("admin3").do(http.MethodPost, "/definitions", object{"template": "simple"}), 409, "definition.no_district")
	theirs := w.as("admin2")
	refusedWith(t, theirs.do(http.MethodGet, simplePath, nil), 404, "definition.not_found")

	// As a file it travels.
	file := w.as("admin").do(http.MethodGet, simplePath+"/file?version=1", nil).Body.String()
	for _, kind := range []procedure.Kind{"hc-simple", "hc-simple-2"} {
		require.Equal(t, kind, read[DefinitionView](t, theirs.do(http.MethodPost, "/definitions", object{"file": file})).Kind)
	}
	refusedWith(t, theirs.do(http.MethodPost, "/definitions", object{"file": "姓名,电话"}), 422, "definition.unreadable")
	refusedWith(t, theirs.do(http.MethodPost, "/definitions", object{"template": "../simple"}), 422, "definition.template")
	refusedWith(t, theirs.do(http.MethodGet, "/definitions/hc-simple/file?version=1", nil), 404, "definition.not_found")
}

// What a version hides stays hidden in its cases, whatever a later one says.
func TestACaseKeepsItsVersion(t *testing.T) {
	t.Parallel()
	w, d := newWorld(t), flow.Template("simple")
	d.Field("reason").Only = []string{"review"}
	w.defines("xw-simple", d, true)
	require.NoError(t, w.SaveDefinition(t.Context(), record.Definition{Kind: "xw-simple", District: "XW", Revision: 1, Version: 2},
		&record.DefinitionVersion{At: w.now, Text: flow.Template("simple").Text()}, record.Deed{}))
	for version, want := range map[int][]string{1: {"reason"}, 2: nil} {
		p, err := w.s.procedureOf(t.Context(), "xw-simple", version)
		require.NoError(t, err)
		hidden, err := p.Hidden(nil)
		require.NoError(t, err)
		require.Equal(t, want, hidden)
	}
}
