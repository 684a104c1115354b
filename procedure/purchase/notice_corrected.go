package purchase

import (
	"encoding/json"
	"fmt"
	"strings"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/blocks"
	"gongzhi/procedure/purchase/purchasing"
)

// The notice that corrects a published acceptance.

// correctionText is what the notice says of one milestone: when its result was published, that result, the last correction, and the
// present result.
func (f Form) correctionText(m purchasing.BookedMilestone, events []procedure.Event) string {
	const now = "更正内容"
	var first, was, since string
	for _, e := range events {
		var p procedure.Posted
		if e.Type != procedure.NoticePosted || json.Unmarshal(e.Data, &p) != nil {
			continue
		}
		part, day := fieldOf(e.Note, partField), calendar.DateOf(e.At).Long()
		if p.What == PaperAccepted && (part == "" || strings.HasPrefix(part, fmt.Sprintf("第 %d 期", f.partOf(m)))) {
			first, was, since = day, publishedVerdicts(e.Note), ""
		}
		if _, rest, found := strings.Cut(e.Note, "\n"+now+"：“"+m.Name+"”"); found && p.What == PaperCorrected {
			line, _, _ := strings.Cut(rest, "\n")
			since = Field(day+"曾更正为", "“"+m.Name+"”"+line).String()
		}
	}
	return blocks.Join(Field("首次公告日期", first), Field("原内容", was), blocks.Text(since), Field(now, correctedResult(m))).String()
}

// publishedVerdicts returns the verdicts in the body of a notice of acceptance, in one line. Earlier releases wrote nothing else there.
func publishedVerdicts(body string) string {
	if _, rest, found := strings.Cut(body, "、验收意见\n"); found {
		body = rest
		if end := strings.LastIndex(rest, "、其他补充事宜"); end >= 0 {
			body = rest[:max(strings.LastIndex(rest[:end], "\n"), 0)]
		}
	}
	if body == "" {
		return ""
	}
	return procedure.FullStop(strings.ReplaceAll(body, "\n", "；"))
}

// correctedResult is the present result of a milestone, for the public.
func correctedResult(m purchasing.BookedMilestone) string {
	if len(m.Items) == 0 {
		return "“" + m.Name + "”原来的验收结果撤销，重新验收以后另行公布。"
	}
	text := "“" + m.Name + "”的验收结果以本公告为准。" + m.Day.Long() + "验收：" + said(Judged([]purchasing.BookedMilestone{m})) + "。"
	if len(m.Group) > 0 {
		text += "验收小组：" + strings.Join(m.Group, "、") + "。"
	}
	if m.Asked > 0 {
		text += fmt.Sprintf("服务对象 %d 人参加，%d 人满意。", m.Asked, m.Satisfied)
	}
	if opinion := Field("服务对象的意见", m.Opinion).String(); opinion != "" {
		text += procedure.FullStop(opinion)
	}
	return oneLine(text)
}

// correctedAcceptance writes the notice of the latest correction.
func (n *notice) correctedAcceptance() {
	n.contractHead()
	n.Section("更正信息", blocks.Text(n.form.Corrected[max(len(n.form.Corrected)-1, 0):]...))
	n.Item("更正日期", calendar.DateOf(n.posted.From).Long())
}
