package store

import (
	"context"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/db"
)

// DoubtedAnswers returns the task and warnings of each answer in a case that was accepted despite a warning marked Doubt, in order.
func (r *Reader) DoubtedAnswers(ctx context.Context, number string) ([]record.DoubtedAnswer, error) {
	return db.Gather(r.db.Read(ctx), "the doubts of the case", db.ScanBody[record.DoubtedAnswer], `SELECT c.body FROM events AS e JOIN commands AS c ON c.id = e.command
		WHERE e.case_number = ? AND e.type = ? AND c.body LIKE ? ORDER BY e.seq`, number, string(procedure.TaskAnswered), `%"doubt":true%`)
}
