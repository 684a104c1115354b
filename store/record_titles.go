package store

import (
	"encoding/json"
	"errors"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/procedure"
	"gongzhi/store/db"
)

// withTitle adds the title to the first event of a case: it is a text of the filing and does not pass through the engine.
func withTitle(tx *gorm.DB, list []procedure.Event) ([]procedure.Event, error) {
	if len(list) == 0 || list[0].Type != procedure.CaseStarted {
		return list, nil
	}
	var p procedure.Started
	if err := json.Unmarshal(list[0].Data, &p); err != nil {
		return nil, db.Invalid(CodeEvent, "立案记录无法读取：%v", err)
	}
	if p.Title != "" {
		return list, nil
	}
	var filing filingRow
	err := tx.Where("case_number = ?", list[0].Case).Take(&filing).Error
	if errors.Is(err, gorm.ErrRecordNotFound) {
		return list, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read the filing: %w", err)
	}
	p.Title = filing.Title
	data, err := json.Marshal(p)
	list[0].Data = data
	return list, err
}

// withAmendedTitle does the same for the answer that brings a corrected application.
func withAmendedTitle(e *procedure.Event, amended *procedure.Amended) (err error) {
	var p procedure.Answered
	if amended == nil || e.Type != procedure.TaskAnswered || json.Unmarshal(e.Data, &p) != nil || p.Amends == nil || p.Amends.Title != "" {
		return nil
	}
	p.Amends.Title = amended.Title
	e.Data, err = json.Marshal(p)
	return err
}
