package server_test

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/server"
	"gongzhi/server/servertest"
)

func TestAWarningThatIsNotSentIsNotCountedAfterAJump(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	remind := func(rung procedure.Rung) {
		w.Record(servertest.SampleNumber, procedure.TaskReminded, procedure.Reminded{Task: w.TaskID, Rung: rung})
	}
	remind(procedure.RungEarly)
	before, err := w.LastChange(t.Context())
	require.NoError(t, err)
	remind(procedure.RungYellow) // nobody is warned of one deadline twice

	answer := w.As("clerk").Do(http.MethodGet, fmt.Sprint("/clock/reminders?after=", before), nil)
	seen := servertest.ReadOK[[]server.RemindedCase](t, answer)
	require.Len(t, seen, 1)
	require.Equal(t, "yellow", seen[0].Rung)
	require.Zero(t, seen[0].Reminders)
}
