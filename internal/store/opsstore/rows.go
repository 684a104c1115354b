package opsstore

import (
	"context"
	"database/sql"
	"slices"

	"gongzhi/internal/ops"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
	"gongzhi/internal/store/projection"
)

// This file reads what the table of 运行监控 shows beside the incidents.

// keysPerQuery bounds the parameters of one statement.
const keysPerQuery = 512

// TasksByID returns some tasks, whoever may see them. It leaves out unknown and damaged ones.
func (s *Store) TasksByID(ctx context.Context, ids []string) (map[string]record.Task, error) {
	scan := func(rows *sql.Rows) (record.Task, error) {
		var number, body string
		if err := rows.Scan(&number, &body); err != nil {
			return record.Task{}, err
		}
		return projection.DecodeOfCase[record.Task](number, body)
	}

	all := make(map[string]record.Task, len(ids))
	for part := range slices.Chunk(ids, keysPerQuery) {
		tasks, err := db.Gather(s.Reader.db.Read(ctx), "tasks", scan,
			"SELECT case_number, body FROM tasks WHERE id IN ?", db.Padded(part))
		if err := each.IgnoreBadItems(err); err != nil {
			return nil, err
		}
		for _, t := range tasks {
			t.KindName = s.core.KindName(t.Kind)
			all[t.ID] = t
		}
	}
	return all, nil
}

// AppliedRemedies returns, by case number, the repairs that the logs of some cases record of operators, and those that
// batches have carried out on them.
func (r *Reader) AppliedRemedies(ctx context.Context, numbers []string) (map[string][]ops.Applied, error) {
	all := map[string][]ops.Applied{}
	scan := func(rows *sql.Rows) error {
		var number, task, body string
		var at int64
		if err := rows.Scan(&number, &task, &at, &body); err != nil {
			return err
		}

		// The body is that of a command or of a batch. A damaged one names no repair.
		done, _ := db.Decode[struct {
			Action procedure.Action `json:"action"`
			Task   string           `json:"task"`
			Remedy ops.Remedy       `json:"remedy"`
		}](body)
		if remedy, isRepair := ops.RemedyOf(done.Action); isRepair {
			done.Remedy, task = remedy, done.Task
		}
		if done.Remedy != "" {
			all[number] = append(all[number], ops.Applied{Remedy: done.Remedy, Task: task, At: db.Moment(at)})
		}
		return nil
	}

	for part := range slices.Chunk(numbers, keysPerQuery) {
		err := db.Each(r.db.Read(ctx), scan, `SELECT events.case_number, '', events.at, commands.body
			FROM events JOIN commands ON commands.id = events.command
			WHERE events.case_number IN ? AND events.actor LIKE `+jsonlike.ActorIsOperator+`
			UNION ALL SELECT item.case_number, item.task, item.at, batches.body
			FROM batch_items AS item JOIN batches ON batches.id = item.batch
			WHERE item.state = 'done' AND item.case_number IN ?`, []any{db.Padded(part), db.Padded(part)})
		if err != nil {
			return nil, db.Wrap(err, "read the remedies of cases")
		}
	}
	return all, nil
}
