package definitions_test

import (
	"fmt"
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/record"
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

func TestACopyFindsItsRenamedPosts(t *testing.T) {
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
	copyOf(w, "expenses")
	v, _ := copyOf(w, "expenses")
	require.Equal(t, procedure.Role("own.street.现金会计"), v.Definition.Stage("pay").Who.Role)
	require.ElementsMatch(t, []string{"出纳", "财务负责人"}, titlesOfPosts(w))
}

func TestACopyCreatesItsPostsUnlessAnotherLevelHasTheirTitles(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	servertest.Expect(t, 200,
		w.As("admin").Do(http.MethodPost, "/post-types", servertest.Object{"title": "出纳", "level": "department"}))

	copyOf(w, "expenses")
	_, flaws := copyOf(w, "expenses")
	require.Contains(t, flaws, "本区未找到街道的「出纳」")
	require.ElementsMatch(t, []string{"出纳", "财务"}, titlesOfPosts(w))
}

// titlesOfPosts returns the titles of the custom posts, none of which may have duties.
func titlesOfPosts(w *servertest.World) (titles []string) {
	posts, err := w.CustomPosts(w.T.Context())
	require.NoError(w.T, err)
	for _, p := range posts {
		require.Empty(w.T, p.Duties)
		titles = append(titles, p.Title)
	}
	return titles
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

func TestTheCardOfATemplateDescribesWhatIsCopied(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Hires("local", "示例-街管", "XW-01", procedure.Admin)
	cardFor := func(login string) definitions.TemplateRow {
		list := servertest.ReadOK[definitions.DefinitionList](t, w.As(login).Do(http.MethodGet, "/definitions", nil))
		isReport := func(row definitions.TemplateRow) bool { return row.Template == "report" }
		card := list.Templates[slices.IndexFunc(list.Templates, isReport)]

		request := servertest.Object{"template": "report"}
		copied := servertest.Read[definitions.DefinitionView](t,
			w.As(login).Do(http.MethodPost, "/definitions", request))
		require.Equal(t, copied.Summary, card.Summary)
		require.Equal(t, copied.Definition.Procedure().Decides, card.Stages)
		return card
	}

	card := cardFor("admin")
	require.Contains(t, card.Note, "尚无人担任「区城运中心」")
	require.NotContains(t, card.Stages, "派单")

	w.Hires("hotline", "示例-热线", "XW", procedure.Hotline)
	card = cardFor("admin")
	require.Empty(t, card.Note)
	require.Contains(t, card.Stages, "派单")
	require.Contains(t, cardFor("local").Note, "仅在本街道内办理")
}

func TestAFileOfAnotherDistrictFindsItsDepartmentsByName(t *testing.T) {
	t.Parallel()
	admin := servertest.New(t).As("admin")
	for _, code := range []string{"XW-ZJ1", "XW-ZJ2"} {
		unit := servertest.Object{"code": code, "name": "区住建局", "level": "department", "parent": "XW"}
		require.Equal(t, 200, admin.Do(http.MethodPost, "/units", unit).Code)
	}

	for _, c := range []struct{ why, code, name, want string }{
		{why: "a namesake", code: "HC-CZ", name: "区财政局", want: "XW-CZ"},
		{why: "a similar name", code: "HC-CZ", name: "财政局", want: "HC-CZ"},
		{why: "two namesakes", code: "HC-ZJ", name: "区住建局", want: "HC-ZJ"},
		{why: "a code of this district", code: "XW-TJ", name: "区财政局", want: "XW-TJ"},
		{why: "a community", code: "0901", name: "槐荫社区", want: "0901"},
	} {
		d := library.Template("simple")
		d.Stage("review").Who = flow.Who{
			Role:  procedure.DepartmentClerk,
			At:    "district",
			Units: []flow.NamedUnit{{Code: c.code, Name: c.name}},
		}
		request := servertest.Object{"file": string(d.Text())}
		created := servertest.Read[definitions.DefinitionView](t, admin.Do(http.MethodPost, "/definitions", request))
		require.Equal(t, c.want, created.Definition.Stage("review").Who.Units[0].Code, c.why)

		request["revision"] = created.Revision
		saved := servertest.ReadOK[definitions.DefinitionView](t,
			admin.Do(http.MethodPut, "/definitions/"+string(created.Kind), request))
		require.Equal(t, c.want, saved.Definition.Stage("review").Who.Units[0].Code, c.why)
	}
}
