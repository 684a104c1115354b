package auth_test

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/alexedwards/argon2id"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/platform/urlpath"
	"gongzhi/server/auth"
	"gongzhi/server/servertest"
	"gongzhi/store/storetest"
	"gongzhi/test/pgtest"
)

// TestParallelGuesses: of 50 guesses in the same moment five are compared with the password, whatever counts them, and the
// right one is refused until the lock opens.
func TestParallelGuesses(t *testing.T) {
	t.Parallel()
	for name, count := range map[string]func(t *testing.T, o *servertest.Config){
		"SQLite":     func(*testing.T, *servertest.Config) {},
		"PostgreSQL": func(t *testing.T, o *servertest.Config) { o.Logins = storetest.OpenURL(t, pgtest.Schema(t)) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := servertest.New(t, func(o *servertest.Config) { count(t, o) })
			const guesses = 50
			var compared, refused atomic.Int64
			enough := make(chan struct{})
			w.App.Auth.SetCompare(func(password, hash string) (bool, error) {
				compared.Add(1)
				select { // no comparison ends before all guesses have been made
				case <-enough:
				case <-time.After(servertest.Patience):
				}
				return argon2id.ComparePasswordAndHash(password, hash)
			})
			var g sync.WaitGroup
			codes := make([]int, guesses)
			for i := range codes {
				thief := w.Client()
				g.Go(func() {
					codes[i] = servertest.Login(thief, "clerk", "wrong").Code
					if codes[i] == http.StatusTooManyRequests && refused.Add(1) == guesses-auth.MaxAttempts {
						close(enough)
					}
				})
			}
			g.Wait()
			require.EqualValues(t, auth.MaxAttempts, compared.Load())
			require.EqualValues(t, guesses-auth.MaxAttempts, refused.Load())
			for _, code := range codes {
				require.Contains(t, []int{http.StatusUnauthorized, http.StatusTooManyRequests}, code)
			}
			servertest.RefusedWith(t, servertest.Login(w.Client(), "clerk", servertest.Password), 429, "login.locked")
			require.EqualValues(t, auth.MaxAttempts, compared.Load(), "a locked pair costs no hash")
			w.After(auth.LockFor)
			require.Equal(t, 200, servertest.Login(w.Client(), "clerk", servertest.Password).Code)
			// The right password forgets the wrong ones.
			for range 2 {
				for range auth.MaxAttempts - 1 {
					servertest.RefusedWith(t, servertest.Login(w.Client(), "clerk", "wrong"), 401, "login.failed")
				}
				require.Equal(t, 200, servertest.Login(w.Client(), "clerk", servertest.Password).Code)
			}
		})
	}
}

// TestAttemptThatNobodyLookedAt does not count: a person who gives up waiting has guessed nothing.
func TestAttemptThatNobodyLookedAt(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	for range auth.Hashers {
		w.App.Auth.HashSlots() <- struct{}{} // every slot is taken
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	for range auth.MaxAttempts + 1 {
		r := httptest.NewRequestWithContext(ctx, http.MethodPost, urlpath.API+"/session", strings.NewReader(`{"login":"clerk","password":"wrong"}`))
		r.Header.Set("Content-Type", "application/json")
		r.RemoteAddr = w.Client().Addr
		rec := httptest.NewRecorder()
		w.App.Server.Handler().ServeHTTP(rec, r)
		require.NotContains(t, []int{http.StatusUnauthorized, http.StatusTooManyRequests}, rec.Code, rec.Body.String())
	}
	for range auth.Hashers {
		<-w.App.Auth.HashSlots()
	}
	require.Equal(t, 200, servertest.Login(w.Client(), "clerk", servertest.Password).Code)
}

// TestResetOpensTheAccount: whoever has been locked out is let in with the password that the administrator has given, from the same
// address and at once. The old password stays refused.
func TestResetOpensTheAccount(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	for range auth.MaxAttempts {
		servertest.RefusedWith(t, servertest.Login(w.Client(), "clerk", "wrong"), 401, "login.failed")
	}
	servertest.RefusedWith(t, servertest.Login(w.Client(), "clerk", servertest.Password), 429, "login.locked")
	const given = "Another-Pass-2026"
	require.Equal(t, 200, w.As("admin").Do(http.MethodPut, "/users/clerk", map[string]string{"password": given}).Code)
	servertest.RefusedWith(t, servertest.Login(w.Client(), "clerk", servertest.Password), 401, "login.failed")
	require.Equal(t, 200, servertest.Login(w.Client(), "clerk", given).Code)
}
