package store

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/elections/count"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// This file stores the count of an election. A ballot is a whole round of voting, and a count sheet (计票单) holds
// the figures of one polling station. A sheet's Round goes up each time the ballot is counted again.

type ballotRow struct {
	CaseNumber string `gorm:"primaryKey"`
	N          int    `gorm:"primaryKey"`
	Body       string
	Result     string
}

func (ballotRow) TableName() string { return "ballots" }

func (r ballotRow) ballot() (count.Ballot, error) {
	b, err := db.Decode[count.Ballot](r.Body)
	if err == nil && r.Result != "" {
		b.Result, err = db.Decode[*count.Result](r.Result)
	}
	return b, err
}

func newBallotRow(number string, b count.Ballot) (ballotRow, error) {
	row := ballotRow{CaseNumber: number, N: b.N}
	var err error
	if b.Result != nil {
		if row.Result, err = db.Encode(b.Result); err != nil {
			return row, err
		}
	}
	b.Result = nil
	row.Body, err = db.Encode(b)
	return row, err
}

type sheetRow struct {
	CaseNumber string `gorm:"primaryKey"`
	N          int    `gorm:"primaryKey"`
	Round      int    `gorm:"primaryKey"`
	Station    string `gorm:"primaryKey"`
	Body       string
}

func (sheetRow) TableName() string { return "count_sheets" }

func ballotNotFound(number string, n int) error {
	return db.NotFound(count.CodeBallot, "未找到办件 %.40s 的第 %d 次投票", number, n)
}

// ElectionBallots returns the ballots of a case that are in force (see count.Standing), in order, with the names as
// they have been corrected.
func (r *Reader) ElectionBallots(ctx context.Context, number string) ([]count.Ballot, error) {
	all, err := r.AllBallots(ctx, number)
	if err != nil || len(all) == 0 {
		return all, err
	}

	all = count.Standing(all)
	kase, err := r.core.Case(ctx, record.Scope{{Everything: true}}, number)
	if procedure.AsError(err) != nil { // a case without a record has no corrections
		return all, nil
	}
	if err != nil || kase.State.Open() {
		return all, err
	}

	events, err := r.core.Events(ctx, number, 0, 0)
	if err != nil {
		return nil, err
	}
	return all, count.RespellAfterClosing(all, events)
}

// AllBallots returns the ballots of a case in order, with those that a recount holds back or has set aside.
func (r *Reader) AllBallots(ctx context.Context, number string) ([]count.Ballot, error) {
	return db.List(r.db.Read(ctx).Where("case_number = ?", number).Order("n"), "the ballots", ballotRow.ballot)
}

// CountSheets returns the count sheets of ballot n, without those that a recount has replaced.
func (r *Reader) CountSheets(ctx context.Context, number string, n int) ([]count.Sheet, error) {
	ballot, err := db.One[ballotRow](r.db.Read(ctx).Where("case_number = ? AND n = ?", number, n), "the ballot",
		ballotNotFound(number, n))
	if err != nil {
		return nil, err
	}
	b, err := ballot.ballot()
	if err != nil {
		return nil, err
	}
	return readSheets(r.db.Read(ctx), number, b)
}

// readSheets returns the sheets of a ballot's current round by station, and then those of its mixed boxes.
func readSheets(tx *gorm.DB, number string, b count.Ballot) ([]count.Sheet, error) {
	q := tx.Where("case_number = ? AND n = ? AND round = ?", number, b.N, b.Round).Order("station")
	stored, err := db.List(q, "the count sheets", func(r sheetRow) (count.Sheet, error) {
		return db.Decode[count.Sheet](r.Body)
	})
	return b.AddMixedBoxes(stored), err
}

// LastBallots returns the latest ballot of each case that has one, by case number, with its count sheets while
// it has no result.
func (r *Reader) LastBallots(ctx context.Context, numbers []string) (map[string]count.Held, error) {
	all := map[string]count.Held{}
	for part := range slices.Chunk(numbers, 500) {
		var rows []ballotRow
		if err := r.db.Read(ctx).Where("case_number IN ?", part).Order("case_number, n").Find(&rows).Error; err != nil {
			return nil, fmt.Errorf("read the last ballots: %w", err)
		}

		for _, row := range rows {
			b, err := row.ballot()
			if err != nil {
				return nil, err
			}
			standing := count.Standing([]count.Ballot{all[row.CaseNumber].Ballot, b})
			all[row.CaseNumber] = count.Held{Ballot: standing[len(standing)-1]}
		}

		var sheets []sheetRow
		err := r.db.Read(ctx).Where("case_number IN ?", part).Order("case_number, station").Find(&sheets).Error
		if err != nil {
			return nil, fmt.Errorf("read the count sheets: %w", err)
		}

		for _, row := range sheets {
			held := all[row.CaseNumber]
			if held.Ballot.Result != nil || row.N != held.Ballot.N || row.Round != held.Ballot.Round {
				continue
			}
			s, err := db.Decode[count.Sheet](row.Body)
			if err != nil {
				return nil, err
			}
			held.Sheets = append(held.Sheets, s)
			all[row.CaseNumber] = held
		}
	}

	for number, held := range all {
		held.Sheets = held.Ballot.AddMixedBoxes(held.Sheets)
		all[number] = held
	}
	return all, nil
}

