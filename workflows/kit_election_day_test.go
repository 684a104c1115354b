package workflows

import (
	"testing"

	"gongzhi/procedure"
	"gongzhi/procedure/election"
)

func TestElection_ThePackNamesWhoMovesTheDay(t *testing.T) {
	t.Parallel()
	office := street("XW-02")
	for decider, by := range map[int64]struct{ may, other procedure.Actor }{
		election.StreetDecides:    {office, organiser},
		election.OrganisersDecide: {organiser, office},
	} {
		filing := electionFiling(func(*election.Form) {})
		filing.Figures[election.DeciderFigure] = decider
		electionFamily.perform(t, script{start: "2026-09-23 09:00", filing: filing, state: procedure.Terminated, street: "XW-02", scenes: []scene{
			refused("amend.not_decider", movesDay("2026-09-24 09:00", by.other)),
			movesDay("2026-09-24 10:00", by.may),
			brings("2026-09-24 11:00", election.MoveDay.Name, by.may, func(f *election.Form) { f.Day = date("2026-11-29") }),
			does("2026-09-24 12:00", "", procedure.Command{Action: procedure.ActTerminate, Actor: ops}),
		}})
	}
}
