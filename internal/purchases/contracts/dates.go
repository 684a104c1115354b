package contracts

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// This file refuses the dates that a contract's entries cannot have, such as a termination before the signing. A date
// that is possible but breaks a rule is accepted: see irregular.go.

// checkPastDay refuses a day that is missing or after today.
func checkPastDay(day, today calendar.Date) error {
	if day.IsZero() || day.After(today) {
		return invalidf(CodeDay, "请填写实际日期，不得晚于今日 %s。", today.Long())
	}
	return nil
}

// checkDaySinceSigning refuses a day before the contract or after today.
func (ch checker) checkDaySinceSigning(day calendar.Date) error {
	if day.IsZero() || day.Before(ch.Signed) || day.After(ch.today) {
		return invalidf(CodeDay, "日期须在合同签订日 %s至今日 %s之间。", ch.Signed.Long(), ch.today.Long())
	}
	return nil
}

// checkDayOfService refuses a day after today, or before both the signing and the term.
func (ch checker) checkDayOfService(day calendar.Date) error {
	if err := checkPastDay(day, ch.today); err != nil {
		return err
	}
	if from, _ := ch.termDays(); day.Before(from) && day.Before(ch.Signed) {
		return invalidf(CodeDay, "合同于%s签订，服务自%s开始，所填日期早于这两个日期，请核对。", ch.Signed.Long(), from.Long())
	}
	return nil
}

// checkAcceptanceDay refuses an acceptance before any work can have begun, or before an earlier acceptance of the same
// milestone.
func (ch checker) checkAcceptanceDay(a Acceptance) error {
	if err := ch.checkDayOfService(a.Day); err != nil {
		return err
	}
	for _, e := range ch.EntriesInForce() {
		if e.Acceptance != nil && e.Acceptance.Milestone == a.Milestone && a.Day.Before(e.Acceptance.Day) {
			return invalidf(CodeDay, "上次验收日期为 %s，再次验收的日期不得早于该日。", e.Acceptance.Day)
		}
	}
	return nil
}

// acceptanceDoubts warns if a is dated before an earlier milestone is due, passes work before its due day without a
// reason, or has a group of one in a purchase above the limit.
func (ch checker) acceptanceDoubts(a Acceptance) (found procedure.Findings) {
	s := ch.Stages[a.Milestone-1]
	for _, o := range ch.Stages {
		if s.Supplement == "" && o.Supplement == "" && !o.Advance && o.Due.Before(s.Due) && a.Day.Before(o.Due) {
			found.Doubt(CodeDay, "day", "前序节点“%s”于%s期满，但“%s”已验收，请在支付前核对节点是否选择有误",
				o.Name, o.Due.Long(), s.Name)
			break
		}
	}

	if s.DescribeEarlyAcceptance(a) != "" && !isReason(a.WhyEarly) {
		found.Doubt(CodeDay, "why_early", "未写明提前完成的情况，请在支付前核实服务是否已完成")
	}
	if len(a.Group) == 1 && ch.Channel != rules.BelowLimit {
		found.Doubt(CodeOpinion, "group", "验收小组仅%s一人，请在支付前核对验收书上的签字", a.Group[0])
	}

	return found
}

// paidBy returns what was paid for a milestone up to and including a day.
func (b *Book) paidBy(milestone int, day calendar.Date) (fen int64) {
	for _, e := range b.EntriesInForce() {
		if p := e.Payment; p != nil && p.Milestone == milestone && !p.Day.After(day) {
			fen += p.Fen
		}
	}
	return fen
}

// acceptedBy returns the value of the items of a milestone that were accepted up to and including a day.
func (b *Book) acceptedBy(milestone int, day calendar.Date) (fen int64) {
	for _, e := range b.EntriesInForce() {
		if a := e.Acceptance; a != nil && a.Milestone == milestone && !a.Day.After(day) {
			fen += b.acceptedValue(e)
		}
	}
	return fen
}

// acceptedValue returns what the acceptance e adds to the sum owed, once each item's own share of the
// advance is set off.
func (b *Book) acceptedValue(e Entry) (fen int64) {
	for _, j := range e.Acceptance.Items {
		item := b.Stages[e.Acceptance.Milestone-1].Items[j.Item-1]
		fen += max(item.worthBy(j, e.Gross)-item.SetOff, 0)
	}
	return fen
}
