package connections_test

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/server/connections"
	"gongzhi/server/servertest"
)

type object = servertest.Object

func TestSecretsAreGivenOnceAndStayWithTheirHost(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	admin := w.As("admin")
	const address = "https://in.example.cn/orders?key=in-query"
	r := admin.Do(http.MethodPost, "/connections", object{
		"name":  " 城运　平台 ",
		"url":   " " + address,
		"token": "Bearer their-token ",
	})
	require.Equal(t, http.StatusOK, r.Code, r.Body.String())
	saved := servertest.Read[connections.SavedConnection](t, r)
	require.Regexp(t, "^whsec_", saved.Secret)
	stored := func() record.Connection {
		all, err := w.Store.Connections(t.Context(), "XW")
		require.NoError(t, err)
		return all[0]
	}
	require.Equal(t, record.Endpoint{URL: address, Secret: saved.Secret, Token: "their-token"}, stored().Endpoint)
	require.Equal(t, "城运 平台", stored().Name)
	list := admin.Do(http.MethodGet, "/connections", nil).Body.String()
	log := w.As("auditor").Do(http.MethodGet, "/deeds", nil).Body.String()
	require.Contains(t, log, "登记外部系统")
	require.NotContains(t, log, "in-query")
	require.NotContains(t, list+log, "their-token")
	require.NotContains(t, list+log, "whsec_")

	path := "/connections/" + saved.ID
	arrives := func() bool {
		return servertest.Read[connections.ConnectionTrial](t, admin.Do(http.MethodPost, path+"/trial", nil)).Arrived
	}
	require.True(t, arrives())
	moved := object{"revision": 1, "url": "https://down.example.cn/"}
	servertest.RefusedWith(t, admin.Do(http.MethodPut, path, moved), 422, "connection.token")
	moved["token"] = ""
	require.Empty(t, servertest.Read[connections.SavedConnection](t, admin.Do(http.MethodPut, path, moved)).Secret)
	require.Equal(t, record.Endpoint{URL: "https://down.example.cn/", Secret: saved.Secret}, stored().Endpoint)
	require.False(t, arrives())
	servertest.RefusedWith(t, admin.Do(http.MethodPut, path, moved), 409, "connection.moved")
	moved["revision"], moved["new_secret"] = 2, true
	renewed := servertest.Read[connections.SavedConnection](t, admin.Do(http.MethodPut, path, moved))
	require.NotEqual(t, saved.Secret, renewed.Secret)
	require.Equal(t, stored().Secret, renewed.Secret)
	require.Equal(t, http.StatusNoContent, admin.Do(http.MethodDelete, path, nil).Code)
	require.Equal(t, http.StatusNotFound, admin.Do(http.MethodDelete, path, nil).Code)
}

func TestWhatCannotBeRegistered(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Connects()
	w.System("reader", "XW", record.ScopeRead)
	w.System("hotline", "XW", record.ScopeAnswer)

	admin := w.As("admin")
	const address = "https://in.example.cn/"
	for _, c := range []struct {
		body   object
		status int
		code   string
	}{
		{object{"name": " ", "url": address}, 422, "connection.name"},
		{object{"name": "城运平台", "url": address}, 409, "connection.twice"},
		{object{"name": "甲"}, 422, "connection.empty"},
		{object{"name": "甲", "url": "in.example.cn/"}, 422, "connection.url"},
		{object{"name": "甲", "url": "https://me:pw@in.example.cn/"}, 422, "connection.url"},
		{object{"name": "甲", "url": "https://unlisted.invalid/"}, 422, "connection.url"},
		{object{"name": "甲", "url": address, "token": "令牌"}, 422, "connection.token"},
		{object{"name": "甲", "account": "reader"}, 422, "connection.account"},
	} {
		servertest.RefusedWith(t, admin.Do(http.MethodPost, "/connections", c.body), c.status, c.code)
	}

	for n := range 49 {
		require.Equal(t, 200,
			admin.Do(http.MethodPost, "/connections", object{"name": fmt.Sprint(n), "account": "hotline"}).Code)
	}
	servertest.RefusedWith(t, admin.Do(http.MethodPost, "/connections", object{"name": "甲", "url": address}), 409,
		"connection.many")
}