// OpenBallot stores a new ballot, unless the case has one with that number.
func (w *Writer) OpenBallot(ctx context.Context, number string, b count.Ballot) error {
	row, err := newBallotRow(number, b)
	if err != nil {
		return err
	}
	return db.ErrorOf(db.Once(w.db.Write(ctx), "case_number", "n").Create(&row), "open the ballot")
}

// EnterCount validates one person's entry, adds it to a station's sheet and stores a version of the sheet. It refuses
// while the polls are open, after the count, and if both entries come from one person.
func (w *Writer) EnterCount(
	ctx context.Context, number string, n int, station string, e count.Entry,
) (sheet count.Sheet, err error) {
	texts := []string{station, e.By, e.Name, e.Explanation}
	for _, o := range e.Count.Offices {
		for _, v := range o.Votes {
			texts = append(texts, v.Name)
		}
	}

	if err := db.CheckText(append(texts, e.Women...)...); err != nil {
		return sheet, err
	}

	err = w.changeBallot(ctx, number, n, func(tx *gorm.DB, b *count.Ballot) error {
		if b.Result != nil {
			return db.Conflict(count.CodeBallot, "第 %d 次投票已计票，无法再录入计票单", n)
		}
		if err := cmp.Or(b.CheckCounting(station, e.At), b.CheckPollsClosed(e.At)); err != nil {
			return err
		}
		sheets, err := readSheets(tx, number, *b)
		if err != nil {
			return err
		}
		e, err := b.Accept(station, e, sheets)
		if err != nil {
			return err
		}

		key := sheetRow{CaseNumber: number, N: n, Round: b.Round, Station: station}
		old, found, err := db.Optional[sheetRow](
			tx.Where("case_number = ? AND n = ? AND round = ? AND station = ?", number, n, b.Round, station),
			"the count sheet",
		)
		if err != nil {
			return err
		}

		sheet = count.Sheet{Station: station}
		if found {
			if sheet, err = db.Decode[count.Sheet](old.Body); err != nil {
				return err
			}
			if err := addSheetVersion(tx, old); err != nil { // an earlier release may have written it
				return err
			}
		}

		// earlier keeps both entries, including one that a third person's entry replaces, so that a refusal does not
		// reveal which of the two was matched.
		earlier := []*count.Entry{sheet.First, sheet.Second}
		if sheet, err = sheet.Enter(e); err != nil {
			return err
		}
		if err := cmp.Or(b.CheckPlausible(station, e), b.CheckCombined(sheet)); err != nil {
			return err
		}

		for _, other := range earlier {
			if other != nil && other.By != e.By {
				if err := record.CheckSecond(ctx, record.Act{User: other.By, At: other.At}); err != nil {
					return err
				}
			}
		}

		if key.Body, err = db.Encode(sheet); err != nil {
			return err
		}
		if err := db.Replace(tx, "case_number", "n", "round", "station").Create(&key).Error; err != nil {
			return fmt.Errorf("keep the count sheet: %w", err)
		}

		return addSheetVersion(tx, key)
	})

	return sheet, err
}

// SettleBallot stores r as the result of ballot n. If r is nil and a result is stored, it drops that result and starts
// a recount of the stations that the scrutineer (监票人) has chosen, or of all.
func (w *Writer) SettleBallot(ctx context.Context, number string, n int, r *count.Result) error {
	return w.changeBallot(ctx, number, n, func(tx *gorm.DB, b *count.Ballot) error {
		if r == nil && b.Result != nil {
			return startRecount(tx, number, b, b.RecountOf(b.Round).Stations)
		}
		b.Result = r
		return nil
	})
}

// ReopenSheets starts a new count round for all stations of ballot n, unless the ballot has a result or its count
// round is not round.
func (w *Writer) ReopenSheets(ctx context.Context, number string, n, round int) error {
	return w.changeBallot(ctx, number, n, func(_ *gorm.DB, b *count.Ballot) error {
		if b.Result == nil && b.Round == round {
			b.Round++
		}
		return nil
	})
}

// changeBallot runs f in a transaction while a ballot is locked, and saves the ballot if f has changed it.
func (w *Writer) changeBallot(ctx context.Context, number string, n int, f func(*gorm.DB, *count.Ballot) error) error {
	return w.db.Transaction(ctx, func(tx *gorm.DB) error {
		row, err := db.One[ballotRow](db.ForUpdate(tx).Where("case_number = ? AND n = ?", number, n), "the ballot",
			ballotNotFound(number, n))
		if err != nil {
			return err
		}
		b, err := row.ballot()
		if err != nil {
			return err
		}
		if err := f(tx, &b); err != nil {
			return err
		}
		after, err := newBallotRow(number, b)
		if err != nil || after == row {
			return err
		}
		return db.ErrorOf(tx.Save(&after), "keep the ballot")
	})
}
