// Package roll is what the rolls of votes and of elections share: the audit of who has read one, objections, and the answers that a unit
// has given about its tables.
package roll

import (
	"context"
	"time"
)

// ObjectionAnswer answers an objection.
type ObjectionAnswer struct {
	Answer string `json:"answer" minLength:"1" maxLength:"2000" text:"lines"`
	Upheld bool   `json:"upheld"`
}

// TableAnswers remembers what each unit has answered about the headings of its tables.
type TableAnswers interface {
	// TableAnswers are the answers of a unit to questions about the headings of tables, by the questions' IDs; KeepTableAnswers adds some.
	TableAnswers(ctx context.Context, unit string) (map[string]string, error)
	KeepTableAnswers(ctx context.Context, unit string, answers map[string]string, by string, at time.Time) error
}
