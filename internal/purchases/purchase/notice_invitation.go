package purchase

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/purchases/planning"
	"gongzhi/internal/purchases/purchase/noticeformat"
	"gongzhi/rules"
)

// This file writes the public notices of a purchase up to the opening of the offers. The "need" is the buyer's
// statement of requirements.

// writeNeed writes the notice that asks the public to comment on the draft need.
func (n *notice) writeNeed() {
	f := n.form
	n.Section(
		"项目基本情况",
		noticeformat.Field("项目编号", n.projectNumber()),
		noticeformat.Field("项目名称", n.projectTitle()),
		noticeformat.Field("拟定服务期限", n.servicePeriodText()),
	)

	n.Section("采购需求（草案）", blocks.Text(f.Need), f.lotNeeds())
	if f.beganOnPaper() {
		n.Section("征求意见期限", blocks.Text(f.consultationText()))
		n.Section("联系方式", noticeformat.Field("采购人", n.posted.Signed), f.Contact.Lines())
		return
	}

	until := ""
	if day, err := calendar.ParseDate(n.posted.Until); err == nil {
		until = "即日起至 " + day.Long()
	}

	n.Section("征求意见期限", blocks.Text(until))
	n.Section("意见反馈方式", blocks.Text("任何单位和个人均可来电、来信或当面提出，请写明项目编号。"),
		noticeformat.Field("采购人", n.posted.Signed), f.Contact.Lines())
}

// consultationText states the days of a consultation on paper.
func (f Form) consultationText() string {
	if f.ConsultedUntil.IsZero() {
		return "未登记征求意见的情况。"
	}
	return f.ConsultedFrom.Long() + "至 " + f.ConsultedUntil.Long() + "，已结束。"
}

// lotNeeds lists the need of each lot, without its budget.
func (f Form) lotNeeds() (rows blocks.Body) {
	for i, l := range f.Lots {
		rows = blocks.Join(rows, blocks.Pair(fmt.Sprintf("第 %d 包（%s）", i+1, l.Title), l.Need))
	}
	return rows
}

// writeIntent writes the advance notice of the intention to buy (采购意向), with the columns of the table in
// 财库〔2020〕10号.
func (n *notice) writeIntent() {
	f := n.form
	n.Item("采购项目名称", n.projectTitle())
	n.Section("采购需求概况", blocks.Text(f.Need), f.lotNeeds(), noticeformat.Field("服务期限", n.servicePeriodText()))
	n.Item("预算金额", inYuan(f.Budget)+"（"+inWan(f.Budget)+" 万元）")
	start := f.Start
	first := calendar.DateOf(n.posted.From).AddDays(int(n.state.pack.Figures["intent"].Value))
	if !n.posted.From.IsZero() && start.Before(first) {
		start = first // the reviews have taken longer than planned
	}
	n.Item("预计采购时间", fmt.Sprintf("%d年%d月", start.Year, start.Month))
	n.Section(
		"备注",
		noticeformat.Field("项目编号", n.projectNumber()),
		noticeformat.Field("采购人", n.posted.Signed),
		f.Contact.Lines(),
	)
	n.Text("本次公开的采购意向是本单位政府采购工作的初步安排，具体采购项目情况以相关采购公告和采购文件为准。")
}

// inWan formats fen exactly in units of 10,000 yuan.
func inWan(fen int64) string {
	return strings.TrimSuffix(strings.TrimRight(fmt.Sprintf("%d.%06d", fen/1_000_000, fen%1_000_000), "0"), ".")
}

func (f Form) closingInBeijingTime() string {
	return f.ClosingText() + "（北京时间）"
}

