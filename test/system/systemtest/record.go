package systemtest

import (
	"database/sql"
	"encoding/json"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	_ "modernc.org/sqlite" // the driver «sqlite»

	"gongzhi/internal/store/storetest"
)

// Acknowledged is a write that was answered with success: from that moment it may never be lost.
type Acknowledged struct {
	ID, Login string
	Status    int // 200, 201 or 202
	Number    string
}

// OpenFile opens a SQLite file beside the program that owns it.
func OpenFile(t *testing.T, path string) *sql.DB {
	t.Helper()
	_, err := os.Stat(path)
	require.NoError(t, err)
	db, err := sql.Open("sqlite", "file:"+(&url.URL{Path: path}).EscapedPath()+"?_pragma=busy_timeout(10000)")
	require.NoError(t, err)
	t.Cleanup(func() { _ = db.Close() })
	return db
}

// Lost says which acknowledged writes the record does not hold: every one must be stored; what was answered with
// 200 or 201 must be done, with an event that names it; what was answered with 202 may also be refused by now, or
// still be on its way.
func Lost(t *testing.T, db *sql.DB, written []Acknowledged) []string {
	t.Helper()
	var missing []string
	for _, a := range written {
		var state string
		var events int
		err := db.QueryRowContext(t.Context(),
			`SELECT state, (SELECT count(*) FROM events WHERE command = $1) FROM commands WHERE id = $1`,
			a.ID).Scan(&state, &events)
		switch {
		case err == sql.ErrNoRows:
			missing = append(missing, a.ID+" is not stored")
		case err != nil:
			require.NoError(t, err)
		case state == "done" && events == 0:
			missing = append(missing, a.ID+" is done, and no event tells of it")
		case state != "done" && (a.Status != 202 || events > 0):
			missing = append(missing, fmt.Sprintf("%s was answered with %d and is %s", a.ID, a.Status, state))
		}
	}

	return missing
}

// Pending counts the commands whose end is not known yet.
func Pending(t *testing.T, db *sql.DB) (n int) {
	t.Helper()
	require.NoError(t,
		db.QueryRowContext(t.Context(), "SELECT count(*) FROM commands WHERE state = 'pending'").Scan(&n))
	return n
}

// Dump writes every row of every table of a SQLite file, so that two states can be compared.
func Dump(t *testing.T, path string) string {
	t.Helper()
	db := OpenFile(t, path)
	var all strings.Builder
	for _, table := range storetest.QueryRows(
		t, db, "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite_%' ORDER BY name",
	) {
		if strings.HasPrefix(table, "fts_") { // the layout of an index depends on the order of its writes
			continue
		}
		columns, rows := storetest.ScanRows(t, db,
			"SELECT * FROM "+table+map[string]string{"desk_counts": " WHERE n <> 0"}[table])
		var lines []string
		for _, values := range rows {
			if mark := slices.Index(columns, "debtless_at"); mark >= 0 { // a rebuild clears it until the next sweep
				values = slices.Delete(values, mark, mark+1)
			}
			for i, v := range values {
				values[i] = ordered(v)
			}
			lines = append(lines, fmt.Sprintf("%s %v", table, values))
		}
		slices.Sort(lines)
		all.WriteString(strings.Join(append(lines, ""), "\n"))
	}

	require.NoError(t, db.Close())
	return all.String()
}

// ordered writes a JSON object with its names in order: a migration adds to the end of it.
func ordered(value any) any {
	text, ok := value.(string)
	if !ok || !strings.HasPrefix(text, "{") {
		return value
	}

	in := json.NewDecoder(strings.NewReader(text))
	in.UseNumber()
	var object map[string]any
	if in.Decode(&object) != nil {
		return value
	}

	out, err := json.Marshal(object)
	if err != nil {
		return value
	}
	return string(out)
}

// WholeAndRebuilt verifies every case of a stopped program, and that rebuilding changes nothing; both can
// notice the contrary.
func WholeAndRebuilt(t *testing.T, dir string) {
	t.Helper()
	require.Contains(t, Must(t, "verify", "all", "--data", dir), "记录完整")
	before := Dump(t, filepath.Join(dir, "gongzhi.db"))
	require.Contains(t, Must(t, "rebuild", "--data", dir), "重建")
	require.Equal(t, before, Dump(t, filepath.Join(dir, "gongzhi.db")), "rebuilding changed something")

	// The control: a projection that was changed differs, and rebuilding brings back what the record says.
	spoiled, path := CopyFolder(t, dir)
	ExecOn(t, path, "UPDATE cases SET state = 'terminated', body = replace(body, '一件', '半件')")
	require.NotEqual(t, before, Dump(t, path))
	Must(t, "rebuild", "--data", spoiled)
	require.Equal(t, before, Dump(t, path))
}
