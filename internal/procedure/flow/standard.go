package flow

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// The "standard" of a welfare benefit is the set of rates in its formula: its bands with their amounts, and a cap.
// Moving a running case to a new version of its definition can apply new rates to it. Only the values computed from
// those rates change. An age, for example, stays what it was at the last check.

// IsConstant reports whether f is computed, and has the same value in every case.
func (f Field) IsConstant() bool {
	return f.Op() == OpBands && len(f.Computed.Bands) == 1 && len(f.Computed.Bands[0].When) == 0
}

// withoutFigures returns the formula without its amounts and its cap.
func (c Computed) withoutFigures() Computed {
	c.AtMost = 0
	c.Bands = slicex.Map(c.Bands, func(b Band) Band { return Band{When: b.When} })
	return c
}

// hasOtherBands reports whether f and old both have bands, which differ in their number or their conditions.
func (f Field) hasOtherBands(old Field) bool {
	return f.Op() == OpBands && old.Op() == OpBands &&
		!EqualJSON(old.Computed.withoutFigures(), f.Computed.withoutFigures())
}

// hasNewFigures reports whether f has another standard than in the version from. It may have other figures, or other
// bands that the cases of from can be put into, or be a constant that used to be typed into each case.
func (s *NewStandard) hasNewFigures(f Field, from *Definition) bool {
	old := from.Field(f.Name)
	switch {
	case old == nil || f.Computed == nil:
		return false
	case old.Computed == nil:
		return f.IsConstant()
	case f.hasOtherBands(*old):
		return s.next.Definition.findUnusableSource(f, from) == ""
	}
	return !EqualJSON(old.Computed, f.Computed) && EqualJSON(old.Computed.withoutFigures(), f.Computed.withoutFigures())
}

// findUnusableSource returns a value that the bands of f read, and by which the cases of the version from cannot be
// put into them, or "". Those cases must have been asked for it in the same way. It must not be private, since a dry
// run with chosen bands would reveal it.
func (d *Definition) findUnusableSource(f Field, from *Definition) string {
	own := slices.IndexFunc(from.Form, func(old Field) bool { return old.Name == f.Name })
	for _, name := range f.Sources() {
		source := d.Field(name)
		isSame := func(old Field) bool {
			return old.Name == name && old.At == source.At && old.Optional == source.Optional &&
				EqualJSON(old.When, source.When)
		}
		if source == nil || len(source.Only) > 0 || !slices.ContainsFunc(from.Form[:own], isSame) {
			return name
		}
	}
	return ""
}

// NewStandard is the difference between the standards of two versions.
type NewStandard struct {
	old, next *Published
	figures   []string // the fields that have new figures
}

// StandardSince returns what this version changes in the standard of the version old, or nil. No event may quote a
// private amount, so there is none if one would change.
func (p *Published) StandardSince(old *Published) *NewStandard {
	d := p.Definition
	s := &NewStandard{old: old, next: p}
	s.figures = slicex.FilterMap(d.Form, func(f Field) (string, bool) {
		return f.Name, s.hasNewFigures(f, old.Definition)
	})
	benefits := s.benefits()
	isPrivate := func(f Field) bool { return len(f.Only) > 0 }
	isInLane := func(f Field) bool { return s.affects(f) && d.InLane(f.At) }
	if len(benefits) == 0 || slices.ContainsFunc(benefits, isPrivate) || slices.ContainsFunc(d.Form, isInLane) {
		return nil
	}
	return s
}

// affects reports whether f has new figures, or is computed from a field that has.
func (s *NewStandard) affects(f Field) bool {
	return slices.ContainsFunc(s.next.Definition.WithSources([]string{f.Name}), func(name string) bool {
		return slices.Contains(s.figures, name)
	})
}

// benefits returns the affected amounts from which nothing else is computed.
func (s *NewStandard) benefits() []Field {
	d := s.next.Definition
	return slicex.Filter(d.Form, func(f Field) bool { return s.affects(f) && d.IsFinalAmount(f) })
}

// Rebased returns the old version of the definition with the figures of the new one. Refit compares the new version
// with this one when it checks a form that Apply has returned.
func (s *NewStandard) Rebased() *Published {
	d := *s.old.Definition
	d.Form = slices.Clone(d.Form)
	for i, f := range d.Form {
		if slices.Contains(s.figures, f.Name) {
			d.Form[i].Computed = s.next.Definition.Field(f.Name).Computed
		}
	}
	return &Published{Definition: &d, Procedure: s.old.Procedure}
}

// Replaced returns the old formulas of the fields that have new figures.
func (s *NewStandard) Replaced() map[string]json.RawMessage {
	all := map[string]json.RawMessage{}
	for _, name := range s.figures {
		all[name] = MustMarshal(s.old.Definition.Field(name).Computed)
	}
	return all
}

// formulas are the fields of a form, as procedure.Formulas.
type formulas []Field

// Recompute keeps an age and a count of cases, which depend on the day of their entry.
func (fields formulas) Recompute(raw json.RawMessage, amount string, undone []procedure.Standard) json.RawMessage {
	d := &Definition{Form: slices.Clone(fields)}
	for _, standard := range slices.Backward(undone) {
		for name, formula := range standard.Replaced {
			if i := slices.IndexFunc(d.Form, func(f Field) bool { return f.Name == name }); i >= 0 {
				d.Form[i].Computed = nil
				_ = json.Unmarshal(formula, &d.Form[i].Computed) // Replaced has written it
			}
		}
	}

	var form map[string]json.RawMessage
	_ = json.Unmarshal(raw, &form) // it is a stored form
	values, needed := d.parseStoredForm(raw), d.WithSources([]string{amount})
	for _, f := range d.Form {
		isKept := f.Computed == nil || f.Op() == OpAge || f.Op() == OpCases || values.Is(f.Name) == ""
		if isKept || !slices.Contains(needed, f.Name) {
			continue
		}
		if n := d.calculate(f, values).n; n != NoNumber {
			value := f.ValueOfNumber(n)
			values, form[f.Name] = values.With(value), MustMarshal(n)
			if f.Type == procedure.FieldDate {
				form[f.Name] = MustMarshal(value.Is)
			}
		}
	}
	return MustMarshal(form)
}

