package admission

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
)

// The joint meeting, which decides on a department's application, can admit the work with conditions (附条件准入),
// for example for other dates or fewer communities. This file validates such a decision.

// CheckDecision validates the scope of the work as the joint meeting has set it. applied is the scope on which the
// communities were consulted. The checks of a new application, such as how early it must be filed, do not bind the
// meeting.
func CheckDecision(decided Form, applied Facts, today calendar.Date) []procedure.Finding {
	var ch checker
	ch.checkDecidedDates(decided, applied, today)
	ch.blockRepeatedCommunities(decided)
	ch.checkDecidedCommunities(decided, applied)
	ch.checkFundsAndWorkload(decided)

	if decided.PersonDays > applied.PersonDays {
		ch.Warn("admission.more_work", "person_days", "工作量超过申请的 %d 人·天，超出部分未听取社区意见，请核对经费是否相应增加",
			applied.PersonDays)
	}

	ch.checkReports(decided)
	ch.warnOfDemands(decided, "本事项仍要求社区%s。如不予准许，请取消该项，并核对「社区工作内容」")
	ch.checkText("content", "社区工作内容", decided.Content, maxText, true)
	ch.checkText("systems", "台账与系统", decided.Systems, maxText, false)
	ch.checkText("payer", "经费承担", decided.Payer, maxTitle, true)
	return ch.Findings
}

// checkDecidedDates blocks invalid or expired work dates that the joint meeting set. It warns of a past start or days
// not applied for. Emergency work keeps its true dates, even if they have passed.
func (ch *checker) checkDecidedDates(f Form, applied Facts, today calendar.Date) {
	ch.checkTerm(f)
	if f.Start.IsZero() || ch.blockFarDates(f, today) {
		return
	}
	if !f.End.IsZero() && today.After(f.End) && !applied.Urgent {
		ch.Block("admission.expired", "end", "结束日期%s已过。仍需开展的，请重新确定起止日期", f.End.Long())
		return
	}

	if f.Start.Before(today) && !applied.Urgent {
		ch.Warn("admission.start_past", "start", startHasPassed, f.Start.Long())
	}
	heardStart := cmp.Or(applied.NeededStart, applied.Start)
	if f.Start.Before(heardStart) || (!applied.End.IsZero() && (f.End.IsZero() || f.End.After(applied.End))) {
		ch.Warn("admission.longer", "end", "起止日期超出申请范围，超出部分未听取街道和社区意见")
	}
}

// checkDecidedCommunities blocks a decision that names no community. It says what follows for those that the decision
// adds or leaves out.
func (ch *checker) checkDecidedCommunities(f Form, applied Facts) {
	const hearing = "新增的 %d 个社区尚未听取意见。提交后系统通知其填报意见：同意或到期未反馈的，转入公布；不同意的，由联席会议重新审定"
	switch added := countMissing(f.Communities, applied.Communities); {
	case added > 0 && applied.Urgent:
		ch.Warn("admission.not_heard", "communities", hearing+"。新增的社区立即先行开展，补办时限照常计算", added)
	case added > 0:
		ch.Warn("admission.not_heard", "communities", hearing, added)
	}

	left := countMissing(applied.Communities, f.Communities)
	switch {
	case len(f.Communities) == 0:
		ch.Block("form.communities", "communities", "请至少保留一个社区；如全部不予准入，请选择「不予准入」")
	case left > 0 && applied.Urgent && f.Fen > 0:
		ch.Fine("admission.fewer", "communities", "被移除的 %d 个社区将立即收到通知；已开展工作的，申请单位仍须拨付经费",
			left)
	case left > 0:
		ch.Fine("admission.fewer", "communities", "准入 %d 个社区。申请中的其余 %d 个社区未获准入，将在公布时告知",
			len(f.Communities), left)
	}
}

// countMissing returns how many of some communities are not among others.
func countMissing(some, others []string) int {
	return len(slicex.Filter(some, func(code string) bool { return !slices.Contains(others, code) }))
}

