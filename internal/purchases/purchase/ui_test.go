package purchase

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestNeededFieldsAreRefusedWhenEmpty(t *testing.T) {
	t.Parallel()
	empty := map[string]Reserve{"reserve": "", "kept": KeptPart, "kept_why": KeptOpen}
	var hints struct{ Needed []string }
	require.NoError(t, json.Unmarshal(Procedure().UI, &hints))
	for field, reserve := range empty {
		require.Contains(t, hints.Needed, field)
		blocks := func(f procedure.Finding) bool { return f.Level == procedure.Block && f.Field == field }
		form, c := homeCare(t), contextOf(t, "2026-08-20")
		require.False(t, slices.ContainsFunc(Check(form, "", c).Findings, blocks), field)
		form.Reserve, form.KeptWhy = reserve, ""
		require.True(t, slices.ContainsFunc(Check(form, "", c).Findings, blocks), field)
	}
}
