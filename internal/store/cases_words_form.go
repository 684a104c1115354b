package store

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// formTerms collects the texts and unit codes in a form that the case search matches against.
type formTerms struct {
	widgets  map[string]string // by dotted path
	withheld []string          // dotted paths
	texts    []string
	units    []string // codes
}

// searchTerms returns the values of a form that everybody who sees the case may read, as the screen shows them. Private
// fields are left out for all readers, because a search hit would reveal them. A form, schema or layout that cannot be
// read has no terms.
func searchTerms(p procedure.Procedure, form json.RawMessage) formTerms {
	private, err := p.Private()
	var schema searchField
	var ui struct{ Widgets map[string]string }
	var filled map[string]any
	decoder := json.NewDecoder(bytes.NewReader(form))
	decoder.UseNumber()
	if err != nil || json.Unmarshal(p.Schema, &schema) != nil || decoder.Decode(&filled) != nil ||
		(len(p.UI) > 0 && json.Unmarshal(p.UI, &ui) != nil) {
		return formTerms{}
	}

	for field := range private {
		delete(filled, field)
	}
	withheld := p.ForFiling(procedure.Filing{Facts: form}).Withheld.Names
	terms := formTerms{widgets: ui.Widgets, withheld: slicex.Map(withheld, procedure.RollNames.Path)}
	terms.add(schema, "", filled)
	return terms
}

// searchField is what searchTerms reads of a JSON Schema.
type searchField struct {
	Properties map[string]searchField
	Items      *searchField
	Places     int
	OneOf      []struct {
		Const any
		Title string
	}
}

// add collects the texts and unit codes in value, the form field with schema f at a dotted path. It skips
// members not in f.
func (t *formTerms) add(f searchField, path string, value any) {
	if slices.Contains(t.withheld, path) {
		return
	}
	switch v := value.(type) {
	case string:
		if strings.HasPrefix(t.widgets[path], "unit") {
			t.units = append(t.units, v)
		} else {
			t.texts = append(t.texts, f.displayText(v))
		}
	case json.Number:
		if fen, err := v.Int64(); err == nil && t.widgets[path] == "money" {
			t.texts = append(t.texts, fmt.Sprintf("%d.%02d元 %[1]d元", fen/100, fen%100))
		} else if err == nil && f.Places > 0 {
			t.texts = append(t.texts, procedure.NumberText(fen, f.Places, ""))
		} else {
			t.texts = append(t.texts, v.String())
		}
	case []any:
		for i := 0; f.Items != nil && i < len(v); i++ {
			t.add(*f.Items, path, v[i])
		}
	case map[string]any:
		for _, name := range slices.Sorted(maps.Keys(f.Properties)) {
			t.add(f.Properties[name], strings.TrimPrefix(path+"."+name, "."), v[name])
		}
	}
}

// displayText returns the title of the choice value, or a date as both «2026-01-02» and «2026年1月2日», or
// else value unchanged.
func (f searchField) displayText(value string) string {
	for _, choice := range f.OneOf {
		if choice.Const == any(value) {
			return choice.Title
		}
	}
	if day, err := time.Parse(time.DateOnly, value); err == nil {
		return value + " " + day.Format("2006年1月2日")
	}
	return value
}
