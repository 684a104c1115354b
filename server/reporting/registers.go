package reporting

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/server/rest"
)

// This file serves registers (台账), the tables that cases fill. Every route returns only the entries that the
// signed-in user may read.

// Registers reads what cases have written into the registers of a district.
type Registers interface {
	RegisterImports
	spreadsheet.Memory
	Registers(ctx context.Context, reader record.RegisterReader, district string) ([]record.Register, error)
	// RegisterRows returns a page of rows, and marks which of their cases are within the scope.
	RegisterRows(
		ctx context.Context, scope record.Scope, f record.RegisterFilter,
	) (record.Page[record.RegisterRow], error)
	WholeRegister(ctx context.Context, f record.RegisterFilter) ([]record.RegisterRow, error)
	RegisterNames(
		ctx context.Context, reader record.RegisterReader, district, unit, register, text string,
	) ([]string, error)
}

// DistrictChoice selects a district, for users who oversee several.
type DistrictChoice struct {
	District string `query:"district" maxLength:"32" doc:"the code of the district; by default one's own, or the first of one's city"`
}

// RegisterList is the registers of a district.
type RegisterList struct {
	District  string            `json:"district"`
	Districts []string          `json:"districts" doc:"the districts whose registers the session may read"`
	Items     []record.Register `json:"items"`
}

// RegisterChoice chooses rows of a register.
type RegisterChoice struct {
	DistrictChoice
	Register string `query:"register" required:"true" minLength:"1" maxLength:"100" doc:"the title of the register"`
	Unit     string `query:"unit" maxLength:"32" doc:"the code of a unit, which selects it and the units below it"`
	State    string `query:"state" maxLength:"100"`
	Text     string `query:"text" maxLength:"100" doc:"a text to find in what is or was written in the row, or in the number of one of its cases"`
	Row      string `query:"row" maxLength:"32" doc:"the row of this id only"`
}

type registerRowsInput struct {
	RegisterChoice
	rest.Paging
}

type registerNamesInput struct {
	Register string `query:"register" required:"true" minLength:"1" maxLength:"100" doc:"the title of the register"`
	Text     string `query:"text" maxLength:"100" doc:"a part of the name"`
}

// RegisterRowView is a register row formatted for display.
type RegisterRowView struct {
	ID       string              `json:"id"`
	Name     string              `json:"name"`
	Unit     string              `json:"unit"`
	UnitName string              `json:"unit_name"`
	State    string              `json:"state,omitempty"`
	Values   map[string]string   `json:"values" doc:"the row's values in words, by the titles of their columns; those that were never filled are left out"`
	Entries  []RegisterEntryView `json:"entries" doc:"the cases that wrote the row, the last in front"`
}

// RegisterEntryView is the change that one case made to a row.
type RegisterEntryView struct {
	Case       string               `json:"case" doc:"the number of the case, or 导入"`
	ImportedBy string               `json:"imported_by,omitempty" doc:"the person who imported the row from a file"`
	Visible    bool                 `json:"visible" doc:"whether the session may open the case"`
	Title      string               `json:"title,omitempty" doc:"the title of the case, if it is visible"`
	At         time.Time            `json:"at"`
	State      string               `json:"state,omitempty" doc:"the state that the entry gave the row"`
	Changes    []record.AuditChange `json:"changes" doc:"the values that the entry wrote over; private ones only where one row is asked for, and if the session may read both"`
}

// oversees reports whether a session oversees a unit. A grant for only some procedures, as from a
// delegation, does not count.
func oversees(who *access.Principal, u record.Unit) bool {
	return slices.ContainsFunc(who.Scope, func(g record.Grant) bool {
		return len(g.Kinds) == 0 && (g.Everything || access.IsBelowAny(u.Path, g.Paths))
	})
}

// districtsOf returns the district of a session, followed by those that it oversees, in the order of the tree.
func districtsOf(who *access.Principal) []string {
	units := who.Units()
	var others []string
	for code, u := range units {
		if u.IsDistrict() && code != who.District && oversees(who, u) {
			others = append(others, code)
		}
	}
	slices.SortFunc(others, func(a, b string) int { return strings.Compare(units[a].Path, units[b].Path) })
	if who.District == "" {
		return others
	}
	return append([]string{who.District}, others...)
}

// resolve returns c.District, or districts[0] if it is empty. It returns a not-found error unless the
// result is in districts.
func (c DistrictChoice) resolve(districts []string) (string, error) {
	switch {
	case c.District == "" && len(districts) > 0:
		return districts[0], nil
	case slices.Contains(districts, c.District):
		return c.District, nil
	}
	return "", procedure.Errorf(procedure.NotFound, "district.not_found", "未找到该区，或该区不在您的查看范围内。")
}

