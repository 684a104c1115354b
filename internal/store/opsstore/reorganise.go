package opsstore

import (
	"cmp"
	"fmt"

	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
)

// MoveProposalsAndBatches updates the area paths of all proposals and batches of the moved units, pending or not.
func MoveProposalsAndBatches(o *store.Reorganiser) error {
	for _, code := range o.Moved {
		for _, table := range []string{"proposals", "batches"} {
			err := o.TX.Table(table).Where("area = ?", o.Before[code].Path).Update("area", o.After[code].Path).Error
			if err != nil {
				return fmt.Errorf("move the %s of the unit: %w", table, err)
			}
		}
	}
	return nil
}

// WithdrawRules withdraws the pending proposals to change the rules of a street that joins a district: they would
// apply to nothing.
func (s *Store) WithdrawRules(o *store.Reorganiser) error {
	var rows []proposalRow
	err := o.TX.
		Where("incident IS NULL AND state = ? AND request LIKE ?", string(ops.Pending), jsonlike.ProposalOfRules()).
		Find(&rows).Error
	if err != nil {
		return fmt.Errorf("read the proposals of rules: %w", err)
	}

	by, _ := record.AuditActorOf(o.TX.Statement.Context)
	for _, row := range rows {
		w, err := db.Decode[record.Watched](row.Request)
		if err != nil {
			return err
		}
		if w.Rules.District != o.Unit {
			continue
		}
		o.AddEffect("街道还在等复核的规则修改随之撤回；仍要改的，请在区里的规则包重新提出。")
		if err := s.withdraw(o.TX, row, cmp.Or(by.By.Name, "系统")); err != nil {
			return err
		}
	}

	return nil
}
