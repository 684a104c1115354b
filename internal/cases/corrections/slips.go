package corrections

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/jsontree"
)

// This file finds the slips of a correction: the wrong values, each with the entry that brought it.

// slip is a wrong value or opinion, with the entry that brought it.
type slip struct {
	field      string // empty for an opinion
	entry      cases.Entry
	opinion    string // the right one
	wrongFiles []string
	day        *procedure.CorrectedDay
	lastChance cases.Entry // for an empty field, the last entry of the same post that has left it out
}

// atLastChance returns the slip attributed to s.lastChance, the last entry that could have filled in its empty field.
// Without such a later entry it returns s unchanged.
func (s slip) atLastChance() slip {
	if s.hasLaterChance() {
		s.entry = s.lastChance
	}
	return s
}

func (s slip) hasLaterChance() bool { return s.lastChance.Seq > s.entry.Seq }

func (s slip) isOpinion() bool { return s.field == "" }

func (p casePast) slipTitle(s slip) string {
	if s.isOpinion() {
		return opinionTitle(s.entry)
	}
	return p.fieldTitle(s.field)
}

// findSlips returns a slip for each value in which wanted differs from the current form, and for each opinion that
// differs. Each slip names the entry that brought the mistake. findSlips refuses a value that nobody has entered, and
// names the remedy if the field is past its point of no return (procedure.Final). An empty field was omitted by every
// entry that could have filled it in. Its slip names the first of these that isOwn accepts, or else the first.
func (p casePast) findSlips(
	wanted json.RawMessage,
	opinions []RightOpinion,
	isOwn func(cases.Entry) bool,
) ([]slip, error) {
	slips, err := p.findOpinionSlips(opinions)
	if err != nil {
		return nil, err
	}

	for _, edit := range jsontree.NewPatch(p.Form, wanted).Edits() {
		first := len(p.Entries) - 1
		swapped := findSwappedRows(edit, p.Form, wanted)
		for first > 0 && edit.AppliesTo(p.Entries[first-1].Fields) &&
			hasRows(p.Entries[first-1].Fields, edit.Field(), swapped) {
			first--
		}

		able := slices.DeleteFunc(slices.Clone(p.Entries[first:]), func(e cases.Entry) bool {
			return !p.IsEnteredAt(e, edit.Field())
		})
		if len(able) == 0 {
			progress := p.Progress
			progress.Corrected = wanted
			return nil, cmp.Or(p.Intake.Corrections.FindFinal([]string{edit.Field()}, nil, progress),
				p.errNotEntered(edit.Field()))
		}

		found := slip{field: edit.Field(), entry: able[0]}
		if !slices.Contains(jsontree.NewPatch(nil, p.Form).Members(), edit.Field()) {
			found.entry = able[max(slices.IndexFunc(able, isOwn), 0)]
			for _, e := range able {
				if e.Task.Post().IsSame(found.entry.Task.Post()) && isOwn(e) {
					found.lastChance = e
				}
			}
		}

		slips = append(slips, found)
	}

	return slips, nil
}

// findSwappedRows detects an edit that gives one row of a list the name of another row. It returns both rows as they
// are in form, the edited one first, and otherwise nil. An earlier version of the list has the same slip only if it
// contains both rows unchanged, since the name alone does not show the mistake.
func findSwappedRows(edit jsontree.Edit, form, wanted json.RawMessage) []json.RawMessage {
	if len(edit.Path) < 2 {
		return nil
	}

	at, err := strconv.Atoi(edit.Path[1])
	rows, right := readRows(form, edit.Field()), readRows(wanted, edit.Field())
	// The path may be that of an object whose key happens to be a number.
	if err != nil || at < 0 || at >= min(len(rows), len(right)) {
		return nil
	}

	name := nameOfRow(right[at])
	hasName := func(row json.RawMessage) bool { return jsontree.IsSameJSON(nameOfRow(row), name) }
	other := slices.IndexFunc(rows, hasName)
	if other < 0 || hasName(rows[at]) {
		return nil
	}

	return []json.RawMessage{rows[at], rows[other]}
}

// nameOfRow returns the column "name" of a row, or the row itself if it is a single value.
func nameOfRow(row json.RawMessage) json.RawMessage {
	var columns struct{ Name json.RawMessage }
	if json.Unmarshal(row, &columns) != nil {
		return row
	}
	return columns.Name
}

func readRows(form json.RawMessage, field string) (rows []json.RawMessage) {
	var fields map[string]json.RawMessage
	_ = json.Unmarshal(form, &fields)        // it is a stored form
	_ = json.Unmarshal(fields[field], &rows) // an absent list has no rows
	return rows
}

// hasRows reports whether a list of a form has each of the rows, in any place.
func hasRows(form json.RawMessage, field string, rows []json.RawMessage) bool {
	return !slices.ContainsFunc(rows, func(row json.RawMessage) bool {
		return !slices.ContainsFunc(readRows(form, field), func(o json.RawMessage) bool {
			return jsontree.IsSameJSON(o, row)
		})
	})
}

// errNotEntered returns the refusal to correct a field that the system derives, or that a later stage fills in.
func (p casePast) errNotEntered(field string) *procedure.Error {
	return procedure.Conflictf("correction.not_entered",
		"「%s」由系统记录或在后续环节填写，无法直接更正。请更正该字段所依据的原始内容。",
		p.fieldTitle(field))
}

func (p casePast) fieldTitle(field string) string {
	titles, _ := p.Proc.Fields()
	return cmp.Or(titles[field], field)
}
