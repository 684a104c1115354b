package revision

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file validates a revision of the district's list of community tasks. Each item has keywords, by which
// descriptions of work are matched to it.

// Parse decodes a form strictly.
func Parse(raw []byte) (Form, error) { return procedure.Decode[Form](raw) }

const (
	maxChanges = 100
	maxWords   = 20
)

// isInvalidKeyword reports whether w is blank, contains a line break or is longer than 40 characters.
func isInvalidKeyword(w string) bool {
	return strings.TrimSpace(w) == "" || strings.ContainsAny(w, "\r\n") || utf8.RuneCountInString(w) > 40
}

// DefaultKeywords returns the keywords that c's item has on list. If it is new, retitled or has none, they are
// derived from its title.
func DefaultKeywords(c procedure.ListChange, list []procedure.ListItem) []string {
	i := slices.IndexFunc(list, func(o procedure.ListItem) bool { return o.No == c.Item.No })
	if c.Op != "add" && i >= 0 && list[i].Title == c.Item.Title && len(list[i].Keywords) > 0 {
		return list[i].Keywords
	}
	return rules.Keywords(c.Item.Title)
}

// withNumbers returns a copy of f in which each change or removal without a number has that of the item with its title.
// The kind decides between items of the same title.
func (f Form) withNumbers(list []procedure.ListItem) Form {
	f.Changes = slices.Clone(f.Changes)
	for i, c := range f.Changes {
		if c.Op == "add" || c.Item.No != "" {
			continue
		}

		named := slicex.Filter(list, func(o procedure.ListItem) bool { return hasSameTitle(o, c.Item) })
		if len(named) > 1 {
			named = slicex.Filter(named, func(o procedure.ListItem) bool { return o.Kind == c.Item.Kind })
		}
		if len(named) == 1 {
			f.Changes[i].Item.No = named[0].No
		}
	}
	return f
}

// hasSameTitle reports whether two items have the same title, apart from spaces.
func hasSameTitle(a, b procedure.ListItem) bool {
	return strings.Join(strings.Fields(a.Title), "") == strings.Join(strings.Fields(b.Title), "")
}

// WithKeywords returns a copy of f in which each added or changed item without keywords has its DefaultKeywords.
func (f Form) WithKeywords(list []procedure.ListItem) Form {
	f.Changes = slices.Clone(f.Changes)
	for i, c := range f.Changes {
		if c.Op != "remove" && len(c.Item.Keywords) == 0 {
			f.Changes[i].Item.Keywords = DefaultKeywords(c, list)
		}
	}
	return f
}

// Check validates a revision against the current list.
func Check(f Form, list []procedure.ListItem) []procedure.Finding {
	var out procedure.Findings
	if strings.TrimSpace(f.Title) == "" || strings.ContainsAny(f.Title, "\r\n") ||
		utf8.RuneCountInString(f.Title) > 80 {
		out.Block("form.required", "title", "请填写标题，不得换行，最多 80 字")
	}

	out.RequireText("why", "调整理由", f.Why, 1000)
	if n := len(f.Changes); n == 0 || n > maxChanges {
		out.Block("revision.changes", "changes", "请列出 1 至 %d 项调整", maxChanges)
	}

	touched := map[string]bool{}
	for i, c := range f.withNumbers(list).Changes {
		field := fmt.Sprintf("changes.%d", i)
		place := slices.IndexFunc(list, func(o procedure.ListItem) bool { return o.No == c.Item.No })
		switch {
		case c.Op != "add" && c.Op != "change" && c.Op != "remove":
			out.Block("revision.op", field+".op", "调整方式须为增加、修改或删除")
		case c.Op == "add" && c.Item.No != "":
			out.Block("revision.number", field+".item.no", "增加的事项无需填写序号，由系统编号")
		case c.Op != "add" && c.Item.No == "":
			out.Block("revision.unknown", field+".item.no", "现行清单中无法确定%s。请填写与清单一致的事项名称；名称有改动或有同名事项的，请填写序号",
				c.Item.Citation())
		case c.Op != "add" && place < 0:
			out.Block("revision.unknown", field+".item.no", "现行清单中未找到该序号的事项。未改名称的，无需填写序号")
		case c.Op != "add" && touched[c.Item.No]:
			out.Block("revision.twice", field+".item.no", "%s重复调整", list[place].Citation())
		case c.Op == "remove" && list[place].Case != "":
			out.Warn("revision.ends_work", field+".item.no", "「%s」是经准入的事项。新版清单公布后，该事项停止执行，办件 %s 随之结束",
				list[place].Title, list[place].Case)
		case c.Op == "remove" && !hasSameTitle(list[place], c.Item):
			out.Warn("revision.other_item", field+".item.no", "按所填序号，将删除%s，与所填名称不同，请核对", list[place].Citation())
		case c.Op == "change" && list[place].Citation() != c.Item.Citation():
			out.Warn("revision.other_item", field+".item.no", "%s将改为%s，请核对", list[place].Citation(), c.Item.Citation())
		}

		touched[c.Item.No] = true
		out.RequireText(field+".item.title", "事项名称", c.Item.Title, 80)
		if !slices.Contains([]string{"duty", "assist", "negative"}, c.Item.Kind) {
			out.Block("revision.kind", field+".item.kind", "类别须为职责、协助或负面")
		}
		if len(c.Item.Keywords) > maxWords || slices.ContainsFunc(c.Item.Keywords, isInvalidKeyword) {
			out.Block("revision.keywords", field+".item.keywords", "检索词最多 %d 个，每个一行，最多 40 字", maxWords)
		}
	}

	return out
}
