package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/domain/damage"
	"gongzhi/procedure/election/electing"
	"gongzhi/store/storetest"
)

// testUnreadableRuling: a ruling whose filing is lost stops no list, and stops checks until it is given up.
func testUnreadableRuling(t *testing.T, b bundle) {
	storetest.SaveTree(t, b.Bundle)
	ctx, kind := t.Context(), electing.RulingKinds()[0]
	number := electionOf(t, b, "0101", "")
	filed, err := b.Core.Case(ctx, storetest.Everything, number)
	require.NoError(t, err)
	storetest.Exec(t, b.Bundle, "UPDATE cases SET kind = '"+string(kind)+"'")
	storetest.Exec(t, b.Bundle, "DELETE FROM filings")

	listing := damage.WithNotes(ctx)
	_, err = b.Rulings(listing)
	require.NoError(t, err)
	require.Equal(t, []string{number}, damage.Noted(listing))

	checks := func() []error {
		_, ofRulings := b.Rulings(ctx)
		_, ofFilings := b.Core.Running(ctx, filed.District, kind)
		return []error{ofRulings, ofFilings}
	}
	for _, err := range checks() {
		require.True(t, damage.Is(err), err)
	}

	require.NoError(t, b.Suspect(ctx, []string{number}))
	require.NoError(t, b.GiveUpCase(ctx, number))
	require.Equal(t, []error{nil, nil}, checks())
}
