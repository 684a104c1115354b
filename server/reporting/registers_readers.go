package reporting

import (
	"context"
	"encoding/json"
	"errors"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// registerReader is the session as a reader of registers. A post of a street or a community reads for its own unit, any other for its
// whole district.
func registerReader(who *access.Principal, units map[string]record.Unit) record.RegisterReader {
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

// withheld stands for a private value that the session may not read.
var withheld = json.RawMessage(`"（保密）"`)

// addPrivateCells fills in the private columns of rows from their cases. A register holds no private value: it shows what the page of the
// case would show to the session, from the newest case that has a value.
func (s *Service) addPrivateCells(ctx context.Context, rows []record.RegisterRow) error {
	forms := map[string]caseForm{}
	for i := range rows {
		row := &rows[i]
		for _, p := range slices.Backward(row.Private) {
			if slices.ContainsFunc(row.Cells, func(c record.RegisterCell) bool { return c.Title == p.Title }) {
				continue
			}
			form, known := forms[p.Case]
			if !known {
				var err error
				if form, err = s.caseForm(ctx, p.Case); err != nil {
					return err
				}
				forms[p.Case] = form
			}
			switch value := form.values[p.Field]; {
			case form.unseen || slices.Contains(form.hidden, p.Field):
				row.Cells = append(row.Cells, record.RegisterCell{RegisterColumn: record.RegisterColumn{Title: p.Title, Type: procedure.FieldText}, Value: withheld})
			case !slices.Contains([]string{"", "null", `""`, "[]"}, string(value)):
				row.Cells = append(row.Cells, record.RegisterCell{RegisterColumn: p.RegisterColumn, Value: value})
			}
		}
	}
	return nil
}

// caseForm is the current form of a case as the session may read it.
type caseForm struct {
	unseen bool
	hidden []string
	values map[string]json.RawMessage
}

func (s *Service) caseForm(ctx context.Context, number string) (caseForm, error) {
	values, hidden, err := s.Cases.ReadableForm(ctx, number)
	if refusal := (*procedure.Error)(nil); errors.As(err, &refusal) && refusal.Kind == procedure.NotFound {
		return caseForm{unseen: true}, nil
	}
	return caseForm{hidden: hidden, values: values}, err
}
