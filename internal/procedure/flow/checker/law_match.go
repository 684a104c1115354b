package checker

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/slicex"
)

// To check a definition against the legal requirements of a library template, the checker must know which template it
// was copied from. The file may have lost its `template` key, and its steps (lines) and fields may have been renamed.
// They are then recognised by their titles.

// applicableRules returns the legal rules of the template that a definition names, and of the one that
// it resembles most.
func applicableRules(d *flow.Definition) (all []*legalRules) {
	var best *legalRules
	most := 0
	for _, l := range templateRules() {
		if l.template.Template == d.Template {
			all = append(all, l)
		}
		if n := resemblance(l.template, d); n > most || (n > 0 && n == most && l.template.Template == d.Template) {
			best, most = l, n
		}
	}
	if best != nil && !slices.Contains(all, best) {
		all = append(all, best)
	}
	return all
}

// resemblance is the percentage of a template's stages and fields that d has too, by name or title. It is 0 unless d
// has more than half of the stages or more than three quarters of the fields.
func resemblance(template, d *flow.Definition) int {
	var stages, sameStages, sameFields int
	mine := d.Lines()
	for _, l := range template.Lines() {
		if l.Ask != nil {
			stages++
			sameStages += slicex.CountTrue(slices.ContainsFunc(mine, func(o *flow.Line) bool {
				return o.Ask != nil && (o.Name == l.Name || o.Ask.Title == l.Ask.Title)
			}))
		}
	}

	for _, f := range template.Form {
		sameFields += slicex.CountTrue(slices.ContainsFunc(d.Form, func(o flow.Field) bool {
			return o.Name == f.Name || o.Title == f.Title
		}))
	}

	if 2*sameStages <= stages && 4*sameFields <= 3*len(template.Form) {
		return 0
	}
	return 100 * (sameStages + sameFields) / (stages + len(template.Form))
}

// counterparts maps the names of a template's fields and lines to those of a copy. What the copy lacks has no entry.
type counterparts map[string]string

// matchCounterparts pairs the fields and lines of a template with those of its copy d: by title or name, and lines also
// by their conditions, dates and fields.
func matchCounterparts(template, d *flow.Definition) counterparts {
	m, taken := counterparts{}, map[string]bool{}
	pair := func(theirs, ours string, same bool) {
		if same && m[theirs] == "" && !taken[ours] {
			m[theirs], taken[ours] = ours, true
		}
	}

	// Fields are matched by title first and by name second, since people fill in what the title asks for.
	for _, byName := range []bool{false, true} {
		for _, f := range template.Form {
			for _, o := range d.Form {
				pair(f.Name, o.Name, f.Title == o.Title || (byName && f.Name == o.Name))
			}
		}
	}

	theirs, ours := template.Lines(), d.Lines()
	former := formerMatchingTexts[template.Template]
	for _, same := range []func(l, o *flow.Line) bool{
		func(l, o *flow.Line) bool { return l.Name == o.Name },
		func(l, o *flow.Line) bool { return matchingText(l) != "" && matchingText(l) == matchingText(o) },
		func(l, o *flow.Line) bool { return former[l.Name] != "" && former[l.Name] == matchingText(o) },
		func(l, o *flow.Line) bool { return len(l.When) > 0 && sameTests(m.translateTests(l.When), o.When) },
		func(l, o *flow.Line) bool {
			return l.Wait != nil && o.Wait.Until != "" && o.Wait.Until == m[l.Wait.Until]
		},
		func(l, o *flow.Line) bool {
			return slices.ContainsFunc(template.FieldsAskedAt(l.Name), func(name string) bool {
				return slices.Contains(d.FieldsAskedAt(o.Name), m[name])
			})
		},
	} {
		for _, l := range theirs {
			for _, o := range ours {
				pair(l.Name, o.Name, m[l.Name] == "" && sameVerb(l, o) && same(l, o))
			}
		}
	}

	return m
}

// sameVerb reports whether two lines have the same action. It tells apart ask, open, show, wait, go, phase and an end
// that completes the case; all other actions count as one.
func sameVerb(l, o *flow.Line) bool {
	verb := func(l *flow.Line) [7]bool {
		return [7]bool{
			l.Ask != nil, l.Open != nil, l.Show != nil, l.Wait != nil, l.Go != "", l.Phase != "", completesCase(l),
		}
	}
	return verb(l) == verb(o)
}

func completesCase(l *flow.Line) bool { return l.End != nil && l.End.State == procedure.Completed }

// matchingText returns the text by which lines of a template and a copy are matched: an ask or wait line's title, an
// enter line's register and state, an open line's kind, or else the line's first text without its variables.
func matchingText(l *flow.Line) string {
	switch {
	case l.Ask != nil:
		return l.Ask.Title
	case l.Wait != nil:
		return l.Wait.Title
	case l.Enter != nil:
		return l.Enter.Register + l.Enter.State
	case l.Open != nil:
		return string(l.Open.Kind)
	}
	return strings.TrimSpace(flow.ReplaceVariables(l.Texts()[0], func(string) string { return "" }))
}

// translateTests returns copies of a template's tests with Of and Share.Of renamed for the copy. Before, After and
// Or are unchanged.
func (m counterparts) translateTests(all []flow.Test) []flow.Test {
	all = slices.Clone(all)
	for i, t := range all {
		all[i].Of = m[t.Of]
		if t.Share != nil {
			share := *t.Share
			share.Of = m[share.Of]
			all[i].Share = &share
		}
	}
	return all
}

// translateLines returns the copy's names for lines of the template, skipping those that the copy lacks.
func (m counterparts) translateLines(names []string) []string {
	return slicex.FilterMap(names, func(name string) (string, bool) { return m[name], m[name] != "" })
}

// templateName returns the template's name for a name of the copy, or "" if the name is new.
func (m counterparts) templateName(name string) string {
	for theirs, ours := range m {
		if ours == name {
			return theirs
		}
	}
	return ""
}

// translateComputed returns a copy of c, or nil for nil, in which a template's field names are replaced by those in
// the district's copy.
func (names counterparts) translateComputed(c *flow.Computed) *flow.Computed {
	if c == nil {
		return nil
	}
	own := *c
	own.Of, own.Bands = nil, nil
	for _, name := range c.Of {
		own.Of = append(own.Of, names[name])
	}
	for _, b := range c.Bands {
		own.Bands = append(own.Bands, flow.Band{When: names.translateTests(b.When), Value: b.Value})
	}
	return &own
}
