package definitions_test

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/definitions"
	"gongzhi/server/servertest"
)

func copyOf(w *servertest.World, template string) (v definitions.DefinitionView, flaws string) {
	admin := w.As("admin")
	v = servertest.Read[definitions.DefinitionView](w.T,
		admin.Do(http.MethodPost, "/definitions", servertest.Object{"template": template}))
	proof := admin.Do(http.MethodPost, "/definitions/"+string(v.Kind)+"/proof",
		servertest.Object{"definition": v.Definition})
	return v, fmt.Sprint(servertest.Read[definitions.DefinitionProof](w.T, proof).Flaws)
}

func TestACopyFindsItsDepartmentByName(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	add := func(code, name string) {
		unit := servertest.Object{"code": code, "name": name, "level": "department", "parent": "XW"}
		require.Equal(t, 200, w.As("admin").Do(http.MethodPost, "/units", unit).Code)
	}
	_, flaws := copyOf(w, "assembly")
	require.Contains(t, flaws, "本区没有名称含「住建」的部门")

	add("XW-ZJ", "区住房和城乡建设局")
	v, flaws := copyOf(w, "assembly")
	require.Equal(t, "XW-ZJ", v.Definition.Line("to_housing").Copy.Who.Units[0].Code)
	require.Contains(t, flaws, "区住房和城乡建设局尚无部门经办人")

	add("XW-FG", "区房管局")
	_, flaws = copyOf(w, "assembly")
	require.Regexp(t, "「区.+局」、「区.+局」名称均与之相近", flaws)
}

func TestACopyFindsOrCreatesItsPosts(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	admin := w.As("admin")
	create := func(title, level string) record.CustomPost {
		return servertest.Read[record.CustomPost](t,
			admin.Do(http.MethodPost, "/post-types", servertest.Object{"title": title, "level": level}))
	}
	rename := func(post record.CustomPost, title string) {
		require.Equal(t, 200,
			admin.Do(http.MethodPut, "/post-types/"+post.ID, servertest.Object{"title": title, "version": 1}).Code)
	}
	rename(create("现金会计", "street"), "出纳")
	rename(create("财务", "street"), "财务负责人")
	create("主要领导", "department")
	copyOf(w, "expenses")
	v, flaws := copyOf(w, "expenses")
	require.Equal(t, procedure.Role("own.street.现金会计"), v.Definition.Stage("pay").Who.Role)
	require.Contains(t, flaws, "本区未找到街道的「主要领导」")

	posts, err := w.CustomPosts(t.Context())
	require.NoError(t, err)
	var titles []string
	for _, p := range posts {
		require.Empty(t, p.Duties)
		titles = append(titles, p.Title)
	}

	require.ElementsMatch(t, []string{"出纳", "财务负责人", "主要领导", "报账员", "分管领导"}, titles)
}

func TestTheAccountantChecksExpensesWhereNobodyHoldsFinance(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	v, _ := copyOf(w, "expenses")
	proof := servertest.Read[definitions.DefinitionProof](t,
		w.As("admin").Do(http.MethodPost, "/definitions/"+string(v.Kind)+"/proof",
			servertest.Object{"definition": v.Definition}),
	)
	require.Contains(t, fmt.Sprint(proof.Flaws), "尚无人担任财务")
	for _, warning := range proof.Warnings {
		require.NotEqual(t, "seat.rare", warning.Code, "the gap is shown once: %s", warning.Message)
	}

	for _, role := range []procedure.Role{procedure.StreetAccountant, procedure.StreetFinance} {
		w.AlsoHolds("street", "XW-01", role)
		v, _ = copyOf(w, "expenses")
		require.Equal(t, role, v.Definition.Stage("recheck").Who.Role)
	}
}
