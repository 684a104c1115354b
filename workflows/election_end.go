package workflows

import (
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/electing"
	"gongzhi/workflows/gate"
)

// announceEarlyEnd makes an election or a recall that has published a notice publish another if it ends early. heading returns the
// case's title and who signs. A void election is announced by its ruling.
func (c Case) announceEarlyEnd(heading func() (title, signed string)) {
	c.onEarlyEnd = func(k Case) {
		if k.hasPosted && k.outcome.State != election.VoidState && k.usesNewPath(gate.ElectionEndIsAnnounced) {
			title, signed := heading()
			k.Post(electing.EndedNotice(title, signed, *k.outcome))
		}
	}
}

// keepResultOnEarlyEnd undoes announceEarlyEnd once the street has accepted the result, which stands however the case ends.
func (c Case) keepResultOnEarlyEnd() {
	if !c.isOver() {
		c.onEarlyEnd = nil
	}
}
