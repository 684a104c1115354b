package purchase

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
)

// The stages in which the service is given. Each part of the contract goes through the first four.
var (
	Opinion = procedure.Stage{Name: "opinion", Title: "服务对象意见", Segment: "履约", Does: "听取服务对象的意见，评价服务；意见照原话随验收结果公布", Seat: communityDirectors, Sign: procedure.Collect,
		Basis:  newBasis(lawNeed+"第二十四条、"+lawDetail+"第四十五条：公共服务的验收邀请服务对象参与；期限为本平台设定的 5 个工作日", "D"),
		Within: Workdays("served"), RemindDays: 1, EscalateTo: buyer, Silence: procedure.Noted,
		Options: []procedure.Option{
			{Answer: procedure.Satisfied, Label: "满意", Effect: procedure.Forward, Then: []string{Accepted}},
			{Answer: procedure.Fair, Label: "基本满意", Effect: procedure.Forward, Then: []string{Accepted}},
			{Answer: procedure.Dissatisfied, Label: "不满意", Effect: procedure.Forward, Opinion: true, Danger: true, Then: []string{Accepted}},
		}}
	Acceptance = procedure.Stage{Name: Accepted, Title: "验收", Segment: "履约", Does: "逐项验收，公布结果", Seat: buyer, EscalateTo: head,
		Basis:  newBasis(lawDetail+"第四十五条：按合同逐项验收，公共服务的验收结果向社会公告；期限为本平台设定的 10 个工作日", "D"),
		Within: Workdays("acceptance"), RemindDays: 2,
		Editing: procedure.Editing{Corrects: true, Asks: []string{"checked"}, Anew: true},
		Options: []procedure.Option{{Answer: procedure.Submit, Label: "登记验收结果并公布", Said: "已登记", Effect: procedure.Forward, Then: []string{"payment"},
			After: "支付，期限按合同的约定从验收日算起；有不合格项目的，先整改"}}}
	Rectify = procedure.Stage{Name: "rectify", Title: "整改", Segment: "履约", Does: "督促供应商整改没有通过的项目", Seat: buyer, EscalateTo: head,
		Basis: newBasis("本平台设定：验收没有通过的，10 个工作日内整改，再次验收", "D"), Within: Workdays("rectification"), RemindDays: 2,
		Options: []procedure.Option{{Answer: procedure.Submit, Label: "已整改，再次验收", Said: "已整改", Effect: procedure.Forward, Opinion: true, Then: []string{Accepted}}}}
	Payment = procedure.Stage{Name: "payment", Title: "支付", Segment: "履约", Does: "按合同支付本期款项", Seat: buyer, EscalateTo: head,
		Basis:  newBasis("保障中小企业款项支付条例（2025年修订）第九条、第十条：合同约定验收后付款的，自验收合格之日起 30 日内", "T"),
		Within: newSpan("payment", calendar.Day), RemindDays: 5,
		Options: []procedure.Option{{Answer: procedure.Paid, Label: "已支付", Said: "已支付", Effect: procedure.Forward}}}
	Performance = procedure.Stage{Name: "performance", Title: "绩效评价", Segment: "归档", Does: "评价这次购买服务的绩效", Seat: buyer, EscalateTo: head,
		Basis: newBasis("本平台设定：全部验收后 20 个工作日内；结果作为以后年度预算和选择供应商的依据", "D"), Within: Workdays("performance"), RemindDays: 3,
		Options: []procedure.Option{{Answer: procedure.Submit, Label: "提交绩效报告", Said: "已评价", Effect: procedure.Forward, Opinion: true, Then: []string{"archive"}}}}
	Archive = procedure.Stage{Name: "archive", Title: "归档", Segment: "归档", Does: "整理采购文件并归档，至少保存 15 年", Seat: buyer, EscalateTo: head,
		Basis: newBasis(lawBuy+"第四十二条；期限为本平台设定的 10 个工作日", "D"), Within: Workdays("archiving"), RemindDays: 2, Options: submitOptions("已归档", "已归档")}
)

// reportAndArchive returns the last stage of version 2, which takes the place of Performance and Archive.
func reportAndArchive() procedure.Stage {
	s := Archive
	s.Title, s.Does = "绩效评价和归档", "评价这次购买服务的绩效，整理采购文件并归档，至少保存 15 年"
	s.Basis, s.Within = newBasis(lawBuy+"第四十二条；绩效评价和期限为本平台设定：全部验收后 20 个工作日内", "D"), Performance.Within
	s.Options = []procedure.Option{{Answer: procedure.Submit, Label: "提交绩效评价，归档", Said: "已评价、归档", Effect: procedure.Forward, Opinion: true}}
	return s
}

