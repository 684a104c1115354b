package authtests

import (
	"encoding/json"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/store/storetest"
	"gongzhi/server/auth"
	"gongzhi/server/servertest"
)

func TestASessionLastsWhileTheDatabaseCannotBeWritten(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	reading := w.As("clerk")
	idle := w.As("office")
	storetest.RefuseWrites(t, w.Store)
	for range 3 {
		w.After(sessionIdle - time.Minute)
		servertest.Read[auth.Me](t, reading.Do(http.MethodGet, "/session", nil))
	}
	require.Contains(t, w.Log.String(), "the last use of a session is not stored")
	servertest.RefusedWith(t, idle.Do(http.MethodGet, "/session", nil), 401, "auth.signed_out")
	servertest.RefusedWith(t, servertest.Login(idle, "office", servertest.Password), 503, "server.read_only")
	w.After(sessionIdle)
	servertest.RefusedWith(t, reading.Do(http.MethodGet, "/session", nil), 401, "auth.signed_out")
}

// The second sign-in also notes the last use of the first session, which must not excuse the failure.
func TestASessionThatIsNotSavedIsAnsweredWithOneProblem(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	signedIn := w.As("clerk")
	w.After(2 * time.Minute)
	w.Exec("CREATE TRIGGER refuse BEFORE INSERT ON sessions BEGIN SELECT RAISE(ABORT, 'refused'); END")
	for _, c := range []*servertest.Client{w.Client(), signedIn} {
		answer := servertest.Login(c, "clerk", servertest.Password)
		require.Equal(t, http.StatusInternalServerError, answer.Code)
		require.True(t, json.Valid(answer.Body.Bytes()), "%s", answer.Body)
		require.Empty(t, answer.Header().Get("Set-Cookie"))
	}
}

func TestSigningOutNeedsNoWrite(t *testing.T) {
	t.Parallel()
	for path, status := range map[string]int{"/session": http.StatusNoContent, "/sso/session": http.StatusOK} {
		w := servertest.New(t)
		c := w.As("clerk")
		w.After(2 * time.Minute)
		storetest.RefuseWrites(t, w.Store)
		require.Equal(t, status, c.Keyed("", http.MethodDelete, path, nil).Code, path)
		servertest.RefusedWith(t, c.Do(http.MethodGet, "/session", nil), 401, "auth.signed_out")
		require.Contains(t, w.Log.String(), "a session is not deleted at sign-out")
	}
}

func TestASessionWhoseUseIsNotStoredIsListedAndEnded(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	other := w.As("clerk")
	w.Exec("CREATE TRIGGER refuse BEFORE UPDATE ON sessions BEGIN SELECT RAISE(ABORT, 'refused'); END")
	for range 2 {
		w.After(sessionIdle - time.Minute)
		servertest.Read[auth.Me](t, other.Do(http.MethodGet, "/session", nil))
	}
	require.Contains(t, w.Log.String(), "the last use of a session is not stored")
	w.Exec("DROP TRIGGER refuse")
	here := w.As("clerk")
	require.Len(t, servertest.Read[[]auth.OwnSession](t, here.Do(http.MethodGet, "/me/sessions", nil)), 2)
	require.Equal(t, http.StatusNoContent, here.Do(http.MethodDelete, "/me/sessions", nil).Code)
	servertest.RefusedWith(t, other.Do(http.MethodGet, "/session", nil), 401, "auth.signed_out")
}
