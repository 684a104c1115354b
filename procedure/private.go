package procedure

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
)

// Private are the fields of the form that not everybody who sees a case may read, each with the stages whose holders may: «only» in
// the form's ui.json. The contact of whoever complains must not reach the unit that he complains about.
func (p Procedure) Private() (map[string][]string, error) {
	if len(p.UI) == 0 { // it left the catalogue: its cases stay readable
		return nil, nil
	}
	var ui struct {
		Only map[string][]string `json:"only"`
	}
	if err := json.Unmarshal(p.UI, &ui); err != nil {
		return nil, fmt.Errorf("ui of %s: %w", p.Kind, err)
	}
	return ui.Only, nil
}

// Hidden lists the fields that somebody may not read who holds the posts of these stages and has nothing else to do with the case.
// A stage reads the fields that it writes.
func (p Procedure) Hidden(stages []string) ([]string, error) {
	private, err := p.Private()
	if err != nil || len(private) == 0 {
		return nil, err
	}
	var written []string
	for _, name := range slices.Compact(slices.Sorted(slices.Values(stages))) {
		if s, _ := p.Stage(name); s.Corrects {
			written = append(written, p.Writable(name)...)
		}
	}
	var hidden []string
	for _, field := range slices.Sorted(maps.Keys(private)) {
		if !slices.Contains(written, field) && !slices.ContainsFunc(stages, func(name string) bool { return slices.Contains(private[field], name) }) {
			hidden = append(hidden, field)
		}
	}
	return hidden, nil
}

// Unshared are those of some hidden fields that the applicant has not opened to all who handle his case: «shared» in the form's ui.json
// names the tick with which he does.
func (p Procedure) Unshared(hidden []string, form json.RawMessage) []string {
	var ui struct{ Shared map[string]string }
	var filled map[string]any
	if len(hidden) == 0 || json.Unmarshal(p.UI, &ui) != nil || json.Unmarshal(form, &filled) != nil {
		return hidden
	}
	return slices.DeleteFunc(slices.Clone(hidden), func(field string) bool { return filled[ui.Shared[field]] == true })
}
