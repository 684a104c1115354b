//go:build drill

package clusters

import (
	"bytes"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/pgtest"
	"gongzhi/test/system/systemtest"
)

// The drills of this file use other makers' programs: pgbouncer and python3-aiosmtpd of Debian, seaweedfs and
// temporalio-cli of conda-forge.

// outside starts an installed program and waits until it listens.
func outside(t *testing.T, address string, env []string, path string, args ...string) *systemtest.Program {
	t.Helper()
	name := filepath.Base(path)
	p := systemtest.Launch(t, append(env, "HOME="+t.TempDir()), path, args...)
	systemtest.Eventually(t, name+" listens", systemtest.StartLimit, func() bool {
		select {
		case <-p.Exited:
			t.Fatalf("%s: %s", name, p.Out)
		default:
		}
		c, err := net.Dial("tcp", address)
		return err == nil && c.Close() == nil
	})
	return p
}

func portOf(address string) string { return address[strings.LastIndex(address, ":")+1:] }

// doctor runs the command and requires its exit code.
func doctor(t *testing.T, c *systemtest.Cluster, code int, args ...string) string {
	t.Helper()
	p := systemtest.Launch(t, c.Env, "gongzhi-server", append([]string{"doctor"}, args...)...)
	require.Equal(t, code, p.Ends(t), "%s", p.Out)
	t.Log(p.Out)
	return p.Out.String()
}

func TestDrillOutsidePooler(t *testing.T) {
	pgbouncer := systemtest.Installed(t, "pgbouncer", "need-pgbouncer")
	direct := systemtest.NewCluster(t, nil)
	u, err := url.Parse(pgtest.Schema(t))
	require.NoError(t, err)
	bouncer := func(mode string) string {
		password, _ := u.User.Password()
		address, config := systemtest.FreeAddress(t), filepath.Join(t.TempDir(), "pgbouncer.ini")
		require.NoError(t, os.WriteFile(config, fmt.Appendf(
			nil,
			"[databases]\npooled = host=%s port=%s dbname=%s user=%s password=%s\n"+
				"[pgbouncer]\nlisten_addr = 127.0.0.1\nlisten_port = %s\nunix_socket_dir =\nauth_type = any\n%s\n",
			u.Hostname(),
			u.Port(),
			u.Path[1:],
			u.User.Username(),
			password,
			portOf(address),
			mode,
		), 0o600))

		args := []string{config}
		if os.Geteuid() == 0 {
			args = append(args, "-u", "nobody")
		}
		outside(t, address, nil, pgbouncer, args...)
		return "postgres://anybody@" + address + "/pooled?sslmode=disable"
	}
	pooled := bouncer("pool_mode = transaction\ndefault_pool_size = 5")
	c := systemtest.ClusterOn(t, pooled+"&default_query_exec_mode=cache_describe", direct.Engine.HostPort())
	c.Env = append(c.Env, systemtest.EngineAccess(direct.Engine.Credential())...)
	require.Contains(t, doctor(t, c.With(pooled), 1), "store.pooler")
	require.Contains(t, doctor(t, c.With(bouncer("pool_mode = transaction\nserver_round_robin = 1")), 1),
		"store.pooler")
	doctor(t, c.With(bouncer("pool_mode = session")), 0)

	c.Worker(t)
	k, stop := systemtest.Busy(t, systemtest.NewTown(c.Server(t).URL, c.Password))
	k.More(t, 100)
	stop()
	require.Empty(t, k.Failures)
	doctor(t, c, 0)
	db := c.Open(t)
	systemtest.Eventually(t, "every command is settled", systemtest.SweepLimit,
		func() bool { return systemtest.Pending(t, db) == 0 })
	require.Empty(t, systemtest.Lost(t, db, k.Written))
	backup := systemtest.Launch(t, c.Env, "gongzhi-server", "backup", "--record-only",
		filepath.Join(t.TempDir(), "backup.zip"))
	require.NotZero(t, backup.Ends(t))
	require.Contains(t, backup.Out.String(), "连接池")
	require.Empty(t,
		storetest.QueryRows(
			t,
			db,
			"SELECT pid::text FROM pg_locks WHERE locktype = 'advisory' AND database = (SELECT oid FROM pg_database WHERE datname = current_database())",
		),
	)
	for range 5 { // each open transaction holds another session of the pool
		tx, err := db.Begin()
		require.NoError(t, err)
		defer func() { require.NoError(t, tx.Rollback()) }()
		var changed string
		require.NoError(t, tx.QueryRow(
			"SELECT coalesce(string_agg(name, ' '), '') FROM pg_settings WHERE source = 'session'",
		).Scan(&changed))
		require.Empty(t, changed)
	}
}

