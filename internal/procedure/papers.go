package procedure

import (
	"encoding/json"
	"maps"
	"slices"
)

// Paper is an attachment in a field of type FieldFile.
type Paper struct {
	Field string `json:"field"`
	ID    string `json:"id"`
}

// Attachments returns the files named in the form of a definition, by field. Built-in procedures and
// unreadable forms have none.
func (p Procedure) Attachments(form json.RawMessage) (papers []Paper) {
	var ui struct{ Widgets map[string]string }
	var fields map[string]json.RawMessage
	if p.Definition == "" || json.Unmarshal(p.UI, &ui) != nil || json.Unmarshal(form, &fields) != nil {
		return nil
	}

	for _, field := range slices.Sorted(maps.Keys(fields)) {
		if p.findTable(field) != nil {
			var rows []json.RawMessage
			_ = json.Unmarshal(fields[field], &rows) // only the server writes a table
			for _, row := range rows {
				papers = append(papers, p.Attachments(row)...)
			}
		}
		var ids []string
		if ui.Widgets[field] != string(FieldFile) || json.Unmarshal(fields[field], &ids) != nil {
			continue
		}
		for _, id := range ids {
			papers = append(papers, Paper{field, id})
		}
	}

	return papers
}
