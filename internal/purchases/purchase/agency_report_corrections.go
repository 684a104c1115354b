package purchase

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// Suppliers have relied on the agency's own documents, and not on the copy that the buyer has typed from them. This
// file lets a slip in that copy be corrected, as long as the course of the tender stays as it was.

// courseFields are the terms that have decided which steps a purchase takes.
var courseFields = []string{"nature", "communities", "channel", "urgent", "lots", "finished", "change_was", "change"}

// isFromReport reports whether the last tender was entered from an agency's report.
func isFromReport(p procedure.Progress) bool {
	return State{History: p.History}.isReported(NoticeStart, tenderStart(p))
}

// bindsSuppliers reports whether suppliers rely on the terms as they were published here.
func bindsSuppliers(p procedure.Progress) bool { return areTermsPublished(p) && !isFromReport(p) }

// reportFinals returns the points of no return of a tender that was entered from a report.
func reportFinals() []procedure.Final {
	return []procedure.Final{
		{
			Trigger: onlyWhen(
				procedure.Trigger{Fields: courseFields, Facts: []string{"deposit"}, Once: areTermsPublished},
				isFromReport,
			),
			Why:     "本次采购的各环节已按该内容登记",
			Basis:   newBasis("系统默认：该内容决定办理哪些环节", rules.Default),
			Instead: "请出具书面说明，与档案一同保存。尚未确定供应商的，也可以撤销本办件后重新登记",
		},
		{
			Trigger: procedure.Trigger{Fields: []string{"result_on"}, Once: hasOwnResultDay},
			Why:     "结果公告的日期已在「" + Notice.Title + "」中登记",
			Basis:   Notice.Basis,
			Instead: "请更正该环节的「实际办理日期」，或在「文件」中为结果公告登记发布情况",
		},
		{
			Trigger: procedure.Trigger{Fields: []string{"result_on"}, Once: clearsAnnouncedDay},
			Why:     "结果已按公告登记，公告日期不能留空",
			Basis:   Notice.Basis,
			Instead: "请填写正确的日期",
		},
	}
}

// reportConsequences returns who confirms a corrected day of the result, and a corrected price of the winner.
func reportConsequences() []procedure.Consequence {
	ofPrice := func(change procedure.Trigger) procedure.Consequence {
		return procedure.Consequence{
			Trigger:   onlyWhen(change, keepsReportedOrder),
			Evidence:  "代理机构的评审报告或成交通知书",
			Confirmer: head,
			Why:       "更正涉及候选供应商的报价",
		}
	}
	return []procedure.Consequence{
		{
			Trigger:   procedure.Trigger{Fields: []string{"result_on"}, Once: oncePassedInTender(Notice)},
			Confirmer: head,
			Why:       "质疑期和签约期限从结果公告日期起算",
		},
		ofPrice(procedure.Trigger{Facts: []string{"first"}, Once: oncePassedInTender(Award)}),
		ofPrice(procedure.Trigger{Facts: []string{"order"}, Once: isBeyondFirstPlace}),
	}
}

// hasOwnResultDay reports whether the result of the current tender was announced in a task of its own.
func hasOwnResultDay(p procedure.Progress) bool {
	isOfTask := func(a procedure.TaskAnswer) bool { return a.Stage == Notice.Name && a.Index > tenderStart(p) }
	return slices.ContainsFunc(p.Answers, isOfTask)
}

// clearsAnnouncedDay reports whether a correction takes its day from a result that is recorded already.
func clearsAnnouncedDay(p procedure.Progress) bool {
	f, err := Parse(p.Corrected)
	return len(p.Corrected) > 0 && err == nil && f.ResultOn.IsZero() && oncePassedInTender(Notice)(p)
}

// keepsReportedOrder reports whether a correction of a report leaves the same supplier first, so that at most his
// price changes. Once that supplier has dropped out, all candidates must keep their places.
func keepsReportedOrder(p procedure.Progress) bool {
	if !isFromReport(p) {
		return false
	}

	was, is := listCandidateRows(p.Form, p.Pinned), listCandidateRows(p.Corrected, p.Pinned)
	if isBeyondFirstPlace(p) {
		return slices.Equal(was, is)
	}
	return len(was) > 0 && len(is) > 0 && was[0] == is[0]
}

// listCandidateRows returns a digest of each candidate's row at the opening, the best first.
func listCandidateRows(raw []byte, pinned procedure.Rules) (rows []string) {
	f, errForm := Parse(raw)
	rule, pack, errRule := loadRule(pinned)
	if errForm != nil || errRule != nil || f.hasFailed(rule, pack) {
		return nil
	}

	ranked, _ := f.Ranked(rule) // offers that cannot be ranked give no candidates
	for _, r := range ranked {
		rows = append(rows, purchases.Digest(f.firmOf(f.offerByLabel(r.Bidder)).Find(f.bidderFirms())))
	}
	return rows
}
