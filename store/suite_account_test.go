package store_test

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store"
	"gongzhi/store/storetest"
)

// testAccountWhole: an account comes with its post, or not at all.
func testAccountWhole(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	storetest.SaveTree(t, b)
	boss, post := record.User{ID: "boss", Name: "示例-管"}, record.Post{ID: "boss-1", User: "boss", Unit: "none", Role: "admin", From: "2026-01-01"}
	storetest.Refused(t, b.CreateAccount(ctx, boss, "hash", post), store.CodeUnit)
	_, _, err := b.UserByLogin(ctx, "boss")
	storetest.Refused(t, err, store.CodeUser)
	post.Unit = "XW"
	require.NoError(t, b.CreateAccount(ctx, boss, "hash", post))
	u, _, err := b.UserByLogin(ctx, "boss")
	require.NoError(t, err)
	require.Len(t, u.Posts, 1)
	storetest.Refused(t, b.CreateAccount(ctx, boss, "hash", post), store.CodeUserExists)
}

// testUnitOnce: of several people who enter a unit under one code at the same moment one does, and the others are told.
func testUnitOnce(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	storetest.SaveTree(t, b)
	var g errgroup.Group
	errs := make([]error, 6)
	for n := range errs {
		g.Go(func() error {
			name := "示例局" + strconv.Itoa(n)
			errs[n] = b.AddUnit(ctx, record.Unit{Code: "XW-SL", Name: name, Level: procedure.Department, Parent: "XW", Path: "/T/XW/XW-SL/"})
			return nil
		})
	}
	require.NoError(t, g.Wait())
	u, err := b.Unit(ctx, "XW-SL")
	require.NoError(t, err)
	made := 0
	for n, err := range errs {
		if err == nil {
			made++
			require.Equal(t, "示例局"+strconv.Itoa(n), u.Name, "nobody writes over it")
			continue
		}
		storetest.Refused(t, err, store.CodeUnitExists)
	}
	require.Equal(t, 1, made)
}
