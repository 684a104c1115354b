package store

import (
	"encoding/json"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
)

// This file completes the events that publish a notice (a public announcement) before they are stored. It adds the text
// that does not pass through the workflow, such as people's names.

// completeNotice sets e.Fields to the notice's procedure.NoticeRecord: its facts, and its body with current unit names,
// extended by the intake's text, which may name people. It also puts that text into e.Note. before and after are the
// events around e in the same append.
func (s *Store) completeNotice(tx *gorm.DB, e *procedure.Event, before, after []procedure.Event) error {
	var notice procedure.Posted
	if json.Unmarshal(e.Data, &notice) != nil {
		return nil // the projection refuses it
	}
	if notice.Corrects != "" {
		return completeCorrectionNotice(tx, e, notice)
	}

	r, err := s.noticeWithCurrentUnitNames(tx, e.Case, notice, before)
	if err != nil {
		return err
	}

	var added procedure.Content
	switch {
	case notice.Version != "":
		added.Body, err = describeListedWork(tx, e.Case, notice.Version, before)
	case notice.What != "":
		added, err = s.composeNoticePart(tx, e.Case, notice.Renamed(r.Renaming), before, after)
	}

	if err != nil {
		return err
	}

	r.Body = blocks.Join(r.Body, added.Body)
	if added.Facts != nil {
		if r.Facts, err = json.Marshal(added.Facts); err != nil {
			return fmt.Errorf("encode the facts of the notice: %w", err)
		}
	}

	e.Note = added.Body.String()
	e.Fields, err = json.Marshal(r)
	return err
}

// composeNoticePart returns the text and facts that the case's Intake.WriteNotice adds to notice, if any.
// WriteNotice gets the decrypted form and earlier events, and also after[0] if that event closes the case, because
// it has the reason.
func (s *Store) composeNoticePart(
	tx *gorm.DB, number string, notice procedure.Posted, before, after []procedure.Event,
) (procedure.Content, error) {
	var none procedure.Content
	intake, err := s.intakeOf(tx, number, before)
	if intake.WriteNotice == nil || err != nil {
		return none, err
	}

	filing, found, err := findFiling(tx, number)
	if !found {
		return none, err
	}

	past, err := readEarlierEvents(tx, number, before, procedure.CaseStarted, procedure.TaskAnswered,
		procedure.StageLeft, procedure.BallotCounted, procedure.NoticePosted, procedure.ChildEnded,
		procedure.CorrectionProposed, procedure.CaseCorrected, procedure.OpinionCorrected)
	if err != nil {
		return none, err
	}

	if len(after) > 0 && after[0].Type == procedure.CaseClosed {
		past = append(past, after[0])
	}
	form, err := s.decryptCaseForm(tx, number, latestForm(filing.Form, past))
	if err != nil {
		return none, err
	}
	if err := s.decryptEvents(tx, past); err != nil {
		return none, err
	}

	return intake.WriteNotice(notice, form, past)
}

// completeBallotCount sets e.Fields to the stored result of the ballot that e counts. The result has names, which
// the workflow lacks.
func completeBallotCount(tx *gorm.DB, e *procedure.Event) error {
	var p procedure.Counted
	if json.Unmarshal(e.Data, &p) != nil {
		return nil
	}
	var result string
	err := tx.Table("ballots").Select("result").Where("case_number = ? AND n = ?", e.Case, p.Ballot).Scan(&result).Error
	if err != nil {
		return fmt.Errorf("read the result of the ballot: %w", err)
	}
	if result != "" {
		e.Fields = json.RawMessage(result)
	}
	return nil
}
