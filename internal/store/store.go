package store

import (
	"context"
	"database/sql"
	"embed"
	"io/fs"
	"sync/atomic"
	"time"

	"go.opentelemetry.io/otel/trace"

	"gongzhi/internal/platform/groupcommit"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/rolls"
)

// Options configures Open.
type Options struct {
	// URL is "sqlite:/path/gongzhi.db" or a PostgreSQL URL.
	URL string
	// Now is the engine's time: when commands are stored, sessions end and logins are locked. nil means time.Now.
	// Case time comes with events and never from here.
	Now func() time.Time
	// Kinds names procedures on the rows that readers get: 社区工作准入.
	Kinds map[procedure.Kind]string
	// Catalog has the built-in procedures. Reader.Catalog adds those that districts publish.
	Catalog []procedure.Procedure
	// Intakes know the texts of their cases. The store calls only their functions for notices and for the list.
	Intakes map[procedure.Kind]hook.Intake
	// Traces, if set, gets spans for the statements of traced requests.
	Traces trace.TracerProvider
	// KeepAudit is the retention period of the audit log. 0: for ever.
	KeepAudit time.Duration
	// AllowUnsafe opens a PostgreSQL that may lose what it confirmed. Only for the control of a durability test.
	AllowUnsafe bool
	// Inspect is for a caller that only reads and must leave the files as they are.
	Inspect bool
}

// Store reads and writes. Its read methods are those of Reader.
type Store struct {
	*reads
	db        *db.DB
	now       func() time.Time
	keepAudit time.Duration
	appends   *groupcommit.Writer[*pendingAppend]

	dailyAudits *groupcommit.Writer[*pendingDailyAudit]
	audited     auditedActs

	voterReach atomic.Pointer[VoterReach]
}

// Reader has the methods that only read. On SQLite its connections cannot write.
type Reader struct {
	db       *db.Reader
	safe     *rolls.Safe
	personal personalRegistry
	kinds    map[procedure.Kind]string
	vault    *Vault // see EncryptWith

	intakes   map[procedure.Kind]hook.Intake
	published *publishedCache
}

// reads names the embedded Reader, because Store has a method called Reader.
type reads = Reader

// Number 0009 is missing, and stays so: goose refuses a number that turns up below one that a database
// has been through.
//
//go:embed migrations
var migrations embed.FS

// Schema returns the migrations. The same text serves both databases.
func Schema() fs.FS {
	files, err := fs.Sub(migrations, "migrations")
	if err != nil {
		panic(err) // the name is right
	}
	return files
}

// Migrate brings the database at url to the schema of this program. It is safe to repeat, and to run from several
// processes at once.
func Migrate(ctx context.Context, url string) error { return db.Migrate(ctx, url, Schema()) }

// Open opens a migrated database. It refuses a missing, older or incompatible newer schema, and, without o.AllowUnsafe,
// a PostgreSQL whose settings may lose confirmed commits.
func Open(ctx context.Context, o Options) (*Store, error) {
	from := db.Options{URL: o.URL, Migrations: Schema(), AllowUnsafe: o.AllowUnsafe, Inspect: o.Inspect}
	if o.Traces != nil {
		from.Tracer = o.Traces.Tracer("gongzhi/internal/store")
	}
	opened, err := db.Open(ctx, from)
	if err != nil {
		return nil, err
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	return newStore(opened, o), nil
}

// Unopened returns a store without a database. Modules can be built on it to describe the API; no query may be run.
func Unopened() *Store { return newStore(&db.DB{}, Options{}) }

func newStore(d *db.DB, o Options) *Store {
	s := &Store{
		reads: &Reader{
			db:        d.Reader,
			safe:      &rolls.Safe{},
			kinds:     o.Kinds,
			intakes:   o.Intakes,
			published: newPublishedCache(o.Catalog),
		},
		db:        d,
		now:       o.Now,
		keepAudit: o.KeepAudit,
	}

	s.appends = newAppendWriter(s.appendTracedBatch)
	s.dailyAudits = newDailyAuditWriter(s.appendDailyAudits)
	s.RegisterPersonal("private fields", s.privateRetention())
	return s
}

// Reader returns the part of the store that cannot write.
func (s *Store) Reader() *Reader { return s.reads }

// Close ends all connections, after the appends that have begun.
func (s *Store) Close() error {
	s.appends.Wait()
	s.dailyAudits.Wait()
	return s.db.Close()
}

// Ping checks that the database answers.
func (r *Reader) Ping(ctx context.Context) error { return r.db.Ping(ctx) }

// Vitals returns the database's health figures.
func (s *Store) Vitals(ctx context.Context) (db.Vitals, error) { return s.db.Vitals(ctx) }

// Pools returns the connection pools by purpose.
func (s *Store) Pools() (map[string]*sql.DB, error) { return s.db.Pools() }