// IsOnlyChange reports whether the versions differ in nothing else, apart from their format and the help of fields.
func (s *NewStandard) IsOnlyChange() bool {
	essence := func(d Definition) Definition {
		d.Format = 0
		d.Form = slicex.Map(d.Form, func(f Field) Field {
			f.Help = ""
			return f
		})
		return d
	}
	old, next := s.Rebased().Definition.WithLettersDeclared(), s.next.Definition.WithLettersDeclared()
	return EqualJSON(essence(*old), essence(*next))
}

// Describe returns a sentence for each figure that changes, and for each field that gets other bands.
func (s *NewStandard) Describe() (all []string) {
	d := s.next.Definition
	for _, name := range s.figures {
		f, before := d.Field(name), s.old.Definition.Field(name)
		old := before.Computed
		if old == nil {
			all = append(all, "「"+f.Title+"」统一为 "+f.FormatNumber(f.Computed.Bands[0].Value))
			continue
		}
		if f.hasOtherBands(*before) {
			all = append(all, "「"+f.Title+"」的分档调整为："+d.describeComputed(*f))
			continue
		}

		for i, band := range f.Computed.Bands {
			if was := old.Bands[i].Value; was != band.Value {
				all = append(all, "「"+f.Title+"」由 "+f.FormatNumber(was)+"调整为 "+f.FormatNumber(band.Value))
			}
		}
		if limit := f.Computed.AtMost; limit != old.AtMost {
			all = append(all,
				"「"+f.Title+"」"+cmp.Or(phrase.If(limit == 0, "不再封顶"), "改为最多 "+f.FormatNumber(limit)))
		}
	}
	return all
}

// Rerated is a stored form under a new standard.
type Rerated struct {
	Form     json.RawMessage
	Benefits []procedure.AmountChange // those that the form has, also if they stay the same
	Approval string                   // the stage that approves them; empty: there is none

	changed []string // all fields that have another value
	was, is Values   // the values under the old and the new standard
}

// IsAffected reports whether the form has a benefit or another value that the standard decides.
func (r Rerated) IsAffected() bool { return len(r.Benefits)+len(r.changed) > 0 }

// Changes returns the benefits that have another value.
func (r Rerated) Changes() []procedure.AmountChange {
	return slicex.Filter(r.Benefits, func(c procedure.AmountChange) bool { return c.Was != c.Is })
}

// Apply computes anew the affected values that a stored form has. who is the case's applicant.
func (s *NewStandard) Apply(
	ctx context.Context, reads Reads, raw []byte, who procedure.Filer, now time.Time,
) (out Rerated, _ error) {
	var form map[string]json.RawMessage
	if err := json.Unmarshal(raw, &form); err != nil {
		return out, err
	}

	was, err := s.next.readAllFields(ctx, reads, form, who, now)
	if err != nil {
		return out, err
	}

	r := &FormReader{FormIntake: FormIntake{reads, s.next}, who: who, Values: was}
	for _, f := range r.Definition.Form {
		if !s.affects(f) || was.Get(f.Name).Is == "" {
			continue
		}
		value, err := r.evaluate(ctx, f, form)
		if err != nil {
			return out, err
		}
		if value.n == NoNumber || value.n < f.Least || value.n > f.Limit() {
			return out, procedure.Conflictf("standard.range", "按新标准，本办件的「%s」无法计算或超出取值范围",
				f.Title)
		}
		if value.n != was.Get(f.Name).Number() {
			out.changed = append(out.changed, f.Name)
			r.Values = r.Values.With(f.ValueOfNumber(value.n))
			form[f.Name] = MustMarshal(value.n)
		}
	}

	out.Benefits = slicex.FilterMap(s.benefits(), func(f Field) (procedure.AmountChange, bool) {
		change := procedure.AmountChange{
			Field: f.Name,
			Title: f.Title,
			Was:   was.Get(f.Name).Number(),
			Is:    r.Values.Get(f.Name).Number(),
		}
		return change, change.Was != NoNumber
	})

	out.was, out.is = was, r.Values
	out.Form = MustMarshal(form)
	out.Approval = r.Definition.findLastApproval(r.Values)
	return out, nil
}

// UsualApproval returns the stage that approves the benefit of a case whose values are not known.
func (d *Definition) UsualApproval() string { return d.findLastApproval(nil) }

// findLastApproval returns the last stage that consents to a case with these values before it is paid, executed or
// ended. A stage that can only consent counts only if there is no earlier one.
func (d *Definition) findLastApproval(values Values) (stage string) {
	for _, l := range d.Lines() {
		if !values.Hold(l.When) {
			continue
		}
		followsApproval := l.Phase != "" || l.Every != nil || l.End != nil || l.Ask.RecordsPayment()
		if followsApproval && stage != "" {
			break
		}
		if l.Ask == nil || !AsksConsent(l) {
			continue
		}
		if stage == "" || len(l.Ask.Answers) > 1 {
			stage = l.Name
		}
	}
	return stage
}
