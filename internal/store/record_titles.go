package store

import (
	"encoding/json"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file completes events before they are stored in a case's log, with texts such as the title. They come from the
// filing, which started the case, or from a command, which is a user's stored request.

// completeStart copies the stored filing's title into the event that starts a case, unless that has one.
func completeStart(tx *gorm.DB, e *procedure.Event) error {
	var p procedure.Started
	if json.Unmarshal(e.Data, &p) != nil || p.Title != "" { // an unreadable event is refused when it is applied
		return nil
	}
	filing, found, err := findFiling(tx, e.Case)
	if !found {
		return err
	}
	return e.AddToPayload("title", filing.Title)
}

// copyInput copies a command's opinion, fields and files into e. An answer that corrects the form also gets the new
// title.
func copyInput(e *procedure.Event, c record.Command) error {
	e.Note = c.Opinion
	e.Fields = c.Fields
	e.Files = c.Files
	var p procedure.Answered
	if c.Amended == nil || e.Type != procedure.TaskAnswered || json.Unmarshal(e.Data, &p) != nil || p.Amends == nil ||
		p.Amends.Title != "" {
		return nil
	}
	return e.AddToPayload("amends.title", c.Amended.Title)
}
