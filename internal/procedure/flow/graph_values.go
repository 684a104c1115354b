package flow

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// This file decides whether a route through a flowchart is possible. It cannot use the checker's sample values, which
// need a valid definition and may take seconds, because a flowchart is drawn at once and for faulty drafts too. It only
// tries the values that the conditions on the route mention, and treats different fields as independent.

// claim says that a condition holds on a way through the graph, or that it does not.
type claim struct {
	tests []Test
	holds bool
}

// maxCombinations bounds the combinations of values that are tried for one condition. With more, the way
// counts as possible.
const maxCombinations = 1000

// names returns the names that a claim reads, sorted and each once.
func (k claim) names() []string {
	return slices.Compact(slices.Sorted(slices.Values(NamesIn(k.tests...))))
}

// testsOn returns the tests on a name in the claims of a passage.
func (p passage) testsOn(name string) []Test {
	all := FlattenTests(slices.Concat(slicex.Map(p.known, func(k claim) []Test { return k.tests })...))
	return slices.DeleteFunc(all, func(t Test) bool { return t.Of != name })
}

// simplifyTests replaces each test on a share, a date or several choices by one on a checkbox that is named after it.
func (c *graphBuilder) simplifyTests(tests []Test) []Test {
	return slicex.Map(tests, func(t Test) Test {
		not, or := t.Not, c.simplifyTests(t.Or)
		if t.Share != nil || t.Before != nil || t.After != nil ||
			cmp.Or(c.d.Field(t.Of), &Field{}).Type == procedure.FieldChoices {
			t.Not, t.Or = false, nil
			t = Test{Of: string(MustMarshal(t)), Is: []string{Yes}}
		}
		t.Not, t.Or = not, or
		return t
	})
}

// samplePassage returns values of the names in the latest claim of p that agree with all its claims on them.
// There are none if the passage contradicts itself.
func (c *graphBuilder) samplePassage(p passage) []Values {
	names := p.known[0].names()
	isOther := func(name string) bool { return !slices.Contains(names, name) }
	known := slices.DeleteFunc(slices.Clone(p.known), func(k claim) bool {
		return slices.ContainsFunc(k.names(), isOther)
	})

	all := []Values{{}}
	for _, name := range names {
		var longer []Values
		for _, v := range c.sampleName(p, name) {
			longer = append(longer, slicex.Map(all, func(old Values) Values { return append(slices.Clip(old), v) })...)
		}
		if all = longer; len(all) > maxCombinations {
			return []Values{{}}
		}
	}

	return slices.DeleteFunc(all, func(values Values) bool {
		return slices.ContainsFunc(known, func(k claim) bool { return values.Hold(k.tests) != k.holds })
	})
}

// sampleName returns sample values of the named field or stage that cover every outcome of the tests in p. The empty
// value is among them unless the field is certain to be filled in. For example, the stage that the case has just left
// has filled in its mandatory fields, unless one of the edge's answers needs no form.
func (c *graphBuilder) sampleName(p passage, name string) (all Values) {
	f, stage := cmp.Or(c.d.Field(name), &Field{Optional: true}), c.d.Stage(p.edge.From)
	all = slicex.Map(f.Choices, func(o Choice) Value { return Value{Name: name, Is: o.Title, Group: o.Group} })
	var named []string
	for _, t := range p.testsOn(name) {
		if n, ok := t.Threshold(); ok {
			named = slicex.AppendMissing(named, strconv.FormatInt(n-1, 10), strconv.FormatInt(n, 10))
		} else if !f.HasChoices() {
			named = slicex.AppendMissing(named, t.Is...)
		}
	}

	skipsForm := func(code procedure.Answer) bool { return stage.Answer(code) == nil || stage.Answer(code).SkipsForm }
	isAsked := (f.At == "" && c.d.Triage == "") ||
		(stage != nil && f.At == p.edge.From && !slices.ContainsFunc(p.edge.Answers, skipsForm))
	if !isAsked || !f.isMandatory() || len(f.When) > 0 {
		named = append(named, "")
	}

	return append(all, slicex.Map(named, func(is string) Value { return Value{Name: name, Is: is} })...)
}

// describeRange describes in Chinese the range to which p limits the number in its latest condition, such as 达到 500
// 元，不到 3,000 元. It returns "" if the values are not a single range. The field's title is omitted if it is the
// form's only money field.
func (c *graphBuilder) describeRange(p passage) string {
	names := p.known[0].names()
	if len(names) != 1 || c.d.Field(names[0]) == nil {
		return ""
	}

	f, samples := c.d.Field(names[0]), c.samplePassage(p)
	has := func(n int64) bool {
		return slices.ContainsFunc(samples, func(values Values) bool { return values.Get(f.Name).Number() == n })
	}

	bounds := map[int64]string{}
	for _, t := range p.testsOn(f.Name) {
		if n, ok := t.Threshold(); ok && has(n) != has(n-1) {
			t.Not = !has(n)
			bounds[n] = strings.NewReplacer(".00 ", " ", "（含）", "").Replace(describeThreshold(t, *f))
		}
	}

	at := slices.Sorted(maps.Keys(bounds))
	if len(at) == 0 || slices.ContainsFunc(at[1:], has) { // a second range begins
		return ""
	}
	isAnotherAmount := func(o Field) bool { return o.Type == procedure.FieldMoney && o.Name != f.Name }
	needsName := f.Type != procedure.FieldMoney || slices.ContainsFunc(c.d.Form, isAnotherAmount)
	return phrase.If(needsName, f.Title) + strings.Join(slicex.Map(at, func(n int64) string { return bounds[n] }), "，")
}
