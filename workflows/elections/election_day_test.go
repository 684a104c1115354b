package elections

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/election"
	wt "gongzhi/workflows/workflowtest"
)

func TestElection_ThePackNamesWhoMovesTheDay(t *testing.T) {
	t.Parallel()
	office := wt.Street("XW-02")
	for decider, by := range map[int64]struct{ may, other procedure.Actor }{
		election.StreetDecides:    {office, organiser},
		election.OrganisersDecide: {organiser, office},
	} {
		filing := electionFiling(func(*election.Form) {})
		filing.Figures[election.DeciderFigure] = decider
		family.Perform(t, wt.Script{
			Start:  "2026-09-23 09:00",
			Filing: filing,
			State:  procedure.Terminated,
			Street: "XW-02",
			Scenes: []wt.Scene{
				wt.Refused("amend.not_decider", movesDay("2026-09-24 09:00", by.other)),
				movesDay("2026-09-24 10:00", by.may),
				brings("2026-09-24 11:00", election.MoveDay.Name, by.may, func(f *election.Form) {
					f.Day = wt.Date("2026-11-29")
				}),
				wt.Does("2026-09-24 12:00", "", procedure.Command{Action: procedure.ActTerminate, Actor: wt.Ops}),
			},
		})
	}
}

// Facts that are not timed come from a release in which withdrawals ended three days before the poll.
func TestElection_WithdrawalsStayOpenUntilThePollOnlyIfTheFactsAreTimed(t *testing.T) {
	t.Parallel()
	s := family.Script("election-plain").Branch("no-withdrawal", "2026-11-22 02:00", procedure.Terminated,
		wt.Terminates("2026-11-22 07:00"))
	for timed, lastDay := range map[bool]string{true: "2026-11-21", false: "2026-11-19"} {
		c := family.Perform(t, s.WithFacts("", map[string]any{"timed": timed}))

		var ended time.Time
		for _, e := range c.Events {
			var left struct{ Stage string }
			require.NoError(t, json.Unmarshal(e.Data, &left))
			if e.Type == procedure.StageLeft && left.Stage == election.StandDown.Name {
				ended = e.At
			}
		}
		require.WithinDuration(t, wt.Date(lastDay).End(), ended, 0, "timed: %t", timed)
	}
}
