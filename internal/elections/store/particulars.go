package store

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/rolls"
	"gongzhi/rules/identity"
)

// This file writes what a roll keeps only for its candidates. None of it makes a new version of the roll.

// housemateMark is the Until of a housemate's row, which is in no version, but encrypted like a voter's.
const housemateMark = -2

// Housemates returns those who live with the households' representatives.
func (r *Reader) Housemates(ctx context.Context, number string) ([]electorate.Elector, error) {
	return r.readBesideRoll(ctx, number, housemateMark)
}

// dropHousemates deletes the housemates who have the name and the home of an added voter.
func dropHousemates(tx *gorm.DB, people rolls.Roll, number string, added []electorate.Elector) error {
	homeOf := func(v electorate.Elector) string { return identity.Place{Room: v.Home}.Key() }
	for _, voter := range added {
		var rows []voterRow
		names := people.Names(electorate.NormalizeName(voter.Name))
		result := tx.Where("case_number = ? AND until = ? AND name IN ?", number, housemateMark, names).Find(&rows)
		if result.Error != nil {
			return db.ErrorOf(result, "read housemates")
		}

		for _, row := range rows {
			housemate, err := row.decrypt(people)
			if err == nil && homeOf(housemate) == homeOf(voter) {
				err = db.ErrorOf(tx.Delete(&row), "delete a housemate")
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// insertHousemates stores the housemates who come with a version of a roll.
func insertHousemates(tx *gorm.DB, people rolls.Roll, number string, version int, all []electorate.Elector) error {
	rows := make([]voterRow, len(all))
	for i, housemate := range all {
		row := voterRow{CaseNumber: number, No: fmt.Sprint("h", i), Since: version, Until: housemateMark}
		var err error
		if rows[i], err = row.withVoter(people, housemate); err != nil {
			return err
		}
	}

	if len(rows) == 0 {
		return nil
	}
	return db.ErrorOf(tx.CreateInBatches(rows, batchSize), "store housemates")
}

// updateParticulars gives the voters of a roll's newest version the particulars of voters, who are the same people.
func updateParticulars(tx *gorm.DB, people rolls.Roll, number string, voters []electorate.Elector) error {
	var rows []voterRow
	if err := tx.Where("case_number = ? AND until = 0", number).Find(&rows).Error; err != nil {
		return fmt.Errorf("read the voters' roll: %w", err)
	}

	imported := map[string]electorate.Particulars{}
	for _, v := range voters {
		imported[v.No] = v.Particulars
	}

	for _, row := range rows {
		voter, err := row.decrypt(people)
		if err != nil {
			return err
		}
		if voter.Particulars == imported[row.No] {
			continue
		}

		voter.Particulars = imported[row.No]
		if row, err = row.withVoter(people, voter); err != nil {
			return err
		}
		if err := tx.Save(&row).Error; err != nil {
			return fmt.Errorf("store a voter's particulars: %w", err)
		}
	}
	return nil
}
