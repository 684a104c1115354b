package notifystore

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/unittable"
)

// CodeMessage is the code of a message that does not exist.
const CodeMessage = "message.not_found"

// CodeDelivery is the code of a delivery that did not fail.
const CodeDelivery = "delivery.not_failed"

var (
	newestMessages   = db.Descending("messages", "n", "id")
	oldestDeliveries = db.Ascending("deliveries", "n", "id")
)

// unread are in-app messages that nobody has read and that still ask for something. A message about a task stops asking
// when the task is closed, or when a newer one about it arrives: a task counts once, however often its holder is
// reminded. For OFFSET see exists in package store.
const unread = `state = 'sent' AND obsolete = FALSE AND (task = ''
	OR NOT EXISTS (SELECT 1 FROM tasks WHERE tasks.id = deliveries.task AND NOT tasks.open LIMIT 1 OFFSET 0)
	AND NOT EXISTS (SELECT 1 FROM deliveries AS newer WHERE newer.user_id = deliveries.user_id AND newer.channel = 'inapp'
		AND newer.n > deliveries.n AND newer.task = deliveries.task))`

// Messages returns a page of a user's in-app messages, newest first. If the parameter only is true, it returns just
// the unread ones. A message counts as read once it is obsolete, its task is closed, or a newer message about the
// task has arrived.
func (r *Reader) Messages(
	ctx context.Context, user string, only bool, after string, limit int,
) (record.Page[notify.Delivery], error) {
	q := r.db.Read(ctx).Where("user_id = ? AND channel = 'inapp'", user)
	if only {
		q = q.Where(unread)
	}
	page, err := readDeliveryPage(q, newestMessages, after, limit)
	if err != nil || only {
		return page, err
	}

	ids := db.Map(page.Items, func(d notify.Delivery) string { return d.ID })
	var asking []string
	err = r.db.Read(ctx).Model(&deliveryRow{}).Where("id IN ?", ids).Where(unread).Pluck("id", &asking).Error
	if err != nil {
		return page, fmt.Errorf("read which messages are unread: %w", err)
	}

	for i, d := range page.Items {
		if d.State == notify.Sent && !slices.Contains(asking, d.ID) {
			page.Items[i].State = notify.Read
		}
	}

	return page, nil
}

// CaseDeliveries lists the deliveries about a case, oldest first, a page at a time.
func (r *Reader) CaseDeliveries(
	ctx context.Context, number, after string, limit int,
) (record.Page[notify.Delivery], error) {
	return readDeliveryPage(r.db.Read(ctx).Where("case_number = ?", number), oldestDeliveries, after, limit)
}

// NewestCaseDeliveries is CaseDeliveries with the newest first.
func (r *Reader) NewestCaseDeliveries(
	ctx context.Context, number, after string, limit int,
) (record.Page[notify.Delivery], error) {
	return readDeliveryPage(r.db.Read(ctx).Where("case_number = ?", number), newestMessages, after, limit)
}

func readDeliveryPage(q *gorm.DB, o db.Order[int64], after string, limit int) (record.Page[notify.Delivery], error) {
	rows, next, err := db.ReadPage(o, q, after, limit, func(d deliveryRow) (int64, string) { return d.N, d.ID })
	if err != nil {
		return record.Page[notify.Delivery]{}, err
	}
	items, err := db.Convert(rows, deliveryRow.delivery)
	return record.Page[notify.Delivery]{Items: items, Next: next}, err
}

// MarkMessageRead marks a message as read at the case time at, unless it is read already. It returns CodeMessage if it
// is not the user's.
func (s *Store) MarkMessageRead(ctx context.Context, user, id string, at time.Time) error {
	mine := func(tx *gorm.DB) *gorm.DB {
		return tx.Model(&deliveryRow{}).Where("id = ? AND user_id = ? AND channel = 'inapp'", id, user)
	}

	result := mine(s.db.Write(ctx)).Where("state = 'sent'").
		Updates(map[string]any{"state": string(notify.Read), "read_at": db.Micros(at)})
	if result.Error != nil {
		return fmt.Errorf("read the message: %w", result.Error)
	}
	if result.RowsAffected > 0 {
		return nil
	}

	var n int64
	if err := mine(s.db.Write(ctx)).Count(&n).Error; err != nil {
		return fmt.Errorf("look for the message: %w", err)
	}
	if n == 0 {
		return db.NotFound(CodeMessage, "未找到该消息")
	}

	return nil
}

// MarkMessagesRead marks a user's messages as read, up to and including the one with the id through;
// CodeMessage if that is unknown. With a case's number, it marks only those about that case.
func (s *Store) MarkMessagesRead(ctx context.Context, user, through, number string, at time.Time) error {
	tx := s.db.Write(ctx)
	row, err := db.One[deliveryRow](tx.Where("id = ? AND user_id = ? AND channel = 'inapp'", through, user),
		"the message", db.NotFound(CodeMessage, "未找到该消息"))
	if err != nil {
		return err
	}

	q := tx.Model(&deliveryRow{}).Where("user_id = ? AND channel = 'inapp' AND state = 'sent' AND n <= ?", user, row.N)
	if number != "" {
		q = q.Where("case_number = ?", number)
	}
	result := q.Updates(map[string]any{"state": string(notify.Read), "read_at": db.Micros(at)})
	return db.ErrorOf(result, "read the messages")
}

