package projection

import (
	"fmt"

	"gongzhi/internal/store/db"
)

// Rows collects the changed rows of the read tables (projections) of one or many cases, and writes them with few
// statements.
type Rows struct {
	Cases     []CaseRow
	holders   []HolderRow
	Tasks     []TaskRow
	copies    []CopyRow
	waits     []WaitRow
	stages    []BodyRow
	Deadlines []deadlineRow
	Spells    []durationRow
	notices   []NoticeRow
	lists     []ListRow
	Entries   []RegisterEntryRow

	Alterations  []AlterationRow
	holdersReset []string // cases whose stored holders are deleted first
}

// Write writes the rows and empties the set. The rows of frequent tables are queued on script, and may be unsent when
// it returns; those of rare tables are written directly, after the rows that they refer to.
func (w *Rows) Write(script *db.Script) error {
	for _, write := range []func() error{
		func() error { return clearHolders(script.TX, w.holdersReset) },
		func() error { return db.Insert(script, upsertCases, w.Cases, CaseRow.values) },
		func() error { return db.Insert(script, insertHolders, w.holders, HolderRow.values) },
		func() error { return db.Insert(script, upsertTasks, w.Tasks, TaskRow.values) },
		func() error { return db.Insert(script, upsertStages, w.stages, BodyRow.values) },
		func() error { return db.Insert(script, upsertDeadlines, w.Deadlines, deadlineRow.values) },
		func() error { return db.Insert(script, upsertSpells, w.Spells, durationRow.values) },
		func() error { return w.flushBeforeDirectWrites(script) },
		func() error { return saveAreas(script.TX, w.holders) },
		func() error { return db.Upsert(script.TX, w.copies, "case_number", "id") },
		func() error { return db.Upsert(script.TX, w.waits, "case_number", "id") },
		func() error { return db.Upsert(script.TX, w.notices, "case_number", "id") },
		func() error { return db.Upsert(script.TX, w.lists, "district", "year", "n") },
		func() error { return SaveEntries(script.TX, w.Entries) },
		func() error { return saveAlterations(script.TX, w.Alterations) },
	} {
		if err := write(); err != nil {
			return fmt.Errorf("write what the cases show: %w", err)
		}
	}
	*w = Rows{}
	return nil
}

// flushBeforeDirectWrites sends the script's queued statements if the set has rows that are written outside the script.
func (w *Rows) flushBeforeDirectWrites(script *db.Script) error {
	if len(w.holders)+len(w.copies)+len(w.waits)+len(w.notices)+len(w.lists)+len(w.Entries) == 0 {
		return nil
	}
	return script.Run()
}
