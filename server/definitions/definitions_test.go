package definitions_test

import (
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/record"
	"gongzhi/server/caseapi"
	"gongzhi/server/definitions"
	"gongzhi/server/servertest"
)

func TestADefinitionNeedsASecondPerson(t *testing.T) {
	t.Parallel()
	world := servertest.New(t)
	admin, operator := world.As("admin"), world.As("operator")
	view := servertest.Read[definitions.DefinitionView](t,
		admin.Do(http.MethodPost, "/definitions", servertest.Object{"template": "simple"}))
	then := func(c *servertest.Client, method, path string, body servertest.Object) {
		t.Helper()
		body["revision"] = view.Revision
		view = servertest.ReadOK[definitions.DefinitionView](t, c.Do(method, servertest.SimplePath+path, body))
	}
	refused := func(c *servertest.Client, path string, body servertest.Object, status int, code string) {
		t.Helper()
		body["revision"] = view.Revision
		servertest.RefusedWith(t, c.Do(http.MethodPost, servertest.SimplePath+path, body), status, code)
	}
	refused(operator, "/review", servertest.Object{"agree": true}, 409, "definition.unproposed")
	servertest.RefusedWith(t,
		admin.Do(http.MethodPut, servertest.SimplePath+"/retirement", servertest.Object{
			"revision": view.Revision,
			"retired":  true,
		}),
		409,
		"definition.unpublished",
	)

	then(admin, http.MethodPost, "/versions", servertest.Object{})
	require.Zero(t, view.Version)
	refused(admin, "/review", servertest.Object{"agree": true}, 403, "definition.same_person")
	refused(operator, "/review", servertest.Object{"agree": false, "reason": "　"}, 422, "reason.required")
	then(operator, http.MethodPost, "/review", servertest.Object{"agree": false, "reason": "期限太长"})
	require.Equal(t, "期限太长", view.Declined)

	// What is changed after it was proposed is not what the second person has read.
	then(admin, http.MethodPost, "/versions", servertest.Object{})
	seen := view.Revision
	view.Definition.Stage("review").Within[0].N = 3
	then(admin, http.MethodPut, "", servertest.Object{"definition": view.Definition})
	servertest.RefusedWith(t,
		operator.Do(http.MethodPost, servertest.SimplePath+"/review",
			servertest.Object{"revision": seen, "agree": true}),
		409,
		"definition.stale",
	)
	refused(operator, "/review", servertest.Object{"agree": true}, 409, "definition.unproposed")

	then(admin, http.MethodPost, "/versions", servertest.Object{})
	world.Leaves("street")
	world.Leaves("street2")
	refused(operator, "/review", servertest.Object{"agree": true}, 422, "definition.flawed")
	world.Hires("street3", "示例-街三", "XW-01", procedure.StreetOffice)
	then(operator, http.MethodPost, "/review", servertest.Object{"agree": true})
	require.Equal(t, 1, view.Version)
	require.False(t, view.Drafted)
	require.Equal(t, "示例-陈十", view.Versions[0].By)
	require.Equal(t, "示例-冯九", view.Versions[0].Confirmed)
	refused(admin, "/versions", servertest.Object{}, 409, "definition.unchanged")
	require.Contains(t,
		servertest.Ask[string](world, "SELECT changes FROM deeds WHERE what = '发布事项第 1 版' AND by_user = 'operator'"),
		"3 个工作日内",
	)

	form := servertest.Object{"kind": "xw-simple", "form": servertest.Object{"matter": "借场地", "reason": "开会"}}
	require.Equal(t, http.StatusCreated, world.As("director").Do(http.MethodPost, "/cases", form).Code)
	then(admin, http.MethodPut, "/retirement", servertest.Object{"retired": true})
	servertest.RefusedWith(t, world.As("director").Do(http.MethodPost, "/cases", form), 409, "procedure.retired")
}

func TestAnAdministratorAlonePublishes(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Exec("DELETE FROM posts WHERE role = 'operator'")
	w.Defines("xw-simple", library.Template("simple"), false)
	require.Equal(t,
		1,
		servertest.Read[definitions.DefinitionView](
			t, w.As("admin").Do(http.MethodPost, servertest.SimplePath+"/versions", servertest.Object{"revision": 1}),
		).Version,
	)
}

