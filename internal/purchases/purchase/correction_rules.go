package purchase

import (
	"context"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// This file says what happens when a clerk corrects a mistyped value in a running purchase: which steps are repeated,
// who must confirm the correction, and from when on it is refused.

// The groups of fields that a correction treats alike.
var (
	// termFields are the terms on which suppliers decide whether to bid. serviceDays are published with them, and
	// entered again at the signing.
	termFields = []string{
		"nature", "communities", "steady", "channel", "start", "intent_on", "urgent", "no_consortia", "lots",
		"renewals", "reserve", "finished",
	}
	serviceDays  = []string{"from", "until"}
	noticeFields = []string{"open", "open_at", "sole", "change_was", "change"}
	// openTerms are published too, but can still be corrected while suppliers have enough time to adapt their offers.
	openTerms = slices.Concat([]string{
		"budget", "ceiling", "deposit", "kept", "kept_small",
	}, reviewedTerms, announcedPaymentFields)
	// reviewedTerms are those openTerms whose correction the review group must confirm. That also holds for a lot (a
	// separately awarded part of a purchase), although it has had no review of its own.
	reviewedTerms = slices.Concat([]string{"need", "qualifications", "industry"}, noticeScoringFields)
	// resultFields record the opening and the evaluation.
	resultFields = []string{
		"bidders", "final_paper", "judges", "replaced", "signs", "offers", "withdrawn", "sheets", "tie_by", "tie_note",
	}
	contractFields = []string{
		"signed_on", "contract_no", "provider_code", "parts", "advance", "pay_within", "performance_bond",
	}
)

// slipAfterSigning is the remedy for a typing slip that can no longer be corrected.
const slipAfterSigning = "仅是录入有误的，不影响合同的效力，请出具书面说明，与档案一同保存"

// correctionRules returns the rules for correcting a value of a purchase. A correction can send the case back to an
// earlier stage at three times: while its first invitation is being prepared, while lapsed reviews are repeated, and
// from the opening of the offers to the signing or the failure of the tender.
//
// Correcting a wrongly copied score sheet is not a new evaluation in the legal sense (重新评审). Sealed offers, final
// prices and marks that were given online stay as they are, because the stage's own checks run again.
func (i intake) correctionRules() procedure.CorrectionRules {
	all := procedure.CorrectionRules{
		Clerical: []string{"contact", "finance", "place", "meeting", "awardee", "contract_no"},
		// The place of delivery decides whose offer arrives in time, and the meeting's record has the committee's
		// dissent, so they keep their confirmer.
		Informative: []string{"contact", "finance", "awardee"},
		Names: []string{
			"bidders.name", "bidders.members.name", "final_paper.name", "offers.name", "sheets.bidder", "signs.bidders",
			"withdrawn", "judges.name", "sheets.expert",
		},
		Sections: [][]string{
			{
				Voices.Name, Need.Name, Funding.Name, Counsel.Name, Review.Name, Publicity.Name, General.Name,
				Focused.Name, Invitation.Name, AgencyReport.Name,
			},
			{
				Opening.Name, Evaluation.Name, Award.Name, Notice.Name, Losers.Name, Signature.Name, Forfeit.Name,
				Again.Name,
			},
		},
		FindConsequences: i.findWarnings,
		Refuse:           i.refuseLateTerms,
		Consequences: []procedure.Consequence{
			reworkOfPaperRecords(),
			{
				Trigger: procedure.Trigger{Fields: []string{"communities"}, Once: isPreparing},
				Rework:  &procedure.Rework{},
				Steps:   "新增的社区补办「" + Voices.Title + "」",
			},
			{
				Trigger: procedure.Trigger{
					Fields: []string{"urgent", "channel", "intent_on"},
					Once:   changesNeedOfIntent,
				},
				Rework: &procedure.Rework{},
				Steps:  "补办或不再办理「" + Publicity.Title + "」",
			},
			{
				Trigger: procedure.Trigger{Facts: []string{"lapse"}, Once: isReviewedAgainAfter(Again)},
				Rework:  &procedure.Rework{},
				Steps:   stepsOfLapse,
			},
			{
				Trigger: procedure.Trigger{Facts: []string{"lapse"}, Once: isReviewedAgainAfter(Invitation)},
				Rework:  &procedure.Rework{Stages: []string{Invitation.Name}},
				Steps:   stepsOfLapse,
			},
			{
				Trigger:   procedure.Trigger{Fields: reviewedTerms, Once: isTakingOffers},
				Confirmer: reviewers,
				Why:       "需求、资格要求和评审办法须经审查方可公布",
			},
			{
				Trigger:   procedure.Trigger{Fields: []string{"final_paper"}},
				Confirmer: head,
				Why:       "书面最后报价登记后，其他报价可能已开启",
			},
		},
		Finals:     slices.Concat(termFinals(), recordFinals()),
		FindFinals: purchases.FinalOnceRegistered(i, registeredFields()...),
		Retracted:  listOutcomeNotices,
		Unaffected: listUnaffectedNotices,
		Summaries:  listReportedNotices,
		Instead:    "合同尚未签订的，可在「确定供应商」时改由下一名成交，或撤销后重新采购；已签订的，请向财政部门报告",
	}
	for _, change := range resultChanges() {
		all.Consequences = append(
			all.Consequences,
			procedure.Consequence{
				Trigger:  change,
				Rework:   &procedure.Rework{Stages: []string{Award.Name}},
				Evidence: "经签字的评分表或开标记录",
			},
			procedure.Consequence{
				Trigger:   onlyWhen(change, isLetterOut),
				Confirmer: finance,
				Why:       "通知书已发出，更正会改变采购结果",
			},
		)
		all.Finals = append(all.Finals, procedure.Final{
			Trigger: onlyWhen(change, isSigned),
			Why:     "合同已签订，该更正将改变采购结果",
			Basis:   newBasis(lawBuy+"第四十六条、第五十条", rules.TextRead),
			Instead: slipAfterSigning + "；评审确有错误的，请书面报告财政部门",
		})
	}
	all.Consequences = append(all.Consequences, reportConsequences()...)
	all.Finals = append(all.Finals, reportFinals()...)
	return all
}

// findWarnings returns the warnings about a correction that depend on the case's children and on its closing day.
func (i intake) findWarnings(ctx context.Context, number string) ([]procedure.Consequence, error) {
	r, err := i.requireRecord(ctx, number)
	if err != nil {
		return nil, err
	}
	closing, err := i.warnOfClosing(ctx, r)
	return append(warnOfCopies(r.State.History), closing...), err
}

// warnOfCopies returns a warning for each lot, renewal and remedy of a case that has copied a corrected
// value, and keeps it.
func warnOfCopies(history procedure.History) (warnings []procedure.Consequence) {
	for _, child := range history.Children {
		fields, warning := []string{"title"}, child.Title()+"的标题和公告沿用原项目名称，不随更正改变。"
		if child.Kind == Kind {
			fields = append(inheritedFields(), "awardee")
			warning = "办件 " + child.Case + " 已沿用原内容，不随更正改变。请在该办件中一并更正。"
		}
		if lotOf(child.Key) > 0 {
			fields = append(inheritedFields(), Invitation.Asks...)
		}
		if child.Case != "" {
			warnings = append(warnings, procedure.Consequence{
				Trigger: procedure.Trigger{Fields: fields},
				Warning: warning,
			})
		}
	}
	return warnings
}

// resultChanges returns the triggers for corrections that change the course of the current tender. Such a correction
// changes whether enough suppliers have qualified, or who ranks first and at which price. Once the first candidate has
// dropped out, any change of the ranking counts too. A price that was miscopied from an agency's report does not.
func resultChanges() []procedure.Trigger {
	isNoCopyingSlip := func(p procedure.Progress) bool { return !keepsReportedOrder(p) }
	return []procedure.Trigger{
		{Facts: []string{"enough"}, Once: oncePassedInTender(Opening)},
		onlyWhen(procedure.Trigger{Facts: []string{"first"}, Once: oncePassedInTender(Evaluation)}, isNoCopyingSlip),
		onlyWhen(procedure.Trigger{Facts: []string{"order"}, Once: isBeyondFirstPlace}, isNoCopyingSlip),
	}
}

// termFinals returns the rules that refuse a correction of the terms which an invitation has published.
func termFinals() []procedure.Final {
	basis := newBasis(lawDetail+"第三十一条：采购文件发出后，通过澄清、修改的方式变更", rules.TextRead)
	const why = "采购公告已发布，供应商已据此准备响应文件"
	published := procedure.Trigger{Fields: slices.Concat(termFields, noticeFields, openTerms), Once: bindsSuppliers}
	const start = "请撤销本次采购，按正确的内容重新发起"
	days := procedure.Trigger{
		Fields: serviceDays,
		Once:   func(p procedure.Progress) bool { return bindsSuppliers(p) && !isSigned(p) },
	}
	renewed := slices.Concat(termFields, []string{
		"need", "qualifications", "ceiling", "deposit", "kept", "kept_small", "bidders", "offers",
	})

	return []procedure.Final{
		{
			Trigger: procedure.Trigger{Fields: renewed, Once: onceForm(Form.IsRenewal)},
			Why:     "续签沿用原采购的内容",
			Basis:   newBasis(lawRenewal, rules.TextRead),
			Instead: "需变更内容的，请停止续签并另行采购",
		},
		{
			Trigger: onlyWhen(published, hasRoundEnded),
			Why:     why,
			Basis:   basis,
			Instead: "本次采购未成交，请在「重新采购」和新的采购公告中填写正确的内容",
		},
		{
			Trigger: onlyWhen(published, procedure.OncePassed(Notice.Name)),
			Why:     why,
			Basis:   basis,
			Instead: "请按公告的内容签订和履行合同。" + slipAfterSigning + "；确实无法履行的，请书面报告财政部门",
		},
		{
			Trigger: onlyWhen(published, func(p procedure.Progress) bool { return !isTakingOffers(p) }),
			Why:     "响应已截止",
			Basis:   basis,
			Instead: start,
		},
		{
			Trigger: procedure.Trigger{Fields: Change.Asks, Once: bindsSuppliers},
			Why:     "更正公告已发布",
			Basis:   basis,
			Instead: "请重新办理「" + Change.Title + "」，写明正确的内容",
		},
		{
			Trigger: procedure.Trigger{
				Fields: slices.Concat(termFields, noticeFields),
				Facts:  []string{"deposit"},
				Once:   bindsSuppliers,
			},
			Why:     why,
			Basis:   basis,
			Instead: "截止时间可在「澄清和修改」中修改；其他情况（含变更是否收取保证金），" + start,
		},
		{
			Trigger: procedure.Trigger{Fields: []string{"budget"}, Once: hasPublishedLots},
			Why:     "各采购包的预算已公布，合计须等于项目的预算",
			Basis:   basis,
			Instead: "预算填写过高的，请在采购包的办件中通过「澄清和修改」设定最高限价；其他情况" + start,
		},
		{
			Trigger: days,
			Why:     why,
			Basis:   basis,
			Instead: "服务期限可在「签订合同」时顺延或缩短；未成交的，可在「重新采购」时修改",
		},
		{
			Trigger: procedure.Trigger{
				Fields: append([]string{
					"title", "item", "budget_line", "contact", "place", "agency", "deposit_account",
				}, openTerms...),
				Once: areLotsOpened,
			},
			Why:     "各采购包已另立办件",
			Basis:   newBasis("系统默认：各采购包使用独立的申请表", rules.Default),
			Instead: "请在各采购包的办件中更正；联系人和开标地点也可在「澄清和修改」中统一修改",
		},
	}
}

// recordFinals returns the points of no return of what the opening, the evaluation and the service record.
func recordFinals() []procedure.Final {
	ended := func(stage procedure.Stage, fields ...string) procedure.Final {
		isEnded := func(p procedure.Progress) bool {
			return lastRoundEnd(p) > purchases.LastExit(p.History, stage.Name)
		}
		return procedure.Final{
			Trigger: procedure.Trigger{Fields: fields, Once: isEnded},
			Why:     "该次采购已终止",
			Basis:   newBasis(lawBuy+"第三十七条：废标后重新组织采购", rules.TextRead),
			Instead: "请重新采购，供应商可以再次参加",
		}
	}
	return []procedure.Final{
		ended(Opening, "bidders", "final_paper"),
		ended(Evaluation, Evaluation.Asks...),
		{
			Trigger: procedure.Trigger{Fields: []string{"final_day", "final_at"}},
			Why:     "该时间已通知供应商",
			Basis:   newBasis("系统默认：报价按通知的时间开启", rules.Default),
			Instead: "送交评审报告前，重新办理「" + FinalCall.Title + "」即可修改时间；送交后以实际通知的时间为准",
		},
		{
			Trigger: procedure.Trigger{Fields: Count.Asks},
			Why:     "投标文件可能已据此开启",
			Basis:   Count.Basis,
			Instead: "请在「" + Opening.Title + "」中如实登记",
		},
		purchases.FinalAsBooked("checked", "terminated_on"),
	}
}

// onlyWhen returns t with a further condition. t must have one.
func onlyWhen(t procedure.Trigger, also procedure.Condition) procedure.Trigger {
	once := t.Once
	t.Once = func(p procedure.Progress) bool { return once(p) && also(p) }
	return t
}

func onceForm(holds func(Form) bool) procedure.Condition {
	return func(p procedure.Progress) bool {
		f, err := Parse(p.Form)
		return err == nil && holds(f)
	}
}

// isPreparing reports whether a running purchase stands between its consultation and its first invitation.
func isPreparing(p procedure.Progress) bool {
	return p.Closing == nil && (p.HasEntered(Voices.Name) || p.HasEntered(Need.Name)) && !p.HasPassed(Invitation.Name)
}

// changesNeedOfIntent reports whether a correction changes whether the purchase's intention (采购意向) must be
// published, after the case has entered the stage Need and before its first invitation.
func changesNeedOfIntent(p procedure.Progress) bool {
	needsIntent := func(raw []byte) bool {
		f, err := Parse(raw)
		return err == nil && f.needsIntent()
	}
	return isPreparing(p) && p.HasEntered(Need.Name) && needsIntent(p.Form) != needsIntent(p.Corrected)
}

const stepsOfLapse = "仅重新审查更正后仍有变动的内容"

// isReviewedAgainAfter returns the condition that a review is open again because of an answer to stage. That holds if
// stage, which is Again or Invitation, is the one of those two that ended last.
func isReviewedAgainAfter(stage procedure.Stage) procedure.Condition {
	return func(p procedure.Progress) bool {
		last := max(purchases.LastExit(p.History, Again.Name), purchases.LastExit(p.History, Invitation.Name))
		isOpen := slices.ContainsFunc([]string{
			Funding.Name, Counsel.Name, Review.Name, General.Name, Focused.Name,
		}, p.IsStageOpen)
		return isOpen && last > 0 && purchases.LastExit(p.History, stage.Name) == last
	}
}

// tenderStart returns the position among the events of the last invitation; 0: there is none.
func tenderStart(p procedure.Progress) int { return purchases.LastNotice(p.History, NoticeStart) }

// oncePassedInTender returns the condition that a stage has been answered since the last invitation.
func oncePassedInTender(stage procedure.Stage) procedure.Condition {
	return func(p procedure.Progress) bool { return purchases.LastExit(p.History, stage.Name) > tenderStart(p) }
}

// lastRoundEnd returns the position of the last event after which a tender cannot be resumed: the buyer's decision on
// how to go on, or a ruling that orders a new tender. It returns 0 if there is none.
func lastRoundEnd(p procedure.Progress) int {
	end := purchases.LastExit(p.History, Again.Name)
	for _, remedy := range p.Outcomes {
		if remedy.Outcome != nil && remedy.Outcome.Asks == Anew {
			end = max(end, remedy.Index)
		}
	}
	return end
}

// hasRoundEnded reports whether the current tender has failed: the case has entered the stage Again since the last
// invitation, and has not returned to the stage Award since.
func hasRoundEnded(p procedure.Progress) bool {
	again := purchases.LastEntry(p.History, Again.Name)
	return again > tenderStart(p) && again > purchases.LastEntry(p.History, Award.Name)
}

// areTermsPublished reports whether an invitation binds the purchase. It ceases to when the next tender
// is being prepared.
func areTermsPublished(p procedure.Progress) bool {
	return tenderStart(p) > 0 && (!oncePassedInTender(Again)(p) || p.IsStageOpen(Losers.Name) || p.Closing != nil)
}

func areLotsOpened(p procedure.Progress) bool {
	return slices.ContainsFunc(p.Children, func(c procedure.ChildNews) bool { return lotOf(c.Key) > 0 })
}

// isBeyondFirstPlace reports whether the current tender has been evaluated, and its first candidate has dropped out.
func isBeyondFirstPlace(p procedure.Progress) bool {
	if !oncePassedInTender(Evaluation)(p) {
		return false
	}
	for _, t := range slices.Backward(p.Tasks) {
		if place := candidateOf(t.Opened); place > 0 && t.Index > tenderStart(p) {
			return place > 1 || hasRoundEnded(p)
		}
	}
	return false
}

// isLetterOut reports whether the current tender has notified a winner, under the law on government procurement.
func isLetterOut(p procedure.Progress) bool {
	return oncePassedInTender(Notice)(p) && onceForm(func(f Form) bool { return UnderProcurementLaw(f.Channel) })(p)
}

// isSigned reports whether the case has a signed contract that no ruling has cancelled.
func isSigned(p procedure.Progress) bool {
	since := max(purchases.LastEntry(p.History, Award.Name), purchases.LastEntry(p.History, Again.Name))
	return slices.ContainsFunc(p.Exits, func(e procedure.StageExit) bool {
		return e.Stage == Signature.Name && e.Answer == procedure.Submit && e.Index > since
	})
}

// listOutcomeNotices returns the results and the cancellation that the current tender has published.
func listOutcomeNotices(p procedure.Progress) []procedure.PostedNotice {
	return slices.DeleteFunc(slices.Clone(p.Notices), func(n procedure.PostedNotice) bool {
		return n.Index < tenderStart(p) || (awardedPlace(n.What) == 0 && n.What != NoticeVoid)
	})
}

// listNoticesOfEndedRounds returns the ids of what the tenders that cannot be resumed have published before their
// cancellation, if the correction changes terms. Those tenders were held on the terms as published, so the new ones
// apply to the next tender only. Any other value, such as a name, was as wrong then as it is now.
func listNoticesOfEndedRounds(p procedure.Progress) (ids []string) {
	isTerm := func(field string) bool {
		return slices.Contains(slices.Concat(termFields, serviceDays, openTerms), field)
	}
	if !slices.ContainsFunc(jsontree.NewPatch(p.Form, p.Corrected).Members(), isTerm) {
		return nil
	}
	end := lastRoundEnd(p)
	for _, n := range p.Notices {
		if n.Index < end && !slices.Contains([]string{NoticeNeed, NoticeIntent, NoticeVoid}, n.What) {
			ids = append(ids, n.Notice)
		}
	}
	return ids
}
