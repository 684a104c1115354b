package notifystore

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/store/db"
)

// fanBatch is how many messages one transaction fans out.
const fanBatch = 500

// FanOut turns a batch of the outbox's messages into deliveries to today's holders, their deputies, residents and
// external recipients, and marks older digests obsolete. Only one process runs it at a time. A bad message stays in the
// outbox, and a template that fails gives way to the default; the error names both, and the result still holds. A
// message that cannot be read is given up after notify.TryFor.
func (s *Store) FanOut(ctx context.Context, tick notify.Tick) (notify.Fanned, error) {
	var total notify.Fanned
	var failed error
	for skip := 0; ; { // bad messages stay the oldest, so the batch after them is fanned out too
		f, err := s.fanOutBatch(ctx, tick, skip)
		if err != nil {
			return notify.Fanned{}, err
		}

		total.Messages += len(f.done)
		total.Deliveries += len(f.rows)
		total.Nobody += f.nobody
		total.More = f.hasMore
		failed = errors.Join(failed, f.bad.OrNil(), f.templates.failed.OrNil())
		if !f.hasMore || len(f.bad.Items) == 0 {
			break
		}
		skip += len(f.bad.Items)
	}

	if failed != nil {
		failed = errors.Join(failed, s.deleteUnreadableMessages(ctx, tick.Case.Add(-notify.TryFor)))
	}

	var err error
	total.Due, err = s.hasDueDeliveries(ctx, tick)
	return total, errors.Join(failed, err)
}

// deleteUnreadableMessages deletes the pending messages from before a case time whose bodies cannot be read. That of a
// duty or an incident is then queued anew.
func (s *Store) deleteUnreadableMessages(ctx context.Context, before time.Time) error {
	var unreadable [][]any
	scan := func(rows *sql.Rows) error {
		var source, unit, role, user, body string
		if err := rows.Scan(&source, &unit, &role, &user, &body); err != nil {
			return err
		}
		if _, err := db.Decode[notify.Message](body); err != nil {
			unreadable = append(unreadable, []any{source, unit, role, user})
		}
		return nil
	}

	err := db.Each(s.db.Read(ctx), scan, `SELECT source, unit, role, user_id, body FROM outbox
		WHERE fanned = 9223372036854775807 AND at < ?`, []any{db.Micros(before)})
	if err != nil || len(unreadable) == 0 {
		return db.Wrap(err, "look for unreadable messages")
	}

	const deleteMessage = "DELETE FROM outbox WHERE source = ? AND unit = ? AND role = ? AND user_id = ?"
	return s.db.Script(ctx, func(script *db.Script) error {
		for _, key := range unreadable {
			if err := script.Add(deleteMessage, key...); err != nil {
				return fmt.Errorf("give up an unreadable message: %w", err)
			}
		}
		return nil
	})
}

// fanOutBatch fans out, in one transaction, up to fanBatch pending messages after the first skip.
func (s *Store) fanOutBatch(ctx context.Context, tick notify.Tick, skip int) (*fanOut, error) {
	mobiles, err := s.pendingMobiles(ctx, tick, skip)
	if err != nil {
		return nil, err
	}

	cal, err := s.core.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}

	var f *fanOut
	err = s.db.Script(ctx, func(script *db.Script) error {
		last, err := s.lockOutbox(script.TX)
		if err != nil {
			return err
		}

		messages, unreadable, err := pendingMessages(script.TX, skip)
		if err != nil {
			return err
		}
		read := len(messages)

		// queued after the mobile numbers were read
		messages = slices.DeleteFunc(messages, func(m notify.Message) bool {
			_, known := mobiles[residentKey(m)]
			return m.Kind.ForResident() && tick.IsConfigured(notify.SMS) && !known
		})

		f = &fanOut{
			tick:     tick,
			calendar: cal,
			day:      calendar.DateOf(tick.Case).String(),
			mobiles:  mobiles,
			last:     last,
			made:     map[string]bool{},
			bad:      unreadable,
			hasMore:  read+len(unreadable.Items) == fanBatch || read > len(messages),
		}
		if err := s.addMessages(ctx, script.TX, f, messages); err != nil {
			return err
		}
		if err := f.write(script); err != nil {
			return err
		}

		return db.Wrap(
			script.Add("UPDATE outbox_head SET last = ?, ran = ? WHERE id = 1", f.last, db.Micros(tick.Engine)),
			"note the fan-out",
		)
	})
	return f, err
}

