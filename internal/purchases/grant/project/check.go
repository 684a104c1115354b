package project

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/grant"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
)

// This file validates the form of a funded project at each stage. It compares the form with the call for proposals
// that granted the money, and with the contract ledger, the register of acceptances and payments.

// Context is what a form is validated against.
type Context struct {
	Today   calendar.Date
	Pack    rules.Pack
	Call    *grant.Form   // nil: there is no such call
	Granted calendar.Date // the day on which the project was opened
	Paid    int64         // the sum paid before the settlement, from the contract ledger
	Spent   *int64        // the expenses that the ledger recognises; nil before the settlement
	// Accepted are the ledger's verdicts on the last instalment. Heard users took part in that acceptance, and
	// Satisfied of them were satisfied.
	Accepted         []purchase.Checked
	Heard, Satisfied int64
	Assessed         bool // the case has recorded an acceptance
	// HeardInAll and SatisfiedInAll are the sums over several acceptances. The clerk may enter them if the
	// people were different.
	HeardInAll, SatisfiedInAll int64
}

// checker collects the findings on a form at a stage.
type checker struct {
	Context
	form Form
	procedure.Findings
	derived map[string]any // the values that are stored with the answer
}

// stageChecks says what is done with the form at each stage that has one; the empty stage is the filing.
var stageChecks = map[string]struct {
	booked  bool // the stage's check needs the contract ledger
	check   func(*checker)
	propose func(*checker) map[string]any // values for the fields that nobody has filled in yet; may be nil
}{
	"":               {check: (*checker).checkFiling},
	Agreement.Name:   {check: (*checker).checkAgreement, propose: (*checker).agreementDefaults},
	Acceptance.Name:  {booked: true, check: (*checker).checkAcceptance, propose: (*checker).acceptanceDefaults},
	Restatement.Name: {booked: true, check: (*checker).deriveRestatement, propose: (*checker).restatementDefaults},
	Settlement.Name:  {booked: true, check: (*checker).checkSettlement, propose: (*checker).settlementDefaults},
}

// Check validates a form at a stage; the empty stage is the filing.
func Check(f Form, stage string, c Context) (result hook.Check) {
	ch := checker{Context: c, form: f}
	at := stageChecks[stage]
	if at.check != nil {
		at.check(&ch)
	}
	if at.propose != nil {
		result.Proposed = at.propose(&ch)
	}
	if stage == Acceptance.Name && purchase.CountRefused(f.Checked) > 0 {
		result.Next = "下一步：验收整改；无法整改的，结算时核减。"
	}
	result.Findings, result.Derived = ch.Findings, ch.derived
	return result
}

// checkFiling blocks a project whose call or rank does not exist, or whose grant is not positive or exceeds the
// amount asked for.
func (ch *checker) checkFiling() {
	if ch.Call == nil {
		ch.Block("project.call", "call", "未找到该编号的公益创投办件")
		return
	}
	if p, there := ch.Call.ProposalAt(ch.form.Place); !there || ch.form.Fen < 1 || ch.form.Fen > p.Price {
		ch.Block("project.place", "place", "资助名单中无第 %d 名，或金额不符", ch.form.Place)
	}
}

// agreementDefaults returns suggested communities, dates and instalments by form field. The term follows the signing
// day, and the mid-term review follows the term. The dates are proposed for a filled form too, since it may hold the
// proposals for another signing day.
func (ch *checker) agreementDefaults() map[string]any {
	if ch.Call == nil {
		return nil
	}

	f := ch.form
	from, until := remainingTerm(ch.Call.From, ch.Call.Until, cmp.Or(f.SignedOn, ch.Today))
	start, end := cmp.Or(f.From, from), cmp.Or(f.Until, until)
	proposed := map[string]any{
		"communities": ch.Call.Communities(),
		"from":        from,
		"until":       until,
		"mid":         start.AddDays(start.DaysUntil(end) / 2),
	}

	if f.Rest == 0 { // a complete agreement has a last instalment, and may lack the others
		proposed["first"], proposed["second"], proposed["rest"] = splitInstalments(f.Fen, ch.Pack)
	}
	return proposed
}