// checkDecision validates the form that the joint meeting submits, against the scope that was applied for and
// the negative list.
func (i intake) checkDecision(
	ctx context.Context, form Form, raw []byte, who procedure.Filer, today calendar.Date,
) (hook.Check, error) {
	applied, err := i.loadAppliedScope(ctx, who.Case)
	if err != nil {
		return hook.Check{}, err
	}

	_, reviewed, err := i.loadFiledForm(ctx, who.Case)
	if err != nil {
		return hook.Check{}, err
	}

	// A community that an earlier decision has added has been heard, and a merged one may be named by its successor.
	heard := slices.Concat(applied.Communities, reviewed.Communities)
	successors, err := i.Successors(ctx, heard...)
	if err != nil {
		return hook.Check{}, err
	}
	for _, code := range slices.Concat(heard, successors) {
		if slices.Contains(form.Communities, code) && !slices.Contains(applied.Communities, code) {
			applied.Communities = append(applied.Communities, code)
		}
	}

	reports := proposeReportsAfter(reviewed.Reports, form, today)
	check := hook.Check{
		Findings: CheckDecision(form, applied, today),
		Money:    &hook.Money{PerCommunityFen: form.Fen, TotalFen: form.Money()},
		Proposed: map[string]any{"reports": reports},
	}
	hasExpired := !applied.Urgent && !applied.End.IsZero() && today.After(applied.End)
	if hasExpired { // the meeting may admit work whose first day alone has passed
		check.Outdated = form.listPassedDays(today)
	}
	if reviewed.Fen > 0 {
		check.Findings = append(check.Findings, requireFunds(raw)...)
	}

	// A correction fills in nothing: a stored decision without a choice keeps its meaning, and a choice is not removed.
	switch _, isCorrected := procedure.PastOf(ctx, who.Case); {
	case form.Reports != "":
	case isCorrected:
		check.Findings = append(check.Findings, askForReports())
	default:
		check.Derived = map[string]any{"reports": reports}
	}

	ofDistrict, err := i.checkAgainstDistrict(ctx, form, reviewed, applied, who, today)
	check.Findings = slices.Concat(check.Findings, checkRemovedDemands(form, reviewed),
		checkEndedSince(form, applied, today, who.Typed), ofDistrict)
	return check, err
}

// checkEndedSince warns if the work has ended between the day of the meeting and the time at which its decision is
// typed, which is zero for a decision of today.
func checkEndedSince(decided Form, applied Facts, day calendar.Date, typed time.Time) []procedure.Finding {
	var ch checker
	wasRunning := !decided.End.IsZero() && !day.After(decided.End)
	if wasRunning && !applied.Urgent && !typed.IsZero() && calendar.DateOf(typed).After(decided.End) {
		ch.Warn("admission.ended_since", "end", "结束日期%s在会后已过：准入结果照实记录，事项因未及公布而失效，不列入清单",
			decided.End.Long())
	}
	return ch.Findings
}

// checkRemovedDemands warns if the meeting has removed a demand but not changed the text of the work, which may
// still ask for it.
func checkRemovedDemands(decided, reviewed Form) []procedure.Finding {
	var struck []string
	kept := listBurdens(decided)
	for i, d := range listBurdens(reviewed) {
		if d.on && !kept[i].on {
			struck = append(struck, d.text)
		}
	}
	var ch checker
	if len(struck) > 0 && decided.Content == reviewed.Content {
		ch.Warn("admission.struck_demand", "content",
			"已取消%s，但「社区工作内容」未修改，将按原文公布。如原文仍含上述要求，请一并删除",
			strings.Join(struck, "、"))
	}
	return ch.Findings
}

// checkAgainstDistrict checks that the decided communities are the district's, and a changed content against its
// negative list.
func (i intake) checkAgainstDistrict(
	ctx context.Context, decided, reviewed Form, applied Facts, who procedure.Filer, today calendar.Date,
) ([]procedure.Finding, error) {
	var ch checker
	inUse, err := i.UnitsAt(ctx, who.District, procedure.Community)
	if err != nil {
		return nil, err
	}
	ch.blockUnknownCommunities(decided, slices.Concat(inUse, applied.Communities))
	if reviewed.Content == decided.Content {
		return ch.Findings, nil
	}

	list, err := i.CurrentList(ctx, who.District)
	if err != nil {
		return nil, err
	}
	ch.checkAddedNegativeWork(decided, reviewed, list.ItemsOn(today))
	return ch.Findings, nil
}

// loadAppliedScope returns the scope as the applicant has filed or last corrected it. The form in force may have been
// narrowed by an earlier decision.
func (i intake) loadAppliedScope(ctx context.Context, number string) (Facts, error) {
	s, err := procedure.ReadState(ctx, i, number, Fold)
	if err != nil {
		return Facts{}, err
	}
	var facts Facts
	if err := json.Unmarshal(s.applied, &facts); err != nil {
		return Facts{}, fmt.Errorf("the application of %s: %w", number, err)
	}
	return facts, nil
}
