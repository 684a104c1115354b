package sim

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/procedure"
)

func TestAmendmentsFollowUnits(t *testing.T) {
	t.Parallel()
	const first, second = DistrictCode + "-01", DistrictCode + "-02"
	offered := func(e *scriptedElection, by *Actor) bool {
		var page cases.CaseDetail
		by.Get("/cases/" + e.Number).Into(&page)
		return slices.ContainsFunc(page.Actions, func(o cases.ActionView) bool { return o.Stage == "move_day" && o.Allowed })
	}
	t.Run("the community is moved", func(t *testing.T) {
		scriptElection(t, func(e *scriptedElection) {
			e.untilPlace()
			e.W.applyUnitChange(unitChange{action: "move", unit: scriptedCommunity, to: second})
			require.False(t, offered(e, e.street))
			e.Act(e.W.Appoint(second, procedure.StreetOffice), Object{"action": "amend", "stage": "move_day"}).Must()
		})
	})
	t.Run("the street is merged", func(t *testing.T) {
		scriptElection(t, func(e *scriptedElection) {
			e.untilPlace()
			e.W.applyUnitChange(unitChange{action: "merge", unit: first, to: second})
			require.True(t, offered(e, e.street))
			e.Act(e.street, Object{"action": "amend", "stage": "move_day"}).Must()
		})
	})
	t.Run("the community is merged", func(t *testing.T) {
		scriptElection(t, func(e *scriptedElection) {
			e.untilOneSeatIsOpen()
			e.submit("arrange", Object{"next": "2026-11-28"})
			e.W.applyUnitChange(unitChange{action: "merge", unit: scriptedCommunity, to: "0102"})
			e.Act(e.organiser, Object{"action": "amend", "stage": "move_next"}).Must()
		})
	})
}
