package caserun

import "gongzhi/internal/procedure"

// setAside applies ActSetAside: it records that the refusal is set aside, tells those concerned, and ends the case.
func (c Case) setAside(cmd procedure.Command) {
	overruled := procedure.OverruledBy(cmd)
	c.emit(c.ctx, procedure.ReceiptSetAside, cmd.Actor, cmd.ID, overruled)

	for _, told := range cmd.AlsoTo {
		c.sendCopyTo(c.ctx, told, overruled.Announcement(), procedure.SystemEngine, "")
	}
	c.setOutcome(overruled.Outcome(c.now(c.ctx)), procedure.SystemEngine, "")
}
