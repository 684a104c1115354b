package store

import (
	"bytes"
	"encoding/json"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
)

// completeEarlierDay handles an answer that is dated back to an earlier day, and the proposal of such an answer. It
// copies the user's input and the reason for the late entry from the stored command into the event. Normally the first
// event of a command gets the input, but an answer whose day had to be confirmed is not the first.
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
