package purchase

import (
	"fmt"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase/noticeformat"
)

// This file writes the public notice that corrects the published result of an acceptance, which is the buyer's
// inspection of the delivered work. A milestone is a part of the work that is accepted and paid separately.

// correctionText is what the notice says of one milestone: when its result was published, that result, the last
// correction, and the present result.
func (f Form) correctionText(m purchases.BookedMilestone, s State) string {
	var accepted, since blocks.Body
	for _, p := range s.Publications {
		day := calendar.DateOf(p.At).Long()
		if part := p.Stated.Part; p.What == NoticeAccepted && (part == 0 || part == f.partOf(m)) {
			accepted, since = blocks.Join(
				noticeformat.Field("首次公告日期", day),
				noticeformat.Field("原内容", p.Stated.Verdicts),
			), nil
		}
		for _, c := range p.Stated.Corrected {
			if c.Milestone == m.Name {
				since = noticeformat.Field(day+"曾更正为", c.Result)
			}
		}
	}
	return blocks.Join(accepted, since, noticeformat.Field("更正内容", correctedResult(m))).String()
}

// correctedResult returns the sentence in which a correction notice states a milestone's current
// acceptance, or its revocation.
func correctedResult(m purchases.BookedMilestone) string {
	if len(m.Items) == 0 {
		return "“" + m.Name + "”原来的验收结果撤销，重新验收后另行公布。"
	}

	text := "“" + m.Name + "”的验收结果以本公告为准。" + m.Day.Long() + "验收：" +
		verdictText(CollectVerdicts([]purchases.BookedMilestone{m})) + "。"
	if len(m.Group) > 0 {
		text += "验收小组：" + strings.Join(m.Group, "、") + "。"
	}
	if m.Asked > 0 {
		text += fmt.Sprintf("服务对象 %d 人参加，%d 人满意。", m.Asked, m.Satisfied)
	}
	if opinion := noticeformat.Field("服务对象的意见", m.Opinion).String(); opinion != "" {
		text += procedure.FullStop(opinion)
	}

	return oneLine(text)
}

func (n *notice) writeCorrectedAcceptance() {
	n.facts.Corrected = n.form.CorrectedResults
	n.writeContractHead()
	n.Section("更正信息", blocks.Text(n.form.Corrected[max(len(n.form.Corrected)-1, 0):]...))
	n.Item("更正日期", calendar.DateOf(n.posted.From).Long())
}
