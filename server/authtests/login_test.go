package authtests

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/server/servertest"
)

// TestResetOpensTheAccount: whoever has been locked out is let in with the password that the administrator has given,
// from the same address and at once. The old password stays refused.
func TestResetOpensTheAccount(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	for range maxAttempts {
		servertest.RefusedWith(t, servertest.Login(w.Client(), "clerk", "wrong"), 401, "login.failed")
	}
	servertest.RefusedWith(t, servertest.Login(w.Client(), "clerk", servertest.Password), 429, "login.locked")
	const given = "Another-Pass-2026"
	require.Equal(t, 200, w.As("admin").Do(http.MethodPut, "/users/clerk", map[string]string{"password": given}).Code)
	servertest.RefusedWith(t, servertest.Login(w.Client(), "clerk", servertest.Password), 401, "login.failed")
	require.Equal(t, 200, servertest.Login(w.Client(), "clerk", given).Code)
}