// checkAgreement checks the agreement's communities and dates, that the instalments add up to the grant, and that
// the last is not 0.
func (ch *checker) checkAgreement() {
	f := ch.form
	if len(f.Communities) == 0 ||
		(ch.Call != nil && slices.ContainsFunc(f.Communities, func(c string) bool {
			return !slices.Contains(ch.Call.Communities(), c)
		})) {
		ch.Block("project.communities", "communities", "请从征集公告所列社区中选择项目的服务社区")
	}

	ch.checkSigningDay()
	ch.checkTerm()

	switch sum := f.First + f.Second + f.Rest; {
	case min(f.First, f.Second, f.Rest) < 0 || max(f.First, f.Second, f.Rest) > f.Fen || sum != f.Fen:
		for _, field := range f.listInstalmentsToMend() {
			ch.Block("project.sum", field, "首期款、中期款和尾款合计须等于资助金额 %s 元", rules.Yuan(f.Fen))
		}
	case f.Rest == 0:
		ch.Block("project.sum", "rest", "须预留尾款，在验收后支付")
	}
}

// checkSigningDay blocks a signing that lies in the future. It finds one irregular that preceded the publication of the
// list of grants, or followed the start of the project.
func (ch *checker) checkSigningDay() {
	f := ch.form
	signed := cmp.Or(f.SignedOn, ch.Today)
	if signed.After(ch.Today) {
		ch.Block("project.signed", "signed_on", "签订日期不得晚于今日")
		return
	}

	if signed.Before(ch.Granted) {
		ch.Irregular(purchases.CodeSignedUnapproved, "signed_on",
			"协议于%s签订，早于确定资助之日（%s），须经街道负责人复核后方可拨付", signed.Long(), ch.Granted.Long())
	}
	if !f.From.IsZero() && f.From.Before(signed) {
		ch.Irregular(purchases.CodeBegunUnsigned, "from",
			"项目自%s开始，早于协议签订日期（%s），须经街道负责人复核后方可拨付", f.From.Long(), signed.Long())
	}
}

// checkTerm blocks a term that is missing or reversed, or has its midterm review outside. The agreement is signed, so
// any other term is recorded as it is.
func (ch *checker) checkTerm() {
	f := ch.form
	switch {
	case f.From.IsZero() || f.Until.IsZero():
		purchases.RequireTerm(&ch.Findings, "项目", f.From, f.Until)
	case f.Until.Before(f.From):
		ch.Block("grant.term", "until", "项目结束日期不得早于开始日期")
	case !f.Mid.After(f.From) || !f.Mid.Before(f.Until):
		ch.Block("project.mid", "mid", "中期评估须在项目开始后、结束前进行")
	default:
		ch.warnOfUnusualTerm()
	}
}

// warnOfUnusualTerm reports a term that is longer than the rules allow, is far ahead, is over, or ends after the
// call's.
func (ch *checker) warnOfUnusualTerm() {
	f, most := ch.form, int(ch.Pack.Figures["project_term"].Value)
	if !f.Until.Before(f.From.AddMonths(most)) {
		ch.Irregular("grant.term", "until", "项目最长 %d 个月，应于%s前结束，协议约定的期限已超出（%s）",
			most, f.From.AddMonths(most).Long(), ch.Pack.Local.Citation("project_term"))
	}

	var later procedure.Findings
	if ch.Call != nil {
		approved := purchases.ApprovedTerms{From: ch.Call.From, Until: ch.Call.Until}
		later = approved.FindLaterEnd(cmp.Or(f.SignedOn, ch.Today), f.From, f.Until)
		ch.Findings = append(ch.Findings, later...)
	}

	switch {
	case f.From.After(ch.Today.AddMonths(most)):
		ch.Warn("grant.term", "from", "项目开始日期距今超过 %d 个月，请核对年份", most)
	case f.Until.Before(ch.Today):
		ch.Warn("grant.term", "until", "项目已于%s结束，请核对日期。登记后仍须依次办理拨款、评估和验收", f.Until.Long())
	case ch.Call != nil && f.Until.After(ch.Call.Until) && len(later) == 0:
		ch.Warn("project.term_later", "until",
			"征集公告规定项目于%s结束，所填日期晚于该日。请核对协议，并确认经费届时仍可使用", ch.Call.Until.Long())
	}
}

