package store

import (
	"encoding/json"

	"gorm.io/gorm"

	"gongzhi/procedure"
	"gongzhi/store/db"
)

// withTitle returns list. If list[0] starts a case and has no title, it copies the stored filing's title into that event, in place.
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
	filing, found, err := findFiling(tx, list[0].Case)
	if !found {
		return list, err
	}
	p.Title = filing.Title
	data, err := json.Marshal(p)
	list[0].Data = data
	return list, err
}

// setAmendedTitle copies the new title from the command into an answer that corrects the form.
func setAmendedTitle(e *procedure.Event, amended *procedure.Amended) (err error) {
	var p procedure.Answered
	if amended == nil || e.Type != procedure.TaskAnswered || json.Unmarshal(e.Data, &p) != nil || p.Amends == nil || p.Amends.Title != "" {
		return nil
	}
	p.Amends.Title = amended.Title
	e.Data, err = json.Marshal(p)
	return err
}
