package contracts

import (
	"cmp"
	"slices"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/rules"
)

// This file checks that the dates of a contract's entries are in a possible order. For example, work cannot be
// accepted before it has begun, or paid before it is accepted.

// checkDaySinceSigning refuses a day before the contract or after today.
func (b *Book) checkDaySinceSigning(day, today calendar.Date) error {
	if day.IsZero() || day.Before(b.Signed) || day.After(today) {
		return invalidf(CodeDay, "日期须在合同签订日 %s至今日 %s之间。", b.Signed.Long(), today.Long())
	}
	return nil
}

func (b *Book) checkServiceBegun(day calendar.Date) error {
	if day.String() < b.Term.From {
		return invalidf(CodeDay, "服务自 %s 开始，所填日期不得早于该日。", b.Term.From)
	}
	return nil
}

// checkAcceptanceDay refuses an acceptance before its work can have begun, or before an earlier acceptance of the same
// milestone. The milestone of a supplement begins when the supplement is signed.
func (b *Book) checkAcceptanceDay(a Acceptance, today calendar.Date) error {
	if err := cmp.Or(b.checkDaySinceSigning(a.Day, today), b.checkServiceBegun(a.Day)); err != nil {
		return err
	}
	s := b.Stages[a.Milestone-1]
	for _, e := range b.EntriesInForce() {
		switch {
		case e.Supplement != nil && e.Supplement.Number == s.Supplement && a.Day.Before(e.Supplement.Signed):
			return invalidf(CodeDay, "补充合同于 %s 签订，验收日期不得早于该日。", e.Supplement.Signed)
		case e.Acceptance != nil && e.Acceptance.Milestone == a.Milestone && a.Day.Before(e.Acceptance.Day):
			return invalidf(CodeDay, "上次验收日期为 %s，再次验收的日期不得早于该日。", e.Acceptance.Day)
		}
	}
	return nil
}

// acceptanceDoubts warns if a is dated before an earlier milestone is due, passes work before its due day without a
// reason, or has a group of one in a purchase above the limit.
func (b *Book) acceptanceDoubts(a Acceptance) (found procedure.Findings) {
	s := b.Stages[a.Milestone-1]
	for _, o := range b.Stages {
		if s.Supplement == "" && o.Supplement == "" && !o.Advance && o.Due.Before(s.Due) && a.Day.Before(o.Due) {
			found.Doubt(CodeDay, "day", "前序节点“%s”于%s期满，但“%s”已验收，请在支付前核对节点是否选择有误",
				o.Name, o.Due.Long(), s.Name)
			break
		}
	}

	if s.DescribeEarlyAcceptance(a) != "" && !isReason(a.WhyEarly) {
		found.Doubt(CodeDay, "why_early", "未写明提前完成的情况，请在支付前核实服务是否已完成")
	}
	if len(a.Group) == 1 && b.Channel != rules.BelowLimit {
		found.Doubt(CodeOpinion, "group", "验收小组仅%s一人，请在支付前核对验收书上的签字", a.Group[0])
	}
	if share := b.sumReducedShares(a, isReducedInPart); share > 0 && !a.Gross {
		found.Doubt(CodeAbove, "items",
			"减价后的金额按预付款以外的应付金额登记，预付款中的 %s 元不予扣回。请在支付前核对；如所填金额已含预付款，请冲销后重新登记",
			rules.Yuan(share))
	}

	return found
}

// checkPaymentDay refuses a payment that would make the sum paid by some day exceed the sum accepted by that day.
func (b *Book) checkPaymentDay(p Payment) error {
	s := b.Stages[p.Milestone-1]
	if b.Channel == rules.Grant && b.closing != nil {
		if p.Day.Before(b.closing.day) {
			return invalidf(CodeDay, "结算日期为 %s，支付日期不得早于该日。", b.closing.day)
		}
		return nil
	}

	if s.Advance {
		return nil
	}

	days := []calendar.Date{p.Day}
	for _, e := range b.EntriesInForce() {
		if e.Payment != nil && e.Payment.Milestone == p.Milestone && e.Payment.Day.After(p.Day) {
			days = append(days, e.Payment.Day)
		}
	}

	for _, day := range days {
		if accepted := b.acceptedBy(p.Milestone, day); b.paidBy(p.Milestone, day)+p.Fen > accepted {
			return invalidf(CodeDay, "截至 %s，“%s”仅验收 %s 元。支付日期不得早于验收日期，请核对凭证%s。",
				day, s.Name, rules.Yuan(accepted), b.cite("政府采购法实施条例第四十五条、第五十一条"))
		}
	}

	return nil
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

// checkSettlementDay refuses a settlement that is dated before an acceptance or a payment.
func (b *Book) checkSettlementDay(day calendar.Date) error {
	for _, e := range b.EntriesInForce() {
		if (e.Acceptance != nil && day.Before(e.Acceptance.Day)) || (e.Payment != nil && day.Before(e.Payment.Day)) {
			return invalidf(CodeDay, "结算日期不得早于第 %d 笔%s的日期。", e.Seq, e.What())
		}
	}
	return nil
}

// checkTerminationDay refuses a termination that is dated before accepted work can have begun, or before work that was
// accepted in full was done. The acceptance itself may come later.
func (b *Book) checkTerminationDay(day calendar.Date) error {
	for i, s := range b.Stages {
		if s.Advance || !slices.ContainsFunc(s.Items, func(item ItemState) bool { return item.statedValue() > 0 }) {
			continue
		}

		if taken := s.sumTaken(); day.Before(s.Due) && taken == s.Sum() && b.acceptedBy(i+1, day) < taken {
			return invalidf(
				CodeDay,
				"“%s”于 %s 期满，已全额验收。合同解除后不再履行，解除日期不得早于该部分服务完成的日期（民法典第五百六十六条）。"+
					"请核对解除文书；文书送达后继续提供服务的，请填写服务完成日期，并在事实中写明。",
				s.Name,
				s.Due,
			)
		}

		start := b.Term.From
		for _, o := range b.Stages {
			if s.Supplement == "" && o.Supplement == "" && !o.Advance && o.Due.Before(s.Due) {
				start = max(start, o.Due.String())
			}
		}

		for _, e := range b.EntriesInForce() {
			if e.Supplement != nil && e.Supplement.Number == s.Supplement {
				start = max(start, e.Supplement.Signed.String())
			}
		}

		if day.String() < start {
			return invalidf(CodeDay, "“%s”已验收，该部分服务自 %s 起提供，解除日期不得早于该日。请核对解除文书。",
				s.Name, start)
		}
	}
	return nil
}