func (s *Service) listRegisters(ctx context.Context, in *DistrictChoice) (*rest.Reply[RegisterList], error) {
	who := access.From(ctx)
	districts := districtsOf(who)
	district, err := in.resolve(districts)
	if err != nil {
		return nil, err
	}
	items, err := s.Registers.Registers(ctx, registerReader(who), district)
	return rest.Answer(RegisterList{District: district, Districts: districts, Items: items}), err
}

// registerFilter converts in to the store's filter for the rows that the user may read. It refuses a district outside
// districtsOf(who).
func registerFilter(who *access.Principal, in RegisterChoice) (f record.RegisterFilter, err error) {
	f = record.RegisterFilter{
		Reader:   registerReader(who),
		Register: in.Register,
		Unit:     in.Unit,
		State:    in.State,
		Text:     in.Text,
		ID:       in.Row,
	}
	f.District, err = in.resolve(districtsOf(who))
	return f, err
}

// listRegisterRows returns a page of a register's rows, with the private values that the session may read.
func (s *Service) listRegisterRows(
	ctx context.Context, in *registerRowsInput,
) (*rest.Reply[record.Page[RegisterRowView]], error) {
	units := access.From(ctx).Units()
	f, err := registerFilter(access.From(ctx), in.RegisterChoice)
	if err != nil {
		return nil, err
	}

	f.After, f.Limit = in.After, in.Limit
	page, err := s.Registers.RegisterRows(ctx, access.From(ctx).Scope, f)
	if err != nil {
		return nil, err
	}
	if err := s.addPrivateCells(ctx, page.Items); err != nil {
		return nil, err
	}

	if in.Row != "" && len(page.Items) == 1 { // not for a list: it reads every case of the row
		if err := s.addPrivateChanges(ctx, &page.Items[0]); err != nil {
			return nil, err
		}
	}

	out := record.Page[RegisterRowView]{Next: page.Next}
	out.Items = slicex.Map(page.Items, func(row record.RegisterRow) RegisterRowView {
		return registerRowView(row, units)
	})
	return rest.Answer(out), nil
}

func registerRowView(row record.RegisterRow, units map[string]record.Unit) RegisterRowView {
	v := RegisterRowView{
		ID:       row.ID,
		Name:     cellText(row.Name, units),
		Unit:     row.Unit,
		UnitName: unitNameOrCode(units, row.Unit),
		State:    row.ShownState(),
		Values:   map[string]string{},
	}

	for _, cell := range row.Cells {
		v.Values[cell.Title] = cellText(cell, units)
	}

	for _, e := range slices.Backward(row.Entries) {
		entry := RegisterEntryView{
			Case:       e.Case,
			ImportedBy: e.ImportedBy,
			Visible:    e.Visible,
			Title:      e.CaseTitle,
			At:         e.At,
			State:      e.State,
		}
		for _, pair := range e.Replaced {
			entry.Changes = append(entry.Changes, record.AuditChange{
				Name:   pair[0].Title,
				Before: cellText(pair[0], units),
				After:  cellText(pair[1], units),
			})
		}
		v.Entries = append(v.Entries, entry)
	}

	return v
}

// cellText formats a cell for display. A value that does not match its type is shown as stored.
func cellText(c record.RegisterCell, units map[string]record.Unit) string {
	var code string
	var codes []string
	switch {
	case c.Type == procedure.FieldUnit && json.Unmarshal(c.Value, &code) == nil:
		return unitNameOrCode(units, code)
	case c.Type == procedure.FieldUnits && json.Unmarshal(c.Value, &codes) == nil:
		for i, code := range codes {
			codes[i] = unitNameOrCode(units, code)
		}
		return strings.Join(codes, "、")
	}
	return procedure.Column{Type: c.Type, Places: c.Places, Unit: c.Unit, Columns: c.Columns}.Text(c.Value)
}

// suggestRegisterNames returns the row names of a register that match the typed text, from the districts of
// the user's posts.
func (s *Service) suggestRegisterNames(ctx context.Context, in *registerNamesInput) (*rest.Reply[[]string], error) {
	all, reader := []string{}, registerReader(access.From(ctx))
	for _, who := range access.From(ctx).InEachPost() {
		names, err := s.Registers.RegisterNames(ctx, reader, who.District, who.Active.Unit, in.Register, in.Text)
		if err != nil {
			return nil, err
		}
		all = append(all, slices.DeleteFunc(names, func(name string) bool { return slices.Contains(all, name) })...)
	}
	return rest.Answer(all), nil
}
