package table

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"slices"
)

// Question asks the user to resolve an ambiguity in the file. Whatever depends on it is not read until it is answered.
type Question struct {
	ID      string   `json:"id" doc:"the same for the same question in the next reading; the answer is sent back under it"`
	Row     int      `json:"row,omitempty" doc:"as the spreadsheet numbers it; 0: it concerns the whole file"`
	Column  string   `json:"column,omitempty" doc:"heading"`
	Text    string   `json:"text"`
	Choices []Choice `json:"choices"`
	Answer  string   `json:"answer,omitempty" doc:"the value that was chosen; empty: the question is open"`

	// About is the subject of the question, as text that stays the same when other rows change. The ID is derived from
	// it and from Column. Empty: Text is used.
	About string `json:"-"`
	// Keep marks a question about the headings, whose answer also holds for the next file with the same headings.
	Keep bool `json:"-"`
}

// Choice is one answer that a question allows.
type Choice struct {
	Value string `json:"value"`
	Label string `json:"label"`
}

// Interview holds the answers that came with a file and the questions that reading it raised.
type Interview struct {
	Answers   map[string]string // by the ID of the question
	Questions []Question        // in the order in which they came up, those that are answered too

	asked map[string]bool
}

// Ask adds q to i.Questions, once, and returns the answer that i.Answers holds for it. It returns "", false if that is none of q's choices.
func (i *Interview) Ask(q Question) (answer string, answered bool) {
	sum := sha256.Sum256([]byte(q.Column + "\n" + cmp.Or(q.About, q.Text)))
	q.ID = hex.EncodeToString(sum[:12])
	answer = i.Answers[q.ID]
	answered = slices.ContainsFunc(q.Choices, func(c Choice) bool { return c.Value == answer && answer != "" })
	if !answered {
		answer = ""
	}
	q.Answer = answer
	if !i.asked[q.ID] {
		if i.asked == nil {
			i.asked = map[string]bool{}
		}
		i.asked[q.ID] = true
		i.Questions = append(i.Questions, q)
	}
	return answer, answered
}

// ReusableAnswers returns the answers that also hold for the next file with the same headings, by question ID.
func ReusableAnswers(questions []Question) map[string]string {
	kept := map[string]string{}
	for _, q := range questions {
		if q.Keep && q.Answer != "" {
			kept[q.ID] = q.Answer
		}
	}
	return kept
}

// CountUnanswered returns how many questions are unanswered.
func CountUnanswered(questions []Question) int {
	n := 0
	for _, q := range questions {
		if q.Answer == "" {
			n++
		}
	}
	return n
}
