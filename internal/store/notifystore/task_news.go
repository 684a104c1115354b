package notifystore

import (
	"context"
	"database/sql"
	"fmt"
	"maps"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
)

// This file reads, for many open tasks at once, who gets their messages and what these people have been sent.

// tasksPerQuery bounds the parameters of one statement.
const tasksPerQuery = 512

// withAllChannels joins the in-app deliveries named inapp with those of the same message and person on all five
// channels. Only the former have an index by task and by user, and the fan-out numbers the others directly after them.
const withAllChannels = `deliveries AS inapp CROSS JOIN deliveries AS sent
	WHERE inapp.channel = 'inapp' AND sent.n BETWEEN inapp.n AND inapp.n + 4
	AND sent.source = inapp.source AND sent.user_id = inapp.user_id AND sent.task = inapp.task`

const selectAboutTasks = `SELECT sent.* FROM ` + withAllChannels + ` AND inapp.task IN ?`

// selectOfUsersSince selects at least the deliveries to some users from a moment on. The subquery spares reading their
// older messages.
const selectOfUsersSince = `SELECT sent.* FROM users CROSS JOIN ` + withAllChannels + `
	AND users.id IN ? AND inapp.user_id = users.id AND inapp.n > coalesce((
		SELECT n FROM deliveries WHERE user_id = users.id AND channel = 'inapp' AND kind = 'daily' AND at < ?
		ORDER BY n DESC LIMIT 1), 0)`

// selectAnnouncements selects the messages that the opening of some tasks has caused. The source of such a message is
// the task's id, which may follow that of an adjacent task and a plus sign. The range has the sources that
// begin with the case's number and a separator.
const selectAnnouncements = `SELECT tasks.id, outbox.body FROM tasks CROSS JOIN outbox WHERE tasks.id IN ?
	AND outbox.source > tasks.case_number AND outbox.source < tasks.case_number || '0'
	AND (outbox.source = tasks.id OR outbox.source LIKE '%+' || tasks.id)`

// TaskNews returns, by task id, who gets the messages about open tasks at a moment, and what they have been sent.
// recused has, by task id, the users who must stay out of it.
func (r *Reader) TaskNews(
	ctx context.Context, tasks []record.Task, recused map[string][]string, now time.Time,
) (map[string]notify.TaskNews, error) {
	tx := r.db.Read(ctx)
	today := calendar.DateOf(now).String()

	all := map[string]notify.TaskNews{}
	for some := range slices.Chunk(tasks, tasksPerQuery) {
		people, err := readAudience(tx, slicex.Map(some, notify.ToHolderOf), today)
		if err != nil {
			return nil, err
		}

		var digested []record.Task
		var readers []string
		for _, t := range some {
			news := notify.TaskNews{People: people.recipientsOf(notify.ToHolderOf(t), recused[t.ID])}
			all[t.ID] = news

			day := max(t.Day, t.Expected)
			hadEarlierDay := t.Paused || t.Reminded > 0 // a pause removes the day, and an extension moves it
			if hadEarlierDay || (day != "" && day <= today) {
				digested = append(digested, t)
				readers = append(readers, slicex.Map(news.People, func(p notify.Person) string { return p.User })...)
			}
		}

		ids := slicex.Map(some, func(t record.Task) string { return t.ID })
		sent, err := readDeliveries(tx, selectAboutTasks, db.Padded(ids))
		if err != nil {
			return nil, err
		}
		digests, err := readDailyDigests(tx, readers, digested)
		if err != nil {
			return nil, err
		}
		shared, err := readSharedSources(tx, ids)
		if err != nil {
			return nil, err
		}
		ofOthers, err := readSharedDeliveries(tx, shared, all)
		if err != nil {
			return nil, err
		}
		addToNews(all, ids, shared, slices.Concat(sent, digests, ofOthers))
	}
	return all, nil
}

