package store

import (
	"context"
	"database/sql"
	"fmt"
	"slices"
	"strconv"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/procedure"
	"gongzhi/store/db"
)

// fanBatch is how many messages one transaction fans out.
const fanBatch = 500

// FanOut turns messages of the outbox into deliveries to today's holders of the post and their deputies, at most 500 messages in one
// transaction. Only one process runs it at a time.
func (s *Store) FanOut(ctx context.Context, t notify.Tick) (notify.Fanned, error) {
	var out notify.Fanned
	mobiles, err := s.pendingMobiles(ctx, t)
	if err != nil {
		return out, err
	}
	err = s.db.Script(ctx, func(c *db.Script) error {
		out = notify.Fanned{}
		last, err := s.lockOutbox(c.TX)
		if err != nil {
			return err
		}
		messages, err := pendingMessages(c.TX)
		if err != nil {
			return err
		}
		read := len(messages)
		messages = slices.DeleteFunc(messages, func(m notify.Message) bool { // it has come since the numbers were read
			_, known := mobiles[m.Case]
			return m.Kind.ForResident() && t.Ready(notify.SMS) && !known
		})
		f := fanOut{tick: t, day: calendar.DateOf(t.Case).String(), last: last, made: map[string]bool{}}
		if len(messages) > 0 {
			if err := f.prepare(s.reads, c.TX, messages); err != nil {
				return err
			}
			for _, m := range messages {
				if m.Kind.ForResident() {
					err = s.fanResident(c.TX, &f, m, mobiles[m.Case])
				} else {
					err = f.fan(m)
				}
				if err != nil {
					return err
				}
			}
			if err := f.write(c); err != nil {
				return err
			}
		}
		out.Messages = len(messages)
		out.Deliveries = len(f.rows)
		out.Nobody = f.nobody
		out.More = read == fanBatch || read > len(messages)
		if err := c.Add("UPDATE outbox_head SET last = ?, ran = ? WHERE id = 1", f.last, db.Micros(t.Engine)); err != nil {
			return fmt.Errorf("note the fan-out: %w", err)
		}
		return nil
	})
	if err != nil {
		return notify.Fanned{}, err
	}
	out.Due, err = s.due(ctx, t)
	return out, err
}

// lockOutbox keeps every other fan-out waiting until this transaction ends, and returns the number of the newest delivery.
func (s *Store) lockOutbox(tx *gorm.DB) (int64, error) {
	text := "SELECT last FROM outbox_head WHERE id = 1"
	if s.db.Postgres() {
		text += " FOR UPDATE"
	}
	var last int64
	if err := tx.Raw(text).Row().Scan(&last); err != nil {
		return 0, fmt.Errorf("lock the outbox: %w", err)
	}
	return last, nil
}

func pendingMessages(tx *gorm.DB) ([]notify.Message, error) {
	var list []notify.Message
	err := db.Each(tx, func(rows *sql.Rows) error {
		var body string
		if err := rows.Scan(&body); err != nil {
			return err
		}
		m, err := db.Decode[notify.Message](body)
		list = append(list, m)
		return err
	}, "SELECT body FROM outbox WHERE fanned = 9223372036854775807 ORDER BY at, source LIMIT ?", []any{fanBatch})
	if err != nil {
		return nil, fmt.Errorf("read the outbox: %w", err)
	}
	return list, nil
}

// fanOut is one transaction's work.
type fanOut struct {
	tick    notify.Tick
	day     string
	posts   map[[2]string][]notify.Person // who holds a post, by unit and role
	named   map[string]notify.Person      // accounts in use that hold any post
	deputy  map[string][]deputy           // by delegator
	kept    keptStaff
	choices map[string]notify.Choice
	plans   map[string]notify.Plan // by unit
	words   map[notify.Kind]notify.Words
	ended   map[string]bool // tasks that have closed, by id

	last   int64
	made   map[string]bool
	rows   []deliveryRow
	told   db.Tuples
	nobody int
}

// deputy is one who looks after the posts of another (代理).
type deputy struct {
	notify.Person
	kinds []procedure.Kind
}

// prepare reads everything that the messages need, in a few statements whatever their number.
func (f *fanOut) prepare(r *Reader, tx *gorm.DB, messages []notify.Message) error {
	var err error
	if err = f.readHolders(tx, messages); err != nil {
		return fmt.Errorf("read who holds the posts: %w", err)
	}
	if err = f.readDeputies(tx); err != nil {
		return fmt.Errorf("read the delegations: %w", err)
	}
	if f.kept, err = readKeptStaff(tx, messages, f.day); err != nil {
		return fmt.Errorf("read from whom the cases are kept: %w", err)
	}
	var users []string
	for _, people := range f.posts {
		for _, p := range people {
			users = append(users, p.User)
		}
	}
	for user := range f.named {
		users = append(users, user)
	}
	for _, list := range f.deputy {
		for _, d := range list {
			users = append(users, d.User)
		}
	}
	if f.choices, err = r.recipients(tx, users); err != nil {
		return err
	}
	if f.plans, err = readRoutes(tx, messages); err != nil {
		return err
	}
	if f.ended, err = readEnded(tx, messages); err != nil {
		return err
	}
	f.words, err = allWords(tx)
	return err
}