func TestDrillOutsideStore(t *testing.T) {
	dir, address := t.TempDir(), systemtest.FreeAddress(t)
	config := filepath.Join(dir, "s3.json")
	require.NoError(t, os.WriteFile(
		config,
		[]byte(`{"identities": [{"name": "gongzhi", "actions": ["Admin", "Read", "Write"],
		"credentials": [{"accessKey": "id", "secretKey": "right-secret"}]}]}`),
		0o600,
	))

	args := []string{
		"server",
		"-dir=" + dir,
		"-ip=127.0.0.1",
		"-master.telemetry=false",
		"-master.volumeSizeLimitMB=64",
		"-s3",
		"-s3.config=" + config,
		"-s3.port=" + portOf(address),
		"-s3.port.iceberg=0",
		"-s3.localSocket=" + dir + "/s3",
		"-filer.localSocket=" + dir + "/filer",
	}

	for _, port := range []string{
		"master.port", "master.port.grpc", "volume.port", "volume.port.grpc", "filer.port", "filer.port.grpc",
		"s3.port.grpc",
	} {
		args = append(args, "-"+port+"="+portOf(systemtest.FreeAddress(t)))
	}

	// it makes a bucket for an administrator's first upload
	weed := outside(t, address, nil, systemtest.Installed(t, "weed", "need-seaweedfs"), args...)
	c := systemtest.NewCluster(t, nil).Changed("GONGZHI_BLOB_URL=s3://gongzhi?region=here&endpoint=http://"+address,
		"AWS_ACCESS_KEY_ID=id", "AWS_SECRET_ACCESS_KEY=right-secret", "AWS_EC2_METADATA_DISABLED=true")
	require.Contains(t, doctor(t, c, 0, "--timeout=1m"), "写入、读出、删除都可以")
	large := systemtest.NewTown(c.Server(t).URL, c.Password).As(t, "tjj.sun").
		Do(t, systemtest.Upload("大文件.txt", bytes.Repeat([]byte("共治\n"), 19<<20/7)))
	require.Less(t, large.Status, 300, "%s", large)
	require.Contains(t, doctor(t, c.Changed("AWS_SECRET_ACCESS_KEY=wrong-secret"), 1), "对象存储不认凭据")
	require.Contains(t,
		doctor(t, c.Changed("AWS_ACCESS_KEY_ID=", "AWS_SECRET_ACCESS_KEY=", "HOME="+dir), 1), "没有对象存储的凭据")

	weed.Kill()
	require.Contains(t, doctor(t, c, 1), "写不进去：连接被拒绝")
}

// mailServer is aiosmtpd with one account. Its arguments are the port, the kind of TLS, and the file of
// certificate and key.
const mailServer = `
import ssl, sys, threading
from aiosmtpd.controller import Controller
from aiosmtpd.handlers import Debugging
from aiosmtpd.smtp import AuthResult
port, kind, pem = sys.argv[1:]
tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
tls.load_cert_chain(pem)
Controller(Debugging(), hostname="127.0.0.1", port=int(port), server_hostname="mail", auth_required=True, auth_require_tls=kind == "starttls",
    authenticator=lambda server, session, envelope, mechanism, data: AuthResult(success=data.password == b"right-secret", handled=False),
    **{"starttls": {"tls_context": tls}, "tls": {"ssl_context": tls}, "none": {}}[kind]).start()
threading.Event().wait()
`

