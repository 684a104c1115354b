package purchase

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/identity"
	"gongzhi/procedure"
	"gongzhi/procedure/blocks"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/rules"
)

// The notices from the result on.

// The fields by which a recorded result is matched to its offer. They precede all free text, and their names must not change.
const (
	winnerName = "供应商名称"
	winnerCode = "统一社会信用代码"
)

// winnerPrice matches the name of the third such field, which depends on the method.
var winnerPrice = regexp.MustCompile("\n(?:成交|中标)金额：")

// announces reports whether the recorded body of a result notice names an offer as the winner.
func (f Form) announces(body string, o Offer) bool {
	if strings.HasPrefix(body, "供应商：") { // the one-line layout of earlier releases
		return strings.HasPrefix(body, fmt.Sprintf("供应商：%s；成交价：%s 元", f.label(o), rules.Yuan(o.Price)))
	}
	at := winnerPrice.FindStringIndex(body)
	if at == nil {
		return false
	}
	head, rest := body[:at[0]], body[at[1]:]
	value := func(name string) string {
		_, after, _ := strings.Cut(head, "\n"+name+"：")
		line, _, _ := strings.Cut(after, "\n")
		return line
	}
	named := identity.Firm{Name: value(winnerName), Code: value(winnerCode)}
	if named.Name == f.supplierName(o) { // a consortium is matched by its lead firm
		named.Name = f.firmOf(o).Name
	}
	return strings.HasPrefix(rest, inYuan(o.Price)) && f.firmOf(o).Same(named)
}

// supplierName names the firm or the consortium that made an offer, as its contract does.
func (f Form) supplierName(o Offer) string {
	return oneLine(purchasing.BidderName(f.firmOf(o).Name, f.MembersOf(o)))
}

// committee lists those who evaluated, and marks the buyer's representatives.
func (f Form) committee() string {
	var names []string
	for _, j := range f.Judges {
		if !j.Expert && Lawful(f.Channel) {
			j.Name += "（采购人代表）"
		}
		names = append(names, j.Name)
	}
	return strings.Join(names, "、")
}

// A result with the field declarationField makes those attachments of its answer public that have declarationWord in their names.
const (
	declarationField = "《中小企业声明函》"
	declarationWord  = "声明函"
)

// partField names the part of the service that a notice of acceptance is about.
const partField = "本次验收"

// consortium lists the members of the consortium that made an offer; empty: a single firm did.
func (f Form) consortium(o Offer) blocks.Body {
	var names []string
	for i, m := range f.MembersOf(o) {
		role := ""
		if i == 0 {
			role = "牵头方"
		}
		if about := joined("，", role, m.Code); about != "" {
			m.Name += "（" + about + "）"
		}
		names = append(names, oneLine(m.Name))
	}
	return Field("联合体成员", strings.Join(names, "、"))
}

// result names the winner and the committee: nobody is told the names of the experts before.
func (n *notice) result(place int) error {
	f, award := n.form, n.form.awardWord()
	n.Item("项目编号", n.number())
	n.Item("项目名称", n.title())
	won, found := f.candidate(n.rule, place)
	if !found { // an earlier release counted an invalid offer among the candidates
		n.Section(award+"信息", blocks.Text("没有可以"+award+"的供应商"))
		return nil
	}
	standings, err := f.Standings(n.history.Pinned, nil)
	if err != nil {
		return err
	}
	firm := f.firmOf(won)
	row, _ := standings.Of(firm)
	score := Field("评审总得分", row.Total)
	if !standings.Scored && f.competes() && row.Evaluated != "" {
		score = Field("评审报价（价格扣除以后）", row.Evaluated+" 元")
	}
	n.Section(award+"信息", Field(winnerName, f.supplierName(won)), Field(winnerCode, firm.Code), f.consortium(won),
		Field("供应商地址", oneLine(AwardeeOf(f, n.before).Address)), Field(award+"金额", inYuan(won.Price)), score)
	n.Section("主要标的信息", Field("名称", oneLine(f.Item)), Field("服务范围、要求和标准", f.Need), Field("服务时间", n.term()), n.place())
	if f.Channel == rules.SoleSource {
		n.Item("单一来源采购人员名单", f.committee())
	} else {
		n.Item("评审专家名单", f.committee())
	}
	n.Item("代理服务收费标准及金额", f.feeLine())
	if Lawful(f.Channel) {
		n.Section("公告期限", blocks.Text(n.period("result_notice")))
	} else {
		n.Section("公告期限", blocks.Text(n.period("display")))
	}
	var notes []string
	if place > 1 {
		notes = append(notes, fmt.Sprintf("排在前面的不能%s，由第 %d 名候选供应商%[1]s。", award, place))
	}
	if place != n.history.Award {
		if voided := n.history.voidedResult(); voided != "" {
			_, cause := voidNotices(n.before) // which lack the entries of stages
			notes = append(notes, cmp.Or(cause, remedyUpheld)+"，"+voided)
		}
	}
	if slices.Contains(f.tied(n.rule), f.label(won)) && f.TieBy != "" {
		notes = append(notes, "与其他供应商并列，"+tieBreakTitles[f.TieBy]+"确定名次。")
	}
	if Lawful(f.Channel) {
		notes = append(notes, fmt.Sprintf("对结果有异议的，可以在公告期限届满之日起 %d 个工作日内，书面向采购人提出质疑。", n.pack.Figures["challenge"].Value))
	}
	n.Section("其他补充事宜", blocks.Text(notes...), Field(declarationField, won.Declared))
	n.contacts()
	return nil
}