// writeInvitation writes the invitation to submit offers or, for a single-source purchase, the single-source notice.
func (n *notice) writeInvitation() {
	form := n.form
	if form.Channel == rules.SoleSource {
		n.writeSoleSource()
		return
	}

	n.facts.Scoring = form.isCompetitive()
	if n.state.isRoundReported() {
		n.writeReportedInvitation()
		return
	}

	offer := form.offerWord() + "文件"
	title, again := n.projectTitle(), ""
	if round := len(n.state.Rounds); round > 1 {
		title += fmt.Sprintf("（第 %d 次）", round)
		again = "本项目上一次采购已于 " + n.state.Rounds[round-2].Ended.Long() + "公告终止，本次为重新采购。"
	}
	if slices.ContainsFunc(n.state.listRefusals(), refusal.isBarred) {
		again += "此前成交后拒绝签订合同的供应商不得参加。"
	}

	documents := planning.TitlesOf(form.Channel).Documents
	n.Text(
		"项目概况",
		fmt.Sprintf("%s的潜在供应商应获取%s，并于 %s前提交%s。", title, documents, form.closingInBeijingTime(), offer),
		again,
	)

	n.Section(
		"项目基本情况",
		noticeformat.Field("项目编号", n.projectNumber()),
		noticeformat.Field("项目名称", title),
		noticeformat.Field("采购方式", form.Channel.Label()),
		noticeformat.Field("预算金额", inYuan(form.Budget)),
		noticeformat.Field("最高限价", form.ceilingText()),
		noticeformat.Field("采购需求", form.Need),
		blocks.Text(form.LotsText()),
		noticeformat.Field("合同履行期限", n.servicePeriodText()),
		n.placeRow(),
		noticeformat.Field("续签", form.RenewalText()),
		noticeformat.Field("本项目是否接受联合体", map[bool]string{true: "是", false: "否"}[form.AdmitsConsortia()]),
	)

	if UnderProcurementLaw(form.Channel) {
		n.Section("申请人的资格要求", blocks.Text(
			"1. 满足《中华人民共和国政府采购法》第二十二条规定。",
			"2. 落实政府采购政策需满足的资格要求："+form.reserveText(),
			"3. 本项目的特定资格要求："+
				procedure.FullStop(cmp.Or(strings.TrimSpace(form.Qualifications), "见"+documents)),
		))
	} else {
		n.Section("申请人的资格要求", blocks.Text(cmp.Or(strings.TrimSpace(form.Qualifications), "见"+documents+"。")))
	}

	n.writeWaysToBid(documents, offer)
	n.Section(
		"开启",
		noticeformat.Field("时间", form.closingInBeijingTime()),
		noticeformat.Field("地点", oneLine(form.Place)),
	)
	period := "自本公告发布之日起至截止时间。"
	if form.Channel == rules.Tender {
		period = n.periodText("tender_notice")
	}

	n.Section("公告期限", blocks.Text(period))
	n.Section(
		"其他补充事宜",
		noticeformat.Field("保证金", form.depositText()),
		blocks.Text(n.depositTerms()),
		noticeformat.Field("中小企业划分标准所属行业", form.Industry),
		noticeformat.Field("付款方式", form.Rhythm.Title()),
		noticeformat.Field("预付款", rateText(form.AdvanceRate)),
		noticeformat.Field("履约保证金", rateText(form.BondRate)),
		noticeformat.Field("代理服务费", form.feeLine()),
		blocks.Text(form.scoringParagraph(n.state)),
	)

	n.writeContacts()
}

// writeReportedInvitation writes what the buyer has entered of an agency's invitation. It fills in no usual terms,
// because the agency may have published others.
func (n *notice) writeReportedInvitation() {
	form := n.form
	n.Section(
		"项目基本情况",
		noticeformat.Field("项目编号", n.projectNumber()),
		noticeformat.Field("项目名称", n.projectTitle()),
		noticeformat.Field("采购方式", form.Channel.Label()),
		noticeformat.Field("预算金额", inYuan(form.Budget)),
		noticeformat.Field("最高限价", inYuan(form.Ceiling)),
		noticeformat.Field("采购需求", form.Need),
		noticeformat.Field("合同履行期限", n.servicePeriodText()),
		n.placeRow(),
		noticeformat.Field("续签", form.RenewalText()),
	)

	n.Section(form.offerWord()+"文件提交", noticeformat.Field("截止时间", form.closingInBeijingTime()),
		noticeformat.Field("地点", oneLine(form.Place)))
	n.Section("其他补充事宜", blocks.Text("资格要求、评审办法等其余内容，见采购代理机构发布的公告和采购文件。"))
	n.writeContacts()
}

