package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

func testClerks(t *testing.T, b storetest.Bundle) {
	ctx, r := t.Context(), b.Reader()
	script := storetest.NewScript(storetest.CaseOwn)
	storetest.AppendAll(t, b, script)
	kase, err := r.Case(ctx, record.Scope{{Everything: true}}, script.Number)
	require.NoError(t, err)

	isVisible := func() bool {
		scope := record.Scope{{Holders: []procedure.Holder{{Unit: kase.Unit, Role: procedure.Member, User: "lin"}}}}
		visible, err := r.Visible(ctx, scope, []string{kase.Number})
		require.NoError(t, err)
		return visible[kase.Number]
	}
	listing := func() []string {
		numbers, err := r.CasesListingClerk(ctx, "lin")
		require.NoError(t, err)
		return numbers
	}
	require.False(t, isVisible())

	clerk := record.Clerk{User: "lin", Name: "林", NamedBy: kase.Filer(), NamedAt: storetest.Now}
	for range 2 {
		require.NoError(t, b.ChangeClerks(ctx, record.ClerkChange{Case: kase, Named: []record.Clerk{clerk}}))
	}
	require.Equal(t, []string{kase.Number}, listing())
	require.True(t, isVisible())

	require.NoError(t, b.Refold(ctx, kase.Number))
	require.True(t, isVisible(), "after the case's projections were recomputed")
	_, err = b.Rebuild(ctx)
	require.NoError(t, err)
	require.True(t, isVisible(), "after all projections were recomputed")

	for _, by := range []string{"first", "second"} {
		ended := clerk
		ended.EndedBy, ended.EndedAt = &procedure.Actor{User: by}, new(storetest.Now)
		require.NoError(t, b.ChangeClerks(ctx, record.ClerkChange{Case: kase, Removed: []record.Clerk{ended}}))
	}
	require.Empty(t, listing())

	clerk.Turn = 1
	require.NoError(t, b.ChangeClerks(ctx, record.ClerkChange{Case: kase, Named: []record.Clerk{clerk}}))
	clerks, err := r.CaseClerks(ctx, kase.Number)
	require.NoError(t, err)
	require.Len(t, clerks, 2)
	require.Equal(t, "first", clerks[0].EndedBy.User)
	require.Equal(t, []bool{false, true}, []bool{clerks[0].Listed, clerks[1].Listed})
}
