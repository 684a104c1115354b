package store_test

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

func testDefinitions(t *testing.T, b storetest.Bundle) {
	ctx, other := t.Context(), storetest.OpenURL(t, b.URL)
	text := library.Template("simple")
	d := record.Definition{Kind: "xw-simple", District: "XW", Draft: text.Text()}
	save := func(v *record.DefinitionVersion) error { return b.SaveDefinition(ctx, d, v, record.AuditEntry{}) }
	require.NoError(t, save(nil))
	require.Equal(t, record.StaleDefinition(), save(nil), "it exists")
	require.Empty(t, b.Catalog(), "a draft is no procedure")

	// Of two who publish what they have both seen, one does.
	d.Revision = 1
	d.Version = 1
	d.Draft = nil
	errs := storetest.Race(2, func(int) error {
		return save(&record.DefinitionVersion{By: "甲", At: storetest.Now, Text: text.Text()})
	})
	require.ElementsMatch(t, []error{nil, record.StaleDefinition()}, errs)

	first := procedure.Filing{Kind: d.Kind, Version: 1, Definition: flow.Digest(text.Text())}
	text.Name = "改过的"
	d.Revision = 2
	d.Version = 2
	d.Retired = true
	require.NoError(t, save(&record.DefinitionVersion{By: "甲", Confirmed: "乙", At: storetest.Now, Text: text.Text()}))
	require.Len(t, b.Catalog(), 1)
	require.Equal(t, "改过的", b.Catalog()[0].Name)
	require.Equal(t, 2, b.Catalog()[0].Version)
	require.True(t, b.Catalog()[0].Retired)

	// Another program finds the version of a case that it has not heard of yet.
	require.Empty(t, other.Catalog())
	pinned, err := other.WithDefinitionText(ctx, first)
	require.NoError(t, err)
	require.Equal(t, first.Definition, flow.Digest(pinned.Text))
	first.Version = 2
	_, err = other.WithDefinitionText(ctx, first)
	require.ErrorContains(t, err, "not the one")

	versions, err := b.DefinitionVersions(ctx, d.Kind)
	require.NoError(t, err)
	require.Equal(t, []string{"", "乙"}, []string{versions[0].Confirmed, versions[1].Confirmed})

	// One that was never published goes with its draft.
	d = record.Definition{Kind: "xw-own", District: "XW", Draft: text.Text()}
	require.NoError(t, save(nil))
	d.Revision, d.Draft = 1, nil
	require.NoError(t, save(nil))
	ours, err := b.Definitions(ctx, "XW")
	theirs, err2 := b.Definitions(ctx, "HC")
	require.NoError(t, errors.Join(err, err2))
	require.Len(t, ours, 1)
	require.Empty(t, theirs)
}

func testResidentCodes(t *testing.T, b storetest.Bundle) {
	require.NoError(t, b.SaveResidentCode(t.Context(), "digest", "first", 1))
	require.NoError(t, b.SaveResidentCode(t.Context(), "digest", "second", 1))
	for _, slip := range []string{"lost", "new", "lost"} {
		require.NoError(t, b.ReplaceResidentCode(t.Context(), slip, "counter", 1, record.AuditEntry{
			Kind: record.AuditExport,
			What: "打印居民查询单",
		}))
	}
	for digest, want := range map[string]string{"digest": "first", "other": "", "lost": "", "new": "counter"} {
		command, err := b.ResidentCommand(t.Context(), digest)
		require.NoError(t, err)
		require.Equal(t, want, command)
	}
}
