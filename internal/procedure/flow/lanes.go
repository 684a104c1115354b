package flow

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// Steps (lines) can be nested: `side` runs several lists in parallel, `each` runs one list per unit, and `every`
// repeats one per period. One such run is a lane. A field that a stage asks for in a `side`, an `each` or a separate
// `every` belongs to its lane. Like an answer, it is empty whenever the list begins, and known from that stage on.
// After an `each` or an `every`, its name means the total over all lanes.

// EnclosingList is one list around a line: the list with the index lane within line.
type EnclosingList struct {
	Line *Line
	Lane int
}

// findEnclosingLists returns the nested lists that contain the line called name, the outermost first, and whether
// list has that line.
func findEnclosingLists(list []Line, name string) (frames []EnclosingList, found bool) {
	for i := range list {
		if list[i].Name == name {
			return nil, true
		}
		for n, inner := range list[i].Lists() {
			if frames, found = findEnclosingLists(inner, name); found {
				return append([]EnclosingList{{&list[i], n}}, frames...), true
			}
		}
	}
	return nil, false
}

// EnclosingLists returns the nested lists around a line, from the outermost.
func (d *Definition) EnclosingLists(line string) []EnclosingList {
	if line == "" {
		return nil
	}
	frames, _ := findEnclosingLists(d.Order, line)
	return frames
}

// EachAround returns the `each` line that contains the line called name, or nil.
func (d *Definition) EachAround(name string) *Line {
	isEach := func(o EnclosingList) bool { return o.Line.Each != nil }
	return cmp.Or(slicex.Locate(d.EnclosingLists(name), isEach), &EnclosingList{}).Line
}

// AreParallel reports whether the lines named a and b lie in different lanes of the same `side` line.
func (d *Definition) AreParallel(a, b string) bool {
	ours := d.EnclosingLists(a)
	return len(ours) > 0 && slices.ContainsFunc(d.EnclosingLists(b), func(f EnclosingList) bool {
		return slices.ContainsFunc(ours, func(o EnclosingList) bool { return o.Line == f.Line && o.Lane != f.Lane })
	})
}

// HasSets reports whether l is an `each` line with fields or a separate `every` line, which store their fields
// per unit or period.
func (d *Definition) HasSets(l Line) bool {
	return (l.Every != nil && l.Every.Separate) || (l.Each != nil && len(d.fieldsIn(l)) > 0)
}

// fieldsIn returns the fields that the stages within a line ask for.
func (d *Definition) fieldsIn(l Line) []Field {
	return slicex.Filter(d.Form, func(f Field) bool {
		return slices.ContainsFunc(d.EnclosingLists(f.At), func(o EnclosingList) bool { return o.Line.Name == l.Name })
	})
}

// Scope returns the enclosing `each` and `every` lines that give a line one set of fields for each unit or period.
func (d *Definition) Scope(line string) (s procedure.Scope) {
	for _, f := range d.EnclosingLists(line) {
		switch {
		case !d.HasSets(*f.Line):
		case f.Line.Each != nil:
			s.Units = f.Line.Name
		default:
			s.Periods = f.Line.Name
		}
	}
	return s
}

// SetAt returns the current unit and period of a line, read from values. Each is empty unless fields are stored
// separately for it.
func (d *Definition) SetAt(line string, values Values) procedure.Set {
	s := d.Scope(line)
	return s.SharedSet(s, procedure.Set{Unit: values.Get(Unit).Is, Period: values.Get(Round).Is})
}

// InLane reports whether a stage lies within a `side`, an `each` or a separate `every`. Its fields then belong to its
// lane, and the workflow takes their values from its answer.
func (d *Definition) InLane(stage string) bool {
	return slices.ContainsFunc(d.EnclosingLists(stage), func(f EnclosingList) bool {
		return f.Line.Every == nil || f.Line.Every.Separate
	})
}

// IsPerSet reports whether a field has one value for each unit or period.
func (d *Definition) IsPerSet(f Field) bool { return d.Scope(f.At) != procedure.Scope{} }

// IsTotal reports whether a line lies outside the repetition in which f is filled in, so that f's name
// means its total there.
func (d *Definition) IsTotal(f Field, line string) bool {
	return !d.Scope(line).IsWithin(d.Scope(f.At))
}

