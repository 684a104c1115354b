package db

import (
	"context"
	"database/sql"
)

// Pools returns the connection pools by purpose.
func (d *DB) Pools() (map[string]*sql.DB, error) {
	writers, err := d.writers.DB()
	if err != nil {
		return nil, err
	}

	readers, err := d.readers.DB()
	if err != nil {
		return nil, err
	}
	if readers != writers {
		return map[string]*sql.DB{"write": writers, "read": readers}, nil
	}

	serial, err := d.serial.DB()
	if err != nil {
		return nil, err
	}
	return map[string]*sql.DB{"all": writers, "append": serial}, nil // names that metrics show: they stay
}

// Vitals are the figures of the database itself.
type Vitals struct {
	Kind    string // sqlite, postgres
	Version string
	Size    int64 // bytes; of SQLite without what is only in its log yet
	// InUse and Limit are the connections of this program.
	InUse, Limit int
	// Clients and MaxClients are the connections of everybody to a database server. SQLite has none: 0.
	Clients, MaxClients int
}

// Vitals returns the database's health figures. Its cost does not grow with the data.
func (d *DB) Vitals(ctx context.Context) (Vitals, error) {
	v := Vitals{Kind: string(d.kind)}
	pools, err := d.Pools()
	if err != nil {
		return v, err
	}

	for _, pool := range pools {
		stats := pool.Stats()
		v.InUse += stats.InUse
		v.Limit += stats.MaxOpenConnections
	}

	if d.Postgres() { // what every role may read, not only a superuser
		err = d.Read(ctx).
			Raw(`SELECT split_part(current_setting('server_version'), ' ', 1), pg_database_size(current_database()),
			(SELECT coalesce(sum(numbackends), 0) FROM pg_stat_database), current_setting('max_connections')::int`).
			Row().
			Scan(&v.Version, &v.Size, &v.Clients, &v.MaxClients)
	} else {
		err = d.Read(ctx).
			Raw("SELECT sqlite_version(), page_count * page_size FROM pragma_page_count(), pragma_page_size()").Row().
			Scan(&v.Version, &v.Size)
	}

	return v, Wrap(err, "ask the database how it is")
}
