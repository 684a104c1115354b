package db

import (
	"context"
	"crypto/sha256"
	"database/sql"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"math/bits"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"
)

// TableSum is the number of a table's rows and a digest of their content. It is the same in both databases, in any
// order of the rows.
type TableSum struct {
	Name   string
	Rows   int64
	digest [4]uint64 // the sum of the rows' SHA-256, modulo 2^256
}

// Digest returns the digest in hexadecimal.
func (t TableSum) Digest() string {
	var b []byte
	for _, word := range t.digest {
		b = binary.BigEndian.AppendUint64(b, word)
	}
	return hex.EncodeToString(b)
}

// add counts a row and adds its hash to the digest.
func (t *TableSum) add(row []any) {
	var b []byte
	for _, value := range row {
		switch v := value.(type) {
		case nil:
			b = append(b, 'n')
		case string:
			b = append(binary.AppendUvarint(append(b, 's'), uint64(len(v))), v...)
		case []byte:
			b = append(binary.AppendUvarint(append(b, 'b'), uint64(len(v))), v...)
		default:
			b = fmt.Appendf(b, "v%v;", v)
		}
	}

	sum, carry := sha256.Sum256(b), uint64(0)
	for i := len(t.digest) - 1; i >= 0; i-- {
		t.digest[i], carry = bits.Add64(t.digest[i], binary.BigEndian.Uint64(sum[8*i:]), carry)
	}
	t.Rows++
}

// table is a table as SQLite describes it.
type table struct {
	name           string
	columns, types []string
}

func quoteName(name string) string { return pgx.Identifier{name}.Sanitize() }

func (t table) selectAll() string {
	return "SELECT " + strings.Join(Map(t.columns, quoteName), ", ") + " FROM " + quoteName(t.name)
}

// listTables returns a SQLite database's tables sorted by name, without those of SQLite, goose and the full-text index.
// It refuses a column of a type that convertValue does not know.
func listTables(ctx context.Context, db *sql.DB) (all []table, _ error) {
	rows, err := db.QueryContext(ctx,
		`SELECT t.name, c.name, upper(c.type) FROM sqlite_master t, pragma_table_info(t.name) c
		WHERE t.type = 'table' AND substr(t.name, 1, 7) <> 'sqlite_' AND substr(t.name, 1, 4) <> 'fts_' AND t.name <> '`+
			versionTable+`' ORDER BY t.name, c.cid`,
	)
	if err != nil {
		return nil, fmt.Errorf("list the tables: %w", err)
	}
	defer rows.Close()

	for rows.Next() {
		var name, column, declared string
		if err := rows.Scan(&name, &column, &declared); err != nil {
			return nil, err
		}
		if !slices.Contains([]string{"TEXT", "BLOB", "BIGINT", "INTEGER", "BOOLEAN"}, declared) { // see convertValue
			return nil, Conflict(CodeDiffers, "表 %s 非本程序创建，或曾被手工修改：%s 的类型是 %s",
				name, column, declared)
		}
		if len(all) == 0 || all[len(all)-1].name != name {
			all = append(all, table{name: name})
		}
		t := &all[len(all)-1]
		t.columns, t.types = append(t.columns, column), append(t.types, declared)
	}

	return all, rows.Err()
}

// tableReader streams the rows of a SQLite table as values for PostgreSQL, and sums them.
type tableReader struct {
	table
	rows *sql.Rows
	sum  TableSum
	err  error // COPY reports only the text of its source's error
}

// readTable calls use with a reader of a table's rows, and returns the count and digest of the rows that it has read.
func readTable(ctx context.Context, db *sql.DB, t table, use func(*tableReader) error) (TableSum, error) {
	rows, err := db.QueryContext(ctx, t.selectAll())
	if err != nil {
		return TableSum{}, fmt.Errorf("read %s: %w", t.name, err)
	}
	defer rows.Close()
	r := &tableReader{table: t, rows: rows, sum: TableSum{Name: t.name}}
	if err := use(r); r.err == nil && err != nil {
		return r.sum, fmt.Errorf("table %s: %w", t.name, err)
	}
	return r.sum, r.err
}

// next returns the next row, and nil after the last.
func (r *tableReader) next() (_ []any, err error) {
	defer func() { r.err = err }()
	if !r.rows.Next() {
		return nil, r.rows.Err()
	}

	row, into := make([]any, len(r.columns)), make([]any, len(r.columns))
	for i := range row {
		into[i] = &row[i]
	}
	if err := r.rows.Scan(into...); err != nil {
		return nil, err
	}

	for i, declared := range r.types {
		if row[i], err = convertValue(declared, row[i]); err != nil {
			return nil, Invalid(CodeValue, "表 %s 第 %d 行的 %s 无法存入 PostgreSQL：%v",
				r.name, r.sum.Rows+1, r.columns[i], err)
		}
	}

	r.sum.add(row)
	return row, nil
}

// convertValue converts a SQLite value to its column's declared type, and fails if it does not fit or
// PostgreSQL cannot store it.
func convertValue(declared string, value any) (any, error) {
	if b, ok := value.([]byte); ok {
		value = string(b)
	}

	text, isText := value.(string)
	number, isNumber := value.(int64)
	switch {
	case value == nil:
		return nil, nil
	case declared == "TEXT" && isText:
		if CheckText(text) != nil {
			return nil, errors.New("含有空字符，或不是 UTF-8 编码")
		}
		return text, nil
	case declared == "BLOB" && isText:
		return append([]byte{}, text...), nil // nil would be NULL
	case (declared == "BIGINT" || declared == "INTEGER") && isNumber:
		return number, nil
	case declared == "BOOLEAN" && isNumber && (number == 0 || number == 1):
		return number == 1, nil
	}

	return nil, fmt.Errorf("%s 类型的列无法存储该 %T 值", declared, value)
}

// Sums returns the row count and digest of every table of a SQLite database, and so finds the values that
// Copy would refuse.
func Sums(ctx context.Context, url string) (sums []TableSum, _ error) {
	db, tables, err := openSource(ctx, url)
	if err != nil {
		return nil, err
	}
	defer db.Close()

	for _, t := range tables {
		sum, err := readTable(ctx, db, t, func(r *tableReader) error {
			for {
				if row, err := r.next(); row == nil {
					return err
				}
			}
		})
		if err != nil {
			return nil, err
		}
		sums = append(sums, sum)
	}

	return sums, nil
}

// openSource opens a SQLite database read-only and lists its tables.
func openSource(ctx context.Context, url string) (*sql.DB, []table, error) {
	d, err := parseURLOfKind(url, sqliteKind)
	if err != nil {
		return nil, nil, err
	}
	db, err := d.openSQLite(true, 1)
	if err != nil {
		return nil, nil, err
	}
	tables, err := listTables(ctx, db)
	if err != nil {
		return nil, nil, errors.Join(err, db.Close())
	}
	return db, tables, nil
}

func parseURLOfKind(url string, want kind) (database, error) {
	d, err := parseURL(url)
	if err == nil && d.kind != want {
		err = Invalid(CodeURL, "数据库地址无效：此处须使用 %s 的地址", want)
	}
	return d, err
}
