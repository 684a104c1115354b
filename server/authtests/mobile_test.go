package authtests

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/server/auth"
	"gongzhi/server/servertest"
)

const clerksMobile = "13800000001"

func giveMobile(w *servertest.World, user, number string) {
	require.NoError(w.T, w.ChangeContact(w.T.Context(), user, record.ContactChange{Phone: &number}))
}

// signedInAs returns the login of the account that a name signs in to, or "".
func signedInAs(t *testing.T, w *servertest.World, name string) string {
	r := servertest.Login(w.Client(), name, servertest.Password)
	if r.Code != http.StatusOK {
		servertest.RefusedWith(t, r, 401, "login.failed")
		return ""
	}
	return servertest.Read[auth.Me](t, r).User.ID
}

func TestSignInWithAMobileNumber(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	giveMobile(w, "clerk", clerksMobile)
	for _, typed := range []string{clerksMobile, " 138 0000 0001 ", "+86 138-0000-0001", "＋８６　１３８００００0001"} {
		require.Equal(t, "clerk", signedInAs(t, w, typed), typed)
	}
	for _, typed := range []string{"13800000002", "x13800000001", "13800000001x", "138000000011"} {
		require.Empty(t, signedInAs(t, w, typed), typed)
	}

	giveMobile(w, "member", clerksMobile)
	require.Empty(t, signedInAs(t, w, clerksMobile), "it names two accounts")
	require.NoError(t, w.ChangeUser(t.Context(), "clerk", record.UserChange{Disabled: new(true)}))
	require.Equal(t, "member", signedInAs(t, w, clerksMobile))

	numbered := record.User{ID: clerksMobile, Name: "号码"}
	require.NoError(t, w.ApplyStaffing(t.Context(), record.Staffing{Users: []record.User{numbered}}))
	require.Empty(t, signedInAs(t, w, clerksMobile), "a login wins, and has another password")
	require.Empty(t, signedInAs(t, w, "+86 "+clerksMobile))
}

// Whoever has used up the attempts of one name gets the same answers for the other as for an unknown name.
func TestLockoutCountsBothNamesAndLinksNone(t *testing.T) {
	t.Parallel()
	for _, names := range [][3]string{{"clerk", clerksMobile, "13800000002"}, {clerksMobile, "clerk", "nobody"}} {
		used := names[0]
		other := names[1]
		unknown := names[2]
		w := servertest.New(t)
		giveMobile(w, "clerk", clerksMobile)
		thief := w.Client()
		for range maxAttempts {
			servertest.RefusedWith(t, servertest.Login(thief, used, "wrong"), 401, "login.failed")
		}

		for n := range maxAttempts + 1 {
			status, code := 401, "login.failed"
			if n == maxAttempts {
				status, code = 429, "login.locked"
			}
			require.Equal(t,
				servertest.RefusedWith(t, servertest.Login(thief, unknown, servertest.Password), status, code),
				servertest.RefusedWith(t, servertest.Login(thief, other, servertest.Password), status, code))
		}

		w.After(auth.LockFor)
		require.Equal(t, 200, servertest.Login(thief, other, servertest.Password).Code)
	}
}

func TestTheSpellingsOfAnUnknownNumberLockTogether(t *testing.T) {
	t.Parallel()
	thief := servertest.New(t).Client()
	for range maxAttempts {
		servertest.Login(thief, "13800000002", "wrong")
	}
	servertest.RefusedWith(t, servertest.Login(thief, "+86 138 0000 0002", "wrong"), 429, "login.locked")
}
