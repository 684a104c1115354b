package casetests

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/server/servertest"
)

func TestNobodyIsGivenASecondSeat(t *testing.T) {
	t.Parallel()
	const transfer = `{"action":"transfer","opinion":"请代为签署","target":{"unit":"0101","user":"director"}}`
	finance := servertest.SampleTask().Holder
	for name, row := range map[string]struct {
		holder  procedure.Holder // of the other seat
		signer  string           // empty: the seat is open
		round   int
		refused bool
	}{
		"he has signed":          {finance, "director", 2, true},
		"he holds another seat":  {procedure.Holder{Unit: "0101", User: "director"}, "", 2, true},
		"he is alone in a post":  {procedure.Holder{Unit: "0101", Role: procedure.CommunityDirector}, "", 2, true},
		"another has signed":     {finance, "street", 2, false},
		"he signed a past round": {finance, "director", 1, false},
	} {
		seat := servertest.SampleTask()
		seat.Sign, seat.Round = procedure.All, 2
		w := servertest.New(t, func(c *servertest.Config) { c.Task = seat })
		seat.Holder, seat.Round = row.holder, row.round
		other := w.OpenTask(servertest.SampleNumber, seat)
		if row.signer != "" {
			w.AgreeTask(other, row.signer)
		}
		r := w.As("member").Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", transfer)
		if row.refused {
			servertest.RefusedWith(t, r, 422, "target.cosigner")
			continue
		}
		require.Equal(t, http.StatusOK, r.Code, "%s: %s", name, r.Body)
	}
}

func TestTwoPostsOfOnePersonSignOnce(t *testing.T) {
	t.Parallel()
	for signer, status := range map[string]int{"director": http.StatusForbidden, "street": http.StatusOK} {
		w := servertest.Cosigning(t, procedure.Holder{Unit: "0101", Role: procedure.CommunityDirector}, signer)
		w.AlsoHolds("director", "XW-CZ", procedure.AdmissionMember)
		got, body := w.Answer(w.As("director"), servertest.NewKey(), map[string]any{"answer": "agree"})
		require.Equal(t, status, got, body)
		if status != http.StatusOK {
			require.Contains(t, body, "answer.same_person")
		}
	}
}
