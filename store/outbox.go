package store

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"maps"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/db"
)

// outboxRow is one message that waits for its fan-out, or has had it. Body is the JSON of the message.
type outboxRow struct {
	Source     string `gorm:"primaryKey"`
	Unit       string `gorm:"primaryKey"`
	Role       string `gorm:"primaryKey"`
	UserID     string `gorm:"primaryKey"`
	CaseNumber string
	At         int64
	Fanned     int64
	Told       int64
	Body       string
}

func (outboxRow) TableName() string { return "outbox" }

// insertOutbox passes over what is there: nobody is told of the same twice.
const insertOutbox = `INSERT INTO outbox (source, unit, role, user_id, case_number, at, fanned, told, body) VALUES ?
	ON CONFLICT (source, unit, role, user_id) DO NOTHING`

func (r outboxRow) values() []any {
	return []any{r.Source, r.Unit, r.Role, r.UserID, r.CaseNumber, r.At, r.Fanned, r.Told, r.Body}
}

func newOutboxRow(m notify.Message) (outboxRow, error) {
	body, err := db.Encode(m)
	return outboxRow{
		Source: m.Source, Unit: m.To.Unit, Role: string(m.To.Role), UserID: m.To.User, CaseNumber: m.Case, At: db.Micros(m.At),
		Fanned: db.Never, Body: body,
	}, err
}

// outbox takes the messages of events while they are folded: a message says what is true after its event. A rebuild has none:
// what was sent stays sent.
type outbox struct {
	rows      []outboxRow
	procedure func(caseDoc) (*procedure.Procedure, error) // nil if it is unknown
	cases     func(numbers []string) ([]caseDoc, error)
	state     func(*fold, procedure.Event) (notify.CaseState, error)
}

func (r *Reader) newOutbox(tx *gorm.DB) outbox {
	return outbox{procedure: func(c caseDoc) (*procedure.Procedure, error) {
		return r.procedureOf(tx, c)
	}, cases: func(numbers []string) ([]caseDoc, error) {
		return readCaseDocs(tx, numbers)
	}, state: func(f *fold, e procedure.Event) (notify.CaseState, error) {
		return r.caseState(tx, f, e)
	}}
}

// public reports whether residents file a case's procedure.
func (o *outbox) public(c caseDoc) (bool, error) {
	p, err := o.procedure(c)
	return p != nil && p.Public, err
}

// markOptional marks the message about a new task by the task's stage.
func (o *outbox) markOptional(m *notify.Message, c caseDoc, task func(id string) (record.Task, error)) error {
	p, err := o.procedure(c)
	if err != nil || p == nil {
		return err
	}
	t, err := task(m.Task)
	stage, _ := p.Stage(t.Stage)
	m.MarkOptional(stage)
	return err
}

func readCaseDocs(tx *gorm.DB, numbers []string) ([]caseDoc, error) {
	var bodies []string
	if err := db.Fresh(tx).Table(casesTable).Where("number IN ?", numbers).Order("number").Pluck("body", &bodies).Error; err != nil {
		return nil, fmt.Errorf("read the cases of messages: %w", err)
	}
	return db.Convert(bodies, db.Decode[caseDoc])
}

// caseState returns what the messages to those who wait for a case are derived from, after an event has been folded.
func (r *Reader) caseState(tx *gorm.DB, f *fold, e procedure.Event) (notify.CaseState, error) {
	state := notify.CaseState{Case: f.c.Case}
	p, err := r.procedureOf(tx, f.c)
	if err != nil {
		return state, err
	}
	if p != nil {
		state.Procedure = *p
	}
	read := f.tasks.loaded
	if e.Type == procedure.CasePhased || e.Type == procedure.CaseClosed { // their news sum up the whole case
		read = f.tasks.all
	}
	tasks, err := read()
	if err != nil {
		return state, err
	}
	bySeq := func(a, b *item[taskDoc]) int { return cmp.Compare(a.seq, b.seq) }
	for _, it := range slices.SortedFunc(maps.Values(tasks), bySeq) {
		state.Tasks = append(state.Tasks, it.value.Task)
	}
	state.Earlier = func(kind procedure.EventType) ([]procedure.Event, error) {
		var rows []eventRow
		err := db.Fresh(tx).Where("case_number = ? AND seq < ? AND type = ?", e.Case, e.Seq, string(kind)).
			Order("seq").Find(&rows).Error
		if err != nil {
			return nil, fmt.Errorf("read the events of type %s: %w", kind, err)
		}
		return events(rows)
	}
	return state, nil
}

// addNews takes the messages of an event to those who wait for its case.
func (o *outbox) addNews(f *fold, e procedure.Event) error {
	if !notify.MayBeNews(e.Type) {
		return nil
	}
	state, err := o.state(f, e)
	if err != nil {
		return err
	}
	list, err := state.News(e)
	if err != nil {
		return fmt.Errorf("news of event %d: %w", e.Seq, err)
	}
	for _, m := range list {
		if err := o.put(m); err != nil {
			return err
		}
	}
	return nil
}

