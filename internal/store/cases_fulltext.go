package store

import (
	"database/sql"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// The full-text index (FTS5 in SQLite, GIN in PostgreSQL) narrows a search down to few closed cases. Chinese has no
// spaces between words, so its terms are n-grams. It only proposes candidates, whose texts are then compared: it may
// name too many cases, never too few. Open cases change, and are always candidates.

const (
	maxTerms = 50_000 // the terms of one case; a tsvector holds 1 MB
	anyText  = "any0" // the only term of a case that has more; no n-gram has this length
)

// gramLength returns the length of the n-gram that begins with first: 3 for ASCII, as pairs of digits occur
// everywhere, otherwise 2.
func gramLength(first rune) int {
	if first < utf8.RuneSelf {
		return 3
	}
	return 2
}

// encodeTerm encodes each character of gram as three base-36 digits, which no tokenizer or query syntax interprets.
// Codes may collide.
func encodeTerm(gram []rune) string {
	const base = 36 * 36 * 36
	var text []byte
	for _, r := range gram {
		text = append(text, strconv.FormatInt(base+int64(r)%base, 36)[1:]...)
	}
	return string(text)
}

// indexTerms returns the distinct encoded n-grams of a text, or only anyText if there are more than maxTerms.
func indexTerms(text string) []string {
	terms := map[string]bool{}
	for word := range strings.FieldsSeq(record.NormalizeForSearch(text)) {
		for letters := []rune(word); len(letters) > 0; letters = letters[1:] {
			terms[encodeTerm(letters[:min(len(letters), gramLength(letters[0]))])] = true
		}
	}
	if len(terms) > maxTerms {
		return []string{anyText}
	}
	return slices.Collect(maps.Keys(terms))
}

// queryTerms returns the encoded n-grams of words. A word shorter than an n-gram ends in prefixMark, the engine's
// prefix-match operator.
func queryTerms(words []string, prefixMark string) (terms []string) {
	for word := range strings.FieldsSeq(record.NormalizeForSearch(strings.Join(words, " "))) {
		letters := []rune(word)
		if len(letters) < gramLength(letters[0]) {
			terms = append(terms, encodeTerm(letters)+prefixMark)
		}
		for ; len(letters) > 0; letters = letters[1:] {
			if n := gramLength(letters[0]); n <= len(letters) {
				terms = append(terms, encodeTerm(letters[:n]))
			}
		}
	}
	slices.Sort(terms)
	return slices.Compact(terms)
}

// FullTextCandidates selects the cases whose text, form or tasks may contain all of some words. At least one word
// must not be blank.
func (r *Reader) FullTextCandidates(words ...string) db.Condition {
	closed := db.Where(
		"SELECT case_number FROM fts_terms CROSS JOIN fts_cases ON id = fts_terms.rowid WHERE fts_terms MATCH ?",
		strings.Join(queryTerms(words, "*"), " AND ")+" OR "+anyText,
	)
	if r.db.Postgres() {
		closed = db.Where("SELECT case_number FROM fts_cases WHERE terms @@ CAST(? AS tsquery)",
			strings.Join(queryTerms(words, ":*"), " & ")+" | "+anyText)
	}
	return db.UnionAll(projection.CasesWhere(db.Where("open = TRUE")), closed)
}

// SearchCandidates returns queries for sets of cases, each of which contains all that SearchCases finds for words. Unit
// names change and are not indexed, so a word that occurs in a unit's name gets its own set, which includes the cases
// that name such a unit.
func (r *Reader) SearchCandidates(tx *gorm.DB, words []string) (sets []db.Condition, err error) {
	var plain []string
	for _, word := range words {
		var units []string
		if err := UnitsNamed(tx, word).Limit(1).Pluck("code", &units).Error; err != nil {
			return nil, fmt.Errorf("search the names of units: %w", err)
		}
		if len(units) == 0 {
			plain = append(plain, word)
			continue
		}
		sets = append(sets, db.UnionAll(
			r.FullTextCandidates(word),
			projection.CasesWhere(db.Where("unit IN (?)", UnitsNamed(tx, word))),
			db.Where("SELECT case_number FROM case_form_units WHERE unit IN (?)", UnitsNamed(tx, word)),
		))
	}

	if len(plain) > 0 {
		sets = slices.Insert(sets, 0, r.FullTextCandidates(plain...))
	}
	return sets, nil
}

// indexClosed adds the closed cases among numbers to the full-text index, from their stored rows.
func (r *Reader) indexClosed(tx *gorm.DB, numbers []string) error {
	texts := map[string][]string{}
	numbers = db.Padded(numbers)
	err := db.Each(tx, func(rows *sql.Rows) error {
		var number, text string
		err := rows.Scan(&number, &text)
		texts[number] = append(texts[number], text)
		return err
	}, `SELECT number, search FROM cases WHERE number IN ? AND NOT open
		UNION ALL SELECT number, words FROM cases CROSS JOIN case_words WHERE number IN ? AND NOT open AND case_number = number
		UNION ALL SELECT number, tasks.search FROM cases CROSS JOIN tasks WHERE number IN ? AND NOT cases.open AND case_number = number`,
		[]any{numbers, numbers, numbers})
	if err != nil {
		return fmt.Errorf("index closed cases: %w", err)
	}

	for _, number := range slices.Sorted(maps.Keys(texts)) {
		terms := indexTerms(strings.Join(texts[number], " "))
		if err := r.saveFullTextTerms(tx, number, strings.Join(terms, " ")); err != nil {
			return fmt.Errorf("index closed cases: %w", err)
		}
	}

	return nil
}

func (r *Reader) saveFullTextTerms(tx *gorm.DB, number, terms string) error {
	if r.db.Postgres() {
		return tx.Exec(`INSERT INTO fts_cases (case_number, terms) VALUES (?, CAST(? AS tsvector))
			ON CONFLICT (case_number) DO UPDATE SET terms = excluded.terms`, number, terms).Error
	}
	// A case that is indexed again gets a new id. The terms under its former one match nothing.
	if err := tx.Exec("INSERT OR REPLACE INTO fts_cases (case_number) VALUES (?)", number).Error; err != nil {
		return err
	}
	return tx.Exec("INSERT INTO fts_terms (rowid, terms) VALUES (last_insert_rowid(), ?)", terms).Error
}

func (r *Reader) clearFullTextIndex(tx *gorm.DB) error {
	err := tx.Exec("DELETE FROM fts_cases").Error
	if err == nil && !r.db.Postgres() {
		err = tx.Exec("INSERT INTO fts_terms (fts_terms) VALUES ('delete-all')").Error
	}
	return db.Wrap(err, "drop the full-text index")
}
