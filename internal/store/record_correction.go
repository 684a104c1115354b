package store

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// This file records corrections (更正), which fix a value that was entered by mistake, by completing their
// events.

// commandOf returns the stored command that caused an event, with its private fields encrypted.
func commandOf(tx *gorm.DB, e procedure.Event) (record.Command, error) {
	row, err := findCommand(tx, e.Command)
	if err != nil {
		return record.Command{}, fmt.Errorf("read the command of event %d of %s: %w", e.Seq, e.Case, err)
	}
	return row.command()
}

// completeCorrection copies the corrected form and title from the command that made the correction take
// effect into its event.
func completeCorrection(tx *gorm.DB, e *procedure.Event) error {
	if _, isReadable := e.AsCorrected(); !isReadable { // the fold refuses it
		return nil
	}
	c, err := commandOf(tx, *e)
	if err != nil {
		return err
	}
	e.Fields, e.Files = c.Fields, record.AppendAttachmentIDs(e.Files, c.Papers)
	return e.AddToPayload("amends.title", c.Amended.Title)
}

// completeCorrectedOpinion copies the right text of an opinion from its command into its event.
func completeCorrectedOpinion(tx *gorm.DB, e *procedure.Event) error {
	opinion, _ := e.AsCorrectedOpinion() // the fold refuses an unreadable one
	c, err := commandOf(tx, *e)
	e.Note = c.Opinions[opinion.Answer]
	return err
}

// completeCorrectionNotice copies the text of the correction notice, which may name people, from its
// command into its event.
func completeCorrectionNotice(tx *gorm.DB, e *procedure.Event, notice procedure.Posted) error {
	c, err := commandOf(tx, *e)
	if err != nil {
		return err
	}
	text := c.NoticeTexts[notice.Corrects]
	e.Note = text.Body.String()
	text.Body = blocks.Join(notice.Blocks(), text.Body)
	e.Fields, err = json.Marshal(text)
	return err
}

// formOfEntry returns the decrypted form from which a register entry takes its values: the current one or, if
// it replaces an earlier entry, the restated form of that time. before holds the events that precede the entry
// in the same append.
func (s *Store) formOfEntry(
	tx *gorm.DB, number string, p procedure.Registered, before []procedure.Event,
) ([]byte, error) {
	if p.Replaces == 0 {
		return s.formBefore(tx, number, before)
	}

	filing, found, err := findFiling(tx, number)
	if !found {
		return nil, err
	}
	events, err := readEarlierEvents(tx, number, before, procedure.CaseStarted, procedure.TaskAnswered,
		procedure.CaseCorrected, procedure.CaseMigrated)
	if err != nil {
		return nil, err
	}

	events = procedure.WithFiledForm(events, json.RawMessage(filing.Form))
	if err := s.decryptEvents(tx, events); err != nil {
		return nil, err
	}
	return procedure.FormBefore(procedure.Restate(events), p.Replaces), nil
}

// keepErasedKey copies the digest of the key field into values from the entry that p replaces, if that field has been
// erased since. Without it the entry would leave its row.
func (s *Store) keepErasedKey(
	tx *gorm.DB, number string, p procedure.Registered, values map[string]json.RawMessage,
) error {
	if p.Replaces == 0 || p.KeyField == "" {
		return nil
	}

	key, err := s.loadPrivateKey(tx, number)
	if err != nil || key == nil || key.lock != nil || !slices.Contains(key.fields, p.KeyField) {
		return err
	}

	entries, err := readEarlierEvents(tx, number, nil, procedure.RegisterEntered)
	for _, e := range entries {
		var earlier procedure.Registered
		var written map[string]json.RawMessage
		readable := json.Unmarshal(e.Data, &earlier) == nil && json.Unmarshal(e.Fields, &written) == nil
		if readable && cmp.Or(earlier.Replaces, e.Seq) == p.Replaces && written[projection.KeyMember] != nil {
			values[projection.KeyMember] = written[projection.KeyMember]
		}
	}

	return err
}

// authorOfForm returns who has written the form that e carries. For a confirmed correction that is its proposer.
func authorOfForm(tx *gorm.DB, e procedure.Event) (procedure.Actor, error) {
	p, _ := e.AsCorrected()
	if p.Proposal == 0 {
		return e.Actor, nil
	}
	proposals, err := db.List(tx.Where("case_number = ? AND seq = ?", e.Case, p.Proposal), "the proposal",
		eventRow.event)
	if len(proposals) == 0 {
		return e.Actor, err
	}
	return proposals[0].Actor, nil
}
