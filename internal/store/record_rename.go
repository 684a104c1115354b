package store

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// noticeWithCurrentUnitNames returns notice's body and facts for storing, with the present names of units renamed or
// merged since the case began. The result's Renaming holds notice's title, text, series, subject and signature with the
// new names, each only if it changes.
func (s *Store) noticeWithCurrentUnitNames(
	tx *gorm.DB, number string, notice procedure.Posted, before []procedure.Event,
) (procedure.NoticeRecord, error) {
	r := procedure.NoticeRecord{Body: notice.Blocks(), Facts: notice.Facts}
	units, err := readUnits(tx.Where(
		"district = (SELECT units.district FROM cases JOIN units ON units.code = cases.unit WHERE cases.number = ?)",
		number,
	))
	if err != nil || !slices.ContainsFunc(units, func(u record.Unit) bool { return len(u.Former) > 0 }) {
		return r, err
	}

	past, err := readEarlierEvents(tx, number, before, procedure.CaseStarted, procedure.TaskAnswered,
		procedure.CaseCorrected)
	if err != nil || len(past) == 0 {
		return r, err
	}

	filing, _, err := findFiling(tx, number)
	if err != nil {
		return r, err
	}
	typed, err := s.decryptCaseForm(tx, number, latestForm(filing.Form, past))
	if err != nil {
		return r, err
	}

	var unit string
	if err := tx.Raw("SELECT unit FROM cases WHERE number = ?", number).Scan(&unit).Error; err != nil {
		return r, fmt.Errorf("read the case's unit: %w", err)
	}

	var form any
	_ = json.Unmarshal(typed, &form) // a case without a form has no typed texts
	rename := record.Renamer(units, unit, past[0].At, collectStrings(form))

	changed := func(old, now string) string {
		if old == now {
			return ""
		}
		return now
	}

	anew := func(text string) string { return changed(text, rename.Replace(text)) }
	r.Renaming = procedure.Renaming{
		Title:   anew(notice.Title),
		Text:    anew(notice.Text),
		Series:  anew(notice.Series),
		Subject: anew(notice.Subject),
		Signed:  changed(notice.Signed, record.SignedBySuccessor(rename.Replace(notice.Signed), units)),
	}

	r.Body = r.Body.Map(rename.Replace)
	return r, nil
}

// collectStrings returns the strings of a decoded JSON value, without surrounding space and a final full stop, which
// notices may drop.
func collectStrings(v any) []string {
	switch v := v.(type) {
	case string:
		return []string{strings.TrimSuffix(strings.TrimSpace(v), "。")}
	case map[string]any:
		return collectStrings(slices.Collect(maps.Values(v)))
	case []any:
		return slicex.FlatMap(v, collectStrings)
	}
	return nil
}
