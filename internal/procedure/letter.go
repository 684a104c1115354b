package procedure

import (
	"regexp"
	"strings"

	"gongzhi/calendar"
)

// IssuedLetter is the payload of LetterIssued. It is an official letter, such as a written decision (决定书), that a
// procedure defined as data has issued. It lacks the values that never reach the workflow. A reader takes those from
// the event log as it stood at the event.
type IssuedLetter struct {
	Line string `json:"line"`
	// the unit and the period; a later letter of the same line and subject replaces this one
	Subject string `json:"subject,omitempty"`
	Title   string `json:"title"`
	// To, Text and Signed have their {variables}.
	To        string `json:"to,omitempty"`
	Text      string `json:"text"`
	Signed    string `json:"signed"`
	Applicant bool   `json:"applicant,omitempty"` // the resident who filed the case can open it with the tracking code
	// Values has the words for each variable. For a private field, rows, a part of an answer, LetterFiled and
	// LetterCaseTitle, these are its name in brackets.
	Values  map[string]string `json:"values,omitempty"`
	Private []string          `json:"private,omitempty"`
	Tables  []string          `json:"tables,omitempty"` // the fields of rows that are not private
	// Encloses are the fields whose files go with the letter, as they were at the event.
	Encloses []string `json:"encloses,omitempty"`
	// First is the event of the letter that a correction issues again. The answers that it quotes are those
	// before that event.
	First int64 `json:"first,omitempty"`
	// Withdraws is set if it only says that the letter which it replaces is withdrawn.
	Withdraws bool `json:"withdraws,omitempty"`
}

// The parts of a stage's last answer that a letter can quote, as {stage.opinion}.
const (
	PartOpinion = "opinion"
	PartUnit    = "unit"
)

// LetterFiled is the variable for the day of the filing.
const LetterFiled = "case.filed"

// LetterCaseTitle is the variable for the title that the case had when the letter was issued.
const LetterCaseTitle = "case.title"

// Fill substitutes the variables in one of the letter's texts. Values are not scanned for further variables.
func (l IssuedLetter) Fill(text string) string {
	var pairs []string
	for name, value := range l.Values { // no pattern begins another, so the order does not matter
		pairs = append(pairs, "{"+name+"}", value)
	}
	return strings.NewReplacer(pairs...).Replace(text)
}

var weekdayOfDate = regexp.MustCompile(`(\d+年\d+月\d+日)（周.）`)

// WithoutWeekdays removes the weekday after each date in text, as official documents do: 2026年9月7日（周一）
// becomes 2026年9月7日.
func WithoutWeekdays(text string) string { return weekdayOfDate.ReplaceAllString(text, "$1") }

// Salutation returns the line that addresses the letter, or "".
func (l IssuedLetter) Salutation() string {
	to := strings.TrimRight(l.Fill(l.To), "：: ")
	if to == "" {
		return ""
	}
	return to + "："
}

// FormatLongDay converts an ISO date to its long Chinese form. It returns any other text unchanged.
func FormatLongDay(day string) string {
	d, err := calendar.ParseDate(day)
	if err != nil {
		return day
	}
	return d.Long()
}
