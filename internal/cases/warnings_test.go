package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

func TestKeptWarnings(t *testing.T) {
	t.Parallel()
	var found procedure.Findings
	found.Warn("public", "title", "相近")
	found.Warn("private", "people.0.card", "号码重复")
	found.Warn("general", "", "请核对")
	found.Fine("fine", "title", "没有找到")

	codes := func(p procedure.Procedure) (kept []string) {
		for _, f := range warningsToStore(p, found) {
			kept = append(kept, f.Code)
		}
		return kept
	}

	private := []byte(`{"only":{"people":["review"]}}`)
	require.Equal(t, []string{"public", "private", "general"}, codes(procedure.Procedure{}))
	require.Equal(t, []string{"public"}, codes(procedure.Procedure{UI: private}))
	require.Empty(t, codes(procedure.Procedure{UI: private, Origin: procedure.Origin{Definition: "digest"}}))
	require.NotNil(t, warningsToStore(procedure.Procedure{}, nil), "no warning is not the same as none kept")
}
