package store

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"gorm.io/gorm"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// wordsRow is the searchable text of a case's current form, and the case's amount.
type wordsRow struct {
	CaseNumber string `gorm:"primaryKey"`
	Words      string

	Fen         *int64
	AmountTitle string
	PartOf      string
}

func (wordsRow) TableName() string { return projection.WordsTable }

// formUnitRow says that a case's current form names a unit.
type formUnitRow struct {
	CaseNumber string `gorm:"primaryKey"`
	Unit       string `gorm:"primaryKey"`
}

func (formUnitRow) TableName() string { return projection.FormUnitsTable }

// SearchCases limits a query of cases to those that contain every word of a text: in their number, title, applicant,
// unit, procedure or form.
func SearchCases(q *gorm.DB, text string) *gorm.DB {
	for _, word := range record.SearchWords(text) {
		inForm := Containing(db.Fresh(q).Table(projection.WordsTable).Select("1").Where("case_number = cases.number"),
			"words", word)
		named := UnitsNamed(q, word)
		// CASE keeps it a filter, for which the units are read once. As a join, PostgreSQL reads all
		// units for each case.
		naming := db.Fresh(q).Table(projection.FormUnitsTable).Select("1").
			Where("case_number = cases.number AND CASE WHEN case_form_units.unit IN (?) THEN TRUE END", named)
		q = q.Where(Containing(db.Fresh(q), "search", word).Or("unit IN (?)", named).Or("EXISTS (?)", inForm).
			Or("EXISTS (?) AND EXISTS (?)", named, naming)) // most words name no unit, and need no lookup
	}
	return q
}

// searchForm is a case whose form is to be indexed.
type searchForm struct {
	kase      projection.CaseDoc
	corrected json.RawMessage // nil: the form as filed
}

// formToIndex returns the form to index, and true if the new events in list file or correct case c. c must
// already include them.
func formToIndex(c projection.CaseDoc, list []procedure.Event) (searchForm, bool) {
	if n := len(c.Amended); n > 0 && c.Amended[n-1] >= list[0].Seq {
		return searchForm{c, list[c.Amended[n-1]-list[0].Seq].Fields}, true
	}
	return searchForm{kase: c}, list[0].Seq == 1
}

// IndexForms adds to the search indexes the cases that are missing there: those that an earlier release recorded, or
// that were moved from another database. It is safe to repeat, and to run from several processes at once.
func (s *Store) IndexForms(ctx context.Context) error {
	return s.indexMissing(s.db.Read(ctx), func(numbers []string, index func(*gorm.DB, []string) error) error {
		return s.db.Transaction(ctx, func(tx *gorm.DB) error {
			// Lock the cases, or an older form could overwrite a concurrent correction in the index.
			if _, err := s.lockChains(tx, numbers); err != nil {
				return err
			}
			return index(tx, numbers)
		})
	})
}

// indexBatch is how many stored cases are indexed in one transaction.
const indexBatch = 256

// indexMissing finds the cases whose forms are not indexed, and then the closed ones that the full-text index lacks. It
// hands them to write in batches, with the function that indexes them.
func (r *Reader) indexMissing(
	tx *gorm.DB, write func(numbers []string, index func(*gorm.DB, []string) error) error,
) error {
	pass := func(missing string, index func(*gorm.DB, []string) error) error {
		var numbers []string
		err := db.Fresh(tx).Table(projection.CasesTable).Where(missing).Order("number").Pluck("number", &numbers).Error
		if err != nil {
			return fmt.Errorf("look for cases that are not indexed: %w", err)
		}
		for part := range slices.Chunk(numbers, indexBatch) {
			if err := write(part, index); err != nil {
				return err
			}
		}
		return nil
	}
	const notIndexed = "NOT EXISTS (SELECT 1 FROM case_words WHERE case_number = number AND amount_title IS NOT NULL)"
	if err := pass(notIndexed, r.indexStored); err != nil {
		return err
	}
	return pass("open = FALSE AND NOT EXISTS (SELECT 1 FROM fts_cases WHERE case_number = number)", r.indexClosed)
}

// indexStored adds the current forms of some cases to the search tables, and new words of closed ones to the full-text
// index. It leaves out a case that cannot be read, which the sweep reports.
func (r *Reader) indexStored(tx *gorm.DB, numbers []string) error {
	var rows []projection.CaseRow
	if err := tx.Select("body").Where("number IN ?", numbers).Find(&rows).Error; err != nil {
		return fmt.Errorf("read the cases to index: %w", err)
	}
	var hadWords []string
	err := tx.Model(&wordsRow{}).Where("case_number IN ?", numbers).Pluck("case_number", &hadWords).Error
	if err != nil {
		return fmt.Errorf("look for indexed cases: %w", err)
	}

	var forms []searchForm
	for _, row := range rows {
		c, err := db.Decode[projection.CaseDoc](row.Body)
		if err != nil {
			continue
		}
		corrected, err := readCorrectedForm(tx, c)
		if err == nil {
			forms = append(forms, searchForm{c, corrected})
		} else if !damage.Is(err) {
			return err
		}
	}
	if err := r.saveFormWords(tx, forms); err != nil {
		return err
	}

	fresh := slicex.Filter(numbers, func(number string) bool { return !slices.Contains(hadWords, number) })
	if len(fresh) == 0 {
		return nil
	}
	return r.indexClosed(tx, fresh)
}

