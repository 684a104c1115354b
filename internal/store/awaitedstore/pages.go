package awaitedstore

import (
	"context"
	"slices"

	"gongzhi/internal/platform/each"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// This file reads, for a page of cases at once, what says who is awaited in them. It leaves out damaged rows, which
// the sweep reports.

// CasesNumbered returns some cases by number.
func (r *Reader) CasesNumbered(ctx context.Context, numbers []string) (map[string]record.Case, error) {
	cases, err := store.ReadCases(r.db.Read(ctx), numbers)
	return cases, each.IgnoreBadItems(err)
}

// OpenTasksOf returns the open tasks of some cases, in the order of their opening within each case.
func (r *Reader) OpenTasksOf(ctx context.Context, numbers []string) (tasks []record.Task, _ error) {
	for some := range slices.Chunk(numbers, projection.NumbersPerQuery) {
		found, err := db.Gather(r.db.Read(ctx), "the open tasks of cases", scanTaskWithFilingUnit,
			selectFiledTasks+" WHERE case_number IN ? AND superseded = FALSE AND "+projection.StillOpen+
				" ORDER BY case_number, opened_seq", db.Padded(some))
		if err := each.IgnoreBadItems(err); err != nil {
			return nil, err
		}
		for _, t := range found {
			tasks = append(tasks, t.Task)
		}
	}
	return tasks, nil
}

// TaskDeadlines returns the deadlines of some tasks' clocks.
func (r *Reader) TaskDeadlines(ctx context.Context, tasks []record.Task) (deadlines []record.Deadline, _ error) {
	for some := range slices.Chunk(tasks, projection.NumbersPerQuery) {
		numbers := db.Map(some, func(t record.Task) string { return t.Case })
		clocks := db.Map(some, func(t record.Task) string { return t.Clock })

		found, err := db.Gather(r.db.Read(ctx), "the deadlines of tasks", projection.ScanOfCase[record.Deadline],
			"SELECT case_number, body FROM deadlines WHERE case_number IN ? AND id IN ?",
			db.Padded(numbers), db.Padded(slices.Compact(slices.Sorted(slices.Values(clocks)))))
		if err := each.IgnoreBadItems(err); err != nil {
			return nil, err
		}
		deadlines = append(deadlines, found...)
	}
	return deadlines, nil
}
