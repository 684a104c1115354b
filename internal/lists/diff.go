package lists

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/worklist"
)

// ItemChange is the change to one item between two versions of a list.
type ItemChange = worklist.ItemChange

// Diff matches items by number, and returns the additions and changes in the order of to, followed by the removals.
func Diff(from, to []procedure.ListItem) []ItemChange {
	find := func(items []procedure.ListItem, no string) *procedure.ListItem {
		i := slices.IndexFunc(items, func(it procedure.ListItem) bool { return it.No == no })
		if i < 0 {
			return nil
		}
		return &items[i]
	}

	var changes []ItemChange
	for i := range to {
		item := &to[i]
		old := find(from, item.No)
		switch {
		case old == nil:
			changes = append(changes, ItemChange{Op: "add", No: item.No, New: item})
		case !equalItems(*old, *item):
			changes = append(changes, ItemChange{Op: "change", No: item.No, Old: old, New: item})
		}
	}

	for i := range from {
		if item := &from[i]; find(to, item.No) == nil {
			changes = append(changes, ItemChange{Op: "remove", No: item.No, Old: item})
		}
	}

	return changes
}

func equalItems(a, b procedure.ListItem) bool {
	return slices.Equal(a.Keywords, b.Keywords) &&
		a.No == b.No &&
		a.Title == b.Title &&
		a.Kind == b.Kind &&
		a.Department == b.Department &&
		a.Part == b.Part &&
		a.Frequency == b.Frequency &&
		a.Basis == b.Basis &&
		a.ValidUntil == b.ValidUntil &&
		a.Case == b.Case &&
		a.Conditions == b.Conditions &&
		slices.Equal(a.Communities, b.Communities)
}

// MergeAdmitted returns the imported items (brought) plus the current items that a case has added, by approving a
// department's application for new community work. The latter win where two items have the same number.
func MergeAdmitted(brought, current []procedure.ListItem) []procedure.ListItem {
	next := slices.Clone(brought)
	for _, item := range current {
		if item.Case != "" {
			next = slices.DeleteFunc(next, func(i procedure.ListItem) bool { return i.No == item.No })
			next = append(next, item)
		}
	}
	return next
}

// WithoutAdmitted returns the items that the office maintains itself, without those that cases admitted.
func WithoutAdmitted(items []procedure.ListItem) []procedure.ListItem {
	return slices.DeleteFunc(slices.Clone(items), func(i procedure.ListItem) bool { return i.Case != "" })
}

// VersionReason returns given, or else a default reason for a new list version. base is the previous version,
// "" for the first.
func VersionReason(given, base string) string {
	switch {
	case given != "":
		return given
	case base == "":
		return "首版社区工作清单"
	}
	return "社区工作清单更新"
}
