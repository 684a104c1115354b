package store

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/rolls"
)

// This file writes the voters' roll (选民名单) of an election, the list of who may vote. Each import or correction
// that changes the roll adds a version. A roll is "settled" once it has been made final, and imports are then
// refused.

// batchSize is how many rows one statement writes: few enough for SQLite's limit on parameters.
const batchSize = 500

func rollNotFound(number string) error {
	return db.NotFound(electorate.CodeNone, "办件 %.40s 尚无选民名单", number)
}

// changeRoll runs f in a transaction while the roll is locked, and saves f's changes to its row. It returns
// CodeNone without a roll.
func (w *Writer) changeRoll(ctx context.Context, number string, f func(*gorm.DB, *rollRow) error) error {
	return w.db.Transaction(ctx, func(tx *gorm.DB) error {
		row, err := readRoll(db.ForUpdate(tx), number)
		if err != nil {
			return err
		}
		if row.CaseNumber == "" {
			return rollNotFound(number)
		}
		before := row
		if err := f(tx, &row); err != nil || row == before {
			return err
		}
		return db.ErrorOf(tx.Save(&row), "save the voters' roll")
	})
}

func rollSettledError() error {
	return db.Conflict(electorate.CodeSettled,
		"申诉已处理，选民名单已确定，不得修改（城市居民委员会组织法（2025年修订）第十七条）。经核实名单有误的，投票日前可以逐人除名、补登；推迟选举、需要重新核实的，由街道另定选举日。")
}

// BringElectorate stores imported voters as a new version that replaces the whole roll, and returns v with its
// number and fingerprint. If the voters equal the newest version, it stores only their particulars and housemates,
// and returns that one. It refuses an empty list and a settled roll.
func (w *Writer) BringElectorate(
	ctx context.Context, number string, p electorate.Place, voters []electorate.Elector, v electorate.Edition,
) (electorate.Edition, error) {
	if len(voters) == 0 {
		return v, db.Invalid(electorate.CodeEmpty, "名单不能为空")
	}

	first := rollRow{CaseNumber: number, District: p.District, Community: p.Community, Day: p.Day}
	if err := db.Once(w.db.Write(ctx), "case_number").Create(&first).Error; err != nil {
		return v, fmt.Errorf("begin a voters' roll: %w", err)
	}

	err := w.changeRoll(ctx, number, func(tx *gorm.DB, row *rollRow) error {
		if row.Settled {
			return rollSettledError()
		}

		if err := dropBesideRoll(tx, number); err != nil {
			return err
		}
		if err := w.updateDeferred(tx, number, v.Deferred, nil); err != nil {
			return err
		}

		people, err := w.rolls.Roll(tx, number)
		if err != nil {
			return err
		}

		v.Fingerprint, v.Voters = electorate.Fingerprint(voters), len(voters)
		latest, err := readNewestVersion(tx, *row)
		if err != nil {
			return err
		}
		if latest.Fingerprint == v.Fingerprint {
			if err := insertHousemates(tx, people, number, row.Version, v.Housemates); err != nil {
				return err
			}
			if v, err = latest.version(); err != nil {
				return err
			}
			return updateParticulars(tx, people, number, voters)
		}

		row.District = p.District
		row.Community = p.Community
		row.Day = p.Day
		v.Version = row.Version + 1
		err = tx.Model(&voterRow{}).Where("case_number = ? AND until = 0", number).Update("until", v.Version).Error
		if err != nil {
			return fmt.Errorf("end the former version: %w", err)
		}

		if err := people.DropTexts(tx); err != nil { // the newest version is searched
			return err
		}

		row.LastNo = len(voters)
		return insertVersion(tx, people, row, voters, v)
	})

	return v, err
}

func readNewestVersion(tx *gorm.DB, row rollRow) (versionRow, error) {
	var v versionRow
	if row.Version == 0 {
		return v, nil
	}
	result := tx.Where("case_number = ? AND version = ?", row.CaseNumber, row.Version).Take(&v)
	return v, db.ErrorOf(result, "read the voters' roll")
}

