package procedure

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
)

// All stages of a case share one form. This file works out which of its fields a stage may edit, which it only shows,
// and which belong to later stages.

// Application is a wildcard in Stage.Writes for all fields of the filing: those that no stage asks for, except the
// procedure's Fixed ones.
const Application = "*"

// WidgetHidden marks a field that nobody types or reads.
const WidgetHidden = "hidden"

// fieldAccess says what a stage may do with each field of the form. Each field is in one of the lists.
type fieldAccess struct {
	writable []string
	later    []string // only later stages ask for these
	readOnly []string // earlier or parallel stages have set these
}

// classifyFields sorts the form's fields into writable, later and read-only for a stage; the empty stage is the
// filing. Amendments are outside the order of stages: their fields count as later only at the filing, and no field
// is later at an amendment.
func (p Procedure) classifyFields(schema formSchema, stage string) (a fieldAccess) {
	here := slices.IndexFunc(p.Stages, func(s Stage) bool { return s.Name == stage })
	var at Stage
	if here >= 0 {
		at = p.Stages[here]
	}

	for _, field := range slices.Sorted(maps.Keys(schema.Properties)) {
		first := p.firstAskingStage(field)
		computed := slices.Contains(p.Computed, field) && p.Definition == "" // for definitions, see ignoredFields
		filed := first < 0 && !computed &&
			(here < 0 || (slices.Contains(at.Writes, Application) && !slices.Contains(p.Fixed, field)))
		switch {
		case at.Adopts[field] != "":
			a.readOnly = append(a.readOnly, field)
		case filed, slices.Contains(at.Asks, field), slices.Contains(at.Writes, field):
			a.writable = append(a.writable, field)
		case here < 0,
			first > here && !slices.Contains(at.Lane.Beside, p.Stages[first].Name) && at.Amends == nil &&
				p.Stages[first].Amends == nil:
			a.later = append(a.later, field)
		default:
			a.readOnly = append(a.readOnly, field)
		}
	}

	return a
}

// firstAskingStage returns the index of the first stage that asks for a field, an amendment only if no other stage
// does. It returns -1 for a field of the filing.
func (p Procedure) firstAskingStage(field string) int {
	if t := p.findTable(field); t != nil {
		return slices.IndexFunc(p.Stages, func(s Stage) bool { return s.Name == t.Stage })
	}

	amendment := -1
	for i := range p.Stages {
		stage := &p.Stages[i] // a copy of every stage for every field would slow each page of a case
		if !slices.Contains(stage.Asks, field) {
			continue
		}
		if stage.Amends == nil {
			return i
		}
		if amendment < 0 {
			amendment = i
		}
	}

	return amendment
}

// Writable returns the fields that an answer to a stage may change; the empty stage is the filing.
func (p Procedure) Writable(stage string) []string {
	at, _ := p.Stage(stage)
	return append(p.classifyFields(p.schema(), stage).writable, at.adoptedFields()...)
}

// ForClients returns the procedure as the API shows it: each stage that takes the form lists its writable and its
// read-only fields, and each answer says whether it consents.
func (p Procedure) ForClients() Procedure {
	schema, stages := p.schema(), slices.Clone(p.Stages)
	for i, s := range stages {
		if s.EditsForm {
			a := p.classifyFields(schema, s.Name)
			stages[i].Writes, stages[i].Settled = a.writable, a.readOnly
		}
		stages[i].Options = slices.DeleteFunc(slices.Clone(s.Options), func(o Option) bool { return o.Replaced })
		for j, o := range stages[i].Options {
			// In a definition the answer's code does not imply consent, because an answer keeps its code when its
			// meaning is changed.
			stages[i].Options[j].ShowsConsent = o.Consents || (p.Definition == "" && o.Answer == Agree)
		}
	}
	p.Stages = stages
	return p
}

// Layout returns the form's UI hints at a stage; the empty stage is the filing. To the procedure's hints it adds the
// fields that only later stages ask for, and the fields that are read-only at this stage. alsoSettled are further
// read-only fields of one case.
func (p Procedure) Layout(stage string, alsoSettled ...string) (json.RawMessage, error) {
	a := p.classifyFields(p.schema(), stage)
	a.readOnly = append(a.readOnly, alsoSettled...)
	if len(a.later)+len(a.readOnly) == 0 {
		return p.UI, nil
	}
	hints := map[string]any{}
	if len(p.UI) > 0 {
		if err := json.Unmarshal(p.UI, &hints); err != nil {
			return nil, fmt.Errorf("the layout of %s: %w", p.Kind, err)
		}
	}
	hints["later"], hints["settled"] = a.later, a.readOnly
	return json.Marshal(hints)
}

// Fields returns the titles of the form's fields by name, and the fields that a filing requires.
func (p Procedure) Fields() (titles map[string]string, required []string) {
	schema := p.schema()
	titles = map[string]string{}
	for name, field := range schema.Properties {
		titles[name] = field.Title
	}
	return titles, slices.DeleteFunc(slices.Clone(schema.Required), func(field string) bool {
		return p.firstAskingStage(field) >= 0
	})
}
