package reporting

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// registerReader returns the scope and posts with which a session reads registers. A department's post reads for its
// whole district, and any other post for its own unit and those below it.
func registerReader(who *access.Principal) record.RegisterReader {
	units := who.Units()
	r := record.RegisterReader{Scope: who.Scope}
	for _, post := range who.Usable() {
		area := units[post.Unit]
		if district, ok := units[access.DistrictOf(post.Unit, units)]; ok && area.Level == procedure.Department {
			area = district
		}
		if area.Path != "" {
			r.Posts = append(r.Posts, record.ReadingPost{Role: post.Role, Path: area.Path})
		}
	}
	return r
}

// withheldValue stands for a private value that the session may not read.
var withheldValue = json.RawMessage(`"（保密）"`)

// addPrivateCells fills in the private columns of rows, which a register does not store, from the newest case that has
// a value. A value that the session may not read on the case's page is replaced by withheldValue.
func (s *Service) addPrivateCells(ctx context.Context, rows []record.RegisterRow) error {
	forms := map[string]caseForm{}
	for i := range rows {
		row := &rows[i]
		for _, p := range slices.Backward(row.Private) {
			if slices.ContainsFunc(row.Cells, func(c record.RegisterCell) bool { return c.Title == p.Title }) {
				continue
			}
			form, err := s.cachedForm(ctx, forms, p.Case)
			if err != nil {
				return err
			}
			switch value := form.Show(p.Field); {
			case form.unseen || slices.Contains(form.Hidden, p.Field):
				row.Cells = append(row.Cells, record.RegisterCell{
					RegisterColumn: record.RegisterColumn{Title: p.Title, Type: procedure.FieldText},
					Value:          withheldValue,
				})
			case isFilled(value):
				row.Cells = append(row.Cells, record.RegisterCell{RegisterColumn: p.RegisterColumn, Value: value})
			}
		}
	}
	return nil
}

func isFilled(value json.RawMessage) bool {
	return !slices.Contains([]string{"", "null", `""`, "[]"}, string(value))
}

// addPrivateChanges adds to each of row.Entries the private values that its case overwrote, if the session may read
// both old and new value.
func (s *Service) addPrivateChanges(ctx context.Context, row *record.RegisterRow) error {
	forms, last := map[string]caseForm{}, map[string]record.RegisterCell{}
	entries := row.Entries
	for _, p := range row.Private {
		// both are in one order
		entries = entries[slices.IndexFunc(entries, func(e record.RegisterEntry) bool { return e.Case == p.Case }):]
		form, err := s.cachedForm(ctx, forms, p.Case)
		if err != nil {
			return err
		}
		cell := record.RegisterCell{RegisterColumn: p.RegisterColumn, Value: form.Show(p.Field)}
		switch {
		case form.unseen || slices.Contains(form.Hidden, p.Field):
			delete(last, p.Title)
		case isFilled(cell.Value):
			old, had := last[p.Title]
			if had && record.NormalizeName(string(old.Value)) != record.NormalizeName(string(cell.Value)) {
				entries[0].Replaced = append(entries[0].Replaced, [2]record.RegisterCell{old, cell})
			}
			last[p.Title] = cell
		}
	}

	return nil
}

// cachedForm returns a case's form as the session may read it, cached in forms. For an invisible case it sets the
// result's unseen field.
func (s *Service) cachedForm(ctx context.Context, forms map[string]caseForm, number string) (caseForm, error) {
	if form, known := forms[number]; known {
		return form, nil
	}
	readable, err := s.Cases.ReadableForm(ctx, number)
	if err != nil && !procedure.IsNotFound(err) {
		return caseForm{}, err
	}
	forms[number] = caseForm{ReadableForm: readable, unseen: err != nil}
	return forms[number], nil
}

// caseForm is the current form of a case as the session may read it.
type caseForm struct {
	cases.ReadableForm
	unseen bool // the session may not see the case
}
