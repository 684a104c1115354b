package flow

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/finance"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// Published is one version of a definition in a district. It is immutable; a case keeps the version it started with.
type Published struct {
	Source     *Definition // the definition as it was written
	Definition *Definition // the definition as it runs: see Definition.Expand
	Text       []byte
	Procedure  procedure.Procedure
}

// Publish compiles the text of a definition that has passed Check into a Published version, with the form's schema and
// layout. It stores nothing.
func Publish(text []byte, district string, kind procedure.Kind, version int) (*Published, error) {
	var source Definition
	if err := json.Unmarshal(text, &source); err != nil {
		return nil, fmt.Errorf("definition %s, version %d cannot be read: %w", kind, version, err)
	}

	d := source.Expand()
	if !IsReadableFormat(d.Format) {
		return nil, fmt.Errorf("definition %s, version %d, format %d cannot be read", kind, version, d.Format)
	}
	p := d.Procedure()
	p.Kind = kind
	p.Version = version
	p.District = district
	p.Definition = Digest(text)
	p.Public = d.Public
	p.Subjects = listNameFields(d.Form)
	p.Formulas = formulas(d.Form)
	p.Computed = d.computedFields()
	if d.Triage != "" {
		p.Computed = append(p.Computed, d.Triage)
	}

	p.Graph = d.Flowchart()
	p.Schema = objectSchema(d.Name, d.formMembers(), d.TriagedFields()...)
	p.UI = MustMarshal(d.layoutHints())
	return &Published{Source: &source, Definition: d, Text: text, Procedure: p}, nil
}

// objectSchema returns the JSON Schema of an object with these fields, in their order: a form, or a row of a table. It
// does not require the fields in triaged.
func objectSchema(title string, fields []Field, triaged ...string) json.RawMessage {
	var properties [][]byte
	required := []string{}
	for _, f := range fields {
		property := MustMarshal(map[string]any{f.Name: f.schema()})
		properties = append(properties, property[1:len(property)-1])
		if f.isMandatory() && f.isAlwaysAsked() && !slices.Contains(triaged, f.Name) {
			required = append(required, f.Name)
		}
	}

	return MustMarshal(map[string]any{
		"title":                title,
		"type":                 "object",
		"additionalProperties": false,
		"required":             required,
		"properties":           json.RawMessage("{" + string(bytes.Join(properties, []byte(","))) + "}"),
	})
}

// isMandatory reports whether a field must be filled in wherever it is asked.
func (f Field) isMandatory() bool {
	return !f.Optional && f.Type != procedure.FieldYes && f.Computed == nil
}

// isAlwaysAsked reports whether every filing, or every row, is asked for a field. Only these can be required by the
// schema. The layout lists the other mandatory fields as needed.
func (f Field) isAlwaysAsked() bool { return f.At == "" && len(f.When) == 0 }

// schema returns the JSON Schema of the field.
func (f Field) schema() map[string]any {
	s := map[string]any{"title": f.Title, "type": "string"}
	if f.Computed != nil {
		s["readOnly"] = true
	}
	if f.Unprinted {
		s["unprinted"] = true
	}
	if f.Help != "" {
		s["description"] = f.Help
	}

	switch f.Type {
	case procedure.FieldText, procedure.FieldLong, procedure.FieldPhone:
		s["maxLength"] = f.Limit()
	case procedure.FieldNumber, procedure.FieldMoney:
		s["type"] = "integer"
		s["minimum"] = f.Least
		s["maximum"] = f.Limit()
		if f.Places > 0 || f.Unit != "" {
			s["places"], s["unit"] = f.Places, f.Unit
		}
	case procedure.FieldChoices:
		one := Field{Type: procedure.FieldChoice, Choices: f.Choices}.schema()
		s["type"] = "array"
		s["items"] = one
		s["uniqueItems"] = true
		s["minItems"] = f.Least
		s["maxItems"] = f.Limit()
	case procedure.FieldRows:
		row := objectSchema(f.Title, f.Columns)
		s["type"] = "array"
		s["items"] = row
		s["minItems"] = f.Least
		s["maxItems"] = f.Limit()
	case procedure.FieldDate:
		s["format"] = "date"
	case procedure.FieldYes:
		s["type"] = "boolean"
	case procedure.FieldUnits, procedure.FieldFile:
		s["type"] = "array"
		s["items"] = map[string]any{"type": "string"}
		s["uniqueItems"] = true
		s["maxItems"] = f.Limit()
	case procedure.FieldChoice:
		var choices []map[string]string
		for _, c := range f.Choices {
			choices = append(choices, map[string]string{"const": c.Title, "title": c.Title})
		}
		s["oneOf"] = choices
	}

	return s
}

