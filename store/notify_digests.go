package store

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/awaited"
	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/db"
)

// QueueDigests puts the digests of a working day into the outbox, from 08:30 in case time. Any process may repeat it: nobody gets two
// for one day or week. readRecused returns, by task id, the users who must stay out of it.
func (s *Store) QueueDigests(ctx context.Context, now time.Time, readRecused func(context.Context) (map[string][]string, error)) error {
	today := calendar.DateOf(now)
	cal, err := s.reads.Calendar(ctx, "")
	if err != nil || !cal.IsWorkday(today) || now.Before(notify.DigestTime(today)) {
		return err
	}
	m := notify.Morning{Now: now, Calendar: cal}
	if err := s.reads.readItems(ctx, &m); err != nil {
		return err
	}
	var recused map[string][]string
	if len(m.Items) > 0 {
		if recused, err = readRecused(ctx); err != nil {
			return err
		}
	}
	tx := s.db.Read(ctx)
	if m.Reminders, err = readReminders(tx, m.Since()); err != nil {
		return err
	}
	people, err := readAudience(tx, m.Audience(), today.String())
	if err != nil {
		return err
	}
	m.People = func(to notify.Message) []notify.Person { return people.of(to, recused[to.Task]) }
	staff, err := readOfficers(tx, today.String())
	if err != nil {
		return err
	}
	m.Operators = func(unit string) []notify.Person { return staff.over(unit, procedure.Operator) }
	if m.Incidents, err = readOpenIncidents(liveIncidents(tx), staff); err != nil {
		return err
	}
	return s.Tell(ctx, m.Messages())
}

// readItems fills in the items of a morning and their cases. It leaves out a task that ends by silence and whose deadline has passed:
// after a stop or a jump of the clock, its workflow is about to close it. One that has outlasted its red card is a duty, whatever its
// stage declares: a workflow may ask a stage on other terms.
func (r *Reader) readItems(ctx context.Context, m *notify.Morning) (err error) {
	if m.Items, err = r.AwaitedBy(ctx, calendar.DateOf(m.Now)); err != nil {
		return err
	}
	m.Cases = map[string]record.Case{}
	procedures := map[string]*procedure.Procedure{}
	for numbers := range slices.Chunk(casesOf(m.Audience()), fanBatch) {
		docs, err := readCaseDocs(r.db.Read(ctx), numbers)
		if err != nil {
			return err
		}
		for _, c := range docs {
			m.Cases[c.Number] = c.Case
			if procedures[c.Number], err = r.procedureOf(r.db.Read(ctx), c); err != nil {
				return err
			}
		}
	}
	m.Items = slices.DeleteFunc(m.Items, func(i awaited.Item) bool {
		p := procedures[i.Case]
		if p == nil || !i.Deadline || !i.Late(m.Now) || i.RedCard {
			return false
		}
		stage, _ := p.Stage(i.Stage)
		return stage.Silence == procedure.Noted
	})
	return nil
}

// readReminders returns the escalations and the early reminders kept for a digest that people have got about open tasks since a time.
func readReminders(tx *gorm.DB, since time.Time) ([]notify.Delivery, error) {
	var rows []deliveryRow
	err := tx.Raw(`SELECT * FROM deliveries WHERE case_number IN (SELECT case_number FROM tasks WHERE open = TRUE)
		AND channel = 'inapp' AND at >= ? AND (digest OR kind = ?) ORDER BY n`, db.Micros(since), string(notify.Escalated)).Scan(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read the latest reminders: %w", err)
	}
	return db.Convert(rows, deliveryRow.delivery)
}

// supersedeDigests marks the unread digests of those who get a newer one of the kind as obsolete, so that the bell counts one.
func supersedeDigests(c *db.Script, messages []notify.Message) error {
	type issue struct {
		kind   notify.Kind
		source string
	}
	users := map[issue][]string{}
	for _, m := range messages {
		if m.Kind.Periodic() {
			key := issue{m.Kind, m.Source}
			users[key] = append(users[key], m.To.User)
		}
	}
	for i, list := range users { // a source ends in its day
		err := c.Add(`UPDATE deliveries SET obsolete = TRUE WHERE user_id IN ? AND channel = 'inapp' AND state = 'sent' AND obsolete = FALSE
			AND kind = ? AND source < ?`, list, string(i.kind), i.source)
		if err != nil {
			return fmt.Errorf("mark older digests: %w", err)
		}
	}
	return nil
}
