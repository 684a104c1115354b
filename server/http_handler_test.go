package server

import (
	"context"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/access/policy"
	"gongzhi/internal/procedure"
	"gongzhi/server/module"
	"gongzhi/server/rest"
)

func TestOptionsAreChecked(t *testing.T) {
	t.Parallel()
	_, err := New(Options{})
	for _, name := range []string{"Reader", "Auth", "Cases", "Logger", "Clock"} {
		require.ErrorContains(t, err, name)
	}
	_, err = rest.ReadProxies([]string{"everywhere"})
	require.Error(t, err)
}

// On a slow line the pictures of a resident take longer than the work may.
func TestTheTimeOfAnUploadIsNotThatOfTheWork(t *testing.T) {
	t.Parallel()
	for kind, longer := range map[string]bool{"multipart/form-data; boundary=x": true, "application/json": false} {
		r := httptest.NewRequest(http.MethodPost, "/api/v1/public/cases", nil)
		r.Header.Set("Content-Type", kind)
		var end time.Time
		withTimeout(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { end, _ = r.Context().Deadline() })).
			ServeHTTP(httptest.NewRecorder(), r)
		require.Equal(t, longer, time.Until(end) > rest.RequestTimeout, kind)
	}
}

// TestUndeclaredPolicy is the control: a route without a policy, or with an empty set of roles, cannot be registered.
func TestUndeclaredPolicy(t *testing.T) {
	t.Parallel()
	register := func(p policy.Policy) error {
		done := func(context.Context, *rest.None) (*rest.Done, error) { return &rest.Done{}, nil }
		_, err := Document([]module.Module{
			{Routes: []rest.Route{rest.Get("/secret", "secret", p, "秘密", rest.Bind(done))}},
		})
		return err
	}
	require.NoError(t, register(access.SignedIn))

	for _, p := range []policy.Policy{
		{},
		{Who: policy.InRole},
		{Who: "anyone"},
		{Who: policy.SignedIn, Roles: []procedure.Role{procedure.Admin}},
	} {
		require.ErrorContains(t, register(p), "has no policy")
	}
}
