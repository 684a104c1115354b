package ballot

import (
	"gongzhi/calendar"
	"gongzhi/internal/identity"
	"gongzhi/internal/table"
	"gongzhi/procedure"
	"gongzhi/rules"
)

// Error codes that reject a whole file. A problem in one line is a BadLine.
const (
	CodeRollFormat     = "roll.format"     // neither .xlsx nor .csv
	CodeRollSize       = "roll.too_large"  // bytes, unpacked bytes, rows or columns
	CodeRollUnreadable = "roll.unreadable" // broken
	CodeRollEncoding   = "roll.encoding"   // neither UTF-8 nor GB18030
	CodeRollColumns    = "roll.columns"    // a required column is missing, or one is there twice
	CodeRollEmpty      = "roll.empty"      // no line
	CodeRollCounting   = "roll.counting"   // unknown unit of counting
	CodeRollSpeaker    = "roll.speaker"    // one buyer with two voters
)

// Limits bounds the resources that reading one file may use.
type Limits struct {
	File     int64 // bytes of the file
	Unpacked int64 // bytes of an .xlsx, unpacked
	Rows     int   // lines with text, without the headings
	Columns  int
	Bad      int // bad lines that are listed; the others are counted
}

// DefaultLimits returns the server's limits.
func DefaultLimits() Limits {
	return Limits{File: 10 << 20, Unpacked: 32 << 20, Rows: 200_000, Columns: 64, Bad: 10_000}
}

// Report is the result of reading a roll file. Nothing is stored.
type Report struct {
	Lines   []Line       `json:"-"`        // the good ones, in the order of the file
	Bad     []BadLine    `json:"bad"`      // in the order of the file
	BadRows int          `json:"bad_rows"` // rows with something bad, also those beyond Limits.Bad
	Rows    int          `json:"rows"`     // rows with text
	Area    int64        `json:"area"`     // of the good lines, 0.01 m²
	Unused  []string     `json:"unused"`   // headings that no column has: nothing of them is imported
	Notes   []table.Note `json:"notes"`    // what was left out of the file, and what was hidden
	// Questions are ambiguities that the user must resolve, with the answers so far. While one is open, the lines are
	// provisional.
	Questions []table.Question `json:"questions"`
}

// BadLine is one validation error in one row of the file.
type BadLine struct {
	Sheet  string `json:"sheet,omitempty"` // where several were read
	Row    int    `json:"row"`             // as the spreadsheet numbers it; of a .csv the line of the file
	Column string `json:"column"`          // heading
	Value  string `json:"value"`           // shortened
	Why    string `json:"why"`             // in Chinese
}

// Occasion holds the parameters for reading a roll.
type Occasion struct {
	Counting rules.Counting
	Answers  map[string]string // to the questions of an earlier reading, by their IDs
	Key      identity.Key      // under which the people of the roll are remembered: Secret.People
	Day      calendar.Date     // of the import, to which ages are computed; zero: nobody's age is looked at
	Before   map[string]string // what the version before knows of its people: Remember
}

// ReadRoll reads a roll from an .xlsx or .csv file. name is the file's name, of which only the extension is used. It
// returns an error only where the file cannot be read as a roll at all.
func ReadRoll(name string, content []byte, o Occasion, limits Limits) (Report, error) {
	c := o.Counting
	if len(columns(c)) == 0 {
		return Report{}, procedure.Errorf(procedure.Invalid, CodeRollCounting, "计票单位“%.20s”无效", string(c))
	}
	t, err := table.Read(name, content, tableOf(c, limits), o.Answers)
	if err != nil {
		return Report{}, err
	}
	k := &checker{counting: c, limits: limits, known: readColumns(c), has: t.Has, interview: t.Interview, key: o.Key, day: o.Day, before: o.Before}
	if table.Open(t.Questions) == 0 {
		k.read(t.Rows)
	}
	report := k.report()
	report.Unused, report.Notes = t.Unused, append(t.Notes, k.notes...)
	return report, nil
}
