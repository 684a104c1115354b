package definitions

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
)

// formFiller generates forms from a JSON Schema. The definition adds what the schema cannot say: who fills a field in,
// and what bounds it.
type formFiller struct {
	w      *sim.World
	def    *flow.Definition
	schema struct{ Properties map[string]fieldSchema }
	// borderline: numbers at the limits of conditions come also in a calm world. Later rounds of a stage do
	// without, so that cases end.
	borderline bool
	// usual: no number lies at a limit, also in an upset world.
	usual bool
	filed calendar.Date // the day of filing
}

type fieldSchema struct {
	Type, Format string
	MaxLength    int
	MaxItems     int
	Maximum      int
	OneOf        []struct{ Const string }
}

func newFormFiller(w *sim.World, def *flow.Definition, schema json.RawMessage) formFiller {
	f := formFiller{w: w, def: def, filed: w.Today()}
	if err := json.Unmarshal(schema, &f.schema); err != nil {
		w.Fatalf("sim.response", "", "the schema of %s: %v", def.Name, err)
	}
	return f
}

// position is the place of a stage in the order; -1 for the filing.
func (f formFiller) position(stage string) int {
	return slices.IndexFunc(f.def.Lines(), func(l *flow.Line) bool { return l.Name == stage })
}

func (f formFiller) writes(field flow.Field, stage string) bool {
	s := cmp.Or(f.def.Stage(stage), &flow.Stage{})
	return field.At == stage || (field.At == "" && s.Corrects) ||
		(slices.Contains(s.Updates, field.Name) && s.Adopts[field.Name] == "")
}

// fillOnce is one attempt of fill, which a computed field may fail. An applicant who corrects often changes
// what conditions read.
func (f formFiller) fillOnce(form sim.Object, stage string) (lawful bool) {
	lawful = true
	for _, field := range f.def.Form {
		switch {
		case f.position(field.At) > f.position(stage), stage == "" && field.Name == f.def.Triage:
			delete(form, field.Name)
		case field.Computed != nil:
			lawful = f.compute(field, form) && lawful
		case !f.writes(field, stage):
		case !holds(f.def, field.When, form, nil), field.Optional && f.w.Chance(30):
			delete(form, field.Name)
		case stage != "" && field.Type == procedure.FieldPhone && len(f.def.Stage(stage).Updates) > 0:
			form[field.Name] = f.value(field, form) // a change that changes nothing is refused
		case field.At == stage, field.At != "", form[field.Name] == nil && field.Type != procedure.FieldYes,
			field.Type != procedure.FieldDate && f.w.Upset(40), field.Level != "" && f.namesMerged(form[field.Name]):
			form[field.Name] = f.value(field, form)
		}
	}

	if bank := f.def.Field("bank"); bank != nil && form["bank"] == nil && f.writes(*bank, stage) {
		delete(form, "account") // an account needs its bank
	}
	f.listHead(form, stage)
	return lawful
}

// listHead puts the head of a household into its table, if the stage updates both. The first text of the form is
// his name, and that of a row is the member's.
func (f formFiller) listHead(form sim.Object, stage string) {
	updates := cmp.Or(f.def.Stage(stage), &flow.Stage{}).Updates
	var name any
	for _, field := range f.def.Form {
		if field.Type == procedure.FieldText && name == nil {
			name = form[field.Name]
		}
		rows, _ := form[field.Name].([]any)
		if len(rows) == 0 || !slices.Contains(updates, field.Name) || !slices.Contains(updates, field.Lists) {
			continue
		}

		column := func(of procedure.FieldType) string {
			return slicex.First(field.Columns, func(c flow.Field) bool { return c.Type == of }).Name
		}
		card := column(procedure.FieldID)
		at := max(0, slices.IndexFunc(rows, func(row any) bool {
			return row.(map[string]any)[card] == form[field.Lists]
		}))

		head := maps.Clone(rows[at].(map[string]any))
		head[card], head[column(procedure.FieldText)] = form[field.Lists], name
		form[field.Name] = slices.Replace(slices.Clone(rows), at, at+1, any(head))
	}
}

// namesMerged tells whether a field of units names one that has been merged since: a correction has to choose anew.
func (f formFiller) namesMerged(value any) bool {
	codes, many := value.([]any)
	if !many {
		codes = []any{value}
	}
	return slices.ContainsFunc(f.w.Merged, func(u record.Unit) bool { return slices.Contains(codes, any(u.Code)) })
}

