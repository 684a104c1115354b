package procedure

import (
	"encoding/json"
	"strings"

	"gongzhi/internal/slicex"
)

// Escalation is what the recorder adds to the clock's report of a delay, in the event's Fields. The workflow knows only
// the post that the stage names, and the units' names of the day on which the stage opened.
type Escalation struct {
	// Units holds the present names of the renamed units that the report concerns, by their codes.
	Units map[string]string `json:"units,omitempty"`
	// Redirected says that the report has gone to Told instead of Reminded.To. Told is empty if only those who are late
	// could have got it.
	Redirected bool     `json:"redirected,omitempty"`
	Told       []Holder `json:"told,omitempty"`
}

// escalationOf returns what the recorder has added to the event e. The Fields of a person's event are his own.
func escalationOf(e Event) (added Escalation) {
	if e.Actor.IsSystem() {
		_ = json.Unmarshal(e.Fields, &added) // most events have none
	}
	return added
}

// Renamed returns h with the name that its unit had when the escalation event e was recorded.
func (h Holder) Renamed(e Event) Holder {
	if name := escalationOf(e).Units[h.Unit]; name != "" && !h.IsMissing() {
		h.UnitName = name
	}
	return h
}

// Told returns to whom the event e, whose payload is p, has reported a delay. It is empty for other reminders.
func (p Reminded) Told(e Event) []Holder {
	if p.To == nil {
		return nil
	}
	if added := escalationOf(e); added.Redirected {
		return added.Told
	}
	return []Holder{p.To.Renamed(e)}
}

// ToldTitle returns the display names of those whom Told returns.
func (p Reminded) ToldTitle(e Event) string {
	return strings.Join(slicex.Map(p.Told(e), Holder.EscalationTitle), "、")
}
