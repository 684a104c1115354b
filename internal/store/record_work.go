package store

import (
	"encoding/json"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/worklist"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// completeEvents adds to new events, before they are hashed, the data that does not pass through the workflow: merged
// forms, list entries, names in notices, who hears of a delay, results of ballots and values for registers.
func (s *Store) completeEvents(tx *gorm.DB, parts []newEvents) error {
	for _, p := range parts {
		for i := range p.list {
			e := &p.list[i]
			var err error
			switch {
			case e.Type == procedure.CaseStarted:
				err = completeStart(tx, e)
			case e.Type == procedure.TaskAnswered:
				if err = completeEarlierDay(tx, e); err == nil {
					err = s.completeLaneAnswer(tx, e, p.list[:i])
				}
			case e.Type == procedure.CorrectionProposed:
				err = completeEarlierDay(tx, e)
			case e.Type == procedure.CaseCorrected:
				err = completeCorrection(tx, e)
			case e.Type == procedure.OpinionCorrected:
				err = completeCorrectedOpinion(tx, e)
			case !e.Actor.IsSystem():
			case e.Type == procedure.ListPublished:
				err = s.completeListEntry(tx, e, p.list[:i])
			case e.Type == procedure.NoticePosted:
				err = s.completeNotice(tx, e, p.list[:i], p.list[i+1:])
			case e.Type == procedure.TaskReminded:
				err = completeEscalation(tx, e, p.list[:i])
			case e.Type == procedure.BallotCounted:
				err = completeBallotCount(tx, e)
			case e.Type == procedure.RegisterEntered:
				err = s.completeRegisterEntry(tx, e, p.list[:i])
			}

			if err != nil {
				return err
			}
		}
	}
	return nil
}

// intakeOf returns the intake of a case's built-in procedure. It is zero for a definition, or if no event (stored or in
// before) starts it.
func (s *Store) intakeOf(tx *gorm.DB, number string, before []procedure.Event) (hook.Intake, error) {
	begun, err := readEarlierEvents(tx, number, before, procedure.CaseStarted)
	if err != nil || len(begun) == 0 {
		return hook.Intake{}, err
	}
	var p procedure.Started
	if err := json.Unmarshal(begun[0].Data, &p); err != nil {
		return hook.Intake{}, fmt.Errorf("the filing of %s: %w", number, err)
	}
	return s.intakes[p.Filing.Kind], nil
}

// completeListEntry sets e.Fields to the case's worklist.Work (Intake.ListEntry) if e publishes a task list that
// writes that work.
func (s *Store) completeListEntry(tx *gorm.DB, e *procedure.Event, before []procedure.Event) error {
	var p procedure.Published
	isOwn := func(c procedure.ListChange) bool { return projection.WritesOwnItem(c, e.Case) }
	if json.Unmarshal(e.Data, &p) != nil || !slices.ContainsFunc(p.Changes, isOwn) {
		return nil
	}

	intake, err := s.intakeOf(tx, e.Case, before)
	if intake.ListEntry == nil || err != nil {
		return err
	}
	filing, found, err := findFiling(tx, e.Case)
	if !found {
		return err
	}

	answers, err := readEarlierEvents(tx, e.Case, before, procedure.TaskAnswered, procedure.CaseCorrected,
		procedure.OpinionCorrected)
	if err != nil {
		return err
	}

	names := func(codes []string) ([]string, error) { return unitNames(tx, codes) }
	work, err := intake.ListEntry(latestForm(filing.Form, answers), answers, names)
	if work == nil || err != nil {
		return err
	}

	err = tx.Table(projection.CasesTable).
		Select("coalesce(successor.name, units.name)").
		Joins("JOIN units ON units.code = cases.unit").
		Joins("LEFT JOIN units AS successor ON successor.code = units.merged_into").
		Where("number = ? AND units.former <> ''", e.Case).
		Scan(&work.Department).Error
	if err != nil {
		return fmt.Errorf("read the applicant: %w", err)
	}

	e.Fields, err = json.Marshal(work)
	return err
}

// latestForm returns the form of the last answer or correction that changes it, or else the filed one.
func latestForm(filed string, answers []procedure.Event) []byte {
	form := []byte(filed)
	for _, e := range answers {
		if carried := e.CarriedForm(); carried != nil {
			form = carried
		}
	}
	return form
}

// describeListedWork returns the notice text about the work that the case added to a version of the task list, or nil.
func describeListedWork(tx *gorm.DB, number, version string, before []procedure.Event) (blocks.Body, error) {
	lists, err := readEarlierEvents(tx, number, before, procedure.ListPublished)
	if err != nil {
		return nil, err
	}
	for _, l := range slices.Backward(lists) {
		var p procedure.Published
		var w worklist.Work
		if json.Unmarshal(l.Data, &p) == nil && p.Version == version && json.Unmarshal(l.Fields, &w) == nil {
			return w.Describe(), nil
		}
	}
	return nil, nil
}

// readEarlierEvents returns a case's events of some types in order: the stored ones, and then those in about, which
// are being appended.
func readEarlierEvents(
	tx *gorm.DB, number string, about []procedure.Event, kinds ...procedure.EventType,
) ([]procedure.Event, error) {
	list, err := db.List(tx.Where("case_number = ? AND type IN ?", number, kinds).Order("seq"), "the record",
		eventRow.event)
	for _, e := range about {
		if slices.Contains(kinds, e.Type) {
			list = append(list, e)
		}
	}
	return list, err
}

// unitNames returns the distinct names of units in the order of codes. A merged unit has its successor's name, an
// unknown one its code.
func unitNames(tx *gorm.DB, codes []string) ([]string, error) {
	var rows []struct{ Code, Name string }
	err := tx.Table("units").
		Select("units.code, coalesce(successor.name, units.name) AS name").
		Joins("LEFT JOIN units AS successor ON successor.code = units.merged_into").
		Where("units.code IN ?", codes).
		Scan(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read the units: %w", err)
	}

	var names []string
	for _, code := range codes {
		name := code
		for _, r := range rows {
			if r.Code == code {
				name = r.Name
			}
		}
		names = record.AppendOnce(names, name)
	}

	return names, nil
}
