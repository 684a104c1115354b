package store

import (
	"context"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// This file stores the inputs that a case's workflow has received, so that the workflow can be rebuilt if Temporal's
// data is lost. A checkpoint is a saved state of the workflow, which makes the inputs before it unnecessary.

// inputsRow is the procedure.Inputs that came with one event.
type inputsRow struct {
	CaseNumber string `gorm:"primaryKey"`
	Seq        int64  `gorm:"primaryKey"`
	Body       string
}

func (inputsRow) TableName() string { return "case_inputs" }

func (r inputsRow) values() []any { return []any{r.CaseNumber, r.Seq, r.Body} }

// storeInputs moves the workflow inputs (Event.Inputs) from new events into case_inputs, and deletes the rows
// before a new checkpoint.
func storeInputs(script *db.Script, parts []newEvents) error {
	var rows, checkpoints []inputsRow
	for _, p := range parts {
		for i := range p.list {
			e := &p.list[i]
			if e.Inputs == nil {
				continue
			}
			body, err := db.Encode(e.Inputs)
			if err != nil {
				return err
			}
			row := inputsRow{CaseNumber: e.Case, Seq: e.Seq, Body: body}
			rows = append(rows, row)
			if e.Inputs.Checkpoint != nil {
				checkpoints = append(checkpoints, row)
			}
			e.Inputs = nil
		}
	}

	err := db.Insert(script, "INSERT INTO case_inputs (case_number, seq, body) VALUES ?", rows, inputsRow.values)
	if err != nil {
		return err
	}

	for _, row := range checkpoints {
		err := script.Add("DELETE FROM case_inputs WHERE case_number = ? AND seq < ?", row.CaseNumber, row.Seq)
		if err != nil {
			return err
		}
	}

	return nil
}

// inputsDays is how long the inputs of a closed case are kept. A recovery replays them to find the signals that
// the case has sent.
const inputsDays = 365

// EraseInputs deletes the workflow inputs of closed cases that have not changed for inputsDays.
func (s *Store) EraseInputs(ctx context.Context, now time.Time) error {
	result := s.db.Write(ctx).Exec(
		"DELETE FROM case_inputs WHERE case_number IN (SELECT number FROM cases WHERE NOT open AND changed_at < ?)",
		db.Micros(now.AddDate(0, 0, -inputsDays)),
	)
	return db.ErrorOf(result, "erase the inputs of closed cases")
}

// Inputs returns what a case's workflow has received since its last checkpoint, in order. Cases of earlier
// releases may have none.
func (r *Reader) Inputs(ctx context.Context, number string) ([]record.RecordedInputs, error) {
	q := r.db.Read(ctx).Where("case_number = ?", number).Order("seq")
	return db.List(q, "the inputs of "+number, func(row inputsRow) (record.RecordedInputs, error) {
		inputs, err := db.Decode[procedure.Inputs](row.Body)
		return record.RecordedInputs{Seq: row.Seq, Inputs: inputs}, err
	})
}
