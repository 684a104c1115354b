// Package registers reads the rows of a register (台账), a table that cases normally fill, from a spreadsheet. It
// stores nothing.
package registers

import (
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
)

// The limits of one file.
const (
	MaxBytes = 10 << 20
	MaxRows  = 5000
)

// Register is the register into which a file is read, and who reads it.
type Register struct {
	flow.Written
	Definition *flow.Definition
	Unit       string                 // the code of the importing user's unit
	Units      map[string]record.Unit // those of the district, by code
	Today      calendar.Date

	// What the register holds already, as far as the importer reads it. All three are optional.
	Shape    record.Register
	Stored   []record.RegisterRow
	Identify record.RowIdentifier
}

// layout is the Spec of a register. Its first columns are those of Register.Columns.
type layout struct {
	spreadsheet.Spec
	unit, state, source int   // state is -1 in a register without states
	ignored             []int // recognised, so that nothing is asked about them, and not imported
}

// maxCell is above the longest text of any field: the form's own limits apply afterwards.
const maxCell = 30_000

var (
	documentTitle = regexp.MustCompile(`(身份证|证件)(号码?)?$|信用代码$`)
	documentHeads = []string{"身份证号码", "身份证号", "身份证", "公民身份号码", "证件号码", "证件号"}
)

// Template returns the empty table of a register as an .xlsx file.
func Template(r Register) ([]byte, error) { return spreadsheet.Template(r.buildLayout().Spec, "xlsx") }

func (r Register) isKeyField(field string) bool {
	return r.Key == procedure.KeyField && field == r.KeyField
}

// isImported reports whether a column's values are imported. Private columns, sub-tables and attachments are not.
func isImported(c procedure.Column) bool {
	return !c.Private && c.Type != procedure.FieldRows && c.Type != procedure.FieldFile
}

// fields returns the columns of the register, and the key field if it is none of them.
func (r Register) fields() []procedure.Column {
	f := r.Definition.Field(r.KeyField)
	if f != nil && !slices.ContainsFunc(r.Columns, func(c procedure.Column) bool { return c.Field == f.Name }) {
		return append(slices.Clone(r.Columns), procedure.Column{
			Title:   f.Title,
			Field:   f.Name,
			Type:    f.Type,
			Private: true,
		})
	}
	return r.Columns
}

// buildLayout returns the spreadsheet columns of the register: its fields, then unit, state, and the columns that
// only exports have.
func (r Register) buildLayout() layout {
	l := layout{
		state: -1,
		Spec: spreadsheet.Spec{
			Name:    "台账",
			Code:    "register",
			Partial: true,
			Custom:  true,
			Limits:  spreadsheet.Limits{File: MaxBytes, Unpacked: 100 << 20, Rows: MaxRows, Columns: 200},
		},
	}

	l.Community = record.Tree(r.Units).CommunityName(r.Unit)
	for i, c := range r.fields() {
		if isImported(c) || r.isKeyField(c.Field) {
			l.add(r.tableColumn(c))
		} else {
			l.ignored = append(l.ignored, i)
			l.add(ignoredColumn(c.Title, c.Type, c.Unit))
		}
	}

	r.configureNameColumn(&l.Columns[0])
	unit := spreadsheet.Column{
		Head:  l.unusedHeading("记入单位"),
		Kind:  spreadsheet.Label,
		Extra: len(r.importableUnits()) < 2,
		Words: dropListNames(r.importableUnits()),
		Note:  "记录所属单位，默认为" + r.Units[r.Unit].Name,
	}
	if !unit.Extra && !strings.Contains(l.Columns[0].Head, "单位") {
		unit.Also = []string{"单位"}
	}

	l.unit = l.add(unit)
	if states := r.states(); len(states) > 0 {
		l.state = l.add(wordColumn(spreadsheet.Column{
			Head:     l.unusedHeading("状态"),
			Required: len(r.States) > 1,
			Example:  states[0],
		}, states))
	}

	l.add(ignoredColumn(l.unusedHeading("最近记入"), procedure.FieldDate, ""))
	l.source = l.add(ignoredColumn(l.unusedHeading("来源办件"), procedure.FieldText, ""))
	for i, c := range r.Shape.Columns {
		if i > 0 && l.unusedHeading(c.Title) == c.Title { // a column of another procedure
			l.ignored = append(l.ignored, l.add(ignoredColumn(c.Title, c.Type, c.Unit)))
		}
	}

	return l
}

func (l *layout) add(c spreadsheet.Column) int { // the result is the new column's index
	l.Columns = append(l.Columns, c)
	return len(l.Columns) - 1
}

// unusedHeading returns head, prefixed with 台账 if a column already has that heading.
func (l *layout) unusedHeading(head string) string {
	if slices.ContainsFunc(l.Columns, func(c spreadsheet.Column) bool { return c.Head == head }) {
		return "台账" + head
	}
	return head
}

