package projection

import (
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// CountKey is a row of desk_counts: the answered tasks of an actor, or the unread copies of a holder.
type CountKey struct {
	HolderUnit, HolderRole, HolderUser string
	ActorUser, ActorFor                string
	Kind                               procedure.Kind
}

func (k CountKey) columnValues() []string {
	return []string{k.HolderUnit, k.HolderRole, k.HolderUser, k.ActorUser, k.ActorFor, string(k.Kind)}
}

// CountDeltas are the changes of desk_counts in one transaction.
type CountDeltas map[CountKey]int

// addTask adds n to the count of the task's actor, if the task was answered.
func (d CountDeltas) addTask(t TaskDoc, kind procedure.Kind, n int) {
	if t.State == record.TaskDone && t.ActorUser+t.ActorFor != "" {
		d[CountKey{ActorUser: t.ActorUser, ActorFor: t.ActorFor, Kind: kind}] += n
	}
}

// addCopy adds n to the count of the copy's holder, if the copy is unread.
func (d CountDeltas) addCopy(c record.Copy, kind procedure.Kind, n int) {
	if c.ID != "" && c.ReadAt == nil {
		d[CountKey{HolderUnit: c.To.Unit, HolderRole: string(c.To.Role), HolderUser: c.To.User, Kind: kind}] += n
	}
}

// AddFold adds the changes that a fold has made to the numbers of answered tasks and unread copies.
func (d CountDeltas) AddFold(f *Fold) {
	for before, after := range f.Tasks.changes {
		d.addTask(before, f.Doc.Kind, -1)
		d.addTask(after, f.Doc.Kind, 1)
	}
	for before, after := range f.copies.changes {
		d.addCopy(before, f.Doc.Kind, -1)
		d.addCopy(after, f.Doc.Kind, 1)
	}
}

const addCounts = `INSERT INTO desk_counts (holder_unit, holder_role, holder_user, actor_user, actor_for, kind, n) VALUES ?
	ON CONFLICT (holder_unit, holder_role, holder_user, actor_user, actor_for, kind) DO UPDATE SET n = desk_counts.n + excluded.n`

// Write adds the deltas to desk_counts. It locks the rows in the order of their keys, so that two
// transactions cannot deadlock.
func (d CountDeltas) Write(script *db.Script) error {
	maps.DeleteFunc(d, func(_ CountKey, n int) bool { return n == 0 })
	keys := slices.SortedFunc(maps.Keys(d), func(a, b CountKey) int {
		return slices.Compare(a.columnValues(), b.columnValues())
	})
	err := db.Insert(script, addCounts, keys, func(k CountKey) []any {
		return []any{k.HolderUnit, k.HolderRole, k.HolderUser, k.ActorUser, k.ActorFor, string(k.Kind), d[k]}
	})
	return db.Wrap(err, "update the desk's counts")
}

// RecomputeDeskCounts fills desk_counts, which the caller must have emptied, from the answered tasks and unread copies.
func RecomputeDeskCounts(tx *gorm.DB) error {
	result := tx.Exec(`INSERT INTO desk_counts
		SELECT '', '', '', actor_user, actor_for, kind, count(*) FROM tasks JOIN cases ON number = case_number
			WHERE tasks.state = 'done' AND (actor_user <> '' OR actor_for <> '') GROUP BY actor_user, actor_for, kind
		UNION ALL SELECT holder_unit, holder_role, holder_user, '', '', kind, count(*) FROM copies JOIN cases ON number = case_number
			WHERE unread GROUP BY holder_unit, holder_role, holder_user, kind`)
	return db.ErrorOf(result, "recompute the desk's counts")
}
