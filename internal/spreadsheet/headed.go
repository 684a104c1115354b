package spreadsheet

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// takeHeadedPeople reads a table in which a value is given by a column's heading (see Column.Heads). For example,
// each row is a community, with names under the headings 书记 (secretary) and 主任 (director). Each name becomes a
// row of its own, with the phone number that follows it.
func (f *finder) takeHeadedPeople(b *block) {
	column := slices.IndexFunc(f.spec.Columns, func(c Column) bool { return c.Heads != nil })
	subject := f.spec.Subject
	if column < 0 || (b.columns[column] != nil && b.columns[subject] != nil) {
		return
	}
	candidates := b.columns[subject]
	if candidates == nil {
		candidates = b.unused
	}
	names := slices.DeleteFunc(slices.Clone(candidates), func(at int) bool {
		return b.chosen[at] || !f.spec.Columns[column].Heads(b.headingOfNames(at)) ||
			!b.contentsOf(at).isMostly(identity.MayBeName)
	})
	if len(names) == 0 {
		return
	}

	if own := b.columns[column]; own != nil {
		if !f.wantsHeadedPeople(b, names) {
			return
		}
		if len(names) == 1 && own[0] == names[0]+1 { // 负责人, and his 职务
			b.assignColumn(subject, b.columnKey(names[0]))
			return
		}
		b.unused = append(b.unused, own...)
		delete(b.columns, column)
	}

	phone := slices.IndexFunc(f.spec.Columns, func(c Column) bool { return c.Kind == Phone })
	people := make([]map[int][]int, len(names))
	for n, at := range names {
		end := b.width()
		if n+1 < len(names) {
			end = names[n+1]
		}
		people[n] = map[int][]int{subject: {at}}
		if own := f.findPhoneColumn(b, phone, at+1, end); own >= 0 {
			people[n][phone] = []int{own}
		}
	}
	b.unused = append(b.unused, b.columns[phone]...)
	delete(b.columns, phone)
	for i, cells := range people[0] {
		b.columns[i] = cells
	}
	b.headed = true
	b.further = people[1:]
	b.fixed[column] = b.headingOfNames(names[0])
	b.unused = slices.DeleteFunc(b.unused, func(at int) bool {
		return slices.ContainsFunc(people, func(own map[int][]int) bool {
			return own[subject][0] == at || slices.Contains(own[phone], at)
		})
	})
}

// wantsHeadedPeople asks whether to read the people in the sheet's columns names, although the table also has a column
// for what they are. That may be about others, as 职务 is behind 包联领导.
func (f *finder) wantsHeadedPeople(b *block, names []int) bool {
	subject := f.spec.Columns[f.spec.Subject]
	if b.columnChoices(b.unused, func(of *contents) bool { return of.suggests(subject) }) != nil {
		return false
	}

	heads := strings.Join(slicex.Map(names, b.title), "”“")
	q := Question{
		Column: subject.Head,
		About:  "headed\n" + b.headingsKey(),
		Text: fmt.Sprintf("表中无“%s”列，但“%s”列含有姓名，如 %s。请确认是否导入相关人员。",
			subject.Head, heads, b.sample(names[0])),
		Choices: []Choice{{Value: "yes", Label: "导入相关人员"}, {Value: "no", Label: "不导入相关人员"}},
	}
	answer, _ := f.Ask(q)

	return answer == "yes"
}

// headingOfNames returns what the heading of the sheet's column at says of the people below it: 书记 for 书记姓名.
func (b *block) headingOfNames(at int) string {
	return strings.TrimSuffix(removeSpaces(b.head(at).String()), "姓名")
}

// findPhoneColumn returns the last of the sheet's columns in [from, to) whose heading ends like one of the Spec's
// column phone, or -1. Offices write the mobile number after the landline.
func (f *finder) findPhoneColumn(b *block, phone, from, to int) int {
	if phone < 0 {
		return -1
	}
	c := f.spec.Columns[phone]
	for at := to - 1; at >= from; at-- {
		endsHeading := func(head string) bool { return strings.HasSuffix(b.head(at).key(), head) }
		isUsual := endsHeading(c.Head) || slices.ContainsFunc(c.Also, endsHeading)
		if slices.Contains(b.columns[phone], at) || (isUsual && !b.chosen[at]) {
			return at
		}
	}
	return -1
}

// describesAllPeople reports whether a column of the Spec holds for each person in a row of a headed block: it is
// required, stands before the first name, or has its value from a title.
func (f *finder) describesAllPeople(b *block, column int) bool {
	cells := b.columns[column]
	return f.spec.Columns[column].Required || len(cells) == 0 || cells[0] < b.columns[f.spec.Subject][0]
}
