package store

import (
	"fmt"

	"gongzhi/internal/store/db"
)

// rowset collects the changed rows of the read tables (projections) of one or many cases, and writes them with few
// statements.
type rowset struct {
	cases     []caseRow
	holders   []holderRow
	tasks     []taskRow
	copies    []copyRow
	waits     []waitRow
	stages    []bodyRow
	deadlines []deadlineRow
	spells    []durationRow
	notices   []noticeRow
	lists     []listRow
	entries   []registerEntryRow

	alterations  []alterationRow
	holdersReset []string // cases whose stored holders are deleted first
}

// write writes the rows and empties the set. The rows of frequent tables are queued on script, and may be unsent when
// it returns; those of rare tables are written directly, after the rows that they refer to.
func (w *rowset) write(script *db.Script) error {
	for _, write := range []func() error{
		func() error { return clearHolders(script.TX, w.holdersReset) },
		func() error { return db.Insert(script, upsertCases, w.cases, caseRow.values) },
		func() error { return db.Insert(script, insertHolders, w.holders, holderRow.values) },
		func() error { return db.Insert(script, upsertTasks, w.tasks, taskRow.values) },
		func() error { return db.Insert(script, upsertStages, w.stages, bodyRow.values) },
		func() error { return db.Insert(script, upsertDeadlines, w.deadlines, deadlineRow.values) },
		func() error { return db.Insert(script, upsertSpells, w.spells, durationRow.values) },
		func() error { return w.flushBeforeDirectWrites(script) },
		func() error { return saveAreas(script.TX, w.holders) },
		func() error { return db.Upsert(script.TX, w.copies, "case_number", "id") },
		func() error { return db.Upsert(script.TX, w.waits, "case_number", "id") },
		func() error { return db.Upsert(script.TX, w.notices, "case_number", "id") },
		func() error { return db.Upsert(script.TX, w.lists, "district", "year", "n") },
		func() error { return saveEntries(script.TX, w.entries) },
		func() error { return saveAlterations(script.TX, w.alterations) },
	} {
		if err := write(); err != nil {
			return fmt.Errorf("write what the cases show: %w", err)
		}
	}
	*w = rowset{}
	return nil
}

// flushBeforeDirectWrites sends the script's queued statements if the set has rows that are written outside the script.
func (w *rowset) flushBeforeDirectWrites(script *db.Script) error {
	if len(w.holders)+len(w.copies)+len(w.waits)+len(w.notices)+len(w.lists)+len(w.entries) == 0 {
		return nil
	}
	return script.Run()
}
