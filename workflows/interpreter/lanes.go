package interpreter

import (
	"encoding/json"

	"gongzhi/internal/procedure/flow"
	"gongzhi/workflows/caserun"
)

// When steps run in parallel, for each unit or for each period, each run (lane) fills in its own copy of some form
// fields. This file collects those values and totals them.

// takeFilledFields adds the numbers in the form that came with a round's answer to c.sets, and returns the values of
// the fields that belong to the round's lane. It returns nil if no form came.
func (c flowCase) takeFilledFields(r *caserun.Round) flow.Values {
	form, set := r.Form()
	if form == nil {
		return nil
	}
	var facts flow.Facts
	c.Fail(json.Unmarshal(form, &facts))
	c.sets.Take(c.flow, r.Stage().Name, set, facts)
	return c.flow.Own(r.Stage().Name, facts.Values)
}

// runLineWithTotals calls runLine. If the line's lanes fill in fields, it clears those first and adds their
// totals to the result.
func (c flowCase) runLineWithTotals(line flow.Line, values, known flow.Values) flow.Result {
	reset := c.flow.InitialLaneValues(line)
	if reset == nil {
		return c.runLine(line, values, known)
	}
	result := c.runLine(line, values, known.With(reset...))
	line = c.frame.line() // the case may have been migrated meanwhile
	result.Learnt = reset.With(result.Learnt...).With(c.sets.Totals(c.flow, line, c.flow.SetAt(line.Name, values))...)
	return result
}