func (f formFiller) value(field flow.Field, form sim.Object) any {
	w, schema := f.w, f.schema.Properties[field.Name]
	switch {
	case len(schema.OneOf) > 0:
		return sim.Pick(w, schema.OneOf).Const
	case schema.Type == "boolean":
		return w.Chance(50)
	case schema.Type == "integer":
		return float64(f.number(field, schema, form)) // as JSON is read
	case field.Type == procedure.FieldID:
		return f.card(field, form)
	case field.Type == procedure.FieldRows:
		return f.rows(field, schema.MaxItems)
	case field.Type == procedure.FieldFile:
		return slices.Repeat([]any{newPaper}, w.Between(1, min(2, schema.MaxItems)))
	case field.Type == procedure.FieldChoices:
		var titles []any
		for _, c := range sim.Shuffled(w, slices.Clone(field.Choices))[:w.Between(
			max(1, int(field.Least)), min(len(field.Choices), schema.MaxItems),
		)] {
			titles = append(titles, c.Title)
		}
		return titles
	case schema.Type == "array":
		units := sim.Shuffled(w, w.UnitsAt(field.Level))
		return units[:w.Between(1, min(2, len(units), schema.MaxItems))]
	case field.Level != "":
		return sim.Pick(w, w.UnitsAt(field.Level))
	case field.Happened != "":
		critical, found := f.criticalDay(field, form)
		if found && field.Happened == flow.ByToday && !critical.After(f.filed) {
			return critical.String()
		}
		if field.At == "" {
			return f.filed.String()
		}
		return w.Today().String()
	case schema.Format == "date":
		day := w.Today().AddDays(w.Between(1, 5))
		if ahead := field.Ahead; ahead != nil {
			// the longest holiday, with its weekends
			day = day.AddDays(ahead.N + map[calendar.Unit]int{calendar.Workday: 14}[ahead.Unit])
		}
		earliest, _ := form[field.Within].(string)
		if critical, found := f.criticalDay(field, form); found && (field.Ahead == nil || critical.After(day)) {
			day = critical
		}
		return max(day.String(), earliest)
	case field.Type == procedure.FieldPhone:
		return fmt.Sprintf("139%08d", w.Between(0, 99_999_999))
	case field.Type == procedure.FieldAccount:
		return field.Sample(w.Between(0, 99_999_999))
	}

	text := []rune(fmt.Sprintf("%d号%s", w.Between(1, 99), field.Title))
	return string(text[:min(len(text), schema.MaxLength)])
}

// number is one with which meetings are quorate and budgets kept, and often one at or just below a limit.
func (f formFiller) number(field flow.Field, s fieldSchema, form sim.Object) int {
	w := f.w
	most := s.Maximum
	usual := 60
	if field.Type == procedure.FieldMoney {
		usual = 150_000
	}
	for range field.Places {
		usual *= 10
	}

	if bound, ok := form[field.Within].(float64); ok {
		most, usual = min(most, int(bound)), int(bound)
	}
	if len(f.computedFrom(field.Name)) > 0 {
		usual = f.scattered(field, usual)
	}

	var limits []int
	for _, t := range f.tests() {
		whole, _ := form[cmp.Or(t.Share, &flow.Share{}).Of].(float64)
		switch {
		case t.Of != field.Name:
		case t.AtLeast != nil:
			limits = append(limits, int(*t.AtLeast), int(*t.AtLeast)-1, 45*int(*t.AtLeast))
		case t.MoreThan != nil:
			limits = append(limits, int(*t.MoreThan), int(*t.MoreThan)+1)
		case t.Share != nil:
			n := int(whole) * int(t.Share.Num) / int(t.Share.Den)
			limits = append(limits, n-1, n, n+1)
			if field.Within == "" {
				usual = int(whole)
			}
		}
	}

	if len(limits) > 0 && !f.usual && (f.borderline || !w.Calm) && w.Chance(40) {
		usual = sim.Pick(w, limits)
	}
	return max(int(field.Least), min(usual, most))
}

// spoil gives a lawful form one entry that must be refused: a mistake, or a change of what another
// stage has established.
func (f formFiller) spoil(lawful sim.Object, stage string) (form sim.Object, mistake string) {
	w, form := f.w, maps.Clone(lawful)
	field := sim.Pick(w, slices.DeleteFunc(slices.Clone(f.def.Form), func(field flow.Field) bool {
		return form[field.Name] == nil || field.Computed != nil || f.ignored(field, stage)
	}))

	s := f.schema.Properties[field.Name]
	var wrong []any
	switch n, numeric := form[field.Name].(float64); {
	case numeric && !f.writes(field, stage):
		wrong = []any{n + 1}
	case numeric:
		wrong = []any{field.Least - 1, s.Maximum + 1, 1.5, "一百"}
		if bound, ok := form[field.Within].(float64); ok {
			wrong = append(wrong, bound+1)
		}
	case s.Format == "date":
		wrong = []any{"9999-12-31", "0001-01-01", "2926-01-01", "2026-02-30", "明天"}
		if field.Happened != "" {
			wrong = append(wrong, w.Today().AddDays(2).String())
		}
	case s.Type == "boolean":
		wrong = []any{"是"}
	case field.Type == procedure.FieldID:
		wrong = []any{"990101400302001", "990101194013020010", "不记得"}
	case field.Type == procedure.FieldRows:
		rows, _ := form[field.Name].([]any)
		wrong = []any{slices.Repeat(rows, s.MaxItems+1), []any{sim.Object{"没有这一列": 1}}}
	case s.Type == "array":
		wrong = []any{[]string{"9999"}, []string{sim.DistrictCode}}
	case s.MaxLength > 0:
		wrong = []any{strings.Repeat("长", s.MaxLength+1)}
	default:
		wrong = []any{"没有这一项"}
	}

	if f.writes(field, stage) && !field.Optional && s.Type != "boolean" {
		wrong = append(wrong, nil)
	}
	form[field.Name] = sim.Pick(w, wrong)
	return form, fmt.Sprintf("%s = %.20v", field.Name, form[field.Name])
}
