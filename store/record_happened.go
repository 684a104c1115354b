package store

import (
	"bytes"
	"encoding/json"

	"gorm.io/gorm"

	"gongzhi/procedure"
)

// hasEarlierDay reports whether the payload of e may have a procedure.Happened. It is cheap, and saves decoding most answers.
func hasEarlierDay(e procedure.Event) bool { return bytes.Contains(e.Data, []byte(`"happened"`)) }

// completeEarlierAnswer copies the user's input into the event of an answer with an earlier day. If that day was confirmed first, the
// event is not the first of its command, which is the one that gets the input otherwise.
func completeEarlierAnswer(tx *gorm.DB, e *procedure.Event) error {
	var p procedure.Answered
	if !hasEarlierDay(*e) || json.Unmarshal(e.Data, &p) != nil || p.Happened == nil {
		return nil
	}
	c, err := commandOf(tx, *e)
	if err != nil {
		return err
	}
	p.Happened.Reason = c.LateReason
	e.Note, e.Fields, e.Files = c.Opinion, c.Fields, c.Files
	if e.Data, err = json.Marshal(p); err != nil {
		return err
	}
	return setAmendedTitle(e, c.Amended)
}

// completeProposedDay copies the reason for an earlier day from its command into the event that asks for its confirmation.
func completeProposedDay(tx *gorm.DB, e *procedure.Event) error {
	var p procedure.Proposal
	if json.Unmarshal(e.Data, &p) != nil || p.Happened == nil {
		return nil
	}
	c, err := commandOf(tx, *e)
	if err != nil {
		return err
	}
	p.Happened.Reason = c.LateReason
	e.Data, err = json.Marshal(p)
	return err
}
