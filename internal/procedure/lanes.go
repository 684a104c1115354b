package procedure

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strconv"

	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/slicex"
)

// Stages in parallel branches (lanes) are answered at the same time, so each answer may change only a Part of the form.
// A stage that is repeated for each unit or period has one Set of its fields per repetition. The form stores these sets
// as the rows of a Table.

// The columns of a Table that say whose row it is. No field can have these names.
const (
	UnitColumn   = jsontree.UnitKey
	PeriodColumn = jsontree.PeriodKey
)

// TablePrefix begins the name of a Table. No field's name has a capital letter.
const TablePrefix = "Sets_"

// Set selects the rows of a Table by a unit's code and a period's number. An empty member selects all.
type Set struct {
	Unit   string `json:"unit,omitempty" doc:"the code of the unit whose rows are meant; absent: all units"`
	Period string `json:"period,omitempty" doc:"the number of the period whose rows are meant; absent: all periods"`
}

// Covers reports whether s selects the rows of o: its unit and its period are each empty or equal to o's.
func (s Set) Covers(o Set) bool {
	return (s.Unit == "" || s.Unit == o.Unit) && (s.Period == "" || s.Period == o.Period)
}

// Scope names the enclosing lines of a definition that repeat a stage's fields: the `each` line that gives it one set
// of fields for each unit, and the `every` line that gives it one for each period. The zero value has neither.
type Scope struct{ Units, Periods string }

// SharedSet returns the part of set that applies in both s and other. It keeps the unit only if both lie in the same
// per-unit loop (`each`) of a definition, and the period only if both lie in the same per-period loop (`every`).
func (s Scope) SharedSet(other Scope, set Set) (shared Set) {
	if s.Units != "" && s.Units == other.Units {
		shared.Unit = set.Unit
	}
	if s.Periods != "" && s.Periods == other.Periods {
		shared.Period = set.Period
	}
	return shared
}

// IsWithin reports whether s lies inside every loop (`each`, `every`) of other, so that a Set of s selects
// one row of other.
func (s Scope) IsWithin(other Scope) bool {
	return cmp.Or(other.Units, s.Units) == s.Units && cmp.Or(other.Periods, s.Periods) == s.Periods
}

// Lane describes a stage that lies in a parallel or repeated list. The zero value is any other stage.
type Lane struct {
	Scope
	Own    bool     // its answer changes only a Part of the form
	Beside []string // the stages of other lanes
}

// Table is a member of the form with one row of a stage's fields for each set. The fields themselves are never stored.
type Table struct {
	Name   string
	Stage  string
	Fields []string
	Of     string // the field that lists the units; empty: it has a row for each period only
}

// Rows are some rows of a table.
type Rows struct {
	Table string `json:"table"`
	Set
}

// Part is what one answer has changed in the form.
type Part struct {
	Fields []string `json:"fields,omitempty"`
	Rows   []Rows   `json:"rows,omitempty"`
}

type jsonObject = map[string]json.RawMessage

// setOf returns the unit and the period to which a row of a Table belongs.
func setOf(row jsonObject) (s Set) {
	_ = json.Unmarshal(row[UnitColumn], &s.Unit) // a table may lack either
	_ = json.Unmarshal(row[PeriodColumn], &s.Period)
	return s
}

func selectRows(table json.RawMessage, keep func(Set) bool) (rows []jsonObject) {
	_ = json.Unmarshal(table, &rows) // only this file writes tables; an absent one has no rows
	return slices.DeleteFunc(rows, func(row jsonObject) bool { return !keep(setOf(row)) })
}

// putRows stores rows as a table of form, or removes the table if there are none. It sorts them by unit and period, so
// that the result does not depend on the order of the answers.
func putRows(form jsonObject, table string, rows []jsonObject) {
	slices.SortFunc(rows, func(a, b jsonObject) int {
		x, y := setOf(a), setOf(b)
		return cmp.Or(cmp.Compare(x.Unit, y.Unit), len(x.Period)-len(y.Period), cmp.Compare(x.Period, y.Period))
	})
	delete(form, table)
	if len(rows) > 0 {
		form[table], _ = json.Marshal(rows) // they were read as JSON
	}
}

