package flow

import (
	"slices"
	"strings"
)

// This file lists the conditions, periods and fields that each step (Line) of a definition uses.

// testsOf returns the tests of a line, without nested lines, including those of the periods that it may start.
func (d *Definition) testsOf(l Line) []Test {
	tests := slices.Clone(l.When)
	for _, p := range d.periodsOf(l) {
		tests = append(tests, p.When...)
	}
	if l.Ask != nil {
		tests = append(tests, l.Ask.SilenceWhen...)
		for _, a := range l.Ask.Answers {
			tests = append(tests, a.When...)
		}
	}
	return tests
}

// periodsOf returns the periods of a line, without nested lines, including those of the clocks that it starts.
func (d *Definition) periodsOf(l Line) (all []Period) {
	add := func(p *Period) {
		if p != nil {
			all = append(all, *p)
		}
	}

	switch {
	case l.Ask != nil:
		all = slices.Clone(l.Ask.Within)
	case l.Open != nil:
		add(l.Open.Within)
	case l.Show != nil:
		add(l.Show.For)
	case l.Wait != nil:
		add(l.Wait.For)
	case l.Every != nil:
		add(&l.Every.Period)
	}

	for _, a := range l.clockActs() {
		if clock := d.Clock(a.Clock); clock != nil && a.Do == Start {
			all = append(all, clock.Within...)
		}
		add(a.By)
	}

	return all
}

func (l Line) clockActs() (all []Act) {
	if l.Clock != nil {
		return []Act{*l.Clock}
	}
	if l.Ask != nil {
		for _, a := range l.Ask.Answers {
			all = append(all, a.Clocks...)
		}
	}
	return all
}

// neededNames returns the fields and variables that a line reads outside its conditions: for its
// assignee, dates and texts.
func (l Line) neededNames() (names []string) {
	at := func(w Who) {
		if !isBuiltInPlace(w.At) {
			names = append(names, w.At)
		}
	}
	switch {
	case l.Ask != nil:
		at(l.Ask.Who)
		names = append(names, l.Ask.Due, textIf(len(l.Ask.Who.Leaders) > 0, CaseFiler))
	case l.Each != nil:
		names = []string{l.Each.Of}
	case l.Every != nil:
		names = []string{l.Every.From}
	case l.Show != nil:
		names = variablesIn(l.Show.Title + "\n" + l.Show.Text)
	case l.Copy != nil:
		at(l.Copy.Who)
		names = append(names, variablesIn(l.Copy.Why)...)
	case l.Issue != nil:
		names = variablesIn(l.Issue.Title)
	case l.Wait != nil:
		names = []string{l.Wait.Until}
	case l.Enter != nil:
		names = slices.Clone(l.Enter.Fields[:min(1, len(l.Enter.Fields))])
	case l.End != nil:
		names = variablesIn(l.End.Text)
	case l.Open != nil:
		names = variablesIn(strings.Join(l.Open.writtenTexts(), "\n"))
	default:
		names = variablesIn(l.Phase)
	}
	return slices.DeleteFunc(names, func(name string) bool { return name == "" })
}

// namesRead returns all names whose values a line reads, without nested lines.
func (d *Definition) namesRead(l Line) []string {
	return slices.Concat(l.neededNames(), d.documentInputs(l), namesIn(d.testsOf(l)...))
}

// usedNames returns the fields and variables that any line or clock reads; if forms can be corrected, also those
// watched for changes.
func (d *Definition) usedNames() (names []string) {
	for _, clock := range d.Clocks {
		if clock.From != "" {
			names = append(names, clock.From)
		}
		if clock.Until != "" {
			names = append(names, clock.Until)
		}
	}
	for _, l := range d.Lines() {
		names = append(names, d.namesRead(*l)...)
		if d.isCorrectable() {
			names = slices.Concat(names, d.shapingFields(l.Name), d.fieldsPassedToChild(*l), d.approvedAmounts(*l))
			if l.Call != nil {
				names = append(names, l.Call.Fields...)
			}
		}
	}
	return names
}

// namesWritten returns the names to which a line assigns values, without nested lines.
func (l Line) namesWritten() (names []string) {
	if l.Ask != nil || l.Open != nil {
		names = []string{l.Name}
	}
	for _, f := range l.figureFields() {
		names = append(names, f.Name)
	}
	if l.Ask != nil {
		for _, a := range l.Ask.Answers {
			if a.Names != nil {
				names = append(names, a.Names.As)
			}
		}
	}
	return names
}

// texts returns the texts of a line that may contain variables.
func (l Line) texts() []string {
	switch {
	case l.Show != nil:
		return []string{l.Show.Title, l.Show.Text}
	case l.Copy != nil:
		return []string{l.Copy.Why}
	case l.Open != nil:
		return l.Open.writtenTexts()
	case l.Issue != nil:
		return []string{l.Issue.Title}
	case l.End != nil:
		return []string{l.End.Text}
	}
	return []string{l.Phase}
}
