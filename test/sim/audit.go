package sim

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
)

// runAudit checks the invariants of the case's model. A model follows the record in order, so it cannot judge a world
// in which earlier values have been replaced: there it only keeps the state that its driver needs, and the property of
// slips (slip.go) is the judge.
func (c *Case) runAudit() {
	w := c.W
	if c.Driver.Check == nil {
		return
	}
	if !w.HasCorrections {
		c.Driver.Check()
		return
	}

	events, known := c.Events, len(w.Violations)
	c.Events = withoutCorrections(events)
	defer func() {
		_ = recover() // the model has met a path that it does not know
		c.Events = events
		found := slices.DeleteFunc(slices.Clone(w.Violations[known:]), func(v Violation) bool {
			return v.Rule != "status.5xx"
		})
		w.Violations = append(w.Violations[:known], found...)
	}()

	c.Driver.Check()
}

// withoutCorrections returns the events with those of confirmations and correction notices blanked, so
// that positions stay.
func withoutCorrections(events []cases.EventView) []cases.EventView {
	events = slices.Clone(events)
	confirmations := map[string]bool{} // by task
	for i, e := range events {
		p := readEventHead(e)
		if p.Stage == procedure.ConfirmationStage && p.Task != "" {
			confirmations[p.Task] = true
		}
		if p.Stage == procedure.ConfirmationStage || p.Corrects != "" || confirmations[p.Task] {
			events[i].Type, events[i].Data = "", []byte("{}")
		}
	}
	return events
}

// eventHead is what tells the events of a correction from others.
type eventHead struct {
	Stage, Task, Corrects string
	Answer                procedure.Answer
	Holds                 bool
	GoesBack              bool `json:"goes_back"`
}

func readEventHead(e cases.EventView) (h eventHead) {
	_ = json.Unmarshal(e.Data, &h) // a member of another type belongs to another kind of event
	return h
}

// isCorrection reports whether an event proposes or makes a correction.
func isCorrection(e cases.EventView) bool {
	return e.Type == procedure.CorrectionProposed || e.Type == procedure.CaseCorrected
}

// holdsTasks reports whether an event of a correction stops the other tasks of its case, or sends the case back.
func holdsTasks(e cases.EventView) bool {
	if !isCorrection(e) && e.Type != procedure.TaskAnswered {
		return false
	}
	h := readEventHead(e)
	return h.Holds || h.GoesBack || h.Answer == procedure.Reconsider
}
