package ballot

import (
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file is the entry point for importing a roll (清册), the list of the owners, households or residents who may
// vote, from a spreadsheet.

// Error codes that reject a whole file. A problem in one line is a spreadsheet.BadLine.
const (
	CodeRollCounting = "roll.counting" // unknown unit of counting
	CodeRollSpeaker  = "roll.speaker"  // one buyer with two voters
)

// Limits bounds the resources that reading one file may use.
type Limits = spreadsheet.Limits

// DefaultLimits returns the largest file size and numbers of rows and columns that the server accepts for a roll.
func DefaultLimits() Limits {
	return Limits{File: 10 << 20, Unpacked: 32 << 20, Rows: 200_000, Columns: 64}
}

// Report is the result of reading a roll file. Nothing is stored. While a question is open, the lines are provisional.
type Report struct {
	spreadsheet.Summary
	Lines []Line // the whole roll: those that are kept, then the good ones of the file in its order
	Kept  int    // lines of the current version, to which the file is added
	Rows  int    // the number of rows in the file, good or rejected
	Area  int64  // the total area of Lines, in 0.01 m²
}

// Occasion holds the parameters for reading a roll.
type Occasion struct {
	Counting  rules.Counting
	Answers   map[string]string // the user's answers to the questions of an earlier reading, by question id
	Key       identity.Key      // the key for the digests in Owner.Person: see Secret.People
	Day       calendar.Date     // the day of the import, at which ages are computed; zero: ages are not checked
	Community string            // the name of the community that holds the vote; empty if another kind of unit does
	Current   []Line            // the newest version of the roll
	// Add: the file is added to Current and does not replace it. A file of corrections always is.
	Add bool
}

// ReadRoll parses and validates a roll file; of its name only the extension is used. With o.Add or a file of
// corrections, the report includes o.Current. Bad rows are listed in the report; an error means that the file cannot be
// read as a roll at all.
func ReadRoll(ctx context.Context, name string, content []byte, o Occasion, limits Limits) (Report, error) {
	l, err := newLayout(o.Counting, limits)
	if err != nil {
		return Report{}, err
	}
	l.spec.Community = o.Community
	t, err := spreadsheet.Read(ctx, name, content, l.spec, o.Answers)
	if err != nil {
		return Report{}, err
	}
	ch := &checker{Table: t, layout: l, Occasion: o, codes: map[string]int{}}
	if o.Add || t.Corrected {
		ch.addCurrentLines()
	}
	if err := ch.readRows(ctx); err != nil {
		return Report{}, err
	}

	report := ch.buildReport()
	if len(report.Lines) > 0 {
		report.WarnOfRemoval("清册", "行", countRemovedLines(o.Current, report.Lines), len(o.Current))
	}
	return report, nil
}

// countRemovedLines returns how many of the current lines have neither their code nor their owners in the next ones.
func countRemovedLines(current, next []Line) int {
	if len(current) == 0 {
		return 0
	}

	codes := make(map[string]bool, len(next))
	names := make(map[string]bool, len(next))
	for _, l := range next {
		codes[l.Code] = true
		for _, o := range l.Owners {
			names[o.Name] = true
		}
	}

	return slicex.Count(current, func(l Line) bool {
		return !codes[l.Code] && !slices.ContainsFunc(l.Owners, func(o Owner) bool { return names[o.Name] })
	})
}

// CurrentLines returns the newest version of a roll, for Occasion.Current.
func CurrentLines(ctx context.Context, r Reader, number string) (lines []Line, _ error) {
	for l, err := range iterateRollLines(ctx, r, number, 0) {
		if err != nil {
			return nil, err
		}
		lines = append(lines, l)
	}
	return lines, nil
}

// Subtotals adds up the lines that count under o by building, whose name has the estate if the roll has several.
// Parking spaces that count are listed apart from the homes.
func Subtotals(lines []Line, o rules.RollOptions) *spreadsheet.Subtotals {
	units := map[rules.Counting]string{rules.ByOwner: "处", rules.ByHousehold: "户", rules.ByResident: "人"}
	totals := spreadsheet.NewSubtotals("楼栋", units[o.Counting])
	for _, l := range lines {
		switch {
		case l.Use != rules.Parking:
			totals.Add(l.Building, l.Area)
		case !o.ExcludeParking:
			totals.Add(l.Building+"（车位）", l.Area)
		}
	}
	return totals
}
