package polls

import (
	"testing"

	"gongzhi/test/sim"
)

func TestOnePersonCompletesNoTwoPersonStep(t *testing.T) {
	t.Parallel()
	onPlatform := consentModel()
	onPlatform.File = func(w *sim.World) {
		fileConsentWith(w, sim.Object{
			"rule":      "cc278.ordinary",
			"animal":    "OWNER_278",
			"counting":  "owner",
			"platform":  "市业主决策平台",
			"extension": 0,
		})
	}
	sim.PlayAlone(t, sim.AloneResult, onPlatform, sim.ForgetControls)
}