// writeWaysToBid writes how suppliers get the documents and hand in an offer. documents and offer are their names.
func (n *notice) writeWaysToBid(documents, offer string) {
	form, page := n.form, "采购人的供应商网页 "+PagePath+n.state.Pinned.Case
	closing := noticeformat.Field("截止时间", form.closingInBeijingTime())
	n.Section("获取"+documents, noticeformat.Field("时间", "自本公告发布之时起至截止时间"), noticeformat.Field("地点", page),
		noticeformat.Field("方式", "网上下载，无需登录"), noticeformat.Field("售价", "0 元"))
	submit := "在" + page + " 注册、登录后网上递交"
	if len(form.Lots) > 0 {
		submit += "，每个采购包分别递交"
	}
	n.Section(
		offer+"提交",
		closing,
		noticeformat.Field("方式", submit),
		noticeformat.Field("纸质文件递交地点", oneLine(form.Place)),
	)
}

// periodText returns the sentence "N working days from this notice", where N is the rule pack's figure with that key.
func (n *notice) periodText(figure string) string {
	return fmt.Sprintf("自本公告发布之日起 %d 个工作日。", n.state.pack.Figures[figure].Value)
}

func (f Form) depositText() string {
	if len(f.Lots) > 0 && f.Deposit > 0 {
		return "见各采购包"
	}
	return cmp.Or(inYuan(f.Deposit), "不收取")
}

// depositTerms says how a deposit is paid and returned (政府采购法实施条例第三十三条); empty: none is asked.
func (n *notice) depositTerms() string {
	if n.form.Deposit == 0 {
		return ""
	}

	account := "收款账户请向采购人询问"
	if typed := oneLine(n.form.DepositAccount); typed != "" {
		account = "收款账户：" + typed
	}

	return "保证金须在截止时间前以非现金形式交纳，" + procedure.FullStop(account) + fmt.Sprintf(
		"未%[1]s的，自%[1]s通知书发出之日起 %[2]d 个工作日内退还；"+
			"%[1]s的，自合同签订之日起 %[3]d 个工作日内退还。不予退还的情形见%[4]s。",
		n.form.awardWord(),
		n.state.pack.Figures[Losers.Within.Figure].Value,
		n.state.pack.Figures[Winner.Within.Figure].Value,
		planning.TitlesOf(n.form.Channel).Documents,
	)
}

func (f Form) ceilingText() string {
	if len(f.Lots) > 0 {
		return "见各采购包"
	}
	return cmp.Or(inYuan(f.Ceiling), "不另设，报价不得超过预算金额")
}

// reserveText returns the invitation's sentence on the share that is reserved for small and medium firms.
func (f Form) reserveText() string {
	small := ""
	if f.KeptSmall > 0 {
		small = "，其中 " + inYuan(f.KeptSmall) + "预留给小微企业"
	}
	switch f.Reserve {
	case KeptWhole:
		return "本项目专门面向中小企业采购" + small + "，须提供《中小企业声明函》。社会组织、事业单位不属于中小企业。"
	case KeptPart:
		return "本项目预留 " + inYuan(f.Kept) + "给中小企业" + small + "，须提供《中小企业声明函》。"
	case KeptOpen:
		return "无，本项目不专门面向中小企业采购。"
	}
	return "见采购文件。"
}

// writeSoleSource writes the single-source notice that 财政部令第74号 art. 38 prescribes.
func (n *notice) writeSoleSource() {
	f := n.form
	n.Section(
		"项目信息",
		noticeformat.Field("采购人", n.posted.Signed),
		noticeformat.Field("项目编号", n.projectNumber()),
		noticeformat.Field("项目名称", n.projectTitle()),
		noticeformat.Field("拟采购的服务的说明", f.Need),
		noticeformat.Field("服务期限", n.servicePeriodText()),
		n.placeRow(),
		noticeformat.Field("拟采购的服务的预算金额", inYuan(f.Budget)),
		noticeformat.Field("最高限价", inYuan(f.Ceiling)),
		noticeformat.Field("采用单一来源采购方式的原因及说明", f.Sole.Reasons),
	)

	n.Section(
		"拟定供应商信息",
		noticeformat.Field("名称", oneLine(f.Sole.Supplier)),
		noticeformat.Field("统一社会信用代码", f.Sole.Code),
		noticeformat.Field("地址", oneLine(f.Sole.Address)),
	)

	n.Section("公示期限", blocks.Text(n.periodText("single_notice")))
	lines := []string{"有异议的，请在公示期内书面向采购人提出，同时抄送财政部门。"}
	for _, e := range f.SoleExperts {
		lines = append(lines, fmt.Sprintf("专业人员%s（%s，%s）的论证意见：%s",
			e.Name, e.Employer, e.Title, procedure.FullStop(e.Opinion)))
	}

	n.Section("其他补充事宜", blocks.Text(lines...))
	n.Section(
		"联系方式",
		blocks.Text("1. 采购人"),
		f.Contact.Lines().Or(noticeformat.EmptySection),
		blocks.Text("2. 财政部门"),
		f.Finance.Lines().Or(noticeformat.EmptySection),
		blocks.Text("3. 采购代理机构"),
		f.Agency.lines().Or(noticeformat.EmptySection),
	)
}

