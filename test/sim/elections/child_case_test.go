package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/flow"
	"gongzhi/test/sim"
	"gongzhi/test/sim/definitions"
)

func TestAnAnnulledElectionDecidesNothing(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		w := e.W
		parent, _ := w.File(e.director, sim.PublishFile(t, w, definitions.ByElection).Kind, sim.Object{
			"matter":    "换届",
			"community": scriptedCommunity,
		})
		sim.Say(e.street, parent.OpenTasks()[0].ID, "done").Must()
		sim.Act(e.street, parent.OpenTasks()[0].ID, sim.Object{
			"action": "answer",
			"answer": flow.FileChild,
			"form":   sim.Object{"term": 7, "day": "2026-11-22", "chooser": "representatives"},
		}).Must()
		e.Case = w.Cases[1]
		e.untilElected()
		e.to("2026-11-23")
		e.annul("committee")
		w.Advance(w.Now())
		require.True(t, parent.At("poll"+procedure.ChildFailedSuffix), parent.Case.Result)
	})
}
