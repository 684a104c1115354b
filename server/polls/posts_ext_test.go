package polls_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/server/servertest"
)

// The admission office sees the poll, but not its voters. A second post opens them only if it does so by itself.
func TestVotersOpenToASecondPostWithinItsArea(t *testing.T) {
	t.Parallel()
	for _, second := range []struct {
		unit   string
		role   procedure.Role
		status int
	}{
		{"0101", procedure.CommunityDirector, http.StatusOK},
		{"XW-02", procedure.StreetOffice, http.StatusForbidden},
		{"XW", procedure.Auditor, http.StatusOK},
		{"HC", procedure.Auditor, http.StatusForbidden},
	} {
		w := pollstest.VoteWorld(t)
		for _, active := range []string{"p-office", w.AlsoHolds("office", second.unit, second.role)} {
			r := w.In("office", active).Do(http.MethodGet, "/polls/"+servertest.PollNumber+"/voters", nil)
			require.Equal(t, second.status, r.Code, "%v in %s: %s", second, active, r.Body)
		}
	}
}
