package procedure

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"gongzhi/calendar"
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
	Level     Weight       `json:"level" enum:"block,warn,ok" doc:"the finding's severity. block: the form cannot be sent; warn: it can, and those who decide will see the finding; ok: a check was passed"`
	Code      string       `json:"code" doc:"the finding's code, on which a client can rely whatever the message says"`
	Field     string       `json:"field,omitempty" doc:"path in the form, such as start"`
	Message   string       `json:"message" doc:"the finding in Chinese, for display"`
	Value     string       `json:"value,omitempty" doc:"the value of a computed field, as people read it"`
	Stops     bool         `json:"stops,omitempty" doc:"the matter itself is refused: nothing that one fills in mends it"`
	Neutral   bool         `json:"neutral,omitempty" doc:"whether a finding of level ok only says that a search has found nothing, which confirms nothing"`
	Doubt     bool         `json:"doubt,omitempty" doc:"whether the record keeps a finding of level warn, and shows it at the later steps that can act on it"`
	Irregular bool         `json:"irregular,omitempty" doc:"whether a doubt says that something which has happened broke a rule. The unit's head is told, and auditors can list the case"`
	Earliest  string       `json:"earliest,omitempty" doc:"the first civil day that its field may have"`
	Instead   *Alternative `json:"instead,omitempty" doc:"another procedure that suits the matter better"`
}

// IsIrregular reports whether the finding says that something which has happened broke a rule.
func (f Finding) IsIrregular() bool { return f.Irregular }

// RootField returns the field of the form in which the finding's path begins.
func (f Finding) RootField() string {
	field, _, _ := strings.Cut(f.Field, ".")
	return field
}

// SaysSame reports whether two findings have the same code, field and message.
func (f Finding) SaysSame(other Finding) bool {
	return f.Code == other.Code && f.Field == other.Field && f.Message == other.Message
}

// Alternative refers an applicant to another procedure.
type Alternative struct {
	Kind  Kind           `json:"kind" doc:"the code of the other procedure, with which its cases are filed"`
	Label string         `json:"label" doc:"the text of the link to the other procedure's form"`
	Form  map[string]any `json:"form" doc:"the values that were typed so far, in the fields of that form"`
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

// BlockDistantDay blocks the day of something that has led to a case, if its year can only be mistyped.
func (f *Findings) BlockDistantDay(field string, day, today calendar.Date) {
	const mostYears = 5
	if !day.IsZero() && day.Year < today.Year-mostYears {
		f.Block("form.date_far", field, "%d 年距今已超过 %d 年，请核对年份", day.Year, mostYears)
	}
}

// Doubt adds a warning, unless f has it already, about something that may be lawful and cannot be verified here. The
// event log stores it unencrypted and shows it to later holders, so its message must quote no private field.
func (f *Findings) Doubt(code, field, format string, args ...any) {
	f.addDoubt(Finding{Code: code, Field: field, Message: fmt.Sprintf(format, args...)})
}

// Irregular adds a doubt, unless f has it already, that says that something which has happened broke a rule. The true
// value is stored, the unit's head is told, and auditors can list the case.
func (f *Findings) Irregular(code, field, format string, args ...any) {
	f.addDoubt(Finding{Irregular: true, Code: code, Field: field, Message: fmt.Sprintf(format, args...)})
}

func (f *Findings) addDoubt(doubt Finding) {
	doubt.Level, doubt.Doubt = Warn, true
	if !slices.Contains(*f, doubt) {
		*f = append(*f, doubt)
	}
}

// DescribeDoubts returns the text that shows an event's doubts in the log; empty if there are none.
func DescribeDoubts(doubts []Finding) string {
	var ordinary, irregular string
	for _, d := range doubts {
		if d.Irregular {
			irregular += FullStop(d.Message)
		} else {
			ordinary += FullStop(d.Message)
		}
	}

	if ordinary != "" {
		ordinary = "系统提示：" + ordinary
	}
	if irregular != "" {
		irregular = "不合规情形：" + irregular
	}
	return ordinary + irregular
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
