package papers

import (
	"fmt"
	"strings"

	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file has the template fields that all printed documents of a purchase share. The doc tag of a field is its
// Chinese placeholder name in the templates.

// Words are the terms that depend on the procurement method.
type Words struct {
	Documents string `doc:"采购文件" help:"招标文件、磋商文件、谈判文件等，根据采购方式确定"`
	Response  string `doc:"响应文件" help:"投标文件或者响应文件"`
	Group     string `doc:"评审组织" help:"评标委员会、磋商小组、谈判小组等"`
	Win       string `doc:"成交" help:"中标或者成交"`
	Report    string `doc:"报告名称" help:"评标报告、评审报告等"`
}

// methodTerms returns a procurement method's Chinese names for its documents, offers, committee, award and report.
func methodTerms(c rules.Channel) Words {
	switch c {
	case rules.Tender:
		return Words{Documents: "招标文件", Response: "投标文件", Group: "评标委员会", Win: "中标", Report: "评标报告"}
	case rules.Negotiation:
		return Words{Documents: "谈判文件", Response: "响应文件", Group: "谈判小组", Win: "成交", Report: "评审报告"}
	case rules.SoleSource:
		return Words{
			Documents: "单一来源采购文件",
			Response:  "响应文件",
			Group:     "协商小组",
			Win:       "成交",
			Report:    "协商情况记录",
		}
	case rules.BelowLimit:
		return Words{Documents: "询价通知", Response: "报价文件", Group: "比选小组", Win: "成交", Report: "比选报告"}
	case rules.Grant:
		return Words{Documents: "征集公告", Response: "申报书", Group: "专家组", Win: "资助", Report: "评审报告"}
	}
	return Words{Documents: "磋商文件", Response: "响应文件", Group: "磋商小组", Win: "成交", Report: "评审报告"}
}

// Head holds the placeholders that all documents of a purchase have.
type Head struct {
	Words
	Status  string `doc:"状态,required" help:"草稿、已作废等说明；正式有效时为空"`
	Project string `doc:"项目名称" help:"划分采购包的，注明包号"`
	Number  string `doc:"项目编号" help:"采购办件编号"`
	Method  string `doc:"采购方式" help:"如：竞争性磋商"`
	Buyer   string `doc:"采购人" help:"成文时的单位名称"`
	Agency  string `doc:"代理机构" help:"未委托时为空"`
	Day     string `doc:"落款日期" help:"草稿留空，手工填写"`
	Lawful  bool   `doc:"适用政府采购法" help:"限额以下的采购和公益创投不适用"`
}

// commonPlaceholders returns the placeholders that all purchase documents share. a gives the document's date and round,
// and says whether it is a draft or void. draft is the status note that a draft shows.
func (f caseFile) commonPlaceholders(a purchases.Act, p purchases.Project, draft string) Head {
	h := Head{
		Words:   methodTerms(p.Channel),
		Project: p.Title,
		Number:  p.Number,
		Method:  p.Channel.Label(),
		Buyer:   f.UnitName(f.Units.StreetOf(f.Unit), a.At),
		Agency:  p.Agency.Name,
		Day:     formatDayOf(a.At),
		Lawful:  p.Channel != rules.BelowLimit && p.Channel != rules.Grant,
	}

	if a.Round > 1 {
		h.Project += fmt.Sprintf("（第 %d 次）", a.Round)
	}

	switch {
	case a.Draft:
		h.Status, h.Day = "草稿："+draft, blankDay
	case a.Void != "":
		h.Status = "已作废：" + a.Void
	}

	return h
}

// communityNames joins the names that the communities had at a.At, or returns a blank to fill in by
// hand if there are none.
func (f caseFile) communityNames(a purchases.Act, codes []string) string {
	names := slicex.Map(codes, func(code string) string { return f.UnitName(code, a.At) })
	return orBlank(strings.Join(names, "、"))
}

func formatServicePeriod(p purchases.Project) string {
	return formatDay(p.From) + "至" + formatDay(p.Until)
}

// formatClosingTime formats in Chinese when offers close and are opened, or returns blanks to fill in by hand
// if no day is set.
func formatClosingTime(p purchases.Project) string {
	switch {
	case p.Closes.IsZero():
		return blankDay + "＿＿时＿＿分"
	case p.ClosesAt == "":
		return p.Closes.Long() + " 0 时"
	}
	return p.Closes.Long() + " " + p.ClosesAt
}

// isNegotiated reports whether a procurement method has final offers: 磋商, 谈判 and sole source do.
func isNegotiated(c rules.Channel) bool {
	return c == rules.Talks || c == rules.Negotiation || c == rules.SoleSource
}

// isScored reports whether a procurement method ranks offers by score, not by price alone: open tender,
// 磋商 and grants do.
func isScored(c rules.Channel) bool { return c == rules.Tender || c == rules.Talks || c == rules.Grant }
