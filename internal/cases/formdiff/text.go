package formdiff

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/slicex"
)

// This file puts the change of one field of a case's form into Chinese words. The result is a procedure.ChangedValue,
// which has the field's title, the old value in Was and the new value in Now.
//
// Most values are simply shown before and after, such as 8,000 and 6,000 yuan. Two kinds need other words: uploaded
// files, whose ids mean nothing to a reader, and lists, in which he would have to search for the item that differs.

// DescribeReplacement describes how a field has changed from the JSON value before to the JSON value after. The result
// may have several entries, as for a list of rows in which two cells have changed.
func (c Comparer) DescribeReplacement(
	layout Layout, field string, before, after json.RawMessage,
) []procedure.ChangedValue {
	change := procedure.ChangedValue{Field: field, Title: cmp.Or(layout.Properties[field].Title, field)}

	isUpload := layout.Widgets[field] == string(procedure.FieldFile)
	if isUpload {
		change.Was, change.Now = describeReplacedFiles(before, after)
		return []procedure.ChangedValue{change}
	}

	oldItems := decodeListItems(before)
	newItems := decodeListItems(after)
	isSet := layout.Properties[field].UniqueItems
	if isComparedByMembership(oldItems, newItems, isSet) {
		change.Was, change.Now = c.describeRemovedAndAdded(field, oldItems, newItems, isSet)
		return []procedure.ChangedValue{change}
	}

	return c.Describe(formOf(field, before), formOf(field, after))
}

// describeReplacedFiles describes an upload by its number of files. If one scan is replaced by another, was is "1 份"
// (1 file), and now is "1 份（已更换文件）" (1 file, replaced).
func describeReplacedFiles(before, after json.RawMessage) (was, now string) {
	return countFiles(before), countFiles(after) + "（已更换文件）"
}

// countFiles returns the length of a JSON list of file ids in words, such as "2 份" for ["f1","f2"].
func countFiles(value json.RawMessage) string {
	var ids []string
	_ = json.Unmarshal(value, &ids) // an absent value fails to decode, and has no files
	return fmt.Sprintf("%d 份", len(ids))
}

// decodeListItems returns the items of a JSON list. It returns nil for an absent value, and for any other, such as 42.
func decodeListItems(value json.RawMessage) []json.RawMessage {
	var items []json.RawMessage
	if json.Unmarshal(value, &items) != nil {
		return nil
	}
	return items
}

// isComparedByMembership reports whether two lists are best described by the items that were removed and added. That
// holds for a set, and for a list that has grown or shrunk, as from five candidates to four.
//
// It does not hold for five rows that are still five, which are compared row by row. Nor does it hold if either list is
// empty, since all items then differ.
func isComparedByMembership(oldItems, newItems []json.RawMessage, isSet bool) bool {
	bothHaveItems := len(oldItems) > 0 && len(newItems) > 0
	hasOtherLength := len(oldItems) != len(newItems)
	return bothHaveItems && (isSet || hasOtherLength)
}

// describeRemovedAndAdded names the removed items of a list in was, and the added items in now. It names those that
// have stayed in a set, up to maxNamedItems, and otherwise counts them:
//
//	old items  new items  was  now
//	A          A, B, C         增加 B、C（其余 1 项不变）  (B and C added; 1 other item unchanged)
//	A, B       A          B    删除（其余 1 项不变）  (deleted; 1 other item unchanged)
//	A, B       A, C       B    C（其余 1 项不变）  (C; 1 other item unchanged)
func (c Comparer) describeRemovedAndAdded(
	field string, oldItems, newItems []json.RawMessage, isSet bool,
) (was, now string) {
	removed := itemsNotIn(oldItems, newItems)
	added := itemsNotIn(newItems, oldItems)
	was = c.nameItems(field, removed)
	now = c.nameItems(field, added)

	switch {
	case len(removed) == 0:
		now = "增加 " + now
	case len(added) == 0:
		now = "删除"
	}

	switch kept := itemsNotIn(oldItems, removed); {
	case len(kept) == 0:
	case isSet && len(kept) <= maxNamedItems:
		now += "（保留 " + c.nameItems(field, kept) + "）"
	default:
		now += fmt.Sprintf("（其余 %d 项不变）", len(kept))
	}
	return was, now
}

// maxNamedItems is the most unchanged items of a set that a change names.
const maxNamedItems = 20

// itemsNotIn returns the items that others lacks. For the items A and B, and the others A and C, that is B.
func itemsNotIn(items, others []json.RawMessage) []json.RawMessage {
	isAmongOthers := func(item json.RawMessage) bool {
		return slices.ContainsFunc(others, func(other json.RawMessage) bool {
			return jsontree.IsSameJSON(item, other)
		})
	}
	return slices.DeleteFunc(slices.Clone(items), isAmongOthers)
}

// nameItems returns some items of a list field as one text, such as "乙、丙". It returns "" if there are none.
func (c Comparer) nameItems(field string, items []json.RawMessage) string {
	list, _ := json.Marshal(slicex.Map(items, nameOrWholeItem)) // the items are valid JSON

	// Comparing with an empty form yields the usual words for each value, such as a community's name for its code.
	emptyForm := json.RawMessage("{}")
	described := c.Describe(emptyForm, formOf(field, list))

	texts := slicex.Map(described, func(value procedure.ChangedValue) string { return value.Now })
	return strings.Join(texts, "、")
}

// nameOrWholeItem shortens a row to its name, so {"name":"乙","sex":"male"} becomes "乙". An item without a name is
// returned as it is.
func nameOrWholeItem(item json.RawMessage) json.RawMessage {
	if name := decodeFields(item)["name"]; name != nil {
		return name
	}
	return item
}

// formOf returns a form that has only one field, such as {"amount":600000}.
func formOf(field string, value json.RawMessage) json.RawMessage {
	form, _ := json.Marshal(map[string]json.RawMessage{field: value}) // the value is valid JSON, or absent
	return form
}
