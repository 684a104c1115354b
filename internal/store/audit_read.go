package store

import (
	"context"
	"database/sql"
	"fmt"
	"slices"
	"strconv"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/visibility"
)

// AuditEntries lists the audit log, newest first.
func (r *Reader) AuditEntries(ctx context.Context, f record.AuditFilter) (record.Page[record.AuditEntry], error) {
	var page record.Page[record.AuditEntry]
	q := r.db.Read(ctx).Order("seq DESC")
	if f.Of != "" {
		q = q.Where("thing = ?", f.Of)
	}
	if f.Case != "" {
		q = q.Where("seq IN (? UNION ALL ?)", selectEntriesOf(q, f.Case), selectExportsOf(q, f.Case))
	}
	if f.WithoutReadings {
		q = q.Where("kind <> ?", string(record.AuditReading))
	}
	if f.Kind != "" {
		q = q.Where("kind = ?", string(f.Kind))
	}
	if !f.From.IsZero() {
		q = q.Where("at >= ?", db.Micros(f.From))
	}
	if !f.Until.IsZero() {
		q = q.Where("at < ?", db.Micros(f.Until))
	}
	if f.Person != "" {
		q = q.Where(
			Containing(db.Fresh(q), "lower(by_user)", f.Person).Or(Containing(db.Fresh(q), "lower(by_name)", f.Person)),
		)
	}
	if f.Before > 0 {
		q = q.Where("seq < ?", f.Before)
	}

	q, err := limitToAreaAndThing(q, f)
	if err != nil {
		return page, err
	}
	if f.Limit > 0 {
		q = q.Limit(f.Limit + 1)
	}

	var rows []auditRow
	if err := q.Find(&rows).Error; err != nil {
		return page, fmt.Errorf("read the record of deeds: %w", err)
	}
	if f.Limit > 0 && len(rows) > f.Limit {
		rows = rows[:f.Limit]
		page.Next = strconv.FormatInt(rows[f.Limit-1].Seq, 10)
	}

	page.Items, err = db.Convert(rows, auditRow.entry)
	return page, err
}

// limitToAreaAndThing limits a query of entries to f.Area and f.Thing. The entries about a case with that text count
// in whichever area they were made, such as an export by the city.
func limitToAreaAndThing(q *gorm.DB, f record.AuditFilter) (*gorm.DB, error) {
	own := db.Fresh(q).Where("1 = 1")
	if f.Area != "" {
		former, err := formerPaths(db.Fresh(q), f.Area)
		if err != nil {
			return nil, err
		}
		own = own.Where("(area IN ? OR area >= ? AND area < ?)",
			append(former, record.Everywhere), f.Area, f.Area+string(db.MaxRune))
	}
	if f.Thing == "" {
		return q.Where(own), nil
	}

	q = q.Session(&gorm.Session{})
	cases := selectCasesWithText(q, f.Scope, f.Thing).Session(&gorm.Session{})
	exports, err := findExportsOf(q, cases, f.Limit)
	if err != nil {
		return nil, err
	}

	named := Containing(db.Fresh(q), "lower(thing)", f.Thing).Or(Containing(db.Fresh(q), "lower(name)", f.Thing))
	return q.Where(db.Fresh(q).Where(own.Where(named)).Or("thing IN (?)", cases).Or("seq IN ?", exports)), nil
}

// selectCasesWithText returns a query for the numbers of a scope's cases that have a text in their number, title,
// applicant or the form's fields that are not private.
func selectCasesWithText(tx *gorm.DB, s record.Scope, text string) *gorm.DB {
	inForm := Containing(db.Fresh(tx).Table(projection.WordsTable).Select("case_number"), "words", text)
	q := db.Fresh(tx).Table(projection.CasesTable).Select("number").
		Where(Containing(db.Fresh(tx), "search", text).Or("number IN (?)", inForm))
	return visibility.LimitToScope(q, s, projection.CasesTable, "number")
}

// findExportsOf returns the numbers of those exports among entries that held a case of the query cases. With a limit it
// stops at one more than that.
func findExportsOf(entries, cases *gorm.DB, limit int) (found []int64, _ error) {
	var numbers []string
	if err := cases.Pluck("number", &numbers).Error; err != nil || len(numbers) == 0 {
		return nil, db.Wrap(err, "search the cases")
	}
	slices.Sort(numbers)
	isSought := func(number string) bool {
		_, is := slices.BinarySearch(numbers, number)
		return is
	}

	rows, err := entries.Model(&auditRow{}).Where("kind = 'export'").Rows()
	if err != nil {
		return nil, fmt.Errorf("read the exports: %w", err)
	}
	defer func() { _ = rows.Close() }()

	for (limit == 0 || len(found) <= limit) && rows.Next() {
		var row auditRow
		if err := db.Fresh(entries).ScanRows(rows, &row); err != nil {
			return nil, fmt.Errorf("read an export: %w", err)
		}
		entry, err := row.entry()
		if err != nil {
			return nil, err
		}
		if slices.ContainsFunc(entry.ExportedCases(), isSought) {
			found = append(found, row.Seq)
		}
	}

	return found, db.Wrap(rows.Err(), "read the exports")
}

// selectEntriesOf returns a query for the numbers of the entries whose object is thing.
func selectEntriesOf(tx *gorm.DB, thing string) *gorm.DB {
	return db.Fresh(tx).Model(&auditRow{}).Select("seq").Where("thing = ?", thing)
}

// selectExportsOf returns a query for the numbers of the exports that held a case. In the stored changes, a quote or
// record.CaseSeparator stands on both sides of each case's number. The kind is a literal, so that its index is used.
func selectExportsOf(tx *gorm.DB, number string) *gorm.DB {
	const separator = record.CaseSeparator
	return db.Fresh(tx).Model(&auditRow{}).Select("seq").Where("kind = 'export'").
		Where(`replace(changes, '"', '`+separator+`') LIKE ? ESCAPE '\'`,
			"%"+separator+db.EscapeLike(number)+separator+"%")
}

// VerifyAuditLog recomputes and checks the hash chain of the audit log.
func (r *Reader) VerifyAuditLog(ctx context.Context) (record.Verification, error) {
	v := record.Verification{Broken: []record.Break{}}
	var moment []*sql.TxOptions // one snapshot, as the log may grow meanwhile; SQLite's transactions always read one
	if r.db.Postgres() {
		moment = append(moment, &sql.TxOptions{Isolation: sql.LevelRepeatableRead, ReadOnly: true})
	}

	err := r.db.Read(ctx).Transaction(func(tx *gorm.DB) error {
		var chain auditChainRow
		if err := tx.Take(&chain).Error; err != nil {
			return fmt.Errorf("read where the record of deeds ends: %w", err)
		}

		w := chainVerifier{last: chainRow{Head: chain.Gone, Hash: chain.Anchor}}
		const most = 2000
		for after := int64(-1); ; {
			var rows []auditRow
			if err := tx.Where("seq > ?", after).Order("seq").Limit(most).Find(&rows).Error; err != nil {
				return fmt.Errorf("read the record of deeds: %w", err)
			}
			for _, row := range rows {
				e, err := row.event()
				if err != nil {
					return err
				}
				w.checkNext(e)
				after = row.Seq
			}
			v.Events += int64(len(rows))
			if len(rows) < most {
				break
			}
		}

		v.Head = w.last.Hash
		v.Broken = append(v.Broken, w.finish(chainRow{Head: chain.Head, Hash: chain.Hash})...)
		return nil
	}, moment...)

	return v, err
}
