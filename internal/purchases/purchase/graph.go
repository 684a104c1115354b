package purchase

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
	"gongzhi/rules"
)

// This file declares the flowchart of a purchase that pages show. It does not control the workflow.

var (
	withIntentTask = graph.Facts(func(f Facts) bool { return f.Has(IntentByTask) && f.NeedsIntent() })
	withTwoReviews = graph.Facts(func(f Facts) bool { return f.Has(TwoReviews) })
	negotiated     = graph.Facts(func(f Facts) bool { return f.Lots == 0 && isNegotiated(f.Channel) })
	tendered       = graph.Facts(func(f Facts) bool { return f.Lots == 0 && f.Channel == rules.Tender })
	awaitsProtests = graph.Facts(func(f Facts) bool { return UnderProcurementLaw(f.Channel) && f.Has(SigningWaits) })
	awaitsDisplay  = graph.Facts(func(f Facts) bool { return !UnderProcurementLaw(f.Channel) && f.Has(SigningWaits) })
	fromSoleSource = graph.Facts(func(f Facts) bool { return f.Channel == rules.SoleSource })
	inCompetition  = graph.Facts(func(f Facts) bool { return f.Channel != rules.SoleSource })
	mayBeReported  = graph.Facts(Facts.MayBeReported)
	withDeposit    = graph.Facts(func(f Facts) bool { return f.Deposit })
	paysCancelled  = graph.Facts(func(f Facts) bool { return len(f.Cancelled) > 0 && f.Has(CancelledPartIsPaid) })
	skipsCancelled = graph.Facts(func(f Facts) bool { return len(f.Cancelled) > 0 && !f.Has(CancelledPartIsPaid) })
	announcesApart = graph.Facts(func(f Facts) bool {
		return !f.TerminatedOn.IsZero() && f.Has(TerminationNoticeApart)
	})
	withLots       = graph.Facts(func(f Facts) bool { return f.Lots > 0 })
	withoutLots    = graph.Facts(func(f Facts) bool { return f.Lots == 0 })
	inSeveralParts = graph.Facts(func(f Facts) bool { return len(f.Parts) > 1 })
	asRenewal      = graph.Facts(func(f Facts) bool { return f.Renewal })
	mayBeRenewed   = graph.Facts(func(f Facts) bool { return !f.RenewsAfter.IsZero() })
	filedByHand    = graph.Facts(func(f Facts) bool { return UnderProcurementLaw(f.Channel) && f.Has(FilingByTask) })
	reportsApart   = graph.Facts(func(f Facts) bool { return f.Has(PerformanceApart) })
	wasTerminated  = graph.Facts(func(f Facts) bool { return !f.TerminatedOn.IsZero() })
)

// titled returns a stage with the title of its step in the flowchart, which serves every version.
func titled(s procedure.Stage, title string) procedure.Stage {
	s.Title = title
	return s
}

