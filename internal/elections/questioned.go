package elections

import "strings"

// Questioned is a polling station whose counted votes are implausible, with the explanations of those who entered
// them.
type Questioned struct {
	Station      string   `json:"station" doc:"the name of the polling station whose votes are implausible"`
	Doubts       []string `json:"doubts" doc:"the reasons why the votes are implausible, in Chinese"`
	Explanations []string `json:"explanations,omitempty" doc:"the explanations of the people who entered the sheet; absent if there are none, or they could reveal withheld votes"`
}

// String returns the doubts and explanations as a sentence for a notice or a report.
func (q Questioned) String() string {
	text := q.Station + "的计票单有疑点，" + strings.Join(q.Doubts, "；") + "。"
	for _, e := range q.Explanations {
		text += "录入人说明“" + strings.TrimRight(e, "。") + "”。"
	}
	return text
}
