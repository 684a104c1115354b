package admin_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/server/admin"
	"gongzhi/server/servertest"
)

func TestOneDismissalEndsARepeatedAppointment(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	administrator, holder := w.As("admin"), w.As("director")
	actor := servertest.Actor("director")
	notes := func() string {
		officers := servertest.Read[admin.Officers](t, administrator.Do(http.MethodGet, "/officers", nil))
		return strings.Join(officers.Notes, "")
	}

	// As the migration leaves it: the session's term was ended, and is merged into one that goes on.
	w.Exec("UPDATE posts SET id = 'kept' WHERE id = 'p-director'")
	w.Exec("INSERT INTO merged_posts VALUES ('p-director', 'kept', '2026-06-30')")
	w.App.Access.InvalidateCache()
	servertest.Expect(t, http.StatusOK, holder.Do(http.MethodGet, "/session", nil))
	require.Contains(t, notes(), "（director）")

	again := admin.NewPost{User: "director", Unit: actor.Unit, Role: actor.Role, From: "2026-09-01"}
	post := servertest.Read[record.Post](t, administrator.Do(http.MethodPost, "/posts", again))
	require.Equal(t, "kept 2026-01-01", post.ID+" "+post.From)
	require.NotContains(t, notes(), "（director）")
	audited := w.As("auditor").Do(http.MethodGet, "/deeds?thing=director", nil)
	require.Contains(t, audited.Body.String(), "确认继续任职")

	servertest.Expect(t, http.StatusNoContent, administrator.Do(http.MethodDelete, "/posts/"+post.ID, nil))
	servertest.RefusedWith(t, holder.Do(http.MethodGet, "/session", nil), 401, "auth.signed_out")
}
