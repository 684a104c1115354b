package worklist

import "gongzhi/internal/procedure"

// WithAdmissionOf returns the item with the case, the days, the conditions and the communities of the item that it
// replaces. An admission has decided these, and a revision of the list does not ask for them.
func WithAdmissionOf(item, old procedure.ListItem) procedure.ListItem {
	item.Case = old.Case
	item.Start = old.Start
	item.ValidUntil = old.ValidUntil
	item.Conditions = old.Conditions
	item.Communities = old.Communities
	return item
}
