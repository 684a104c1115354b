package store

import (
	"context"
	"iter"

	"gongzhi/internal/procedure"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// runningInDistrict selects a district's open cases of a kind. The query must join the units that filed them.
func runningInDistrict(district string, kind procedure.Kind) db.Condition {
	return db.Where("cases.open = TRUE AND cases.kind = ?", string(kind)).And(filedIn(district))
}

// filedIn selects the cases that were filed in a district, or by a unit that is in it now. The query must join
// the filing units.
func filedIn(district string) db.Condition {
	return db.Either([]db.Condition{inDistrict("cases.district", district), db.Where("units.district = ?", district)})
}

// titleBatch is how many titles RunningTitled reads with one query, and rejectedTitles how many
// RejectedTitled reads in all.
const (
	titleBatch     = 100
	rejectedTitles = 500
)

type titleRow struct{ Number, Body string }

// RunningTitled yields a district's open cases of a kind whose title satisfies match, by number. It implements
// procedure.TitledCases.
func (r *Reader) RunningTitled(
	ctx context.Context, district string, kind procedure.Kind, match func(string) bool,
) iter.Seq2[procedure.Filed, error] {
	return func(yield func(procedure.Filed, error) bool) {
		for after := ""; ; {
			rows, err := r.readTitles(ctx, runningInDistrict(district, kind).And(db.Where("cases.number > ?", after)),
				"cases.number", titleBatch)
			if err != nil {
				yield(procedure.Filed{}, err)
				return
			}
			if !r.yieldTitled(ctx, rows, match, yield) || len(rows) < titleBatch {
				return
			}
			after = rows[len(rows)-1].Number
		}
	}
}

// RejectedTitled yields a district's rejected cases of a kind whose title satisfies match, newest first. It looks at
// the last rejectedTitles only. It implements procedure.TitledCases.
func (r *Reader) RejectedTitled(
	ctx context.Context, district string, kind procedure.Kind, match func(string) bool,
) iter.Seq2[procedure.Filed, error] {
	return func(yield func(procedure.Filed, error) bool) {
		rejected := db.Where("cases.open = FALSE AND cases.kind = ? AND cases.state = ?",
			string(kind), string(procedure.Rejected))
		rows, err := r.readTitles(ctx, rejected.And(filedIn(district)), "cases.changed_at DESC, cases.number DESC",
			rejectedTitles)
		if err != nil {
			yield(procedure.Filed{}, err)
			return
		}
		r.yieldTitled(ctx, rows, match, yield)
	}
}

func (r *Reader) readTitles(
	ctx context.Context, which db.Condition, order string, limit int,
) (rows []titleRow, err error) {
	result := r.db.Read(ctx).Table(projection.CasesTable).
		Select("cases.number, cases.body").
		Joins("JOIN units ON units.code = cases.unit").
		Where(which.SQL(), which.Args()...).
		Order(order).
		Limit(limit).
		Scan(&rows)
	return rows, db.ErrorOf(result, "read the titles of cases")
}

// caseHeading is the title of a case. A whole case takes longer to decode.
type caseHeading struct {
	Title string `json:"title"`
}

// yieldTitled yields the cases whose title matches, and reports whether the caller wants more. It leaves out
// damaged cases, which must not stop new filings.
func (r *Reader) yieldTitled(
	ctx context.Context, rows []titleRow, match func(string) bool, yield func(procedure.Filed, error) bool,
) bool {
	for _, row := range rows {
		heading, err := db.Decode[caseHeading](row.Body)
		if err != nil || !match(heading.Title) {
			continue
		}
		found, err := r.listProjected(ctx, db.Where("cases.number = ?", row.Number))
		if err != nil {
			yield(procedure.Filed{}, err)
			return false
		}
		if len(found) > 0 && !yield(found[0], nil) {
			return false
		}
	}
	return true
}