// readCorrectedForm returns the last stored correction of c's form, or nil.
func readCorrectedForm(tx *gorm.DB, c projection.CaseDoc) (json.RawMessage, error) {
	if len(c.Amended) == 0 {
		return nil, nil
	}
	q := tx.Where("case_number = ? AND seq = ?", c.Number, c.Amended[len(c.Amended)-1])
	list, err := db.List(q, "the correction", eventRow.event)
	if err != nil || len(list) == 0 {
		return nil, err
	}
	return list[0].Fields, nil
}

// saveFormWords indexes the words, units and amounts in forms. It skips an unknown procedure, whose private
// fields are unknown too.
func (r *Reader) saveFormWords(tx *gorm.DB, forms []searchForm) error {
	if len(forms) == 0 {
		return nil
	}

	numbers := db.Map(forms, func(f searchForm) string { return f.kase.Number })
	var filings []filingRow
	if err := tx.Select("case_number", "form").Where("case_number IN ?", numbers).Find(&filings).Error; err != nil {
		return fmt.Errorf("read the forms to index: %w", err)
	}

	var rows []wordsRow
	var named []formUnitRow
	for _, f := range forms {
		p, err := r.ProcedureOfCase(tx, f.kase)
		if err != nil {
			return err
		}
		if p == nil {
			continue
		}

		form := f.corrected
		i := slices.IndexFunc(filings, func(row filingRow) bool { return row.CaseNumber == f.kase.Number })
		if i >= 0 && len(form) == 0 {
			form = json.RawMessage(filings[i].Form)
		}

		found := searchTerms(*p, form)
		for _, code := range found.units {
			named = append(named, formUnitRow{f.kase.Number, strings.ReplaceAll(code, "\x00", "")})
		}

		// PostgreSQL refuses NUL in a text, which JSON can carry.
		row := wordsRow{
			CaseNumber: f.kase.Number,
			Words:      strings.ReplaceAll(projection.SearchText(append(found.texts, p.Name)...), "\x00", ""),
		}
		paidIn, err := r.listPaidStages(tx, *p, f.kase)
		if err != nil {
			return err
		}
		if amount := money.FindCaseAmount(*p, f.kase.State, paidIn, form); amount != nil {
			row.Fen = &amount.Fen
			row.AmountTitle, row.PartOf = amount.Title, strings.ReplaceAll(amount.PartOf, "\x00", "")
		}
		rows = append(rows, row)
	}

	if err := db.Upsert(tx, rows, "case_number"); err != nil {
		return fmt.Errorf("index the forms: %w", err)
	}
	if err := tx.Where("case_number IN ?", numbers).Delete(&formUnitRow{}).Error; err != nil {
		return fmt.Errorf("clear the units of the forms: %w", err)
	}
	if len(named) == 0 {
		return nil
	}

	return db.ErrorOf(db.Once(tx, "case_number", "unit").CreateInBatches(named, 500), "index the units of the forms")
}

// ProcedureOfCase returns the procedure of a case in the case's version, or nil if it is unknown.
func (r *Reader) ProcedureOfCase(tx *gorm.DB, c projection.CaseDoc) (*procedure.Procedure, error) {
	i := slices.IndexFunc(r.published.compiled, func(p procedure.Procedure) bool { return p.Kind == c.Kind })
	if i >= 0 {
		return &r.published.compiled[i], nil
	}
	v, err := r.definitionOf(tx, c)
	if err != nil || v == nil {
		return nil, err
	}
	return &v.Procedure, nil
}

// definitionOf returns the definition of a case in the case's version, or nil if there is none.
func (r *Reader) definitionOf(tx *gorm.DB, c projection.CaseDoc) (*flow.Published, error) {
	if versions := r.published.last.Load().versions[c.Kind]; c.Version >= 1 && c.Version <= len(versions) {
		return versions[c.Version-1], nil
	}
	var rows []definitionVersionRow // another process has published it
	err := tx.Where("kind = ? AND version = ?", string(c.Kind), c.Version).Find(&rows).Error
	if err != nil || len(rows) == 0 {
		return nil, err
	}
	return flow.Publish([]byte(rows[0].Body), c.District, c.Kind, c.Version)
}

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

// UnitsNamed returns a subquery for the codes of the units whose present or former names contain a text.
func UnitsNamed(q *gorm.DB, text string) *gorm.DB {
	names := "lower(name)"
	if !strings.ContainsFunc(text, func(c rune) bool { return c < utf8.RuneSelf }) { // the rest of the JSON is ASCII
		names = "name || ' ' || former"
	}
	return Containing(db.Fresh(q).Table("units").Select("code"), names, text)
}
