package notifystore

import (
	"cmp"
	"database/sql"
	"fmt"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// audience has the users who hold, on one day, the posts that some messages are addressed to.
type audience struct {
	day    string
	posts  map[[2]string][]notify.Person // who holds a post, by unit and role
	named  map[string]namedPerson        // accounts in use that hold any post
	deputy map[string][]deputy           // by delegator
	hidden hiddenCases
}

// namedPerson is a user whom a message names, with the units and roles of that user's posts.
type namedPerson struct {
	notify.Person
	posts []record.Post
}

// holdsPostFor reports whether p still holds the post that m is addressed to. It is always true if m has no case or no
// unit, or is news of a vote without m.FiledAs, which also goes to helpers from other units.
func (p namedPerson) holdsPostFor(m notify.Message) bool {
	if m.Case == "" || m.To.Unit == "" || (m.Kind == notify.VoteNews && m.FiledAs == "") {
		return true
	}
	role := cmp.Or(m.To.Role, m.FiledAs)
	return slices.ContainsFunc(p.posts, func(post record.Post) bool {
		return post.Unit == m.To.Unit &&
			(post.Carries(role) || (role == "" && (m.Task == "" || !post.Role.IsReadOnly())))
	})
}

// deputy is a user who acts for another under a delegation (代理).
type deputy struct {
	notify.Person
	kinds []procedure.Kind // the delegated procedures; empty: all
}

// readAudience loads who may get the messages on a day: the holders, their deputies, and the staff from whom
// cases are hidden.
func readAudience(tx *gorm.DB, messages []notify.Message, day string) (*audience, error) {
	a := &audience{day: day}
	var err error
	if err = a.readHolders(tx, messages); err != nil {
		return nil, fmt.Errorf("read who holds the posts: %w", err)
	}
	if err = a.readDeputies(tx); err != nil {
		return nil, fmt.Errorf("read the delegations: %w", err)
	}
	if a.hidden, err = readHiddenCases(tx, messages, day); err != nil {
		return nil, fmt.Errorf("read from whom the cases are kept: %w", err)
	}
	return a, nil
}

// users returns everybody in the audience, some more than once.
func (a *audience) users() (users []string) {
	for _, people := range a.posts {
		for _, p := range people {
			users = append(users, p.User)
		}
	}
	users = slices.AppendSeq(users, maps.Keys(a.named))
	for _, list := range a.deputy {
		for _, d := range list {
			users = append(users, d.User)
		}
	}
	return users
}

// readHolders fills a.posts with the holders of the posts that the messages address, and a.named with the
// users that they name.
func (a *audience) readHolders(tx *gorm.DB, messages []notify.Message) error {
	a.posts, a.named = map[[2]string][]notify.Person{}, map[string]namedPerson{}
	posts, users := db.Tuples{}, []string{}
	seen := map[[2]string]bool{}
	for _, m := range messages {
		if m.To.User != "" {
			users = append(users, m.To.User)
		}
		if m.To.User != "" && m.FiledAs == "" {
			continue
		}
		key := [2]string{m.To.Unit, string(cmp.Or(m.To.Role, m.FiledAs))}
		if seen[key] {
			continue
		}
		seen[key] = true
		if !procedure.Role(key[1]).IsOffice() {
			posts = append(posts, []any{key[0], key[1]})
		} else if err := a.readMembers(tx, key); err != nil {
			return err
		}
	}

	if len(posts) > 0 {
		err := db.Each(
			tx,
			func(rows *sql.Rows) error {
				var key [2]string
				var p notify.Person
				err := rows.Scan(&key[0], &key[1], &p.User, &p.Name)
				a.posts[key] = append(a.posts[key], p)
				return err
			},
			`SELECT DISTINCT posts.unit, posts.role, users.id, users.name FROM posts JOIN users ON users.id = posts.user_id
			WHERE NOT users.disabled AND posts.from_day <= ? AND (posts.to_day = '' OR posts.to_day >= ?)
				AND (posts.unit, posts.role) IN (VALUES ?)
			ORDER BY posts.unit, posts.role, users.id`,
			[]any{a.day, a.day, posts},
		)
		if err != nil {
			return err
		}
	}

	if len(users) == 0 {
		return nil
	}
	slices.Sort(users)
	users = slices.Compact(users)

	return db.Each(
		tx,
		func(rows *sql.Rows) error {
			var p notify.Person
			var post record.Post
			err := rows.Scan(&p.User, &p.Name, &post.Unit, &post.Role, &post.Office)
			a.named[p.User] = namedPerson{p, append(a.named[p.User].posts, post)}
			return err
		},
		`SELECT users.id, users.name, posts.unit, posts.role, posts.office FROM users JOIN posts ON posts.user_id = users.id
		WHERE NOT users.disabled AND users.id IN ? AND posts.from_day <= ? AND (posts.to_day = '' OR posts.to_day >= ?)`,
		[]any{users, a.day, a.day},
	)
}

// readMembers adds to a.posts the members of an office, which is given by its unit and role.
func (a *audience) readMembers(tx *gorm.DB, office [2]string) error {
	return db.Each(tx, func(rows *sql.Rows) error {
		var p notify.Person
		var post record.Post
		err := rows.Scan(&p.User, &p.Name, &post.Role, &post.Office)
		if post.Carries(procedure.Role(office[1])) {
			a.posts[office] = record.AppendOnce(a.posts[office], p)
		}
		return err
	}, `SELECT users.id, users.name, posts.role, posts.office FROM posts JOIN users ON users.id = posts.user_id
		WHERE NOT users.disabled AND posts.unit = ? AND posts.from_day <= ? AND (posts.to_day = '' OR posts.to_day >= ?)
		ORDER BY users.id`, []any{office[0], a.day, a.day})
}

// readDeputies fills a.deputy with those who act on a.day for the users that readHolders has found.
func (a *audience) readDeputies(tx *gorm.DB) error {
	a.deputy = map[string][]deputy{}
	names := map[string]string{}
	for _, people := range a.posts {
		for _, p := range people {
			names[p.User] = p.Name
		}
	}

	for user, p := range a.named {
		names[user] = p.Name
	}
	if len(names) == 0 {
		return nil
	}

	from := slices.Collect(maps.Keys(names))
	return db.Each(
		tx,
		func(rows *sql.Rows) error {
			var giver, kinds string
			var d deputy
			if err := rows.Scan(&giver, &kinds, &d.User, &d.Name); err != nil {
				return err
			}
			d.For = names[giver]
			var err error
			d.kinds, err = db.Decode[[]procedure.Kind](kinds)
			a.deputy[giver] = append(a.deputy[giver], d)
			return err
		},
		`SELECT delegations.from_user, delegations.kinds, users.id, users.name FROM delegations JOIN users ON users.id = delegations.to_user
		WHERE NOT users.disabled AND delegations.revoked = ? AND delegations.begin_day <= ? AND delegations.end_day >= ?
			AND delegations.from_user IN ?
		ORDER BY delegations.from_user, users.id`,
		[]any{db.Never, a.day, a.day, from},
	)
}

// recipientsOf returns the users to notify of a message, each once: the holders, then their deputies. It omits
// recused users, their deputies, and users from whom the case is hidden. A personal message goes only to the
// user whom it names.
func (a *audience) recipientsOf(m notify.Message, recused []string) []notify.Person {
	if m.Kind.Personal() {
		return []notify.Person{{User: m.To.User, Name: m.To.UserName}}
	}

	holders := a.holdersOf(m)
	var list []notify.Person
	seen := map[string]bool{}
	for _, user := range recused {
		seen[user] = true
	}

	add := func(p notify.Person) {
		if !seen[p.User] && !a.hidden.hides(m, p.User) {
			seen[p.User] = true
			list = append(list, p)
		}
	}

	for _, p := range holders {
		add(p)
	}
	if m.Kind.IsNews() {
		return list
	}

	for _, p := range holders {
		for _, d := range a.deputy[p.User] {
			if (len(d.kinds) == 0 || slices.Contains(d.kinds, m.Procedure)) && !slices.Contains(recused, p.User) {
				add(d.Person)
			}
		}
	}

	return list
}

// holdersOf returns the user whom m names, or the holders of the addressed post if m names nobody. If the named user
// has left the post, it returns the holders of the role m.FiledAs instead, or nobody if that is empty or the case is
// hidden from a community.
func (a *audience) holdersOf(m notify.Message) []notify.Person {
	if m.To.User == "" {
		return a.posts[[2]string{m.To.Unit, string(m.To.Role)}]
	}
	if p, ok := a.named[m.To.User]; ok && p.holdsPostFor(m) {
		return []notify.Person{p.Person}
	}
	if _, complaint := a.hidden[m.Case]; complaint || m.FiledAs == "" {
		return nil
	}
	return a.posts[[2]string{m.To.Unit, string(m.FiledAs)}]
}
