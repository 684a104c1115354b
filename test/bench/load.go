package main

import (
	"context"
	"crypto/sha256"
	"database/sql"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"strconv"
	"strings"
	"time"

	_ "github.com/jackc/pgx/v5/stdlib" // the driver «pgx»

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
)

// loader fills a database with very many cases. What was filed is inserted many at once, as StartCase would have left
// it; the records go through the store, where those of up to 64 cases share a transaction.
type loader struct {
	*maker
	store *stores.Store
	raw   *rawDB
	areas []*area
	mixed bool // load invents the kinds of districtKinds, not only applications
	last  map[series]int
	n     int // the number of the invented cases so far
}

// loaded says what was loaded.
type loaded struct {
	numbers []string
	events  int
	took    time.Duration
}

// load invents n cases; fate chooses what becomes of each, given how many events there are before it.
func (l *loader) load(ctx context.Context, b *bench, n int, fate func(i, events int) fate) (loaded, error) {
	return l.loadEach(ctx, n, func(i, events int) invented {
		c := invented{seed: b.seed, index: l.n, area: l.areas[0], kind: admission.Kind, fate: fate(i, events)}
		if l.mixed {
			c.kind = districtKinds[i%len(districtKinds)]
		}
		c.open = c.fate != declined
		if l.n%10 >= 6 {
			c.area = l.areas[1]
		}
		return c
	})
}

// loadEach loads the n cases that plan describes.
func (l *loader) loadEach(ctx context.Context, n int, plan func(i, events int) invented) (loaded, error) {
	out := loaded{}
	began := time.Now()
	const atOnce = 512
	for first := 0; first < n; first += atOnce {
		list := make([]filed, min(atOnce, n-first))
		for i := range list {
			var err error
			if list[i], err = l.invent(plan(first+i, out.events)); err != nil {
				return out, err
			}
			l.n++
			out.numbers = append(out.numbers, list[i].command.Case)
			out.events += len(list[i].events)
		}

		if err := l.raw.insertFilings(ctx, list); err != nil {
			return out, err
		}

		err := crowd(ctx, 128, len(list), func(ctx context.Context, _, i int) error {
			_, err := l.store.Append(ctx, list[i].command.Case, list[i].events)
			return err
		})
		if err != nil {
			return out, err
		}
	}

	for of, n := range l.last {
		if err := l.store.SetCounter(ctx, of.district, of.prefix, of.year, int64(n)); err != nil {
			return out, err
		}
	}

	out.took = time.Since(began)
	return out, nil
}

// series is a sequence of case numbers.
type series struct {
	district, prefix string
	year             int
}

// ownNumbers is more than the demonstration has used up.
const ownNumbers = 100

// filed is one case to be loaded.
type filed struct {
	command record.Command
	title   string
	form    []byte
	events  []procedure.Event
	later   []record.Command // the commands after the filing
}

func (l *loader) invent(c invented) (filed, error) {
	sc := l.script(c)
	in, err := sc.filing()
	if err != nil {
		return filed{}, err
	}

	of := series{c.area.code, in.Prefix, calendar.DateOf(in.Command.At).Year}
	l.last[of] = max(l.last[of], ownNumbers) + 1
	command := in.Command
	command.Case = fmt.Sprintf("%s-%s-%d-%03d", of.district, of.prefix, of.year, l.last[of])
	command.Filing.Case, command.Filing.Command = command.Case, command.ID
	command.State, command.Stored = record.CommandPending, command.At
	events, err := sc.record(command, in.Title)
	if err != nil {
		return filed{}, err
	}

	var form any // its keys in order, as the store keeps them
	if err := json.Unmarshal(in.Form, &form); err != nil {
		return filed{}, err
	}
	ordered, err := json.Marshal(form)
	return filed{command: command, title: in.Title, form: ordered, events: events, later: sc.commands}, err
}

// rawDB is a connection beside the product.
type rawDB struct {
	*sql.DB
	mark string // before the number of a parameter
}

func openRaw(address string, connections int) (*rawDB, error) {
	driver := "pgx"
	mark := "$"
	dsn := address
	if file, ok := strings.CutPrefix(address, "sqlite:"); ok {
		q := url.Values{
			"_txlock": {"immediate"},
			"_pragma": {"busy_timeout(10000)", "journal_mode(WAL)", "synchronous(FULL)", "foreign_keys(1)"},
		}
		driver = "sqlite"
		mark = "?"
		dsn = "file:" + file + "?" + q.Encode()
		connections = 1 // more would only wait for each other's lock
	}

	db, err := sql.Open(driver, dsn)
	if err != nil {
		return nil, err
	}
	db.SetMaxOpenConns(connections)
	db.SetMaxIdleConns(connections)
	return &rawDB{db, mark}, nil
}

// insert writes rows into a table with one statement.
func (r *rawDB) insert(ctx context.Context, tx *sql.Tx, into string, rows [][]any) error {
	var text strings.Builder
	var args []any
	text.WriteString(into + " VALUES ")

	for i, row := range rows {
		if i > 0 {
			text.WriteByte(',')
		}
		for n, v := range row {
			text.WriteString(map[bool]string{true: "(", false: ","}[n == 0])
			args = append(args, v)
			text.WriteString(r.mark + strconv.Itoa(len(args)))
		}
		text.WriteByte(')')
	}

	_, err := tx.ExecContext(ctx, text.String(), args...)
	return err
}

// insertFilings stores what was filed, and the commands that filed it; the store marks them as done when
// their events come.
func (r *rawDB) insertFilings(ctx context.Context, list []filed) (err error) {
	tx, err := r.BeginTx(ctx, nil)
	if err != nil {
		return err
	}

	defer func() {
		if err != nil {
			err = errors.Join(err, tx.Rollback())
		}
	}()

	var commands, filings [][]any
	for _, f := range list {
		for _, c := range append([]record.Command{f.command}, f.later...) {
			body, err := json.Marshal(c)
			if err != nil {
				return err
			}
			commands = append(commands, []any{
				c.ID, c.Case, c.Request, string(body), "pending", 0, 0, "", "", "", "", c.At.UnixMicro(), 0,
			})
		}

		c, sum := f.command, sha256.Sum256(f.form)
		filings = append(filings, []any{
			c.Case,
			c.ID,
			f.title,
			string(f.form),
			hex.EncodeToString(sum[:]),
			"",
			"[]",
			c.At.UnixMicro(),
		})
	}

	err = r.insert(ctx,
		tx,
		`INSERT INTO commands
		(id, case_number, request, body, state, joined_seq, seq, code, reason, refusal, kept, stored, attempts)`,
		commands,
	)
	if err != nil {
		return err
	}

	err = r.insert(ctx, tx,
		"INSERT INTO filings (case_number, command, title, form, form_hash, reapplies, files, at)", filings)
	if err != nil {
		return err
	}

	return tx.Commit()
}
