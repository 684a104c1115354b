package record

import (
	"slices"
	"time"

	"gongzhi/internal/procedure"
)

// ListVersion is one version of a district's list of community work (清单), which says what communities must do,
// assist with, or must not be asked to do.
type ListVersion struct {
	District  string               `json:"district"`
	Version   string               `json:"version"` // 2026.3
	Base      string               `json:"base,omitempty"`
	Why       string               `json:"why"`
	Case      string               `json:"case,omitempty"`
	By        string               `json:"by,omitempty"` // who imported it; empty for one that a case published
	Published time.Time            `json:"published"`
	Items     []procedure.ListItem `json:"items,omitempty"`
}

// HasImportedItems reports whether some item was imported, as opposed to added by an approved case. Without one the
// list is incomplete, because the items from cases say nothing about other work.
func (v ListVersion) HasImportedItems() bool {
	return slices.ContainsFunc(v.Items, func(i procedure.ListItem) bool { return i.Case == "" })
}
