package elections

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestAmendmentsFollowUnits(t *testing.T) {
	t.Parallel()
	const first, second = sim.DistrictCode + "-01", sim.DistrictCode + "-02"
	offered := func(e *ScriptedElection, by *sim.Actor) bool {
		var page cases.CaseDetail
		by.Get("/cases/" + e.Number).Into(&page)
		return slices.ContainsFunc(page.Actions, func(o cases.ActionView) bool {
			return o.Stage == "move_day" && o.Allowed
		})
	}

	t.Run("the community is moved", func(t *testing.T) {
		ScriptElection(t, func(e *ScriptedElection) {
			e.UntilArranged("一站")
			e.W.ApplyUnitChange(sim.UnitChange{Action: "move", Unit: ScriptedCommunity, To: second})
			require.False(t, offered(e, e.Street))
			e.Act(e.W.Appoint(second, procedure.StreetOffice), sim.Object{"action": "amend", "stage": "move_day"}).
				Must()
		})
	})

	t.Run("the street is merged", func(t *testing.T) {
		ScriptElection(t, func(e *ScriptedElection) {
			e.UntilArranged("一站")
			e.W.ApplyUnitChange(sim.UnitChange{Action: "merge", Unit: first, To: second})
			require.True(t, offered(e, e.Street))
			e.Act(e.Street, sim.Object{"action": "amend", "stage": "move_day"}).Must()
		})
	})
	t.Run("the community is merged", func(t *testing.T) {
		ScriptElection(t, func(e *ScriptedElection) {
			e.UntilOneSeatIsOpen()
			e.Submit("arrange", sim.Object{"next": "2026-11-28"})
			e.W.ApplyUnitChange(sim.UnitChange{Action: "merge", Unit: ScriptedCommunity, To: "0102"})
			e.Act(e.Organiser, sim.Object{"action": "amend", "stage": "move_next"}).Must()
		})
	})
}
