package caseapi

import (
	"encoding/json"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/procedure/flow/yamlfile"
)

func TestWhoDecidesNamesEachPostAndNotTheFiler(t *testing.T) {
	t.Parallel()
	deciders := func(d *flow.Definition) ([]string, bool) {
		text, err := json.Marshal(d)
		require.NoError(t, err)
		published, err := flow.Publish(text, "XW", "own", 1)
		require.NoError(t, err)
		return decidingPosts(published.Procedure)
	}

	file, err := os.ReadFile("../../internal/procedure/flow/testdata/spending.yaml")
	require.NoError(t, err)
	spending, err := yamlfile.Read(file)
	require.NoError(t, err)
	posts, conditional := deciders(spending)
	require.Equal(t, []string{"党政办主任", "分管领导", "街道负责人", "党工委书记"}, posts)
	require.True(t, conditional)

	posts, _ = deciders(library.Template("leave"))
	require.Len(t, posts, 2, "a long leave needs both approvals")
	_, conditional = deciders(library.Template("simple"))
	require.False(t, conditional)
}
