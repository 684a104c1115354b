package purchases

import (
	"time"

	"gongzhi/calendar"
)

// LetterAbout is what a supplier asks about, or challenges.
type LetterAbout string

// What letters are about: a question (询问), or one of the things that can be challenged (质疑).
const (
	AboutQuestion  LetterAbout = "question"
	AboutDocuments LetterAbout = "documents"
	AboutSteps     LetterAbout = "steps"
	AboutOutcome   LetterAbout = "outcome"
	// a question or an objection about a call for projects: the call itself answers it
	AboutCall LetterAbout = "call"
)

// LetterAbouts lists all values of LetterAbout.
var LetterAbouts = []LetterAbout{AboutQuestion, AboutDocuments, AboutSteps, AboutOutcome, AboutCall}

// Title returns the Chinese name of the kind of letter.
func (a LetterAbout) Title() string {
	return map[LetterAbout]string{
		AboutQuestion:  "询问",
		AboutDocuments: "质疑采购文件",
		AboutSteps:     "质疑采购过程",
		AboutOutcome:   "质疑采购结果",
		AboutCall:      "询问、异议",
	}[a]
}

// Letter is what a supplier has written about a case, as its buyer registers it.
type Letter struct {
	Case     string
	By       string // the supplier
	Code     string // its 统一社会信用代码
	Received calendar.Date
	At       time.Time // the time of arrival, if it came online
	About    LetterAbout
	Points   string
}
