package demo

import (
	"errors"
	"fmt"

	"gongzhi/calendar"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/rules"
)

// This file has the steps of the purchase demo that use the contract's ledger, in which the work done, its acceptance
// and the payments are recorded. A milestone is a part of the work that is accepted and paid separately.

type contractPage struct {
	ID       string
	Total    int64
	Stages   []contracts.Stage
	Accounts []struct{ Fen int64 }
	Finished bool
}

// readContract reads the contract that the signing has registered.
func (b *buyer) readContract() error {
	var d struct{ Contract struct{ ID string } }
	if err := b.get(buyerLogin, "/cases/"+b.number, &d); err != nil {
		return err
	}
	if d.Contract.ID == "" {
		return errors.New("签订的合同没有登记到台账")
	}
	if err := b.get(buyerLogin, "/contracts/"+d.Contract.ID, &b.contract); err != nil {
		return err
	}
	b.expect("合同金额", rules.Yuan(b.contract.Total), "912,000.00")
	b.logf("合同 %s 随签订登记到台账，分 %d 期", b.form.ContractNo, len(b.contract.Stages))
	return nil
}

// addLedgerEntry posts an entry to the contract's ledger, and refreshes b.contract. part is the kind of entry, such as
// "work" or "payment".
func (b *buyer) addLedgerEntry(login, part string, entry any) error {
	body := map[string]any{part: entry}
	var now contractPage // fields that the response omits must not keep their old values
	if err := b.post(login, "/contracts/"+b.contract.ID+"/entries", body, &now); err != nil {
		return err
	}
	b.contract = now
	return nil
}

// recordWork has each community's director enter a service record for the contract's milestone number
// part, counted from 1.
func (b *buyer) recordWork(part int, day calendar.Date) error {
	for i, login := range directors[:len(b.form.Communities)] {
		w := contracts.Work{
			Milestone: part,
			Community: b.form.Communities[i],
			Day:       day,
			People:    60,
			Text:      "送餐、助浴和回访，按月汇总",
		}
		if err := b.addLedgerEntry(login, "work", w); err != nil {
			return fmt.Errorf("服务记录：%w", err)
		}
	}
	return nil
}

// acceptMilestone records the acceptance of milestone number part in the ledger, which closes the case's task.
func (b *buyer) acceptMilestone(part int, day calendar.Date, verdict contracts.Judged) error {
	verdict.Item = 1
	a := contracts.Acceptance{
		Milestone: part,
		Day:       day,
		Items:     []contracts.Judged{verdict},
		Asked:     40,
		Satisfied: 38,
		Opinion:   "送餐准时，助浴预约不便",
		Group:     []string{"示例-金经办", "示例-陶主任"},
	}
	if err := b.addLedgerEntry(buyerLogin, "acceptance", a); err != nil {
		return fmt.Errorf("第 %d 期验收：%w", part, err)
	}
	return nil
}

// payMilestone checks that milestone number part must be paid by the date last and that one fen too much is refused,
// then pays it on day.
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
