package registers

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules/identity"
)

// This file reads an uploaded spreadsheet into rows for a register, which is a table that cases normally fill. A
// "line" is a row of the spreadsheet, as opposed to a row that the register has stored.

// Report is the result of reading a file. Nothing has been stored.
type Report struct {
	spreadsheet.Summary
	Added   int `json:"added" doc:"the number of rows that the register does not have yet"`
	Updated int `json:"updated" doc:"the number of rows that are merged into one that it has"`

	Rows []record.ImportedRow `json:"-"`
}

// line is a row of the file with what was read from it.
type line struct {
	*spreadsheet.Row
	record.ImportedRow
	id       string         // the id of the register's row; empty if the line has no key
	private  string         // its cells that are not imported: they may tell namesakes apart
	problems map[int]string // by column; they count only if the register does not have the row as it is
}

type reader struct {
	Register
	layout    layout
	table     *spreadsheet.Table
	directory directory
}

// Read parses the file called name into rows to import, and stores nothing. answers reply to the questions of
// an earlier Report.
func Read(
	ctx context.Context, name string, content []byte, answers map[string]string, register Register,
) (Report, error) {
	r := &reader{Register: register, layout: register.buildLayout(), directory: indexUnitsByName(register)}
	var err error
	if r.table, err = spreadsheet.Read(ctx, name, content, r.layout.Spec, answers); err != nil {
		return Report{}, err
	}

	r.noteIgnoredColumns()
	lines := make([]*line, len(r.table.Rows))
	for i, row := range r.table.Rows {
		lines[i] = r.readLine(row)
	}

	stored := r.skipUnchangedLines(lines)
	for _, l := range lines {
		if l.Good() || l.Rejected() {
			r.checkLine(l)
		}
	}

	r.handleDuplicates(lines)
	var report Report
	for _, l := range lines {
		if !l.Good() {
			continue
		}
		if old, there := stored[l.id]; there {
			report.Updated++
			r.table.Note(l.Sheet, l.Row.Number, "台账中已有“%s”，导入后更新其%s",
				spreadsheet.Shorten(cellText(old.Name)), strings.Join(r.changedHeadings(l, old), "、"))
		} else {
			report.Added++
			r.fillState(l)
		}
		report.Rows = append(report.Rows, l.ImportedRow)
	}

	report.Summary = r.table.Summary()
	return report, nil
}

// noteIgnoredColumns adds notes to the report about the columns that are not imported, and about a missing key column.
func (r *reader) noteIgnoredColumns() {
	fields := r.fields()
	for i, c := range fields {
		if r.isKeyField(c.Field) && c.Private && r.table.Has[i] {
			r.table.Note("", 0, "“%s”仅用于识别同一条记录，号码不存入台账", c.Title)
		} else if r.isKeyField(c.Field) && !r.table.Has[i] && len(r.table.Rows) > 0 {
			r.table.Note("", 0, "文件中无“%s”列，每行单独生成一条记录，后续办件的数据不再合并至该记录", c.Title)
		}
	}
	for _, i := range r.layout.ignored {
		switch {
		case !r.table.Has[i]:
		case i >= len(fields):
			r.table.Note("", 0, "“%s”字段的数据来自其他事项，该列不导入", r.table.Head(i))
		case fields[i].Private:
			r.table.Note("", 0, "“%s”为保密字段，不存入台账，该列不导入", r.table.Head(i))
		default:
			r.table.Note("", 0, "“%s”为明细表或附件，该列不导入", r.table.Head(i))
		}
	}
}

