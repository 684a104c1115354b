package store_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/pgtest"
)

// The recent creations and resets in the audit log of an earlier release become controls, and go on like new ones.
func TestControlsAreMigratedAndCleared(t *testing.T) {
	t.Parallel()
	for name, url := range map[string]func(testing.TB) string{"sqlite": storetest.SQLite, "postgres": pgtest.Schema} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			url, now := url(t), time.Date(2026, 9, 21, 10, 0, 0, 0, time.UTC)
			require.NoError(t, db.Migrate(t.Context(), url, storetest.Through(t, "0047")))
			raw := storetest.Bundle{URL: url}.Raw(t)
			for i, d := range []struct {
				days           int
				by, what, user string
			}{
				{days: -40, by: "admin", what: "新建账号", user: "old"},
				{days: -9, by: "admin", what: "重置密码", user: "li"},
				{days: -8, by: "li", what: "修改自己的密码", user: "li"},
				{days: -2, by: "", what: "新建账号", user: "cli"},
				{days: 0, by: "admin", what: "新建账号", user: "sun"},
			} {
				_, err := raw.ExecContext(t.Context(), fmt.Sprintf(
					"INSERT INTO deeds VALUES (%d, %d, 'account', '%s', '', '', '', '', '', '%s', '%s', '', '/', '[]', '', '')",
					i+100, now.AddDate(0, 0, d.days).UnixMicro(), d.by, d.what, d.user,
				))
				require.NoError(t, err)
			}
			s := storetest.OpenURL(t, url)
			for _, id := range []string{"admin", "auditor", "old", "li", "cli", "sun"} {
				require.NoError(t, s.CreateUser(t.Context(), record.User{ID: id, Name: id}, "hash"))
			}
			open := func() []record.Control {
				controls, err := s.OpenControls(t.Context(), now)
				require.NoError(t, err)
				return controls
			}
			as := func(user string) record.AuditActor {
				return record.AuditActor{By: procedure.Actor{User: user}, At: now}
			}
			controls := open()
			require.Len(t, controls, 2)
			require.True(t, controls[0].Claimed.Equal(now.AddDate(0, 0, -8)))
			require.Equal(t, []string{"li", "sun"}, []string{controls[0].User, controls[1].User})

			auditor := record.WithAuditActor(t.Context(), as("auditor"))
			storetest.Refused(t, s.ClearControls(auditor, controls, "电话"), "account.unclaimed")
			require.Len(t, open(), 2)

			require.NoError(t, s.BindIdentity(record.WithAuditActor(t.Context(), as("sun")), "city", "1",
				record.User{ID: "sun"}, false))
			_, hash, err := s.UserByLogin(t.Context(), "sun")
			require.NoError(t, err)
			require.Empty(t, hash, "the administrator's password is gone")
			require.NoError(t, s.ClearControls(auditor, open(), "电话"))
			require.Empty(t, open())

			for range 2 {
				require.NoError(t, s.MarkControls(t.Context(), "XW-1", []record.ControlMark{
					{Step: "监票", Control: controls[0]},
				}))
			}
			marks, err := s.ControlMarks(t.Context(), "XW-1")
			require.NoError(t, err)
			require.Len(t, marks, 1)
			require.Equal(t, "auditor", marks[0].Control.VerifierName)
		})
	}
}
