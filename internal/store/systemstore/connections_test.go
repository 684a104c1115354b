package systemstore_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// A connection belongs to its district, changes only from the stored revision, and has its endpoint encrypted.
func testConnections(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	ctx, entry := t.Context(), record.AuditEntry{}
	read := func(district string) []record.Connection {
		all, err := b.Reader().Connections(ctx, district)
		require.NoError(t, err)
		return all
	}
	moved := func(err error) { require.Equal(t, "connection.moved", procedure.AsError(err).Code) }
	c := record.Connection{
		ID:       "k1",
		District: "XW",
		Name:     "城运平台",
		Account:  "platform",
		Disabled: true,
		Endpoint: record.Endpoint{URL: "https://in.example.cn/", Secret: "whsec_AAAA", Token: "theirs"},
	}
	require.NoError(t, b.SaveConnection(ctx, c, entry))
	moved(b.SaveConnection(ctx, record.Connection{ID: "k2", District: "XW", Name: c.Name}, entry))
	c.Revision = 1
	require.Equal(t, []record.Connection{c}, read("XW"))
	require.Empty(t, read("elsewhere"))
	var stored string
	require.NoError(t, b.DB().Read(ctx).Raw("SELECT endpoint FROM connections").Scan(&stored).Error)
	require.NotContains(t, stored, "example")

	c.Account, c.Disabled = "", false
	require.NoError(t, b.SaveConnection(ctx, c, entry))
	moved(b.SaveConnection(ctx, c, entry))
	moved(b.DeleteConnection(ctx, c, entry))
	c.Revision = 2
	require.Equal(t, []record.Connection{c}, read("XW"))
	require.NoError(t, b.DeleteConnection(ctx, c, entry))
	require.Empty(t, read("XW"))
}
