package elections

import (
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/electing"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// announceEarlyEnd makes an election or a recall that has published a notice publish another if it ends early. heading returns the
// case's title and who signs. A void election is announced by its ruling.
func announceEarlyEnd(c caserun.Case, heading func() (title, signed string)) {
	c.EarlyEnd().SetHandler(func(k caserun.Case, o procedure.Outcome) {
		if k.HasPosted() && o.State != election.VoidState && k.UsesNewPath(gate.ElectionEndIsAnnounced) {
			title, signed := heading()
			k.Post(electing.EndedNotice(title, signed, o))
		}
	})
}

// keepResultOnEarlyEnd undoes announceEarlyEnd once the street has accepted the result, which stands however the case ends.
func keepResultOnEarlyEnd(c caserun.Case) {
	if !c.IsOver() {
		c.EarlyEnd().SetHandler(nil)
	}
}
