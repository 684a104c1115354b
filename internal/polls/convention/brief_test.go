package convention

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure/hook"
)

func TestWhoeverSumsUpTheOpinionsIsToldWhereTheyAre(t *testing.T) {
	for stage, want := range map[string]string{Draft.Name: "居民意见在线下收集", Report.Name: ""} {
		b, err := brief(t.Context(), hook.Briefing{Stage: stage, Form: []byte(`{}`)})
		require.NoError(t, err)
		require.Equal(t, want, b.Headline)
	}
}

func TestADraftAfterTheStreetsOrderIsNotCalledAdopted(t *testing.T) {
	form := []byte(`{"body":"residents","eligible":100,"present":80,"yes":70}`)
	for stage, want := range map[string]string{Draft.Name: "须重新提交会议表决", Filing.Name: "已通过"} {
		b, err := brief(t.Context(), hook.Briefing{Stage: stage, Form: form})
		require.NoError(t, err)
		require.Contains(t, b.Headline, want)
	}
}
