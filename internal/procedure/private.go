package procedure

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
)

// Private returns the form's restricted fields, each with the stages whose holders may read it («only» in the form's
// ui.json). For example, a complainant's contact must not reach the unit complained about.
func (p Procedure) Private() (map[string][]string, error) {
	if len(p.UI) == 0 { // the procedure has left the catalogue, and its cases stay readable
		return nil, nil
	}
	var ui struct {
		Only map[string][]string `json:"only"`
	}
	if err := json.Unmarshal(p.UI, &ui); err != nil {
		return nil, fmt.Errorf("ui of %s: %w", p.Kind, err)
	}
	for _, field := range p.UnusedFields {
		delete(ui.Only, field)
	}
	return ui.Only, nil
}

// Hidden returns the private fields that a user who holds only the given stages may not read. A stage may read the
// fields that it writes.
func (p Procedure) Hidden(stages []string) ([]string, error) {
	private, err := p.Private()
	if err != nil || len(private) == 0 {
		return nil, err
	}

	var written []string
	for _, name := range slices.Compact(slices.Sorted(slices.Values(stages))) {
		if s, _ := p.Stage(name); s.EditsForm {
			written = append(written, p.Writable(name)...)
		}
	}

	var hidden []string
	for _, field := range slices.Sorted(maps.Keys(private)) {
		if !slices.Contains(written, field) &&
			!slices.ContainsFunc(stages, func(name string) bool { return slices.Contains(private[field], name) }) {
			hidden = append(hidden, field)
		}
	}

	return hidden, nil
}

// Unshared returns those of the hidden fields that the applicant has not shared with all who handle the case. «shared»
// in the form's ui.json names the checkbox that shares each.
func (p Procedure) Unshared(hidden []string, form json.RawMessage) []string {
	var ui struct{ Shared map[string]string }
	var filled map[string]any
	if len(hidden) == 0 || json.Unmarshal(p.UI, &ui) != nil || json.Unmarshal(form, &filled) != nil {
		return hidden
	}
	return slices.DeleteFunc(slices.Clone(hidden), func(field string) bool { return filled[ui.Shared[field]] == true })
}