// readLine parses a row into a line, with parse errors in its problems. It normalizes the row's cells, empties those
// that are not imported, and rejects the row if its first column is empty.
func (r *reader) readLine(row *spreadsheet.Row) *line {
	l := &line{
		Row:         row,
		problems:    map[int]string{},
		ImportedRow: record.ImportedRow{Unit: r.Unit, Values: map[string]json.RawMessage{}},
	}

	for _, i := range r.layout.ignored {
		l.private += row.Cell(i).Text + "\n"
		row.SetCell(i, spreadsheet.Cell{})
	}
	row.SetCell(r.layout.source-1, spreadsheet.Cell{})
	row.SetCell(r.layout.source, spreadsheet.Cell{})
	row.Require(0)

	for i, c := range r.fields() {
		f := r.Definition.Field(c.Field)
		if row.Text(i) != "" && c.Type == procedure.FieldPhone {
			row.SetText(i, r.pickPhone(row, i, f))
		}
		if row.Text(i) == "" || (c.Private && row.Text(i) == withheldText) {
			continue
		}

		value, shown, why := r.parseValue(f, row.Cell(i))
		if why != "" {
			l.problems[i] = why
			continue
		}

		row.SetCell(i, spreadsheet.Cell{Text: shown})
		if r.isKeyField(c.Field) {
			l.ImportedRow.Number = shown
		}
		if isImported(c) {
			l.Values[c.Field] = encodeJSONOrNil(value)
		}
	}

	if name := row.Text(r.layout.unit); name != "" {
		u, why := r.directory.find(name, "")
		l.Unit = u.Code
		if why != "" {
			l.problems[r.layout.unit] = why
		} else {
			row.SetText(r.layout.unit, u.Name)
		}
	}

	if r.layout.state >= 0 {
		l.State = strings.TrimSuffix(row.Text(r.layout.state), record.UnpaidMark)
	}
	l.id = r.rowID(l.ImportedRow)
	return l
}

// withheldText is what an export has in place of a private value, after its width was folded.
const withheldText = "(保密)"

// rowID returns the id by which a row is merged with a stored one, or "" if the row has no key.
func (r *reader) rowID(row record.ImportedRow) string {
	switch {
	case r.Identify != nil:
		return r.Identify(row)
	case r.Key == procedure.KeyName:
		return row.Unit + "\n" + record.NormalizeName(string(row.Values[r.Columns[0].Field]))
	case row.Number != "":
		n, _ := identity.ReadNumber(row.Number)
		if n.Complete() {
			return row.Unit + "\n" + foldText(row.Number)
		}
	}
	return ""
}

// checkLine rejects the cells of a line that could not be parsed, break the form's rules or name a unit outside
// the importer's area.
func (r *reader) checkLine(l *line) {
	for i := range r.layout.Spec.Columns {
		if why := l.problems[i]; why != "" {
			l.Reject(i, "%s", why)
		}
	}

	own := r.Units[r.Unit]
	if !Covers(own, r.Units[l.Unit]) {
		l.Reject(r.layout.unit, "仅可导入%s的记录，其他单位的记录由其自行导入", areaName(own))
	}

	findings := r.Definition.CheckPast(l.Values, r.Today)
	for i, c := range r.Columns {
		for _, f := range findings {
			if f.Field == c.Field {
				l.Reject(i, "%s", strings.TrimPrefix(f.Message, "「"+c.Title+"」"))
			}
		}
		if c.Field == r.Definition.Concerned {
			r.checkConcerned(l, i)
		}
	}
}

// areaName names in Chinese the units for which own may import.
func areaName(own record.Unit) string {
	if own.Level == procedure.Street {
		return own.Name + "及其社区"
	}
	return own.Name
}

// checkConcerned rejects the cell in column if it names a community outside the row's unit. Only a street or
// community is so limited.
func (r *reader) checkConcerned(l *line, column int) {
	var code string
	var codes []string
	value, of := l.Values[r.Columns[column].Field], r.Units[l.Unit]
	if json.Unmarshal(value, &code) == nil {
		codes = []string{code}
	} else if json.Unmarshal(value, &codes) != nil {
		return
	}
	outside := slices.ContainsFunc(codes, func(code string) bool { return !Covers(of, r.Units[code]) })
	if outside && (of.Level == procedure.Street || of.Level == procedure.Community) {
		allowed := of.Name
		if of.Level == procedure.Street {
			allowed += "的社区"
		}
		l.Reject(column, "该记录属于%s，仅可填写%s", of.Name, allowed)
	}
}

// fillState sets the state of a new row that has none: the register's only state, or the one that the user chooses
// for all such rows.
func (r *reader) fillState(l *line) {
	switch {
	case l.State != "" || len(r.States) == 0:
		return
	case len(r.States) == 1:
		l.State = r.States[0]
	default:
		l.State = r.table.AskBlank(l.Row, r.layout.state)
	}
	l.SetText(r.layout.state, l.State)
}
