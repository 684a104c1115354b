package purchase

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

// longestNeed is the limit of the field need, in characters.
const longestNeed = 5000

// correctNeed appends a correction that quotes the need to the need itself, so that every later notice and paper carries it.
func (f Form) correctNeed(check *procedure.Check, today calendar.Date) {
	was := oneLine(f.ChangeWas)
	if was == "" {
		return
	}
	need := fmt.Sprintf("%s\n%s更正：“%s”更正为“%s”。", f.Need, today.Long(), was, oneLine(f.Change))
	why := ""
	switch {
	case !f.quotes(f.Need) && slices.ContainsFunc(f.Lots, func(l Lot) bool { return f.quotes(l.Need) }): // the lot corrects its own
	case !f.quotes(f.Need):
		why = "需求里没有这段原文，这次更正不会写进以后的公告和合同的服务内容。更正的是需求的，请照抄需求里的原文"
	case utf8.RuneCountInString(need) > longestNeed:
		why = "需求加上这次更正就超过了字数，更正不会写进以后的公告和合同的服务内容：请写得短一些，或者签订合同时附上更正公告"
	default:
		check.Derived = withValue(check.Derived, "need", need)
	}
	if why != "" {
		check.Findings = append(check.Findings, procedure.Finding{Level: procedure.Warn, Code: "purchase.change_need", Field: "change_was", Message: why})
	}
}

// quotes reports whether a correction replaces words of a need.
func (f Form) quotes(need string) bool {
	was := strings.Join(strings.Fields(f.ChangeWas), "")
	return was != "" && strings.Contains(strings.Join(strings.Fields(need), ""), was)
}

// correctsOtherLot reports whether a correction is about the need of some lot, but not of lot n, from 1.
func (f Form) correctsOtherLot(n int) bool {
	return !f.quotes(f.Need) && !f.quotes(f.Lots[n-1].Need) && slices.ContainsFunc(f.Lots, func(l Lot) bool { return f.quotes(l.Need) })
}
