package doctor

import (
	"net"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/app/installation/datadir/datadirtest"
)

func TestDoctorPassesAnEmptyFolder(t *testing.T) {
	t.Parallel()
	out, err := diagnosed(t, t.TempDir(), nil)
	require.NoError(t, err, out)
	require.Contains(t, out, "第一次启动时建立数据库")
	require.Contains(t, out, "[正常] 监听地址")
}

func TestDoctorNamesWhatAStartRefuses(t *testing.T) {
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer taken.Close()
	t.Setenv("OTEL_EXPORTER_OTLP_ENDPOINT", "http://"+taken.Addr().String())
	t.Setenv("OTEL_EXPORTER_OTLP_PROTOCOL", "http/protobuf")
	dir := datadirtest.Stopped(t)
	execIn(t, filepath.Join(dir, datadir.RecordFile),
		"INSERT INTO settings (id, value) VALUES ('"+config.DemoClockSetting+"', '{}')")

	out, err := diagnosed(t, dir, func(d *Diagnosis) {
		d.Config.Listen = taken.Addr().String()
		d.Config.TrustedProxies = "nginx"
		d.Config.Witnesses = "checkpoints"
	})

	require.EqualError(t, err, "2 项没有通过：设置、追踪", out)
	for _, named := range []string{
		"GONGZHI_TRUSTED_PROXIES", "GONGZHI_WITNESSES", "OTEL_EXPORTER_OTLP_PROTOCOL", "已被别的程序占用", "--demo",
	} {
		require.Contains(t, out, named)
	}
}

func TestFailuresToListenAreExplained(t *testing.T) {
	t.Parallel()
	for cause, says := range map[syscall.Errno]string{syscall.EADDRNOTAVAIL: "不是这台机器的地址", syscall.EACCES: "不能用这个端口"} {
		require.Contains(t,
			ExplainListen(&net.OpError{Op: "listen", Err: os.NewSyscallError("bind", cause)}, "GONGZHI_LISTEN").Text,
			says,
		)
	}
}

func TestAFileWithoutCertificatesFails(t *testing.T) {
	t.Parallel()
	require.Contains(t, checkRoots(os.DevNull).Text, "没有 PEM")
	require.Equal(t, "不存在", checkRoots(filepath.Join(t.TempDir(), "ca.pem")).Text)
}
