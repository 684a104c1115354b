package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// testOffices also checks that the SQL and record.Post.Carries agree on who is a member.
func testOffices(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	storetest.SaveUsers(t, b, "li")
	street := storetest.StreetA.Unit
	for _, c := range []struct {
		asked, written string
		role           procedure.Role
		isMember       bool
	}{
		{"民政办", "民政办", procedure.StreetParty, true},
		{"民政办", "民 政\u3000办公室", procedure.StreetParty, true},
		{"办公室", "办公室", procedure.StreetParty, true},
		{"民政办", "党政办", procedure.StreetParty, false},
		{"民政办", "", procedure.StreetParty, false},
		{"民政办", "民政办", procedure.UnitReader, false},
		{"民政办", "民政办", procedure.Admin, false},
	} {
		post := record.Post{
			ID:        "1",
			User:      "li",
			Unit:      street,
			Role:      c.role,
			From:      "2026-01-01",
			Placement: record.Placement{Office: c.written},
		}
		require.NoError(t, b.SavePost(t.Context(), post))
		office := procedure.OfficeRole(procedure.Street, c.asked)
		require.Equal(t, c.isMember, post.Carries(office), c)
		seat := procedure.Seat{Role: office, Where: procedure.AtTarget}
		holders, err := b.Holders(t.Context(), record.HolderQuery{Seat: seat, Target: street, Day: "2026-09-01"})
		require.NoError(t, err)
		require.Equal(t, map[bool]string{true: c.asked, false: "街道负责人"}[c.isMember], holders[0].RoleName, c)
	}

	_, err := b.UnmannedTasks(t.Context(), "2026-09-01")
	require.NoError(t, err)
}
