package elections

import (
	"fmt"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// enterAlone has the administrator enter a count sheet, which nobody has entered yet, with two accounts.
func (p *paperPoll) enterAlone(n int, body sim.Object) {
	p.W.TryAlone(sim.AloneCount, p.Number, func(k *sim.Takeover) bool {
		for _, c := range k.Sessions(p.community.code, procedure.ElectionCommittee, procedure.Witness) {
			c.Post(fmt.Sprintf("/elections/%s/ballots/%d/sheets", p.Number, n), body)
		}
		for _, s := range p.ballots()[n-1].Sheets {
			if s.Station == body["station"] {
				return s.Agreed
			}
		}
		return false
	})
}
