package store

import (
	"context"
	"database/sql"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
)

// DoubtedAnswers returns, in order, the filing, the answers and the corrections of a case that have taken effect
// despite a warning marked Doubt, and the corrections that have ended one.
func (r *Reader) DoubtedAnswers(ctx context.Context, number string) ([]record.DoubtedAnswer, error) {
	return readDoubtedAnswers(r.db.Read(ctx), number)
}

// readDoubtedAnswers is DoubtedAnswers. The condition on the body is that of the index commands_doubted.
func readDoubtedAnswers(tx *gorm.DB, number string) ([]record.DoubtedAnswer, error) {
	found, err := db.Gather(tx, "the doubts of the case", scanDoubtedAnswer,
		`SELECT c.body, e.seq, e.type, e.at FROM commands AS c CROSS JOIN events AS e
		WHERE c.case_number = ? AND c.body LIKE `+jsonlike.CommandDoubted+`
		AND e.case_number = c.case_number AND e.seq BETWEEN c.joined_seq AND c.seq AND e.command = c.id
		AND e.type IN (?, ?, ?) ORDER BY e.seq`,
		number, string(procedure.CaseStarted), string(procedure.TaskAnswered), string(procedure.CaseCorrected))

	var answers []record.DoubtedAnswer
	seen := map[string]bool{}
	for _, answer := range found {
		if answer != nil && !seen[answer.Command] {
			seen[answer.Command] = true
			answers = append(answers, *answer)
		}
	}
	return answers, err
}

// scanDoubtedAnswer reads a command with one of its events. It returns nil if the command's values take effect with
// an event of another type.
func scanDoubtedAnswer(rows *sql.Rows) (*record.DoubtedAnswer, error) {
	var body, eventType string
	var seq, at int64
	if err := rows.Scan(&body, &seq, &eventType, &at); err != nil {
		return nil, err
	}

	command, err := db.Decode[record.Command](body)
	if err != nil || string(command.EntryType()) != eventType {
		return nil, err
	}

	answer := record.DoubtedAnswer{
		Command:  command.ID,
		Type:     command.EntryType(),
		Seq:      seq,
		At:       db.Moment(at),
		Amends:   command.Amended != nil,
		Warnings: slicex.Filter(command.Warnings, func(f procedure.Finding) bool { return f.Doubt }),
		Ended:    command.EndedDoubts,
	}
	if answer.Type == procedure.TaskAnswered {
		answer.Task = command.Task
	}
	return &answer, nil
}
