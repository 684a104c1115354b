package app

import (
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

	"gongzhi/store"
	"gongzhi/store/stores"
	"gongzhi/test/pgtest"
)

// diagnosed runs the doctor on a single machine that is stopped, unless change says otherwise.
func diagnosed(t *testing.T, dir string, change func(*Diagnosis)) (string, error) {
	t.Helper()
	d := Diagnosis{Server: true, Folder: dir, Limit: 30 * time.Second, Config: Config{Listen: "127.0.0.1:0",
		DatabaseURL: "sqlite:" + filepath.Join(dir, "gongzhi.db"), BlobURL: "file://" + filepath.Join(dir, "files"), BallotKeyFile: filepath.Join(dir, "ballot.key")}}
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
	_, err = ballotSecret(t.Context(), Config{BallotKeyFile: filepath.Join(dir, "ballot.key")}, s)
	require.NoError(t, err)
	require.NoError(t, s.SaveSetting(t.Context(), payloadSetting, fingerprint(key)))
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
	for name, value := range map[string]string{"AWS_ACCESS_KEY_ID": "id", "AWS_SECRET_ACCESS_KEY": "SECRET-s3", "AWS_EC2_METADATA_DISABLED": "true"} {
		t.Setenv(name, value)
	}
	var outside *httptest.Server
	outside = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		_, secret, _ := r.BasicAuth()
		switch {
		case strings.HasSuffix(r.URL.Path, "/openid-configuration"):
			_ = json.NewEncoder(w).Encode(map[string]string{"issuer": outside.URL, "token_endpoint": outside.URL + "/token", "jwks_uri": outside.URL + "/keys"})
		case r.URL.Path == "/keys":
			fmt.Fprint(w, `{"keys":[{}]}`)
		case r.URL.Path == "/token":
			w.WriteHeader(http.StatusBadRequest)
			fmt.Fprintf(w, `{"error":%q}`, map[bool]string{true: "invalid_grant", false: "invalid_client"}[secret == "SECRET-right"])
		default:
			w.WriteHeader(http.StatusForbidden)
			fmt.Fprint(w, `<Error><Code>SignatureDoesNotMatch</Code><Message>SECRET-s3</Message></Error>`)
		}
	}))
	defer outside.Close()
	provider := func(issuer, secret string) func(*Config) {
		return func(c *Config) { c.OIDC.Issuer, c.OIDC.ClientID, c.OIDC.Secret = issuer, "gongzhi", secret }
	}
	empty, err := url.Parse(pgtest.Schema(t))
	require.NoError(t, err)
	otherDatabase := *empty
	otherDatabase.Path = "/none"
	for want, change := range map[string]func(*Config){
		`\[正常\] 统一身份认证`:                   provider(outside.URL, "SECRET-right"),
		`不认应用编号.*\n.*OIDC_CLIENT_SECRET`:  provider(outside.URL, "SECRET-wrong"),
		`对方的 issuer 是`:                    provider(outside.URL+"/", "SECRET-right"),
		`不认凭据\n.*AWS_SECRET_ACCESS_KEY`:   func(c *Config) { c.BlobURL = "s3://files?region=here&endpoint=" + outside.URL },
		`schema.unmigrated`:               func(c *Config) { c.DatabaseURL = empty.String() },
		`没有这个数据库\n.*GONGZHI_DATABASE_URL`: func(c *Config) { c.DatabaseURL = otherDatabase.String() },
		`地址的写法不对\n.*%2F`:                  func(c *Config) { c.DatabaseURL = "postgres://u:a/SECRET@" + empty.Host + "/name" },
	} {
		out, _ := diagnosed(t, t.TempDir(), func(d *Diagnosis) { d.Folder = ""; change(&d.Config) })
		require.Regexp(t, want, out)
		require.NotContains(t, out, "SECRET-")
		require.NotContains(t, out, "SECRET@")
	}
}
