package store

import (
	"context"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/db"
	"gongzhi/store/jsonlike"
)

// DoubtedAnswers returns the task and warnings of each answer in a case that was accepted despite a warning marked
// Doubt, in order. The condition on the body is that of the index commands_doubted.
func (r *Reader) DoubtedAnswers(ctx context.Context, number string) ([]record.DoubtedAnswer, error) {
	return db.Gather(r.db.Read(ctx), "the doubts of the case", db.ScanBody[record.DoubtedAnswer],
		`SELECT c.body FROM commands AS c CROSS JOIN events AS e
		WHERE c.case_number = ? AND c.body LIKE `+jsonlike.CommandDoubted+`
		AND e.case_number = c.case_number AND e.seq BETWEEN c.joined_seq AND c.seq AND e.command = c.id AND e.type = ?
		ORDER BY e.seq`, number, string(procedure.TaskAnswered))
}
