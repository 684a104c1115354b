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

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/unittable"
)

// This file is the transactional outbox for notifications: a message is stored in the same transaction as the event
// that causes it. Package notifystore later turns it into a delivery for each recipient and channel ("fan-out").

// outboxRow is one queued message. The row stays after the fan-out. Body is the JSON of the message.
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

// insertOutbox skips existing rows, so that nobody is notified of the same thing twice.
const insertOutbox = `INSERT INTO outbox (source, unit, role, user_id, case_number, at, fanned, told, body) VALUES ?
	ON CONFLICT (source, unit, role, user_id) DO NOTHING`

func (r outboxRow) values() []any {
	return []any{r.Source, r.Unit, r.Role, r.UserID, r.CaseNumber, r.At, r.Fanned, r.Told, r.Body}
}

func newOutboxRow(m notify.Message) (outboxRow, error) {
	body, err := db.Encode(m)
	return outboxRow{
		Source:     m.Source,
		Unit:       m.To.Unit,
		Role:       string(m.To.Role),
		UserID:     m.To.User,
		CaseNumber: m.Case,
		At:         db.Micros(m.At),
		Fanned:     db.Never,
		Body:       body,
	}, err
}

// outbox collects the messages of events while they are folded, so that each describes the state after its event. A
// rebuild has no outbox and sends nothing again.
type outbox struct {
	messages []notify.Message
	folded   []procedure.Event // the events so far, which may not be stored yet
	reader   *Reader
	tx       *gorm.DB
}

// isProcedureOpenToResidents reports whether c's procedure is one that residents may file, whoever has filed c itself.
func (o *outbox) isProcedureOpenToResidents(c projection.CaseDoc) (bool, error) {
	p, err := o.reader.ProcedureOfCase(o.tx, c)
	return p != nil && p.Public, err
}

func readCaseDocs(tx *gorm.DB, numbers []string) ([]projection.CaseDoc, error) {
	return db.Bodies[projection.CaseDoc](
		db.Fresh(tx).Table(projection.CasesTable).Where("number IN ?", numbers).Order("number"),
		"the cases of messages",
	)
}

// caseState returns f's case, procedure and tasks after e. It returns all tasks if e changes the phase, closes the
// case, corrects it or may begin its work, none for a reminder, and otherwise those already loaded.
func (r *Reader) caseState(tx *gorm.DB, f *projection.Fold, e procedure.Event) (notify.CaseState, error) {
	state := notify.CaseState{Case: f.Doc.Case, Settled: f.Proposed}
	p, err := r.ProcedureOfCase(tx, f.Doc)
	if err != nil {
		return state, err
	}

	if p != nil {
		state.Procedure, state.Case.KindName = *p, p.Name
	}
	if e.Type == procedure.TaskReminded { // thousands come at once, and need no other task
		return state, nil
	}
	if state.OpenedByAnswer, err = isOpenedByAnswer(tx, state.Case, state.Procedure); err != nil {
		return state, err
	}

	read := f.Tasks.LoadedItems
	mayBeginWork := e.Type == procedure.WaitClosed && state.Procedure.WorkAcceptance != nil
	changesCase := e.Type == procedure.CasePhased || e.Type == procedure.CaseClosed || e.Type == procedure.CaseCorrected
	if changesCase || mayBeginWork {
		read = f.Tasks.AllItems
		if state.Procedure.Board == voting.Polls {
			if state.Street, err = findStreetOffice(tx, f.Doc.Unit); err != nil {
				return state, err
			}
		}
	}

	tasks, err := read()
	if err != nil {
		return state, err
	}

	bySeq := func(a, b *projection.Item[projection.TaskDoc]) int { return cmp.Compare(a.Seq, b.Seq) }
	for _, it := range slices.SortedFunc(maps.Values(tasks), bySeq) {
		state.Tasks = append(state.Tasks, it.Value.Task)
		if it.Value.WasHeldBack {
			state.HeldBack = append(state.HeldBack, it.Value.ID)
		}
	}

	state.Earlier = func(kind procedure.EventType) ([]procedure.Event, error) {
		q := db.Fresh(tx).Where("case_number = ? AND seq < ? AND type = ?", e.Case, e.Seq, string(kind)).Order("seq")
		return db.List(q, "the events of type "+string(kind), eventRow.event)
	}
	return state, nil
}

// findStreetOffice returns the office of the street above a unit, or an empty holder if the unit is no community.
func findStreetOffice(tx *gorm.DB, unit string) (procedure.Holder, error) {
	units, err := unittable.ByCode(db.Fresh(tx), []string{unit})
	if u := units[unit]; u.Level == string(procedure.Community) {
		return procedure.Holder{Unit: u.Parent, Role: procedure.StreetOffice}, err
	}
	return procedure.Holder{}, err
}

// addMessagesOf collects all messages that an event causes.
func (o *outbox) addMessagesOf(f *projection.Fold, e procedure.Event) error {
	task := func(id string) (record.Task, error) {
		it, err := f.Tasks.Get(id)
		if err != nil {
			return record.Task{}, err
		}
		if it == nil {
			return record.Task{}, projection.UnknownReference(e, "待办", id)
		}
		return it.Value.Task, nil
	}

	o.folded = append(o.folded, e)
	if err := damage.Skip(o.tx.Statement.Context, o.addForStaff(f, e, task)); err != nil {
		return fmt.Errorf("messages of event %d: %w", e.Seq, err)
	}
	m, told, err := notify.ResidentMessage(e, f.Doc.Case, task)
	if told {
		told, err = o.isProcedureOpenToResidents(f.Doc)
	}

	if err != nil || !told {
		return err
	}
	o.add(m)
	return o.addForJoinedCases(m, f.Doc.Joined)
}

