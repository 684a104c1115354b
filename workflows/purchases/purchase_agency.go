package purchases

import (
	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
)

// agentFor returns the employee of a procurement agency who handles stage s for the buyer. It returns nil if s is not
// one of the stages given to an agency, or if no mandate is valid today.
func (c purchaseCase) agentFor(s procedure.Stage) *procedure.Holder {
	m := c.facts.Mandate
	if m == nil || !purchase.IsEntrusted(s.Name) || m.Until.Before(c.Today()) {
		return nil
	}
	return &m.Agent
}
