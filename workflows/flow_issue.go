package workflows

import (
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

// issueLetter records the letter of an `issue` line, with the case's number, today's date and the filing unit filled in.
func (c flowCase) issueLetter(line flow.Line, values flow.Values) {
	if c.isOver() {
		return
	}
	values = values.With(
		flow.Value{Name: flow.CaseNumber, Is: c.filing.Case},
		flow.Value{Name: flow.CaseToday, Is: c.today().Long()},
		flow.Value{Name: flow.CaseHost, Is: c.matter.Host},
	)
	c.emit(c.ctx, procedure.LetterIssued, procedure.SystemEngine, "", c.flow.Letter(line, values))
}
