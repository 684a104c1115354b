package procedure

import "cmp"

// Work is what an admitted matter commits a department to towards the communities: the work, its conditions, the communities by
// name, and the period.
type Work struct {
	Content     string   `json:"content"`
	Department  string   `json:"department,omitempty"` // set if it was renamed or merged since the filing
	Conditions  string   `json:"conditions,omitempty"`
	Communities []string `json:"communities"`
	From        string   `json:"from"`            // civil day
	Until       string   `json:"until,omitempty"` // civil day; none for what goes on
}

// ApplyTo returns item with the work's content, first day, conditions and communities, and with its department if that is set.
func (w Work) ApplyTo(item ListItem) ListItem {
	item.Part, item.Start, item.Conditions, item.Communities = w.Content, w.From, w.Conditions, w.Communities
	item.Department = cmp.Or(w.Department, item.Department)
	return item
}
