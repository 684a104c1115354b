package flow

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/procedure/flow/solver"
	"gongzhi/internal/slicex"
)

// This file evaluates the computed fields of a form, such as totals and ages, while the submitted form is validated.

// computedState holds what the validation of a form has found about computed fields and identity numbers.
type computedState struct {
	Derived map[string]any // the computed values by field; a nil value empties the field
	unknown []string       // computed fields that have an invalid source
	persons []claims.PersonSeen
	cases   map[string][]claims.PersonCase // keyed by identity number
}

// computedValue is a computed value, or the reason why there is none.
type computedValue struct {
	n       int64 // the value, or the constant missing
	rounded bool
	why     string // why the value is missing although its sources are filled in
}

// ComputeField adds the value of a computed field to r.values and r.derived, with a finding if it cannot be computed or
// is out of bounds. A stage that changes none of the field's sources keeps the stored value.
func (r *FormReader) ComputeField(ctx context.Context, f Field, form map[string]json.RawMessage) (err error) {
	d, o := r.Definition, computedValue{n: NoNumber}
	anew := d.IsComputedAt(f, r.who.Stage)
	wrong := func(name string) bool {
		return slices.Contains(r.unknown, name) || slices.ContainsFunc(r.Findings, func(found procedure.Finding) bool {
			return found.Level == procedure.Block && (found.Field == name || strings.HasPrefix(found.Field, name+"."))
		})
	}

	stored, _ := f.parseValue(form[f.Name])
	switch {
	case d.isAskedLater(f, r.who.Stage) || !r.Values.Hold(f.When):
	case !anew:
		o.n = stored.Number()
	case slices.ContainsFunc(f.Sources(), wrong):
		r.unknown = append(r.unknown, f.Name)
	default:
		if o, err = r.evaluate(ctx, f, form); err != nil {
			return err
		}
	}

	r.Derived[f.Name] = nil
	if o.n == NoNumber {
		if o.why != "" && !f.Optional {
			r.addError("form.computed", f, "无法计算「%s」：%s", f.Title, o.why)
		}
		return nil
	}

	v := f.ValueOfNumber(o.n)
	r.Values, r.Derived[f.Name] = append(r.Values, v), o.n
	if f.Type == procedure.FieldDate {
		r.Derived[f.Name] = v.Is
	}
	if anew {
		r.checkComputedValue(f, o)
	}

	return nil
}

// checkComputedValue adds a finding that shows the value o, and blocks a value out of bounds. It skips a
// resident's count of cases.
func (r *FormReader) checkComputedValue(f Field, o computedValue) {
	shown := f.FormatValue(o.n)
	if f.ForStaff() && r.who.Actor.Role == procedure.Resident { // the checker allows it no bounds
		return
	}
	if o.n >= overflow {
		r.addError("computed.range", f, "「%s」不得超过 %s，按所填内容计算已超出", f.Title, f.FormatValue(f.Limit()))
		return
	}

	found := procedure.Finding{
		Level:   procedure.Fine,
		Code:    "computed",
		Field:   f.Name,
		Value:   shown,
		Message: fmt.Sprintf("「%s」为 %s%s", f.Title, shown, phrase.If(o.rounded, "（尾数已舍去）")),
	}

	if f.ForStaff() && o.n > 0 {
		found.Level = procedure.Warn
	}

	r.Findings = append(r.Findings, found)
	least, most := f.ValueRange()
	switch bound := r.Values.Get(f.Within).Number(); {
	case f.Type == procedure.FieldDate:
	case o.n < least:
		r.addError("computed.range", f, "「%s」须达到 %s，按所填内容计算为 %s", f.Title, f.FormatValue(least), shown)
	case o.n > most && f.ForStaff():
		r.addError("computed.range", f, "同一人已办理或正在办理，不得重复申请：「%s」为 %s", f.Title, shown)
	case o.n > most && f.Op() == OpAge && r.Definition.IsUpdatedAt(f.Name, r.Definition.Stage(r.who.Stage)):
		// The person has grown past the age limit since the filing. This only warns, because nobody
		// can enter another age.
		r.Findings = append(r.Findings, procedure.Finding{
			Level: procedure.Warn,
			Code:  "computed.outgrown",
			Field: f.Name,
			Message: fmt.Sprintf("「%s」当前为 %s，已超过申请时的上限 %s，请核对是否仍符合条件",
				f.Title, shown, f.FormatValue(most)),
		})
	case o.n > most:
		r.addError("computed.range", f, "「%s」不得超过 %s，按所填内容计算为 %s", f.Title, f.FormatValue(most), shown)
	case bound != NoNumber && o.n > bound:
		r.addError("computed.range", f, "「%s」不得多于%s，按所填内容计算为 %s",
			f.Title, r.Definition.DisplayName(f.Within), shown)
	}
}