// IsNumeric reports whether f holds a number or an amount of money.
func (f Field) IsNumeric() bool {
	return f.Type == procedure.FieldNumber || f.Type == procedure.FieldMoney
}

// CompileLane returns how a stage lies in parallel or repeated lists: its scope, whether it fills in fields of its own
// lane, and if so the stages parallel to it.
func (d *Definition) CompileLane(stage string) procedure.Lane {
	lane := procedure.Lane{Scope: d.Scope(stage), Own: d.InLane(stage) && len(d.FieldsAskedAt(stage)) > 0}
	if !lane.Own {
		return lane
	}
	lane.Beside = slicex.FilterMap(d.Lines(), func(l *Line) (string, bool) {
		return l.Name, l.Ask != nil && d.AreParallel(stage, l.Name)
	})
	return lane
}

func (f Field) emptyValue() Value { return Value{Name: f.Name, Text: f.EmptyText()} }

// emptyLaneValues returns empty values for the lanes' fields that the predicate selects.
func (d *Definition) emptyLaneValues(is func(Field) bool) (empty Values) {
	for _, f := range d.Form {
		if d.InLane(f.At) && is(f) {
			empty = append(empty, f.emptyValue())
		}
	}
	return empty
}

// EmptyLaneValues returns empty values for the fields of all lanes. The workflow takes these fields from the answers,
// never from the facts.
func (d *Definition) EmptyLaneValues() Values {
	return d.emptyLaneValues(func(Field) bool { return true })
}

// InitialLaneValues returns empty values for the lane fields within and after l, to reset them as l begins; nil if l
// has no lane fields.
func (d *Definition) InitialLaneValues(l Line) Values {
	if len(l.Lists()) == 0 || !slices.ContainsFunc(d.fieldsIn(l), func(f Field) bool { return d.InLane(f.At) }) ||
		(l.Every != nil && !l.Every.Separate) {
		return nil
	}
	return d.emptyLaneValues(func(f Field) bool { return d.IsLater(f.At, l.Name) })
}

// Own returns the values of the fields that a stage in a lane fills in, taken from the form that came with its answer.
// Fields that were left out are returned as empty. It returns nil for a stage outside any lane.
func (d *Definition) Own(stage string, form Values) Values {
	own := d.emptyLaneValues(func(f Field) bool { return f.At == stage })
	for i, v := range own {
		if given := form.Get(v.Name); given.Is != "" {
			own[i] = given
		}
	}
	return own
}

// dropLaterValues returns known with the lane fields of the stages after stage emptied, for when stage
// submits its form again.
func (d *Definition) dropLaterValues(known Values, stage string) Values {
	empty := d.emptyLaneValues(func(f Field) bool { return known.Get(f.Name).Is != "" && d.IsLater(f.At, stage) })
	if empty != nil {
		return known.With(empty...)
	}
	return known
}

// Sets are the numbers that units and periods have entered, as the tables of the form have them.
type Sets struct {
	Cells   []Cell `json:"cells,omitempty"`
	Assumed Values `json:"assumed,omitempty"` // see Facts.Totals
}

// Cell is the number that was entered in one field for one set.
type Cell struct {
	Field string        `json:"field"`
	Stage string        `json:"stage"`
	Set   procedure.Set `json:"set"`
	N     int64         `json:"n"`
}

// Take stores the numbers that a stage's answer has entered for one unit and period (set). Like the form, it drops what
// later stages have entered for the same set, and the numbers of units that the form no longer lists.
func (s *Sets) Take(d *Definition, stage string, set procedure.Set, facts Facts) {
	scope := d.Scope(stage)
	s.Cells = slices.DeleteFunc(s.Cells, func(c Cell) bool {
		of := d.unitsField(c.Stage)
		if of != "" && !slices.ContainsFunc(facts.Values.Get(of).Holders, func(h procedure.Holder) bool {
			return h.Unit == c.Set.Unit
		}) {
			return true
		}
		return (c.Stage == stage || d.IsLater(c.Stage, stage)) && scope.SharedSet(d.Scope(c.Stage), set).Covers(c.Set)
	})

	for _, f := range d.Form {
		if n := facts.Values.Get(f.Name).Number(); f.At == stage && f.IsNumeric() && d.IsPerSet(f) && n != NoNumber {
			s.Cells = append(s.Cells, Cell{Field: f.Name, Stage: f.At, Set: set, N: n})
		}
	}

	s.Assumed = s.Assumed.With(facts.Totals...)
}

