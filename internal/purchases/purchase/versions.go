package purchase

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// A case keeps the version of the steps under which it was filed. This file lists how the earlier versions of a
// purchase differ from the current one, and adapts the stages for them.

// The ways in which earlier versions of a purchase differ from today's steps.
const (
	// TwoReviews: the review group answers General and Focused instead of Review.
	TwoReviews procedure.Difference = "two reviews"
	// IntentByTask: the buyer publishes the intention at Publicity, before the review group is asked.
	IntentByTask procedure.Difference = "intent by task"
	// LateScoring: the scoring rules are not reviewed with the need, need no standards, and may change
	// until the opening.
	LateScoring procedure.Difference = "late scoring"
	// ChangeRewritesNeed: the stage Change may rewrite the need and the qualifications, and not only clarify them.
	ChangeRewritesNeed procedure.Difference = "a change rewrites the need"
	// AllDeclareSize: in a purchase reserved for small and medium firms, every valid offer needs the firm's
	// declaration of its size (中小企业声明函), and not only the first.
	AllDeclareSize procedure.Difference = "all declare their size"
	// NoForfeit: nobody is asked about the deposit of a winner who refuses to sign.
	NoForfeit procedure.Difference = "no forfeit"
	// FilingByTask: the buyer files the contract at Copy, and the contract's notice sends no copy to finance.
	FilingByTask procedure.Difference = "filing by task"
	// UnnumberedAcceptances: the form does not record to which part an acceptance belongs.
	UnnumberedAcceptances procedure.Difference = "unnumbered acceptances"
	// CancelledPartIsPaid: a cancelled part still has its Payment, which confirms that nothing is owed.
	CancelledPartIsPaid procedure.Difference = "a cancelled part is paid"
	// TerminationNoticeApart: Termination only confirms the end of a contract, and TerminationNotice publishes it.
	TerminationNoticeApart procedure.Difference = "termination notice apart"
	// PerformanceApart: the service is evaluated at Performance, and Archive only archives.
	PerformanceApart procedure.Difference = "performance apart"
	// AwardFromEntry: the period of Award runs from the entry of the step before it, so silence always ends it.
	AwardFromEntry procedure.Difference = "award from entry"
	// SigningWaits: the task Signature opens only when the period for challenging the result is over.
	SigningWaits procedure.Difference = "signing waits"
	// NoAgencyReport: a finished tender is entered step by step, and the consultation on the need is always held here.
	NoAgencyReport procedure.Difference = "no agency report"
	// ApprovalsOfToday: the need and its reviews cannot name an earlier day.
	ApprovalsOfToday procedure.Difference = "approvals of today"
	// InvitationFromItsTask: the buyer's own invitation cannot name a day of the wait before its task.
	InvitationFromItsTask procedure.Difference = "invitation from its task"
	// OpinionWithoutObjection: Objections lacks the answer Unopposed, so it always needs an opinion.
	OpinionWithoutObjection procedure.Difference = "opinion without objection"
)

var versions = procedure.Versions{
	{ // version 1
		TwoReviews, IntentByTask, LateScoring, ChangeRewritesNeed, AllDeclareSize, NoForfeit, FilingByTask,
		UnnumberedAcceptances, CancelledPartIsPaid, TerminationNoticeApart, PerformanceApart,
		purchases.LedgerByHand, purchases.NoCashier,
	},
	{purchases.EarlyEntriesByHand}, // version 2
	{purchases.UnreviewedDepartures, purchases.UncountedPassedDeadlines, AwardFromEntry},             // version 3
	{SigningWaits, NoAgencyReport, ApprovalsOfToday, InvitationFromItsTask, OpinionWithoutObjection}, // version 4
}

// Has reports whether the case's version differs from today's steps by d.
func (f Form) Has(d procedure.Difference) bool { return versions.Of(f.Version).Has(d) }

