package store

import (
	"context"
	"crypto/rand"
	"database/sql"
	"fmt"

	"gongzhi/internal/notify"
	"gongzhi/internal/platform/dberror"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/visibility"
)

// The feed lists the events of all cases in one global order. Pages that update live, API clients and webhook
// subscriptions read it to learn what has changed.

// ChangeRow is an entry of the feed of changes.
type ChangeRow struct {
	ID         int64 `gorm:"primaryKey;autoIncrement:false"`
	CaseNumber string
	Seq        int64
	Type       string
	At         int64
	Tag        string
}

func (ChangeRow) TableName() string { return "changes" }

func (r ChangeRow) change() (record.Change, error) {
	return record.Change{
		ID:   r.ID,
		Case: r.CaseNumber,
		Seq:  r.Seq,
		Type: procedure.EventType(r.Type),
		At:   db.Moment(r.At),
		Tag:  r.Tag,
	}, nil
}

// tagLength gives a tag 50 random bits. The changes of one transaction share a tag, which tells them apart from those
// of any other, even with the same case number and sequence number.
const tagLength = 10

// AppendToFeed stores a change for each event. On PostgreSQL the changes wait in new_changes until the feed is read, so
// that commits of different cases share no lock. SQLite has one writer anyway: numbering them at once spares its
// readers a commit.
func AppendToFeed(script *db.Script, list []procedure.Event) error {
	tag := rand.Text()[:tagLength]
	values := func(e procedure.Event) []any { return []any{e.Case, e.Seq, string(e.Type), db.Micros(e.At), tag} }
	err := db.Insert(script, "INSERT INTO new_changes (case_number, seq, type, at, tag) VALUES ?", list, values)
	if err != nil {
		return fmt.Errorf("write the changes: %w", err)
	}
	if script.Postgres() {
		return nil
	}
	return numberChanges(script)
}

// numberChanges moves the committed rows of new_changes to the end of the feed. The row of feed stays locked
// until the commit, so positions have no gaps and become visible in order. Rows that are committed meanwhile
// stay for the next call.
func numberChanges(script *db.Script) error {
	for _, statement := range []string{
		`UPDATE feed SET last = last WHERE id = 1`,
		`INSERT INTO changes (id, case_number, seq, type, at, tag)
			SELECT last + row_number() OVER (ORDER BY new_changes.id), case_number, seq, type, at, tag FROM feed, new_changes`,
		`DELETE FROM new_changes WHERE tag IN (SELECT tag FROM changes WHERE id > (SELECT last FROM feed))`,
		`UPDATE feed SET last = coalesce((SELECT max(id) FROM changes), last) WHERE id = 1`,
	} {
		if err := script.Add(statement); err != nil {
			return fmt.Errorf("number the changes: %w", err)
		}
	}
	return nil
}

// UpdateFeed makes the feed contain every change that was committed before the call.
func (s *Store) UpdateFeed(ctx context.Context) error {
	var waiting bool
	if err := s.db.Read(ctx).Raw("SELECT EXISTS (SELECT 1 FROM new_changes)").Row().Scan(&waiting); err != nil {
		return fmt.Errorf("look for new changes: %w", err)
	}
	if !waiting {
		return nil
	}
	return s.db.Script(ctx, numberChanges)
}

// updateFeedIfWritable is UpdateFeed for a reader. While the database cannot be written, the reader gets the changes
// that have a position, and the others follow later.
func (s *Store) updateFeedIfWritable(ctx context.Context) error {
	err := s.UpdateFeed(ctx)
	if dberror.IsUnwritable(err) {
		return nil
	}
	return err
}

// Changes numbers the pending changes, and returns up to limit changes of the feed after a position, oldest first.
func (s *Store) Changes(ctx context.Context, after int64, limit int) ([]record.Change, error) {
	if err := s.updateFeedIfWritable(ctx); err != nil {
		return nil, err
	}
	return db.List(s.db.Read(ctx).Where("id > ?", after).Order("id").Limit(limit), "the feed", ChangeRow.change)
}

// LastChange numbers the pending changes, and returns the position of the newest change, where a new reader begins; 0
// for an empty feed.
func (s *Store) LastChange(ctx context.Context) (int64, error) {
	if err := s.updateFeedIfWritable(ctx); err != nil {
		return 0, err
	}
	var last int64
	err := s.db.Read(ctx).Raw("SELECT last FROM feed WHERE id = 1").Row().Scan(&last)
	return last, db.Wrap(err, "read the feed")
}

// VisibleChanges returns up to limit changes of the given types that the scope sees, with ids in (after, upTo],
// oldest first. If number is not empty, it returns only that case's changes. Unlike Store.Changes, it does not
// number pending changes first.
func (r *Reader) VisibleChanges(
	ctx context.Context, scope record.Scope, types []procedure.EventType, number string, after, upTo int64, limit int,
) ([]record.Change, error) {
	visible := visibility.To(scope, "changes", "case_number")
	q := r.db.Read(ctx).Where("id > ? AND id <= ? AND type IN ?", after, upTo, types).
		Where(visible.SQL(), visible.Args()...)
	if number != "" {
		q = q.Where("case_number = ?", number)
	}
	return db.List(q.Order("id").Limit(limit), "the feed", ChangeRow.change)
}

// VisibleReminders is VisibleChanges for the reminders, each with its task.
func (r *Reader) VisibleReminders(
	ctx context.Context, scope record.Scope, after, upTo int64, limit int,
) ([]record.Reminder, error) {
	data := r.db.AsJSON("events.data")
	q := db.Where("SELECT tasks.case_number, tasks.body, "+data+" ->> 'rung'"+
		` FROM changes CROSS JOIN events CROSS JOIN tasks WHERE changes.id > ? AND changes.id <= ? AND changes.type = ?
		AND events.case_number = changes.case_number AND events.seq = changes.seq AND tasks.id = `+data+" ->> 'task'",
		after, upTo, string(procedure.TaskReminded)).
		And(visibility.To(scope, "changes", "case_number"))

	scan := func(rows *sql.Rows) (reminder record.Reminder, err error) {
		var number, body string
		if err := rows.Scan(&number, &body, &reminder.Rung); err != nil {
			return reminder, err
		}
		reminder.Task, err = r.decodeTask(number, body)
		return reminder, err
	}
	return db.Gather(r.db.Read(ctx), "the reminders", scan, q.SQL()+" ORDER BY changes.id LIMIT ?",
		append(q.Args(), limit)...)
}

// CountSentReminders returns, by case, how many reminders between two positions of the feed have gone to somebody.
// Reports to a superior are not counted.
func (r *Reader) CountSentReminders(ctx context.Context, after, upTo int64) (map[string]int, error) {
	numbers, err := db.Gather(r.db.Read(ctx), "the sent reminders", db.ScanText, `SELECT case_number FROM changes
		WHERE id > ? AND id <= ? AND type = ? AND EXISTS (SELECT 1 FROM deliveries
			WHERE deliveries.case_number = changes.case_number
			AND deliveries.source = changes.case_number || '.' || CAST(changes.seq AS TEXT)
			AND deliveries.kind <> ?)`,
		after, upTo, string(procedure.TaskReminded), string(notify.Escalated))

	counts := map[string]int{}
	for _, number := range numbers {
		counts[number]++
	}
	return counts, err
}
