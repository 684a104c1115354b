package server

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/procedure"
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
		w := newWorld(t)
		w.tasks[1].Sign = procedure.All
		other := w.tasks[1]
		other.ID = other.Case + ".8"
		row.other(&other)
		w.tasks = append(w.tasks, other)
		r := w.as("member").do(http.MethodPost, w.taskPath(w.taskID)+"/actions", transfer)
		if row.refused {
			refusedWith(t, r, 422, "target.cosigner")
			continue
		}
		require.Equal(t, http.StatusOK, r.Code, "%s: %s", name, r.Body)
	}
}

func TestABatchGivesAwayOneSeatOfARound(t *testing.T) {
	t.Parallel()
	seat, single := record.Task{Case: "A", Sign: procedure.All}, record.Task{Case: "A"}
	var items []ops.BatchItem
	var acts []acting
	for _, task := range []record.Task{seat, seat, {Case: "B", Sign: procedure.All}, single, single} {
		items = append(items, ops.BatchItem{State: ops.ItemPlanned})
		acts = append(acts, acting{task: &task, command: procedure.Command{Action: procedure.ActTransfer, Target: &procedure.Holder{User: "director"}}})
	}
	skipSecondSeats(items, acts)
	for i, item := range items {
		require.Equal(t, i == 1, item.State == ops.ItemSkipped, i)
	}
}
