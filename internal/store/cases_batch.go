package store

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// This file reads the forms, tasks and first events of several cases at once, for exports. The number of queries does
// not depend on the number of cases, of which a caller passes at most a few hundred.

// CurrentForms returns what CaseForm returns for each of some cases, by case number.
func (r *Reader) CurrentForms(ctx context.Context, numbers []string) (map[string]json.RawMessage, error) {
	tx := r.db.Read(ctx)
	q := projection.WithBodies(db.Fresh(tx).Table(projection.CasesTable).Where("number IN ?", numbers))
	list, err := projection.ListOfCases[formChanges](q, "the cases")
	if err != nil {
		return nil, err
	}
	forms, err := readStoredForms(tx, list...)
	if err != nil {
		return nil, err
	}
	for _, c := range list {
		if !json.Valid(forms[c.Number]) {
			return nil, damage.Of(c.Number, ErrBrokenJSON)
		}
	}

	keys, err := readPrivateKeyRows(tx, numbers)
	if err != nil {
		return nil, err
	}
	for _, row := range keys {
		if !hasEncryptedFields(forms[row.CaseNumber]) {
			continue
		}
		key, err := r.openPrivateKey(row)
		if err != nil {
			return nil, err
		}
		if forms[row.CaseNumber], err = key.decryptForm(forms[row.CaseNumber]); err != nil {
			return nil, err
		}
	}
	return forms, nil
}

// readPrivateKeyRows returns the unopened keys of those of some cases that have private fields.
func readPrivateKeyRows(tx *gorm.DB, numbers []string) (keys []privateKeyRow, _ error) {
	err := db.Fresh(tx).Where("case_number IN ?", numbers).Find(&keys).Error
	return keys, db.Wrap(err, "read the keys of the private fields")
}

// formChanges is the part of a CaseDoc that leads to its current form. A whole CaseDoc takes much longer to decode.
type formChanges struct {
	Number  string
	Amended []int64
}

func formChangesOf(c projection.CaseDoc) formChanges {
	return formChanges{Number: c.Number, Amended: c.Amended}
}

// readStoredForms returns the form of each case's last change, or else of its filing, by case number. Private fields
// stay encrypted.
func readStoredForms(tx *gorm.DB, list ...formChanges) (map[string]json.RawMessage, error) {
	var changed []string
	var seqs []int64
	lastChange := map[string]int64{}
	for _, c := range list {
		if len(c.Amended) > 0 {
			lastChange[c.Number] = c.Amended[len(c.Amended)-1]
			changed, seqs = append(changed, c.Number), append(seqs, lastChange[c.Number])
		}
	}
	slices.Sort(seqs)

	forms := map[string]json.RawMessage{}
	keepIfCurrent := func(rows *sql.Rows) error {
		var number string
		var seq int64
		var form sql.RawBytes
		err := rows.Scan(&number, &seq, &form)
		if len(form) > 0 && (seq == 0 || seq == lastChange[number]) {
			forms[number] = json.RawMessage(slices.Clone(form))
		}
		return err
	}

	numbers := db.Map(list, func(c formChanges) string { return c.Number })
	err := db.Each(db.Fresh(tx), keepIfCurrent,
		`SELECT case_number, 0, form FROM filings WHERE case_number IN ?`, []any{numbers})
	if err != nil || len(changed) == 0 {
		return forms, db.Wrap(err, "read the filed forms")
	}

	err = db.Each(db.Fresh(tx), keepIfCurrent,
		`SELECT case_number, seq, fields FROM events WHERE case_number IN ? AND seq IN ?`,
		[]any{changed, slices.Compact(seqs)})
	return forms, db.Wrap(err, "read the changed forms")
}

// FirstEvents returns the first event of each of some cases, without its form, by case number.
func (r *Reader) FirstEvents(ctx context.Context, numbers []string) (map[string]procedure.Event, error) {
	q := r.db.Read(ctx).Omit("fields").Where("case_number IN ? AND seq = 1", numbers)
	events, err := db.List(q, "the first events", eventRow.event)

	byCase := map[string]procedure.Event{}
	for _, e := range events {
		byCase[e.Case] = e
	}
	return byCase, err
}

// TasksOfCases returns all tasks of some cases in the order of their opening, by case number. Their units have the
// names that they had then.
func (r *Reader) TasksOfCases(ctx context.Context, numbers []string) (map[string][]record.Task, error) {
	byCase := map[string][]record.Task{}
	err := db.Each(r.db.Read(ctx), func(rows *sql.Rows) error {
		var number, body string
		if err := rows.Scan(&number, &body); err != nil {
			return err
		}
		t, err := r.decodeTask(number, body)
		byCase[number] = append(byCase[number], t)
		return err
	}, `SELECT case_number, body FROM tasks WHERE case_number IN ? ORDER BY case_number, opened_seq, id`,
		[]any{numbers})
	if err != nil {
		return nil, fmt.Errorf("read the tasks of cases: %w", err)
	}
	return byCase, nil
}

// CasesWithClerks returns those of some cases in which a clerk has ever been named.
func (r *Reader) CasesWithClerks(ctx context.Context, numbers []string) (found []string, _ error) {
	q := r.db.Read(ctx).Model(&clerkRow{}).Where("case_number IN ?", numbers)
	if err := q.Distinct().Pluck("case_number", &found).Error; err != nil {
		return nil, fmt.Errorf("read the cases with clerks: %w", err)
	}
	return found, nil
}

// EventsOfCases returns the decrypted events of some types of some cases in order, by case number. The first of each
// case stands for its filing, and has nothing but the filed form: see procedure.WithFiledForm.
func (r *Reader) EventsOfCases(
	ctx context.Context, numbers []string, types []procedure.EventType,
) (map[string][]procedure.Event, error) {
	tx := r.db.Read(ctx)
	filed, err := readStoredForms(tx, db.Map(numbers, func(n string) formChanges { return formChanges{Number: n} })...)
	if err != nil {
		return nil, err
	}
	byCase := map[string][]procedure.Event{}
	for _, number := range numbers {
		byCase[number] = []procedure.Event{{Case: number, Seq: 1, Type: procedure.CaseStarted, Fields: filed[number]}}
	}

	q := db.Fresh(tx).Where("case_number IN ? AND seq > 1 AND type IN ?", numbers, types).Order("case_number, seq")
	events, err := db.List(q, "the records", eventRow.event)
	if err != nil {
		return nil, err
	}
	for _, e := range events {
		byCase[e.Case] = append(byCase[e.Case], e)
	}

	keys, err := readPrivateKeyRows(tx, numbers)
	if err != nil {
		return nil, err
	}
	for _, row := range keys {
		key, err := r.openPrivateKey(row)
		list := byCase[row.CaseNumber]
		for i := 0; err == nil && i < len(list); i++ {
			list[i].Fields, err = key.decryptForm(list[i].Fields)
		}
		if err != nil {
			return nil, err
		}
	}
	return byCase, nil
}
