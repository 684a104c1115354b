package store_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/storetest"
)

func testFactors(t *testing.T, bundle storetest.Bundle) {
	ctx := storetest.Administers(t, storetest.Now)
	storetest.SaveUsers(t, bundle, "li", "sun")
	factor, err := bundle.Factor(ctx, "li")
	require.NoError(t, err)
	require.False(t, factor.On())
	storetest.Refused(t, bundle.DropFactor(ctx, "li"), store.CodeFactor)

	require.NoError(t, bundle.PrepareFactor(ctx, "li", "FIRSTSECRET"))
	require.NoError(t, bundle.PrepareFactor(ctx, "li", "LASTSECRET"))
	factor, err = bundle.Factor(ctx, "li")
	require.NoError(t, err)
	require.False(t, factor.On(), "nobody is asked for what he has only begun to set up")
	require.Equal(t, "LASTSECRET", factor.Prepared)
	done, err := bundle.StartFactor(ctx, "li", "FIRSTSECRET", 100, []string{"ONE"})
	require.NoError(t, err)
	require.False(t, done)
	done, err = bundle.StartFactor(ctx, "li", "LASTSECRET", 100, []string{"ONE", "TWO"})
	require.NoError(t, err)
	require.True(t, done)
	factor, err = bundle.Factor(ctx, "li")
	require.NoError(t, err)
	require.Equal(t, record.Factor{Secret: "LASTSECRET", Since: storetest.Now.UTC(), Recoveries: 2}, factor)

	// A code is accepted once, and none of an earlier step after it.
	for _, k := range []struct {
		step int64
		ok   bool
	}{{100, false}, {101, true}, {101, false}, {100, false}, {103, true}, {102, false}} {
		ok, err := bundle.UseTOTPStep(ctx, "li", k.step)
		require.NoError(t, err)
		require.Equal(t, k.ok, ok, k.step)
	}
	for _, k := range []struct {
		user, code string
		ok         bool
	}{{"sun", "ONE", false}, {"li", "one", false}, {"li", "ONE", true}, {"li", "ONE", false}, {"li", "TWO", true}} {
		ok, err := bundle.UseRecoveryCode(ctx, k.user, k.code)
		require.NoError(t, err)
		require.Equal(t, k.ok, ok, k)
	}
	require.NoError(t, bundle.SetRecoveryCodes(ctx, "li", []string{"THREE"}))

	// Whoever reads the database learns nothing, nor does a secret open in another's row.
	rows := strings.Join(
		append(storetest.Dump(t, bundle, "factors"), storetest.Dump(t, bundle, "factor_recoveries")...), " ",
	)
	require.Contains(t, rows, "li", "the control: it is the table")
	for _, secret := range []string{"LASTSECRET", "THREE"} {
		require.NotContains(t, rows, secret)
	}
	require.NoError(t, bundle.PrepareFactor(ctx, "sun", "ANOTHER"))
	storetest.Exec(t, bundle,
		"UPDATE factors SET secret = (SELECT secret FROM factors WHERE user_id = 'li') WHERE user_id = 'sun'")
	factor, err = bundle.Factor(ctx, "sun")
	require.NoError(t, err)
	require.True(t, factor.Lost && factor.On() && factor.Secret == "",
		"moved here, it opens nothing and lets nobody in without")

	require.NoError(t, bundle.DropFactor(ctx, "li"))
	factor, err = bundle.Factor(ctx, "li")
	require.NoError(t, err)
	require.Equal(t, record.Factor{}, factor)
	require.Equal(t, []string{"启用动态口令 li", "重新生成恢复码 li", "清除动态口令 li"},
		storetest.AuditLines(t, bundle, record.AuditFilter{Thing: "li"}))
}

func testPasswords(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	storetest.SaveUsers(t, b, "li", "sun")
	u, _, err := b.UserByLogin(ctx, "li")
	require.NoError(t, err)
	require.True(t, u.PasswordSince.Equal(storetest.Now))
	require.False(t, u.PasswordGiven)
	require.NoError(t, b.ChangeUser(ctx, "li", record.UserChange{PasswordHash: new("given"), Given: true}))
	require.NoError(t, b.ChangeUser(ctx, "li", record.UserChange{Name: new("改名")}))
	require.True(t, userOf(t, b, "li").PasswordGiven)
	require.NoError(t, b.SetPassword(ctx, "li", "own"))
	require.False(t, userOf(t, b, "li").PasswordGiven)

	former, err := b.PreviousPasswords(ctx, "li", 5)
	require.NoError(t, err)
	require.NotEmpty(t, former)
	former, err = b.PreviousPasswords(ctx, "sun", 5)
	require.NoError(t, err)
	require.Empty(t, former)
}
