package store

import (
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// countKey is a row of desk_counts: the answered tasks of an actor, or the unread copies of a holder.
type countKey struct {
	holderUnit, holderRole, holderUser string
	actorUser, actorFor                string
	kind                               procedure.Kind
}

func (k countKey) columnValues() []string {
	return []string{k.holderUnit, k.holderRole, k.holderUser, k.actorUser, k.actorFor, string(k.kind)}
}

// countDeltas are the changes of desk_counts in one transaction.
type countDeltas map[countKey]int

// addTask adds n to the count of the task's actor, if the task was answered.
func (d countDeltas) addTask(t taskDoc, kind procedure.Kind, n int) {
	if t.State == record.TaskDone && t.ActorUser+t.ActorFor != "" {
		d[countKey{actorUser: t.ActorUser, actorFor: t.ActorFor, kind: kind}] += n
	}
}

// addCopy adds n to the count of the copy's holder, if the copy is unread.
func (d countDeltas) addCopy(c record.Copy, kind procedure.Kind, n int) {
	if c.ID != "" && c.ReadAt == nil {
		d[countKey{holderUnit: c.To.Unit, holderRole: string(c.To.Role), holderUser: c.To.User, kind: kind}] += n
	}
}

// addFold adds the changes that a fold has made to the numbers of answered tasks and unread copies.
func (d countDeltas) addFold(f *fold) {
	for before, after := range f.tasks.changes {
		d.addTask(before, f.c.Kind, -1)
		d.addTask(after, f.c.Kind, 1)
	}
	for before, after := range f.copies.changes {
		d.addCopy(before, f.c.Kind, -1)
		d.addCopy(after, f.c.Kind, 1)
	}
}

const addCounts = `INSERT INTO desk_counts (holder_unit, holder_role, holder_user, actor_user, actor_for, kind, n) VALUES ?
	ON CONFLICT (holder_unit, holder_role, holder_user, actor_user, actor_for, kind) DO UPDATE SET n = desk_counts.n + excluded.n`

// write adds the deltas to desk_counts. It locks the rows in the order of their keys, so that two
// transactions cannot deadlock.
func (d countDeltas) write(script *db.Script) error {
	maps.DeleteFunc(d, func(_ countKey, n int) bool { return n == 0 })
	keys := slices.SortedFunc(maps.Keys(d), func(a, b countKey) int {
		return slices.Compare(a.columnValues(), b.columnValues())
	})
	err := db.Insert(script, addCounts, keys, func(k countKey) []any {
		return []any{k.holderUnit, k.holderRole, k.holderUser, k.actorUser, k.actorFor, string(k.kind), d[k]}
	})
	return db.Wrap(err, "update the desk's counts")
}

// recomputeDeskCounts fills desk_counts, which the caller must have emptied, from the answered tasks and unread copies.
func recomputeDeskCounts(tx *gorm.DB) error {
	result := tx.Exec(`INSERT INTO desk_counts
		SELECT '', '', '', actor_user, actor_for, kind, count(*) FROM tasks JOIN cases ON number = case_number
			WHERE tasks.state = 'done' AND (actor_user <> '' OR actor_for <> '') GROUP BY actor_user, actor_for, kind
		UNION ALL SELECT holder_unit, holder_role, holder_user, '', '', kind, count(*) FROM copies JOIN cases ON number = case_number
			WHERE unread GROUP BY holder_unit, holder_role, holder_user, kind`)
	return db.ErrorOf(result, "recompute the desk's counts")
}
