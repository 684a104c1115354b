package spreadsheet

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/slicex"
)

// Question asks the user to resolve an ambiguity in the file. Unless it has a Default, nothing is imported until it is
// answered.
type Question struct {
	ID      string   `json:"id" doc:"the id of the question, which is the same in the next reading; the answer is sent back under it"`
	Row     int      `json:"row,omitempty" doc:"the number of the row, as the spreadsheet numbers it; 0 if the question concerns the whole file"`
	Column  string   `json:"column,omitempty" doc:"the heading of the column"`
	Text    string   `json:"text"`
	Choices []Choice `json:"choices"`
	Answer  string   `json:"answer,omitempty" doc:"the value that was chosen; empty: the question is open"`

	Display string `json:"display,omitempty" enum:"none" doc:"none if the assumption tells a user nothing, so that a page leaves it out"`

	// About is the subject of the question, as text that stays the same when other rows change. The ID is derived from
	// it and from Column. Empty: Text is used.
	About string `json:"-"`
	// Default is the answer that holds until the user gives another. Such a question is never open, and is listed
	// as an assumption.
	Default string `json:"-"`

	remember bool     // the answer also holds for the next file with the same headings
	stored   []Choice // answers that are not offered, and that a unit's Memory may hold
}

// notDisplayed is the value of Question.Display for an assumption that a page leaves out.
const notDisplayed = "none"

// Choice is one answer that a question allows.
type Choice struct {
	Value string `json:"value"`
	Label string `json:"label"`
}

// Interview holds the answers that came with a file and the questions that reading it raised.
type Interview struct {
	Answers   map[string]string // by the ID of the question, or of what the user has changed in the Grid
	Questions []Question        // those without a Default, in the order in which they came up, the answered ones too
	Assumed   []Question        // those with a Default

	summarized map[string]func(*Row) bool // by the ID of a summary: whether it is about a row
	asked      map[string]bool
	remembered map[string]string
}

// digest returns a short ID for the given texts.
func digest(texts ...string) string {
	sum := sha256.Sum256([]byte(strings.Join(texts, "\n")))
	return hex.EncodeToString(sum[:12])
}

func (q Question) id() string { return digest(q.Column, cmp.Or(q.About, q.Text)) }

// verdict is the answer that holds for a question. The zero value means that there is no question.
type verdict struct {
	answer   string // "" while the question is open
	question string // its ID
	assumed  bool   // the question has a Default
	given    bool   // the answer is the user's
}

// Ask adds q to i.Questions or i.Assumed, once. It returns the answer in i.Answers if that is one of q's choices, and
// else the one that holds without it. answered is false if there is none.
func (i *Interview) Ask(q Question) (answer string, answered bool) {
	answer = i.decide(q).answer
	return answer, answer != ""
}

// decide is Ask, and also says where the answer comes from.
func (i *Interview) decide(q Question) verdict {
	q.ID = q.id()
	given := i.findAnswer(q)
	q.Answer = cmp.Or(given.Value, q.Default)
	i.list(q, given)

	return verdict{
		answer:   q.Answer,
		question: q.ID,
		assumed:  q.Default != "",
		given:    given.Value != "",
	}
}

// Stop is the choice that is added to a question with only one. It leaves the question open.
const Stop = "stop"

// list adds q to i.Questions or i.Assumed, unless it is there. given is the user's choice, if any.
func (i *Interview) list(q Question, given Choice) {
	if i.asked[q.ID] {
		return
	}

	if i.asked == nil {
		i.asked = map[string]bool{}
	}
	i.asked[q.ID] = true

	if given.Value != "" && !slices.Contains(q.Choices, given) {
		q.Choices = append(slices.Clone(q.Choices), given)
	}
	if q.Default != "" {
		i.Assumed = append(i.Assumed, q)
		return
	}

	if len(q.Choices) == 1 {
		q.Choices = []Choice{q.Choices[0], {Value: Stop, Label: "否，修改后再导入"}}
	}
	i.Questions = append(i.Questions, q)
}

// findAnswer returns the choice that i.Answers has for q, or the zero Choice, without asking. A unit's stored
// answers have their effect even if their questions are not shown.
func (i *Interview) findAnswer(q Question) Choice {
	if len(i.Answers) == 0 {
		return Choice{}
	}
	id := q.id()
	for _, c := range slices.Concat(q.Choices, q.stored) {
		if c.Value != i.Answers[id] {
			continue
		}
		if q.remember {
			i.remember(id, c.Value)
		}
		return c
	}
	return Choice{}
}

func (i *Interview) remember(id, answer string) {
	if i.remembered == nil {
		i.remembered = map[string]string{}
	}
	i.remembered[id] = answer
}

// NeedsAnswer reports whether q is open and prevents the import.
func (q Question) NeedsAnswer() bool { return q.Answer == "" }

// CountUnanswered returns how many questions need an answer before the import.
func CountUnanswered(questions []Question) int {
	return slicex.Count(questions, Question.NeedsAnswer)
}

// Memory stores what each unit has said about the columns of its spreadsheets: see Summary.Remembered.
type Memory interface {
	// TableAnswers returns a unit's stored answers by ID.
	TableAnswers(ctx context.Context, unit string) (map[string]string, error)
	// SaveTableAnswers adds answers to those stored.
	SaveTableAnswers(ctx context.Context, unit string, answers map[string]string, by string, at time.Time) error
}

// WithRemembered returns a unit's stored answers, overridden by those given with this upload.
func WithRemembered(ctx context.Context, m Memory, unit string, given map[string]string) (map[string]string, error) {
	answers, err := m.TableAnswers(ctx, unit)
	if err != nil {
		return nil, err
	}
	maps.Copy(answers, given)
	return answers, nil
}