// terminationWithNotice returns the stage Termination of version 2, whose answer also publishes the notice of TerminationNotice. Until
// then the entry in the ledger can be reversed.
func terminationWithNotice() procedure.Stage {
	s := Termination
	s.Title, s.Does = "解除合同公告", TerminationNotice.Does
	s.Basis, s.Within, s.RemindDays = TerminationNotice.Basis, TerminationNotice.Within, TerminationNotice.RemindDays
	s.Optional, s.Undated = false, ""
	s.Options = slices.Clone(s.Options)
	publish := &s.Options[0]
	publish.Answer, publish.Label, publish.Said, publish.Then = procedure.Publish, "公告解除合同", "已解除、公告", nil
	publish.After = "没有履行的部分不再评价和验收；合同里的解除不能再冲销"
	return s
}

// stageAnnouncingTermination returns the stage whose answer publishes the notice of a termination.
func (f Form) stageAnnouncingTermination() procedure.Stage {
	if purchasing.IsVersion2(f.Version) {
		return terminationWithNotice()
	}
	return TerminationNotice
}

// finalAccountByLedger returns the stage FinalAccount of version 2, which the system ends if a superior's review has settled the money.
func finalAccountByLedger() procedure.Stage {
	s := FinalAccount
	s.EndsWhenReady = true
	return s
}

// FiledWith is the seat that gets a signed contract for its records (备案), and the report of a result that a 质疑 has changed. In
// version 2 the contract's notice sends it a copy.
func FiledWith() procedure.Seat { return finance }

// Cashier is the seat that pays beside the buyer in version 2.
func Cashier() procedure.Seat {
	return procedure.Seat{Role: procedure.StreetCashier, Where: procedure.AtInitiator}
}

// The waits between the signing and the end of the service.
const (
	WaitBegin   = "begin"
	WaitService = "service"
)

// The stages of a contract that ends early. Ground, day and sums are entered in its book, and read there.
var (
	Termination = procedure.Stage{Name: purchasing.TerminationStage, Title: "解除合同", Segment: "履约", Does: "确认合同已经解除，停止后续履行", Seat: buyer, EscalateTo: head,
		Basis: newBasis(lawBuy+"第五十条，民法典第五百六十二条、第五百六十三条", "T"), Undated: "解除的事由发生时办理",
		Editing: procedure.Editing{Corrects: true, Asks: []string{"terminated_on"}}, Optional: true, Binding: true,
		Options: []procedure.Option{
			{Answer: procedure.Submit, Label: "合同已解除，停止履行", Said: "已解除", Effect: procedure.Forward, Opinion: true, Danger: true, Then: []string{"termination_notice"}},
			{Answer: procedure.Abandon, Label: "暂不办理", Said: "暂不办理", Effect: procedure.Stop, After: "办件照原样继续办理"},
		},
		Amends: &procedure.Amendment{
			During:          []string{WaitBegin, WaitService, Opinion.Name, Acceptance.Name, Rectify.Name, Payment.Name},
			BeforeExecution: []string{Contract.Name, Copy.Name, Winner.Name}, // these duties can outlast the contract
			Closed:          "只有已经签订、还没有履行完的合同可以解除。供应商拒绝签订的，在「签订合同」里登记；因质疑、投诉暂停的，等处理完毕再办"}}
	TerminationNotice = procedure.Stage{Name: "termination_notice", Title: "解除公告", Segment: "履约", Does: "公告合同已经解除", Seat: buyer, EscalateTo: head,
		Basis: newBasis("财办库〔2023〕243号：合同变更后 2 个工作日内公告，解除参照办理", "D"), Within: Workdays("contract_notice"), RemindDays: 1, Options: publishOnlyOptions("公告解除合同")}
	TerminationFiling = procedure.Stage{Name: "termination_filing", Title: "解除备案", Segment: "履约", Does: "把解除合同的情况报财政部门；供应商没有正当理由不履行的，一并报告", Seat: buyer, EscalateTo: head,
		Basis: newBasis("本平台设定：参照"+lawBuy+"第四十七条，7 个工作日内报财政部门", "D"), Within: Workdays("contract_filing"), RemindDays: 2, Options: submitOptions("已报财政部门", "已报告")}
	FinalAccount = procedure.Stage{Name: "final_account", Title: "解除后结清", Segment: "履约", Does: "付清已验收的款项，收回多付的预付款", Seat: buyer, EscalateTo: head,
		Basis: newBasis("民法典第五百六十六条；期限为本平台设定的 30 日", "D"), Within: newSpan("payment", calendar.Day), RemindDays: 5,
		Options: []procedure.Option{{Answer: procedure.Submit, Label: "款项已结清", Said: "已结清", Effect: procedure.Forward}}}
)
