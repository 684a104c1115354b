package procedure

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"
)

// Weight is the severity of a finding.
type Weight string

// The severities.
const (
	Block Weight = "block" // the application cannot be sent
	Warn  Weight = "warn"  // it can, and those who decide will see it
	Fine  Weight = "ok"
)

// Finding is one result of validating a form.
type Finding struct {
	Level    Weight       `json:"level" enum:"block,warn,ok"`
	Code     string       `json:"code"`
	Field    string       `json:"field,omitempty" doc:"path in the form, such as start"`
	Message  string       `json:"message"` // 中文
	Value    string       `json:"value,omitempty" doc:"of a computed field, as people read it"`
	Stops    bool         `json:"stops,omitempty" doc:"the matter itself is refused: nothing that one fills in mends it"`
	Neutral  bool         `json:"neutral,omitempty" doc:"with level ok: a search has found nothing, which confirms nothing"`
	Doubt    bool         `json:"doubt,omitempty" doc:"with level warn: the record keeps it, and shows it to whoever acts next"`
	Earliest string       `json:"earliest,omitempty" doc:"the first civil day that its field may have"`
	Instead  *Alternative `json:"instead,omitempty" doc:"another procedure that suits the matter better"`
}

// Alternative refers an applicant to another procedure.
type Alternative struct {
	Kind  Kind           `json:"kind"`
	Label string         `json:"label" doc:"of the link to its form"`
	Form  map[string]any `json:"form" doc:"what was typed so far, in the fields of that form"`
}

// Findings collects the findings of a check. A procedure's checker embeds it.
type Findings []Finding

// Add adds a finding with a formatted message.
func (f *Findings) Add(level Weight, code, field, format string, args ...any) {
	*f = append(*f, Finding{Level: level, Code: code, Field: field, Message: fmt.Sprintf(format, args...)})
}

// Block adds a finding that prevents the form from being submitted.
func (f *Findings) Block(code, field, format string, args ...any) {
	f.Add(Block, code, field, format, args...)
}

// Warn adds a finding that those who decide should see.
func (f *Findings) Warn(code, field, format string, args ...any) {
	f.Add(Warn, code, field, format, args...)
}

// Doubt adds a warning, unless f has it already, about something that may be lawful and cannot be verified here. The
// event log stores it unencrypted and shows it to the next holder, so its message must quote no private field.
func (f *Findings) Doubt(code, field, format string, args ...any) {
	doubt := Finding{Level: Warn, Doubt: true, Code: code, Field: field, Message: fmt.Sprintf(format, args...)}
	if !slices.Contains(*f, doubt) {
		*f = append(*f, doubt)
	}
}

// DescribeDoubts returns the text that shows an event's doubts in the log; empty if there are none.
func DescribeDoubts(doubts []Finding) string {
	if len(doubts) == 0 {
		return ""
	}
	text := "系统提示："
	for _, d := range doubts {
		text += FullStop(d.Message)
	}
	return text
}

// Fine adds a finding that only informs, such as what the form's figures lead to.
func (f *Findings) Fine(code, field, format string, args ...any) {
	f.Add(Fine, code, field, format, args...)
}

// RequireText adds a blocking finding if text is blank or has more than limit characters. name is the field's title.
func (f *Findings) RequireText(field, name, text string, limit int) {
	if strings.TrimSpace(text) == "" || utf8.RuneCountInString(text) > limit {
		f.Block("form.required", field, "请填写%s，最多 %d 字", name, limit)
	}
}
