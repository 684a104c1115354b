package purchase

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"gongzhi/calendar"
)

// This file applies a published correction of the procurement documents to the buyer's statement of requirements,
// which the code calls the need.

// correctedNeed returns the statement of requirements (Need) with the correction appended, for later notices and
// documents. If the correction does not quote it or makes it too long, need is empty and whyNot may hold a warning.
func (f Form) correctedNeed(today calendar.Date) (need, whyNot string) {
	was := oneLine(f.ChangeWas)
	need = fmt.Sprintf("%s\n%s更正：“%s”更正为“%s”。", f.Need, today.Long(), was, oneLine(f.Change))
	switch {
	case was == "":
		return "", ""
	case !f.changeQuotes(f.Need) && slices.ContainsFunc(f.Lots, func(l Lot) bool { return f.changeQuotes(l.Need) }):
		// That lot corrects its own requirements.
		return "", ""
	case !f.changeQuotes(f.Need):
		return "", "需求中未找到该段原文，本次更正不会载入后续公告和合同的服务内容。如需更正需求，请准确引用需求原文"
	case utf8.RuneCountInString(need) > needLength:
		return "",
			"更正后的需求将超出字数上限，本次更正不会载入后续公告和合同的服务内容。请精简内容，或在签订合同时附上更正公告"
	}

	return need, ""
}

// changeQuotes reports whether need contains the wording that the correction replaces.
func (f Form) changeQuotes(need string) bool {
	was := strings.Join(strings.Fields(f.ChangeWas), "")
	return was != "" && strings.Contains(strings.Join(strings.Fields(need), ""), was)
}

// correctsOtherLot reports whether the corrected wording occurs in another lot's requirements, not in the shared ones
// or lot n's (from 1).
func (f Form) correctsOtherLot(n int) bool {
	return !f.changeQuotes(f.Need) && !f.changeQuotes(f.Lots[n-1].Need) &&
		slices.ContainsFunc(f.Lots, func(l Lot) bool { return f.changeQuotes(l.Need) })
}
