package store

import (
	"context"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// This file reads the amounts of cases, which are stored with the words of their forms: see money.FindCaseAmount.

// CaseAmounts returns the amounts of those among some cases that have one, by number. It checks no visibility.
func (r *Reader) CaseAmounts(ctx context.Context, numbers []string) (map[string]*money.CaseAmount, error) {
	amounts := map[string]*money.CaseAmount{}
	for part := range slices.Chunk(numbers, 5000) {
		var rows []wordsRow
		result := r.db.Read(ctx).Omit("words").Where("case_number IN ? AND fen IS NOT NULL", part).Find(&rows)
		if err := db.ErrorOf(result, "read the amounts of cases"); err != nil {
			return nil, err
		}

		for _, row := range rows {
			amounts[row.CaseNumber] = &money.CaseAmount{Fen: *row.Fen, Title: row.AmountTitle, PartOf: row.PartOf}
		}
	}
	return amounts, nil
}

// listPaidStages returns the stages in which an ended case of a designed procedure has recorded a payment, and nothing
// for any other case.
func (r *Reader) listPaidStages(tx *gorm.DB, p procedure.Procedure, c projection.CaseDoc) ([]string, error) {
	if c.State.Open() || r.isBuiltIn(c.Kind) {
		return nil, nil
	}

	type answered struct{ Stage, Answer string }
	const query = `SELECT DISTINCT coalesce(?, '') AS stage, coalesce(?, '') AS answer FROM tasks
		WHERE case_number = ? AND ? = ? AND ? IS NULL`
	var answers []answered
	result := tx.Raw(query, r.db.BodyMember("stage"), r.db.BodyMember("answer"),
		c.Number, r.db.BodyMember("state"), string(record.TaskDone), r.db.BodyMember("added")).Scan(&answers)

	stages := slicex.FilterMap(answers, func(a answered) (string, bool) {
		stage, _ := p.Stage(a.Stage)
		option, _ := stage.Option(procedure.Answer(a.Answer))
		return a.Stage, option.IsPayment()
	})
	return stages, db.ErrorOf(result, "read the answers of a case")
}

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
	return r.db.JoinByLookup(matching, set, "case_number", projection.CasesTable, "number").
			Session(&gorm.Session{}),
		nil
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
