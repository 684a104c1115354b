package notifystore

import (
	"context"
	"crypto/rand"
	"database/sql"
	"fmt"
	"slices"
	"strconv"
	"time"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/store/db"
)

// deliveryRow is one message to one person over one channel. Body is a deliveryDoc.
type deliveryRow struct {
	ID         string `gorm:"primaryKey"`
	N          int64
	Source     string
	CaseNumber string
	Task       string
	Kind       string
	Channel    string
	UserID     string
	State      string
	Digest     bool
	At         int64
	Held       int64
	NextAt     int64
	Claim      string
	Attempts   int
	Began      int64
	SentAt     int64
	ReadAt     int64
	Reason     string
	Body       string
}

func (deliveryRow) TableName() string { return "deliveries" }

const insertDeliveries = `INSERT INTO deliveries (id, n, source, case_number, task, kind, channel, user_id, state, digest, at, held,
	next_at, claim, attempts, began, sent_at, read_at, reason, body) VALUES ? ON CONFLICT (id) DO NOTHING`

func (r deliveryRow) values() []any {
	return []any{
		r.ID, r.N, r.Source, r.CaseNumber, r.Task, r.Kind, r.Channel, r.UserID, r.State, r.Digest, r.At, r.Held,
		r.NextAt, r.Claim, r.Attempts, r.Began, r.SentAt, r.ReadAt, r.Reason, r.Body,
	}
}

// deliveryDoc is the body of a delivery: its text as it was rendered, its recipient and its message.
type deliveryDoc struct {
	notify.Letter
	Person  notify.Person  `json:"person"`
	Message notify.Message `json:"message"`
}

// newDeliveryRow returns the row of a delivery with the sequence number n, whose first attempt is due at the
// engine time engine.
func newDeliveryRow(d notify.Delivery, n int64, engine time.Time) (deliveryRow, error) {
	body, err := db.Encode(deliveryDoc{Letter: d.Letter, Person: d.Person, Message: d.Message})
	return deliveryRow{
		ID:         d.ID,
		N:          n,
		Source:     d.Message.SharedSource(),
		CaseNumber: d.Case,
		Task:       d.Task,
		Kind:       string(d.Kind),
		Channel:    string(d.Channel),
		UserID:     d.Person.User,
		State:      string(d.State),
		Digest:     d.Digest,
		At:         db.Micros(d.At),
		Held:       db.Micros(d.Held),
		NextAt:     db.Micros(engine),
		Attempts:   d.Attempts,
		Began:      db.MicrosOr(d.Began, db.Never),
		SentAt:     db.MicrosOr(d.SentAt, db.Never),
		ReadAt:     db.MicrosOr(d.ReadAt, db.Never),
		Reason:     d.Reason,
		Body:       body,
	}, err
}

func (r deliveryRow) delivery() (notify.Delivery, error) {
	doc, err := db.Decode[deliveryDoc](r.Body)
	d := notify.Delivery{
		ID:       r.ID,
		Channel:  notify.Channel(r.Channel),
		Person:   doc.Person,
		Kind:     notify.Kind(r.Kind),
		Case:     r.CaseNumber,
		Task:     r.Task,
		State:    notify.State(r.State),
		At:       db.Moment(r.At),
		Held:     db.Moment(r.Held),
		Digest:   r.Digest,
		Attempts: r.Attempts,
		Began:    db.MomentPtr(r.Began),
		Reason:   r.Reason,
		SentAt:   db.MomentPtr(r.SentAt),
		ReadAt:   db.MomentPtr(r.ReadAt),
		Letter:   doc.Letter,
		Message:  doc.Message,
		Claim:    r.Claim,
	}
	if d.State == notify.Queued && d.Attempts > 0 {
		d.Next = db.MomentPtr(r.NextAt)
	}

	return d, err
}

// unreadableMessage is the reason why a delivery with a damaged body fails.
const unreadableMessage = "该消息的记录无法读取"

// deliveryOrRemains is delivery for lists in which a damaged body must not hide the other rows. It marks such a
// delivery as unreadable, and leaves it what the columns hold.
func (r deliveryRow) deliveryOrRemains() notify.Delivery {
	d, err := r.delivery()
	if err != nil {
		d.Person = notify.Person{User: r.UserID, Name: r.UserID}
		d.Message = notify.Message{}
		d.Unreadable = unreadableMessage
	}
	return d
}

// dueCondition selects the deliveries to send at a case time and an engine time. It matches the condition of the
// deliveries' partial index.
const dueCondition = "state IN ('queued', 'sending') AND held <= ? AND next_at <= ?"

