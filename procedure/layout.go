package procedure

import (
	"encoding/json"
	"fmt"
	"slices"
)

// Layout is how the application form is laid out at a stage; the empty stage is the filing. To the hints of the procedure it adds which
// fields only later stages ask for, and which are settled here.
func (p Procedure) Layout(stage string) (json.RawMessage, error) {
	here := slices.IndexFunc(p.Stages, func(s Stage) bool { return s.Name == stage })
	var later, settled []string
	for _, s := range p.Stages[here+1:] {
		later = append(later, s.Asks...)
	}
	if here >= 0 {
		settled = p.Stages[here].Settled
		later = slices.DeleteFunc(later, func(field string) bool { return slices.Contains(p.Stages[here].Asks, field) })
	}
	if len(later)+len(settled) == 0 {
		return p.UI, nil
	}
	hints := map[string]any{}
	if err := json.Unmarshal(p.UI, &hints); err != nil {
		return nil, fmt.Errorf("the layout of %s: %w", p.Kind, err)
	}
	hints["later"], hints["settled"] = later, settled
	return json.Marshal(hints)
}

// Fields are the titles of the form's fields by their names, and those that a filing must have.
func (p Procedure) Fields() (titles map[string]string, required []string) {
	var schema struct {
		Required   []string
		Properties map[string]struct{ Title string }
	}
	_ = json.Unmarshal(p.Schema, &schema) // one that cannot be read has no fields
	titles = map[string]string{}
	for name, field := range schema.Properties {
		titles[name] = field.Title
	}
	return titles, slices.DeleteFunc(schema.Required, func(field string) bool {
		return slices.ContainsFunc(p.Stages, func(s Stage) bool { return slices.Contains(s.Asks, field) })
	})
}
