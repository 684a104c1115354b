package registerstore

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// returnedState replaces the state of a register's row in filters and indicators: see returnedCasesBefore.
const returnedState = "已退票"

// returnedCasesBefore returns the ended cases of a district with a payment that was returned before a moment, and has
// not been made again. It leaves out those that pay periodically: their state, such as 在保, says what the person is
// entitled to, and a return does not change that.
func (r *Reader) returnedCasesBefore(tx *gorm.DB, district string, moment int64) (numbers []string, _ error) {
	q := db.Fresh(tx).Table(projection.TasksTable).Where(projection.ReturnedTask).Select("case_number, body")
	tasks, err := projection.ListOfCases[record.Task](q, "the returned payments")
	if err := damage.Skip(tx.Statement.Context, err); err != nil || len(tasks) == 0 {
		return nil, err
	}
	isReturned := slicex.Index(
		slicex.Filter(tasks, func(t record.Task) bool { return db.MicrosOr(t.ReturnedAt, db.Never) < moment }),
		func(t record.Task) (string, bool) { return t.Case, true },
	)

	q = db.Fresh(tx).Table(projection.CasesTable).Where(projection.UnpaidCase)
	cases, err := projection.ListOfCases[projection.CaseDoc](projection.WithBodies(q), "the unpaid cases")
	if err := damage.Skip(tx.Statement.Context, err); err != nil {
		return nil, err
	}

	for _, c := range cases {
		if c.District != district || c.State.Open() || !isReturned[c.Number] {
			continue
		}
		p, err := r.core.ProcedureOfCase(db.Fresh(tx), c)
		if err != nil {
			return nil, err
		}
		if p == nil || !money.PaysPeriodically(*p) {
			numbers = append(numbers, c.Number)
		}
	}
	return numbers, nil
}

// markUnpaidRows notes in a register's row that a payment of one of its cases has been returned.
func markUnpaidRows(tx *gorm.DB, rows []record.RegisterRow) error {
	var unpaid []string
	if err := tx.Table(projection.TasksTable).
		Where(projection.ReturnedTask).
		Pluck("case_number", &unpaid).
		Error; err != nil {
		return fmt.Errorf("read the unpaid cases: %w", err)
	}

	isUnpaid := func(e record.RegisterEntry) bool { return slices.Contains(unpaid, e.Case) }
	for i, row := range rows {
		rows[i].IsUnpaid = slices.ContainsFunc(row.Entries, isUnpaid)
	}
	return nil
}
