package store

import (
	"encoding/json"
	"maps"
	"slices"

	"gongzhi/procedure"
)

// searchTexts returns the texts of a form that everybody who sees the case may read, with each choice as its title. Private fields are
// left out for all readers, because a search hit would reveal them. A form, schema or layout that cannot be read has no such texts.
func searchTexts(p procedure.Procedure, form json.RawMessage) []string {
	private, err := p.Private()
	var schema searchField
	var filled map[string]any
	if err != nil || json.Unmarshal(p.Schema, &schema) != nil || json.Unmarshal(form, &filled) != nil {
		return nil
	}
	for field := range private {
		delete(filled, field)
	}
	return schema.texts(nil, filled)
}

// searchField is what searchTexts reads of a JSON Schema.
type searchField struct {
	Properties map[string]searchField
	Items      *searchField
	OneOf      []struct {
		Const any
		Title string
	}
}

// texts appends the strings of a value. Members that the schema does not name are skipped.
func (f searchField) texts(all []string, value any) []string {
	switch v := value.(type) {
	case string:
		for _, choice := range f.OneOf {
			if choice.Const == value {
				return append(all, choice.Title)
			}
		}
		return append(all, v)
	case []any:
		for i := 0; f.Items != nil && i < len(v); i++ {
			all = f.Items.texts(all, v[i])
		}
	case map[string]any:
		for _, name := range slices.Sorted(maps.Keys(f.Properties)) {
			all = f.Properties[name].texts(all, v[name])
		}
	}
	return all
}
