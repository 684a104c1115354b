package system

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/app/demo"
	"gongzhi/calendar"
	"gongzhi/procedure/admission"
	"gongzhi/test/pgtest"
)

func TestNumbersGoOnFromTheStatedOnes(t *testing.T) {
	t.Parallel()
	data := realFolder(t, demo.Password)
	backup := filepath.Join(t.TempDir(), "backup.zip")
	restored := t.TempDir()
	p := up(t, nil, data)
	w := newTown(p.url, demo.Password)
	kept := w.file(t, "tjj.sun", admission.Kind, soon("备份以前的"))
	must(t, "backup", backup, "--data", data)
	p.kill()
	series := kept[:strings.LastIndex(kept, "-")+1]

	must(t, "restore", backup, "--data", restored)
	require.Contains(t, must(t, "last-numbers", "--data", restored), "数据里编到 "+kept)
	require.Contains(t, mustFail(t, "last-numbers", series+"000", "--data", restored), "已编至 "+kept)
	require.Contains(t, must(t, "last-numbers", series+"061", "--data", restored), "下一件是 "+series+"062")

	w = w.moved(up(t, nil, restored).url)
	require.Equal(t, series+"062", w.file(t, "tjj.sun", admission.Kind, soon("恢复以后的")))
	var log json.RawMessage
	w.as(t, "audit.dou").get(t, "/deeds", &log)
	require.Contains(t, string(log), series+"061")
}

// A database that was restored with PostgreSQL's own tools names another instance, and no program has noticed that yet.
func TestNumbersAreStatedBeforeAClusterNoticesItsRestore(t *testing.T) {
	t.Parallel()
	c := clusterOn(t, pgtest.Schema(t), "")
	_, err := c.open(t).Exec("INSERT INTO settings (id, value) VALUES ('database.instance', 'another')")
	require.NoError(t, err)
	series := fmt.Sprintf("XW-ZR-%d-", calendar.DateOf(time.Now()).Year)
	c.command(t, "", "last-numbers", series+"061")
	require.Contains(t, c.command(t, "", "last-numbers"), "下一件是 "+series+"062")
}
