package flow

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure/flow/internal/phrase"
)

// This file lists the conditions, periods and fields that each step (Line) of a definition uses.

// TestsOf returns the tests of a line, without nested lines, including those of the periods that it may start.
func (d *Definition) TestsOf(l Line) []Test {
	tests := slices.Clone(l.When)
	for _, p := range d.PeriodsOf(l) {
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

// PeriodsOf returns the periods of a line, without nested lines, including those of the clocks that it starts.
func (d *Definition) PeriodsOf(l Line) (all []Period) {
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

	for _, a := range l.ClockActs() {
		if clock := d.Clock(a.Clock); clock != nil && a.Do == Start {
			all = append(all, clock.Within...)
		}
		add(a.By)
	}

	return all
}

// ClockActs returns the operations on clocks of l and of its answers.
func (l Line) ClockActs() (all []Act) {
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

// NeededNames returns the fields and variables that a line reads outside its conditions: for its
// assignee, dates and texts.
func (l Line) NeededNames() (names []string) {
	at := func(w Who) {
		if !IsBuiltInPlace(w.At) {
			names = append(names, w.At)
		}
	}
	switch {
	case l.Ask != nil:
		at(l.Ask.Who)
		names = append(names, l.Ask.Due, phrase.If(len(l.Ask.Who.Leaders) > 0, CaseFiler))
	case l.Each != nil:
		names = []string{l.Each.Of}
	case l.Every != nil:
		names = []string{l.Every.From}
	case l.Show != nil:
		names = VariablesIn(l.Show.Title + "\n" + l.Show.Text)
	case l.Copy != nil:
		at(l.Copy.Who)
		names = append(names, VariablesIn(l.Copy.Why)...)
	case l.Issue != nil:
		names = VariablesIn(l.Issue.Title)
	case l.Wait != nil:
		names = []string{l.Wait.Until}
	case l.Enter != nil:
		names = slices.Clone(l.Enter.Fields[:min(1, len(l.Enter.Fields))])
	case l.End != nil:
		names = VariablesIn(l.End.Text)
	case l.Open != nil:
		names = VariablesIn(strings.Join(l.Open.WrittenTexts(), "\n"))
	default:
		names = VariablesIn(l.Phase)
	}
	return slices.DeleteFunc(names, func(name string) bool { return name == "" })
}

// NamesRead returns all names whose values a line reads, without nested lines.
func (d *Definition) NamesRead(l Line) []string {
	return slices.Concat(l.NeededNames(), d.DocumentInputs(l), NamesIn(d.TestsOf(l)...))
}

// UsedNames returns the fields and variables that any line or clock reads; if forms can be corrected, also those
// watched for changes.
func (d *Definition) UsedNames() (names []string) {
	for _, clock := range d.Clocks {
		if clock.From != "" {
			names = append(names, clock.From)
		}
		if clock.Until != "" {
			names = append(names, clock.Until)
		}
	}
	for _, l := range d.Lines() {
		names = append(names, d.NamesRead(*l)...)
		if d.IsCorrectable() {
			names = slices.Concat(names, d.shapingFields(l.Name), d.fieldsPassedToChild(*l), d.approvedAmounts(*l))
			if l.Call != nil {
				names = append(names, l.Call.Fields...)
			}
		}
	}
	return names
}

// NamesWritten returns the names to which a line assigns values, without nested lines.
func (l Line) NamesWritten() (names []string) {
	if l.Ask != nil || l.Open != nil {
		names = []string{l.Name}
	}
	for _, f := range l.FigureFields() {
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

// Texts returns the texts of a line that may contain variables.
func (l Line) Texts() []string {
	switch {
	case l.Show != nil:
		return []string{l.Show.Title, l.Show.Text}
	case l.Copy != nil:
		return []string{l.Copy.Why}
	case l.Open != nil:
		return l.Open.WrittenTexts()
	case l.Issue != nil:
		return []string{l.Issue.Title}
	case l.End != nil:
		return []string{l.End.Text}
	}
	return []string{l.Phase}
}

// SubmitsForm reports whether a line is a stage whose answer includes the form.
func (d *Definition) SubmitsForm(l Line) bool {
	return l.Ask != nil &&
		(l.Ask.Corrects || len(l.Ask.Updates) > 0 ||
			slices.ContainsFunc(d.Form, func(f Field) bool { return f.At == l.Name }))
}

// IsAutomaticStep reports whether a line writes or sends something, acts on a clock, or begins a phase.
func (l Line) IsAutomaticStep() bool {
	return l.WritesOrSends() || l.Clock != nil || l.Phase != ""
}

// WritesOrSends reports whether a line issues a document, makes an entry in a register, sends a copy, or
// calls another system.
func (l Line) WritesOrSends() bool {
	return l.Issue != nil || l.Enter != nil || l.Copy != nil || l.Call != nil
}

// ShowsWithoutPeriod reports whether a line publishes a notice that the case does not wait for.
func (l Line) ShowsWithoutPeriod() bool { return l.Show != nil && l.Show.For == nil }
