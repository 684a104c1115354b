package store

import (
	"fmt"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
)

// This file links uploaded files, such as the scan of a paper ballot, to the case of the ballots that refer to them.

// attachmentRow has the columns of an attachment that ballots need.
type attachmentRow struct {
	ID         string `gorm:"primaryKey"`
	CaseNumber string
	Ballot     bool
	ByUser     string
}

func (attachmentRow) TableName() string { return "attachments" }

// lockedAttachments are the attachments of a transaction's ballots, by id. They stay locked until the transaction ends.
type lockedAttachments map[string]*attachmentRow

func lockAttachments(tx *gorm.DB, casts []ballot.Cast) (lockedAttachments, error) {
	ids := slicex.FlatMap(casts, func(c ballot.Cast) []string { return ballot.AttachmentIDs(c.Files, c.Signed) })
	if len(ids) == 0 {
		return nil, nil // web ballots have no attachments
	}
	var rows []attachmentRow
	if err := db.ForUpdate(tx).Where("id IN ?", ids).Order("id").Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the files of ballots: %w", err)
	}
	p := lockedAttachments{}
	for i, row := range rows {
		p[row.ID] = &rows[i]
	}
	return p, nil
}

// checkUsable refuses, with the same error, an attachment that does not exist or that another user uploaded. It also
// refuses one of another case, which this case's readers must not see.
func (p lockedAttachments) checkUsable(c ballot.Cast) error {
	for _, id := range ballot.AttachmentIDs(c.Files, c.Signed) {
		row, ok := p[id]
		switch {
		case !ok || row.ByUser != c.By.User:
			return record.ErrNoFile(id)
		case row.CaseNumber != "" && row.CaseNumber != c.Number:
			return record.ErrUsedFile(id)
		}
	}
	return nil
}

// attachToCase assigns a ballot's attachments to its case, so that users who may see its ballots may see them.
func (p lockedAttachments) attachToCase(c ballot.Cast) {
	for _, id := range ballot.AttachmentIDs(c.Files, c.Signed) {
		p[id].CaseNumber, p[id].Ballot = c.Number, true
	}
}

// save stores the case of each attachment that attachToCase has assigned.
func (p lockedAttachments) save(tx *gorm.DB) error {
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
