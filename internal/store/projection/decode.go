package projection

import (
	"database/sql"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
)

// DecodeOfCase decodes the body of a row that belongs to a case. Its error is a *db.BadRowError.
func DecodeOfCase[V any](number, body string) (V, error) {
	v, err := db.Decode[V](body)
	if err != nil {
		return v, &db.BadRowError{Name: "办件 " + number, Cause: DamagedBy(number, err)}
	}
	return v, nil
}

// DamagedBy returns the error for a derived row of a case that cannot be read.
func DamagedBy(number string, cause error) error {
	return damage.Of(number, fmt.Errorf("%w（%w）", damage.ErrDerived, cause))
}

// ScanOfCase decodes a row whose columns are a case number and a body.
func ScanOfCase[V any](rows *sql.Rows) (v V, _ error) {
	var number, body string
	if err := rows.Scan(&number, &body); err != nil {
		return v, err
	}
	return DecodeOfCase[V](number, body)
}

// WithBodies makes a query of the table cases select the columns that ListOfCases needs.
func WithBodies(q *gorm.DB) *gorm.DB { return q.Select("number AS case_number, body") }

// ListOfCases decodes the rows of a query that selects case_number and body. It returns the readable ones, together
// with an *each.Error if there are others. what names the rows in any other error.
func ListOfCases[V any](q *gorm.DB, what string) ([]V, error) {
	var rows []struct{ CaseNumber, Body string }
	if err := q.Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read %s: %w", what, err)
	}

	list := make([]V, 0, len(rows))
	var unreadable each.Error
	for _, row := range rows {
		v, err := db.Decode[V](row.Body)
		if err != nil {
			unreadable.Add("办件 "+row.CaseNumber, DamagedBy(row.CaseNumber, err))
			continue
		}
		list = append(list, v)
	}
	return list, unreadable.OrNil()
}

// Remains returns what the columns say of a case whose body is damaged.
func (row CaseRow) Remains() record.Case {
	c := record.Case{
		Number:     row.Number,
		Kind:       procedure.Kind(row.Kind),
		Title:      row.Number + "（" + damage.Title + "）",
		State:      procedure.CaseState(row.State),
		District:   row.District,
		Unit:       row.Unit,
		Initiator:  row.Initiator,
		StartedAt:  db.Moment(row.StartedAt),
		ChangedAt:  db.Moment(row.ChangedAt),
		Unreadable: true,
	}
	if !row.Open {
		c.ClosedAt = new(c.ChangedAt)
	}
	return c
}

// NumbersPerQuery keeps a list of case numbers within what a database takes as parameters.
const NumbersPerQuery = 512

// ReadCaseMap returns the cases of a query on their table, by number.
func ReadCaseMap(q *gorm.DB) (map[string]record.Case, error) {
	list, err := ListOfCases[record.Case](WithBodies(q), "the cases")
	err = damage.Skip(q.Statement.Context, err)
	return slicex.Index(list, func(c record.Case) (string, record.Case) { return c.Number, c }), err
}
