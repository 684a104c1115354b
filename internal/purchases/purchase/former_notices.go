package purchase

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase/noticeformat"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// A notice is stored with the facts that it states, such as the winner and the price. Earlier releases stored only
// its text, so this file parses the facts out of the wording of those releases.

var (
	formerPrice     = regexp.MustCompile("\n(?:成交|中标)金额：")
	formerCorrected = regexp.MustCompile(`\n更正内容：(“(.*?)”(?:的验收结果以本公告为准|原来的验收结果撤销).*)`)
)

// formerFacts parses the facts from the text of a notice that an earlier release recorded without them. A
// winner has only a name.
func formerFacts(n procedure.PostedNotice) *noticeformat.NoticeFacts {
	var facts noticeformat.NoticeFacts
	switch kind, _, _ := strings.Cut(n.What, "-"); kind {
	case NoticeStart, NoticeChange:
		facts.Scoring = strings.Contains(n.Note, "【评审办法】")
	case NoticeResult:
		facts.Winner = &noticeformat.NamedWinner{Supplier: fieldOf(n.Note, "供应商名称")}
		facts.Files = strings.Contains(n.Note, "\n《中小企业声明函》：")
	case NoticeContract:
		facts.Files = strings.Contains(n.Note, "\n附件：合同文本")
	case NoticeVoid:
		facts.Refund = strings.Contains(n.Note, "应当退还的保证金")
	case NoticeAccepted:
		_, _ = fmt.Sscanf(fieldOf(n.Note, "本次验收"), "第 %d 期", &facts.Part) // a contract with one part names none
		facts.Verdicts = publishedVerdicts(n.Note)
	case NoticeCorrected:
		for _, m := range formerCorrected.FindAllStringSubmatch(n.Note, -1) {
			facts.Corrected = append(facts.Corrected, noticeformat.CorrectedResult{Milestone: m[2], Result: m[1]})
		}
	}
	return &facts
}

// formerlyPublic reports whether a change is public after an answer of an earlier release, which names the changes only
// by their lines. wasPublic says whether it was before.
func formerlyPublic(c purchases.BookChange, a procedure.TaskAnswer, wasPublic bool) bool {
	note, line := a.Note+"\n", strings.TrimSpace(c.Text)+"\n"
	if strings.Contains(note, "以下变更登记有误，现予撤销："+line) {
		return false
	}
	return wasPublic || strings.Contains(note, line)
}

// formerWinner finds the winner of a result that an old release recorded: the offer that its text names, or else the
// one ranked at a.Place.
func (f Form) formerWinner(rule rules.PurchaseRule, a Announcement) (Offer, bool) {
	if i := slices.IndexFunc(f.Offers, func(o Offer) bool { return f.noticeNamesWinner(a.Note, o) }); i >= 0 {
		return f.Offers[i], true
	}
	return f.candidateAt(rule, a.Place)
}

// noticeNamesWinner reports whether the recorded body of a result notice names an offer as the winner.
func (f Form) noticeNamesWinner(body string, o Offer) bool {
	if strings.HasPrefix(body, "供应商：") { // the one-line layout of the first release
		return strings.HasPrefix(body, fmt.Sprintf("供应商：%s；成交价：%s 元", f.offerLabel(o), rules.Yuan(o.Price)))
	}

	at := formerPrice.FindStringIndex(body)
	if at == nil {
		return false
	}
	head, rest := body[:at[0]], body[at[1]:]

	value := func(name string) string {
		_, after, _ := strings.Cut(head, "\n"+name+"：")
		line, _, _ := strings.Cut(after, "\n")
		return line
	}

	named := identity.Firm{Name: value("供应商名称"), Code: value("统一社会信用代码")}
	if named.Name == f.supplierName(o) { // a consortium is matched by its lead firm
		named.Name = f.firmOf(o).Name
	}
	return strings.HasPrefix(rest, rules.Yuan(o.Price)+" 元") && f.firmOf(o).Same(named)
}

// fieldOf returns the text after "name：" in the last line of body that begins so, or "". It does not
// search the first line.
func fieldOf(body, name string) string {
	at := strings.LastIndex(body, "\n"+name+"：")
	if at < 0 {
		return ""
	}
	line, _, _ := strings.Cut(body[at+1:], "\n")
	return strings.TrimPrefix(line, name+"：")
}

// publishedVerdicts returns the verdicts in the body of a notice of acceptance, in one line. The first release wrote
// nothing else there.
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
