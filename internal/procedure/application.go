package procedure

import (
	"encoding/json"
	"maps"
)

// A new application gets the default of each field that it omits, once, before it is checked and stored. The version of
// the steps is such a field. Stored forms get no defaults, so an absent field there keeps the meaning that it had.

// WithDefaults returns the form of a new application with the schema's default in each field that is absent or null.
// dependent is Intake.Defaults, and may be nil. A form that is no JSON object stays as it is, for the intake to refuse.
func (p Procedure) WithDefaults(form json.RawMessage, dependent func(form []byte) map[string]any) json.RawMessage {
	filled := formField{Properties: p.schema().Properties}.withDefaults(form)
	if dependent == nil {
		return filled
	}

	sent := decodeObject(form)
	return editObject(filled, func(completed jsonObject) {
		for field, value := range dependent(filled) {
			switch {
			case !isOmitted(sent[field]):
			case value == nil:
				delete(completed, field)
			default:
				completed[field], _ = json.Marshal(value) // a default is plain data
			}
		}
	})
}

// withDefaults returns a value of the field with its defaults, at any depth. It adds no object and no row.
func (f formField) withDefaults(value json.RawMessage) json.RawMessage {
	var rows []json.RawMessage
	switch {
	case isOmitted(value) && f.Default != nil:
		return f.Default
	case !f.hasInnerDefaults():
		return value
	case f.Items == nil:
		return editObject(value, f.fillMembers)
	case json.Unmarshal(value, &rows) != nil:
		return value
	}

	for i, row := range rows {
		rows[i] = f.Items.withDefaults(row)
	}
	filled, _ := json.Marshal(rows) // they were read as JSON
	return filled
}

// fillMembers gives the members of an object their defaults.
func (f formField) fillMembers(object jsonObject) {
	for name, member := range f.Properties {
		if value := member.withDefaults(object[name]); value != nil {
			object[name] = value
		}
	}
}

// hasInnerDefaults reports whether a member or a row of the field has a default, at any depth.
func (f formField) hasInnerDefaults() bool {
	for _, member := range f.Properties {
		if member.Default != nil || member.hasInnerDefaults() {
			return true
		}
	}
	return f.Items != nil && f.Items.hasInnerDefaults()
}

func isOmitted(value json.RawMessage) bool { return len(value) == 0 || string(value) == "null" }

// Renewed returns a form that was written earlier and is not accepted yet, such as a draft, without outdated fields.
func (p Procedure) Renewed(form json.RawMessage) json.RawMessage {
	return editObject(form, func(fields jsonObject) {
		maps.DeleteFunc(fields, func(name string, _ json.RawMessage) bool { return p.IsOutdated(name) })
	})
}

// IsOutdated reports whether a value that was written earlier for a field of a built-in procedure no longer counts: the
// version of the steps, and a field that the form has lost.
func (p Procedure) IsOutdated(field string) bool {
	known := p.schema().Properties
	_, isKnown := known[field]
	return p.Definition == "" && len(known) > 0 && (!isKnown || field == VersionField)
}
