package wording

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
)

// CorrectionNotice returns the notice that corrects the notice, for the same readers. It does not call that notice
// wrong, because a correction may also change a value that was right. The recorder adds its ListDifferences.
func CorrectionNotice(notice procedure.Posted) procedure.Posted {
	day := procedure.WithoutWeekdays(calendar.DateOf(notice.From).Long())
	return procedure.Posted{
		What:     procedure.NoticeOfCorrection,
		Corrects: notice.Notice,
		Title:    "更正公告：" + notice.Title,
		Text:     day + "发布的《" + notice.Title + "》，现作如下修改。",
		Signed:   notice.Signed,
		Local:    notice.Local,
		District: notice.District,
	}
}

// CorrectionOfSummary is CorrectionNotice for a notice that only summarises another body's.
func CorrectionOfSummary(summary procedure.Posted) procedure.Posted {
	correction := CorrectionNotice(summary)
	correction.Text = "本系统登载的《" + summary.Title + "》摘要登记有误，现更正如下。"
	return correction
}

// ListDifferences returns the sentences in which two texts of a notice differ, as pairs labelled 原为 (was) and 现为
// (is now).
func ListDifferences(before, after string) (body blocks.Body) {
	was, is := splitSentences(before), splitSentences(after)
	if len(was) != len(is) {
		was, is = []string{joinMissing(was, is)}, []string{joinMissing(is, was)}
	}
	for i := range was {
		if was[i] != is[i] {
			body = blocks.Join(body, blocks.Pair("原为", cmp.Or(was[i], "（无此项）")),
				blocks.Pair("现为", cmp.Or(is[i], "（删去）")))
		}
	}
	return blocks.Join(body, blocks.Text("其余内容不变。"))
}

// splitSentences splits a text at line breaks and full stops.
func splitSentences(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return r == '\n' || r == '。' })
}

// joinMissing joins the sentences of some that others lack.
func joinMissing(some, others []string) string {
	others = slices.Clone(others)
	var missing []string
	for _, sentence := range some {
		if i := slices.Index(others, sentence); i >= 0 {
			others = slices.Delete(others, i, i+1)
		} else {
			missing = append(missing, sentence)
		}
	}
	return strings.Join(missing, "；")
}
