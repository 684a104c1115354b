package procedure

import (
	"cmp"

	"gongzhi/procedure/blocks"
)

// Lister is an Intake whose cases put their own matter on the district's list. Texts of forms and decisions do not pass through the
// engine: the recorder adds them to what the workflow publishes.
type Lister interface {
	// Entry returns the list entry for the matter, from its form and the answers in the case; nil if there is nothing to add to the
	// workflow's. names resolves unit codes to names.
	Entry(form []byte, answers []Event, names func(codes []string) ([]string, error)) (*Work, error)
	// Notice returns what the notice of the list says about it.
	Notice(w Work) blocks.Body
}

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

// On returns item with the work's content, first day, conditions and communities filled in.
func (w Work) On(item ListItem) ListItem {
	item.Part, item.Start, item.Conditions, item.Communities = w.Content, w.From, w.Conditions, w.Communities
	item.Department = cmp.Or(w.Department, item.Department)
	return item
}

// Recaller is an Intake whose events from early releases do not say what kind of notice was posted.
type Recaller interface {
	// Recall upgrades such a notice to what would be recorded today.
	Recall(f Filing, n Posted) (Posted, error)
}