// Has reports whether the case's version differs from today's steps by d.
func (f Facts) Has(d procedure.Difference) bool { return versions.Of(f.Version).Has(d) }

// The stages that only earlier versions ask.
var (
	Publicity = procedure.Stage{
		Name:       Intent,
		Title:      "采购意向公开",
		Segment:    "审查",
		Does:       "公开采购意向",
		Shows:      []string{"need", "budget", "start", "reserve"},
		Seat:       buyer,
		EscalateTo: head,
		Basis:      newBasis("财库〔2020〕10号：原则上不得晚于采购活动开始前 30 日", rules.ExcerptRead).WithFigure("intent"),
		Undated:    "公开满 30 日方可开始采购，请尽早办理",
		Options:    publishOnlyOptions("公开采购意向"),
	}
	General = procedure.Stage{
		Name:       "general",
		Title:      "一般性审查",
		Segment:    "审查",
		Does:       "审查需求和实施计划是否完整、程序是否合规",
		Shows:      reviewedFields,
		Seat:       reviewers,
		EscalateTo: head,
		Basis:      newBasis(lawNeed+"第二十九条、第三十条；期限为系统默认的 5 个工作日", rules.Default),
		Within:     procedure.Workdays("review"),
		RemindDays: 2,
		Options: []procedure.Option{
			{
				Answer: procedure.Agree,
				Label:  "通过，转入重点审查",
				Said:   "通过",
				Effect: procedure.Forward,
				Then:   []string{"focused"},
			},
			sendBackOption("未通过，修改后再审"),
		},
	}
	Focused = procedure.Stage{
		Name:       "focused",
		Title:      "重点审查",
		Segment:    "审查",
		Does:       "审查非歧视性、竞争性、政策落实情况和履约风险",
		Shows:      reviewedFields,
		Seat:       reviewers,
		EscalateTo: head,
		Basis:      newBasis(lawNeed+"第三十一条：面向公众的服务须开展重点审查；期限为系统默认的 5 个工作日", rules.Default),
		Within:     procedure.Workdays("review"),
		RemindDays: 2,
		Options: []procedure.Option{
			{
				Answer:     procedure.Agree,
				Label:      "通过，可以采购",
				Said:       "通过",
				Effect:     procedure.Forward,
				Attachment: true,
				Then:       []string{Start},
			},
			sendBackOption("未通过，修改后再审"),
		},
	}
	Copy = procedure.Stage{
		Name:       "contract_filing",
		Title:      "合同备案",
		Segment:    "签约",
		Does:       "将合同副本报财政部门备案",
		Shows:      agreedFields,
		Seat:       buyer,
		EscalateTo: head,
		Basis:      newBasis(lawBuy+"第四十七条", rules.TextRead),
		Within:     procedure.Workdays("contract_filing"),
		RemindDays: 2,
		Options:    submitOptions("已报财政部门备案", "已备案"),
	}
	TerminationNotice = procedure.Stage{
		Name:       "termination_notice",
		Title:      "解除公告",
		Segment:    "履约",
		Does:       "公告合同已解除",
		Shows:      terminatedFields,
		Seat:       buyer,
		EscalateTo: head,
		Basis:      Termination.Basis,
		Within:     procedure.Workdays("contract_notice"),
		RemindDays: 1,
		Options:    publishOnlyOptions("公告解除合同"),
	}
	Performance = procedure.Stage{
		Name:       "performance",
		Title:      "绩效评价",
		Segment:    "归档",
		Does:       "评价本次购买服务的绩效",
		Shows:      []string{"need", "checked"},
		Seat:       buyer,
		EscalateTo: head,
		Basis:      newBasis("系统默认：全部验收后 20 个工作日内；结果作为以后年度预算和选择供应商的依据", rules.Default),
		Within:     procedure.Workdays("performance"),
		RemindDays: 3,
		Options: []procedure.Option{{
			Answer:  procedure.Submit,
			Label:   "提交绩效报告",
			Said:    "已评价",
			Effect:  procedure.Forward,
			Opinion: true,
			Then:    []string{"archive"},
		}},
	}
)