// Totals returns the sum of each numeric, non-private field over the units or periods of the finished repeating line l;
// a total in s.Assumed replaces the sum. set is the unit and period for which l itself was carried out.
func (s *Sets) Totals(d *Definition, l Line, set procedure.Set) (totals Values) {
	for _, f := range d.TotalledFields(l) {
		var sum int64
		for _, c := range s.Cells {
			if c.Field == f.Name && set.Covers(c.Set) {
				sum += c.N
			}
		}
		if n := s.Assumed.Get(TotalName(l, f)).Number(); n != NoNumber {
			sum = n
		}
		totals = append(totals, f.ValueOfNumber(sum))
	}
	return totals
}

// TotalledFields returns the fields that have a total after a line.
func (d *Definition) TotalledFields(l Line) []Field {
	if !d.HasSets(l) {
		return nil
	}
	return slices.DeleteFunc(d.fieldsIn(l), func(f Field) bool { return !f.IsNumeric() || len(f.Only) > 0 })
}

// TotalName returns the key of a field's total after a line, in Sets.Assumed and Step.Totals.
func TotalName(l Line, f Field) string { return l.Name + " " + f.Name }

// unitsField returns the field that lists the units for which a line has sets, or "".
func (d *Definition) unitsField(line string) string {
	if each := d.Scope(line).Units; each != "" {
		return d.Line(each).Each.Of
	}
	return ""
}

// RowAt is Row for an `enter` line of a running case. Where fields are filled in for each unit or period, each gets a
// row of its own, with further columns that name the unit and the period.
func (d *Definition) RowAt(l Line, values Values) procedure.Registered {
	row, scope := d.Row(*l.Enter), d.Scope(l.Name)
	row.Set = d.SetAt(l.Name, values)
	row.Columns = append(row.Columns, d.peopleColumns(l, values)...)
	for _, name := range append(slices.Clip(l.Enter.Fields), l.Enter.KeyField) {
		if f := d.Field(name); f != nil && d.IsPerSet(*f) {
			rows := procedure.Rows{Table: f.tableName(), Set: scope.SharedSet(d.Scope(f.At), row.Set)}
			row.Sources = append(row.Sources, procedure.Source{Field: name, Rows: rows, Total: d.IsTotal(*f, l.Name)})
		}
	}

	if scope == (procedure.Scope{}) {
		return row
	}
	row.Key = cmp.Or(row.Key, procedure.KeyCase)
	var named []procedure.Column
	for _, f := range d.unitAndPeriodColumns(l.Name) {
		named = append(named, procedure.Column{Title: f.Title, Field: f.Name, Type: f.Type})
	}

	row.Columns = slices.Insert(row.Columns, 1, named...)
	return row
}

// peopleColumns returns the columns of an `enter` line that name the filer and the approver. No form has their values:
// the store reads them from the record, that of first+second.approver from the answers to the stages first and second.
func (d *Definition) peopleColumns(l Line, values Values) (columns []procedure.Column) {
	if l.Enter.Filer {
		columns = append(columns, procedure.Column{Title: "发起人", Field: CaseFiler, Type: procedure.FieldText})
	}
	if l.Enter.Approver {
		stages := strings.Join(d.LastApprovers(l, values), "+")
		columns = append(columns, procedure.Column{
			Title: "审批人",
			Field: stages + ".approver",
			Type:  procedure.FieldText,
		})
	}
	return columns
}

// isPeopleColumn reports whether c is one of peopleColumns. No field has a dot in its name.
func isPeopleColumn(c procedure.Column) bool { return strings.Contains(c.Field, ".") }

// unitAndPeriodColumns returns the extra columns that name a row's unit and period, if the line is repeated
// with fields for each.
func (d *Definition) unitAndPeriodColumns(line string) (columns []Field) {
	if of := d.unitsField(line); of != "" {
		columns = append(columns, Field{
			Name:  procedure.UnitColumn,
			Title: "填报单位",
			Type:  procedure.FieldUnit,
			Level: d.Field(of).Level,
		})
	}
	if d.Scope(line).Periods != "" {
		columns = append(columns, Field{Name: procedure.PeriodColumn, Title: "期次", Type: procedure.FieldText})
	}
	return columns
}

