package definitions_test

import (
	"net/http"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/server/definitions"
	"gongzhi/server/servertest"
)

func TestADistrictIsToldOfAnOlderTemplateInTheListAndTheEditor(t *testing.T) {
	t.Parallel()
	earlier, err := os.ReadFile("../../internal/procedure/flow/library/released/9/membership.yaml")
	require.NoError(t, err)

	for count, request := range map[int]servertest.Object{
		4: {"file": "template: membership\n" + string(earlier)},
		0: {"template": "membership"},
	} {
		admin := servertest.New(t).As("admin")
		view := servertest.Read[definitions.DefinitionView](t, admin.Do(http.MethodPost, "/definitions", request))
		require.Len(t, view.Outdated, count)

		list := servertest.Read[definitions.DefinitionList](
			t,
			admin.Do(http.MethodGet, "/definitions?doubts=true", nil),
		)
		require.Len(t, list.Items, 1)
		require.Equal(t, view.Outdated, list.Items[0].Outdated)
	}
}
