package cases_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/servertest"
)

func TestNobodyIsGivenASecondSeat(t *testing.T) {
	t.Parallel()
	const transfer = `{"action":"transfer","opinion":"请代为签署","target":{"unit":"0101","user":"director"}}`
	for name, row := range map[string]struct {
		other   func(*record.Task)
		refused bool
	}{
		"he has signed":          {func(o *record.Task) { o.State, o.ActorUser = record.TaskDone, "director" }, true},
		"he holds another seat":  {func(o *record.Task) { o.Holder = procedure.Holder{Unit: "0101", User: "director"} }, true},
		"he is alone in a post":  {func(o *record.Task) { o.Holder = procedure.Holder{Unit: "0101", Role: procedure.CommunityDirector} }, true},
		"another has signed":     {func(o *record.Task) { o.State, o.ActorUser = record.TaskDone, "street" }, false},
		"he signed a past round": {func(o *record.Task) { o.State, o.ActorUser, o.Round = record.TaskDone, "director", o.Round-1 }, false},
	} {
		w := servertest.New(t)
		w.TaskRows[1].Sign = procedure.All
		other := w.TaskRows[1]
		other.ID = other.Case + ".8"
		row.other(&other)
		w.TaskRows = append(w.TaskRows, other)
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
		w := servertest.New(t)
		w.AlsoHolds("director", "XW-CZ", procedure.AdmissionMember)
		w.Kind.Stages[0].Sign, w.TaskRows[1].Sign = procedure.All, procedure.All
		signed := w.TaskRows[1]
		signed.ID, signed.State, signed.ActorUser, signed.ClosedAt = signed.Case+".8", record.TaskDone, signer, &w.Now
		signed.Holder = procedure.Holder{Unit: "0101", Role: procedure.CommunityDirector}
		w.TaskRows = append(w.TaskRows, signed)
		got, body := w.Answer(w.As("director"), servertest.NewKey(), map[string]any{"answer": "agree"})
		require.Equal(t, status, got, body)
		if status != http.StatusOK {
			require.Contains(t, body, "answer.same_person")
		}
	}
}
