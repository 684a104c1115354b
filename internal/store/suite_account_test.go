package store_test

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/storetest"
)

// testAccountWhole: an account comes with its post, or not at all.
func testAccountWhole(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	storetest.SaveTree(t, b)
	boss := record.User{ID: "boss", Name: "示例-管"}
	post := record.Post{ID: "boss-1", User: "boss", Unit: "none", Role: "admin", From: "2026-01-01"}
	storetest.Refused(t, b.CreateAccount(ctx, boss, "hash", post), store.CodeUnit)
	_, _, err := b.UserByLogin(ctx, "boss")
	storetest.Refused(t, err, store.CodeUser)
	post.Unit = "XW"
	require.NoError(t, b.CreateAccount(ctx, boss, "hash", post))
	require.Len(t, userOf(t, b, "boss").Posts, 1)
	storetest.Refused(t, b.CreateAccount(ctx, boss, "hash", post), store.CodeUserExists)
}

// testUnitOnce: of several people who enter a unit under one code at the same moment one does, and the others are told.
func testUnitOnce(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	storetest.SaveTree(t, b)
	errs := storetest.Race(6, func(n int) error {
		name := "示例局" + strconv.Itoa(n)
		return b.AddUnit(ctx, record.Unit{
			Code:   "XW-SL",
			Name:   name,
			Level:  procedure.Department,
			Parent: "XW",
			Path:   "/T/XW/XW-SL/",
		})
	})

	u, err := b.Unit(ctx, "XW-SL")
	require.NoError(t, err)
	winners := storetest.Winners(t, errs, store.CodeUnitExists)
	require.Len(t, winners, 1)
	require.Equal(t, "示例局"+strconv.Itoa(winners[0]), u.Name, "nobody writes over it")
}
