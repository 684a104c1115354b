package definitions_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/flow"
	"gongzhi/server/definitions"
	"gongzhi/server/servertest"
)

func TestACopyHasTheFormatThatItsClientKnows(t *testing.T) {
	t.Parallel()
	admin := servertest.New(t).As("admin")
	copyWith := func(body servertest.Object) *flow.Definition {
		return new(
			servertest.Read[definitions.DefinitionView](t, admin.Do(http.MethodPost, "/definitions", body)).Definition,
		)
	}
	earlier := copyWith(servertest.Object{"template": "relief"})
	latest := copyWith(servertest.Object{"template": "relief", "format": flow.Format})
	require.False(t, earlier.DeclaresMeanings())
	require.Nil(t, earlier.Stage("appraise").Supplement)
	require.NotNil(t, latest.Stage("appraise").Supplement)
}

func TestAClientThatDropsNewKeysDoesNotSave(t *testing.T) {
	t.Parallel()
	admin := servertest.New(t).As("admin")
	copied := servertest.Read[definitions.DefinitionView](t,
		admin.Do(http.MethodPost, "/definitions", servertest.Object{"template": "simple", "format": flow.Format}))
	for i := range copied.Definition.Stage("review").Answers {
		copied.Definition.Stage("review").Answers[i].Means = ""
	}
	draft := servertest.Object{"revision": copied.Revision, "definition": copied.Definition}
	require.Contains(t, admin.Do(http.MethodPut, "/definitions/"+string(copied.Kind), draft).Body.String(),
		"definition.format")
	draft["format"] = flow.Format
	servertest.ReadOK[definitions.DefinitionView](t,
		admin.Do(http.MethodPut, "/definitions/"+string(copied.Kind), draft))
}

func TestAStreetsFileOfAnEarlierFormatKeepsItsGuessedMeanings(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Hires("local", "示例-街管", "XW-01", procedure.Admin)
	admin, earlier := w.As("local"), flow.TemplateFor("simple", 0)
	created := servertest.Read[definitions.DefinitionView](t,
		admin.Do(http.MethodPost, "/definitions", servertest.Object{"file": string(earlier.Text())}))
	draft := servertest.Object{"revision": created.Revision, "definition": earlier}

	saved := servertest.ReadOK[definitions.DefinitionView](t,
		admin.Do(http.MethodPut, "/definitions/"+string(created.Kind), draft))
	for _, v := range []definitions.DefinitionView{created, saved} {
		require.Equal(t, "XW-01", v.Definition.StreetCode())
		require.False(t, v.Definition.DeclaresMeanings())
		file, err := v.Definition.File()
		require.NoError(t, err)
		_, err = flow.Read(file)
		require.NoError(t, err)
	}
}