// tableName returns the form's key for the table of f's values per unit or period. The table is named after f's stage,
// or after f if f is private. It cannot collide with a field, since no field's name begins with a capital letter.
func (f Field) tableName() string {
	if len(f.Only) > 0 {
		return procedure.TablePrefix + f.Name
	}
	return procedure.TablePrefix + f.At
}

// setTables returns the tables in which a stored form holds the fields that are filled in for each unit or period. Each
// is described as a field with columns.
func (d *Definition) setTables() (tables []Field) {
	for _, f := range d.Form {
		if !d.IsPerSet(f) {
			continue
		}

		t := slicex.Locate(tables, func(t Field) bool { return t.Name == f.tableName() })
		if t == nil {
			title := phrase.If(d.Scope(f.At).Units != "", "各单位") + phrase.If(d.Scope(f.At).Periods != "", "各期") +
				"填写的"
			title += phrase.If(len(f.Only) == 0, "内容") + phrase.If(len(f.Only) > 0, f.Title)
			tables = append(tables, Field{
				Name:     f.tableName(),
				Title:    title,
				Type:     procedure.FieldRows,
				Optional: true,
				Most:     MaxTasks,
				At:       f.At,
				Only:     f.Only,
				Columns:  d.unitAndPeriodColumns(f.At),
			})
			t = &tables[len(tables)-1]
		}

		t.Columns = append(t.Columns, f)
	}
	return tables
}

// addTableHints adds the layout hints of setTables. widgets gets the controls of nested columns, and only gets the
// stages that may read each private table. A stage that runs for each unit may not read the whole table: its task
// carries the values of its own unit.
func (d *Definition) addTableHints(widgets map[string]string, only map[string][]string) {
	for _, t := range d.setTables() {
		for _, f := range t.Columns {
			for _, column := range f.Columns {
				if w := column.widget(); w != "" {
					widgets[t.Name+"."+f.Name+"."+column.Name] = w
				}
			}
		}
		units := d.Scope(t.At).Units
		if len(t.Only) > 0 {
			only[t.Name] = slices.DeleteFunc(append(slices.Clone(t.Only), t.At), func(stage string) bool {
				return units != "" && d.Scope(stage).Units == units
			})
		}
	}
}

// LaneSourceFields returns the fields of the filing from which a stage in a lane computes its own fields; nil outside a
// lane. The workflow gets the computed values only with the answer, so the stage is asked again when one of these
// fields is corrected.
func (d *Definition) LaneSourceFields(stage string) []string {
	if !d.InLane(stage) {
		return nil
	}
	return slices.DeleteFunc(d.WithSources(d.FieldsAskedAt(stage)), func(name string) bool {
		return !d.IsFiledField(name)
	})
}

// compileTables converts setTables, which hold the fields filled in for each unit or period, to procedure.Table values.
func (d *Definition) compileTables() (all []procedure.Table) {
	for _, t := range d.setTables() {
		table := procedure.Table{Name: t.Name, Stage: t.At, Of: d.unitsField(t.At)}
		table.Fields = slicex.FilterMap(d.Form, func(f Field) (string, bool) {
			return f.Name, f.At == t.At && f.tableName() == t.Name
		})
		all = append(all, table)
	}
	return all
}

// DescribeSets says how often a stage's fields are filled in, or returns "" for once.
func (d *Definition) DescribeSets(stage string) string {
	switch s := d.Scope(stage); {
	case s.Units != "" && s.Periods != "":
		return "每个单位每期各填一份"
	case s.Units != "":
		return "每个单位各填一份"
	case s.Periods != "":
		return "每期各填一份"
	}
	return ""
}

// formMembers returns everything that a stored form can contain: the fields and the tables.
func (d *Definition) formMembers() []Field { return slices.Concat(d.Form, d.setTables()) }

// isUnknownMember reports whether a key of a submitted form is neither a field nor one of setTables.
func (i FormIntake) isUnknownMember(name string) bool {
	d := i.Definition
	return d.Field(name) == nil && !slices.ContainsFunc(d.setTables(), func(t Field) bool { return t.Name == name })
}