func (s *Store) hasDueDeliveries(ctx context.Context, t notify.Tick) (bool, error) {
	n := 0
	err := db.Each(s.db.Read(ctx), func(*sql.Rows) error { n++; return nil },
		"SELECT 1 FROM deliveries WHERE "+dueCondition+" LIMIT 1", []any{db.Micros(t.Case), db.Micros(t.Engine)})
	return n > 0, db.Wrap(err, "look for deliveries")
}

// The conditions under which a waiting delivery is not sent any more.
const (
	// taskEnded leaves out escalations, which may report several tasks: see removeEndedLines.
	taskEnded = `task <> '' AND kind <> 'escalated' AND NOT EXISTS (SELECT 1 FROM tasks WHERE tasks.id = deliveries.task AND tasks.open)`
	// departed matches a delivery about a task whose recipient no longer has a post or represents anybody. Both
	// parameters are the same day.
	departed = `task <> '' AND kind NOT IN ('received', 'progress')
		AND NOT EXISTS (SELECT 1 FROM posts JOIN users ON users.id = posts.user_id
			WHERE posts.user_id = deliveries.user_id AND NOT users.disabled AND (posts.to_day = '' OR posts.to_day >= ?))
		AND NOT EXISTS (SELECT 1 FROM delegations WHERE to_user = deliveries.user_id AND revoked = 9223372036854775807 AND end_day >= ?)`
	// overtaken matches a reminder that a more urgent one for the same task has followed, and a text to a resident who
	// has been sent a later one.
	overtaken = `kind IN ('early', 'yellow', 'due')
		AND EXISTS (SELECT 1 FROM deliveries AS later WHERE later.case_number = deliveries.case_number AND later.task = deliveries.task
			AND later.user_id = deliveries.user_id AND later.at >= deliveries.at AND (later.kind = 'red'
				OR later.kind = 'due' AND deliveries.kind <> 'due' OR later.kind = 'yellow' AND deliveries.kind = 'early'))
		OR kind IN ('received', 'progress') AND EXISTS (SELECT 1 FROM deliveries AS later WHERE later.case_number = deliveries.case_number
			AND later.n > deliveries.n AND later.kind = 'progress' AND later.state = 'sent')`

	dropOutdated = `UPDATE deliveries SET state = 'dropped', reason = CASE WHEN ` + taskEnded +
		` THEN '本环节已结束，不再发送'
		WHEN ` + overtaken + ` THEN '已有更新的提醒，不再发送' ELSE '接收人已离任，不再发送' END
		WHERE ` + dueCondition + ` AND (` + taskEnded + ` OR ` + overtaken + ` OR ` + departed + `)`
)

// standbyIsNeedless matches each SMS on standby whose message has arrived. The deliveries of one message to one person
// have adjacent numbers.
const standbyIsNeedless = `reason = ? AND attempts = 0
	AND EXISTS (SELECT 1 FROM deliveries AS other WHERE other.n >= deliveries.n - 4 AND other.n < deliveries.n AND other.source = deliveries.source
		AND other.user_id = deliveries.user_id AND (other.state = 'read' OR other.state = 'sent' AND other.channel <> 'inapp'))`

// repeatsShared matches each delivery about a new task whose shared message (notify.Message.Shares) has gone out on the
// same channel, or still will. For an SMS on standby it is enough that the shared message has arrived in any way.
const repeatsShared = `kind = 'opened' AND source <> task AND attempts = 0
	AND EXISTS (SELECT 1 FROM deliveries AS other WHERE other.case_number = deliveries.case_number AND other.n < deliveries.n
		AND other.source = deliveries.source AND other.user_id = deliveries.user_id AND other.task <> deliveries.task
		AND (other.channel = deliveries.channel AND (other.state IN ('sent', 'read')
				OR other.state IN ('queued', 'sending') AND EXISTS (SELECT 1 FROM tasks WHERE tasks.id = other.task AND tasks.open))
			OR deliveries.reason = ? AND (other.state = 'read' OR other.state = 'sent' AND other.channel <> 'inapp')))`

const deleteRepeats = `DELETE FROM deliveries WHERE ` + dueCondition + ` AND ((` + standbyIsNeedless + `) OR (` +
	repeatsShared + `))`

