package procedure

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/procedure/plaintext"
	"gongzhi/rules"
)

// MaxMatterFacts is the most facts that a Matter has.
const MaxMatterFacts = 5

// Matter is the summary at the top of a case's page. It says what the case is about, in one line and a few facts.
// They are true today: a fact that later events can overtake follows those events, or is left out.
type Matter struct {
	Line      string       `json:"line" doc:"the case's subject in one line of Chinese"`
	LineField string       `json:"line_field,omitempty" doc:"the field of the form that the line quotes in full"`
	Facts     []MatterFact `json:"facts" doc:"the case's main facts, at most five"`
}

// MatterFact is a labelled value in a Matter, such as the budget: 预算, 96 万元.
type MatterFact struct {
	Title  string   `json:"title" doc:"the fact's label: 预算"`
	Text   string   `json:"text" doc:"the fact's value, as text for display: 96 万元"`
	Fields []string `json:"fields,omitempty" doc:"the fields of the form that it shows in full"`
}

// NewMatter returns a matter with the line and the first MaxMatterFacts facts that have a text. A long
// line is cut short.
func NewMatter(line MatterFact, facts ...MatterFact) Matter {
	const longestLine = 110
	m := Matter{Line: strings.Join(strings.Fields(line.Text), " "), Facts: []MatterFact{}}
	m.Line = plaintext.Excerpt(m.Line, longestLine)
	if m.Line == strings.TrimSpace(line.Text) && len(line.Fields) > 0 {
		m.LineField = line.Fields[0]
	}
	for _, fact := range facts {
		if fact.Text != "" && len(m.Facts) < MaxMatterFacts {
			m.Facts = append(m.Facts, fact)
		}
	}
	return m
}

// MatterSource is the input of Intake.Matter. Its methods return a fact without a text for a field that is empty or
// hidden from the reader.
type MatterSource struct {
	Case      string // the number
	Applicant string // the name of the unit that filed the case
	FiledBy   Actor
	Entered   []string // the stages that the case has come to, in order and once for each pass

	// LeftOn has the day on which the case left each stage, unless it has entered that stage again.
	LeftOn map[string]calendar.Date
	// ClosedOn is the day on which the case ended, or zero.
	ClosedOn calendar.Date

	values map[string]any
	fields map[string]formField
	writer valueWriter
}

// ReadMatterSource decodes a form, which must be without the fields that the reader may not read. unitName returns
// the name of a unit.
func (p Procedure) ReadMatterSource(form json.RawMessage, unitName func(code string) string) (MatterSource, error) {
	s := MatterSource{fields: p.schema().Properties, writer: valueWriter{unitName: unitName}}
	_ = json.Unmarshal(p.UI, &s.writer) // an unreadable layout has no widgets
	if len(form) == 0 {
		return s, nil
	}
	decoder := json.NewDecoder(bytes.NewReader(form))
	decoder.UseNumber()
	err := decoder.Decode(&s.values)
	return s, err
}

// Number returns the value of an integer field, or the length of a list. It is 0 for an empty field.
func (s MatterSource) Number(field string) int64 {
	if rows, is := s.values[field].([]any); is {
		return int64(len(rows))
	}
	number, _ := s.values[field].(json.Number)
	n, _ := number.Int64() // forms have only integers
	return n
}

// IsSet reports whether a field of yes or no says yes.
func (s MatterSource) IsSet(field string) bool { return s.values[field] == true }

// Text returns the value of a field as people read it.
func (s MatterSource) Text(field string) string { return s.Field("", field).Text }

// Field returns a field as a fact. Of a list it names the first items, and rows by their names.
func (s MatterSource) Field(title, field string) MatterFact {
	fact := MatterFact{Title: title, Fields: []string{field}}
	value, schema := s.values[field], s.fields[field]
	rows, isList := value.([]any)
	switch {
	case jsontree.PruneEmpty(value) == nil:
		return MatterFact{}
	case isList:
		return s.describeList(fact, rows)
	case s.writer.Widgets[field] == string(FieldMoney):
		fact.Text = ShortYuan(s.Number(field))
	default:
		fact.Text = s.writer.text(schema, field, value)
	}
	return fact
}