func TestDrillOutsideMail(t *testing.T) {
	const python = "/usr/bin/python3" // another Python in the path would not see Debian's package
	require.NoError(t, exec.Command(python, "-c", "import aiosmtpd").Run(),
		"aiosmtpd is not installed: run make need-aiosmtpd")
	lender := httptest.NewTLSServer(nil) // of a certificate for 127.0.0.1
	lender.Close()
	key, err := x509.MarshalPKCS8PrivateKey(lender.TLS.Certificates[0].PrivateKey)
	require.NoError(t, err)

	file := filepath.Join(t.TempDir(), "mail.pem")
	require.NoError(t, os.WriteFile(
		file,
		append(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: lender.Certificate().Raw}),
			pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})...),
		0o600,
	))

	all := systemtest.NewCluster(t, nil).Changed("GONGZHI_SMTP_USER=gongzhi", "GONGZHI_SMTP_PASSWORD=right-secret",
		"GONGZHI_SMTP_FROM=共治 <gongzhi@example.cn>", "SSL_CERT_FILE="+file)
	for kind, asStartTLS := range map[string]string{"starttls": "", "tls": "无响应", "none": "不支持 STARTTLS"} {
		address := systemtest.FreeAddress(t)
		server := outside(t, address, nil, python, "-uc", mailServer, portOf(address), kind, file)
		c := all.Changed("GONGZHI_SMTP_ADDRESS="+address, "GONGZHI_SMTP_TLS="+kind)
		require.Contains(t, doctor(t, c, 0, "--mail-to=it@example.cn"), "已登录")
		systemtest.Eventually(t, "the mail has arrived", systemtest.SettleLimit, func() bool {
			return strings.Contains(server.Out.String(), "it@example.cn")
		})
		require.Contains(t, doctor(t, c.Changed("GONGZHI_SMTP_PASSWORD=wrong-secret"), 1), "账号认证失败")
		if kind != "none" {
			require.Contains(t, doctor(t, c.Changed("SSL_CERT_FILE="), 1), "SSL_CERT_FILE")
		}
		if asStartTLS != "" {
			require.Contains(t, doctor(t, c.Changed("GONGZHI_SMTP_TLS=starttls"), 1, "--timeout=3s"), asStartTLS)
		}
	}
}

// TestDrillOutsideRollback goes back from a versioned worker to an unversioned one, since all builds of a test
// have one version.
func TestDrillOutsideRollback(t *testing.T) {
	address := systemtest.FreeAddress(t)
	outside(t,
		address,
		[]string{"TEMPORAL_VERSION_CHECK_DISABLED=1"},
		systemtest.Installed(t, "temporal", "need-temporal"),
		"server",
		"start-dev",
		"--headless",
		"--ip=127.0.0.1",
		"--port="+portOf(address),
		"--namespace=gongzhi",
		"--namespace=gongzhi-sweeps",
		"--dynamic-config-value=frontend.enableServerVersionCheck=false",
	)

	c := systemtest.ClusterOn(t, pgtest.Schema(t), address)
	require.Contains(t, doctor(t, c, 0), "还没有启动")
	require.Contains(t, doctor(t, c.Changed("GONGZHI_TEMPORAL_NAMESPACE=other"), 1), "没有命名空间 other")
	require.Contains(t, doctor(t, c.Changed("GONGZHI_TEMPORAL_TLS=yes"), 1), "不使用 TLS")
	w := systemtest.NewTown(c.Server(t).URL, c.Password)

	worker := func(versions string) (p *systemtest.Program, ready func() bool) {
		metrics := systemtest.FreeAddress(t)
		return c.Changed("GONGZHI_WORKER_VERSIONS="+versions, "GONGZHI_METRICS_LISTEN="+metrics).Worker(t),
			func() bool {
				r, err := http.Get("http://" + metrics + "/readyz")
				return err == nil && r.Body.Close() == nil && r.StatusCode == http.StatusOK
			}
	}

	newer, ready := worker("yes")
	systemtest.Eventually(t, "the new worker is ready", systemtest.SettleLimit, ready)
	number := w.File(t, "tjj.sun", admission.Kind, systemtest.Soon("退回以前"))
	require.Contains(t, doctor(t, c, 0), "[正常] 办理程序")
	newer.Stop(t)
	_, ready = worker("")
	require.False(t, ready())

	operator := w.As(t, "ops.bai")
	var health struct{ Troubles []struct{ Text string } }
	systemtest.Eventually(t, "health names both versions", 3*time.Minute, func() bool {
		operator.Get(t, "/ops/health", &health)
		return len(health.Troubles) > 0 && strings.Contains(health.Troubles[0].Text,
			"工作只交给「dev」的办理程序，正在运行的「不带版本」的领不到")
	})
	require.Contains(t, doctor(t, c, 1), "gongzhi-worker take-over")
	require.Zero(t, systemtest.Launch(t, c.Env, "gongzhi-worker", "take-over").Ends(t))

	systemtest.Eventually(t, "the old worker is ready", systemtest.SettleLimit, ready)
	w.Answer(t, "office.qian", number, "formal-review", procedure.Accept, "")
	systemtest.Eventually(t, "nothing is listed", 2*systemtest.SweepLimit,
		func() bool { return len(w.Stuck(t, ops.NoWorker)) == 0 })
}