// addMessages adds the deliveries of the messages to f, and each message to f.done or f.bad.
func (s *Store) addMessages(ctx context.Context, tx *gorm.DB, f *fanOut, messages []notify.Message) error {
	if len(messages) == 0 {
		return nil
	}
	if err := f.prepare(s.Reader, tx, messages); err != nil {
		return err
	}

	name := func(m notify.Message) string { return nameMessage(m.Source, m.Case) }
	err := each.Do(ctx, messages, name, func(m notify.Message) error {
		switch {
		case m.Kind.ForResident():
			return s.addForResident(tx, f, m)
		case m.Kind == notify.ToExternal:
			return f.addForExternal(m)
		}
		return f.addForUsers(m, messages)
	})

	if failed, ok := errors.AsType[*each.Error](err); ok {
		f.bad.Items = append(f.bad.Items, failed.Items...)
	}
	return each.IgnoreBadItems(err)
}

// nameMessage returns what an operator calls a message of the outbox.
func nameMessage(source, caseNumber string) string {
	if caseNumber == "" {
		return "消息 " + source
	}
	return "办件 " + caseNumber + " 的消息 " + source
}

// lockOutbox keeps every other fan-out waiting until this transaction ends, and returns the number of
// the newest delivery.
func (s *Store) lockOutbox(tx *gorm.DB) (int64, error) {
	text := "SELECT last FROM outbox_head WHERE id = 1"
	if s.db.Postgres() {
		text += " FOR UPDATE"
	}
	var last int64
	err := tx.Raw(text).Row().Scan(&last)
	return last, db.Wrap(err, "lock the outbox")
}

// pendingMessages reads the oldest fanBatch messages of the outbox that have not been fanned out, after the first skip.
func pendingMessages(tx *gorm.DB, skip int) (messages []notify.Message, unreadable each.Error, err error) {
	scan := func(rows *sql.Rows) error {
		var source, caseNumber, body string
		if err := rows.Scan(&source, &caseNumber, &body); err != nil {
			return err
		}

		m, err := db.Decode[notify.Message](body)
		if err != nil {
			unreadable.Add(nameMessage(source, caseNumber), err)
			return nil
		}
		messages = append(messages, m)
		return nil
	}

	err = db.Each(tx, scan, `SELECT source, case_number, body FROM outbox WHERE fanned = 9223372036854775807
		ORDER BY at, source LIMIT ? OFFSET ?`, []any{fanBatch, skip})
	return messages, unreadable, db.Wrap(err, "read the outbox")
}

// fanOut is the state of one transaction of FanOut.
type fanOut struct {
	tick      notify.Tick
	calendar  *calendar.Calendar
	day       string
	people    *audience
	choices   map[string]notify.Choice
	plans     map[string]notify.Plan // by unit
	templates templates
	mobiles   map[string]residentNumber // by residentKey
	ended     map[string]bool           // tasks and incidents, by id
	salts     deliverySalts
	warnings  notify.Warnings

	last    int64           // the newest delivery number
	made    map[string]bool // the ids of the deliveries in rows
	rows    []deliveryRow
	settled db.Tuples // the outbox keys of the handled messages, each with its number of recipients
	nobody  int       // how many messages had no recipient
	done    []notify.Message
	bad     each.Error // the messages that stay in the outbox
	hasMore bool
}

// prepare loads into f the recipients, preferences, routes, ended tasks, salts, earlier warnings and templates of
// all the messages.
func (f *fanOut) prepare(r *Reader, tx *gorm.DB, messages []notify.Message) error {
	var err error
	if f.people, err = readAudience(tx, messages, f.day); err != nil {
		return err
	}

	users := f.people.users()
	for _, m := range messages {
		if m.Kind.Personal() { // a deputy need not hold a post
			users = append(users, m.To.User)
		}
	}

	if f.choices, err = r.readChoicesWithContacts(tx, users); err != nil {
		return err
	}
	if f.plans, err = readPlansByUnit(tx, messages); err != nil {
		return err
	}
	if f.ended, err = readEndedIDs(tx, messages); err != nil {
		return err
	}
	if f.salts, err = readDeliverySalts(tx, messages); err != nil {
		return err
	}
	if f.warnings, err = readWarnings(tx, messages, f.calendar); err != nil {
		return err
	}

	f.templates, err = loadTemplates(tx)
	return err
}

