package store

import (
	"context"
	"fmt"
	"iter"
	"slices"
	"strconv"

	"gorm.io/gorm"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/store/db"
	"gongzhi/rules"
)

// This file stores the versions of a poll's roll (清册), the list of who may vote. Each line is one property,
// household or resident, and is encrypted. No version can be added once the roll is frozen (made final).

type pollRollRow struct {
	Poll        string `gorm:"primaryKey"`
	Version     int    `gorm:"primaryKey;autoIncrement:false"`
	Fingerprint string
	Lines       int
	Voters      int
	Heads       int64
	Area        int64
	Excluded    int
	Why         string
	ByName      string
	At          int64
}

func (pollRollRow) TableName() string { return "poll_rolls" }

func (r pollRollRow) version() (ballot.RollVersion, error) {
	return ballot.RollVersion{
		Version:     r.Version,
		Fingerprint: r.Fingerprint,
		Lines:       r.Lines,
		Voters:      r.Voters,
		Total:       rules.Weight{Heads: r.Heads, Area: r.Area},
		Excluded:    r.Excluded,
		Why:         r.Why,
		By:          r.ByName,
		At:          db.Moment(r.At),
	}, nil
}

type pollLineRow struct {
	Poll    string `gorm:"primaryKey"`
	Version int    `gorm:"primaryKey;autoIncrement:false"`
	Code    string `gorm:"primaryKey"`
	Body    string
	// Place is where the line stands in the order of the roll, from 1; 0 in each line of a roll that is in the
	// order of its codes.
	Place int64
}

func (pollLineRow) TableName() string { return "poll_lines" }

func (r pollLineRow) encryptionLabel() string {
	return "line " + strconv.Itoa(r.Version) + " " + r.Code
}

// rollBatch rows go into one statement: few enough for the parameters that SQLite allows.
const rollBatch = 500

func errRollFrozen(number string) error {
	return db.Conflict(ballot.CodeRoll, "表决 %s 的清册已确定，不得更改。%s", number, ballot.WhoVotesAfterSale)
}

// AddRoll stores and returns a new version of the roll, or returns the newest one if that has the same
// fingerprint and is not outdated. It refuses an empty roll, any roll after the freeze, and a version.Version that
// is neither 0 nor the next number.
func (w *Writer) AddRoll(
	ctx context.Context, number string, lines []ballot.Line, version ballot.RollVersion,
) (ballot.RollVersion, error) {
	if len(lines) == 0 || version.Fingerprint == "" {
		return version, db.Invalid(ballot.CodeRoll, "清册为空")
	}

	version.At = db.Clean(version.At)
	err := w.changePoll(ctx, number, func(tx *gorm.DB, p *pollRow) error {
		if p.Frozen || p.State != string(ballot.Preparing) {
			return errRollFrozen(number)
		}

		newest, err := loadRollVersion(tx, number, p.Roll)
		if err != nil {
			return err
		}
		terms, err := p.terms()
		if err != nil {
			return err
		}
		if p.Roll > terms.OutdatedRoll && newest.Fingerprint == version.Fingerprint {
			version, err = newest.version()
			return err
		}

		p.Roll++
		if version.Version != 0 && version.Version != p.Roll {
			return db.Conflict(ballot.CodeRoll, "清册已有新版本，本次未导入。请重新选择文件核对")
		}
		if p.Exposure, err = db.Encode(version.Exposure); err != nil {
			return err
		}

		if version.IsSmallChange {
			if err := p.noteSmallChange(); err != nil {
				return err
			}
		}

		version.Version, version.Lines = p.Roll, len(lines)
		row := pollRollRow{
			Poll:        number,
			Version:     version.Version,
			Fingerprint: version.Fingerprint,
			Lines:       version.Lines,
			Voters:      version.Voters,
			Heads:       version.Total.Heads,
			Area:        version.Total.Area,
			Excluded:    version.Excluded,
			Why:         version.Why,
			ByName:      version.By,
			At:          db.Micros(version.At),
		}
		if err := tx.Create(&row).Error; err != nil {
			return fmt.Errorf("store the roll: %w", err)
		}

		people, err := w.rolls.Roll(tx, number)
		if err != nil {
			return err
		}

		place := int64(1)
		for part := range slices.Chunk(ballot.DeliveryOrder(lines), rollBatch) {
			rows := make([]pollLineRow, len(part))
			for i, at := range part {
				rows[i] = pollLineRow{Poll: number, Version: version.Version, Code: lines[at].Code, Place: place}
				if err := db.CheckText(rows[i].Code); err != nil {
					return err
				}
				if rows[i].Body, err = people.Seal(rows[i].encryptionLabel(), lines[at]); err != nil {
					return err
				}
				place++
			}
			if err := tx.Create(&rows).Error; err != nil {
				return fmt.Errorf("store the lines of the roll: %w", err)
			}
		}

		return nil
	})

	return version, err
}

// noteSmallChange records in the poll's terms that its newest roll is a small change.
func (r *pollRow) noteSmallChange() error {
	terms, err := db.Decode[ballot.Terms](r.Terms)
	if err != nil {
		return err
	}
	terms.SmallChange = r.Roll
	r.Terms, err = db.Encode(terms)
	return err
}

// loadRollVersion reads a version of the roll. It returns the zero row for version 0.
func loadRollVersion(tx *gorm.DB, number string, version int) (pollRollRow, error) {
	var row pollRollRow
	if version == 0 {
		return row, nil
	}
	result := tx.Where("poll = ? AND version = ?", number, version).Take(&row)
	return row, db.ErrorOf(result, "read the roll")
}

// FreezeRoll stores the voters and the digests of their voting codes, and marks the roll as frozen; a frozen roll stays
// as it is. The parameter "of" is the roll version that they come from. It refuses unless that is the newest and all
// roll objections are answered.
func (w *Writer) FreezeRoll(
	ctx context.Context,
	number string,
	of int,
	codes iter.Seq2[string, ballot.Digest],
	voters iter.Seq2[ballot.Voter, error],
) error {
	return w.changePollInScript(ctx, number, func(script *db.Script, p *pollRow) error {
		tx := script.TX
		switch {
		case p.Frozen:
			return nil
		case p.State != string(ballot.Preparing):
			return errRollFrozen(number)
		case p.Roll == 0:
			return db.Conflict(ballot.CodeRoll, "表决 %s 尚未导入清册", number)
		}

		if err := checkRollObjectionsAnswered(tx, number); err != nil {
			return err
		}
		version, err := loadRollVersion(tx, number, p.Roll)
		if err != nil {
			return err
		}
		if of != version.Version {
			return errRollMismatch(version)
		}

		people, err := w.rolls.Roll(tx, number)
		if err != nil {
			return err
		}
		f := newRollFreezer(script, people, version)
		if err := f.save(codes, voters); err != nil {
			return err
		}
		if p.Exposure, err = db.Encode(ballot.ExposureOf(f.areas)); err != nil {
			return err
		}

		p.Frozen = true
		p.Voters = int64(version.Voters)
		p.Heads = version.Heads
		p.Area = version.Area
		return p.keepPrivacyNotice()
	})
}

func checkRollObjectionsAnswered(tx *gorm.DB, number string) error {
	var open int64
	err := tx.Model(&objectionRow{}).Where("poll = ? AND about = ? AND answered = ?", number, aboutRoll, false).
		Count(&open).Error
	if err != nil {
		return fmt.Errorf("count objections: %w", err)
	}
	if open > 0 {
		return db.Conflict(ballot.CodeObjection, "尚有 %d 件清册异议未答复，答复后方可确定清册", open)
	}
	return nil
}