// insertVersion stores version v of a roll and the voters whom it adds, indexes them for search, and
// updates row in memory.
func insertVersion(
	tx *gorm.DB, people rolls.Roll, row *rollRow, voters []electorate.Elector, v electorate.Edition,
) error {
	for part := range slices.Chunk(voters, batchSize) {
		rows, texts := make([]voterRow, len(part)), make([]rolls.Text, len(part))
		for i, voter := range part {
			key := voterRow{CaseNumber: row.CaseNumber, No: voter.No, Since: v.Version}
			var err error
			if rows[i], err = key.withVoter(people, voter); err != nil {
				return err
			}
			texts[i] = searchIndexEntry(voter)
		}
		if err := people.AddTexts(tx, texts); err != nil {
			return err
		}
		if err := tx.Create(&rows).Error; err != nil {
			return fmt.Errorf("store voters: %w", err)
		}
	}

	if err := insertHousemates(tx, people, row.CaseNumber, v.Version, v.Housemates); err != nil {
		return err
	}

	row.Version, row.Voters = v.Version, v.Voters
	stored := versionRow{
		CaseNumber:  row.CaseNumber,
		Version:     v.Version,
		Fingerprint: v.Fingerprint,
		Voters:      v.Voters,
		Why:         v.Why,
		ByName:      v.By,
		At:          db.Micros(v.At),
	}

	if err := db.CheckText(v.Why, v.By); err != nil {
		return err
	}
	return db.ErrorOf(tx.Create(&stored), "store a version of the voters' roll")
}

// CorrectElectorate stores and returns a new version of a roll that removes the voter numbers in strike and appends
// the voters in more. It refuses a settled roll (see Edition.BeforePoll), an unknown number, a voter who is listed,
// and leaving nobody.
func (w *Writer) CorrectElectorate(
	ctx context.Context, number string, strike []string, more []electorate.Elector, v electorate.Edition,
) (electorate.Edition, error) {
	err := w.changeRoll(ctx, number, func(tx *gorm.DB, row *rollRow) error {
		if row.Settled && !v.BeforePoll {
			return rollSettledError()
		}

		v.Version = row.Version + 1
		for _, no := range strike {
			done := tx.Model(&voterRow{}).Where("case_number = ? AND no = ? AND until = 0", number, no).
				Update("until", v.Version)
			err := db.RequireChange(done, "strike a voter off",
				db.NotFound(electorate.CodeNone, "名单中未找到第 %.10s 号选民", no))
			if err != nil {
				return err
			}
		}

		more = slices.Clone(more)
		for i := range more {
			more[i].No, more[i].EligibleOn = "", ""
		}
		if err := w.updateDeferred(tx, number, v.Deferred, more); err != nil {
			return err
		}
		return w.appendVoters(tx, row, more, &v)
	})
	return v, err
}

// appendVoters stores version v of a roll, which has its current voters and more, and completes v. Those of more
// without a free number get the next ones. It refuses a voter who is already listed, and a version without voters.
func (w *Writer) appendVoters(tx *gorm.DB, row *rollRow, more []electorate.Elector, v *electorate.Edition) error {
	var rows []voterRow
	if err := tx.Where("case_number = ? AND until = 0", row.CaseNumber).Order("no").Find(&rows).Error; err != nil {
		return fmt.Errorf("read the voters' roll: %w", err)
	}

	people, err := w.rolls.Roll(tx, row.CaseNumber)
	if err != nil {
		return err
	}
	voters, err := decryptVoters(people, rows)
	if err != nil {
		return err
	}

	for i, added := range more {
		if at := slices.IndexFunc(voters, func(o electorate.Elector) bool { return o.Same(added.Prints) }); at >= 0 {
			return db.Conflict(electorate.CodePerson, "%s已在名单上：第 %s 号", added.Name, voters[at].No)
		}
		isTaken := slices.ContainsFunc(voters, func(o electorate.Elector) bool { return o.No == added.No })
		if added.No == "" || isTaken || added.No > electorate.FormatNumber(row.LastNo) {
			row.LastNo++
			more[i].No = electorate.FormatNumber(row.LastNo)
		}
		voters = append(voters, more[i])
	}

	if len(voters) == 0 {
		return db.Invalid(electorate.CodeEmpty, "名单须至少保留一名选民")
	}
	if err := dropHousemates(tx, people, row.CaseNumber, more); err != nil {
		return err
	}

	v.Fingerprint, v.Voters = electorate.Fingerprint(voters), len(voters)
	return insertVersion(tx, people, row, more, *v)
}

// SettleElectorate makes the newest version of a roll final, and returns its number of voters, or 0 without a roll.
func (w *Writer) SettleElectorate(ctx context.Context, number string) (int64, error) {
	return w.setSettled(ctx, number, true)
}

// ReopenElectorate lets a settled roll be changed again.
func (w *Writer) ReopenElectorate(ctx context.Context, number string) error {
	_, err := w.setSettled(ctx, number, false)
	return err
}

// setSettled marks a case's roll as final or not, and returns its number of voters. Without a roll it does
// nothing and returns 0.
func (w *Writer) setSettled(ctx context.Context, number string, settled bool) (voters int64, err error) {
	err = w.changeRoll(ctx, number, func(_ *gorm.DB, row *rollRow) error {
		row.Settled = settled && row.Version > 0
		voters = int64(row.Voters)
		return nil
	})
	if refusal := procedure.AsError(err); refusal != nil && refusal.Code == electorate.CodeNone {
		return 0, nil // the election has no roll here
	}
	return voters, err
}