// addForStaff collects an event's own message and its news. task looks up a task by id.
func (o *outbox) addForStaff(f *projection.Fold, e procedure.Event, task func(id string) (record.Task, error)) error {
	if !notify.CausesMessage(e.Type) && !notify.MayBeNews(e) {
		return nil
	}

	state, err := o.reader.caseState(o.tx, f, e)
	if err != nil {
		return err
	}
	o.includeFolded(&state, e)

	if notify.CausesMessage(e.Type) && !state.IsToldWithResults(e) {
		m, err := state.OwnMessage(e, task)
		if err != nil {
			return err
		}
		if m.Kind != notify.Escalated {
			o.add(m)
		} else if err := o.addEscalation(m, e, task); err != nil {
			return err
		}
	}

	news, err := state.News(e)
	o.messages = append(o.messages, news...)
	return err
}

// includeFolded makes state.Earlier also return the events before e that are appended together with it.
func (o *outbox) includeFolded(state *notify.CaseState, e procedure.Event) {
	readStored := state.Earlier
	state.Earlier = func(kind procedure.EventType) ([]procedure.Event, error) {
		events, err := readStored(kind)
		for _, other := range o.folded {
			isNew := len(events) == 0 || other.Seq > events[len(events)-1].Seq
			if other.Case == e.Case && other.Type == kind && other.Seq < e.Seq && isNew {
				events = append(events, other)
			}
		}
		return events, err
	}
}

// addForJoinedCases repeats a resident's message for the cases that are joined to its case (并案),
// directly or indirectly.
func (o *outbox) addForJoinedCases(m notify.Message, numbers []string) error {
	for seen := []string{m.Case}; len(numbers) > 0; {
		joined, err := readCaseDocs(o.tx, numbers)
		if err != nil {
			return err
		}
		seen, numbers = append(seen, numbers...), nil
		for _, c := range joined {
			if m, told := m.ForJoined(c.Case); told {
				o.add(m)
				numbers = append(numbers, c.Joined...)
			}
		}
		numbers = slices.DeleteFunc(numbers, func(number string) bool { return slices.Contains(seen, number) })
	}
	return nil
}

// add collects the message m. An escalation is instead merged into one of the last messages about the same case, if
// possible (see notify.Message.Absorb).
func (o *outbox) add(m notify.Message) {
	for i := len(o.messages) - 1; i >= 0 && m.Kind == notify.Escalated && o.messages[i].Case == m.Case; i-- {
		if o.messages[i].Absorb(m) {
			return
		}
	}
	o.messages = append(o.messages, m)
}

// QueueMessages queues messages that no event causes. It skips those whose source and holder are there already.
func (s *Store) QueueMessages(ctx context.Context, list []notify.Message) error {
	if len(list) == 0 {
		return nil
	}
	return s.db.Script(ctx, func(script *db.Script) error { return Enqueue(script, list) })
}

// Enqueue writes messages to the outbox in the caller's transaction. It skips those whose source and holder
// are there already.
func Enqueue(script *db.Script, list []notify.Message) error {
	rows, err := db.Convert(list, newOutboxRow)
	if err != nil {
		return err
	}
	return db.Wrap(db.Insert(script, insertOutbox, rows, outboxRow.values), "write the outbox")
}

// EnqueueInTx is Enqueue for a plain GORM transaction instead of a db.Script.
func EnqueueInTx(tx *gorm.DB, list ...notify.Message) error {
	for _, m := range list {
		row, err := newOutboxRow(m)
		if err != nil {
			return fmt.Errorf("queue the message: %w", err)
		}
		if err := db.Once(tx, "source", "unit", "role", "user_id").Create(&row).Error; err != nil {
			return fmt.Errorf("queue the message: %w", err)
		}
	}
	return nil
}

// OutboxBacklog counts the messages that await their fan-out. oldest is the case time of the first, or nil.
func (r *Reader) OutboxBacklog(ctx context.Context) (n int, oldest *time.Time, err error) {
	var first sql.NullInt64
	err = r.db.Read(ctx).Raw("SELECT count(*), min(at) FROM outbox WHERE fanned = 9223372036854775807").
		Row().Scan(&n, &first)
	if err != nil {
		return 0, nil, fmt.Errorf("count what is not handed out: %w", err)
	}
	if first.Valid {
		oldest = new(db.Moment(first.Int64))
	}
	return n, oldest, nil
}

// markObsolete marks as obsolete the unread in-app messages about the tasks of the closed cases among numbers, so that
// counting need not look at them again. The mark changes no result, so a row that another transaction holds is skipped.
func (s *Store) markObsolete(script *db.Script, numbers []string) error {
	rows := `SELECT deliveries.id FROM cases CROSS JOIN deliveries CROSS JOIN tasks WHERE number IN ? AND NOT cases.open
		AND deliveries.case_number = number AND channel = 'inapp' AND deliveries.state = 'sent' AND NOT obsolete AND tasks.id = task AND NOT tasks.open`
	if s.db.Postgres() {
		rows += " FOR UPDATE OF deliveries SKIP LOCKED"
	}
	return db.Wrap(script.Add("UPDATE deliveries SET obsolete = TRUE WHERE id IN ("+rows+")", db.Padded(numbers)),
		"mark obsolete messages")
}
