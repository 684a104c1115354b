package store

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/store/db"
)

// handoutRow records a collected ballot paper. No row of any table links a voter to a choice.
type handoutRow struct {
	CaseNumber string `gorm:"primaryKey"`
	Ballot     int    `gorm:"primaryKey;autoIncrement:false"`
	No         string `gorm:"primaryKey"`
	Turn       int    `gorm:"primaryKey;autoIncrement:false"`
	Version    int
	Residents  string
	Station    string
	ByUser     string
	ByName     string
	At         int64
	BackBy     string
	BackAt     int64
}

func (handoutRow) TableName() string { return "electorate_handouts" }

func (r handoutRow) handout() electorate.Handout {
	return electorate.Handout{
		Ballot:  r.Ballot,
		No:      r.No,
		Station: r.Station,
		By:      r.ByUser,
		Name:    r.ByName,
		At:      db.Moment(r.At),
	}
}

// Handouts returns the handouts in force of the given voters, by voter number.
func (r *Reader) Handouts(
	ctx context.Context, number string, ballot int, voters []string,
) (map[string]electorate.Handout, error) {
	all := map[string]electorate.Handout{}
	for piece := range db.Pieces(voters) {
		var rows []handoutRow
		err := r.db.Read(ctx).
			Where("case_number = ? AND ballot = ? AND no IN ? AND back_at = 0", number, ballot, piece).Find(&rows).Error
		if err != nil {
			return nil, fmt.Errorf("read who has collected a ballot paper: %w", err)
		}
		for _, row := range rows {
			all[row.No] = row.handout()
		}
	}
	return all, nil
}

// Attendance counts a ballot's uncancelled handouts by group and station, and the voters of the roll version of
// its latest handout.
func (r *Reader) Attendance(ctx context.Context, number string, ballot int) (electorate.Attendance, error) {
	var papers []electorate.HandedOut
	err := r.db.Read(ctx).Model(&handoutRow{}).Where("case_number = ? AND ballot = ? AND back_at = 0", number, ballot).
		Select("residents, station, COUNT(*) AS came").Group("residents, station").Scan(&papers).Error
	if err != nil {
		return electorate.Attendance{}, fmt.Errorf("count the ballot papers that were collected: %w", err)
	}

	var last handoutRow
	err = r.db.Read(ctx).
		Where("case_number = ? AND ballot = ?", number, ballot).
		Order("version DESC").
		Limit(1).
		Find(&last).Error
	if err != nil {
		return electorate.Attendance{}, fmt.Errorf("read the roll of a ballot: %w", err)
	}

	roll := r.db.Read(ctx).Where("case_number = ? AND until = 0", number)
	if last.Version > 0 { // a later election day may have another roll
		roll = r.db.Read(ctx).Where("case_number = ? AND since <= ? AND (until = 0 OR until > ?)",
			number, last.Version, last.Version)
	}

	list, err := countGroups(roll)
	return electorate.NewAttendance(list, papers), err
}

// Came returns how many voters have collected a ballot paper, by case number and ballot number. Cancelled
// handouts do not count.
func (r *Reader) Came(ctx context.Context, numbers []string) (map[string]map[int]int, error) {
	all := map[string]map[int]int{}
	for piece := range db.Pieces(numbers) {
		var rows []struct {
			CaseNumber   string
			Ballot, Came int
		}
		err := r.db.Read(ctx).Model(&handoutRow{}).Where("case_number IN ? AND back_at = 0", piece).
			Select("case_number, ballot, COUNT(*) AS came").Group("case_number, ballot").Scan(&rows).Error
		if err != nil {
			return nil, fmt.Errorf("count the ballot papers of several cases: %w", err)
		}
		for _, row := range rows {
			if all[row.CaseNumber] == nil {
				all[row.CaseNumber] = map[int]int{}
			}
			all[row.CaseNumber][row.Ballot] = row.Came
		}
	}
	return all, nil
}

// HandOut records that a voter on the settled roll collected a ballot paper, under the roll's lock. A repeat by the
// same user and station returns the first handout. It refuses any other second handout, and one that a station
// incident rules out.
func (w *Writer) HandOut(ctx context.Context, number string, handout electorate.Handout) (electorate.Handout, error) {
	if err := db.CheckText(handout.No, handout.Station, handout.By, handout.Name); err != nil {
		return handout, err
	}
	err := w.changeRoll(ctx, number, func(tx *gorm.DB, roll *rollRow) error {
		if !roll.Settled {
			return db.Conflict(electorate.CodeHandout, "选民名单尚未确定，无法登记领票")
		}

		voter, err := db.One[voterRow](tx.Where("case_number = ? AND no = ? AND until = 0", number, handout.No),
			"a voter", db.NotFound(electorate.CodeNone, "名单中未找到第 %.10s 号选民", handout.No))
		if err != nil {
			return err
		}

		var last handoutRow
		err = tx.Where("case_number = ? AND ballot = ? AND no = ?", number, handout.Ballot, handout.No).
			Order("turn DESC").
			Limit(1).
			Find(&last).Error
		if err != nil {
			return fmt.Errorf("read whether a voter has collected a ballot paper: %w", err)
		}

		if last.Turn > 0 && last.BackAt == 0 {
			first := last.handout()
			if first.Station != handout.Station || first.By != handout.By {
				people, err := w.rolls.Roll(tx, number)
				if err != nil {
					return err
				}
				who, err := voter.decrypt(people)
				if err != nil {
					return err
				}
				return db.Conflict(electorate.CodeHandout, "%s已在%s领票（%s登记）。每人限领一张，请核对证件",
					who.Name, first.Station, first.Name)
			}
			handout = first
			return nil
		}

		if err := checkHandoutAllowed(tx, number, handout); err != nil {
			return err
		}

		row := handoutRow{
			CaseNumber: number,
			Ballot:     handout.Ballot,
			No:         handout.No,
			Turn:       last.Turn + 1,
			Version:    roll.Version,
			Residents:  voter.Residents,
			Station:    handout.Station,
			ByUser:     handout.By,
			ByName:     handout.Name,
			At:         db.Micros(handout.At),
		}
		if err := tx.Create(&row).Error; err != nil {
			return fmt.Errorf("note that a voter has collected a ballot paper: %w", err)
		}

		handout = row.handout()
		return nil
	})
	return handout, err
}

// TakeBackHandout cancels voter h.No's handout in ballot h.Ballot, if there is one. h.Name and h.At say who
// cancels it, and when.
func (w *Writer) TakeBackHandout(ctx context.Context, number string, h electorate.Handout) error {
	if err := db.CheckText(h.Name); err != nil {
		return err
	}
	return w.changeRoll(ctx, number, func(tx *gorm.DB, _ *rollRow) error {
		result := tx.Model(&handoutRow{}).
			Where("case_number = ? AND ballot = ? AND no = ? AND back_at = 0", number, h.Ballot, h.No).
			Updates(map[string]any{"back_by": h.Name, "back_at": db.Micros(h.At)})
		return db.ErrorOf(result, "take back that a voter has collected a ballot paper")
	})
}