// SetsOf returns the unit and the period of each row of a Table's value.
func SetsOf(table json.RawMessage) []Set { return slicex.Map(selectRows(table, Set{}.Covers), setOf) }

// RowsOf returns a Table's value with only the rows of some sets.
func RowsOf(table json.RawMessage, sets []Set) json.RawMessage {
	return jsontree.Encode(selectRows(table, func(s Set) bool { return slices.Contains(sets, s) }))
}

// withOtherRows returns the rows given of a Table together with the stored rows of the other sets.
func withOtherRows(given, stored json.RawMessage) json.RawMessage {
	sets, form := SetsOf(given), jsonObject{}
	others := selectRows(stored, func(s Set) bool { return !slices.Contains(sets, s) })
	putRows(form, TablePrefix, append(others, selectRows(given, Set{}.Covers)...))
	return form[TablePrefix]
}

// editObject decodes a JSON object, applies change and encodes the result. It returns any other JSON value unchanged.
func editObject(raw json.RawMessage, change func(form jsonObject)) json.RawMessage {
	var form jsonObject
	if json.Unmarshal(raw, &form) != nil || form == nil {
		return raw
	}
	change(form)
	out, _ := json.Marshal(form) // its members were read as JSON
	return out
}

func decodeObject(raw json.RawMessage) (form jsonObject) {
	_ = json.Unmarshal(raw, &form) // a stored form is an object
	return form
}

// Apply returns the current form with the fields and rows that p names replaced by those of the submitted form.
func (p Part) Apply(current, submitted json.RawMessage) json.RawMessage {
	from := decodeObject(submitted)
	return editObject(current, func(form jsonObject) {
		for _, field := range p.Fields {
			delete(form, field)
			if from[field] != nil {
				form[field] = from[field]
			}
		}
		for _, r := range p.Rows {
			others := selectRows(form[r.Table], func(s Set) bool { return !r.Covers(s) })
			putRows(form, r.Table, append(others, selectRows(from[r.Table], r.Covers)...))
		}
	})
}

// Cell returns a field's value in the first row of form that r selects, or nil. With total it returns the sum
// over all such rows.
func (r Rows) Cell(form map[string]json.RawMessage, field string, total bool) json.RawMessage {
	var sum int64
	for _, row := range selectRows(form[r.Table], r.Covers) {
		if !total {
			return row[field]
		}
		n, _ := strconv.ParseInt(string(row[field]), 10, 64) // an empty one adds nothing
		sum += n
	}
	if !total {
		return nil
	}
	return strconv.AppendInt(nil, sum, 10)
}

func (p Procedure) findTable(name string) *Table {
	if i := slices.IndexFunc(p.Tables, func(t Table) bool { return t.Name == name }); i >= 0 {
		return &p.Tables[i]
	}
	return nil
}

// OwnValues returns, by field, the values in a stored form's tables that a stage sees for one unit and period (set):
// its own fields, and those of earlier stages in the same or an enclosing loop.
func (p Procedure) OwnValues(stage string, set Set, stored json.RawMessage) map[string]json.RawMessage {
	at, _ := p.Stage(stage)
	form, own := decodeObject(stored), jsonObject{}
	for _, t := range p.Tables {
		of, _ := p.Stage(t.Stage)
		if !at.Lane.IsWithin(of.Lane.Scope) || p.comesAfter(t.Stage, stage) {
			continue
		}
		for _, row := range selectRows(form[t.Name], at.Lane.SharedSet(of.Lane.Scope, set).Covers) {
			maps.Copy(own, row)
		}
	}
	delete(own, UnitColumn)
	delete(own, PeriodColumn)
	return own
}

// comesAfter reports whether stage comes after other, and not on a parallel lane. The empty stage is the filing.
func (p Procedure) comesAfter(stage, other string) bool {
	place := func(name string) int { return slices.IndexFunc(p.Stages, func(s Stage) bool { return s.Name == name }) }
	at, _ := p.Stage(other)
	return place(stage) > place(other) && !slices.Contains(at.Lane.Beside, stage)
}

