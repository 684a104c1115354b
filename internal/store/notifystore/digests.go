package notifystore

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/notify"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// RecusalReader returns, by task id, the users who must stay out of the open tasks of some cases.
type RecusalReader func(ctx context.Context, numbers []string) (map[string][]string, error)

// QueueDigests puts today's daily and weekly summary messages into the outbox. It does nothing before 08:30 case time,
// on a day off, or if today's are queued already, so any process may repeat it. They list duties beside the tasks.
func (s *Store) QueueDigests(
	ctx context.Context, now time.Time, readRecused RecusalReader, duties ...awaited.Duty,
) error {
	today := calendar.DateOf(now)
	cal, err := s.core.Calendar(ctx, "")
	if err != nil || !cal.IsWorkday(today) || now.Before(notify.DigestTime(today)) {
		return err
	}

	tx := s.db.Read(ctx)
	var queued bool
	err = tx.Raw("SELECT EXISTS (SELECT 1 FROM outbox WHERE source = ?)", notify.DailySource(today)).Row().Scan(&queued)
	if err != nil || queued {
		return err
	}

	m := notify.DigestInput{Now: now, Calendar: cal}
	if err := s.fillDigestItems(ctx, &m, duties); err != nil {
		return err
	}
	aboutTasks := slicex.Filter(m.Audience(), func(to notify.Message) bool { return to.Task != "" })
	recused, err := readRecused(ctx, caseNumbers(aboutTasks))
	if err != nil {
		return err
	}
	if m.Reminders, err = readReminders(tx, m.ReportsSince()); err != nil {
		return err
	}
	if m.Reports, err = readReports(tx, m); err != nil {
		return err
	}

	people, err := readAudience(tx, m.Audience(), today.String())
	if err != nil {
		return err
	}
	m.People = func(to notify.Message) []notify.Person {
		return people.recipientsOf(to, slices.Concat(recused[to.Task], to.Except))
	}
	staff, err := readOfficers(tx, today.String())
	if err != nil {
		return err
	}

	m.Operators = func(unit string) []notify.Officer { return staff.responsibleFor([]string{unit}, procedure.Operator) }
	if m.Incidents, err = readOpenIncidents(liveIncidents(tx), staff); err != nil {
		return err
	}
	return s.core.QueueMessages(ctx, m.Messages())
}

// fillDigestItems sets m.Items to what is due or late today, and m.Cases to their cases. It omits an overdue task that
// closes by itself at its deadline, because its workflow is about to close it after an outage or a jump of the clock.
// Such a task is listed if it is still open after it was marked overdue (its "red card"), because a workflow may open a
// stage on other terms than it declares. Damaged cases are left out; the sweep reports them.
func (r *Reader) fillDigestItems(ctx context.Context, m *notify.DigestInput, duties []awaited.Duty) (err error) {
	if m.Items, err = r.awaited.AwaitedBy(ctx, calendar.DateOf(m.Now)); each.IgnoreBadItems(err) != nil {
		return err
	}

	for _, d := range duties {
		isListed := d.Task != "" && !d.HasDeadline &&
			slices.ContainsFunc(m.Items, func(i awaited.Item) bool { return i.Task == d.Task })
		if !isListed && !d.Day.After(calendar.DateOf(m.Now)) {
			m.Items = append(m.Items, d.Items()...)
		}
	}

	slices.SortStableFunc(m.Items, func(a, b awaited.Item) int { return a.Due.Compare(b.Due) })
	m.Cases, err = store.ReadCases(r.db.Read(ctx), caseNumbers(m.Audience()))
	if each.IgnoreBadItems(err) != nil {
		return err
	}
	if err != nil {
		m.Items = slices.DeleteFunc(m.Items, func(i awaited.Item) bool { return m.Cases[i.Case].Number != i.Case })
	}
	for number, c := range m.Cases {
		c.KindName = r.core.KindName(c.Kind)
		m.Cases[number] = c
	}

	m.Items = slices.DeleteFunc(m.Items, func(i awaited.Item) bool {
		return i.EndsBySilence && i.Deadline && i.Late(m.Now) && !i.RedCard
	})
	return setFirstTold(r.db.Read(ctx), m)
}

// setFirstTold sets who is told first of each late item. Those of duties say so already.
func setFirstTold(tx *gorm.DB, m *notify.DigestInput) error {
	var late []*awaited.Item
	var delays []store.CaseDelay
	for n, i := range m.Items {
		if i.Reason == awaited.Owed || !i.Late(m.Now) {
			continue
		}
		late = append(late, &m.Items[n])
		delay := record.Delay{Holders: []procedure.Holder{i.Holder}, Superior: i.Superior}
		delays = append(delays, store.CaseDelay{Delay: delay, Case: m.Cases[i.Case]})
	}

	told, err := store.ReadFirstTold(tx, delays, calendar.DateOf(m.Now).String())
	for n := range told {
		late[n].FirstTold = told[n]
	}
	return err
}

// readReminders returns the in-app deliveries about open tasks that are flagged for a digest, or are escalations
// from since onwards.
func readReminders(tx *gorm.DB, since time.Time) ([]notify.Delivery, error) {
	var rows []deliveryRow
	err := tx.Raw(`SELECT * FROM deliveries WHERE task IN (SELECT id FROM tasks WHERE open = TRUE)
		AND channel = 'inapp' AND (digest OR at >= ? AND kind = ?) ORDER BY n`,
		db.Micros(since), string(notify.Escalated)).
		Scan(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read the latest reminders: %w", err)
	}
	return db.Map(rows, deliveryRow.deliveryOrRemains), nil
}

// supersedeDigests marks a user's unread digests as obsolete if the messages contain a newer one of the same
// kind for that user.
func supersedeDigests(script *db.Script, messages []notify.Message) error {
	type run struct {
		kind notify.Kind
		at   int64
	}

	users := map[run][]string{}
	for _, m := range messages {
		if m.Kind.Periodic() {
			key := run{m.Kind, db.Micros(m.At)}
			users[key] = append(users[key], m.To.User)
		}
	}

	for r, list := range users {
		err := script.Add(
			`UPDATE deliveries SET obsolete = TRUE WHERE user_id IN ? AND channel = 'inapp' AND state = 'sent' AND obsolete = FALSE
			AND kind = ? AND at < ?`,
			list,
			string(r.kind),
			r.at,
		)
		if err != nil {
			return fmt.Errorf("mark older digests: %w", err)
		}
	}

	return nil
}

// releaseEarlyReminders clears the digest flag of the early reminders that the daily digests among the messages have
// listed. A reminder for which a digest had no room, or that has missed a digest, stays flagged for the next.
func releaseEarlyReminders(script *db.Script, messages []notify.Message, now time.Time) error {
	var listed db.Tuples
	for _, m := range messages {
		if m.Kind != notify.Daily || m.IsOutdated(now) {
			continue
		}
		for _, task := range m.ListedTasks() {
			listed = append(listed, []any{task, m.To.User})
		}
	}

	for some := range slices.Chunk(listed, fanBatch) {
		err := script.Add(`UPDATE deliveries SET digest = FALSE FROM (VALUES ?) v
			WHERE task = v.column1 AND user_id = v.column2 AND channel = 'inapp' AND digest`, some)
		if err != nil {
			return fmt.Errorf("release the early reminders: %w", err)
		}
	}

	return nil
}