// describeList completes the fact of a field whose value is a list. The fact keeps its field only if it
// shows the whole value.
func (s MatterSource) describeList(fact MatterFact, rows []any) MatterFact {
	const named = 3
	field := fact.Fields[0]
	item := s.fields[field].item()
	var names []string
	for i, row := range rows[:min(named, len(rows))] {
		if jsontree.AsObject(row) == nil {
			names = append(names, s.writer.text(item, field, row))
			continue
		}
		names = append(names, s.writer.rowTitle(item, field, row, i))
		fact.Fields = nil
	}

	fact.Text = strings.Join(names, "、")
	if len(rows) > named {
		fact.Text = fmt.Sprintf("%s等 %d 个", names[0], len(rows))
		fact.Fields = nil
	}

	return fact
}

// Count returns an integer field, or the length of a list, with its unit as a fact: 5 人.
func (s MatterSource) Count(title, field, unit string) MatterFact {
	fact := CountFact(title, s.Number(field), unit)
	if _, isNumber := s.values[field].(json.Number); isNumber {
		fact.Fields = []string{field}
	}
	return fact
}

// CountFact returns a number with its unit as a fact. Zero has no text.
func CountFact(title string, n int64, unit string) MatterFact {
	if n == 0 {
		return MatterFact{}
	}
	return MatterFact{Title: title, Text: NumberText(n, 0, unit)}
}

// Period returns the days of two fields as one fact: 2027年1月1日至12月31日. Either may be empty.
func (s MatterSource) Period(title, from, until string) MatterFact {
	return s.PeriodWithin(title, from, until, calendar.Date{}, calendar.Date{})
}

// PeriodWithin is Period for work that could not begin before the day begun, and was ended on the day ended. Either
// may be zero. Work that was ended before it began has no period.
func (s MatterSource) PeriodWithin(title, from, until string, begun, ended calendar.Date) MatterFact {
	fact := MatterFact{Title: title, Fields: []string{from, until}}
	first, last := s.Day(from), s.Day(until)
	if begun.After(first) {
		first = begun
		fact.Fields = nil
	}

	isCutShort := !ended.IsZero() && (last.IsZero() || ended.Before(last))
	if isCutShort && ended.Before(first) {
		return MatterFact{}
	}
	if isCutShort {
		last = ended
		fact.Fields = nil
	}

	fact.Text = describeDays(first, last)
	return fact
}

// Day returns the value of a date field. It is zero for an empty field.
func (s MatterSource) Day(field string) calendar.Date {
	text, _ := s.values[field].(string)
	day, _ := calendar.ParseDate(text) // a stored form has only valid days
	return day
}

// describeDays returns a period in words. Either day may be zero.
func describeDays(first, last calendar.Date) string {
	from, until := WithoutWeekdays(first.Long()), WithoutWeekdays(last.Long())
	switch {
	case first.IsZero() && last.IsZero():
		return ""
	case first == last:
		return from
	case last.IsZero():
		return from + "起"
	case first.IsZero():
		return "至" + until
	}
	return from + "至" + strings.TrimPrefix(until, fmt.Sprintf("%d年", first.Year))
}

// Filer returns the unit that filed the case as a fact.
func (s MatterSource) Filer(title string) MatterFact {
	return MatterFact{Title: title, Text: s.Applicant}
}

// HasEntered reports whether the case has come to a stage.
func (s MatterSource) HasEntered(stage string) bool { return slices.Contains(s.Entered, stage) }

// IsAt reports whether the case has come to a stage and not left it. A case that ends early leaves no stage.
func (s MatterSource) IsAt(stage string) bool { return s.HasEntered(stage) && s.LeftOn[stage].IsZero() }

// HasLastPassed reports whether the case has left a stage, and has not gone back to one of the earlier stages since.
func (s MatterSource) HasLastPassed(stage string, earlier ...string) bool {
	for _, entered := range slices.Backward(s.Entered) {
		if entered == stage || slices.Contains(earlier, entered) {
			return entered == stage && !s.IsAt(stage)
		}
	}
	return false
}

// ShortYuan formats an amount in fen as briefly as is exact: 96 万元, 12.5 万元, 2,800 元, 10,000.50 元.
func ShortYuan(fen int64) string {
	const hundredYuan = 100 * 100
	if fen >= 100*hundredYuan && fen%hundredYuan == 0 {
		wan := strings.TrimRight(NumberText(fen/hundredYuan, 2, ""), "0")
		return strings.TrimSuffix(wan, ".") + " 万元"
	}
	return strings.TrimSuffix(rules.Yuan(fen), ".00") + " 元"
}