// listInstalmentsToMend returns the fields that a wrong sum is reported at: the empty instalments if the sum is too
// small, or else the last one.
func (f Form) listInstalmentsToMend() (fields []string) {
	isShort := f.First+f.Second+f.Rest < f.Fen
	if isShort && f.First == 0 {
		fields = append(fields, "first")
	}
	if isShort && f.Second == 0 {
		fields = append(fields, "second")
	}
	if len(fields) == 0 || f.Rest == 0 {
		fields = append(fields, "rest")
	}
	return fields
}

// acceptanceDefaults returns the contract ledger's verdicts and participant counts by form field, or nil if the
// form has verdicts.
func (ch *checker) acceptanceDefaults() map[string]any {
	if len(ch.form.Checked) > 0 || len(ch.Accepted) == 0 {
		return nil
	}
	return map[string]any{"checked": ch.Accepted, "heard": ch.Heard, "satisfied": ch.Satisfied}
}

// checkAcceptance checks that every item has the ledger's verdict, and that users of the service took part.
func (ch *checker) checkAcceptance() {
	f := ch.form
	if len(f.Checked) == 0 {
		ch.Block("form.required", "checked", "请按协议逐项填写验收结果")
	}

	seen := map[string]bool{}
	for i, c := range f.Checked {
		name := strings.TrimSpace(c.Item)
		switch {
		case name == "" || seen[name]:
			ch.Block("project.item", "checked", "第 %d 项的名称未填写或重复", i+1)
		case !c.Passed && strings.TrimSpace(c.Note) == "":
			ch.Block("project.item", "checked", "“%s”不合格，请写明原因", name)
		}
		seen[name] = true
	}

	if f.Heard < 1 || f.Heard > 1_000_000 || f.Satisfied < 0 || f.Satisfied > f.Heard {
		ch.Block("project.heard", "heard",
			"验收须有服务对象参加，请填写听取意见的人数和其中满意的人数（系统默认）")
	}
	if len(ch.Accepted) > 0 && !slices.Equal(f.Checked, ch.Accepted) {
		ch.Block("project.booked", "checked", "验收结果以合同台账中登记的为准，此处不得另行填写：%s",
			strings.Join(purchase.Verdicts(ch.Accepted), "；"))
	}

	isSum := f.Heard == ch.HeardInAll && f.Satisfied == ch.SatisfiedInAll
	if ch.Heard > 0 && !isSum && (f.Heard != ch.Heard || f.Satisfied != ch.Satisfied) {
		ch.Block("project.booked", "heard",
			"合同台账登记的验收有 %d 名服务对象参加、%d 人满意。人数以台账为准，此处不得另行填写", ch.Heard, ch.Satisfied)
	}
	if refused := purchase.CountRefused(f.Checked); refused > 0 {
		ch.Warn("project.refused", "checked", "%d 项不合格：整改后再次验收，或结算时核减", refused)
	}
}

// settlementDefaults returns the ledger's recognised expenses as the suggested value of the field spent, or nil
// if it is filled in.
func (ch *checker) settlementDefaults() map[string]any {
	if ch.form.Spent != nil || ch.Spent == nil {
		return nil
	}
	return map[string]any{"spent": *ch.Spent}
}

// checkSettlement checks the recognised expenses, and states the amount still to be paid or refunded.
func (ch *checker) checkSettlement() {
	f := ch.form
	switch {
	case f.Spent == nil:
		ch.Block("form.required", "spent", "请填写认定的支出，无支出的填 0")
	case *f.Spent < 0 || *f.Spent > f.Fen:
		ch.Block("project.spent", "spent", "认定的支出须在 0 至资助金额 %s 元之间", rules.Yuan(f.Fen))
	case ch.Spent != nil && *ch.Spent != *f.Spent:
		ch.Block("project.spent", "spent", "合同台账中结算认定的支出为 %s 元，此处须与其一致", rules.Yuan(*ch.Spent))
	case *f.Spent > ch.Paid:
		ch.Fine("project.rest", "spent", "已拨付 %s 元，还须拨付尾款 %s 元",
			rules.Yuan(ch.Paid), rules.Yuan(*f.Spent-ch.Paid))
	case *f.Spent < ch.Paid:
		ch.Warn("project.refund", "spent", "已拨付 %s 元，社会组织须退回结余 %s 元",
			rules.Yuan(ch.Paid), rules.Yuan(ch.Paid-*f.Spent))
	default:
		ch.Fine("project.even", "spent", "已拨付金额与支出相等，无需补付或退回")
	}
}
