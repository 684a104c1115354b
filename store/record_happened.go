package store

import (
	"bytes"
	"encoding/json"

	"gorm.io/gorm"

	"gongzhi/procedure"
)

// completeEarlierDay copies the user's input into the event of an answer with an earlier day, or of its proposal. If
// that day was confirmed first, the answer is not the first event of its command, which gets the input otherwise.
func completeEarlierDay(tx *gorm.DB, e *procedure.Event) error {
	var p struct{ Happened *procedure.Happened }
	mayHaveDay := bytes.Contains(e.Data, []byte(`"happened"`)) // saves decoding most answers
	if !mayHaveDay || json.Unmarshal(e.Data, &p) != nil || p.Happened == nil {
		return nil
	}
	c, err := commandOf(tx, *e)
	if err != nil {
		return err
	}
	if err := copyInput(e, c); err != nil {
		return err
	}
	return e.AddToPayload("happened.reason", c.LateReason)
}
