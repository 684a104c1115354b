package figures_test

import (
	"cmp"
	"fmt"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/server/reporting"
)

// This file lists the pages, and reads every number that they have.

// numbers are figures by their path, such as «kinds[admission].figures.late». A path without its keys is a field.
type numbers map[string]int

type page struct {
	name, path string
	response   reflect.Type
	recount    func(recount) numbers
	// export returns what the page's export should hold, given the page's recount, and what it does hold.
	export func(t *testing.T, r recount, counted numbers, shown shownPage) (want, got numbers)
}

func listPages() []page {
	return []page{
		{
			name:     "briefing",
			path:     "/briefing",
			response: reflect.TypeFor[reporting.BriefingView](),
			recount:  recount.briefing,
			export:   readLateCases,
		},
		{
			name:     "overview",
			path:     "/overview",
			response: reflect.TypeFor[reporting.OverviewView](),
			recount:  recount.overview,
			export:   readCaseExports,
		},
		{
			name:     "board",
			path:     "/board/deadlines",
			response: reflect.TypeFor[reporting.DueBoardView](),
			recount:  recount.board,
			export:   readBoardExport,
		},
		{
			name:     "report",
			path:     "/reports/performance?PERIOD",
			response: reflect.TypeFor[reporting.PerformanceView](),
			recount:  recount.report,
			export:   readReportExport,
		},
		{
			name:     "desk",
			path:     "/tasks/counts",
			response: reflect.TypeFor[record.Counts](),
			recount:  recount.desk,
		},
	}
}

// notRecounted returns the fields that no recount has, each with its reason. A field includes those below it.
func notRecounted() map[string]string {
	return map[string]string{
		"overview:late":                  "These are rows of the list of cases, and total.late counts them.",
		"report:kinds.stages.limit_days": "It is a rule, and not a count.",
		"report:warned_payments":         "These are single payments, and altered counts their cases.",
		"desk:messages":                  "Messages are not events, and the simulator's reminder checks count them.",
		"desk:duties":                    "Duties are not events, and World.CheckDesks checks them.",
	}
}

// alwaysZero returns the fields that are compared but that no story raises above zero, each with its reason.
func alwaysZero() map[string]string {
	const noEarlierDay = "No answer of the stories names an earlier day. A story of admissions counts one."
	return map[string]string{
		"report:figures.backfilled":                    noEarlierDay,
		"report:months.figures.backfilled":             noEarlierDay,
		"report:kinds.figures.backfilled":              noEarlierDay,
		"report:kinds.stages.figures.backfilled":       noEarlierDay,
		"report:kinds.stages.units.figures.backfilled": noEarlierDay,
		"report:units.figures.backfilled":              noEarlierDay,
		"overview:others":                              "Every procedure of the stories has a topic.",
		"report:kinds.stages.units.overdue_now":        "Only the report's own list of units has it.",
		"desk:optional":                                "No procedure of the stories has an optional task.",
	}
}

func isAmong(field string, listed map[string]string) bool {
	for name := range listed {
		if field == name || strings.HasPrefix(field, name+".") {
			return true
		}
	}
	return false
}

var rowKey = regexp.MustCompile(`\[[^]]*]`)

func fieldOf(path string) string { return rowKey.ReplaceAllString(path, "") }

// listNumericFields returns the numeric fields of all pages. It reads the types, since a response may omit a zero.
func listNumericFields() (fields []string) {
	for _, p := range listPages() {
		for _, field := range numericFieldsOf(p.response, "") {
			fields = append(fields, p.name+":"+field)
		}
	}
	return fields
}

func numericFieldsOf(t reflect.Type, path string) (fields []string) {
	switch kind := t.Kind(); {
	case kind >= reflect.Int && kind <= reflect.Float64:
		return []string{path}
	case kind == reflect.Slice, kind == reflect.Pointer, kind == reflect.Map:
		return numericFieldsOf(t.Elem(), path)
	case kind != reflect.Struct, t == reflect.TypeFor[calendar.Date]():
		return nil
	}

	for i := range t.NumField() {
		field := t.Field(i)
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		switch {
		case field.Anonymous && name == "":
			fields = append(fields, numericFieldsOf(field.Type, path)...)
		case field.IsExported() && name != "-":
			fields = append(fields, numericFieldsOf(field.Type, below(path, cmp.Or(name, field.Name)))...)
		}
	}
	return fields
}

func below(path, name string) string { return strings.TrimPrefix(path+"."+name, ".") }

// shownPage is a response: its numbers, and the name that it gives to each row.
type shownPage struct {
	numbers numbers
	names   map[string]string // by the row's path
}

func readPage(r reader, path string) shownPage {
	var body map[string]any
	r.Get(path).Must().Into(&body)
	shown := shownPage{numbers: numbers{}, names: map[string]string{}}
	shown.collect("", body)
	return shown
}

func (s shownPage) collect(path string, value any) {
	switch value := value.(type) {
	case float64:
		s.numbers[path] += int(value)
	case map[string]any:
		title := textOf(value, "name", "title", "month", "court")
		s.names[path] = strings.TrimSpace(textOf(value, "above") + " " + title)
		for name, member := range value {
			s.collect(below(path, name), member)
		}
	case []any:
		for _, item := range value {
			row, _ := item.(map[string]any)
			key := textOf(row, "unit", "stage", "kind", "segment", "month", "column", "court", "how", "focus")
			if path == "backlog" {
				key = textOf(row, "day")
			}
			s.collect(fmt.Sprintf("%s[%s]", path, key), item)
		}
	}
}

// textOf returns the first of the named members that is a text.
func textOf(row map[string]any, names ...string) string {
	for _, name := range names {
		if text, ok := row[name].(string); ok {
			return text
		}
	}
	return ""
}
