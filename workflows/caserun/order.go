package caserun

import "gongzhi/internal/procedure"

// Order sends a short instruction, what, to the officials that seat finds. It is like CopyTo, but the recipients must
// act at once, although they have no task to answer.
func (c Case) Order(what string, seat procedure.Seat, target string) {
	if c.IsOver() {
		return
	}
	for _, h := range c.Seats().Recipients(seat, target) {
		c.once("order "+h.Unit+"/"+string(h.Role)+"/"+what, func() {
			id := procedure.CopyID(c.filing.Case, c.nextSeq())
			c.addCopy(id, h)
			c.Record(procedure.CaseCopied, procedure.SystemEngine, procedure.Copied{
				Copy:  id,
				To:    h,
				Why:   what,
				Order: true,
			})
		})
	}
}
