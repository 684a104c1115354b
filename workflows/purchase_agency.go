package workflows

import (
	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
)

// agentFor returns the agency's person if a stage that opens now is entrusted to the agency, or nil.
func (c purchaseCase) agentFor(s procedure.Stage) *procedure.Holder {
	m := c.matter.Mandate
	if m == nil || !purchase.IsEntrusted(s.Name) || m.Until.Before(c.today()) {
		return nil
	}
	return &m.Agent
}
