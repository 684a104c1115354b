package procedure

import (
	"bytes"
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure/jsontree"
)

// ChangedFields returns the fields in which two forms say something different, sorted. See SaysTheSame.
func (p Procedure) ChangedFields(before, after json.RawMessage) []string {
	form := formField{Properties: p.schema().Properties}
	was := form.standardize(jsontree.Decode(before))
	is := form.standardize(jsontree.Decode(after))
	return jsontree.ChangedMembers(jsontree.AsObject(was), jsontree.AsObject(is))
}

// SaysTheSame reports whether two values of a field mean the same. Beyond IsSameJSON, the order of a set does not
// count. A list is a set if its schema has uniqueItems. An absent value is the schema's whenAbsent or else the zero
// value, whatever the default.
func (p Procedure) SaysTheSame(field string, a, b json.RawMessage) bool {
	f := p.schema().Properties[field]
	return jsontree.IsSame(f.standardize(jsontree.Decode(a)), f.standardize(jsontree.Decode(b)))
}

// WithTicksStated returns a stored form with true in each omitted field whose absence means true. A Patch would take
// that absence for false.
func (p Procedure) WithTicksStated(form json.RawMessage) json.RawMessage {
	//workflowcheck:ignore the order does not change the result
	for name, field := range p.schema().Properties {
		if string(field.WhenAbsent) == "true" && isOmitted(decodeObject(form)[name]) {
			form = editObject(form, func(fields jsonObject) { fields[name] = field.WhenAbsent })
		}
	}
	return form
}

// standardize returns a decoded value with absent values stated and sets sorted, at any depth. It may change value in
// place.
func (f formField) standardize(value any) any {
	switch v := value.(type) {
	case nil:
		if f.WhenAbsent != nil {
			return jsontree.Decode(f.WhenAbsent)
		}
	case map[string]any:
		//workflowcheck:ignore it fills a map
		for name, member := range f.Properties {
			v[name] = member.standardize(v[name])
		}
	case []any:
		for i, item := range v {
			v[i] = f.item().standardize(item)
		}
		if f.UniqueItems {
			slices.SortFunc(
				v,
				func(a, b any) int { return bytes.Compare(jsontree.Encode(a), jsontree.Encode(b)) },
			)
		}
	}
	return value
}
