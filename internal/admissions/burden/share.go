package burden

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// share is one community's part in a matter.
type share struct {
	receipt
	community string // the present unit, if the community has been merged
	isRemoved bool   // the community was removed from an emergency
}

// shares returns a share for each community of the form. An emergency also has one for each community that was removed
// from it after it had begun, and has confirmed its money.
func (m *Matter) shares(units record.Tree) []share {
	all := make([]share, 0, len(m.Communities))
	for _, code := range m.Communities {
		present := units.Successor(code)
		all = append(all, share{receipt: m.receiptOf(code, present), community: present})
	}
	if !m.Urgent {
		return all
	}

	for code, r := range m.receipts {
		present := units.Successor(code)
		isListed := slices.ContainsFunc(all, func(s share) bool { return s.community == present })
		if r.answer == procedure.Received && !isListed {
			all = append(all, share{receipt: r, community: present, isRemoved: true})
		}
	}
	return all
}

// receiptOf returns the receipt of a community. Its successor answers for one that was merged before it had confirmed.
func (m *Matter) receiptOf(code, successor string) receipt {
	own, wasAsked := m.receipts[code]
	if own.answer == procedure.Received || own.didNothing {
		return own
	}
	if inherited, found := m.receipts[successor]; found {
		return inherited
	}
	if wasAsked {
		return own
	}
	return receipt{paidFen: m.fundedFen}
}

// hasTakenOn reports whether the community has accepted the work, or was ordered to begin it as an emergency.
func (m *Matter) hasTakenOn(s share, today calendar.Date) bool {
	hasBegunEarly := m.Urgent && !m.Start.After(today) && !s.didNothing
	return s.answer == procedure.Received || hasBegunEarly
}

// burdens reports whether the community has done the work, is doing it, or is still to do it.
func (m *Matter) burdens(s share, today calendar.Date) bool {
	isAssigned := m.isAdmitted && m.Ended.IsZero() && !s.didNothing
	return isAssigned || (m.hasTakenOn(s, today) && !m.hasEndedBeforeStart())
}

// figures returns what a share adds to the ledger of a year, apart from the upheld complaints.
func (m *Matter) figures(s share, year int, today calendar.Date) (f Figures) {
	isOfYear := m.Year() == year
	isAdmitted := m.isAdmitted && !s.isRemoved
	isCarried := isAdmitted && m.Year() < year && m.lastsUntil(FirstDayOf(year)) && m.burdens(s, today)
	if isCarried {
		f.Carried = 1
	}
	goesOn := m.State == procedure.Executing && m.Ended.IsZero() && m.lastsUntil(today)
	isRunning := isAdmitted && goesOn && m.hasTakenOn(s, today)
	if isRunning && (isOfYear || isCarried) {
		f.Running = 1
	}
	if !isOfYear {
		return f
	}

	if isAdmitted {
		f.Admitted = 1
	}
	if m.isRefused {
		f.Refused = 1
	}
	if m.burdens(s, today) {
		f.PersonDays = m.PersonDays
	}

	f.PaidFen = m.paidTo(s)
	f.ConfirmedFen = s.confirmedFen
	if m.isPromised(s, today) {
		f.PromisedFen = m.Fen
	}
	return f
}

// isOwed reports whether the debt that the case has left covers the community, if that was not paid.
func (m *Matter) isOwed(s share) bool { return m.hasDebt && !s.didNothing }

// paidTo returns what the applicant has entered as paid to the community, apart from a payment that it has denied.
func (m *Matter) paidTo(s share) int64 {
	if s.paidFen == 0 && m.isOwed(s) {
		return m.settledFen
	}
	return s.paidFen
}

// isPromised reports whether the community's money counts as promised. Published work stays promised whether or not it
// is paid, unless it has ended before its start or the community has answered that it did nothing.
func (m *Matter) isPromised(s share, today calendar.Date) bool {
	wasGiven := m.wasPublished && !m.hasEndedBeforeStart() && !s.didNothing
	hasMoney := s.paidFen > 0 || s.confirmedFen > 0
	return wasGiven || hasMoney || m.isOwed(s) || m.burdens(s, today)
}

// FirstDayOf returns 1 January of a year.
func FirstDayOf(year int) calendar.Date { return calendar.Date{Year: year, Month: 1, Day: 1} }

// Notes returns the rules of counting, as the page and the export state them.
func Notes() []string {
	return []string{
		"事项按开始日期归入年度，公布晚于开始日期的从公布之日起算（紧急事项除外）；开始前已结束的（如不予准入）按结束日期归入年度。工作量和承诺经费以联席会议审定及更正后的为准。",
		"跨年度事项和长期事项的工作量、经费全部计入开始年度，此后各年只计入「往年结转」。",
		"「待开始或执行中」（导出表格中为「执行中」）指社区已接收且尚未结束的本年事项和结转事项，含尚未到开始日期的。",
		"提前结束的事项仍计入「准入」。社区已开展的，工作量不折减；社区未接收或尚未开始的，不计工作量。",
		"已撤销、已失效或未获准入的紧急事项，等待结清经费期间不计入「待开始或执行中」。",
		"「未准入」含不予受理和不予准入。紧急事项开始后即计工作量，社区确认未开展的除外。",
		"「承诺经费」按现行的每社区经费计算，自准入起计入，紧急事项自开始起计入；已公布的事项到期未拨付或社区答复「费未到」的，仍然计入。" +
			"未拨付的经费只在两种情形下不计：事项在公布前（紧急事项除外）或开始前已结束，且没有应结清的经费；社区确认未开展。",
		"「已拨付」以申请单位登记为准，按登记时的金额计算，此后更正金额或社区确认未开展的，均不改变。社区答复「费未到」的，补拨前不计。办件结束时未结清的经费，登记结清后按结束时的金额计入。",
		"「已确认」以社区确认为准，按确认时的金额计算，此后更正金额的不改变。",
		"「查实加码」按查实日期计入反映问题的社区。申请单位查看本单位事项时，只计入部门和合计。",
		"一个事项涉及多个社区的，各社区各计 1 件，部门和合计只计 1 件。已合并的单位计入合并后的单位。",
		"长期事项的工作量和经费是审定的一次性总数，不是每年或每月的数额；经费只拨付一次，台账不按年重复计算。",
		"「社区拒绝」按拒绝之日归入年度，计入布置该项工作的部门或街道，只统计您可以查看的办件。异议处理期间的计入「拒绝有效」，被撤销的单独计算，社区撤回或办件终止的不计。",
	}
}
