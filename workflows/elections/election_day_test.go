package elections

import (
	"testing"

	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

func TestElection_ThePackNamesWhoMovesTheDay(t *testing.T) {
	t.Parallel()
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
				wt.Terminates("2026-09-24 12:00"),
			},
		})
	}
}
