package store

import (
	"encoding/json"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// completeEscalation sets the Fields of the clock's report of a delay to its procedure.Escalation. The workflow does
// not learn who was told, so it replays the same whatever becomes of the staff. before are the new events before e.
func completeEscalation(tx *gorm.DB, e *procedure.Event, before []procedure.Event) error {
	var p procedure.Reminded
	if json.Unmarshal(e.Data, &p) != nil || p.To == nil {
		return nil
	}

	told, err := findFirstTold(tx, *e, p, before)
	if err != nil {
		return err
	}
	var added procedure.Escalation
	if !slices.Equal(told, []procedure.Holder{*p.To}) {
		added.Redirected = true
		added.Told = told
	}

	if added.Units, err = readRenamedUnits(tx, p); err != nil {
		return err
	}
	if !added.Redirected && len(added.Units) == 0 {
		return nil
	}
	if e.Fields, err = json.Marshal(added); err != nil {
		return fmt.Errorf("complete the escalation: %w", err)
	}
	return nil
}

// findFirstTold returns who gets the report e, whose payload is p. A case that begins in the same append has no rows
// that say whether it is restricted, so it keeps the post that its stage names.
func findFirstTold(
	tx *gorm.DB, e procedure.Event, p procedure.Reminded, before []procedure.Event,
) ([]procedure.Holder, error) {
	cases, err := readCaseDocs(tx, []string{e.Case})
	if err != nil || len(cases) == 0 {
		return []procedure.Holder{*p.To}, err
	}
	late, err := findLateHolder(tx, p, before)
	if err != nil {
		return nil, err
	}

	delay := CaseDelay{Case: cases[0].Case, Delay: record.Delay{Holders: []procedure.Holder{late}, Superior: *p.To}}
	told, err := ReadFirstTold(tx, []CaseDelay{delay}, calendar.DateOf(e.At).String())
	if err != nil {
		return nil, err
	}
	return told[0], nil
}

// findLateHolder returns whose delay p reports: that of the holder who missed the deadline, or else of the present one.
func findLateHolder(tx *gorm.DB, p procedure.Reminded, before []procedure.Event) (procedure.Holder, error) {
	if p.Late != nil {
		return *p.Late, nil
	}

	for _, e := range slices.Backward(before) {
		switch e.Type {
		case procedure.TaskOpened:
			if opened := procedure.PayloadOf[procedure.Opened](e); opened.Task == p.Task {
				return opened.Holder, nil
			}
		case procedure.TaskMoved:
			if moved := procedure.PayloadOf[procedure.Moved](e); moved.Task == p.Task {
				return moved.Holder, nil
			}
		}
	}

	tasks, err := db.Bodies[record.Task](db.Fresh(tx).Table("tasks").Where("id = ?", p.Task), "the late task")
	if err != nil || len(tasks) == 0 {
		return procedure.Holder{}, err
	}
	return tasks[0].Holder, nil
}

// readRenamedUnits returns the present names of the superior's and the holder's units by their codes, each only if it
// was ever renamed.
func readRenamedUnits(tx *gorm.DB, p procedure.Reminded) (map[string]string, error) {
	units, err := readUnits(
		tx.Where("former <> '' AND code IN (?, (SELECT holder_unit FROM tasks WHERE id = ?))", p.To.Unit, p.Task),
	)

	names := map[string]string{}
	for _, u := range units {
		names[u.Code] = u.Name
	}
	return names, err
}