// MessagesAfter scans up to 1000 deliveries numbered above after, and returns who got in-app ones and the
// last number scanned.
func (r *Reader) MessagesAfter(ctx context.Context, after int64) (users map[string]bool, last int64, err error) {
	users, last = map[string]bool{}, after
	err = db.Each(r.db.Read(ctx), func(rows *sql.Rows) error {
		var n int64
		var user, channel string
		err := rows.Scan(&n, &user, &channel)
		last = n
		if channel == string(notify.InApp) {
			users[user] = true
		}
		return err
	}, "SELECT n, user_id, channel FROM deliveries WHERE n > ? ORDER BY n LIMIT 1000", []any{after})
	if err != nil {
		return nil, after, fmt.Errorf("read new messages: %w", err)
	}

	return users, last, nil
}

// LastMessage returns the number of the newest delivery.
func (r *Reader) LastMessage(ctx context.Context) (int64, error) {
	var last int64
	err := r.db.Read(ctx).Raw("SELECT last FROM outbox_head WHERE id = 1").Row().Scan(&last)
	return last, db.Wrap(err, "read the newest message")
}

// NotifyBacklog counts the waiting, held, retrying and failed deliveries, and the outbox messages that wait or
// have reached nobody.
func (r *Reader) NotifyBacklog(ctx context.Context, t notify.Tick) (notify.Backlog, error) {
	var b notify.Backlog
	var err error
	if b.Outbox, b.Oldest, err = r.core.OutboxBacklog(ctx); err != nil {
		return b, fmt.Errorf("read what waits to be sent: %w", err)
	}

	tx := r.db.Read(ctx)
	var ran sql.NullInt64
	err = errors.Join(
		tx.Raw(`SELECT count(CASE WHEN held <= ? THEN 1 END), count(CASE WHEN held > ? THEN 1 END),
			count(CASE WHEN held <= ? AND attempts > 0 AND state = 'queued' THEN 1 END)
			FROM deliveries WHERE state IN ('queued', 'sending')`,
			db.Micros(t.Case), db.Micros(t.Case), db.Micros(t.Case)).
			Row().Scan(&b.Queued, &b.Held, &b.Retrying),
		tx.Raw("SELECT count(*) FROM deliveries WHERE state = 'failed'").Row().Scan(&b.Failed),
		tx.Raw("SELECT count(*) FROM outbox WHERE told = 0 AND fanned < 9223372036854775807").Row().Scan(&b.Nobody),
		tx.Raw("SELECT ran FROM outbox_head WHERE id = 1").Row().Scan(&ran),
	)
	if err != nil {
		return b, fmt.Errorf("read what waits to be sent: %w", err)
	}

	if ran.Int64 > 0 {
		b.Ran = new(db.Moment(ran.Int64))
	}
	return b, nil
}

// VacantAddressees returns the posts and people of an area to which messages went that nobody received, the
// latest first.
func (r *Reader) VacantAddressees(ctx context.Context, area string) ([]notify.VacantAddressee, error) {
	scan := func(rows *sql.Rows) (a notify.VacantAddressee, err error) {
		var body, unit string
		var last int64
		if err := rows.Scan(&body, &unit, &a.Messages, &last); err != nil {
			return a, err
		}
		m, err := db.Decode[notify.Message](body)
		m.To.UnitName = unit // a message need not have it
		a.Name, a.Last = m.To.Post(), db.Moment(last)
		return a, err
	}

	tx := r.db.Read(ctx)
	return db.Gather(tx, "the messages without a recipient", scan,
		`SELECT max(body), (SELECT name FROM units WHERE code = outbox.unit), count(*), max(at) FROM outbox
		WHERE told = 0 AND fanned < 9223372036854775807 AND unit IN (?)
		GROUP BY unit, role, user_id ORDER BY 4 DESC, unit, role, user_id`, unittable.UnderPath(tx, area))
}

// Undelivered lists up to limit failed deliveries, oldest first, whose case and task are open and whose message the
// person has neither read in the platform nor got on another channel. A result for a resident is listed even after its
// case has closed, until the newest delivery is a week younger than it.
func (r *Reader) Undelivered(ctx context.Context, limit int) ([]notify.Delivery, error) {
	q := r.db.Read(ctx).Table("deliveries AS d").Where("d.state = 'failed'").
		Where(
			"EXISTS (SELECT 1 FROM cases WHERE cases.number = d.case_number AND cases.open)"+
				" OR d.kind = ? AND d.at > (SELECT at FROM deliveries ORDER BY n DESC LIMIT 1) - ?",
			string(notify.Progress),
			(7 * 24 * time.Hour).Microseconds(),
		).
		Where("d.task = '' OR EXISTS (SELECT 1 FROM tasks WHERE tasks.id = d.task AND tasks.open)").
		Where(
			`NOT EXISTS (SELECT 1 FROM deliveries r WHERE r.case_number = d.case_number AND r.source = d.source AND r.user_id = d.user_id
			AND (r.state = 'read' OR r.state = 'sent' AND r.channel <> 'inapp'))`,
		).
		Order("d.n").Limit(limit)
	return db.List(q, "what did not arrive", func(row deliveryRow) (notify.Delivery, error) {
		return row.deliveryOrRemains(), nil
	})
}

// RetryDelivery queues a case's failed delivery again, with its attempts reset. It returns CodeDelivery if that is
// unknown or not failed.
func (s *Store) RetryDelivery(ctx context.Context, number, id string, now time.Time) error {
	result := s.db.Write(ctx).Model(&deliveryRow{}).
		Where("id = ? AND case_number = ? AND state = 'failed'", id, number).
		Updates(map[string]any{
			"state":    string(notify.Queued),
			"attempts": 0,
			"began":    db.Never,
			"next_at":  db.Micros(now),
			"reason":   "",
		})
	return db.RequireChange(result, "queue the delivery", db.Conflict(CodeDelivery, "仅发送失败的通知可以重发"))
}
