package api

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/server/auth"
	"gongzhi/server/servertest"
)

// TestProof: what cannot be undone asks again who one is, ten minutes after the last time, and is done when the
// request is repeated.
func TestProof(t *testing.T) {
	t.Parallel()
	for name, ask := range map[string]struct{ by, method, path, body string }{
		"somebody's password": {
			by:     "admin",
			method: http.MethodPut,
			path:   "/users/clerk",
			body:   `{"password":"Lingqi-2026-ab"}`,
		},
		"an officer's post": {
			by:     "admin",
			method: http.MethodPost,
			path:   "/posts",
			body:   `{"user":"clerk","unit":"XW","role":"auditor","from":"2026-09-01"}`,
		},
		"the end of such a post": {by: "admin", method: http.MethodDelete, path: "/posts/p-auditor", body: ""},
		"the rules": {
			by:     "admin",
			method: http.MethodPut,
			path:   "/session/rules",
			body:   `{"factor":false,"days":0,"former":0}`,
		},
		"a second factor":   {by: "clerk", method: http.MethodPost, path: "/me/factor", body: ""},
		"somebody's factor": {by: "admin", method: http.MethodDelete, path: "/users/street2/factor", body: ""},
		"somebody's identity": {
			by:     "admin",
			method: http.MethodPut,
			path:   "/users/street2/identity",
			body:   `{"login":"street@example.cn"}`,
		},
		"an officer's account": {
			by:     "operator",
			method: http.MethodPost,
			path:   "/remedies/watched/confirm",
			body:   `{"reason":"已核实"}`,
		},
		"proposing an end": {
			by:     "operator",
			method: http.MethodPost,
			path:   "/cases/XW-ZR-2026-014/remedies",
			body:   `{"remedy":"terminate","reason":"依据不足"}`,
		},
		"a remedy": {
			by:     "operator",
			method: http.MethodPost,
			path:   "/incidents/{incident}/remedies",
			body:   `{"remedy":"rewind","version":1,"reason":"新版已修复"}`,
		},
		"its confirmation": {
			by:     "inspector",
			method: http.MethodPost,
			path:   "/remedies/r1/confirm",
			body:   `{"reason":"同意"}`,
		},
		"a batch": {
			by:     "operator",
			method: http.MethodPost,
			path:   "/batches/b1/run",
			body:   `{"version":2}`,
		},
		"its confirmation too": {
			by:     "inspector",
			method: http.MethodPost,
			path:   "/batches/b5/confirm",
			body:   `{"version":1,"reason":"同意"}`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			w.Stock()
			proposes(w)
			ask.path = withIncident(w, ask.path)
			c, key := w.As(ask.by), servertest.NewKey()
			body := any(ask.body)
			if ask.body == "" {
				body = nil
			}

			w.After(auth.ProofLifetime)
			servertest.RefusedWith(t, c.Keyed(key, ask.method, ask.path, body), 403, "proof.password")
			servertest.RefusedWith(t, c.Keyed("", http.MethodPost, "/session/proof", `{"password":"wrong"}`), 422,
				"password.wrong")
			servertest.RefusedWith(t, c.Keyed(key, ask.method, ask.path, body), 403, "proof.password")
			require.Equal(t, 204,
				c.Keyed("", http.MethodPost, "/session/proof", `{"password":"`+servertest.Password+`"}`).Code)

			r := c.Keyed(key, ask.method, ask.path, body)
			require.Less(t, r.Code, 300, r.Body.String())
		})
	}

	w := newWorld(t)
	c := w.As("operator")
	secret, _ := w.WithFactor(c)
	w.After(auth.ProofLifetime)
	end := func() *httptest.ResponseRecorder {
		return c.Do(http.MethodPost, "/cases/XW-ZR-2026-014/remedies", `{"remedy":"terminate","reason":"依据不足"}`)
	}
	servertest.RefusedWith(t, end(), 403, "proof.code")

	servertest.RefusedWith(t, c.Keyed("", http.MethodPost, "/session/proof", `{"password":"`+servertest.Password+`"}`),
		422, "factor.code")
	require.Equal(t, 204,
		c.Keyed("", http.MethodPost, "/session/proof", map[string]string{"code": w.Code(secret)}).Code)
	require.Equal(t, 200, end().Code)

	w.After(auth.ProofLifetime)
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/me/factor/recoveries", nil), 403, "proof.code")
	servertest.RefusedWith(t, c.Do(http.MethodDelete, "/me/factor", nil), 403, "proof.code")
	admin := w.As("admin")
	w.After(auth.ProofLifetime)
	require.Equal(t, 204, admin.Do(http.MethodDelete, "/posts/p-clerk", nil).Code, "another post asks nothing")
	reset := admin.Do(http.MethodPut, "/users/clerk", `{"password":"Lingqi-2026-ab"}`)
	servertest.RefusedWith(t, reset, 403, "proof.password")
}

// keepGivenPasswords turns off the rule that the holder of a new account must change its password.
func keepGivenPasswords(w *servertest.World) {
	w.T.Helper()
	require.NoError(w.T, w.SaveSetting(w.T.Context(), "signin.rules", `{"initial":false}`))
}

// proposes puts into the world what waits for a second person, or has had one.
func proposes(w *servertest.World) {
	w.T.Helper()
	signInSamples()["resetFactor"].prepare(w)
	w.Incident = w.Stuck(ops.Code, "", "XW-ZR-2026-014")
	require.NoError(w.T, w.Propose(w.T.Context(), ops.Proposal{
		ID:    "watched",
		Area:  "/YT/XW/",
		By:    "admin",
		Post:  "p-admin",
		At:    w.Now,
		State: ops.Pending,
		Order: []byte(`{"user":"auditor","password":"hash"}`),
	}))
	require.NoError(w.T, w.SaveBatch(w.T.Context(), ops.Batch{
		ID:      "b5",
		Area:    "/YT/XW/",
		Remedy:  ops.Terminate,
		State:   ops.BatchDraft,
		Version: 1,
		At:      w.Now,
		Second:  true,
		By:      "operator",
	}, nil))
	require.Equal(w.T, 200,
		w.As("inspector").Do(http.MethodPost, "/batches/b1/confirm", `{"version":1,"reason":"同意"}`).Code)
}
