package rolls

import (
	"database/sql"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/store/db"
)

// Text is what is searched of somebody on a roll.
type Text struct {
	No    string
	Texts []string
}

// textsRow is the texts of some people, sealed as one.
type textsRow struct {
	Roll string `gorm:"primaryKey"`
	Part int    `gorm:"primaryKey;autoIncrement:false"`
	Body string
}

func (textsRow) TableName() string { return "roll_texts" }

func (r textsRow) whose() string { return fmt.Sprint("texts ", r.Part) }

// between stands between two people. No text that is stored has it.
const between = "\x00"

// AddTexts adds people, whom Find finds from then on. Whoever calls it holds the lock of the roll.
func (r Roll) AddTexts(tx *gorm.DB, people []Text) error {
	var all Texts
	for _, p := range people {
		if err := all.Add(p); err != nil {
			return err
		}
	}
	return r.StoreTexts(tx, &all)
}

// Texts gathers what is searched of some hundred people.
type Texts struct{ all strings.Builder }

// Add adds somebody.
func (t *Texts) Add(p Text) error {
	if err := db.CheckText(p.Texts...); err != nil {
		return err
	}
	t.all.WriteString(between)
	t.all.WriteString(p.No)
	for _, text := range p.Texts {
		t.all.WriteByte('\n')
		t.all.WriteString(record.Searched(text))
	}
	return nil
}

// StoreTexts is AddTexts of what was gathered before.
func (r Roll) StoreTexts(tx *gorm.DB, parts ...*Texts) error {
	var last int
	if err := tx.Model(&textsRow{}).Select("COALESCE(MAX(part), 0)").Where("roll = ?", r.number).Scan(&last).Error; err != nil {
		return fmt.Errorf("read the texts of a roll: %w", err)
	}
	rows := make([]textsRow, len(parts))
	for i, t := range parts {
		rows[i] = textsRow{Roll: r.number, Part: last + 1 + i}
		rows[i].Body = r.lock.SealText(rows[i].whose(), t.all.String())
	}
	for few := range slices.Chunk(rows, 2) { // the driver grows its buffers anew for a larger statement
		if err := tx.Create(&few).Error; err != nil {
			return fmt.Errorf("store the texts of a roll: %w", err)
		}
	}
	return nil
}

// DropTexts forgets everybody on the roll.
func (r Roll) DropTexts(tx *gorm.DB) error {
	return db.ErrorOf(tx.Where("roll = ?", r.number).Delete(&textsRow{}), "drop the texts of a roll")
}

// unspaced removes the spaces and dots with which names are padded or divided.
var unspaced = strings.NewReplacer(" ", "", "\u00a0", "", "·", "", "•", "", "・", "")

// Find gives the numbers of those after a number who have a text in one of theirs, or in their number, in order. Spaces are ignored.
func (r Roll) Find(tx *gorm.DB, text, after string) ([]string, error) {
	wanted := unspaced.Replace(record.Searched(text))
	var found []string
	err := db.Each(tx, func(rows *sql.Rows) error {
		var row textsRow
		if err := rows.Scan(&row.Part, &row.Body); err != nil {
			return err
		}
		all, ok := r.lock.OpenText(row.whose(), row.Body)
		if !ok {
			return r.strange(row.whose())
		}
		if all = unspaced.Replace(all); !strings.Contains(all, wanted) {
			return nil
		}
		for person := range strings.SplitSeq(all, between) {
			if no, _, _ := strings.Cut(person, "\n"); no > after && strings.Contains(person, wanted) {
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

// lookedFor is how many people are looked for in one statement.
const lookedFor = 500

// Chosen reads the first rows of a query, which has people in the order of their numbers after a number. With a text these are only those of
// whom Find finds it.
func Chosen[R any](r Roll, tx *gorm.DB, text, after string, limit int, query func() *gorm.DB) ([]R, error) {
	var rows []R
	if text == "" {
		return rows, query().Limit(limit).Find(&rows).Error
	}
	found, err := r.Find(tx, text, after)
	if err != nil {
		return nil, err
	}
	for part := range slices.Chunk(found, lookedFor) {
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
