package store

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/db"
	"gongzhi/store/rolls"
)

// This file is what the store of a feature (internal/features/*/store) builds on.

// ReadDB returns the read-only connections.
func (r *Reader) ReadDB() *db.Reader { return r.db }

// DB returns the database, for reads and writes.
func (s *Store) DB() *db.DB { return s.db }

// Rolls returns the keys that encrypt the people on rolls.
func (r *Reader) Rolls() *rolls.Safe { return r.safe }

// Intakes returns Options.Intakes.
func (r *Reader) Intakes() map[procedure.Kind]procedure.Intake { return r.intakes }

// EngineTime returns the time of Options.Now.
func (s *Store) EngineTime() time.Time { return s.now() }

// Attach links uploaded files to a case in the caller's transaction. It refuses a file that is missing or belongs to another case.
func Attach(tx *gorm.DB, number string, ids []string) error { return attach(tx, number, ids) }

// Audit appends an entry to the audit log, unless the context has no actor. It locks the log, so call it last in the transaction.
func Audit(tx *gorm.DB, e record.AuditEntry) error { return audit(tx, e) }

// Enqueue writes messages to the outbox in the caller's transaction. It skips those whose source and holder are there already.
func Enqueue(c *db.Script, list []notify.Message) error {
	rows, err := db.Convert(list, newOutboxRow)
	if err != nil {
		return err
	}
	return (&outbox{rows: rows}).write(c)
}

// FilterCases limits a query to the rows whose cases a scope may see. The table has the case number in "number" and the unit in "unit".
// A unit, if given, selects that unit and those below it; a text is searched in the case and in the unit's name.
func FilterCases(q *gorm.DB, s record.Scope, table, unit, text string) *gorm.DB {
	q = within(q, s, table, "number")
	if unit != "" {
		q = q.Where("unit IN (?)", below(q, unit))
	}
	if text != "" {
		q = q.Where("EXISTS (?)", searchCases(fresh(q).Table(casesTable).Select("1").Where("cases.number = "+table+".number"), text))
	}
	return q
}

// CasesByNumber reads cases without checking a scope.
func (r *Reader) CasesByNumber(ctx context.Context, numbers []string) (map[string]record.Case, error) {
	if len(numbers) == 0 {
		return nil, nil
	}
	var rows []caseRow
	if err := r.db.Read(ctx).Where("number IN ?", numbers).Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read cases by number: %w", err)
	}
	list, err := r.caseList(ctx, rows)
	cases := make(map[string]record.Case, len(list))
	for _, c := range list {
		cases[c.Number] = c
	}
	return cases, err
}
