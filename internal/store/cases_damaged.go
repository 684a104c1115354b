package store

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// This file checks whether a case can be read, and keeps the suspects: see package damage.

// CheckCase reads a case's filing, events and derived rows, and returns a *damage.Error if one of them cannot be read.
// Lasting damage comes first. It returns nil for a case that has no row.
func (r *Reader) CheckCase(ctx context.Context, number string) error {
	tx := r.db.Read(ctx)
	row, found, err := db.Optional[projection.CaseRow](db.Fresh(tx).Where("number = ?", number), "the case")
	if !found {
		return err
	}
	if err := r.checkRecord(ctx, number); err != nil {
		return err
	}

	_, err = projection.DecodeOfCase[projection.CaseDoc](number, row.Body)
	return cmp.Or(
		err,
		checkBodies[record.Task](tx, projection.TasksTable, number),
		checkBodies[record.Stage](tx, projection.StagesTable, number),
		checkBodies[record.Wait](tx, projection.WaitsTable, number),
		checkBodies[record.Deadline](tx, projection.DeadlinesTable, number),
		checkBodies[record.Copy](tx, projection.CopiesTable, number),
		checkBodies[record.Notice](tx, projection.NoticeRow{}.TableName(), number),
		checkBodies[[]projection.StoredCell](tx, projection.EntriesTable, number),
	)
}

// WholeEvents returns all events of a case, or a *damage.Error if one is missing.
func (r *Reader) WholeEvents(ctx context.Context, number string) ([]procedure.Event, error) {
	if past, is := procedure.PastOf(ctx, number); is {
		return past.Events, nil
	}

	// The head is read first, since the log may grow meanwhile.
	chain, _, err := db.Optional[chainRow](r.db.Read(ctx).Where("case_number = ?", number), "the chain")
	if err != nil {
		return nil, err
	}
	events, err := r.Events(ctx, number, 0, 0)
	if err != nil {
		return nil, err
	}

	if n := int64(len(events)); n == 0 || n < chain.Head || events[n-1].Seq != n {
		return nil, damage.Of(number, errors.New("办理记录不全"))
	}
	return events, nil
}

// checkRecord is CheckCase for the filing and the events.
func (r *Reader) checkRecord(ctx context.Context, number string) error {
	if _, err := r.WholeEvents(ctx, number); err != nil {
		return err
	}
	if _, err := foldFromScratch(r.db.Read(ctx), number); err != nil {
		return err
	}

	filing, err := readStoredFiling(r.db.Read(ctx), number)
	if err != nil && !errors.Is(err, damage.ErrDerived) {
		return err
	}
	_, _, err = r.decodeFiling(filing)
	return err
}

func checkBodies[V any](tx *gorm.DB, table, number string) error {
	q := db.Fresh(tx).Table("?", clause.Table{Name: table}).Select("case_number, body").Where("case_number = ?", number)
	_, err := projection.ListOfCases[V](q, table)
	return err
}

// A suspect is a case that somebody could not read. It has a row in the table faults, without a run or attempts.
const (
	IsSuspicion = "run = '' AND activity = 'read'"
	givenUp     = "given up"
	// IsGivenUp is a condition on the table cases: see GiveUpCase.
	IsGivenUp = "EXISTS (SELECT 1 FROM faults WHERE faults.case_number = cases.number AND " + IsSuspicion +
		" AND faults.type = '" + givenUp + "')"
)

// Suspect notes that some cases could not be read. Lists show them as unreadable until ClearSuspicion.
func (s *Store) Suspect(ctx context.Context, numbers []string) error {
	if len(numbers) == 0 {
		return nil
	}
	result := s.db.Write(ctx).Exec(`INSERT INTO faults (case_number, run, activity, type, attempt, error, first, last)
		SELECT number, '', 'read', '', 0, '', 0, 0 FROM cases WHERE number IN ? ON CONFLICT DO NOTHING`, numbers)
	return db.ErrorOf(result, "note the unreadable cases")
}

// ClearSuspicion notes that some cases can be read. They are then no longer given up either.
func (s *Store) ClearSuspicion(ctx context.Context, numbers ...string) error {
	result := s.db.Write(ctx).Exec("DELETE FROM faults WHERE case_number IN ? AND "+IsSuspicion, numbers)
	return db.ErrorOf(result, "note the readable cases")
}

// GiveUpCase notes that an operator has accepted the lasting damage of an ended case: he has abandoned the case, or
// closed its incident. Until ClearSuspicion, the checks of other cases and the debts leave it out, and so does
// Suspects. Lists still show it as unreadable.
func (s *Store) GiveUpCase(ctx context.Context, number string) error {
	if err := s.Suspect(ctx, []string{number}); err != nil {
		return err
	}
	result := s.db.Write(ctx).Exec("UPDATE faults SET type = ? WHERE case_number = ? AND "+IsSuspicion, givenUp, number)
	return db.ErrorOf(result, "give up an unreadable case")
}

// Suspects returns the sorted numbers of the suspects, and of the open cases without a filing. A failover can lose a
// filing whose workflow stores its events later.
func (r *Reader) Suspects(ctx context.Context) ([]string, error) {
	return db.Gather(r.db.Read(ctx), "the suspects", db.ScanText,
		`SELECT case_number FROM faults WHERE type <> ? AND `+IsSuspicion+`
		UNION SELECT number FROM cases
			WHERE open = ? AND NOT EXISTS (SELECT 1 FROM filings WHERE filings.case_number = cases.number)
		ORDER BY 1`, givenUp, true)
}

// CasesAfter returns the first numbers of cases that sort after a number.
func (r *Reader) CasesAfter(ctx context.Context, after string, limit int) ([]string, error) {
	q := r.db.Read(ctx).Table(projection.CasesTable).Where("number > ?", after).Order("number").Limit(limit)
	return db.Column[string](q, "number", "the numbers of cases")
}

// MarkSuspects sets Unreadable and IsGivenUp of those of some cases that are suspects.
func (r *Reader) MarkSuspects(ctx context.Context, list []record.Case) error {
	if len(list) == 0 {
		return nil
	}

	var suspects []struct{ CaseNumber, Type string }
	numbers := db.Map(list, func(c record.Case) string { return c.Number })
	result := r.db.Read(ctx).Table("faults").Select("case_number, type").
		Where("case_number IN ? AND "+IsSuspicion, numbers).Scan(&suspects)

	for _, suspect := range suspects {
		c := &list[slices.Index(numbers, suspect.CaseNumber)]
		c.Unreadable, c.IsGivenUp = true, suspect.Type == givenUp
	}
	return db.ErrorOf(result, "read the suspects")
}
