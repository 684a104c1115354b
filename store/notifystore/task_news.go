package notifystore

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/procedure/slicex"
	"gongzhi/store/db"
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

// selectDigestsSince selects the daily digests of some users from a moment on. The subquery spares reading their
// older messages.
const selectDigestsSince = `SELECT sent.* FROM users CROSS JOIN ` + withAllChannels + `
	AND users.id IN ? AND inapp.user_id = users.id AND inapp.kind = 'daily' AND inapp.n > coalesce((
		SELECT n FROM deliveries WHERE user_id = users.id AND channel = 'inapp' AND kind = 'daily' AND at < ?
		ORDER BY n DESC LIMIT 1), 0)`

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
			if day := max(t.Day, t.Expected); day != "" && day <= today {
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
		addToNews(all, ids, append(sent, digests...))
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
	return readDeliveries(tx, selectDigestsSince, db.Padded(users), db.Micros(first.OpenedAt))
}

func readDeliveries(tx *gorm.DB, query string, args ...any) ([]notify.Delivery, error) {
	var rows []deliveryRow
	if err := tx.Raw(query, args...).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the messages about tasks: %w", err)
	}
	return db.Map(rows, deliveryRow.deliveryOrRemains), nil
}

// addToNews adds each delivery to the news of those of some tasks that it is about.
func addToNews(all map[string]notify.TaskNews, ids []string, deliveries []notify.Delivery) {
	slices.SortStableFunc(deliveries, func(a, b notify.Delivery) int { return a.At.Compare(b.At) })
	for _, d := range deliveries {
		about := []string{d.Task}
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
