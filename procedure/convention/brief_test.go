package convention

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

func TestWhoeverSumsUpTheOpinionsIsToldWhereTheyAre(t *testing.T) {
	for stage, want := range map[string]string{Draft.Name: "居民的意见不在系统里", Report.Name: ""} {
		b, err := brief(t.Context(), procedure.Briefing{Stage: stage, Form: []byte(`{}`)})
		require.NoError(t, err)
		require.Equal(t, want, b.Headline)
	}
}
