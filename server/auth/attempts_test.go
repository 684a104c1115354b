package auth

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gin-gonic/gin"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/clock"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
	"gongzhi/server/rest"
	"gongzhi/test/pgtest"
)

// attempts is a service that counts attempts in a real store. It notes its pauses instead of making them, and the
// password is "right".
type attempts struct {
	*Service
	now    time.Time
	pauses []time.Duration
}

func newAttempts(logins Logins) *attempts {
	a := &attempts{now: time.Date(2026, 9, 21, 10, 0, 0, 0, time.UTC)}
	a.Service = New(Deps{Logins: logins, Clock: clock.Clock{Engine: func() time.Time { return a.now }}})
	a.hasher.compare = func(password, hash string) (bool, error) { return password == hash, nil }
	a.pause = func(_ context.Context, d time.Duration) error {
		a.pauses = append(a.pauses, d)
		return nil
	}
	return a
}

// requestFrom calls handle with the context of a request from the nth client address.
func requestFrom(ctx context.Context, n int, handle func(context.Context) error) (err error) {
	router := rest.NewGin(nil)
	router.GET("/", func(g *gin.Context) { err = handle(g.Request.Context()) })
	r := httptest.NewRequestWithContext(ctx, http.MethodGet, "/", nil)
	r.RemoteAddr = fmt.Sprintf("192.0.2.%d:4000", n+1)
	router.ServeHTTP(httptest.NewRecorder(), r)
	return err
}

// try gives a password from the nth address. A wrong one fails with errLogin.
func (a *attempts) try(ctx context.Context, n int, password string) error {
	return requestFrom(ctx, n, func(ctx context.Context) error {
		ok, err := a.IsPassword(ctx, "clerk", password, "right")
		if err == nil && !ok {
			return errLogin
		}
		return err
	})
}

// Of 50 guesses that reach 50 servers in the same moment five are compared with the password, and the right one is
// refused until the lock opens.
func TestParallelGuesses(t *testing.T) {
	t.Parallel()
	for name, database := range map[string]func(testing.TB) string{
		"SQLite":     storetest.SQLite,
		"PostgreSQL": pgtest.Schema,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			a := newAttempts(storetest.OpenURL(t, database(t)))
			const guesses = 50
			var compared, answered atomic.Int64
			guessing, enough := context.WithTimeout(t.Context(), time.Minute) // only a failure reaches the limit
			defer enough()

			a.hasher.compare = func(password, hash string) (bool, error) {
				compared.Add(1)
				<-guessing.Done() // no comparison ends before all guesses have been made
				return password == hash, nil
			}

			var g sync.WaitGroup
			errs := make([]error, guesses)
			for i := range errs {
				g.Go(func() {
					server := newAttempts(a.Logins)
					server.hasher = a.hasher
					errs[i] = server.try(t.Context(), 0, "wrong")
					if answered.Add(1) == guesses-maxAttempts {
						enough()
					}
				})
			}

			g.Wait()
			require.EqualValues(t, maxAttempts, compared.Load())
			require.Subset(t, []error{errLogin, errLocked(LockFor)}, errs)
			require.Equal(t, errLocked(LockFor), a.try(t.Context(), 0, "right"))
			require.EqualValues(t, maxAttempts, compared.Load(), "a locked pair costs no hash")

			a.now = a.now.Add(LockFor)
			require.NoError(t, a.try(t.Context(), 0, "right"))

			// The right password resets the count of wrong ones.
			for range 2 {
				for range maxAttempts - 1 {
					require.ErrorIs(t, a.try(t.Context(), 0, "wrong"), errLogin)
				}
				require.NoError(t, a.try(t.Context(), 0, "right"))
			}
		})
	}
}

func TestSimultaneousRightPasswordsAreAllAccepted(t *testing.T) {
	t.Parallel()
	a := newDirectoryAttempts(t)
	a.hasher.compare = func(password, hash string) (bool, error) { // as slow as several counts
		for range 2 * maxAttempts {
			_, _ = a.Throttle(t.Context(), "work", "", LockFor, unlimitedAttempts)
		}
		return password == hash, nil
	}

	storetest.RunConcurrently(t, 4*maxAttempts, func(int) error { return a.try(t.Context(), 0, "right") })
	storetest.RunConcurrently(t, 4*maxAttempts, func(int) error {
		return requestFrom(t.Context(), 0, func(ctx context.Context) error {
			clerk := claimant{name: "clerk", user: record.User{ID: "clerk"}, hash: "right"}
			if ok, err := a.isClaimantsPassword(ctx, clerk, "right"); err != nil || ok {
				return err
			}
			return errLogin
		})
	})
}

// uninterrupted counts an attempt even if its request has ended, as when the user gives up just after the count.
type uninterrupted struct{ Logins }

func (u uninterrupted) CountLoginAttempt(
	ctx context.Context, key string, at time.Time, within time.Duration, limit int,
) (int, time.Time, error) {
	return u.Logins.CountLoginAttempt(context.WithoutCancel(ctx), key, at, within, limit)
}

// A person who gives up waiting has guessed nothing, so the attempt does not count.
func TestAttemptThatNobodyLookedAt(t *testing.T) {
	t.Parallel()
	a := newAttempts(uninterrupted{storetest.Open(t)})
	for range maxConcurrentHashes {
		a.hasher.slots <- struct{}{}
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	for range maxAttempts + 1 {
		require.ErrorIs(t, a.try(ctx, 0, "wrong"), context.Canceled)
	}
	<-a.hasher.slots
	require.NoError(t, a.try(t.Context(), 0, "right"))
}

func TestGuessesFromManyPlacesOnlySlowAnAccountDown(t *testing.T) {
	t.Parallel()
	a := newAttempts(storetest.Open(t))
	const guesses = 40
	for n := range guesses {
		require.ErrorIs(t, a.try(t.Context(), n, "wrong"), errLogin)
	}
	require.Len(t, a.pauses, guesses-slowAfter)
	require.Equal(t, slowStep, a.pauses[0])
	require.Equal(t, maxDelay, a.pauses[len(a.pauses)-1])
	require.NoError(t, a.try(t.Context(), guesses, "right"))
}

func TestCodesAreNotGuessedFromManyPlaces(t *testing.T) {
	t.Parallel()
	a := newAttempts(storetest.Open(t))
	guess := func(ctx context.Context) error {
		return a.acceptCode(ctx, "operator", record.Factor{Secret: "AAAABBBBCCCCDDDD"}, "00000")
	}
	for n := range maxCodes {
		require.ErrorIs(t, requestFrom(t.Context(), n, guess), errCodeWrong)
	}
	require.Equal(t, errLocked(LockFor), requestFrom(t.Context(), maxCodes, guess))
}

func TestAFactorWhoseKeyIsLost(t *testing.T) {
	t.Parallel()
	require.ErrorIs(t, New(Deps{}).acceptCode(t.Context(), "operator", record.Factor{Lost: true}, "123456"),
		errFactorLost)
}
