package auth

import (
	"context"
	"log/slog"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
	"gongzhi/server/rest"
)

// slowDirectory has one account, and takes time to read it.
type slowDirectory struct {
	Reader
	now *time.Time
}

func (d slowDirectory) Contacts(context.Context, ...string) (map[string]record.Contact, error) {
	return map[string]record.Contact{"clerk": {Phone: "13800000001"}}, nil
}

func (d slowDirectory) UserByLogin(_ context.Context, login string) (record.User, string, error) {
	if login != "clerk" {
		return record.User{}, "", nil
	}
	*d.now = d.now.Add(30 * time.Millisecond)
	return record.User{ID: login}, "right", nil
}

type unreadAudit struct{}

func (unreadAudit) WriteAudit(context.Context, record.AuditEntry) error { return nil }

func (unreadAudit) WriteDailyAudits(context.Context, []record.AuditEntry) error { return nil }

// newDirectoryAttempts returns a service whose one account is that of slowDirectory.
func newDirectoryAttempts(t *testing.T) *attempts {
	t.Helper()
	a := newAttempts(storetest.OpenURL(t, storetest.SQLite(t)))
	a.Reader = slowDirectory{now: &a.now}
	a.Audit = unreadAudit{}
	a.Logger = slog.New(slog.DiscardHandler)
	a.PlainHTTP = true
	a.hasher.decoy = func() string { return "decoy" }
	return a
}

// tryName gives a name and a password from the nth address.
func (a *attempts) tryName(ctx context.Context, n int, name, password string) error {
	return requestFrom(ctx, n, func(ctx context.Context) error {
		_, err := a.authenticate(ctx, name, password)
		return err
	})
}

func TestARefusalTakesAsLongForAKnownNumber(t *testing.T) {
	t.Parallel()
	a := newDirectoryAttempts(t)

	for _, number := range []string{"13800000001", "13800000002"} {
		for range maxAttempts + 1 {
			began := a.now
			a.pauses = nil
			require.Error(t, requestFrom(t.Context(), 0, func(ctx context.Context) error {
				_, err := a.login(ctx, &rest.Body[LoginInput]{Body: LoginInput{Login: number, Password: "wrong"}})
				return err
			}))
			require.Len(t, a.pauses, 1)
			require.Equal(t, refusalStep, a.now.Sub(began)+a.pauses[0], number)
		}
	}
}

func TestASignInClearsTheCountersOfBothNames(t *testing.T) {
	t.Parallel()
	a := newDirectoryAttempts(t)

	for _, names := range [][2]string{{"clerk", "13800000001"}, {"13800000001", "clerk"}} {
		for range 2 {
			for range maxAttempts - 1 {
				require.ErrorIs(t, a.tryName(t.Context(), 0, names[0], "wrong"), errLogin)
			}
			require.NoError(t, a.tryName(t.Context(), 0, names[1], "right"))
		}
	}
}

func TestAnAddressTriesALimitedNumberOfMobileNumbersInAMinute(t *testing.T) {
	t.Parallel()
	a := newDirectoryAttempts(t)
	require.NoError(t, requestFrom(t.Context(), 0, func(ctx context.Context) error {
		for range numbersPerMinute {
			if _, err := a.findClaimant(ctx, "13800000002"); err != nil {
				return err
			}
		}
		return nil
	}))

	for _, number := range []string{"13800000001", "13800000002"} {
		require.ErrorIs(t, a.tryName(t.Context(), 0, number, "right"), errTooManyNumbers)
	}
	require.NoError(t, a.tryName(t.Context(), 0, "clerk", "right"), "a login is not limited")
	require.NoError(t, a.tryName(t.Context(), 1, "13800000001", "right"), "nor is another address")

	a.now = a.now.Add(time.Minute)
	require.NoError(t, a.tryName(t.Context(), 0, "13800000001", "right"))
}
