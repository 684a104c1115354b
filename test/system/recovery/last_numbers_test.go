package recovery

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/app/demo"
	"gongzhi/test/pgtest"
	"gongzhi/test/system/systemtest"
)

func TestNumbersGoOnFromTheStatedOnes(t *testing.T) {
	t.Parallel()
	data := systemtest.RealFolder(t, demo.Password)
	backup := filepath.Join(t.TempDir(), "backup.zip")
	restored := t.TempDir()
	p := systemtest.Up(t, nil, data)
	w := systemtest.NewTown(p.URL, demo.Password)
	kept := w.File(t, "tjj.sun", admission.Kind, systemtest.Soon("备份以前的"))
	systemtest.Must(t, "backup", backup, "--data", data)
	p.Kill()
	series := kept[:strings.LastIndex(kept, "-")+1]

	systemtest.Must(t, "restore", backup, "--data", restored)
	require.Contains(t, systemtest.Must(t, "last-numbers", "--data", restored), "数据里编到 "+kept)
	require.Contains(t, mustFail(t, "last-numbers", series+"000", "--data", restored), "已编至 "+kept)
	require.Contains(t, systemtest.Must(t, "last-numbers", series+"061", "--data", restored), "下一件是 "+series+"062")

	w = w.Moved(systemtest.Up(t, nil, restored).URL)
	require.Equal(t, series+"062", w.File(t, "tjj.sun", admission.Kind, systemtest.Soon("恢复以后的")))
	var log json.RawMessage
	w.As(t, "audit.dou").Get(t, "/deeds", &log)
	require.Contains(t, string(log), series+"061")
}

// A database that was restored with PostgreSQL's own tools names another instance, and no program has noticed that yet.
func TestNumbersAreStatedBeforeAClusterNoticesItsRestore(t *testing.T) {
	t.Parallel()
	c := systemtest.ClusterOn(t, pgtest.Schema(t), "")
	_, err := c.Open(t).Exec("INSERT INTO settings (id, value) VALUES ('database.instance', 'another')")
	require.NoError(t, err)
	series := fmt.Sprintf("XW-ZR-%d-", calendar.DateOf(time.Now()).Year)
	c.Command(t, "", "last-numbers", series+"061")
	require.Contains(t, c.Command(t, "", "last-numbers"), "下一件是 "+series+"062")
}
