package mishaps

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/test/sim"
	"gongzhi/test/sim/definitions"
	"gongzhi/test/sim/elections"
)

func TestAnAnnulledElectionDecidesNothing(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		w := e.W
		parent, _ := w.File(e.Director, sim.PublishFile(t, w, definitions.ByElection).Kind, sim.Object{
			"matter":    "换届",
			"community": elections.ScriptedCommunity,
		})
		sim.Say(e.Street, parent.OpenTasks()[0].ID, "done").Must()
		sim.Act(e.Street, parent.OpenTasks()[0].ID, sim.Object{
			"action": "answer",
			"answer": flow.FileChild,
			"form":   sim.Object{"term": 7, "day": "2026-11-22", "chooser": "representatives"},
		}).Must()
		e.Case = w.Cases[1]
		e.UntilElected()
		e.To("2026-11-23")
		e.Annul("committee")
		w.Advance(w.Now())
		require.True(t, parent.At("poll"+procedure.ChildFailedSuffix), parent.Case.Result)
	})
}
