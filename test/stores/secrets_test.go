package stores

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/platform/seal"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// testSecretChanges: what was sealed still opens, what comes now is closed to the former secret, and a program that
// lacks the new one says so.
func testSecretChanges(t *testing.T, b bundle) {
	ctx := t.Context()
	file := func(id string) string {
		c, _, err := b.StartCase(ctx, record.StartCase{
			Prefix: "BJ",
			Command: record.Command{
				Command: procedure.Command{ID: id, Action: procedure.ActStart, At: storetest.Now},
				Request: id,
				Filing:  &procedure.Filing{District: "XW"},
			},
		})
		require.NoError(t, err)
		return c.Case
	}
	setUp := func(user string) {
		require.NoError(t, b.PrepareFactor(ctx, user, "SECRET"))
		_, err := b.StartFactor(ctx, user, "SECRET", 1, []string{"ONE"})
		require.NoError(t, err)
	}
	opens := func(user string, want bool) {
		f, err := b.Factor(ctx, user)
		require.NoError(t, err)
		taken, err := b.UseRecoveryCode(ctx, user, "ONE")
		require.NoError(t, err)
		require.Equal(t, []bool{want, want}, []bool{f.Secret == "SECRET", taken})
	}
	saveRolls(t, b)
	storetest.SaveUsers(t, b.Bundle, "li", "sun")
	setUp("li")
	var before, after people
	require.NoError(t, before.read(ctx, b))
	early, next := file("early"), seal.Key{42}

	require.NoError(t, b.EncryptWithRing(ctx, seal.Ring{
		Keys:  []seal.Key{next, storetest.SealKey},
		First: storetest.SealKey,
	}))
	require.NoError(t, after.read(ctx, b))
	require.Equal(t, before, after)
	opens("li", true)
	setUp("sun")
	late := file("late")
	for number, want := range map[string]seal.Key{early: storetest.SealKey, late: next, "": storetest.SealKey} {
		got, err := b.CaseSecret(ctx, number)
		require.NoError(t, err)
		require.Equal(t, want, got, number)
	}

	require.NoError(t, b.EncryptWith(ctx, storetest.SealKey))
	opens("sun", false)
	_, err := b.CaseSecret(ctx, late)
	require.ErrorContains(t, err, "GONGZHI_BALLOT_KEY lacks")
}
