package procedure

import "encoding/json"

// Renaming holds the parts of a notice that differ from the workflow's, which knows the units' names of the filing day only. The recorder
// stores it in the event's Fields.
type Renaming struct {
	Title   string `json:"title,omitempty"`
	Text    string `json:"text,omitempty"`
	Signed  string `json:"signed,omitempty"`
	Series  string `json:"series,omitempty"`
	Subject string `json:"subject,omitempty"`
}

// Renamed returns the notice of event e as it was published, with the names that the units had then.
func (p Posted) Renamed(e Event) Posted {
	r := Renaming{Title: p.Title, Text: p.Text, Signed: p.Signed, Series: p.Series, Subject: p.Subject}
	if e.Actor.System() && json.Unmarshal(e.Fields, &r) == nil {
		p.Title, p.Text, p.Signed, p.Series, p.Subject = r.Title, r.Text, r.Signed, r.Series, r.Subject
	}
	return p
}

// UnitNames holds the present names of the renamed units that an escalation concerns, by their codes. The recorder stores it in the event's
// Fields.
type UnitNames struct {
	Units map[string]string `json:"units"`
}

// Renamed returns a holder of the escalation e with the name that its unit had then.
func (h Holder) Renamed(e Event) Holder {
	var names UnitNames
	if e.Actor.System() && json.Unmarshal(e.Fields, &names) == nil && names.Units[h.Unit] != "" && !h.Missing() {
		h.UnitName = names.Units[h.Unit]
	}
	return h
}
