package store_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

func founding(i int) record.Founding {
	code, login := fmt.Sprint("D", i), fmt.Sprint("first", i)
	return record.Founding{
		District: &record.Unit{
			Code:     code,
			Name:     "青岚区",
			Level:    procedure.District,
			Path:     "/" + code + "/",
			District: code,
		},
		Setup:        record.DistrictSetup{Unused: []string{"polls"}},
		User:         record.User{ID: login, Name: "示例-首任"},
		PasswordHash: "hash",
		Post:         record.Post{ID: login, User: login, Unit: code, Role: procedure.Admin, From: "2026-01-01"},
	}
}

// testFoundingOnce: the secret outlasts a restart and a failed attempt, and of concurrent foundings one is stored.
func testFoundingOnce(t *testing.T, b storetest.Bundle) {
	ctx := storetest.Administers(t, storetest.Now)
	secret, err := b.PrepareFounding(ctx)
	require.NoError(t, err)
	require.Len(t, secret, 26)
	nameless := founding(9)
	nameless.User.Name = ""
	require.Error(t, b.Found(ctx, nameless))
	again, err := b.Reopen(t).PrepareFounding(ctx)
	require.NoError(t, err)
	require.Equal(t, secret, again)

	winners := storetest.Winners(t, storetest.Race(4, func(i int) error { return b.Found(ctx, founding(i)) }),
		"founding.done")
	require.Len(t, winners, 1)
	units, err := b.Units(ctx)
	require.NoError(t, err)
	require.Len(t, units, 1)
	setup, err := b.DistrictSetup(ctx, units[0].Code)
	require.NoError(t, err)
	require.Equal(t, founding(0).Setup, setup)
	secret, err = b.PrepareFounding(ctx)
	require.NoError(t, err)
	require.Empty(t, secret)
}

// testFoundingAfterCommand: an administrator who is made by a command makes the secret void.
func testFoundingAfterCommand(t *testing.T, b storetest.Bundle) {
	ctx, byCommand := t.Context(), founding(0)
	_, err := b.PrepareFounding(ctx)
	require.NoError(t, err)
	require.NoError(t, b.AddUnit(ctx, *byCommand.District))
	require.NoError(t, b.CreateAccount(ctx, byCommand.User, "hash", byCommand.Post))
	secret, err := b.FoundingSecret(ctx)
	require.NoError(t, err)
	require.Empty(t, secret)
	storetest.Refused(t, b.Found(ctx, founding(1)), "founding.done")
}

// testReissueFirstPasswords: one account whose password has been replaced refuses them all.
func testReissueFirstPasswords(t *testing.T, b storetest.Bundle) {
	ctx := storetest.Administers(t, storetest.Now)
	actor, _ := record.AuditActorOf(ctx)
	creator := actor.By.User
	storetest.SaveUsers(t, b, creator)
	for _, login := range []string{"jia", "yi"} {
		require.NoError(t, b.CreateUser(ctx, record.User{ID: login, Name: login, PasswordGiven: true}, "first"))
	}

	require.NoError(t, b.ChangeUser(ctx, "yi", record.UserChange{PasswordHash: new("reset"), Given: true}))
	logins, err := b.UnclaimedAccounts(ctx, creator)
	require.NoError(t, err)
	require.Equal(t, []string{"jia"}, logins)
	hashOfJia := func() string {
		_, hash, err := b.UserByLogin(ctx, "jia")
		require.NoError(t, err)
		return hash
	}

	storetest.Refused(t, b.ReissueFirstPasswords(ctx, creator, map[string]string{"jia": "second", "yi": "second"}),
		"password.claimed")
	storetest.Refused(t, b.ReissueFirstPasswords(ctx, "another", map[string]string{"jia": "second"}),
		"password.claimed")
	require.Equal(t, "first", hashOfJia())
	require.NoError(t, b.ReissueFirstPasswords(ctx, creator, map[string]string{"jia": "second"}))
	require.Equal(t, "second", hashOfJia())
}
