package definitions_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/yamlfile"
	"gongzhi/server/definitions"
	"gongzhi/server/servertest"
)

func TestACopyHasTodaysFormat(t *testing.T) {
	t.Parallel()
	admin := servertest.New(t).As("admin")
	copied := servertest.Read[definitions.DefinitionView](t,
		admin.Do(http.MethodPost, "/definitions", servertest.Object{"template": "simple"}))
	require.Equal(t, flow.Format, copied.Definition.Format)
	require.True(t, copied.Definition.DeclaresMeanings())

	earlier := admin.Do(http.MethodPost, "/definitions", servertest.Object{"template": "simple", "format": 9})
	require.Equal(t, http.StatusUnprocessableEntity, earlier.Code)
}

func TestAStreetsFileOfAnEarlierFormatKeepsItsGuessedMeanings(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Hires("local", "示例-街管", "XW-01", procedure.Admin)
	admin, earlier := w.As("local"), withoutMeanings(t)
	created := servertest.Read[definitions.DefinitionView](t,
		admin.Do(http.MethodPost, "/definitions", servertest.Object{"file": string(earlier.Text())}))
	draft := servertest.Object{"revision": created.Revision, "definition": earlier}

	saved := servertest.ReadOK[definitions.DefinitionView](t,
		admin.Do(http.MethodPut, "/definitions/"+string(created.Kind), draft))
	for _, v := range []definitions.DefinitionView{created, saved} {
		require.Equal(t, "XW-01", v.Definition.StreetCode())
		require.False(t, v.Definition.DeclaresMeanings())
		file, err := yamlfile.Write(&v.Definition)
		require.NoError(t, err)
		_, err = yamlfile.Read(file)
		require.NoError(t, err)
	}
}