// addForUsers adds, unless m is obsolete, its deliveries to all holders and deputies not in m.Except, and marks m as
// fanned out. Nobody is warned of one deadline twice. batch has the messages that go out with m.
func (f *fanOut) addForUsers(m notify.Message, batch []notify.Message) error {
	people := f.people.recipientsOf(m, nil)
	if !m.Obsolete(f.ended) && !m.IsOvertaken(batch) {
		current := m.Without(f.ended).WithProvisional(f.calendar)
		for _, p := range people {
			if slices.Contains(m.Except, p.User) || f.warnings.Repeats(current, p) {
				continue
			}
			if err := f.addForPerson(current, p); err != nil {
				return err
			}
		}
	}

	if len(people) == 0 {
		f.nobody++
	}
	f.markFannedOut(m, len(people))
	return nil
}

// addForPerson adds the deliveries of m to one person, one for each of his channels.
func (f *fanOut) addForPerson(m notify.Message, p notify.Person) error {
	var deliveries []notify.Delivery
	err := f.templates.use(m.Kind, func(words notify.Words) error {
		letter, err := words.Render(notify.FieldsOf(m, p))
		if err != nil {
			return err
		}

		deliveries = notify.FanOut(m, p, f.choices[p.User], f.plans[m.To.Unit].Route(m.Kind), letter, f.tick)
		for i, d := range deliveries {
			if deliveries[i], err = d.WithoutGistForGroups(words); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return err
	}

	for _, d := range deliveries {
		if err := f.add(d); err != nil {
			return err
		}
	}
	return nil
}

// addForExternal adds m's delivery to a recipient without an account if m names a channel, and marks m as fanned out.
func (f *fanOut) addForExternal(m notify.Message) error {
	if m.External.Channel != "" {
		if err := f.add(notify.ExternalDelivery(m, f.tick)); err != nil {
			return err
		}
	}

	f.markFannedOut(m, 1) // no post is vacant
	return nil
}

// add gives a delivery its id and number, and collects it for write. It skips a duplicate.
func (f *fanOut) add(d notify.Delivery) error {
	d.ID = f.salts.deriveID(d)
	if f.made[d.ID] {
		return nil
	}

	row, err := newDeliveryRow(d, f.last+1, f.tick.Engine)
	if err != nil {
		return err
	}

	f.made[d.ID] = true
	f.warnings.Add(d, f.calendar)
	f.last++
	f.rows = append(f.rows, row)
	return nil
}

// markFannedOut collects m and its number of recipients in f.settled, so that write marks m in the
// outbox as fanned out.
func (f *fanOut) markFannedOut(m notify.Message, people int) {
	f.done = append(f.done, m)
	f.settled = append(f.settled, []any{m.Source, m.To.Unit, string(m.To.Role), m.To.User, strconv.Itoa(people)})
}

// write inserts the collected deliveries, marks their messages in the outbox as fanned out, and updates the deliveries
// that new digests replace.
func (f *fanOut) write(script *db.Script) error {
	if len(f.done) == 0 {
		return nil
	}
	if err := db.Insert(script, insertDeliveries, f.rows, deliveryRow.values); err != nil {
		return fmt.Errorf("write the deliveries: %w", err)
	}

	err := script.Add(`UPDATE outbox SET fanned = ?, told = CAST(v.column5 AS BIGINT) FROM (VALUES ?) v
		WHERE source = v.column1 AND unit = v.column2 AND role = v.column3 AND user_id = v.column4`,
		db.Micros(f.tick.Engine), f.settled)
	if err != nil {
		return fmt.Errorf("settle the outbox: %w", err)
	}

	if err := supersedeDigests(script, f.done); err != nil {
		return err
	}
	return releaseEarlyReminders(script, f.done, f.tick.Case)
}