// FormatValue formats a value for display, with the unit of an age or of a count of cases.
func (f Field) FormatValue(n int64) string {
	if f.Type == procedure.FieldDate {
		return solver.DayOf(n).Long()
	}
	return f.FormatNumber(n) +
		phrase.If(f.Unit == "", map[Op]string{OpAge: " 周岁", OpDays: " 天", OpCases: " 件"}[f.Op()])
}

// evaluate computes f from the values read so far, or gives the constant missing. A count of cases loads
// the person's cases.
func (r *FormReader) evaluate(ctx context.Context, f Field, form map[string]json.RawMessage) (computedValue, error) {
	d, c := r.Definition, f.Computed
	if c.Op != OpCases && c.Op != OpAge {
		return d.calculate(f, r.Values), nil
	}

	source := r.Values.Get(c.Of[0])
	switch {
	case source.Is == "":
		return computedValue{n: NoNumber}, nil
	case c.Op == OpCases:
		return r.countCases(ctx, f, form[f.Name])
	}

	born, card := source.Born()
	if !card {
		born = solver.DayOf(source.Number())
	}
	on := solver.DayOf(r.Values.Get(FiledOn).Number())
	if d.IsUpdatedAt(f.Name, d.Stage(r.who.Stage)) {
		on = r.today
	}
	if n := AgeOn(born, on); n >= 0 {
		return computedValue{n: n}, nil
	}
	return computedValue{n: NoNumber, why: d.DisplayName(c.Of[0]) + "晚于发起当天"}, nil
}

// calculate is evaluate for a field that depends on the values alone: any but an age and a count of cases.
func (d *Definition) calculate(f Field, values Values) computedValue {
	c := f.Computed
	of := slicex.Map(c.Of, func(name string) int64 { return values.Get(name).Number() })
	switch {
	case c.Op == OpBands:
		if i := c.MatchingBand(values); i >= 0 {
			return computedValue{n: c.Bands[i].Value}
		}
		return computedValue{n: NoNumber, why: "不符合任何分档条件"}
	case c.Op == OpCount:
		return computedValue{n: int64(len(values.Get(c.Of[0]).Rows) + len(values.Get(c.Of[0]).Chosen))}
	case c.Column != "":
		return computedValue{n: values.Get(c.Of[0]).Sum(c.Column)}
	case c.Op == OpSum:
		of = slices.DeleteFunc(of, func(n int64) bool { return n == NoNumber })
	case values.Get(c.Of[0]).Is == "":
		return computedValue{n: NoNumber}
	case c.Op == OpAfter:
		return computedValue{n: solver.DayNumber(c.Period.ToGap().AddTo(solver.DayOf(of[0])))}
	case of[1] == NoNumber:
		return computedValue{n: NoNumber}
	case c.Op == OpDays && of[1] < of[0]:
		return computedValue{n: NoNumber, why: d.DisplayName(c.Of[1]) + "早于" + d.DisplayName(c.Of[0])}
	case c.Op == OpDays:
		return computedValue{n: CountDays(of[0], of[1])}
	case c.Op == OpQuotient && of[1] == 0:
		return computedValue{n: NoNumber, why: d.DisplayName(c.Of[1]) + "为 0"}
	}

	n, exact := d.ArithmeticFunc(f)(of)
	return computedValue{n: c.CapResult(n), rounded: !exact && c.CapResult(n) == n}
}

