package server_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/server/rest"
	"gongzhi/server/servertest"
)

func TestAPostStandsForAPutOrADelete(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	admin := w.As("admin")
	key := servertest.NewKey()
	disable := servertest.Object{"disabled": true}
	w.Log.Reset()
	first := servertest.Expect(t, 200,
		admin.Keyed(key, http.MethodPost, "/users/clerk", disable, rest.MethodOverride, "PUT"))
	line := logLines(w, t, "request")[0]
	require.Equal(t, "PUT", line["method"])
	require.Equal(t, "/users/{id}", line["route"])
	again := servertest.Expect(t, 200, admin.Keyed(key, http.MethodPut, "/users/clerk", disable))
	require.Equal(t, first.Body.String(), again.Body.String(), "both are one request to the idempotency key")

	servertest.Expect(t, 200, admin.Do(http.MethodGet, "/session", nil, rest.MethodOverride, "DELETE"))
	servertest.RefusedWith(t, admin.Do(http.MethodPost, "/tasks/counts", nil, rest.MethodOverride, "GET"), 405,
		"route.method")
	foreign := admin.Do(http.MethodPost, "/session", nil, rest.MethodOverride, "DELETE", "Sec-Fetch-Site", "cross-site")
	servertest.RefusedWith(t, foreign, 403, "csrf.refused")
	servertest.Expect(t, 200, admin.Do(http.MethodGet, "/session", nil))

	out := servertest.Expect(t, 204, admin.Do(http.MethodPost, "/session", nil, rest.MethodOverride, "DELETE"))
	require.Contains(t, out.Header().Get("Set-Cookie"), "=;", "the cookie is deleted")
	servertest.RefusedWith(t, admin.Do(http.MethodGet, "/session", nil), 401, "auth.signed_out")
}

func TestTheMethodTravelsInTheQuery(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	admin := w.As("admin")
	key := servertest.NewKey()
	disable := servertest.Object{"disabled": true}
	first := servertest.Expect(t, 200, admin.Keyed(key, http.MethodPost, "/users/clerk?http_method=PUT", disable))
	again := servertest.Expect(t, 200, admin.Keyed(key, http.MethodPut, "/users/clerk", disable))
	require.Equal(t, first.Body.String(), again.Body.String(), "both are one request to the idempotency key")
	servertest.Expect(t, 422, admin.Do(http.MethodPost, "/users/clerk?http_method=PUT&other=1", disable))

	servertest.Expect(t, 422, admin.Do(http.MethodGet, "/session?http_method=DELETE", nil))
	servertest.RefusedWith(t, admin.Do(http.MethodPost, "/tasks/counts?http_method=GET", nil), 405, "route.method")
	foreign := admin.Do(http.MethodPost, "/session?http_method=DELETE", nil, "Sec-Fetch-Site", "cross-site")
	servertest.RefusedWith(t, foreign, 403, "csrf.refused")

	servertest.Expect(t, 204, admin.Do(http.MethodPost, "/session?http_method=DELETE", nil))
	servertest.RefusedWith(t, admin.Do(http.MethodGet, "/session", nil), 401, "auth.signed_out")
}