func TestWhatHasAFlawIsNotPublished(t *testing.T) {
	t.Parallel()
	opens := func(o flow.Open) func(*flow.Definition) {
		return func(d *flow.Definition) {
			d.Order = slices.Insert(d.Order, 1, flow.Line{Name: "other", Nonbinding: "意见仅供参考", Open: &o})
		}
	}
	for name, c := range map[string]struct {
		code  string
		plant func(*flow.Definition)
	}{
		"nothing": {
			"",
			opens(flow.Open{Kind: "xw-other", Take: map[string]string{"matter": "matter", "reason": "reason"}}),
		},
		"own": {"refusal.ignored", func(d *flow.Definition) { d.Stage("review").Answers[1].Then = "" }},
		"vacant": {
			"seat.vacant",
			func(d *flow.Definition) { d.Stage("review").Who.Role = procedure.StreetCounsel },
		},
		"prefix":       {"name.taken", func(d *flow.Definition) { d.Prefix = "ZR" }},
		"law":          {"fixed", func(d *flow.Definition) { d.Template = "deliberation" }},
		"no such kind": {"order.open", opens(flow.Open{Kind: "nothing"})},
		"not his":      {"order.open", opens(flow.Open{Kind: "admission"})},
		"field missing": {
			"order.open",
			opens(flow.Open{Kind: "xw-other", Take: map[string]string{"reason": "reason"}}),
		},
		"field unknown": {
			"order.open",
			opens(flow.Open{
				Kind: "xw-other",
				Take: map[string]string{"matter": "matter", "reason": "reason", "x": "reason"},
			}),
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := servertest.New(t)
			d := library.Template("simple")
			other := library.Template("simple")
			other.Name, other.Prefix = "另一个", "LG"
			w.Defines("xw-other", other, true)
			c.plant(d)
			w.Defines("xw-simple", d, false)
			d.Template = "" // it is not the editor's to change
			admin := w.As("admin")
			proof := servertest.Read[definitions.DefinitionProof](t,
				admin.Do(http.MethodPost, servertest.SimplePath+"/proof",
					servertest.Object{"definition": d, "way": 99}),
			)

			published := admin.Do(http.MethodPost, servertest.SimplePath+"/versions", servertest.Object{"revision": 1})
			if c.code == "" {
				require.Empty(t, proof.Flaws)
				require.Equal(t, "done", proof.Diary[0].Text)
				require.Equal(t, http.StatusOK, published.Code)
				return
			}

			require.Equal(t, c.code, proof.Flaws[0].Code)
			servertest.RefusedWith(t, published, 422, "definition.flawed")
		})
	}
}

func TestWhatCannotBeRehearsedIsNotPublished(t *testing.T) {
	t.Parallel()
	w := servertest.New(t, func(o *servertest.Config) {
		o.Rehearser = &servertest.Rehearsing{Refuses: procedure.Conflictf("rehearsal.vacant", "无法预演。")}
	})
	w.Defines("xw-simple", library.Template("simple"), false)
	servertest.RefusedWith(t,
		w.As("admin").Do(http.MethodPost, servertest.SimplePath+"/versions", servertest.Object{"revision": 1}),
		409,
		"rehearsal.vacant",
	)
}

func TestADefinitionIsItsDistrictsAlone(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Defines("xw-simple", library.Template("simple"), true)
	w.Hires("admin2", "示例-外管", "HC", procedure.Admin)
	w.Hires("director2", "示例-外主", "HC", procedure.CommunityDirector)
	w.Hires("admin3", "示例-市管", "YT", procedure.Admin)
	form := servertest.Object{"form": servertest.Object{}}
	for login, status := range map[string]int{"director": 200, "director2": 404} {
		c := w.As(login)
		require.Equal(t, status, c.Do(http.MethodGet, "/procedures/xw-simple", nil).Code)
		require.Equal(t, status, c.Do(http.MethodPost, "/procedures/xw-simple/check", form).Code)
		require.Equal(t, status == 200,
			len(servertest.Read[[]caseapi.ProcedureCard](t, c.Do(http.MethodGet, "/procedures", nil))) == 2)
	}
	servertest.RefusedWith(t,
		w.As("admin3").Do(http.MethodPost, "/definitions", servertest.Object{"template": "simple"}),
		409,
		"definition.no_district",
	)
	theirs := w.As("admin2")
	servertest.RefusedWith(t, theirs.Do(http.MethodGet, servertest.SimplePath, nil), 404, "definition.not_found")

	// As a file it travels.
	file := w.As("admin").Do(http.MethodGet, servertest.SimplePath+"/file?version=1", nil).Body.String()
	for _, kind := range []procedure.Kind{"hc-simple", "hc-simple-2"} {
		require.Equal(t,
			kind,
			servertest.Read[definitions.DefinitionView](t,
				theirs.Do(http.MethodPost, "/definitions", servertest.Object{"file": file})).Kind,
		)
	}
	servertest.RefusedWith(t, theirs.Do(http.MethodPost, "/definitions", servertest.Object{"file": "姓名,电话"}), 422,
		"definition.unreadable")
	servertest.RefusedWith(t, theirs.Do(http.MethodPost, "/definitions", servertest.Object{"template": "../simple"}),
		422, "definition.template")
	servertest.RefusedWith(t, theirs.Do(http.MethodGet, "/definitions/hc-simple/file?version=1", nil), 404,
		"definition.not_found")
}

// What a version hides stays hidden in its cases, whatever a later one says.
func TestACaseKeepsItsVersion(t *testing.T) {
	t.Parallel()
	w, d := servertest.New(t), library.Template("simple")
	d.Field("reason").Only = []string{"review"}

	w.Defines("xw-simple", d, true)
	require.NoError(t, w.SaveDefinition(
		t.Context(),
		record.Definition{Kind: "xw-simple", District: "XW", Revision: 1, Version: 2},
		&record.DefinitionVersion{At: w.Now, Text: library.Template("simple").Text()},
		record.AuditEntry{},
	))
	for version, want := range map[int][]string{1: {"reason"}, 2: nil} {
		p, err := w.App.Cases.ProcedureOf(t.Context(), "xw-simple", version)
		require.NoError(t, err)
		hidden, err := p.Hidden(nil)
		require.NoError(t, err)
		require.Equal(t, want, hidden)
	}
}