// states returns the states that a row may have: the procedure's own, then those that other procedures have written.
func (r Register) states() []string {
	others := slices.DeleteFunc(slices.Clone(r.Shape.States), func(s string) bool {
		return slices.Contains(r.States, s)
	})
	for _, row := range r.Stored {
		if row.IsUnpaid { // as an export has it
			others = record.AppendOnce(others, row.ShownState())
		}
	}
	return slices.Concat(r.States, others)
}

// configureNameColumn makes c, the column that names a row, required, adds its other headings, and lets it accept
// stored people's names.
func (r Register) configureNameColumn(c *spreadsheet.Column) {
	c.Required, c.Also = true, []string{"名称"}
	if r.Columns[0].NamesPerson() {
		known := map[string]string{} // a name that the register has is not questioned again
		for _, row := range r.Stored {
			known[foldText(cellText(row.Name))] = cellText(row.Name)
		}
		c.Kind = spreadsheet.Name
		c.Also = []string{"姓名", c.Head + "姓名"}
		c.Means = func(name string) string {
			return known[name]
		}
	}
	if len(r.Shape.Columns) > 0 {
		c.Also = append(c.Also, r.Shape.Columns[0].Title)
	}
}

// ignoredColumn returns a column that is recognised in a file but not imported.
func ignoredColumn(head string, t procedure.FieldType, unit string) spreadsheet.Column {
	c := spreadsheet.Column{Head: head, Kind: spreadsheet.Ignored, Extra: true, Units: []string{unit, "元"}}
	if t == procedure.FieldID || documentTitle.MatchString(head) {
		c.Also = documentHeads
	}
	return c
}

// tableColumn returns the spreadsheet column for a field of the register.
func (r Register) tableColumn(of procedure.Column) spreadsheet.Column {
	f := r.Definition.Field(of.Field)
	c := spreadsheet.Column{Head: of.Title, Kind: spreadsheet.Label, Max: maxCell, Note: f.Help}
	titles := slicex.Map(f.Choices, func(choice flow.Choice) string { return choice.Title })
	switch {
	case r.isKeyField(of.Field) || of.Type == procedure.FieldID ||
		(of.Type == procedure.FieldText && documentTitle.MatchString(of.Title)):
		c.Kind, c.Also = spreadsheet.Document, documentHeads
		if of.Private {
			c.Note = "仅用于识别同一条记录，号码不存入台账"
		}
	case of.Type == procedure.FieldChoice && len(titles) > 0:
		return wordColumn(c, titles)
	case of.Type == procedure.FieldYes:
		return spreadsheet.YesNo(c, "", "")
	case of.Type == procedure.FieldLong:
		c.Kind = spreadsheet.Prose
	case of.Type == procedure.FieldPhone:
		c.Kind, c.Also = spreadsheet.Phone, []string{"电话", "联系电话", "手机", "手机号", "手机号码", "联系方式"}
	case of.Type == procedure.FieldMoney:
		c.Kind, c.Note = spreadsheet.Money, "单位为元，最多两位小数"
	case of.Type == procedure.FieldNumber:
		c.Kind = spreadsheet.Amount
		c.Units = []string{of.Unit}
		c.Note = strings.TrimSpace("数字 " + of.Unit)
	case of.Type == procedure.FieldDate:
		c.Kind, c.Example = spreadsheet.Day, "2026-03-02"
	case of.Type == procedure.FieldChoices:
		c.Note = "多项以顿号分隔：" + strings.Join(titles, "、")
	case of.Type == procedure.FieldUnit:
		c.Note = f.Level.Title() + "的名称"
	case of.Type == procedure.FieldUnits:
		c.Note = f.Level.Title() + "的名称，多个以顿号分隔"
	}

	return c
}

// wordColumn returns c as a column of kind spreadsheet.Word that accepts only the values in list, in any width and
// case.
func wordColumn(c spreadsheet.Column, list []string) spreadsheet.Column {
	c.Kind, c.Words = spreadsheet.Word, list
	c.Means = func(text string) string { return findWord(list, text) }
	return c
}

// findWord returns the word of list that equals text apart from width, case and spaces, or "".
func findWord(list []string, text string) string {
	return slicex.First(list, func(word string) bool { return foldText(word) == foldText(text) })
}

// foldText normalizes width, case and spaces, as the table reader does before it calls spreadsheet.Column.Means.
func foldText(text string) string {
	return strings.ToUpper(strings.Join(strings.Fields(norm.NFKC.String(text)), ""))
}

// dropListNames returns the units' names for a drop-down list, or nil if together they exceed 250
// characters (a list holds 255).
func dropListNames(units []record.Unit) (names []string) {
	names = slicex.Map(units, func(u record.Unit) string { return u.Name })
	if len([]rune(strings.Join(names, ","))) > 250 {
		return nil
	}
	return names
}
