package doctor

import (
	"database/sql"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/app/installation/datadir/datadirtest"
	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/store"
	"gongzhi/internal/store/stores"
	"gongzhi/test/pgtest"
)

// diagnosed runs the doctor on a single machine that is stopped, unless change says otherwise.
func diagnosed(t *testing.T, dir string, change func(*Diagnosis)) (string, error) {
	t.Helper()
	d := Diagnosis{
		Server: true,
		Folder: dir,
		Limit:  30 * time.Second,
		Config: config.Config{
			Listen:        "127.0.0.1:0",
			DatabaseURL:   "sqlite:" + filepath.Join(dir, "gongzhi.db"),
			BlobURL:       "file://" + filepath.Join(dir, "files"),
			BallotKeyFile: filepath.Join(dir, "ballot.key"),
		},
	}

	if change != nil {
		change(&d)
	}
	var out strings.Builder
	err := d.Run(t.Context(), &out)
	return out.String(), err
}

func TestDoctor_SingleMachine(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "data")
	out, err := diagnosed(t, dir, nil)
	require.ErrorContains(t, err, "数据目录", out)
	require.NoDirExists(t, dir)

	require.NoError(t, os.MkdirAll(filepath.Join(dir, "files"), 0o700))
	address := "sqlite:" + filepath.Join(dir, "gongzhi.db")
	require.NoError(t, store.Migrate(t.Context(), address))
	s, err := stores.Open(t.Context(), store.Options{URL: address})
	require.NoError(t, err)
	key := strings.Repeat("0c", 32)
	_, err = keyring.OpenRing(t.Context(), keyring.Keys{BallotKeyFile: filepath.Join(dir, "ballot.key")}, s)
	require.NoError(t, err)
	require.NoError(t, s.SaveSetting(t.Context(), keyring.PayloadSetting, keyring.Fingerprint(key)))
	killed := t.TempDir()
	require.NoError(t, os.CopyFS(killed, os.DirFS(dir)))
	require.NoError(t, s.Close())
	out, _ = diagnosed(t, killed, nil)
	require.Contains(t, out, "payload.key_missing", "the log is read")
	require.FileExists(t, filepath.Join(killed, "gongzhi.db-wal"), "and not merged")
	contents := func() []string {
		top, _ := filepath.Glob(dir + "/*")
		below, _ := filepath.Glob(dir + "/*/*")
		database, _ := os.ReadFile(filepath.Join(dir, "gongzhi.db"))
		return append(append(top, below...), string(database))
	}
	before := contents()
	out, err = diagnosed(t, dir, func(d *Diagnosis) { d.Config.PayloadKey = key })
	require.NoError(t, err, out)
	require.Regexp(t, `(?s)结构第 \d+ 版.*表决密钥 1 个，引擎密钥 1 个.*没有找到运行中的.*写入、读出、删除都可以`, out)

	out, err = diagnosed(t, dir, func(d *Diagnosis) { d.Config.BallotKey, d.Config.SMSDir = key, dir+"/sms" })
	require.EqualError(t, err, "2 项没有通过：密钥、短信目录")
	require.Regexp(t, `(?s)ballot.key_wrong.*payload.key_missing.*GONGZHI_SMS_DIR`, out)
	require.NotContains(t, out, key)
	require.True(t, slices.Equal(before, contents()), "nothing has changed")
}

