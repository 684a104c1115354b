package table

import (
	"regexp"
	"slices"
	"strings"
)

// Patterns of rows that are not data: totals, units and signatures.
var (
	total      = regexp.MustCompile(`(?i)^(.{0,12}(合计|总计|小计|共计|累计)([:：0-9共].*)?|(sub)?total:?)$`)
	onlyTotal  = regexp.MustCompile(`^(合计|总计|小计|共计|累计)[:：]?$`)
	plainTotal = regexp.MustCompile(`^(合计|总计|小计|共计)`)
	unit       = regexp.MustCompile(`(?i)^[（(\[【]?(平方米|平米|㎡|m2|m²|元|必填|选填)[)）\]】]?$`)
	signature  = regexp.MustCompile(`^(制表|填表|填报|制单|审核|复核|审批|经办|负责人|签字|签名|签章|盖章|打印|日期|(附|备)?注[:：0-9]|(附|备)注$|说明[:：]|第[0-9一二三四五六七八九十]+页|共[0-9]+页)`)
)

// Skipped rows that are counted rather than noted one by one.
const (
	repeatedHeadings = "headings"
	nothing          = "nothing" // in the columns that are read: a number in front of each row, and no more
)

// skipReason returns in Chinese why a row is not data, or "" if it is. Only a row that lacks a required value, or is
// plainly a total, is skipped.
func (f *finder) skipReason(s *matchedSheet, l line) string {
	if s.isHeading(l) {
		return repeatedHeadings
	}
	first, sum, units := "", false, true
	for _, c := range l.cells {
		if c.Text == "" || c.Joined {
			continue
		}
		text := strings.Join(strings.Fields(c.Text), "")
		if first == "" {
			first = text
		}
		sum, units = sum || onlyTotal.MatchString(text), units && unit.MatchString(text)
	}
	required, there, own := 0, 0, false
	for i, c := range f.spec.Columns {
		at, has := s.columns[i]
		if !has {
			continue
		}
		filled := at < len(l.cells) && l.cells[at].Text != ""
		own = own || filled && !l.cells[at].Joined
		if c.Required {
			required++
			if filled {
				there++
			}
		}
	}
	switch {
	case there == required && !plainTotal.MatchString(first):
		return ""
	case total.MatchString(first), sum:
		return "是合计，没有读"
	case signature.MatchString(first) && 2*there <= required:
		return "“" + Shorten(first) + "”不是" + f.spec.Name + "内容，没有读"
	case units && own:
		return "是表头的单位，没有读"
	case s.isTitle(l):
		return "是重复的标题，没有读"
	case !own:
		return nothing
	}
	return ""
}

// isHeading reports whether a row repeats the headings, as on a later page.
func (s *matchedSheet) isHeading(l line) bool {
	head := s.rows[s.top].cells
	alike := 0
	for at, c := range l.cells {
		if c.Text == "" {
			continue
		}
		if at >= len(head) || fold(c.Text) != fold(head[at].Text) {
			return false
		}
		alike++
	}
	return alike > 1
}

// isTitle reports whether a row repeats one above the headings, as on a later page.
func (s *matchedSheet) isTitle(l line) bool {
	return slices.ContainsFunc(s.rows[:s.top], func(above line) bool {
		return slices.EqualFunc(above.cells, l.cells, func(a, b Cell) bool { return a.Text == b.Text })
	})
}