// layoutHints returns the console's hints for the form: a section for the filing, and one for each stage with fields.
func (d *Definition) layoutHints() map[string]any {
	type section struct {
		Title  string   `json:"title"`
		Fields []string `json:"fields"`
	}
	var sections []section
	var brief, anywhere, needed []string
	widgets := map[string]string{}

	only := map[string][]string{}
	shared := map[string]string{}
	when := map[string]map[string]any{}
	for _, f := range d.formMembers() {
		title := d.Name
		if s := d.Stage(f.At); s != nil {
			title = s.Title
		}
		if !slices.ContainsFunc(sections, func(s section) bool { return s.Title == title }) {
			sections = append(sections, section{Title: title})
		}

		s := slicex.Locate(sections, func(s section) bool { return s.Title == title })
		s.Fields = append(s.Fields, f.Name)
		if w := d.widget(f); w != "" {
			widgets[f.Name] = w
		}

		for _, column := range f.Columns {
			if w := column.widget(); w != "" {
				widgets[f.Name+"."+column.Name] = w
			}
		}

		if f.Level == procedure.Community &&
			(f.Name != d.Concerned ||
				(f.Type == procedure.FieldUnits && slices.ContainsFunc(d.Starts, isCommunityRole))) {
			anywhere = append(anywhere, f.Name) // the intake does not limit it to the filer's own
		}
		if len(f.Only) > 0 {
			only[f.Name] = f.Only
		}
		if f.Shared != "" {
			shared[f.Name] = f.Shared
		}
		if len(f.When) > 0 {
			when[f.Name] = d.askingConditions(f)
		}
		if f.Name == d.Triage { // the server ticks it, and it says nothing to those who handle the case
			widgets[f.Name] = procedure.WidgetHidden
			when[f.Name] = map[string]any{f.Name: true}
		}

		if f.isMandatory() && (!f.isAlwaysAsked() || slices.Contains(d.TriagedFields(), f.Name)) {
			needed = append(needed, f.Name)
		}
		if f.isAlwaysAsked() && (!f.Optional || f.Type == procedure.FieldPhone) && f.Type != procedure.FieldYes {
			brief = append(brief, f.Name)
		}
	}

	// The console reads neither brief nor stressed. They stay because released versions have sent them to clients.
	hints := map[string]any{
		"sections": sections,
		"widgets":  widgets,
		"only":     only,
		"shared":   shared,
		"when":     when,
		"brief":    brief,
		"submit":   "提交",
		"files":    "相关材料或照片（选填）。",
	}

	if retained := strings.TrimSpace(d.Retained); retained != "" {
		hints["retained"] = retained
	}
	if len(needed) > 0 {
		hints["needed"] = needed
	}
	if len(anywhere) > 0 {
		hints["anywhere"] = anywhere
	}
	if d.HasLine(func(l *Line) bool {
		return slices.Contains(l.Ask.RevisedFields(), d.Concerned)
	}) {
		hints["movable"] = d.Concerned
	}
	if d.Reopen != nil {
		hints["stressed"] = []string{d.Reopen.Reason}
	}

	d.addComputedHints(hints)
	d.addDateRangeHints(hints)
	d.addTableHints(widgets, only)
	return hints
}

func isCommunityRole(r procedure.Role) bool { return r.Level() == procedure.Community }

// widget returns the control for a field's type, or "" if the schema is enough.
func (f Field) widget() string {
	switch f.Type {
	case procedure.FieldLong:
		return "textarea"
	case procedure.FieldNumber:
		return phrase.If(f.Places != 0 || f.Unit != "" || f.Least != 0, "decimal")
	case procedure.FieldRows:
		return procedure.WidgetTable
	case procedure.FieldMoney, procedure.FieldDate, procedure.FieldFile, procedure.FieldID, procedure.FieldAccount:
		return string(f.Type)
	case procedure.FieldUnit, procedure.FieldUnits:
		return string(f.Type) + ":" + string(f.Level)
	}
	return ""
}

// widget is Field.widget, except that a field which names a register's row gets the control that
// suggests existing names.
func (d *Definition) widget(f Field) string {
	e := slicex.Locate(d.RegisterEntries(), func(e Entry) bool { return e.Fields[0] == f.Name && d.mergesByName(e) })
	if e != nil && !f.HasChoices() {
		return "register:" + e.Register
	}
	return f.widget()
}

// mergesByName reports whether entries with the same name share one row of e's register. Only then does a form suggest
// names and take values from the row.
func (d *Definition) mergesByName(e Entry) bool {
	return d.HasColumns(e) && d.Row(e).WithDefaults().Key == procedure.KeyName
}

// RegisterEntries returns the entries that the lines of d write into registers.
func (d *Definition) RegisterEntries() (all []Entry) {
	for _, l := range d.Lines() {
		if l.Enter != nil {
			all = append(all, *l.Enter)
		}
	}
	return all
}

// askingConditions returns, for each field that f depends on, the values with which f is asked for.
func (d *Definition) askingConditions(f Field) map[string]any {
	when := map[string]any{}
	for _, t := range f.When {
		of := d.Field(t.Of)
		if of.Type == procedure.FieldYes {
			when[t.Of] = true
			continue
		}
		titles := []string{}
		for _, c := range of.Choices {
			if (Values{{Name: t.Of, Is: c.Title, Group: c.Group}}).Hold([]Test{t}) {
				titles = append(titles, c.Title)
			}
		}
		when[t.Of] = titles
	}
	return when
}

// listNameFields returns the dotted paths of those fields and columns whose titles say that they name a person.
func listNameFields(fields []Field) (paths []string) {
	for _, f := range fields {
		isName := procedure.Column{Title: f.Title}.NamesPerson() || finance.FieldTitle(f.Title).NamesPayee()
		if isName && f.Type == procedure.FieldText {
			paths = append(paths, f.Name)
		}
		for _, column := range listNameFields(f.Columns) {
			paths = append(paths, f.Name+"."+column)
		}
	}
	return paths
}
