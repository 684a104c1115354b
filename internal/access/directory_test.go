package access_test

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// overtakenStore makes a change between a read and its answer, as a simultaneous request can.
type overtakenStore struct {
	officeStore
	change func()
}

func (s overtakenStore) UserByLogin(ctx context.Context, login string) (record.User, string, error) {
	defer s.change()
	return s.officeStore.UserByLogin(ctx, login)
}

func (s overtakenStore) Units(ctx context.Context) ([]record.Unit, error) {
	defer s.change()
	return s.officeStore.Units(ctx)
}

func TestAnAccountThatWasDisabledDuringItsReadIsNotCached(t *testing.T) {
	o := newOffice()
	o.Reader = overtakenStore{officeStore{o}, func() {
		o.disabled = []string{"wang"}
		o.InvalidateCache()
	}}
	before, err := o.Account(t.Context(), "wang")
	require.NoError(t, err)
	require.False(t, before.User.Disabled)

	after, err := o.Account(t.Context(), "wang")

	require.NoError(t, err)
	require.True(t, after.User.Disabled)
}

func TestUnitsThatChangedDuringTheirReadAreNotCached(t *testing.T) {
	o := newOffice()
	o.Reader = overtakenStore{officeStore{o}, func() {
		o.addUnit("oak", procedure.Community, "hill")
		o.InvalidateCache()
	}}
	before, err := o.Units(t.Context())
	require.NoError(t, err)
	require.NotContains(t, before, "oak")

	after, err := o.Units(t.Context())

	require.NoError(t, err)
	require.Contains(t, after, "oak")
}
