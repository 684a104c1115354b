package procedure

import (
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/slicex"
)

// This file builds the corrected form when a user fixes values that were entered by mistake.

// WithValues returns the form with some fields replaced by values, a JSON object in which null clears a field. A
// Table keeps the rows that values omits. It also returns the findings about values that are out of bounds. It
// refuses an unknown field.
func (p Procedure) WithValues(form, values json.RawMessage) (json.RawMessage, []Finding, error) {
	given := decodeObject(p.Normalized(values))
	if given == nil {
		return nil, nil, errMalformed
	}

	schema, edited := p.schema(), decodeObject(form)
	var found []Finding
	for _, field := range slices.Sorted(maps.Keys(given)) {
		if _, known := schema.Properties[field]; !known {
			return nil, nil, Invalidf(errMalformed.Code, "表格中不存在字段 %.40q。", field)
		}
		if p.findTable(field) != nil {
			given[field] = withOtherRows(given[field], edited[field])
		}
		found = append(found, p.findOutOfBounds(schema, field, edited[field], given[field])...)
		edited[field] = given[field]
		if jsontree.Decode(given[field]) == nil {
			delete(edited, field)
		}
	}

	return jsontree.Encode(edited), found, nil
}

// SpreadNames returns the form after, in which each name that was corrected in one of r.Names is corrected in the
// others too. That includes a name that lists it, as in 联合体（甲、乙）. A name that only changes places, as when two
// rows are swapped, is not corrected.
func (r CorrectionRules) SpreadNames(before, after json.RawMessage) json.RawMessage {
	patch := jsontree.NewPatch(before, after)
	renamed := map[string]string{}
	var inLists []*strings.Replacer
	for _, e := range patch.Edits() {
		was, _ := e.Before.(string)
		is, _ := e.After.(string)
		if !slices.Contains(r.Names, schemaPath(e.Path)) || was == "" || is == "" {
			continue
		}
		if !slices.Contains(r.listNames(patch.Before), is) &&
			!slices.Contains(r.listNames(map[string]any{e.Field(): jsontree.AsObject(patch.After)[e.Field()]}), was) {
			renamed[was] = is
			inLists = append(inLists, strings.NewReplacer("（"+was+"、", "（"+is+"、", "、"+was+"、", "、"+is+"、",
				"、"+was+"）", "、"+is+"）"))
		}
	}

	if len(renamed) == 0 {
		return after
	}

	return jsontree.Encode(r.mapNames(patch.After, "", func(name string) string {
		if is, found := renamed[name]; found {
			return is
		}
		for _, list := range inLists {
			name = list.Replace(name)
		}
		return name
	}))
}

// schemaPath returns a path without its row numbers, with dots: votes.name.
func schemaPath(path []string) string {
	isRow := func(step string) bool {
		_, err := strconv.Atoi(step)
		return err == nil
	}
	return strings.Join(slices.DeleteFunc(slices.Clone(path), isRow), ".")
}

func (r CorrectionRules) listNames(form any) (names []string) {
	r.mapNames(form, "", func(name string) string {
		names = append(names, name)
		return name
	})
	return names
}

// mapNames returns a copy of tree, the part of a form at path, in which the texts at r.Names have
// passed through change.
func (r CorrectionRules) mapNames(tree any, path string, change func(string) string) any {
	switch v := tree.(type) {
	case string:
		if slices.Contains(r.Names, path) {
			return change(v)
		}
	case []any:
		return slicex.Map(v, func(row any) any { return r.mapNames(row, path, change) })
	case map[string]any:
		object := map[string]any{}
		for name, member := range v {
			object[name] = r.mapNames(member, strings.TrimPrefix(path+"."+name, "."), change)
		}
		return object
	}
	return tree
}

// WithFocusedValues returns a stored form with some fields taken from focused, which is that form as a stage sees it
// for one unit and period: see Focus. A field of a table goes to that row.
func (p Procedure) WithFocusedValues(
	stage string, set Set, stored, focused json.RawMessage, fields []string,
) json.RawMessage {
	at, _ := p.Stage(stage)
	from := decodeObject(focused)
	put := func(into jsonObject, field string) {
		delete(into, field)
		if from[field] != nil {
			into[field] = from[field]
		}
	}
	return editObject(stored, func(form jsonObject) {
		for _, field := range fields {
			i := slices.IndexFunc(p.Tables, func(t Table) bool { return slices.Contains(t.Fields, field) })
			if i < 0 {
				put(form, field)
				continue
			}
			of, _ := p.Stage(p.Tables[i].Stage)
			rows := selectRows(form[p.Tables[i].Name], Set{}.Covers)
			for _, row := range rows {
				if at.Lane.SharedSet(of.Lane.Scope, set).Covers(setOf(row)) {
					put(row, field)
				}
			}
			putRows(form, p.Tables[i].Name, rows)
		}
	})
}
