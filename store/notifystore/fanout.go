package notifystore

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/store/db"
)

// fanBatch is how many messages one transaction fans out.
const fanBatch = 500

// FanOut turns up to fanBatch messages of the outbox into deliveries to today's holders, their deputies, residents and
// external recipients, and marks older digests obsolete. Only one process runs it at a time.
func (s *Store) FanOut(ctx context.Context, tick notify.Tick) (notify.Fanned, error) {
	var out notify.Fanned
	mobiles, err := s.pendingMobiles(ctx, tick)
	if err != nil {
		return out, err
	}

	cal, err := s.core.Calendar(ctx, "")
	if err != nil {
		return out, err
	}

	err = s.db.Script(ctx, func(script *db.Script) error {
		out = notify.Fanned{}
		last, err := s.lockOutbox(script.TX)
		if err != nil {
			return err
		}

		messages, err := pendingMessages(script.TX)
		if err != nil {
			return err
		}
		read := len(messages)

		// queued after the mobile numbers were read
		messages = slices.DeleteFunc(messages, func(m notify.Message) bool {
			_, known := mobiles[m.Case]
			return m.Kind.ForResident() && tick.IsConfigured(notify.SMS) && !known
		})

		f := fanOut{
			tick:     tick,
			calendar: cal,
			day:      calendar.DateOf(tick.Case).String(),
			last:     last,
			made:     map[string]bool{},
		}

		if len(messages) > 0 {
			if err := f.prepare(s.Reader, script.TX, messages); err != nil {
				return err
			}

			for _, m := range messages {
				switch {
				case m.Kind.ForResident():
					err = s.addForResident(script.TX, &f, m, mobiles[m.Case])
				case m.Kind == notify.ToExternal:
					err = f.addForExternal(m)
				default:
					err = f.addForUsers(m)
				}
				if err != nil {
					return err
				}
			}

			if err := f.write(script); err != nil {
				return err
			}
			if err := supersedeDigests(script, messages); err != nil {
				return err
			}
			if err := releaseEarlyReminders(script, messages, tick.Case); err != nil {
				return err
			}
		}

		out.Messages = len(messages)
		out.Deliveries = len(f.rows)
		out.Nobody = f.nobody
		out.More = read == fanBatch || read > len(messages)
		return db.Wrap(
			script.Add("UPDATE outbox_head SET last = ?, ran = ? WHERE id = 1", f.last, db.Micros(tick.Engine)),
			"note the fan-out",
		)
	})
	if err != nil {
		return notify.Fanned{}, err
	}

	out.Due, err = s.hasDueDeliveries(ctx, tick)
	return out, err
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

// pendingMessages returns the oldest fanBatch messages of the outbox that have not been fanned out.
func pendingMessages(tx *gorm.DB) ([]notify.Message, error) {
	return db.Gather(tx, "the outbox", db.ScanBody[notify.Message],
		"SELECT body FROM outbox WHERE fanned = 9223372036854775807 ORDER BY at, source LIMIT ?", fanBatch)
}

// fanOut is the state of one transaction of FanOut.
type fanOut struct {
	tick      notify.Tick
	calendar  *calendar.Calendar
	day       string
	people    *audience
	choices   map[string]notify.Choice
	plans     map[string]notify.Plan // by unit
	templates map[notify.Kind]notify.Words
	ended     map[string]bool // tasks and incidents, by id
	salts     deliverySalts
	warnings  notify.Warnings

	last    int64           // the newest delivery number
	made    map[string]bool // the ids of the deliveries in rows
	rows    []deliveryRow
	settled db.Tuples // the outbox keys of the handled messages, each with its number of recipients
	nobody  int       // how many messages had no recipient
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

// addForUsers marks m as fanned out and, unless m is obsolete, adds its deliveries to all holders and deputies not in
// m.Except. Nobody is warned of one deadline twice.
func (f *fanOut) addForUsers(m notify.Message) error {
	people := f.people.recipientsOf(m, nil)
	if len(people) == 0 {
		f.nobody++
	}
	f.markFannedOut(m, len(people))
	if m.Obsolete(f.ended) {
		return nil
	}

	m = m.Without(f.ended)
	for _, p := range people {
		if slices.Contains(m.Except, p.User) || f.warnings.Repeats(m, p) {
			continue
		}
		letter, err := f.templates[m.Kind].Render(notify.FieldsOf(m, p))
		if err != nil {
			return fmt.Errorf("template %s: %w", m.Kind, err)
		}
		for _, d := range notify.FanOut(m, p, f.choices[p.User], f.plans[m.To.Unit].Route(m.Kind), letter, f.tick) {
			if d, err = d.WithoutGistForGroups(f.templates[m.Kind]); err != nil {
				return fmt.Errorf("template %s: %w", m.Kind, err)
			}
			if err := f.add(d); err != nil {
				return err
			}
		}
	}

	return nil
}

// addForExternal marks m as fanned out, and adds its delivery to a recipient without an account if m names a channel.
func (f *fanOut) addForExternal(m notify.Message) error {
	f.markFannedOut(m, 1) // no post is vacant
	if m.External.Channel == "" {
		return nil
	}
	return f.add(notify.ExternalDelivery(m, f.tick))
}

// add gives a delivery its id and number, and collects it for write. It skips a duplicate.
func (f *fanOut) add(d notify.Delivery) error {
	d.ID = f.salts.deriveID(d)
	if f.made[d.ID] {
		return nil
	}
	f.made[d.ID] = true
	f.warnings.Add(d, f.calendar)
	f.last++
	row, err := newDeliveryRow(d, f.last, f.tick.Engine)
	f.rows = append(f.rows, row)
	return err
}

// markFannedOut collects m and its number of recipients in f.settled, so that write marks m in the
// outbox as fanned out.
func (f *fanOut) markFannedOut(m notify.Message, people int) {
	f.settled = append(f.settled, []any{m.Source, m.To.Unit, string(m.To.Role), m.To.User, strconv.Itoa(people)})
}

// write inserts the collected deliveries, and marks their messages in the outbox as fanned out.
func (f *fanOut) write(script *db.Script) error {
	if err := db.Insert(script, insertDeliveries, f.rows, deliveryRow.values); err != nil {
		return fmt.Errorf("write the deliveries: %w", err)
	}
	err := script.Add(`UPDATE outbox SET fanned = ?, told = CAST(v.column5 AS BIGINT) FROM (VALUES ?) v
		WHERE source = v.column1 AND unit = v.column2 AND role = v.column3 AND user_id = v.column4`,
		db.Micros(f.tick.Engine), f.settled)
	return db.Wrap(err, "settle the outbox")
}
