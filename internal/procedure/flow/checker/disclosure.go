package checker

import (
	"maps"
	"slices"
	"strings"

	"gongzhi/internal/procedure/flow"
)

// warnOfDisclosures warns of each way in which a private field can be inferred.
func (c *checker) warnOfDisclosures() {
	for _, x := range c.d.Disclosures() {
		f := x.Field
		c.at = flow.Flaw{Field: f.Name, Message: "字段「" + f.Title + "」"}
		relation, readers := "的填写条件引用了", "可查看办件的人员均可查看"
		if f.Computed != nil {
			relation = "的计算引用了"
		}
		if len(f.Only) > 0 {
			readers = "但本字段的可见范围更大"
		}
		c.addWarning("private.derived",
			"本字段%s保密的%s，%s%s，他人可能据此推知保密内容。无需公开的，请设置相同的「查看范围」；确需公开的，请告知填写人",
			relation, flow.QuoteTitles(x.Private), readers, describeOutlets(c.d, f))
	}
	c.at = flow.Flaw{Message: "紧急事项和社区回避的条件"}
	for _, name := range flow.NamesIn(slices.Concat(c.d.Urgent, c.d.Discreet)...) {
		if f := c.d.Field(name); f != nil && len(f.Only) > 0 {
			c.addWarning("private.derived", "引用了保密字段「%s」，他人可从办件标题和流向推知其内容", f.Title)
		}
	}
}

// describeOutlets lists where a field's value appears outside the form, such as in notices and registers, as the
// continuation of a Chinese sentence. It returns "" for a private field.
func describeOutlets(d *flow.Definition, f flow.Field) (words string) {
	if len(f.Only) > 0 {
		return ""
	}

	add := func(uses bool, outlet string) {
		if uses && !strings.Contains(words, outlet) {
			words += "，" + outlet
		}
	}

	add(slices.Contains(flow.VariablesIn(d.Title), f.Name), "将写入办件标题")
	add(d.PublishesField(f.Name), "将予以公示")
	add(slices.Contains(flow.NamesIn(d.AllTests()...), f.Name), "将决定办件流向")

	for _, l := range d.Lines() {
		switch {
		case l.Enter != nil:
			add(slices.Contains(l.Enter.Fields, f.Name), "将记入台账「"+l.Enter.Register+"」")
		case l.Call != nil:
			add(slices.Contains(l.Call.SentFields(), f.Name), "将发送至「"+l.Call.Connection+"」")
		case l.Open != nil:
			add(slices.Contains(slices.AppendSeq(l.NeededNames(), maps.Values(l.Open.Take)), f.Name), "将带入子办件")
		}
	}

	return words
}
