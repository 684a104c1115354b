package purchase

import (
	"cmp"
	"regexp"
	"strings"
	"unicode"

	"gongzhi/internal/purchases/purchase/barrier"
)

// After suppliers have been invited, the buyer can publish a clarification of the procurement documents at the stage
// Change, without any review. This file makes sure that a clarification does not alter terms that the review group
// has approved. Those terms are changed by a correction of the form, which that group confirms, and which all notices
// and documents then follow.

// unchangedByClarification is what the notice of such a clarification says of the reviewed terms.
const unchangedByClarification = "采购需求、资格要求和评审办法不因本公告改变。"

// reviewedSubjects matches the words with which a text speaks of the scoring, the qualifications, the
// service or its payment.
var reviewedSubjects = regexp.MustCompile(
	`评分|打分|分值|价格分|价格扣除|[得加扣计][\d.]+分|评审(?:办法|因素|标准)|业绩` +
		`|资格(?:要求|条件)|资质|许可证|联合体|需求|服务(?:对象|内容|人数|人员|标准|范围|要求|次数|频次|时长|期)|验收|每[日天周月季]|\d+[人户]` +
		`|预算|预付款|付款|履约保证金`,
)

// checkClarification blocks a text of the stage Change that quotes reviewed terms or sets a barrier. It raises a doubt
// about one that only mentions them. The replaced text is a quotation if more than half of it, or longMatch letters of
// it, are from those terms.
func (ch *checker) checkClarification() {
	const shortMatch, longMatch = 4, 8 // letters in a row
	f, reviewed := ch.form, ch.Stored.reviewedWording()
	replaced := len([]rune(keepLetters(f.ChangeWas)))
	quoted := min(max(replaced/2+1, shortMatch), longMatch, replaced)
	barred := cmp.Or(findSharedWords(f.ChangeWas, reviewed, quoted), findSharedWords(f.Change, reviewed, longMatch))
	for _, b := range barrier.Find(f.Change) {
		barred = cmp.Or(barred, b.Words)
	}

	mentioned := cmp.Or(findSharedWords(f.ChangeWas, reviewed, shortMatch),
		reviewedSubjects.FindString(strings.ReplaceAll(f.ChangeWas+"\n"+f.Change, " ", "")))
	where := "办件页"
	if len(f.Lots) > 0 {
		where = "各采购包的办件页"
	}

	remedy := "需求、资格要求、评审办法或付款条件需修改的，请在" + where +
		"点击「更正」：审查小组确认后，系统发布更正公告，采购文件和评分表随之改正（" + lawNeed + "第三十四条）"
	switch {
	case barred != "":
		ch.Block("purchase.change_reviewed", "change",
			"“%s”涉及已审查的内容，不得在此直接公布。%s。仅顺延时间、变更地点的，请删除上述文字", barred, remedy)
	case mentioned != "":
		ch.Doubt("purchase.change_mentions", "change",
			"“%s”可能涉及已审查的内容，请核对：此处仅可作出解释，不得变更相关内容。%s", mentioned, remedy)
	}
}

// reviewedWording returns the texts that the review group has passed.
func (f Form) reviewedWording() []string {
	texts := []string{f.Need, f.Qualifications}
	for _, lot := range f.Lots {
		texts = append(texts, lot.Need)
	}
	for _, c := range f.Criteria {
		texts = append(texts, c.Name, c.Standard)
	}
	return texts
}

// findSharedWords returns the first n letters and digits in a row that text shares with one of the sources, or "".
func findSharedWords(text string, sources []string, n int) string {
	letters := []rune(keepLetters(text))
	for _, source := range sources {
		source = keepLetters(source)
		for i := 0; i+n <= len(letters); i++ {
			if words := string(letters[i : i+n]); strings.Contains(source, words) {
				return words
			}
		}
	}
	return ""
}

// keepLetters returns only the letters and digits of text.
func keepLetters(text string) string {
	return strings.Join(strings.FieldsFunc(text, func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r)
	}), "")
}
