package db

import (
	"bytes"
	"encoding/binary"
	"io"
	"strings"

	"github.com/jackc/pgx/v5"
	"gorm.io/gorm/clause"
)

// Bulk is very many rows of one table, to be written in the fastest way that the database has. One goroutine may fill
// it while another uses the transaction.
type Bulk struct {
	script  *Script
	table   string
	columns []string
	rows    [][]any // for SQLite
	encoded []byte  // for PostgreSQL
}

// The binary format of COPY. pgx writes it too, but looks for the way to encode each value anew: an eighth of the
// program's work on a roll.
const copyHeader, copyTrailer = "PGCOPY\n\xff\r\n\x00" + "\x00\x00\x00\x00" + "\x00\x00\x00\x00", "\xff\xff"

// Bulk starts a bulk insert into a table. The names of the columns are separated by spaces.
func (script *Script) Bulk(table, columns string) *Bulk {
	return &Bulk{script: script, table: table, columns: strings.Fields(columns)}
}

// Row buffers a row for Write: string for TEXT, []byte for BYTEA, int64 for BIGINT, bool for BOOLEAN. Any
// other type panics.
func (b *Bulk) Row(values ...any) {
	if b.script.conn == nil {
		b.rows = append(b.rows, Map(values, cloneValue))
		return
	}

	order := binary.BigEndian
	out := order.AppendUint16(b.encoded, uint16(len(values)))
	for _, value := range values {
		switch v := value.(type) {
		case string:
			out = append(order.AppendUint32(out, uint32(len(v))), v...)
		case []byte:
			out = append(order.AppendUint32(out, uint32(len(v))), v...)
		case int64:
			out = order.AppendUint64(order.AppendUint32(out, 8), uint64(v))
		case bool:
			out = append(order.AppendUint32(out, 1), 0)
			if v {
				out[len(out)-1] = 1
			}
		default:
			panic(notBulk)
		}
	}

	b.encoded = out
}

const notBulk = "db: Bulk does not know the type of a value"

// cloneValue copies a value, so that the arguments of Row need not escape to the heap.
func cloneValue(value any) any {
	switch v := value.(type) {
	case string:
		return v
	case []byte:
		return append([]byte{}, v...)
	case int64:
		return v
	case bool:
		return v
	}
	panic(notBulk)
}

// Write inserts the buffered rows immediately, ahead of the script's queued statements, and empties the buffer
// even if it fails.
func (b *Bulk) Write() error {
	defer func() { b.rows, b.encoded = nil, b.encoded[:0] }()

	tx := b.script.TX
	for piece := range Pieces(b.rows) {
		err := tx.Exec("INSERT INTO ? ?", clause.Table{Name: b.table}, clause.Values{
			Columns: clauseColumns(b.columns),
			Values:  piece,
		}).Error
		if err != nil {
			return err
		}
	}

	if len(b.encoded) == 0 {
		return nil
	}

	return b.script.withPgxConn(func(conn *pgx.Conn) error {
		all := io.MultiReader(strings.NewReader(copyHeader), bytes.NewReader(b.encoded), strings.NewReader(copyTrailer))
		_, err := conn.PgConn().CopyFrom(tx.Statement.Context, all,
			"COPY "+b.table+" ("+strings.Join(b.columns, ", ")+") FROM STDIN BINARY")
		return err
	})
}
