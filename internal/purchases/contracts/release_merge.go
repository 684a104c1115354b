package contracts

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
)

// Purchases are exported in the Open Contracting Data Standard (OCDS). A release is the data of a purchase at one
// moment. Readers merge the releases to get the current state, so this file marks what a later release has removed.

// MarshalJSON writes the release, with null for each field that an earlier release had and this one lacks. The
// standard's merge routine would keep such a field otherwise.
func (r ocdsRelease) MarshalJSON() ([]byte, error) {
	now, err := r.jsonTree()
	if err != nil {
		return nil, err
	}
	return json.Marshal(overlay(r.earlier, now, nullOut))
}

// jsonTree returns the release as generic JSON values, without the nulls that MarshalJSON adds.
func (r ocdsRelease) jsonTree() (tree any, err error) {
	type plain ocdsRelease
	raw, err := json.Marshal(plain(r))
	if err != nil {
		return nil, err
	}
	decoder := json.NewDecoder(bytes.NewReader(raw))
	decoder.UseNumber()
	err = decoder.Decode(&tree)
	return tree, err
}

// overlay returns a copy of the JSON tree `now`, with missing(v) added for each value v that only `before` has. Array
// items match by id.
func overlay(before, now any, missing func(any) any) any {
	switch now := now.(type) {
	case map[string]any:
		old, _ := before.(map[string]any)
		all := maps.Clone(now)
		for name, v := range old {
			if next, there := now[name]; there {
				all[name] = overlay(v, next, missing)
			} else {
				all[name] = missing(v)
			}
		}
		return all
	case []any:
		old, _ := before.([]any)
		all := slices.Clone(now)
		for _, v := range old {
			if jsonObjectID(v) == nil { // a list of codes is replaced as a whole
				continue
			}
			if i := slices.IndexFunc(now, func(o any) bool { return jsonObjectID(o) == jsonObjectID(v) }); i >= 0 {
				all[i] = overlay(v, now[i], missing)
			} else {
				all = append(all, missing(v))
			}
		}
		return all
	}
	return now
}

func jsonObjectID(v any) any {
	object, _ := v.(map[string]any)
	return object["id"]
}

func keepValue(v any) any { return v }

// nullOut returns the JSON that deletes v in an OCDS merge: null for a scalar or a list of scalars. An object, also in
// a list, keeps its ids and has its other fields nulled, because the schema requires the ids and admits no null for an
// object or a list of objects.
func nullOut(v any) any {
	switch v := v.(type) {
	case map[string]any:
		all := maps.Clone(v)
		for name, field := range v {
			if name != "id" && name != "awardID" {
				all[name] = nullOut(field)
			}
		}
		return all
	case []any:
		if len(v) > 0 && jsonObjectID(v[0]) == nil {
			return nil
		}
		all := make([]any, len(v))
		for i := range v {
			all[i] = nullOut(v[i])
		}
		return all
	}
	return nil
}
