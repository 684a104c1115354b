package elections

import (
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// announceEarlyEnd makes an election or a recall that has published a notice publish another if it ends early. heading
// returns the case's title and who signs. A void election is announced by its ruling.
func announceEarlyEnd(c caserun.Case, heading func() (title, signed string)) {
	c.EarlyEnd().SetHandler(func(c caserun.Case, o procedure.Outcome) {
		if c.HasPosted() && o.State != election.VoidState && c.UsesNewPath(gate.ElectionEndIsAnnounced) {
			title, signed := heading()
			c.Post(elections.EndedNotice(title, signed, o))
		}
	})
}

// keepResultOnEarlyEnd undoes announceEarlyEnd once the street has accepted the result, which stands
// however the case ends.
func keepResultOnEarlyEnd(c caserun.Case) {
	if !c.IsOver() {
		c.EarlyEnd().SetHandler(nil)
	}
}
