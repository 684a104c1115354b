package recovery

import (
	"crypto/sha256"
	"database/sql"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/internal/spreadsheet"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/filetest"
	"gongzhi/test/pgtest"
	"gongzhi/test/system/systemtest"
)

// emptyCluster is a cluster that has never run, with the ballot key of a data folder.
func emptyCluster(t *testing.T, data string) *systemtest.Cluster {
	t.Helper()
	eng := systemtest.StartEngine(t, t.TempDir(), systemtest.SweepsNamespace())
	key := filetest.Read(t, filepath.Join(data, "ballot.key"))
	c := &systemtest.Cluster{Engine: eng, DSN: pgtest.Schema(t)}

	c.Env = append(systemtest.EngineAccess(eng.Credential()), "GONGZHI_DATABASE_URL="+c.DSN,
		"GONGZHI_TEMPORAL_ADDRESS="+eng.HostPort(), "GONGZHI_LISTEN=127.0.0.1:0",
		"GONGZHI_BLOB_URL=file://"+t.TempDir(), "GONGZHI_CHECKPOINT_DIR="+t.TempDir(),
		"GONGZHI_BALLOT_KEY="+strings.TrimSpace(string(key)), "GONGZHI_PAYLOAD_KEY="+strings.Repeat("0c", 32))

	return c
}

// move runs gongzhi move, which must say a text, succeed or fail as told, and show no key.
func move(t *testing.T, c *systemtest.Cluster, data string, succeeds bool, says string, flags ...string) string {
	t.Helper()
	args := append([]string{"move", "--data", data}, flags...)
	raw, err := systemtest.Command(t.Context(), c.Env, "gongzhi", args...).CombinedOutput()
	out := string(raw)
	require.Equal(t, succeeds, err == nil, out)
	require.Contains(t, out, says)
	require.NotContains(t, out, string(filetest.Read(t, filepath.Join(data, "ballot.key"))[:16]))
	return out
}

// folderDigests are those of the files that hold a folder's data.
func folderDigests(t *testing.T, data string) map[string][32]byte {
	t.Helper()
	all := map[string][32]byte{}
	require.NoError(t, fs.WalkDir(os.DirFS(data), ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || name == "moved.json" || strings.HasSuffix(name, "-shm") {
			return err
		}
		content, err := os.ReadFile(filepath.Join(data, name))
		if len(content) > 0 {
			all[name] = sha256.Sum256(content)
		}
		return err
	}))
	return all
}

// TestMove takes a killed one-machine installation to a cluster, whose own programs go on with the same sessions,
// files, imported register rows and running case.
func TestMove(t *testing.T) {
	t.Parallel()
	const password = "Real-move-2026-1a"
	data := systemtest.RealFolder(t, password)
	p := systemtest.Up(t, nil, data)
	c, thisTown := emptyCluster(t, data), systemtest.NewTown(p.URL, password)
	number, file := thisTown.File(t, "tjj.sun", admission.Kind, systemtest.Soon("搬到集群")), thisTown.Attach(
		t,
		"office.qian",
	)
	thisTown.Answer(t, "office.qian", number, "formal-review", procedure.Accept, "", file)
	task := thisTown.Task(t, number, "street-hearing", "jd01.jin")
	register := "?register=" + url.QueryEscape("驻区单位")
	clerk := thisTown.As(t, "sq0101.jing")
	rows, answers := []byte("单位名称,单位类别\n示例小学,事业单位\n示例银行,国有企业\n"), map[string]string{}
	var report struct{ Questions []spreadsheet.Question }
	require.NoError(t, clerk.Upload(t.Context(), "/registers/check"+register, "旧账.csv", rows, nil, &report))
	for _, q := range report.Questions {
		answers[q.ID] = q.Choices[0].Value
	}
	require.NoError(t, clerk.Upload(t.Context(), "/registers/imports"+register, "旧账.csv", rows,
		map[string]string{"accept": "true", "answers": string(systemtest.MustJSON(t, answers))}, nil), "%+v", report)
	served := func(w *systemtest.Town) (all []string) {
		for _, ask := range [][2]string{
			{"sq0101.jing", "/registers/rows" + register},
			{"sq0101.jing", "/registers/imports" + register},
			{"office.qian", "/attachments/" + file},
		} {
			r := w.As(t, ask[0]).Expect(t, http.StatusOK, request{Method: "GET", Path: ask[1]})
			all = append(all, string(r.Body))
		}
		return all
	}
	before := served(thisTown)
	require.Contains(t, before[0], "示例小学")
	move(t, c, data, false, "正被另一个进程使用")
	p.Kill()

	untouched := folderDigests(t, data)
	move(t, c.Changed("GONGZHI_BALLOT_KEY="+strings.Repeat("0b", 32)), data, false, filepath.Join(data, "ballot.key"))
	out := move(t, c, data, true, "搬迁完成")
	require.Equal(t, untouched, folderDigests(t, data))
	db := c.Open(t)
	require.Contains(t,
		out,
		count(t, db,
			"pg_tables WHERE schemaname = current_schema() AND tablename NOT IN ('gongzhi_schema', 'fts_cases')")+
			" 张表",
	)
	require.Equal(t, "1", count(t, db, "deeds WHERE what = '从单机搬到集群' AND by_name LIKE '命令行%'"))
	require.Contains(t, mustFail(t, "up", "--data", data, "--listen", "127.0.0.1:0"), "move.marked")
	require.Contains(t, mustFail(t, "rebuild", "--data", data), "move.marked")
	systemtest.Must(t, "verify", "case", number, "--data", data)

	c.Worker(t)
	thisTown = thisTown.Moved(c.Server(t).URL)
	require.Equal(t, before, served(thisTown))
	again := thisTown.Task(t, number, "street-hearing", "jd01.jin")
	require.Equal(t, task, again)
	thisTown.Answer(t, "jd01.jin", number, "street-hearing", procedure.Agree, "")
	require.Greater(t, thisTown.File(t, "tjj.sun", admission.Kind, systemtest.Soon("搬迁以后")), number)
}

func count(t *testing.T, db *sql.DB, from string) string {
	t.Helper()
	return storetest.QueryRows(t, db, "SELECT count(*) FROM "+from)[0]
}