// readDailyDigests returns at least the daily digests of some users that list any of some tasks.
func readDailyDigests(tx *gorm.DB, users []string, tasks []record.Task) ([]notify.Delivery, error) {
	if len(users) == 0 {
		return nil, nil
	}

	first := slices.MinFunc(tasks, func(a, b record.Task) int { return a.OpenedAt.Compare(b.OpenedAt) })
	users = slices.Compact(slices.Sorted(slices.Values(users)))
	const selectDigests = selectOfUsersSince + ` AND inapp.kind = 'daily'`
	return readDeliveries(tx, selectDigests, db.Padded(users), db.Micros(first.OpenedAt))
}

// sharedSource is the message that has announced several tasks at once: see notify.Message.Shares.
type sharedSource struct {
	kase  string // empty if the tasks may belong to several cases
	at    time.Time
	tasks []string
}

// readSharedSources returns, by their source, the shared messages that announce some tasks.
func readSharedSources(tx *gorm.DB, ids []string) (map[string]sharedSource, error) {
	shared := map[string]sharedSource{}
	scan := func(rows *sql.Rows) error {
		var id, body string
		if err := rows.Scan(&id, &body); err != nil {
			return err
		}

		// the fan-out reports a message that cannot be read
		if m, err := db.Decode[notify.Message](body); err == nil && m.Shares != "" {
			shared[m.Shares] = sharedSource{kase: m.Case, at: m.At, tasks: append(shared[m.Shares].tasks, id)}
		}
		return nil
	}

	err := db.Each(tx, scan, selectAnnouncements, []any{db.Padded(ids)})
	return shared, db.Wrap(err, "read how tasks were announced")
}

// readSharedDeliveries returns at least the deliveries of some shared messages to the people of their tasks. A message
// of several cases is shared for one day.
func readSharedDeliveries(
	tx *gorm.DB, shared map[string]sharedSource, all map[string]notify.TaskNews,
) (deliveries []notify.Delivery, err error) {
	var numbers, users []string
	var days []int64
	for _, s := range shared {
		if s.kase != "" {
			numbers = append(numbers, s.kase)
			continue
		}

		days = append(days, db.Micros(calendar.DateOf(s.at).Start()))
		for _, id := range s.tasks {
			for _, p := range all[id].People {
				users = record.AppendOnce(users, p.User)
			}
		}
	}

	sources := slices.Sorted(maps.Keys(shared))
	if len(numbers) > 0 {
		const ofCases = `SELECT * FROM deliveries WHERE case_number IN ? AND source IN ? ORDER BY n`
		deliveries, err = readDeliveries(tx, ofCases, db.Padded(numbers), db.Padded(sources))
	}
	if err != nil || len(users) == 0 {
		return deliveries, err
	}

	const ofNoCase = selectOfUsersSince + ` AND inapp.source IN ?`
	more, err := readDeliveries(tx, ofNoCase, db.Padded(users), slices.Min(days), db.Padded(sources))
	return append(deliveries, more...), err
}

func readDeliveries(tx *gorm.DB, query string, args ...any) ([]notify.Delivery, error) {
	var rows []deliveryRow
	if err := tx.Raw(query, args...).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the messages about tasks: %w", err)
	}
	return db.Map(rows, deliveryRow.deliveryOrRemains), nil
}

// addToNews adds each delivery to the news of those of some tasks that it is about.
func addToNews(
	all map[string]notify.TaskNews, ids []string, shared map[string]sharedSource, deliveries []notify.Delivery,
) {
	slices.SortStableFunc(deliveries, func(a, b notify.Delivery) int { return a.At.Compare(b.At) })
	for _, d := range deliveries {
		about := append([]string{d.Task}, shared[d.Message.SharedSource()].tasks...)
		if d.Kind == notify.Daily {
			about = d.Message.ListedTasks()
		}

		for _, id := range about {
			if slices.Contains(ids, id) {
				all[id] = all[id].With(d)
			}
		}
	}
}