var errNoPersons = errors.New("the intake cannot look up the cases of a person")

// loadCasesOf returns this procedure's cases of the person with this identity number, cached for this validation. It
// records the number in r.persons, so that the store can detect a concurrent filing for the same person.
func (r *FormReader) loadCasesOf(ctx context.Context, number string) ([]claims.PersonCase, error) {
	if found, known := r.cases[number]; known {
		return found, nil
	}
	persons, ok := r.Reads.(claims.Persons)
	if !ok {
		return nil, errNoPersons
	}
	found, seen, err := persons.CasesOfPerson(ctx, r.Procedure.Kind, number)
	r.cases[number] = found
	r.persons = append(r.persons, claims.PersonSeen{Kind: r.Procedure.Kind, Number: number, Seen: seen})
	return found, err
}

// listNumbers returns, sorted, the identity number in a field and those in the tables that list its holder,
// such as his household.
func (p *Published) listNumbers(field string, values Values) []string {
	numbers := []string{values.Get(field).Is}
	for _, table := range p.Definition.Form {
		for _, column := range table.Columns {
			if table.Lists == field && column.Type == procedure.FieldID {
				numbers = append(numbers, slicex.Map(values.Get(table.Name).Rows, func(row Values) string {
					return row.Get(column.Name).Is
				})...)
			}
		}
	}
	slices.Sort(numbers)
	return slices.DeleteFunc(slices.Compact(numbers), func(number string) bool { return number == "" })
}

// caseLookup returns the cases of the person with an identity number.
type caseLookup func(ctx context.Context, number string) ([]claims.PersonCase, error)

// loadCasesOfAll returns the cases of several people, each case once.
func loadCasesOfAll(ctx context.Context, numbers []string, load caseLookup) (all []claims.PersonCase, err error) {
	for _, number := range numbers {
		found, err := load(ctx, number)
		if err != nil {
			return nil, err
		}
		all = appendNewCases(all, found)
	}
	return all, nil
}

func appendNewCases(all, more []claims.PersonCase) []claims.PersonCase {
	for _, c := range more {
		if !slices.ContainsFunc(all, func(o claims.PersonCase) bool { return o.Number == c.Number }) {
			all = append(all, c)
		}
	}
	return all
}

// collectPersons loads the cases of each identity number that the stage writes, and returns all numbers looked up so
// far. The store indexes every number, because a later version of the definition may count cases by it. An intake
// without such lookups loads none.
func (r *FormReader) collectPersons(ctx context.Context) ([]claims.PersonSeen, error) {
	s := r.Definition.Stage(r.who.Stage)
	for _, f := range r.Definition.Form {
		if f.Type != procedure.FieldID || (f.At != r.who.Stage && (f.At != "" || !s.Corrects) && !s.Rewrites(f.Name)) {
			continue
		}
		_, err := loadCasesOfAll(ctx, r.listNumbers(f.Name, r.Values), r.loadCasesOf)
		if err != nil && !errors.Is(err, errNoPersons) {
			return nil, err
		}
	}
	return r.persons, nil
}

// countCases counts the same person's other cases for the field f. stored is f's previous value. If a revision keeps
// the person and the choices, the result is at most stored, because the cases that were filed later have already
// counted this one. An entry that a correction checks again then keeps stored, as its form does.
func (r *FormReader) countCases(ctx context.Context, f Field, stored json.RawMessage) (computedValue, error) {
	all, err := loadCasesOfAll(ctx, r.listNumbers(f.Computed.Of[0], r.Values), r.loadCasesOf)
	if err != nil {
		return computedValue{}, err
	}

	own := slicex.Locate(all, func(c claims.PersonCase) bool {
		_, isCorrected := procedure.PastOf(ctx, c.Number) // the Filer of a filing names no case
		return isCorrected || c.Number == r.who.Case
	})

	n := int64(len(r.selectCountedCases(f, r.Values, cmp.Or(own, &claims.PersonCase{}).Number, all)))
	was, _ := f.parseValue(stored)
	switch {
	case own == nil || was.Is == "" || !r.hasSamePersonAndChoices(f, r.Values, own.Forms[0], true):
	case procedure.IsPast(ctx):
		n = was.Number()
	default:
		n = min(n, was.Number())
	}

	return computedValue{n: n}, nil
}