// declareVersion changes today's stages into those of the version whose differences p has.
func declareVersion(p *procedure.Procedure) {
	purchases.DeclareVersion(p)
	declareStepsOnlyHere(p)
	p.EditStage(IntentByTask, Counsel, func(s *procedure.Stage) { s.Options[0].Then = []string{Publicity.Name} })
	p.EditStage(ChangeRewritesNeed, Change, func(s *procedure.Stage) {
		s.Does = "接收响应文件；采购文件须澄清、修改的，公布更正公告"
	})
	p.EditStage(CancelledPartIsPaid, ContractChange, func(s *procedure.Stage) { s.Recomputes = false })
	for _, stage := range []procedure.Stage{Acceptance, Payment} {
		p.EditStage(purchases.EarlyEntriesByHand, stage, func(s *procedure.Stage) { s.EndsWhenReady = false })
	}

	p.EditStage(purchases.EarlyEntriesByHand, FinalAccount, func(s *procedure.Stage) { s.EndsOnlyIfPrompted = true })
	p.EditStage(purchases.LedgerByHand, FinalAccount, func(s *procedure.Stage) { s.EndsWhenReady = false })
	p.EditStage(TerminationNoticeApart, Termination, func(s *procedure.Stage) {
		s.Title, s.Does = "解除合同", "确认合同已解除，停止后续履行"
		s.Basis = newBasis(lawBuy+"第五十条，民法典第五百六十二条、第五百六十三条", rules.TextRead)
		s.Within, s.RemindDays = nil, 0
		s.Optional, s.Undated = true, "出现解除事由时办理"
		s.Options[0] = procedure.Option{
			Answer:  procedure.Submit,
			Label:   "合同已解除，停止履行",
			Said:    "已解除",
			Effect:  procedure.Forward,
			Opinion: true,
			Danger:  true,
			Then:    []string{TerminationNotice.Name},
		}
	})

	p.EditStage(PerformanceApart, Archive, func(s *procedure.Stage) {
		s.Title, s.Does = "归档", "整理采购文件并归档，至少保存 15 年"
		s.Basis = newBasis(lawBuy+"第四十二条；期限为系统默认的 10 个工作日", rules.Default)
		s.Within, s.Options = procedure.Workdays("archiving"), submitOptions("已归档", "已归档")
	})
}

// declareStepsOnlyHere removes the answers and the earlier days with which today's steps record what was done on paper.
func declareStepsOnlyHere(p *procedure.Procedure) {
	without := func(s *procedure.Stage, answer procedure.Answer) {
		s.Options = slices.DeleteFunc(s.Options, func(o procedure.Option) bool { return o.Answer == answer })
	}
	p.EditStage(NoAgencyReport, Invitation, func(s *procedure.Stage) { without(s, ByReport) })
	p.EditStage(OpinionWithoutObjection, Objections, func(s *procedure.Stage) {
		without(s, Unopposed)
		s.Options[0].Label = "无异议，或论证后异议不成立"
	})
	for _, stage := range []procedure.Stage{Need, Funding, Counsel, Review} {
		p.EditStage(ApprovalsOfToday, stage, func(s *procedure.Stage) { s.NoEarlierDay = true })
	}
}

// ReviewStages returns the stages of the counsel and of the review group in the version of a case, in their order.
func ReviewStages(v purchases.Versioned) []procedure.Stage {
	if v.Has(TwoReviews) {
		return []procedure.Stage{Counsel, General, Focused}
	}
	return []procedure.Stage{Counsel, Review}
}

// stageAnnouncingTermination returns the stage whose answer publishes the notice of a termination.
func stageAnnouncingTermination(v purchases.Versioned) procedure.Stage {
	if v.Has(TerminationNoticeApart) {
		return TerminationNotice
	}
	return Termination
}
