package store

import (
	"cmp"
	"fmt"

	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/db"
)

// withdrawRules withdraws the change to the street's rules that waits for a second person: it would apply to nothing.
func (o *reorganiser) withdrawRules() error {
	var rows []proposalRow
	if err := o.tx.Where("incident IS NULL AND state = ? AND request LIKE ?", string(ops.Pending), `{"rules":%`).Find(&rows).Error; err != nil {
		return fmt.Errorf("read the proposals of rules: %w", err)
	}
	by, _ := record.AuditActorOf(o.tx.Statement.Context)
	for _, row := range rows {
		w, err := db.Decode[record.Watched](row.Request)
		if err == nil && w.Rules.District == o.Unit {
			o.say("街道还在等复核的规则修改随之撤回；仍要改的，请在区里的规则包重新提出。")
			err = o.store.withdraw(o.tx, row, cmp.Or(by.By.Name, "系统"))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// joinRules makes the street's rules the first version of a district that has neither rules nor another street. Otherwise other streets
// would get rules that nobody has confirmed for them, so the street's are only offered as a file.
func (o *reorganiser) joinRules() error {
	var own, theirs []ruleVersionRow
	err := o.tx.Where("district = ?", o.Unit).Order("version DESC").Limit(1).Find(&own).Error
	if err == nil {
		err = o.tx.Where("district = ?", o.To).Limit(1).Find(&theirs).Error
	}
	if err != nil {
		return fmt.Errorf("read the rules: %w", err)
	}
	inUse := len(theirs) > 0
	for _, u := range o.before {
		inUse = inUse || u.District == o.To && u.Level == procedure.Street
	}
	switch {
	case len(own) == 0:
		o.say("以后发起的办件用区里的规则包，在办的不变。")
	case inUse:
		o.say("以后发起的办件用区里的规则包，在办的不变。街道改过的规则不带过去，以后仍可在「规则包」里导出；要全区沿用的，再导入并复核。")
	default:
		o.say("区里还没有自己的规则，也没有别的街道：街道的现行规则成为区里的第 1 版。")
		first := own[0]
		first.District, first.Version, first.Reason, first.At = o.To, 1, "沿用"+o.before[o.Unit].Name+"的规则", db.Micros(o.store.caseTime(o.tx))
		if err := o.tx.Create(&first).Error; err != nil {
			return fmt.Errorf("carry the rules over: %w", err)
		}
	}
	return nil
}
