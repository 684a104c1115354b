package definitions_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
)

func TestTheAuthorOfAStandardDoesNotConfirmIt(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	author := servertest.Actor("clerk")
	approval := record.StandardApproval{
		Post:  procedure.Holder{Unit: author.Unit, Role: author.Role},
		Cases: map[string]string{"XW-1": "调整"},
	}

	order := record.Migration{
		ID:        "m",
		Kind:      "xw-simple",
		State:     record.MigrationRunning,
		By:        author,
		Cases:     []record.MigrationCase{{Case: "XW-1"}},
		Approvals: []record.StandardApproval{approval},
	}
	require.NoError(t, w.SaveMigration(t.Context(), order, record.AuditEntry{}))
	const path = "/standards/xw-simple/confirmation"
	servertest.RefusedWith(t, w.As("clerk").Do(http.MethodPost, path, `{"id":"m","agree":true}`), 403,
		"standard.author")
	servertest.RefusedWith(t, w.As("clerk").Do(http.MethodPost, path, `{"id":"m","agree":false}`), 422,
		"reason.required")
	servertest.RefusedWith(t, w.As("clerk").Do(http.MethodPost, path, `{"id":"earlier","agree":true}`), 404,
		"standard.unasked")
}
