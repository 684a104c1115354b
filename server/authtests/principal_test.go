package authtests

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
)

// TestDistrictRoles fixes who sees a whole district.
func TestDistrictRoles(t *testing.T) {
	t.Parallel()
	for login, wide := range map[string]bool{
		"operator": true,
		"admin":    true,
		"auditor":  true,
		"office":   true,
		"member":   false,
		"clerk":    false,
		"street":   false,
	} {
		w := servertest.New(t)
		p, err := w.App.Access.Principal(t.Context(), login, access.AnyPost)
		require.NoError(t, err)
		require.Len(t, p.Scope, 1)
		require.Equal(t, wide, slices.Contains(p.Scope[0].Paths, "/YT/XW/"), login)
		require.False(t, p.Scope[0].Everything)
		require.Len(t, p.Scope[0].Paths, 1)
	}
}

func TestPrincipalNeedsAnOpenAccountAndThePost(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	in := func(match func(record.Post) bool) *access.Principal {
		w.App.Access.InvalidateCache()
		p, err := w.App.Access.Principal(t.Context(), "clerk", match)
		require.NoError(t, err)
		return p
	}
	post := in(access.AnyPost).Active
	require.Equal(t, post, in(access.PostID(post.ID)).Active)
	require.Nil(t, in(access.PostID("another")))
	require.NoError(t, w.ChangeUser(t.Context(), "clerk", record.UserChange{Disabled: new(true)}))
	require.Nil(t, in(access.PostID(post.ID)))
}
