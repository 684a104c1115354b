package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/domain/damage"
	"gongzhi/procedure/election/electing"
	"gongzhi/store/storetest"
)

// testUnreadableRuling: a ruling whose filing is lost is never left out unnoticed.
func testUnreadableRuling(t *testing.T, b bundle) {
	storetest.SaveTree(t, b.Bundle)
	ctx, kind := t.Context(), electing.RulingKinds()[0]
	number := electionOf(t, b, "0101", "")
	storetest.Exec(t, b.Bundle, "UPDATE cases SET kind = '"+string(kind)+"'")
	storetest.Exec(t, b.Bundle, "DELETE FROM filings")

	_, err := b.Rulings(damage.WithNotes(ctx))
	require.True(t, damage.Is(err), err)

	require.NoError(t, b.Suspect(ctx, []string{number}))
	require.NoError(t, b.GiveUpCase(ctx, number))
	listing := damage.WithNotes(ctx)
	_, err = b.Rulings(listing)
	require.NoError(t, err)
	require.Equal(t, []string{number}, damage.Noted(listing))
}
