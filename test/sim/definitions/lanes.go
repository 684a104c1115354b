package definitions

import (
	"reflect"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/test/sim"
)

// lanesWithFields are lanes, units or periods that each enter an amount, and a stage that is asked when one of them, or
// the total, is large.
func (a *author) lanesWithFields() []flow.Line {
	var field string
	entering := func(who flow.Who) []flow.Line {
		l := a.stage("enter", who, verdicts("")...)
		field = a.name("entered")
		a.def.Form = append(a.def.Form, flow.Field{
			Name:   field,
			Title:  field,
			Type:   procedure.FieldMoney,
			At:     l.Name,
			Within: sim.Pick(a.World, []string{"", "amount"}),
		})
		return []flow.Line{l}
	}

	l, counsel := flow.Line{Name: a.name("line")}, flow.Who{Role: procedure.StreetCounsel, At: "streets"}
	switch a.Between(0, 4) {
	case 0, 1:
		l.Side = []flow.Lane{
			{Do: entering(counsel)},
			{Do: entering(flow.Who{Role: procedure.StreetParty, At: "streets"})},
		}
	case 2, 3:
		l.Each = &flow.Each{Of: "places", Do: entering(flow.Who{Role: procedure.Witness, At: flow.Unit})}
	default:
		l.Every = &flow.Every{
			Period:   flow.Period{N: 2, Unit: "day"},
			Times:    2,
			Basis:    ownBasis,
			Separate: true,
			Do:       entering(counsel),
		}
	}

	large := a.approval(true)
	large.When = []flow.Test{{Of: field, AtLeast: new(int64(200_000))}}
	return []flow.Line{l, large}
}

// rowsOf returns the rows in which units or periods have entered a field.
func rowsOf(form sim.Object, f flow.Field) (rows []sim.Object) {
	table, _ := form["Sets_"+f.At].([]any)
	if len(f.Only) > 0 {
		table, _ = form["Sets_"+f.Name].([]any)
	}
	for _, row := range table {
		rows = append(rows, row.(map[string]any))
	}
	return rows
}

// valueOrTotal is what the order reads of a field outside all lists that repeat it.
func valueOrTotal(form sim.Object, f flow.Field) any {
	rows, sum := rowsOf(form, f), 0.0
	if len(rows) == 0 {
		return form[f.Name]
	}
	for _, row := range rows {
		n, _ := row[f.Name].(float64)
		sum += n
	}
	return sum
}

// sameSet reports whether a row has the unit and the period of a set, as far as both name them.
func sameSet(row sim.Object, set procedure.Set) bool {
	return (row["unit"] == nil || set.Unit == "" || row["unit"] == set.Unit) &&
		(row["period"] == nil || set.Period == "" || row["period"] == set.Period)
}

// addOwnRows puts into the form of a turn what earlier stages have entered for its unit or period.
func (d *definitionCase) addOwnRows(t *sim.Turn) {
	for _, f := range d.def.Form {
		for _, row := range rowsOf(t.Form, f) {
			if t.Task.Set != (procedure.Set{}) && sameSet(row, t.Task.Set) && row[f.Name] != nil {
				t.Form[f.Name] = row[f.Name]
			}
		}
	}
}

// sideBySide reports whether two lines lie in different lanes of one side.
func sideBySide(d *flow.Definition, a, b string) bool {
	return slices.ContainsFunc(d.Lines(), func(l *flow.Line) bool {
		lane := func(name string) int {
			return slices.IndexFunc(l.Side, func(lane flow.Lane) bool {
				return (&flow.Definition{Order: lane.Do}).Line(name) != nil
			})
		}
		return lane(a) >= 0 && lane(b) >= 0 && lane(a) != lane(b)
	})
}

// ignored reports whether the server drops what a stage sends for a field, because its page may be older than
// that field's value.
func (f formFiller) ignored(field flow.Field, stage string) bool {
	_, perSet := f.schema.Properties["Sets_"+field.At]
	_, private := f.schema.Properties["Sets_"+field.Name]
	return field.At != stage && (perSet || private || sideBySide(f.def, field.At, stage))
}

// checkLanes checks that no answer of a closed case has changed a field of another lane, or a row of another unit or
// period in its own lists.
func (d *definitionCase) checkLanes() {
	if d.Open() {
		return
	}
	versions := d.Filing.Versions
	for _, e := range sim.EventsOf[procedure.Answered](d.Case, procedure.TaskAnswered) {
		i := len(versions) - 1
		for i > 0 && versions[i].Seq != e.Seq {
			i--
		}
		if i < 1 {
			continue
		}

		var before, after sim.Object
		var set procedure.Set
		d.Decode(versions[i-1].Form, &before)
		d.Decode(versions[i].Form, &after)

		for _, t := range d.Tasks {
			if t.ID == e.Value.Task {
				set = t.Set
			}
		}

		for _, f := range d.def.Form {
			beside := sideBySide(d.def, f.At, e.Value.Stage)
			others := func(form sim.Object) []sim.Object {
				return slices.DeleteFunc(rowsOf(form, f), func(row sim.Object) bool {
					return !beside && (f.At != e.Value.Stage || sameSet(row, set))
				})
			}
			was, is := others(before), others(after)
			if (len(was)+len(is) > 0 && !reflect.DeepEqual(was, is)) ||
				(beside && !reflect.DeepEqual(before[f.Name], after[f.Name])) {
				d.Failf("definition.lanes", "%s has changed %s of somebody else",
					strings.TrimSpace(e.Value.Stage+" "+set.Unit+" "+set.Period), f.Name)
			}
		}
	}
}