// contractHead adds the five sections that open every notice about a contract, and returns the winner's offer.
func (n *notice) contractHead() Offer {
	f := n.form
	n.Item("合同编号", cmp.Or(f.Booked.Number, f.ContractNo))
	n.Item("合同名称", n.title()+"合同")
	n.Item("项目编号", n.number())
	n.Item("项目名称", n.title())
	won, _ := f.winner(n.rule, n.history)
	awardee := AwardeeOf(f, n.before)
	n.Section("合同主体", Field("采购人（甲方）", n.posted.Signed), Field("甲方地址", oneLine(f.Contact.Address)), Field("甲方联系方式", oneLine(f.Contact.Phone)),
		Field("供应商（乙方）", f.supplierName(won)), Field(winnerCode, f.firmOf(won).Code), f.consortium(won),
		Field("乙方地址", oneLine(awardee.Address)), Field("乙方联系方式", oneLine(awardee.Phone)))
	return won
}

// contractFileLine starts the line of a contract notice whose attachments are public. Notices of earlier releases lack it.
const contractFileLine = "附件：合同文本"

func (n *notice) contract() {
	f := n.form
	price := inYuan(n.contractHead().Price)
	n.Section("合同主要信息", Field("主要标的名称", oneLine(f.Item)), Field("服务要求", f.Need), Field("主要标的数量", "1 项"), Field("主要标的单价", price),
		Field("合同金额", price), Field("履约期限", n.term()), Field("履约地点", f.Served), Field("续签", f.RenewalText()), Field("采购方式", f.Channel.Label()))
	signed := f.SignedOn
	if at, _, found := lastAnswer(n.before, Signed); found && signed.IsZero() { // a form without the day was signed on the day of the answer
		signed = calendar.DateOf(n.before[at].At)
	}
	n.Item("合同签订日期", signed.Long())
	n.Item("合同公告日期", calendar.DateOf(n.posted.From).Long())
	n.Section("其他补充事宜")
	if at, _, found := lastAnswer(n.before, Contract.Name); found && len(n.before[at].Files) > 0 {
		n.Text(contractFileLine + "，在采购人的供应商网页 " + PagePath + n.history.Pinned.Case + " 下载。")
	}
}

// contractChange publishes what the answer to a stage has taken over from the ledger.
func (n *notice) contractChange(title string, stage procedure.Stage) {
	won := n.contractHead()
	n.Section("原合同主要信息", Field("合同金额", inYuan(won.Price)), Field("履约期限", n.term()))
	text := stage.LastOpinion(n.before)
	if stage.Name == TerminationNotice.Name { // the ledger's line is public, the clerk's opinion below it is not
		text, _, _ = strings.Cut(text, "\n")
	}
	n.Section(title, blocks.Text(text))
	n.Item("公告日期", calendar.DateOf(n.posted.From).Long())
}

func (n *notice) acceptance() {
	f, b := n.form, n.form.Booked
	n.contractHead()
	part := ""
	if i := n.history.Paid; len(f.Parts) > 1 && i < len(f.Parts) {
		part = fmt.Sprintf("第 %d 期（共 %d 期），服务至 %s", i+1, len(f.Parts), f.Parts[i].Day.Long())
	}
	n.Section("合同主要信息", Field("服务内容", oneLine(f.Item)), Field("服务要求", f.Need), Field("服务期限", n.term()), n.place(), Field(partField, part))
	day, users := "", ""
	if !b.Day.IsZero() {
		day = b.Day.Long()
	}
	if b.Asked > 0 {
		users = fmt.Sprintf("服务对象 %d 人参加验收，%d 人满意。", b.Asked, b.Satisfied)
	}
	n.Item("验收日期", day)
	n.Section("验收组成员（应当邀请服务对象参与）", blocks.Text(strings.Join(b.Group, "、"), users))
	n.Section("验收意见", VerdictRows(f.Checked), Field("服务对象的意见", b.Opinion))
	rework := ""
	if f.refused() > 0 {
		rework = "不合格的项目整改后再次验收，另行公告。"
	}
	n.Section("其他补充事宜", blocks.Text(rework))
}
