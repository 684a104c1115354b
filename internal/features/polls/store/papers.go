package store

import (
	"fmt"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/features/polls/ballot"
	"gongzhi/internal/record"
	"gongzhi/store/db"
)

// paperRow is an uploaded file, as far as ballots need to know it. The rest of its row is the business of cases.
type paperRow struct {
	ID         string `gorm:"primaryKey"`
	CaseNumber string
	Ballot     bool
	ByUser     string
}

func (paperRow) TableName() string { return "attachments" }

// papers are the files that ballots bring, held until their transaction ends: nobody else uses one of them meanwhile.
type papers map[string]*paperRow

func lockPapers(tx *gorm.DB, casts []ballot.Cast) (papers, error) {
	var ids []string
	for _, c := range casts {
		ids = append(ids, filesOf(c)...)
	}
	if len(ids) == 0 {
		return nil, nil // on the web
	}
	var rows []paperRow
	if err := db.ForUpdate(tx).Where("id IN ?", ids).Order("id").Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the files of ballots: %w", err)
	}
	p := papers{}
	for i, row := range rows {
		p[row.ID] = &rows[i]
	}
	return p, nil
}

// filesOf are the files of a ballot, with the signed list if there is one.
func filesOf(c ballot.Cast) []string {
	if c.Signed == "" {
		return c.Files
	}
	return append(slices.Clip(c.Files), c.Signed)
}

// usable refuses a file that is not there, or that somebody else uploaded, as one answer; and a file of another case: it would open
// that file to strangers.
func (p papers) usable(c ballot.Cast) error {
	for _, id := range filesOf(c) {
		row, ok := p[id]
		switch {
		case !ok || row.ByUser != c.By.User:
			return record.NoFile(id)
		case row.CaseNumber != "" && row.CaseNumber != c.Number:
			return record.UsedFile(id)
		}
	}
	return nil
}

// use makes the files of a ballot part of its case: whoever may see its ballots may see them.
func (p papers) use(c ballot.Cast) {
	for _, id := range filesOf(c) {
		p[id].CaseNumber, p[id].Ballot = c.Number, true
	}
}

func (p papers) save(tx *gorm.DB) error {
	for _, id := range slices.Sorted(maps.Keys(p)) {
		if !p[id].Ballot { // its ballot was refused
			continue
		}
		if err := tx.Model(p[id]).Select("case_number", "ballot").Updates(p[id]).Error; err != nil {
			return fmt.Errorf("attach the file of a ballot: %w", err)
		}
	}
	return nil
}
