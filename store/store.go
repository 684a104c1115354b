package store

import (
	"context"
	"database/sql"
	"embed"
	"io/fs"
	"time"

	"go.opentelemetry.io/otel/trace"

	"gongzhi/internal/features/elections/count"
	"gongzhi/internal/features/elections/electorate"
	"gongzhi/internal/features/polls/ballot"
	"gongzhi/internal/features/purchases/bidding"
	"gongzhi/internal/features/purchases/contracts"
	"gongzhi/internal/groupcommit"
	"gongzhi/procedure"
	bidrows "gongzhi/store/bidding"
	contractrows "gongzhi/store/contracts"
	"gongzhi/store/counts"
	"gongzhi/store/db"
	"gongzhi/store/electorates"
	"gongzhi/store/polls"
	"gongzhi/store/rolls"
)

// Options says which database to open and what the store may not look up itself.
type Options struct {
	// URL is "sqlite:/path/gongzhi.db" or a PostgreSQL URL.
	URL string
	// Now is the engine's time: when commands are stored, sessions end and logins are locked. nil means time.Now.
	// Case time comes with events and never from here.
	Now func() time.Time
	// Kinds names procedures on the rows that readers get: 社区工作准入.
	Kinds map[procedure.Kind]string
	// Catalog are the procedures of the program, before those that districts publish.
	Catalog []procedure.Procedure
	// Intakes know the texts of their cases. The store asks those that are a procedure.Lister or a procedure.Recaller.
	Intakes map[procedure.Kind]procedure.Intake
	// Traces, if there are any, follow statements.
	Traces trace.TracerProvider
	// KeepAudit is how long the record of what is done outside of cases is kept. 0: for ever.
	KeepAudit time.Duration
	// AllowUnsafe opens a PostgreSQL that may lose what it confirmed. Only for the control of a durability test.
	AllowUnsafe bool
}

// Store reads and writes. Its read methods are those of Reader.
type Store struct {
	*reads
	*pollWriter
	*countWriter
	*rollWriter
	*contractWriter
	*bidWriter
	db        *db.DB
	safe      *rolls.Safe
	now       func() time.Time
	keepAudit time.Duration
	appends   *groupcommit.Writer[*addition]
}

// Reader reads. It has no method that writes, and on SQLite its connections cannot.
type Reader struct {
	*pollReader
	*countReader
	*rollReader
	*contractReader
	*bidReader
	db    *db.Reader
	kinds map[procedure.Kind]string
	vault *vault // see SealWith

	intakes   map[procedure.Kind]procedure.Intake
	published *published
}

// What is embedded has names of its own here, because Store has a method of the name Reader.
type (
	reads      = Reader
	pollReader = polls.Reader
	pollWriter = polls.Writer

	countReader = counts.Reader
	countWriter = counts.Writer

	rollReader = electorates.Reader
	rollWriter = electorates.Writer

	contractReader = contractrows.Reader
	contractWriter = contractrows.Writer

	bidReader = bidrows.Reader
	bidWriter = bidrows.Writer
)

var (
	_ ballot.Store = (*Store)(nil)
	_ count.Store  = (*Store)(nil)

	_ electorate.Store = (*Store)(nil)
	_ contracts.Store  = (*Store)(nil)
	_ bidding.Store    = (*Store)(nil)
)

// Number 0009 is missing, and stays so: goose refuses a number that turns up below one that a database has been through.
//
//go:embed migrations
var migrations embed.FS

// schema is the folder of migrations: one text for both databases.
func schema() fs.FS {
	files, err := fs.Sub(migrations, "migrations")
	if err != nil {
		panic(err) // the name is right
	}
	return files
}

// Migrate brings the database at url to the schema of this program. It is safe to repeat, and to run from several processes at once.
func Migrate(ctx context.Context, url string) error { return db.Migrate(ctx, url, schema()) }

// Open opens a migrated database. It refuses an unmigrated, older or newer schema, and a PostgreSQL whose settings may
// lose what it confirmed.
func Open(ctx context.Context, o Options) (*Store, error) {
	from := db.Options{URL: o.URL, Migrations: schema(), AllowUnsafe: o.AllowUnsafe}
	if o.Traces != nil {
		from.Tracer = o.Traces.Tracer("gongzhi/store")
	}
	opened, err := db.Open(ctx, from)
	if err != nil {
		return nil, err
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	safe := &rolls.Safe{}
	s := &Store{
		reads: &Reader{pollReader: polls.NewReader(opened.Reader, safe), countReader: counts.NewReader(opened.Reader),
			rollReader: electorates.NewReader(opened.Reader, safe), contractReader: contractrows.NewReader(opened.Reader),
			bidReader: bidrows.NewReader(opened.Reader, safe), db: opened.Reader, kinds: o.Kinds, intakes: o.Intakes,
			published: newPublished(o.Catalog)},
		pollWriter: polls.NewWriter(opened, safe, o.Now, attach, audit), countWriter: counts.NewWriter(opened), rollWriter: electorates.NewWriter(opened, safe),
		contractWriter: contractrows.NewWriter(opened), bidWriter: bidrows.NewWriter(opened, safe, audit),
		db: opened, safe: safe, now: o.Now, keepAudit: o.KeepAudit,
	}
	s.appends = newAppends(s.additions)
	return s, nil
}

// Reader returns the part of the store that cannot write.
func (s *Store) Reader() *Reader { return s.reads }

// Close ends all connections, after the appends that have begun.
func (s *Store) Close() error {
	s.appends.Wait()
	return s.db.Close()
}

// Ping tells whether the database answers.
func (r *Reader) Ping(ctx context.Context) error { return r.db.Ping(ctx) }

// Vitals are the figures of the database itself.
func (s *Store) Vitals(ctx context.Context) (db.Vitals, error) { return s.db.Vitals(ctx) }

// Pools are the connections to the database, by what they are for.
func (s *Store) Pools() (map[string]*sql.DB, error) { return s.db.Pools() }
