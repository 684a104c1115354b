package electionstest

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/server/servertest"
)

// Witnessing returns an election whose ballot is counted and waits for the witness.
func Witnessing(t *testing.T) *servertest.World {
	t.Helper()
	w := Electing(t)
	for _, login := range []string{"street", "witness"} {
		servertest.Expect(t, http.StatusOK,
			w.As(login).Do(http.MethodPost, "/elections/"+ElectionNumber+"/ballots/1/sheets", CountSheet(75)))
	}

	acts, opening := Tallying(w, t)
	_, err := acts.CountBallot(t.Context(), opening)
	require.NoError(t, err)

	w.OpenTask(ElectionNumber, procedure.Opened{
		Stage:  election.Witnessing.Name,
		Title:  election.Witnessing.Title,
		Holder: procedure.Holder{Unit: "0101", Role: procedure.Witness},
	})
	return w
}