// writeCorrection writes a correction notice: the old and new wording that the user typed, and the terms
// changed in the form.
func (n *notice) writeCorrection() (err error) {
	f, was := n.form, n.form
	if answer, _ := n.state.LastAnswer(Change.Name); answer.Previous != nil {
		if was, err = Parse(answer.Previous); err != nil {
			return err
		}
	}

	what, changes := "采购文件", f.changesSince(was, n.state)
	if len(changes) > 0 {
		what = "采购公告、采购文件"
	}
	first := ""
	if invitation := n.state.currentRound().Invitation; invitation != nil {
		first = calendar.DateOf(invitation.At).Long()
	}

	n.Section(
		"项目基本情况",
		noticeformat.Field("原公告的采购项目编号", n.projectNumber()),
		noticeformat.Field("原公告的采购项目名称", n.projectTitle()),
		noticeformat.Field("首次公告日期", first),
	)

	n.Section(
		"更正信息",
		noticeformat.Field("更正事项", what),
		noticeformat.Field("原内容", f.ChangeWas),
		noticeformat.Field("更正内容", f.Change),
		changes,
		noticeformat.Field("更正日期", n.day().Long()),
	)
	scoring := ""
	if f.hasOwnScoring() || n.state.ScoringPublished {
		scoring = f.scoringParagraph(n.state)
	}

	n.facts.Scoring = scoring != ""
	unchanged := ""
	if !f.Has(ChangeRewritesNeed) {
		unchanged = unchangedByClarification
	}

	n.Section("其他补充事宜", noticeformat.Field(f.offerWord()+"截止时间", f.closingInBeijingTime()),
		blocks.Text(unchanged, scoring))
	n.writeContacts()
	return nil
}

// changesSince compares f's published terms with those of was, an earlier form. It returns an "old" and a "new" row for
// each that differs.
func (f Form) changesSince(was Form, s State) (rows blocks.Body) {
	for _, c := range []struct{ title, old, now string }{
		{title: "截止和开启时间", old: was.closingInBeijingTime(), now: f.closingInBeijingTime()},
		{title: "地点", old: oneLine(was.Place), now: oneLine(f.Place)},
		{title: "最高限价", old: was.ceilingText(), now: f.ceilingText()},
		{title: "联系方式", old: oneLine(was.Contact.Lines().String()), now: oneLine(f.Contact.Lines().String())},
		{title: "评审办法", old: was.publishedScoringText(s), now: f.publishedScoringText(s)},
	} {
		if c.old != c.now {
			rows = blocks.Join(rows, noticeformat.Field(c.title+"原为", cmp.Or(c.old, noticeformat.EmptySection)),
				noticeformat.Field(c.title+"现为", cmp.Or(c.now, noticeformat.EmptySection)))
		}
	}
	return rows
}

func (n *notice) writeCancellation() {
	n.Section("项目基本情况", noticeformat.Field("采购项目编号", n.projectNumber()), noticeformat.Field("采购项目名称", n.projectTitle()))
	n.Section("项目终止的原因", blocks.Text(n.form.voidReason(n.state)))
	deposits := ""
	if n.form.Deposit > 0 {
		n.facts.Refund = true
		deposits = fmt.Sprintf("应当退还的保证金，自本公告发布之日起 %d 个工作日内退还，请按下列联系方式办理。",
			n.state.pack.Figures[Losers.Within.Figure].Value)
	}
	n.Section("其他补充事宜", blocks.Text(n.state.voidResultText(), deposits))
	n.writeContacts()
}
