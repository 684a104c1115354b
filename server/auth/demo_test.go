package auth

import (
	"testing"

	"github.com/alexedwards/argon2id"
	"github.com/stretchr/testify/require"
)

func TestOnlyThePastOfTheFictionalDistrictGetsCheapHashes(t *testing.T) {
	t.Parallel()
	usual := CheapHashParams()
	usual.Iterations = 2
	isCheap := func(d Deps, isBusy bool) bool {
		d.DemoBusy = func() bool { return isBusy }
		hash, err := (&Service{Deps: d, hasher: newHasher(usual)}).Hash(t.Context(), "Mi-ma-2026-abc")
		require.NoError(t, err)
		params, _, _, err := argon2id.DecodeHash(hash)
		require.NoError(t, err)
		return params.Iterations < usual.Iterations
	}

	fictional := Deps{Demo: true, DemoPassword: "published"}
	require.True(t, isCheap(fictional, true))
	require.False(t, isCheap(fictional, false))
	require.False(t, isCheap(Deps{Demo: true}, true), "a training district")
	require.False(t, isCheap(Deps{}, true), "a real district")
}
