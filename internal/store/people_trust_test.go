package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// A street's officer who becomes the district's is trusted there; one whom the district's own officer replaces is not.
func TestTrustInFirstOfficersFollowsTheirArea(t *testing.T) {
	t.Parallel()
	s, ctx := storetest.Open(t), t.Context()
	for _, u := range []record.Unit{
		{Code: "C", Level: procedure.City},
		{Code: "D", Level: procedure.District},
		{Code: "S", Level: procedure.Street},
	} {
		u.Name = u.Code
		require.NoError(t, s.AddUnit(ctx, u.PlacedUnder(record.Unit{})))
	}

	require.NoError(t, s.CreateUser(ctx, record.User{ID: "admin", Name: "admin"}, "hash"))
	admin := record.WithAuditActor(ctx, record.AuditActor{By: procedure.Actor{User: "admin"}, At: storetest.Now})
	for _, p := range []record.Post{
		{User: "stays", Unit: "S", Role: procedure.Auditor},
		{User: "replaced", Unit: "S", Role: procedure.Operator},
		{User: "own", Unit: "D", Role: procedure.Operator},
	} {
		p.ID, p.From = p.User, "2020-01-01"
		require.NoError(t, s.CreateUser(admin, record.User{ID: p.User, Name: p.User}, "hash"))
		require.NoError(t, s.AppointFirstOfficer(admin, p, "/"+p.Unit+"/"))
	}

	move := func(unit, to string) (anchors []string) {
		_, err := s.Reorganise(ctx, record.Reorganisation{Unit: unit, To: to})
		require.NoError(t, err)
		for _, user := range []string{"stays", "replaced", "own"} {
			controls, err := s.Controls(ctx, user)
			require.NoError(t, err)
			anchors = append(anchors, controls[0].Anchor)
		}
		return anchors
	}
	require.Equal(t, []string{"/D/", "/D/S/", "/D/"}, move("S", "D"))
	require.Equal(t, []string{"/C/D/", "/C/D/S/", "/C/D/"}, move("D", "C"))
}
