package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// testStaffing: units, accounts and posts come together or not at all, and no post twice.
func testStaffing(t *testing.T, b storetest.Bundle) {
	ctx, tables := storetest.Administers(t, storetest.Now), []string{"units", "users", "posts", "deeds"}
	c := record.Staffing{
		Units:  []record.Unit{{Code: "NEW", Name: "银杏社区", Level: procedure.Community, Path: "/T/XW/NEW/"}},
		Users:  []record.User{{ID: "lin", Name: "示例-林杏"}},
		Hashes: map[string]string{"lin": "hash"},
		Posts:  []record.Post{{User: "lin", Unit: "NEW", Role: procedure.CommunityDirector, From: "2026-09-01"}},
		Ends:   map[string]string{"none": "2026-09-01"},
	}

	before := storetest.Dump(t, b, tables...)
	require.Error(t, b.ApplyStaffing(ctx, c))
	require.Equal(t, before, storetest.Dump(t, b, tables...))
	c.Ends = nil
	require.NoError(t, b.ApplyStaffing(ctx, c))
	require.NoError(t, b.ApplyStaffing(ctx, record.Staffing{Posts: c.Posts}))
	u, hash, err := b.UserByLogin(ctx, "lin")
	require.NoError(t, err)
	require.Equal(t, "hash", hash)
	require.Len(t, u.Posts, 1)
}