// add takes the messages of an event, if somebody is told of it.
func (o *outbox) add(f *fold, e procedure.Event) error {
	if o == nil {
		return nil
	}
	task := func(id string) (record.Task, error) {
		it, err := f.tasks.get(id)
		if err != nil {
			return record.Task{}, err
		}
		if it == nil {
			return record.Task{}, unknown(e, "待办", id)
		}
		return it.value.Task, nil
	}
	if notify.Told(e.Type) {
		m, err := notify.Of(e, f.c.Case, task)
		if err != nil {
			return fmt.Errorf("message of event %d: %w", e.Seq, err)
		}
		if m.Kind == notify.Opened {
			if err := o.markOptional(&m, f.c, task); err != nil {
				return err
			}
		}
		if m.Task != "" && f.c.IsEmergency() {
			if m.Emergency, err = o.public(f.c); err != nil {
				return err
			}
		}
		if err := o.put(m); err != nil {
			return err
		}
	}
	if err := o.addNews(f, e); err != nil {
		return err
	}
	m, told, err := notify.ResidentMessage(e, f.c.Case, task)
	if told {
		told, err = o.public(f.c)
	}
	if err != nil || !told {
		return err
	}
	if err := o.put(m); err != nil {
		return err
	}
	return o.putJoined(m, f.c.Joined)
}

// putJoined takes a resident's message for the cases that are joined to his, and for those that are joined to them.
func (o *outbox) putJoined(m notify.Message, numbers []string) error {
	for seen := []string{m.Case}; len(numbers) > 0; {
		joined, err := o.cases(numbers)
		if err != nil {
			return err
		}
		seen, numbers = append(seen, numbers...), nil
		for _, c := range joined {
			if m, told := m.ForJoined(c.Case); told {
				if err := o.put(m); err != nil {
					return err
				}
				numbers = append(numbers, c.Joined...)
			}
		}
		numbers = slices.DeleteFunc(numbers, func(number string) bool { return slices.Contains(seen, number) })
	}
	return nil
}

func (o *outbox) put(m notify.Message) error {
	row, err := newOutboxRow(m)
	o.rows = append(o.rows, row)
	return err
}

// write puts the messages into the outbox: one statement more, and only when there are any.
func (o *outbox) write(c *db.Script) error {
	if err := db.Insert(c, insertOutbox, o.rows, outboxRow.values); err != nil {
		return fmt.Errorf("write the outbox: %w", err)
	}
	return nil
}

// Tell queues messages that no event causes. It skips those whose source and holder are there already.
func (s *Store) Tell(ctx context.Context, list []notify.Message) error {
	if len(list) == 0 {
		return nil
	}
	return s.db.Script(ctx, func(c *db.Script) error { return Enqueue(c, list) })
}

// Enqueue writes messages to the outbox in the caller's transaction. It skips those whose source and holder are there already.
func Enqueue(c *db.Script, list []notify.Message) error {
	rows, err := db.Convert(list, newOutboxRow)
	if err != nil {
		return err
	}
	return (&outbox{rows: rows}).write(c)
}

// EnqueueOne is Enqueue for one message and a transaction that is no script.
func EnqueueOne(tx *gorm.DB, m notify.Message) error {
	row, err := newOutboxRow(m)
	if err == nil {
		err = db.Once(tx, "source", "unit", "role", "user_id").Create(&row).Error
	}
	if err != nil {
		return fmt.Errorf("queue the message: %w", err)
	}
	return nil
}

// OutboxBacklog counts the messages that are not handed out to persons yet. oldest is the case time of the first of them; nil when
// there is none.
func (r *Reader) OutboxBacklog(ctx context.Context) (n int, oldest *time.Time, err error) {
	var first sql.NullInt64
	err = r.db.Read(ctx).Raw("SELECT count(*), min(at) FROM outbox WHERE fanned = 9223372036854775807").Row().Scan(&n, &first)
	if err != nil {
		return 0, nil, fmt.Errorf("count what is not handed out: %w", err)
	}
	if first.Valid {
		at := db.Moment(first.Int64)
		oldest = &at
	}
	return n, oldest, nil
}

// markObsolete marks the unread messages about the tasks of those of some cases that are closed, so that counting need not look at
// them again. The mark changes no result: a row that another transaction holds is skipped.
func (s *Store) markObsolete(c *db.Script, numbers []string) error {
	rows := `SELECT deliveries.id FROM cases CROSS JOIN deliveries CROSS JOIN tasks WHERE number IN ? AND NOT cases.open
		AND deliveries.case_number = number AND channel = 'inapp' AND deliveries.state = 'sent' AND NOT obsolete AND tasks.id = task AND NOT tasks.open`
	if s.db.Postgres() {
		rows += " FOR UPDATE OF deliveries SKIP LOCKED"
	}
	if err := c.Add("UPDATE deliveries SET obsolete = TRUE WHERE id IN ("+rows+")", db.Padded(numbers)); err != nil {
		return fmt.Errorf("mark obsolete messages: %w", err)
	}
	return nil
}
