package access_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/server/servertest"
)

// TestDistrictRoles fixes who sees a whole district.
func TestDistrictRoles(t *testing.T) {
	t.Parallel()
	for login, wide := range map[string]bool{"operator": true, "admin": true, "auditor": true, "office": true, "member": false, "clerk": false, "street": false} {
		w := servertest.New(t)
		a, err := w.App.Access.Account(t.Context(), login)
		require.NoError(t, err)
		units, err := w.App.Access.Units(t.Context())
		require.NoError(t, err)
		p := access.NewPrincipal(a, a.Posts[0], units)
		require.Len(t, p.Scope, 1)
		require.Equal(t, wide, slices.Contains(p.Scope[0].Paths, "/YT/XW/"), login)
		require.False(t, p.Scope[0].Everything)
		require.Len(t, p.Scope[0].Paths, 1)
	}
}
