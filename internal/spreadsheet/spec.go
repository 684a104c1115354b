package spreadsheet

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
)

// Spec describes the table that an importer expects: its columns, its size limits, and hints for judging the rest of
// the file.
type Spec struct {
	Name    string // what the table is called in messages: 清册
	Code    string // the refusals are Code.format, .too_large, .unreadable, .encoding, .columns and .empty
	Columns []Column
	Subject int   // the column that names a row: the person, the item
	Place   []int // the columns of the address by which a note may name a row: the building first, the room last
	Limits  Limits
	// Partial means that the good rows can be stored without the rejected ones, so the file of corrections holds only
	// the rejected rows.
	Partial bool
	// Custom means that a district has defined the columns. Their alternative headings are then unknown, and any
	// sheet may have the table.
	Custom bool
	// Everyone is set for a table of all residents, such as a voters' list. If a row names a second person in another
	// column, such as a spouse, that person needs a row too, and the user is asked about it.
	Everyone bool
	// Standing lists the values of an unimported column which confirm that a row belongs in the table, such as 业主
	// (owner) in a list of owners. The other values of that column, such as 租户 (tenant), raise a question.
	Standing []string
	// Unfit matches the values of a column that is not imported which suggest that a row does not belong in this kind
	// of table, such as 租户 in a roll of owners. It is optional.
	Unfit *regexp.Regexp
	// Opinions are words by which a column of voters' opinions is recognised. Such a column never raises a question,
	// since nobody may be left off a roll for his opinion.
	Opinions []string
	// Community is the name of the community whose table this is. Rows of another one are asked about.
	// Empty: it may have any.
	Community string
	// IsPartTitle reports whether a title only says which part of the table follows, which the importer reads from
	// Row.Titles. It is optional.
	IsPartTitle func(title string) bool
	// ResultHead is the heading above Row.Result in the Grid. It is optional.
	ResultHead string
	// Outcomes are the choices, beside keeping the rows or leaving them out, when the user is asked what a remark in
	// the file means. Each sets a value in those rows.
	Outcomes []Outcome
	// Caution is added to a question whether rows are to be left out.
	Caution string
}

func (s Spec) isPartTitle(title string) bool { return s.IsPartTitle != nil && s.IsPartTitle(title) }

// Outcome is a meaning that a remark may have: its rows get a value in a column.
type Outcome struct {
	Label  string
	Column int
	Text   string
}

// Kind is what a column holds. It selects the checks and the questions.
type Kind int

// The kinds of columns.
const (
	Text     Kind = iota // a code or a part of an address; full-width characters are folded
	Label                // one line that is kept as it is written
	Prose                // free text, which may have several lines
	Word                 // one of Column.Words
	Name                 // the name of a person or a body
	Document             // identity numbers
	Phone                // a cell that cannot be read is dropped with a note, and its row is kept
	Day                  // parsed by the importer: Cell.Day, Cell.Span
	Amount               // parsed by the importer
	Money                // parsed with Cell.Fen; a unit in a title or heading is applied
	Ignored              // known, and never a reason to reject a row
)

