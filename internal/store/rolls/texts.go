package rolls

import (
	"database/sql"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// This file makes an encrypted roll (voter list) searchable. The search texts of many people are encrypted together as
// one row.

// Text is the searchable texts of one person on a roll, with that person's number.
type Text struct {
	No    string
	Texts []string
}

// textsRow is the texts of some people, encrypted as one value.
type textsRow struct {
	Roll string `gorm:"primaryKey"`
	Part int    `gorm:"primaryKey;autoIncrement:false"`
	Body string
}

func (textsRow) TableName() string { return "roll_texts" }

// owner returns the associated data that ties the encrypted body to its row.
func (r textsRow) owner() string { return fmt.Sprint("texts ", r.Part) }

// personSeparator separates two people in a textsRow. No stored text contains it.
const personSeparator = "\x00"

// AddTexts stores the encrypted search texts of some people, for Find. The caller must hold the database
// lock of the roll.
func (r Roll) AddTexts(tx *gorm.DB, people []Text) error {
	var all Texts
	for _, p := range people {
		if err := all.Add(p); err != nil {
			return err
		}
	}
	return r.StoreTexts(tx, &all)
}

// Texts collects the searchable texts of some hundred people.
type Texts struct{ all strings.Builder }

// Add validates the search texts of one person, and appends them, normalised, with the person's number.
func (t *Texts) Add(p Text) error {
	if err := db.CheckText(p.Texts...); err != nil {
		return err
	}
	t.all.WriteString(personSeparator)
	t.all.WriteString(p.No)
	for _, text := range p.Texts {
		t.all.WriteByte('\n')
		t.all.WriteString(record.NormalizeForSearch(text))
	}
	return nil
}

// StoreTexts is AddTexts for texts that were collected beforehand, with one row for each part.
func (r Roll) StoreTexts(tx *gorm.DB, parts ...*Texts) error {
	var last int
	err := tx.Model(&textsRow{}).Select("COALESCE(MAX(part), 0)").Where("roll = ?", r.number).Scan(&last).Error
	if err != nil {
		return fmt.Errorf("read the texts of a roll: %w", err)
	}

	rows := make([]textsRow, len(parts))
	for i, t := range parts {
		rows[i] = textsRow{Roll: r.number, Part: last + 1 + i}
		rows[i].Body = r.lock.SealText(rows[i].owner(), t.all.String())
	}

	for few := range slices.Chunk(rows, 2) { // the driver grows its buffers anew for a larger statement
		if err := tx.Create(&few).Error; err != nil {
			return fmt.Errorf("store the texts of a roll: %w", err)
		}
	}

	return nil
}

// DropTexts deletes all searchable texts of the roll.
func (r Roll) DropTexts(tx *gorm.DB) error {
	return db.ErrorOf(tx.Where("roll = ?", r.number).Delete(&textsRow{}), "drop the texts of a roll")
}

// namePadding removes the spaces and dots with which names are padded or divided.
var namePadding = strings.NewReplacer(" ", "", "\u00a0", "", "·", "", "•", "", "・", "")

// Find returns the sorted numbers, above after, of the people whose search texts or number contain text, ignoring
// spaces and middle dots. If text names a flat, it also finds those who have that flat in another spelling.
func (r Roll) Find(tx *gorm.DB, text, after string) ([]string, error) {
	wanted := namePadding.Replace(record.NormalizeForSearch(text))
	home := readFlat(record.NormalizeForSearch(text))
	var found []string
	err := db.Each(tx, func(rows *sql.Rows) error {
		var row textsRow
		if err := rows.Scan(&row.Part, &row.Body); err != nil {
			return err
		}
		all, ok := r.lock.OpenText(row.owner(), row.Body)
		if !ok {
			return r.errUndecryptable(row.owner())
		}
		if all = namePadding.Replace(all); !strings.Contains(all, wanted) && !home.mayBeIn(all) {
			return nil
		}
		for person := range strings.SplitSeq(all, personSeparator) {
			no, texts, _ := strings.Cut(person, "\n")
			if no > after && (strings.Contains(person, wanted) || home.isIn(texts)) {
				found = append(found, strings.Clone(no))
			}
		}
		return nil
	}, "SELECT part, body FROM roll_texts WHERE roll = ?", []any{r.number})
	if err != nil {
		return nil, fmt.Errorf("search the roll of %s: %w", r.number, err)
	}

	slices.Sort(found)
	return slices.Compact(found), nil
}

const numbersPerQuery = 500

// ReadMatching returns up to limit rows of query; if text is not empty, only those of the people whom Find
// returns for text and after. query itself must sort by the person's number (the column "no"), and select only
// the numbers above after.
func ReadMatching[R any](r Roll, tx *gorm.DB, text, after string, limit int, query func() *gorm.DB) ([]R, error) {
	var rows []R
	if text == "" {
		return rows, query().Limit(limit).Find(&rows).Error
	}

	found, err := r.Find(tx, text, after)
	if err != nil {
		return nil, err
	}

	for part := range slices.Chunk(found, numbersPerQuery) {
		var more []R
		if err := query().Where("no IN ?", part).Limit(limit - len(rows)).Find(&more).Error; err != nil {
			return nil, err
		}
		if rows = append(rows, more...); len(rows) == limit {
			break
		}
	}

	return rows, nil
}