func (f *fanOut) readHolders(tx *gorm.DB, messages []notify.Message) error {
	f.posts, f.named = map[[2]string][]notify.Person{}, map[string]notify.Person{}
	posts, users := db.Tuples{}, []string{}
	seen := map[[2]string]bool{}
	for _, m := range messages {
		if m.To.User != "" {
			users = append(users, m.To.User)
			continue
		}
		key := [2]string{m.To.Unit, string(m.To.Role)}
		if !seen[key] {
			seen[key] = true
			posts = append(posts, []any{key[0], key[1]})
		}
	}
	if len(posts) > 0 {
		err := db.Each(tx, func(rows *sql.Rows) error {
			var key [2]string
			var p notify.Person
			err := rows.Scan(&key[0], &key[1], &p.User, &p.Name)
			f.posts[key] = append(f.posts[key], p)
			return err
		}, `SELECT DISTINCT posts.unit, posts.role, users.id, users.name FROM posts JOIN users ON users.id = posts.user_id
			WHERE NOT users.disabled AND posts.from_day <= ? AND (posts.to_day = '' OR posts.to_day >= ?)
				AND (posts.unit, posts.role) IN (VALUES ?)
			ORDER BY posts.unit, posts.role, users.id`, []any{f.day, f.day, posts})
		if err != nil {
			return err
		}
	}
	if len(users) == 0 {
		return nil
	}
	return db.Each(tx, func(rows *sql.Rows) error {
		var p notify.Person
		err := rows.Scan(&p.User, &p.Name)
		f.named[p.User] = p
		return err
	}, `SELECT id, name FROM users WHERE NOT disabled AND id IN ? AND EXISTS (SELECT 1 FROM posts WHERE posts.user_id = users.id
		AND posts.from_day <= ? AND (posts.to_day = '' OR posts.to_day >= ?))`, []any{users, f.day, f.day})
}

func (f *fanOut) readDeputies(tx *gorm.DB) error {
	f.deputy = map[string][]deputy{}
	names := map[string]string{}
	for _, people := range f.posts {
		for _, p := range people {
			names[p.User] = p.Name
		}
	}
	for user, p := range f.named {
		names[user] = p.Name
	}
	if len(names) == 0 {
		return nil
	}
	from := make([]string, 0, len(names))
	for user := range names {
		from = append(from, user)
	}
	return db.Each(tx, func(rows *sql.Rows) error {
		var giver, kinds string
		var d deputy
		if err := rows.Scan(&giver, &kinds, &d.User, &d.Name); err != nil {
			return err
		}
		d.For = names[giver]
		var err error
		d.kinds, err = db.Decode[[]procedure.Kind](kinds)
		f.deputy[giver] = append(f.deputy[giver], d)
		return err
	}, `SELECT delegations.from_user, delegations.kinds, users.id, users.name FROM delegations JOIN users ON users.id = delegations.to_user
		WHERE NOT users.disabled AND delegations.revoked = ? AND delegations.begin_day <= ? AND delegations.end_day >= ?
			AND delegations.from_user IN ?
		ORDER BY delegations.from_user, users.id`, []any{db.Never, f.day, f.day, from})
}

// people are those who are told of a message: the holders first, then who looks after them. Everybody once.
func (f *fanOut) people(m notify.Message) []notify.Person {
	holders := f.posts[[2]string{m.To.Unit, string(m.To.Role)}]
	if m.To.User != "" {
		holders = nil
		if p, ok := f.named[m.To.User]; ok {
			holders = []notify.Person{p}
		}
	}
	var list []notify.Person
	seen := map[string]bool{}
	add := func(p notify.Person) {
		if !seen[p.User] && !f.kept.hides(m, p.User) {
			seen[p.User] = true
			list = append(list, p)
		}
	}
	for _, p := range holders {
		add(p)
	}
	for _, p := range holders {
		for _, d := range f.deputy[p.User] {
			if covers(d.kinds, m.Procedure) {
				add(d.Person)
			}
		}
	}
	return list
}

// covers tells whether a delegation is for a procedure: an empty list is for every one.
func covers(kinds []procedure.Kind, kind procedure.Kind) bool {
	for _, k := range kinds {
		if k == kind {
			return true
		}
	}
	return len(kinds) == 0
}

func (f *fanOut) fan(m notify.Message) error {
	people := f.people(m)
	if len(people) == 0 {
		f.nobody++
	}
	f.settle(m, len(people))
	if f.ended[m.Task] {
		return nil
	}
	for _, p := range people {
		if slices.Contains(m.Except, p.User) {
			continue
		}
		letter, err := f.words[m.Kind].Write(notify.FieldsOf(m, p))
		if err != nil {
			return fmt.Errorf("template %s: %w", m.Kind, err)
		}
		for _, d := range notify.Fan(m, p, f.choices[p.User], f.plans[m.To.Unit].Route(m.Kind), letter, f.tick) {
			if err := f.add(d); err != nil {
				return err
			}
		}
	}
	return nil
}

func (f *fanOut) add(d notify.Delivery) error {
	if f.made[d.ID] {
		return nil
	}
	f.made[d.ID] = true
	f.last++
	row, err := newDeliveryRow(d, f.last, f.tick.Engine)
	f.rows = append(f.rows, row)
	return err
}

// settle notes that a message has been fanned out to a number of people.
func (f *fanOut) settle(m notify.Message, people int) {
	f.told = append(f.told, []any{m.Source, m.To.Unit, string(m.To.Role), m.To.User, strconv.Itoa(people)})
}

func (f *fanOut) write(c *db.Script) error {
	if err := db.Insert(c, insertDeliveries, f.rows, deliveryRow.values); err != nil {
		return fmt.Errorf("write the deliveries: %w", err)
	}
	err := c.Add(`UPDATE outbox SET fanned = ?, told = CAST(v.column5 AS BIGINT) FROM (VALUES ?) v
		WHERE source = v.column1 AND unit = v.column2 AND role = v.column3 AND user_id = v.column4`, db.Micros(f.tick.Engine), f.told)
	if err != nil {
		return fmt.Errorf("settle the outbox: %w", err)
	}
	return nil
}
