package demo

import (
	"errors"
	"fmt"

	"gongzhi/calendar"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/features/purchases/contracts"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
	"gongzhi/rules"
)

type contractPage struct {
	ID       string
	Stages   []contracts.Stage
	Accounts []struct{ Fen int64 }
	Finished bool
}

var milestoneItems = []contracts.Item{{Name: "送餐", Standard: "每周五次", Fen: 256_000_00}, {Name: "助浴", Standard: "每人每月一次", Fen: 120_000_00}, {Name: "回访", Standard: "每周一次", Fen: 80_000_00}}

// registerContract adds the number, the funds and the items to the prefilled contract, and registers it.
func (b *buyer) registerContract() error {
	var awaited []struct {
		Case  string
		Terms contracts.Terms
	}
	if err := b.get(buyerLogin, "/contracts/awaited", &awaited); err != nil {
		return err
	}
	if len(awaited) != 1 || awaited[0].Case != b.number {
		return fmt.Errorf("签订的合同没有等待登记：%+v", awaited)
	}
	terms := awaited[0].Terms
	b.expect("合同金额", rules.Yuan(terms.Price), "912,000.00")
	terms.Number, terms.PayWithin = "WTL-2026-08", 30
	terms.Funds = []contracts.Fund{{Year: 2027, Fen: terms.Price, Basis: "星梧区 2027 年部门预算"}}
	for i := range terms.Milestones {
		terms.Milestones[i].Items = milestoneItems
	}
	if err := b.post(buyerLogin, "/contracts", terms, &b.contract); err != nil {
		return fmt.Errorf("登记合同：%w", err)
	}
	b.logf("梧桐里街道（%s）登记合同 %s，分 %d 期", personOf(buyerLogin).Name, terms.Number, len(terms.Milestones))
	return nil
}

// addLedgerEntry posts an entry to the contract's ledger, and refreshes b.contract. part is the kind of entry, such as "work" or "payment".
func (b *buyer) addLedgerEntry(login, part string, entry any) error {
	body := map[string]any{part: entry}
	var now contractPage // fields that the response omits must not keep their old values
	if err := b.post(login, "/contracts/"+b.contract.ID+"/entries", body, &now); err != nil {
		return err
	}
	b.contract = now
	return nil
}

// recordWork has each community's director enter a service record for the contract's milestone number part, counted from 1.
func (b *buyer) recordWork(part int, day calendar.Date) error {
	for i, login := range directors[:len(b.form.Communities)] {
		w := contracts.Work{Milestone: part, Community: b.form.Communities[i], Day: day, People: 60, Text: "送餐、助浴和回访，按月汇总"}
		if err := b.addLedgerEntry(login, "work", w); err != nil {
			return fmt.Errorf("服务记录：%w", err)
		}
	}
	return nil
}

// acceptMilestone records the acceptance of milestone number part in the ledger, then in the case. bad names a failing item, or is "".
func (b *buyer) acceptMilestone(part int, day calendar.Date, bad string) error {
	a := contracts.Acceptance{Milestone: part, Day: day, Asked: 40, Satisfied: 38, Opinion: "送餐准时，助浴预约不便",
		Group: []string{"示例-金经办", "示例-陶主任"}}
	for i, item := range b.contract.Stages[part-1].Items {
		switch {
		case item.Verdict == contracts.Passed:
		case item.Name == bad:
			a.Items = append(a.Items, contracts.Judged{Item: i + 1, Verdict: contracts.Rework, Why: "少 12 次"})
		default:
			a.Items = append(a.Items, contracts.Judged{Item: i + 1, Verdict: contracts.Passed})
		}
	}
	if err := b.addLedgerEntry(buyerLogin, "acceptance", a); err != nil {
		return fmt.Errorf("第 %d 期验收：%w", part, err)
	}
	b.form.Checked = nil // the case takes the verdicts over
	for _, item := range b.contract.Stages[part-1].Items {
		b.form.Checked = append(b.form.Checked, purchase.Checked{Item: item.Name, Passed: item.Verdict == contracts.Passed, Note: item.Why})
	}
	return b.answerWithForm(purchase.Acceptance.Name, procedure.Submit)
}

// payMilestone checks that milestone number part must be paid by the date last and that one fen too much is refused, then pays it on day.
func (b *buyer) payMilestone(part int, day calendar.Date, last string) error {
	s := b.contract.Stages[part-1]
	b.expect(fmt.Sprintf("合同台账：第 %d 期付款的最后一天", part), s.PayBy.String(), last)
	p := contracts.Payment{Milestone: part, Fen: s.Accepted + 1, Day: day, Voucher: fmt.Sprintf("WTL-%d", part)}
	var problem *apiclient.Problem
	err := b.addLedgerEntry(buyerLogin, "payment", p)
	if !errors.As(err, &problem) {
		return fmt.Errorf("多付一分钱没有被拦下：%w", err)
	}
	b.expect("多付一分钱，被拦下", problem.Code, contracts.CodeAbove)
	p.Fen = s.Accepted
	if err := b.addLedgerEntry(buyerLogin, "payment", p); err != nil {
		return fmt.Errorf("第 %d 期支付：%w", part, err)
	}
	b.logf("第 %d 期支付 %s 元", part, rules.Yuan(p.Fen))
	return nil
}

// expectSettled checks that the contract is finished and that its accounts sum to zero.
func (b *buyer) expectSettled() {
	sum := int64(0)
	for _, a := range b.contract.Accounts {
		sum += a.Fen
	}
	b.expect("合同付清，账簿合计", fmt.Sprint(b.contract.Finished, " ", rules.Yuan(sum)), "true 0.00")
}
