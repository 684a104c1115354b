package electing

import "strings"

// Questioned is a station whose count sheet is implausible, with what those who entered it have said.
type Questioned struct {
	Station      string   `json:"station"`
	Doubts       []string `json:"doubts"`
	Explanations []string `json:"explanations,omitempty"`
}

// String returns the doubts and explanations as a sentence for a notice or a report.
func (q Questioned) String() string {
	text := q.Station + "的计票单有疑点，" + strings.Join(q.Doubts, "；") + "。"
	for _, e := range q.Explanations {
		text += "录入人说明“" + strings.TrimRight(e, "。") + "”。"
	}
	return text
}