var flowchart = graph.New(
	graph.Step(Voices).With(NoticeNeed).Maybe(),
	graph.Step(Need).Ends(procedure.Abandon, procedure.Withdrawn, "不再采购"),

	graph.Step(Funding).On(procedure.Return, Need.Name).Ends(procedure.Refuse, procedure.Rejected, "无预算"),
	graph.Step(Counsel).On(procedure.Return, Need.Name),
	graph.Optional(Publicity).Only(withIntentTask),
	graph.Step(Review, General, Focused).On(procedure.Return, Need.Name).Also("", Review.Name).For(withTwoReviews),
	graph.Step(RenewalTerms).Exception().Entry().Then(RenewalFunding.Name).
		Ends(procedure.Abandon, procedure.Rejected, "不再续签"),
	graph.Step(RenewalFunding).Exception().Then(Signature.Name).On(procedure.Return, RenewalTerms.Name).
		Ends(procedure.Refuse, procedure.Rejected, "无预算"),

	// A lot begins here.
	graph.Wait("start", "公告前的等待期").In(Invitation.Segment).Maybe().Entry().
		Also("", AgencyReport.Name).For(mayBeReported),
	graph.Step(Invitation).If("内容变更，重新审查", Funding.Name).On(ByReport, AgencyReport.Name).For(mayBeReported),
	graph.Step(AgencyReport).Exception().RecordsOthers().Only(mayBeReported).Then(Invitation.Name),
	graph.Wait("single", "单一来源公示").When("单一来源的", fromSoleSource),
	graph.Step(Objections).When("单一来源的", fromSoleSource).On(Hold, Again.Name).For(withoutLots).
		On(Hold, graph.WaitID(procedure.WaitChild)).For(withLots),
	graph.Wait("offers", "递交响应文件").
		By("供应商").
		Maybe().Also("划分采购包的", graph.WaitID(procedure.WaitChild)).
		For(withLots),
	graph.Wait(procedure.WaitChild, "各采购包办理").Exception().Maybe().Then(graph.Finish),
	graph.Step(Opening).Only(withoutLots).If("家数不足", Again.Name),
	graph.Step(Evaluation).If("", Again.Name),
	graph.Step(Award).On(Next, Award.Name).As("").On(Anew, Again.Name).As("").If("", Again.Name),
	graph.Step(Notice),
	graph.Step(Again).Exception().On(procedure.Submit, graph.WaitID("start")).As("重新公告").If("", Funding.Name).
		Ends(procedure.Abandon, procedure.Rejected, "不再采购"),
	graph.Optional(Change).Only(inCompetition),
	graph.Optional(Count).Only(tendered),
	graph.Step(FinalCall).WhenNeeded().With(WaitFinal).Only(negotiated),
	graph.Optional(Retry).Only(withLots),
	graph.Wait(procedure.WaitRemedy, "因质疑、投诉暂停").WhenNeeded(),

	graph.Wait("challenge", "质疑期").In(Signature.Segment).When("依法采购的", awaitsProtests),
	graph.Wait("display", "拟定供应商公示").When("其他方式的", awaitsDisplay),
	graph.Step(Signature).On(Declined, Award.Name).As("拒绝签订").EndsIf(procedure.Rejected, "不再续签").For(asRenewal),
	graph.Together(
		graph.Step(Contract),
		graph.Step(Winner).When("收取保证金的", withDeposit),
		graph.Step(Copy).When("依法采购的", filedByHand),
		graph.Wait(WaitBegin, "等待服务开始").Maybe()),
	graph.Optional(Losers).Only(withDeposit),
	graph.Optional(Forfeit).Only(withDeposit),

	graph.Wait(WaitService, "提供服务").
		In(Payment.Segment).
		By("供应商").
		Maybe().If("本期取消", Payment.Name).
		For(paysCancelled).
		If("本期取消", graph.WaitID(WaitService)).
		For(skipsCancelled).
		If("", Archive.Name).
		For(skipsCancelled),
	graph.Step(Opinion).If("", Payment.Name).For(paysCancelled).
		If("", graph.WaitID(WaitService)).For(skipsCancelled).If("", Archive.Name).For(skipsCancelled),
	graph.Step(Acceptance).If("不合格", Rectify.Name),
	graph.Step(Rectify).Exception().Then(Acceptance.Name),
	graph.Step(Payment).If("下一期", graph.WaitID(WaitService)).For(inSeveralParts),
	graph.Optional(ContractChange, titled(Termination, "解除合同"), Restatement),
	graph.Optional(Appraisal).Only(mayBeRenewed),
	graph.Optional(TerminationNotice).Only(announcesApart),
	graph.Optional(TerminationFiling, FinalAccount).Only(wasTerminated),
	graph.Background(WaitRenewal),

	graph.Step(Performance).Only(reportsApart).Maybe(),
	graph.Step(titled(Archive, "归档")),
	graph.End(procedure.Revoked),
)
