package purchase

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase/noticeformat"
	"gongzhi/rules"
)

// This file writes the public notices of a purchase from the announcement of the winner onwards.

// supplierName names the firm or the consortium that made an offer, as its contract does.
func (f Form) supplierName(o Offer) string {
	return oneLine(purchases.BidderName(f.firmOf(o).Name, f.MembersOf(o)))
}

// committeeText lists the committee's members, and marks the buyer's representatives.
func (f Form) committeeText() string {
	var names []string
	for _, j := range f.Judges {
		if !j.Expert && UnderProcurementLaw(f.Channel) {
			j.Name += "（采购人代表）"
		}
		names = append(names, j.Name)
	}
	return strings.Join(names, "、")
}

// declarationWord ("declaration") marks by their file names the attachments that are published with a result. They
// are the winner's declarations that it is a small or medium firm.
const declarationWord = "声明函"

// consortiumRow lists the members of the consortium that made an offer; empty for a single firm.
func (f Form) consortiumRow(o Offer) blocks.Body {
	var names []string
	for i, m := range f.MembersOf(o) {
		role := ""
		if i == 0 {
			role = "牵头方"
		}
		if about := joinNonEmpty("，", role, m.Code); about != "" {
			m.Name += "（" + about + "）"
		}
		names = append(names, oneLine(m.Name))
	}
	return noticeformat.Field("联合体成员", strings.Join(names, "、"))
}

// writeResult writes the result notice, which names the committee and, as the winner, the candidate at that
// place of the ranking.
func (n *notice) writeResult(place int) {
	form, award := n.form, n.form.awardWord()
	n.Item("项目编号", n.projectNumber())
	n.Item("项目名称", n.projectTitle())

	won, found := form.candidateAt(n.state.rule, place)
	if !found { // an earlier release counted an invalid offer among the candidates
		n.Section(award+"信息", blocks.Text("无可"+award+"的供应商"))
		return
	}

	standings := form.standings(n.state, nil)
	firm := form.firmOf(won)
	n.facts.Winner = &noticeformat.NamedWinner{
		Name:     firm.Name,
		Code:     firm.Code,
		Supplier: form.supplierName(won),
		Price:    won.Price,
	}
	n.facts.Files = strings.TrimSpace(won.Declared) != ""
	row, _ := standings.RowOf(firm)
	score := noticeformat.Field("评审总得分", row.Total)
	if !standings.Scored && form.isCompetitive() && row.Evaluated != "" {
		score = noticeformat.Field("评审报价（价格扣除后）", row.Evaluated+" 元")
	}

	n.Section(
		award+"信息",
		noticeformat.Field("供应商名称", form.supplierName(won)),
		noticeformat.Field("统一社会信用代码", firm.Code),
		form.consortiumRow(won),
		noticeformat.Field("供应商地址", oneLine(form.currentAwardee(n.state.StaleAwardee).Address)),
		noticeformat.Field(award+"金额", inYuan(won.Price)),
		score,
	)

	n.Section(
		"主要标的信息",
		noticeformat.Field("名称", oneLine(form.Item)),
		noticeformat.Field("服务范围、要求和标准", form.Need),
		noticeformat.Field("服务时间", n.servicePeriodText()),
		n.placeRow(),
	)

	if form.Channel == rules.SoleSource {
		n.Item("单一来源采购人员名单", form.committeeText())
	} else {
		n.Item("评审专家名单", form.committeeText())
	}

	n.Item("代理服务收费标准及金额", form.feeLine())
	if UnderProcurementLaw(form.Channel) {
		n.Section("公告期限", blocks.Text(n.periodText("result_notice")))
	} else {
		n.Section("公告期限", blocks.Text(n.periodText("display")))
	}

	var notes []string
	if place > 1 {
		notes = append(notes, fmt.Sprintf("排名在前的供应商不能%s，由第 %d 名候选供应商%[1]s。", award, place))
	}

	last, voided := n.state.Result(), n.state.voidResultText()
	if (place != last.Place || last.retracted) && voided != "" {
		// An upheld remedy leaves Cause empty here. It shows only in the events for entering a stage, which the writer
		// of a notice does not get.
		cause := cmp.Or(last.Void.Cause, remedyUpheld)
		notes = append(notes, cause+"，"+voided)
	}
	if slices.Contains(form.tiedLabels(n.state.rule), form.offerLabel(won)) && form.TieBy != "" {
		notes = append(notes, "与其他供应商并列，"+tieBreakTitles[form.TieBy]+"确定名次。")
	}

	if UnderProcurementLaw(form.Channel) {
		notes = append(notes, fmt.Sprintf(
			"对结果有异议的，可以在公告期限届满之日起 %d 个工作日内，书面向采购人提出质疑。",
			n.state.pack.Figures["challenge"].Value,
		))
	}

	n.Section("其他补充事宜", blocks.Text(notes...), noticeformat.Field("《中小企业声明函》", won.Declared))
	n.writeContacts()
}

