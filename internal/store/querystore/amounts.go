package querystore

import (
	"context"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/payments/money"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// This file adds and sorts by the amounts of cases, which are stored with the words of their forms: see
// money.FindCaseAmount.

// sumAmounts takes two queries of case numbers: the cases that include others, and all that match.
const sumAmounts = `SELECT count(*), count(CASE WHEN is_part THEN 1 END),
		CAST(sum(CASE WHEN NOT is_part THEN fen END) AS BIGINT)
	FROM (SELECT fen, CASE WHEN part_of = '' THEN FALSE ELSE part_of IN (?) END AS is_part
		FROM (?) AS matching JOIN case_words ON case_number = number WHERE fen IS NOT NULL) AS amounts`

// CaseTotal counts all the cases that Cases lists for a scope and a filter, and adds their amounts.
func (r *Reader) CaseTotal(ctx context.Context, s record.Scope, f record.CaseFilter) (money.CaseTotal, error) {
	var t money.CaseTotal
	err := r.db.ReadWithCustomPlan(ctx, func(tx *gorm.DB) error {
		matching, err := r.narrowedCases(tx, s, f)
		if err != nil {
			return err
		}

		counts := db.Fresh(tx).Raw("SELECT (?), (?)",
			matching.Select("count(*)"), matching.Select("count(*)").Where("open = TRUE"))
		if err := counts.Row().Scan(&t.Cases, &t.Open); err != nil {
			return db.Wrap(err, "count cases")
		}

		wholes := matching.Select("number").
			Where("number IN (SELECT part_of FROM case_words WHERE fen IS NOT NULL AND part_of <> '')")
		sums := db.Fresh(tx).Raw(sumAmounts, wholes, matching.Select("number"))
		return db.Wrap(sums.Row().Scan(&t.WithAmount, &t.Parts, &t.Fen), "add the amounts of cases")
	})
	return t, err
}

// narrowedCases is casesMatching for a reader of all the matches. If an index gives a small superset of them, the query
// looks only at that.
func (r *Reader) narrowedCases(tx *gorm.DB, s record.Scope, f record.CaseFilter) (*gorm.DB, error) {
	const mostLookups = 30_000
	matching, err := r.casesMatching(tx, s, f)
	if err != nil {
		return nil, err
	}
	sets, err := r.candidateSets(tx, s, f)
	if err != nil {
		return nil, err
	}

	set, found, err := intersectSmall(tx, sets, mostLookups)
	if err != nil || !found {
		return matching, err
	}
	narrowed := r.db.JoinByLookup(matching, set, "case_number", projection.CasesTable, "number")
	return narrowed.Session(&gorm.Session{}), nil
}

var largestAmounts = db.Descending("cases.amount", "sort_key", "number")

// casesByAmount is Cases with the largest amount first. Cases without an amount come last.
func (r *Reader) casesByAmount(
	ctx context.Context, s record.Scope, f record.CaseFilter,
) (page record.Page[record.Case], err error) {
	type key struct {
		Number  string
		SortKey int64
	}

	var rows []projection.CaseRow
	err = r.db.ReadWithCustomPlan(ctx, func(tx *gorm.DB) error {
		matching, err := r.narrowedCases(tx, s, f)
		if err != nil {
			return err
		}

		all := db.Fresh(tx).Table(`(SELECT number, coalesce(fen, -1) AS sort_key FROM (?) AS matching
			LEFT JOIN case_words ON case_number = number AND fen IS NOT NULL) AS sorted`, matching.Select("number"))
		keys, next, err := db.ReadPage(largestAmounts, all, f.After, f.Limit, func(k key) (int64, string) {
			return k.SortKey, k.Number
		})
		if err != nil {
			return err
		}

		page.Next = next
		numbers := slicex.Map(keys, func(k key) string { return k.Number })
		result := db.Fresh(tx).Where("number IN ?", numbers).Find(&rows)
		slices.SortFunc(rows, func(a, b projection.CaseRow) int {
			return slices.Index(numbers, a.Number) - slices.Index(numbers, b.Number)
		})
		return db.ErrorOf(result, "read cases")
	})
	if err != nil {
		return page, err
	}

	page.Items, err = r.decodeCases(ctx, rows)
	return page, err
}
