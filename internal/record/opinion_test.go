package record

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

// The form of a correction has fields that its confirmer may not read.
func TestTheDraftOfARefusedConfirmationHasNoForm(t *testing.T) {
	t.Parallel()
	c := Command{Opinion: "同意", Fields: []byte(`{"phone":"13900000000"}`)}
	draft, err := c.OpinionDraft(Case{}, "")
	require.NoError(t, err)
	require.Contains(t, string(draft.Form), "13900000000")

	c.Correction = &procedure.Correction{}
	draft, err = c.OpinionDraft(Case{}, "")
	require.NoError(t, err)
	require.JSONEq(t, `{"case":"","opinion":"同意"}`, string(draft.Form))
}