// Focus returns the stored form (current) and the submitted form (own) as a stage sees them, without tables. current
// gets the tables' values for the stage's unit and period (set) as plain fields. own loses the fields of parallel lanes
// and of other repeated stages, because the page may be older than their answers.
func (p Procedure) Focus(stage string, set Set, stored, sent json.RawMessage) (current, own json.RawMessage) {
	at, _ := p.Stage(stage)
	if len(p.Tables)+len(at.Lane.Beside) == 0 {
		return stored, sent
	}

	current = editObject(stored, func(form jsonObject) {
		maps.DeleteFunc(form, func(name string, _ json.RawMessage) bool { return p.findTable(name) != nil })
		maps.Copy(form, p.OwnValues(stage, set, stored))
	})

	return current, editObject(sent, func(form jsonObject) {
		maps.DeleteFunc(form, func(name string, _ json.RawMessage) bool {
			i := p.firstAskingStage(name)
			if i < 0 || p.findTable(name) != nil {
				return i >= 0
			}
			of := p.Stages[i]
			return of.Name != stage && (of.Lane.Scope != Scope{} || slices.Contains(at.Lane.Beside, of.Name))
		})
	})
}

// Unfocus reverses Focus: it returns the form to store after an answer, with the stage's fields moved back into their
// tables. It drops the rows that later stages have filled in for the same set, and the rows of units that the form no
// longer lists. The Part says what the answer has changed; it is nil for a stage that answers with the whole form.
func (p Procedure) Unfocus(stage string, set Set, stored, answered json.RawMessage) (json.RawMessage, *Part) {
	at, _ := p.Stage(stage)
	if len(p.Tables) == 0 && !at.Lane.Own {
		return answered, nil
	}

	was, part := decodeObject(stored), &Part{}
	whole := editObject(answered, func(form jsonObject) {
		for _, t := range p.Tables {
			of, _ := p.Stage(t.Stage)
			mine, renewed := at.Lane.SharedSet(of.Lane.Scope, set), t.Stage == stage || p.comesAfter(t.Stage, stage)
			var units []string
			_ = json.Unmarshal(form[t.Of], &units) // it may be empty
			rows := selectRows(was[t.Name], func(s Set) bool {
				return !(renewed && mine.Covers(s)) && (t.Of == "" || slices.Contains(units, s.Unit))
			})

			row := mine.columns()
			for _, field := range t.Fields {
				if form[field] != nil {
					row[field] = form[field]
				}
				delete(form, field)
			}

			if t.Stage == stage {
				rows = append(rows, row)
			}
			putRows(form, t.Name, rows)
			if renewed {
				part.Rows = append(part.Rows, Rows{t.Name, mine})
			}
		}
		for _, name := range slices.Sorted(maps.Keys(p.schema().Properties)) {
			if p.findTable(name) == nil && !(formField{}).isIdentical(was[name], form[name]) {
				part.Fields = append(part.Fields, name)
			}
		}
	})

	if !at.Lane.Own {
		return whole, nil
	}
	return whole, part
}

// isIdentical reports whether two JSON values of the field are equal by isSameValue, and are both
// present or both absent.
func (f formField) isIdentical(a, b json.RawMessage) bool {
	return f.isSameValue(a, b) && (a == nil) == (b == nil)
}

// columns returns the set's unit and period as the cells of a table row, and omits an empty one.
func (s Set) columns() jsonObject {
	raw, _ := json.Marshal(s) // two strings
	return decodeObject(raw)
}

// Source says where in a table of the form a register's column finds its value.
type Source struct {
	Field string `json:"field"`
	Rows
	Total bool `json:"total,omitempty"`
}

// Resolve adds plain fields to form, in place: the values that the register entry takes from the form's tables, and the
// entry's unit and period.
func (r Registered) Resolve(form map[string]json.RawMessage) {
	for _, s := range r.Sources {
		if value := s.Cell(form, s.Field, s.Total); value != nil {
			form[s.Field] = value
		}
	}
	maps.Copy(form, r.Set.columns())
}
