package purchases

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/test/sim"
)

// A purchase that has no tender, or has lots, takes no report. So seeds are played until one does.
func TestTheModelEntersAnAgencysReport(t *testing.T) {
	t.Parallel()
	isReport := func(e sim.Payload[procedure.Left]) bool {
		return e.Value.Stage == purchase.AgencyReport.Name && e.Value.Answer == procedure.Submit
	}

	isReported := false
	for seed := uint64(6); seed < 18 && !isReported; seed++ {
		sim.PlayScript(t, seed, purchaseModel(), func(w *sim.World) {
			w.Memory[entrustsAll] = true
			filePurchase(w)
			w.PlayOut()
			isReported = slices.ContainsFunc(sim.EventsOf[procedure.Left](w.Cases[0], procedure.StageLeft), isReport)
		})
	}
	require.True(t, isReported)
}
