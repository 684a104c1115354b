package purchases

import (
	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
)

// agentFor returns the procurement agency's person who handles stage s, or nil if s is not entrusted or no
// mandate is valid today.
func (c purchaseCase) agentFor(s procedure.Stage) *procedure.Holder {
	m := c.matter.Mandate
	if m == nil || !purchase.IsEntrusted(s.Name) || m.Until.Before(c.Today()) {
		return nil
	}
	return &m.Agent
}