// selectCountedCases returns those of a person's cases that the field f counts: filed within its period, with the same
// choices, and not the case with the number own.
func (p *Published) selectCountedCases(
	f Field, values Values, own string, all []claims.PersonCase,
) []claims.PersonCase {
	filed, c := solver.DayOf(values.Get(FiledOn).Number()), f.Computed
	return slices.DeleteFunc(slices.Clone(all), func(other claims.PersonCase) bool {
		day := calendar.DateOf(other.Filed)
		apart := (c.SameYear && day.Year != filed.Year) ||
			(c.Period != nil &&
				!(filed.Before(c.Period.ToGap().AddTo(day)) && day.Before(c.Period.ToGap().AddTo(filed))))
		return other.Number == own || apart ||
			!slices.ContainsFunc(other.Forms, func(form json.RawMessage) bool {
				return p.hasSamePersonAndChoices(f, values, form, false)
			})
	})
}

// hasSamePersonAndChoices reports whether the stored form raw equals values in the fields by which f counts cases.
// Unless exactly is set, a value that one side lacks counts as equal (an earlier version may not have asked), as does a
// choice no longer offered, and two households need only have a member in common.
func (p *Published) hasSamePersonAndChoices(f Field, values Values, raw json.RawMessage, exactly bool) bool {
	stored := p.Definition.parseStoredForm(raw)
	own, others := p.listNumbers(f.Computed.Of[0], values), p.listNumbers(f.Computed.Of[0], stored)
	overlap := len(own) == 0 || len(others) == 0 ||
		slices.ContainsFunc(own, func(number string) bool { return slices.Contains(others, number) })
	if !overlap || (exactly && !slices.Equal(own, others)) {
		return false
	}
	return !slices.ContainsFunc(f.Computed.Of[1:], func(name string) bool {
		ours, theirs := values.Get(name).Is, stored.Get(name).Is
		open := ours == "" || theirs == "" || p.Definition.Field(name).findChoice(theirs) == nil
		return theirs != ours && (exactly || !open)
	})
}

// parseStoredForm returns the values of a form, which was valid when it was stored.
func (d *Definition) parseStoredForm(raw json.RawMessage) (values Values) {
	var form map[string]json.RawMessage
	_ = json.Unmarshal(raw, &form)
	for _, f := range d.Form {
		v, _ := f.parseValue(form[f.Name])
		v.Name = f.Name
		values = append(values, v)
	}
	return values
}

// countsCases reports whether some field counts the cases of the same person.
func (d *Definition) countsCases() bool { return slices.ContainsFunc(d.Form, Field.ForStaff) }

// CountedCases returns the same person's other cases that the computed fields of a stored form would count today.
// number, raw and filed are the case's number, form and time of filing.
func (p *Published) CountedCases(
	ctx context.Context, persons claims.Persons, number string, raw []byte, filed time.Time,
) (all []claims.PersonCase, err error) {
	d := p.Definition
	values := append(d.parseStoredForm(raw), Value{Name: FiledOn, Is: calendar.DateOf(filed).String()})
	load := func(ctx context.Context, card string) ([]claims.PersonCase, error) {
		found, _, err := persons.CasesOfPerson(ctx, p.Procedure.Kind, card)
		return found, err
	}

	for _, f := range d.Form {
		if !f.ForStaff() {
			continue
		}
		found, err := loadCasesOfAll(ctx, p.listNumbers(f.Computed.Of[0], values), load)
		if err != nil {
			return nil, err
		}
		all = appendNewCases(all, p.selectCountedCases(f, values, number, found))
	}

	return all, nil
}
