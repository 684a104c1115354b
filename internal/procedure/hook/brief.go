package hook

import (
	"encoding/json"
	"fmt"
	"net/url"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// Brief is the summary shown to an official who has to decide a task: the result so far, the findings of checks, and
// the relevant fields. The console, the task page and the approval form (审批表) all render it.
type Brief struct {
	Headline string             `json:"headline,omitempty" doc:"the result in one line: 选举有效，5 个名额已选满"`
	Note     string             `json:"note,omitempty" doc:"one line below the headline"`
	Tables   []BriefTable       `json:"tables,omitempty" doc:"the tables with the figures on which the task is decided"`
	Findings procedure.Findings `json:"findings,omitempty" doc:"doubts (warn), and checks that were passed (ok)"`
	Fields   []string           `json:"fields,omitempty" doc:"the fields of the form that the step is about"`
	Links    []BriefLink        `json:"links,omitempty" doc:"the papers that belong to the result, and the pages on which the step's work is done"`
	Basis    string             `json:"basis,omitempty" doc:"a legal basis that replaces the stage's, if this case falls under another law"`
}

// BriefTable is a table of a Brief.
type BriefTable struct {
	Title   string        `json:"title,omitempty" doc:"the table's heading, in Chinese"`
	Folded  bool          `json:"folded,omitempty" doc:"whether only the title is shown at first, so that it sums up the rows"`
	Columns []BriefColumn `json:"columns" doc:"the columns, from left to right"`
	BarHead string        `json:"bar_head,omitempty" doc:"the heading above the bars of the rows: 需 ≥ 527 票"`
	Rows    []BriefRow    `json:"rows" doc:"the rows, from top to bottom"`
}

// BriefColumn is a column of a BriefTable.
type BriefColumn struct {
	Title   string `json:"title" doc:"the column's heading, in Chinese"`
	Numeric bool   `json:"numeric,omitempty" doc:"whether the column's cells are figures, although they are sent as text"`
	Main    bool   `json:"main,omitempty" doc:"whether the column names the row"`
}

// BriefRow is a row of a BriefTable, with one cell for each column.
type BriefRow struct {
	Cells []string  `json:"cells" doc:"the row's texts, one for each column"`
	Bar   *BriefBar `json:"bar,omitempty" doc:"a bar that draws the row's count against its threshold"`
}

// BriefBar draws a count and its threshold as parts of a total.
type BriefBar struct {
	Value int64 `json:"value" doc:"the count that was reached"`
	Need  int64 `json:"need" doc:"the threshold that the count must reach"`
	Total int64 `json:"total" doc:"the count that fills the whole bar"`
}

// BriefLink leads from a task to a page of the console.
type BriefLink struct {
	Label string `json:"label" doc:"the link's text, in Chinese"`
	Link  string `json:"link" doc:"page of the console"`
}

// Briefing is the input of Intake.Brief.
type Briefing struct {
	Number string
	// Stage is the stage of the task. It is empty for the approval form, which shows the result of the whole case.
	Stage string
	// Form is the form in force, without the fields that the reader may not read. Events are complete, so a brief must
	// not quote a private field from them.
	Form   json.RawMessage
	Events []procedure.Event
	// IsHidden reports whether an event is a complaint whose author and text the reader may not learn.
	IsHidden func(procedure.Event) bool
}

// AddRow appends a row without a bar.
func (t *BriefTable) AddRow(cells ...string) { t.Rows = append(t.Rows, BriefRow{Cells: cells}) }

// AddBarRow appends a row with a bar.
func (t *BriefTable) AddBarRow(bar BriefBar, cells ...string) {
	t.Rows = append(t.Rows, BriefRow{Cells: cells, Bar: &bar})
}

// AddTable appends a table, unless it has no rows.
func (b *Brief) AddTable(t BriefTable) {
	if len(t.Rows) > 0 {
		b.Tables = append(b.Tables, t)
	}
}

// AddLink appends a link whose path is formatted from format and args.
func (b *Brief) AddLink(label, format string, args ...any) {
	b.Links = append(b.Links, BriefLink{Label: label, Link: fmt.Sprintf(format, args...)})
}

// AddPaper appends a link to a case's documents of one kind.
func (b *Brief) AddPaper(label, kind, number string) {
	b.AddLink(label, "/print/documents?%s", url.Values{"kind": {kind}, "case": {number}}.Encode())
}

// DescribeApproval returns the sentence that tells a payer who has approved what, with his answer at a step.
func DescribeApproval(answer procedure.Moment, step, what string) string {
	day := procedure.WithoutWeekdays(calendar.DateOf(answer.At).Long())
	return answer.Actor.Title() + "于" + day + "在「" + step + "」批准：" + what
}

// NewTestTable returns a table for the thresholds of a vote. Its rows come from AddTest.
func NewTestTable() BriefTable {
	return BriefTable{Columns: []BriefColumn{{Title: "统计结果", Main: true}, {Title: "规定要求"}, {Title: "结论"}}}
}

// AddTest appends a row to a table from NewTestTable: a fraction in words, the least that meets the threshold, and
// whether it is met.
func (t *BriefTable) AddTest(bar BriefBar, fraction, least string) {
	verdict := "未达到"
	if bar.Value >= bar.Need {
		verdict = "达到"
	}
	t.AddBarRow(bar, fraction, least, verdict)
}

// MeetingBrief returns the result of a meeting of residents or their representatives. It is empty if none is recorded.
func MeetingBrief(m rules.Meeting, held calendar.Date) (b Brief) {
	switch {
	case m.Eligible == 0 || m.Present == 0:
		return b
	case m.Adopted():
		b.Headline = m.Body.Name() + "已通过"
	case m.Valid():
		b.Headline = m.Body.Name() + "未通过"
	default:
		b.Headline = "到会人数不足，" + m.Body.Name() + "不成立"
	}

	if !held.IsZero() {
		b.Note = held.Long() + "召开"
	}
	table := NewTestTable()

	add := func(what string, part, whole int64, ratio rules.Ratio) {
		bar := BriefBar{Value: part, Need: ratio.Least(whole), Total: whole}
		table.AddTest(bar, fmt.Sprintf("%s %s/%s 人", what, rules.Thousands(part), rules.Thousands(whole)),
			rules.Thousands(bar.Need)+" 人")
	}

	add("到会", m.Present, m.Eligible, m.Quorum())
	add("同意", m.Yes, m.Present, rules.MoreThanHalf)
	b.AddTable(table)
	return b
}
