package jsontree

import (
	"bytes"
	"encoding/json"
	"maps"
	"reflect"
	"slices"

	"gongzhi/internal/procedure/plaintext"
)

// Decode decodes raw with numbers as json.Number. It returns nil if raw is empty or invalid.
func Decode(raw json.RawMessage) (tree any) {
	d := json.NewDecoder(bytes.NewReader(raw))
	d.UseNumber()
	_ = d.Decode(&tree) // it is stored JSON, or absent
	return tree
}

// Encode returns the JSON of a tree.
func Encode(tree any) json.RawMessage {
	raw, _ := json.Marshal(tree) // it was read as JSON
	return raw
}

// IsSame reports whether two values are equal after PruneEmpty. It prunes only the parts that differ, because every
// read of a corrected case compares all versions of its form.
func IsSame(a, b any) bool {
	switch one := a.(type) {
	case map[string]any:
		if other, isObject := b.(map[string]any); isObject {
			return isSameObject(one, other)
		}
	case []any:
		if other, isList := b.([]any); isList {
			return slices.EqualFunc(one, other, IsSame)
		}
	default:
		if a == b {
			return true
		}
	}
	return reflect.DeepEqual(PruneEmpty(a), PruneEmpty(b))
}

//workflowcheck:ignore the order does not change the result
func isSameObject(one, other map[string]any) bool {
	for name, value := range one {
		if !IsSame(value, other[name]) {
			return false
		}
	}
	for name, value := range other {
		if _, isShared := one[name]; !isShared && PruneEmpty(value) != nil {
			return false
		}
	}
	return true
}

// IsSameJSON reports whether two JSON values are equal, if absent, false, zero and empty values count as equal.
func IsSameJSON(a, b json.RawMessage) bool { return IsSame(Decode(a), Decode(b)) }

// AsObject returns the members of a tree, or nil if it is no object.
func AsObject(tree any) map[string]any {
	object, _ := tree.(map[string]any)
	return object
}

// ChangedMembers returns the names of the members in which two objects differ, sorted.
//
//workflowcheck:ignore the names are sorted
func ChangedMembers(before, after map[string]any) []string {
	names := slices.AppendSeq(slices.Collect(maps.Keys(before)), maps.Keys(after))
	slices.Sort(names)
	return slices.DeleteFunc(slices.Compact(names), func(name string) bool {
		return IsSame(before[name], after[name])
	})
}

// PruneEmpty returns decoded JSON with normalised texts, and nil for false, zero and empty values. Objects lose
// their nil members.
func PruneEmpty(v any) any {
	switch v := v.(type) {
	case map[string]any:
		kept := map[string]any{}
		//workflowcheck:ignore it fills a map
		for name, inner := range v {
			if inner = PruneEmpty(inner); inner != nil {
				kept[name] = inner
			}
		}
		if len(kept) == 0 {
			return nil
		}
		return kept
	case []any:
		if len(v) == 0 {
			return nil
		}
		items := make([]any, len(v))
		for i, inner := range v {
			items[i] = PruneEmpty(inner)
		}
		return items
	case string:
		// a stored text may have marks that are removed from it when it is sent back
		if text := plaintext.NormalizeText(v); text != "" {
			return text
		}
		return nil
	}
	if v == false || v == json.Number("0") {
		return nil
	}
	return v
}