// writeContractHead adds the five sections that open every notice about a contract, and returns the winner's offer.
func (n *notice) writeContractHead() Offer {
	f := n.form
	n.Item("合同编号", cmp.Or(f.Booked.Number, f.ContractNo))
	n.Item("合同名称", n.projectTitle()+"合同")
	n.Item("项目编号", n.projectNumber())
	n.Item("项目名称", n.projectTitle())
	won, _ := f.winningOffer(n.state.rule, n.state.Result())
	awardee := f.currentAwardee(n.state.StaleAwardee)

	n.Section(
		"合同主体",
		noticeformat.Field("采购人（甲方）", n.posted.Signed),
		noticeformat.Field("甲方地址", oneLine(f.Contact.Address)),
		noticeformat.Field("甲方联系方式", oneLine(f.Contact.Phone)),
		noticeformat.Field("供应商（乙方）", f.supplierName(won)),
		noticeformat.Field("统一社会信用代码", f.providerCode(f.firmOf(won).Code)),
		f.consortiumRow(won),
		noticeformat.Field("乙方地址", oneLine(awardee.Address)),
		noticeformat.Field("乙方联系方式", oneLine(awardee.Phone)),
	)

	return won
}

func (n *notice) writeContract() {
	f := n.form
	price := inYuan(n.writeContractHead().Price)
	n.Section(
		"合同主要信息",
		noticeformat.Field("主要标的名称", oneLine(f.Item)),
		noticeformat.Field("服务要求", f.Need),
		noticeformat.Field("主要标的数量", "1 项"),
		noticeformat.Field("主要标的单价", price),
		noticeformat.Field("合同金额", price),
		noticeformat.Field("履约期限", n.servicePeriodText()),
		noticeformat.Field("履约地点", f.Served),
		noticeformat.Field("续签", f.RenewalText()),
		noticeformat.Field("采购方式", f.Channel.Label()),
	)

	signed := f.SignedOn
	// If the form has no signing day, the contract was signed on the day of the answer.
	if answer, found := n.state.LastAnswer(Signed); found && signed.IsZero() {
		signed = calendar.DateOf(answer.At)
	}

	n.Item("合同签订日期", signed.Long())
	n.Item("合同公告日期", n.day().Long())
	n.Section("其他补充事宜")
	if answer, _ := n.state.LastAnswer(Contract.Name); len(answer.Files) > 0 {
		n.facts.Files = true
		n.Text("附件：合同文本，在采购人的供应商网页 " + PagePath + n.state.Pinned.Case + " 下载。")
	}
}

// writeContractChange writes the notice of a change or termination, from the ledger text in the stage's answer.
func (n *notice) writeContractChange(title string, stage procedure.Stage) {
	won := n.writeContractHead()
	n.Section(
		"原合同主要信息",
		noticeformat.Field("合同金额", inYuan(won.Price)),
		noticeformat.Field("履约期限", n.servicePeriodText()),
	)
	text := n.state.LastOpinion(stage)
	if stage.Name != ContractChange.Name { // the ledger's line is public, the clerk's opinion below it is not
		text, _, _ = strings.Cut(text, "\n")
	}
	n.Section(title, blocks.Text(text))
	n.Item("公告日期", calendar.DateOf(n.posted.From).Long())
}

func (n *notice) writeAcceptance() {
	f, b := n.form, n.form.Booked
	n.writeContractHead()
	part := ""
	if i := max(n.state.Paid, b.Part-1); len(f.Parts) > 1 && i < len(f.Parts) {
		n.facts.Part = i + 1
		part = fmt.Sprintf("第 %d 期（共 %d 期），服务至 %s", i+1, len(f.Parts), f.Parts[i].Day.Long())
	}

	n.Section(
		"合同主要信息",
		noticeformat.Field("服务内容", oneLine(f.Item)),
		noticeformat.Field("服务要求", f.Need),
		noticeformat.Field("服务期限", n.servicePeriodText()),
		n.placeRow(),
		noticeformat.Field("本次验收", part),
	)

	day, users := "", ""
	if !b.Day.IsZero() {
		day = b.Day.Long()
	}
	if b.Asked > 0 {
		users = cmp.Or(strings.Join(b.Each, "\n"), describeUsers(b.Asked, b.Satisfied))
	}

	n.Item("验收日期", day)
	n.Section("验收组成员（应当邀请服务对象参与）", blocks.Names(b.Group), blocks.Text(users))
	verdicts := blocks.Join(VerdictRows(f.Checked), noticeformat.Field("服务对象的意见", b.Opinion),
		noticeformat.Field("社区的意见", strings.Join(b.Said, "；")))
	n.facts.Verdicts = procedure.FullStop(strings.ReplaceAll(verdicts.String(), "\n", "；"))
	n.Section("验收意见", verdicts)
	rework := ""
	if CountRefused(f.Checked) > 0 {
		rework = "不合格的项目整改后再次验收，另行公告。"
	}

	n.Section("其他补充事宜", blocks.Text(rework))
}