func TestDoctor_Causes(t *testing.T) {
	for name, value := range map[string]string{
		"AWS_ACCESS_KEY_ID":         "id",
		"AWS_SECRET_ACCESS_KEY":     "SECRET-s3",
		"AWS_EC2_METADATA_DISABLED": "true",
	} {
		t.Setenv(name, value)
	}

	var outside *httptest.Server
	outside = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		_, secret, _ := r.BasicAuth()
		switch {
		case strings.HasSuffix(r.URL.Path, "/openid-configuration"):
			_ = json.NewEncoder(w).Encode(map[string]string{
				"issuer":         outside.URL,
				"token_endpoint": outside.URL + "/token",
				"jwks_uri":       outside.URL + "/keys",
			})
		case r.URL.Path == "/keys":
			fmt.Fprint(w, `{"keys":[{}]}`)
		case r.URL.Path == "/token":
			w.WriteHeader(http.StatusBadRequest)
			fmt.Fprintf(w, `{"error":%q}`,
				map[bool]string{true: "invalid_grant", false: "invalid_client"}[secret == "SECRET-right"])
		default:
			w.WriteHeader(http.StatusForbidden)
			fmt.Fprint(w, `<Error><Code>SignatureDoesNotMatch</Code><Message>SECRET-s3</Message></Error>`)
		}
	}))
	defer outside.Close()

	provider := func(issuer, secret string) func(*config.Config) {
		return func(c *config.Config) {
			c.OIDC.Issuer = issuer
			c.OIDC.ClientID = "gongzhi"
			c.OIDC.Secret = secret
		}
	}
	empty, err := url.Parse(pgtest.Schema(t))
	require.NoError(t, err)

	otherDatabase := *empty
	otherDatabase.Path = "/none"
	for want, change := range map[string]func(*config.Config){
		`\[正常\] 统一身份认证`:                  provider(outside.URL, "SECRET-right"),
		`不认应用编号.*\n.*OIDC_CLIENT_SECRET`: provider(outside.URL, "SECRET-wrong"),
		`对方的 issuer 是`:                   provider(outside.URL+"/", "SECRET-right"),
		`不认凭据\n.*AWS_SECRET_ACCESS_KEY`: func(c *config.Config) {
			c.BlobURL = "s3://files?region=here&endpoint=" + outside.URL
		},
		`schema.unmigrated`:               func(c *config.Config) { c.DatabaseURL = empty.String() },
		`没有这个数据库\n.*GONGZHI_DATABASE_URL`: func(c *config.Config) { c.DatabaseURL = otherDatabase.String() },
		`地址的写法不对\n.*%2F`: func(c *config.Config) {
			c.DatabaseURL = "postgres://u:a/SECRET@" + empty.Host + "/name"
		},
	} {
		out, _ := diagnosed(t, t.TempDir(), func(d *Diagnosis) { d.Folder = ""; change(&d.Config) })
		require.Regexp(t, want, out)
		require.NotContains(t, out, "SECRET-")
		require.NotContains(t, out, "SECRET@")
	}
}

func TestDoctor_StoppedFolder(t *testing.T) {
	t.Parallel()
	dir := datadirtest.Stopped(t)
	engine := filepath.Join(dir, datadir.EngineFile)
	execIn(t, engine, "CREATE TABLE t AS SELECT zeroblob(20000)")
	out, err := diagnosed(t, dir, nil)
	require.NoError(t, err, out)
	require.Contains(t, out, "gongzhi.db、temporal.db 通过")

	content, err := os.ReadFile(engine)
	require.NoError(t, err)
	clear(content[len(content)/2:])
	require.NoError(t, os.WriteFile(engine, content, 0o600))
	require.NoError(t, datadir.Mark{ID: "1", Done: true}.Write(dir))
	execIn(t, filepath.Join(dir, datadir.RecordFile),
		"INSERT INTO attachments (id, name, type, size, sha256, case_number, by_user, by_name, unit, at) VALUES ('abc', 'abc', 'abc', 0, 'abc', 'abc', 'abc', 'abc', 'abc', 0)")
	out, err = diagnosed(t, dir, nil)
	require.EqualError(t, err, "3 项没有通过：数据目录、数据文件、附件存储", out)
	require.Regexp(t, "(?s)move.marked.*temporal.db-wal、temporal.db-shm.*gongzhi recover.*有 1 个不在这里", out)

	require.NoError(t, os.WriteFile(filepath.Join(dir, datadir.FilesFolder, "abc"), nil, 0o600))
	require.NoError(t, os.WriteFile(engine, []byte(strings.Repeat("garbage ", 100)), 0o600))
	out, err = diagnosed(t, dir, nil)
	require.EqualError(t, err, "2 项没有通过：数据目录、数据文件", out)
	require.Contains(t, out, "temporal.db 已经损坏")
}

func TestDoctor_ClosedObjectStore(t *testing.T) {
	for name, value := range map[string]string{
		"AWS_ACCESS_KEY_ID":         "id",
		"AWS_SECRET_ACCESS_KEY":     "secret",
		"AWS_EC2_METADATA_DISABLED": "true",
	} {
		t.Setenv(name, value)
	}
	t.Setenv("AWS_MAX_ATTEMPTS", "1") // the refusal is reported without waiting for retries
	closed := httptest.NewServer(nil)
	closed.Close()
	out, _ := diagnosed(t, t.TempDir(), func(d *Diagnosis) {
		d.Folder, d.Config.BlobURL = "", "s3://files?region=here&endpoint="+closed.URL
	})
	require.Contains(t, out, "写不进去：连接被拒绝")
}

func execIn(t *testing.T, file, query string) {
	t.Helper()
	db, err := sql.Open("sqlite", file)
	require.NoError(t, err)
	_, err = db.Exec(query)
	require.NoError(t, err)
	require.NoError(t, db.Close())
}
