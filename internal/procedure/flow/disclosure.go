package flow

import (
	"maps"
	"slices"
	"strings"
)

// A field that is computed from a private field, or otherwise depends on it, can leak what the private field holds.
// This file finds such fields, so that the author of the definition can be warned.

// Disclosure is a field whose value reveals something about private fields to people who may not read those.
type Disclosure struct {
	Field   Field
	Private []Field // the fields from which it is computed, or on which it depends
}

// Disclosures returns the fields that depend on private ones and have more readers than these. Notices,
// conditions and the names of register rows cannot use a private field directly, so whatever they reveal passes
// through one of these fields.
func (d *Definition) Disclosures() (all []Disclosure) {
	for _, f := range d.Form {
		if private := d.privateInputs(f); len(private) > 0 {
			all = append(all, Disclosure{f, private})
		}
	}
	return all
}

// privateInputs returns the private fields that decide f's value, f's limit or whether f is asked, and that some reader
// of f may not read.
func (d *Definition) privateInputs(f Field) (private []Field) {
	inputs := slices.Concat(d.valueInputs(f), namesIn(f.When...), []string{f.Within})
	for _, input := range d.Form {
		narrower := len(f.Only) == 0 ||
			slices.ContainsFunc(f.Only, func(stage string) bool { return !slices.Contains(input.Only, stage) })
		if len(input.Only) > 0 && narrower && slices.Contains(inputs, input.Name) {
			private = append(private, input)
		}
	}
	return private
}

// valueInputs names the fields from which f is computed, directly or indirectly. It includes a private source but not
// that source's own sources, which are reported separately. A count of cases has no inputs, because it does not reveal
// the values by which it counts.
func (d *Definition) valueInputs(f Field) (names []string) {
	direct := func(f Field) []string {
		if f.op() == OpCases {
			return nil
		}
		return f.sources()
	}
	names = direct(f)
	for _, source := range slices.Backward(d.Form) {
		if len(source.Only) == 0 && slices.Contains(names, source.Name) {
			names = slices.Concat(names, direct(source))
		}
	}
	return names
}

// QuoteTitles returns the titles of fields, each once and in brackets.
func QuoteTitles(fields []Field) (titles string) {
	for _, f := range fields {
		if quoted := "「" + f.Title + "」"; !strings.Contains(titles, quoted) {
			titles += quoted
		}
	}
	return titles
}

// warnOfDisclosures warns of each way in which a private field can be inferred.
func (c *checker) warnOfDisclosures() {
	for _, x := range c.d.Disclosures() {
		f := x.Field
		c.at = Flaw{Field: f.Name, Message: "字段「" + f.Title + "」"}
		relation, readers := "的填写条件引用了", "可查看办件的人员均可查看"
		if f.Computed != nil {
			relation = "的计算引用了"
		}
		if len(f.Only) > 0 {
			readers = "但本字段的可见范围更大"
		}
		c.addWarning("private.derived",
			"本字段%s保密的%s，%s%s，他人可能据此推知保密内容。无需公开的，请设置相同的「查看范围」；确需公开的，请告知填写人",
			relation, QuoteTitles(x.Private), readers, c.d.describeOutlets(f))
	}
	c.at = Flaw{Message: "紧急事项和社区回避的条件"}
	for _, name := range namesIn(slices.Concat(c.d.Urgent, c.d.Discreet)...) {
		if f := c.d.Field(name); f != nil && len(f.Only) > 0 {
			c.addWarning("private.derived", "引用了保密字段「%s」，他人可从办件标题和流向推知其内容", f.Title)
		}
	}
}

// describeOutlets lists where a field's value appears outside the form, such as in notices and registers, as the
// continuation of a Chinese sentence. It returns "" for a private field.
func (d *Definition) describeOutlets(f Field) (words string) {
	if len(f.Only) > 0 {
		return ""
	}

	add := func(uses bool, outlet string) {
		if uses && !strings.Contains(words, outlet) {
			words += "，" + outlet
		}
	}

	add(slices.Contains(variablesIn(d.Title), f.Name), "将写入办件标题")
	add(d.PublishesField(f.Name), "将予以公示")
	add(slices.Contains(namesIn(d.allTests()...), f.Name), "将决定办件流向")

	for _, l := range d.Lines() {
		switch {
		case l.Enter != nil:
			add(slices.Contains(l.Enter.Fields, f.Name), "将记入台账「"+l.Enter.Register+"」")
		case l.Call != nil:
			add(slices.Contains(l.Call.sentFields(), f.Name), "将发送至「"+l.Call.Connection+"」")
		case l.Open != nil:
			add(slices.Contains(slices.AppendSeq(l.neededNames(), maps.Values(l.Open.Take)), f.Name), "将带入子办件")
		}
	}

	return words
}