// Column describes one column.
type Column struct {
	Head string   // heading, as the template has it
	Also []string // other usual headings
	// Like matches further headings, folded. It counts only where no heading of Head and Also is there, and no
	// second one matches.
	Like  *regexp.Regexp
	Units []string // units that may follow a heading: 平方米
	Kind  Kind
	Max   int // characters; 0: defaultMax

	Required bool     // without it the table cannot be read; it is asked for
	Instead  []string // headings of other columns, any of which can replace this one
	Fallback bool     // the column is read only to replace an absent one
	// Detect reports whether a value under another heading belongs to this column, such as a whole address under
	// 房号. It is consulted when this column could replace a missing one. head is the heading in the Spec, or empty
	// for an unknown one.
	Detect func(head, text string) bool
	// OverNames is a heading that means this column if most cells below it name the subjects of the table's rows: 上级.
	OverNames string
	// Ambiguous is a heading that means this column only where the table cannot be read otherwise: 户号 for a door.
	Ambiguous string
	// Rival matches the heading of other names that may count in place of these: 实际居住人. It is optional.
	Rival *regexp.Regexp

	Words  []string          // the values of a Word column; of another column, suggestions for the template
	Labels map[string]string // how a question offers a word, where the word alone is not clear
	// Means returns the word for another spelling, or "". It gets the whole text, in upper case and without spaces. In
	// a column of another kind, a text that has a meaning is replaced by it and not checked further.
	Means func(text string) string
	// Guess returns the value that a text without a meaning suggests, or "". The user sees it as an assumption. head is
	// the folded heading above the text, or "" if the text is a title or the name of a sheet.
	Guess func(head, text string) string
	// Titled returns the word that a title suggests, or "". It takes precedence over Guess.
	// It is optional.
	Titled func(title string) string
	// Later has headings and wordings that only suggest the column. It is optional.
	Later *Later

	Assume   string // where the column is absent, this holds for all rows, unless the file or the user says otherwise
	Waiver   string // the label of the answer that imports the table without this required column; empty: there is none
	PerSheet bool   // the name of a sheet or the title of a section may give the value: a sheet for each building
	Sparse   bool   // people often write the value only in the first row of a run
	Signed   bool   // the value may be a negative integer: a floor
	// Shared: the column describes what several rows have in common, such as the home of several owners. A row without
	// a value of its own in any such column continues the row above.
	Shared bool
	// Several: a cell may hold several entries. More are the headings of columns with further ones, which are
	// appended: 共有人.
	Several bool
	More    []string
	// Joint: a Name cell may name several people who stand for the row together, such as a couple. It stays as it is.
	Joint bool

	// Heads reports whether a heading is a value of this column. Names below such headings each make a row with that
	// value: 书记, 主任.
	Heads func(heading string) bool

	Extra   bool   // read from a file, but not part of the template
	Note    string // what to write, for the template
	Example string
}

const defaultMax = 200

// Limits bound the resources that one file may use.
type Limits struct {
	File     int64 // bytes of the file
	Unpacked int64 // bytes of an .xlsx, unpacked
	Rows     int   // rows with text
	Columns  int
}

// refuse returns the Invalid error that refuses the whole file. Its code is s.Code, a dot and code.
func (s Spec) refuse(code, format string, args ...any) error {
	return procedure.Errorf(procedure.Invalid, s.Code+"."+code, format, args...)
}

// Synonyms returns a Column.Means function. words maps each canonical word to its other spellings, separated by spaces.
func Synonyms(words map[string]string) func(string) string {
	means := map[string]string{}
	for word, others := range words {
		for other := range strings.FieldsSeq(others) {
			means[other] = word
		}
	}
	return func(text string) string { return means[text] }
}

// The words of a column that says yes or no.
const (
	Yes = "是"
	No  = "否"
)

// YesNo returns c as a column that takes 是 or 否. yes and no are further accepted spellings, separated by spaces.
func YesNo(c Column, yes, no string) Column {
	c.Kind, c.Words = Word, []string{Yes, No}
	c.Means = Synonyms(map[string]string{Yes: yesMarks + " " + yes, No: noMarks + " " + no})
	return c
}

const (
	yesMarks = "是 是的 Y YES TRUE 1 √ ✓ ✔ ☑ V"
	noMarks  = "否 不是 N NO FALSE 0 × ✗ ✘ X"
)

// Meaning returns the canonical value (from Words or Means) that a cell's text stands for, or "" if there is none.
func (c Column) Meaning(text string) string {
	if slices.Contains(c.Words, text) && c.Kind == Word {
		return text
	}
	if c.Kind != Word && c.Means == nil {
		return ""
	}
	text = strings.ToUpper(removeSpaces(foldWidth(Cell{Text: text}.Whole())))
	switch {
	case slices.Contains(c.Words, text) && c.Kind == Word:
		return text
	case c.Means != nil:
		return c.Means(text)
	}
	return ""
}

// suggestedBy returns the meaning of a text, or else its Guess.
func (c Column) suggestedBy(head, text string) string {
	if word := c.Meaning(text); word != "" || c.Guess == nil {
		return word
	}
	return c.Guess(head, text)
}

// guessFromTitle returns the meaning of a title, or else its Guess.
func (c Column) guessFromTitle(title string) string { return c.suggestedBy("", title) }

// readTitle returns the meaning of a title, or else what Titled says of it. Without Titled it returns "".
func (c Column) readTitle(title string) string {
	if c.Titled == nil {
		return ""
	}
	return cmp.Or(c.Meaning(title), c.Titled(title))
}