// ClaimDeliveries leases up to limit due deliveries until an engine time, counts an attempt for each, and returns them
// with their recipients' addresses. It drops outdated deliveries, and deletes each fallback SMS whose message has
// arrived another way. A delivery that cannot be read is returned as Unreadable, and then fails like any other.
func (s *Store) ClaimDeliveries(
	ctx context.Context, tick notify.Tick, until time.Time, limit int,
) ([]notify.Delivery, error) {
	var rows []deliveryRow
	var choices map[string]notify.Choice
	claim := rand.Text()
	due := "SELECT id FROM deliveries WHERE " + dueCondition + " ORDER BY held, n LIMIT ?"
	if s.db.Postgres() { // concurrent senders take different rows
		due += " FOR UPDATE SKIP LOCKED"
	}

	text := `UPDATE deliveries SET state = 'sending', claim = ?, next_at = ?, attempts = attempts + 1,
		began = CASE WHEN began = 9223372036854775807 THEN ? ELSE began END WHERE id IN (` + due + ")"
	err := s.db.Transaction(ctx, func(tx *gorm.DB) error {
		rows = nil
		if err := tx.Exec(
			deleteRepeats, db.Micros(tick.Case), db.Micros(tick.Engine), notify.Standby, notify.Standby,
		).Error; err != nil {
			return fmt.Errorf("delete repeated messages: %w", err)
		}

		day := calendar.DateOf(tick.Case).String()
		err := tx.Exec(dropOutdated, db.Micros(tick.Case), db.Micros(tick.Engine), day, day).Error
		if err != nil {
			return fmt.Errorf("drop outdated deliveries: %w", err)
		}

		err = db.Each(tx, func(r *sql.Rows) error {
			var row deliveryRow
			err := r.Scan(&row.ID, &row.N, &row.CaseNumber, &row.Task, &row.Kind, &row.Channel, &row.UserID,
				&row.Digest, &row.At, &row.Held, &row.Attempts, &row.Began, &row.Body)
			rows = append(rows, row)
			return err
		}, text+" RETURNING id, n, case_number, task, kind, channel, user_id, digest, at, held, attempts, began, body",
			[]any{claim, db.Micros(until), db.Micros(tick.Engine), db.Micros(tick.Case), db.Micros(tick.Engine), limit})
		if err != nil {
			return fmt.Errorf("claim deliveries: %w", err)
		}

		users := db.Map(rows, func(r deliveryRow) string { return r.UserID })
		choices, err = s.readChoicesWithContacts(tx, users)
		return err
	})
	if err != nil {
		return nil, err
	}

	slices.SortFunc(rows, func(a, b deliveryRow) int { return int(a.N - b.N) })
	list := make([]notify.Delivery, 0, len(rows))
	for _, r := range rows {
		r.State = string(notify.Sending)
		r.Claim = claim
		r.SentAt = db.Never
		r.ReadAt = db.Never
		d := r.deliveryOrRemains()
		d.Choice = choices[r.UserID]
		list = append(list, d)
	}

	if list, err = s.removeEndedLines(ctx, tick, list); err != nil {
		return nil, err
	}
	return s.fillResidentMobiles(ctx, tick, list)
}

// dropUnsent returns the result that drops a claimed delivery without an attempt.
func dropUnsent(d notify.Delivery, t notify.Tick, reason string) notify.Result {
	return notify.Result{
		ID:       d.ID,
		State:    notify.Dropped,
		Attempts: d.Attempts - 1,
		Next:     t.Engine,
		Held:     d.Held,
		Reason:   reason,
	}
}

// SettleDeliveries stores the results of send attempts and ends their lease. It skips deliveries no longer leased
// under the token claim.
func (s *Store) SettleDeliveries(ctx context.Context, claim string, results []notify.Result) error {
	return s.db.Script(ctx, func(script *db.Script) error {
		if err := saveResults(script, claim, results); err != nil {
			return err
		}
		return s.blameChannelForRefusals(script, results)
	})
}

// saveResults stores the results of the deliveries that are leased under claim, or not leased if that is empty.
func saveResults(script *db.Script, claim string, results []notify.Result) error {
	for part := range slices.Chunk(results, 100) {
		list := make(db.Tuples, len(part)) // as texts: PostgreSQL gives untyped parameters of VALUES that type
		for i, r := range part {
			sent := db.Never
			if r.State == notify.Sent {
				sent = db.Micros(r.At)
			}
			list[i] = []any{
				r.ID,
				string(r.State),
				strconv.Itoa(r.Attempts),
				strconv.FormatInt(db.Micros(r.Next), 10),
				strconv.FormatInt(db.Micros(r.Held), 10),
				strconv.FormatInt(sent, 10),
				r.Reason,
			}
		}

		err := script.Add(
			`UPDATE deliveries SET state = v.column2, attempts = CAST(v.column3 AS BIGINT), next_at = CAST(v.column4 AS BIGINT),
			held = CAST(v.column5 AS BIGINT), sent_at = CAST(v.column6 AS BIGINT), reason = v.column7, claim = ''
			FROM (VALUES ?) v WHERE id = v.column1 AND claim = ?`,
			list,
			claim,
		)
		if err != nil {
			return fmt.Errorf("settle deliveries: %w", err)
		}
	}
	return nil
}
