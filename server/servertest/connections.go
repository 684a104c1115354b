package servertest

import (
	"context"
	"errors"
	"strings"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
)

// caller is a connections.Caller that makes no request. It allows the hosts below example.cn, and reaches all
// but down.example.cn.
type caller struct{}

func (caller) Check(address string) error {
	if !strings.Contains(address, ".example.cn/") {
		return errors.New("主机不在允许范围内")
	}
	return nil
}

func (caller) Try(_ context.Context, c record.Connection, _ string) error {
	if strings.Contains(c.URL, "//down.") {
		return &record.CallFailure{Reason: "对方返回 503"}
	}
	return nil
}

// Connects registers a connection of the district with the id "k1".
func (w *World) Connects() {
	c := record.Connection{
		ID:       "k1",
		District: "XW",
		Name:     "城运平台",
		Endpoint: record.Endpoint{URL: "https://in.example.cn/orders", Secret: "whsec_AAAA"},
	}
	require.NoError(w.T, w.Store.SaveConnection(w.T.Context(), c, record.AuditEntry{}))
}
