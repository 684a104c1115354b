//go:build drill

package system

import (
	"context"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/test/system/systemtest"
)

// debianLimit is how long a test waits for one step in a container.
const debianLimit = 10 * time.Minute

// debian is a fresh Debian that systemd-nspawn has booted from a temporary folder. It has its own accounts, systemd,
// cron and PostgreSQL, and no network but its own loopback. Only one may run at a time: on a host without systemd, two
// would share a control group.
type debian struct {
	root   string // its files, as the host sees them
	leader string // the host's id of its first process
}

var leaderID = regexp.MustCompile(`X_NSPAWN_LEADER_PID=(\d+)`)

// bootDebian boots a container, which is shut down and deleted at the end of the test.
func bootDebian(t *testing.T) *debian {
	t.Helper()
	const image = "../../bin/tools/debian.tar"
	require.FileExists(t, image, "run make need-debian")
	d := &debian{root: t.TempDir()}
	runOnHost(t, "tar", "--numeric-owner", "-C", d.root, "-xf", image)

	socket := filepath.Join(t.TempDir(), "notify")
	notices, err := net.ListenPacket("unixgram", socket)
	require.NoError(t, err)
	defer notices.Close()
	args := []string{
		"--boot",
		"--directory=" + d.root,
		"--machine=gongzhi-drill",
		"--private-network",
		"--register=no",
		"--link-journal=no",
		"--notify-ready=yes",
	}
	// the host has no systemd that could give the container a unit
	if _, err := os.Stat("/run/systemd/system"); err != nil {
		args = append(args, "--keep-unit")
	}
	nspawn := systemtest.Launch(
		t,
		[]string{"NOTIFY_SOCKET=" + socket},
		systemtest.Installed(t, "systemd-nspawn", "need-debian"),
		args...)
	t.Cleanup(func() {
		_ = nspawn.Cmd.Process.Signal(syscall.SIGTERM) // it may have ended
		<-nspawn.Exited
	})
	go func() {
		<-nspawn.Exited
		_ = notices.Close() // this ends the wait below, if the container does not boot
	}()

	require.NoError(t, notices.SetDeadline(time.Now().Add(debianLimit)))
	heard := ""
	for !strings.Contains(heard, "READY=1") {
		notice := make([]byte, 4096)
		n, _, err := notices.ReadFrom(notice)
		require.NoError(t, err, "%s", nspawn.Out)
		heard += string(notice[:n]) + "\n"
	}
	require.Regexp(t, leaderID, heard)
	d.leader = leaderID.FindStringSubmatch(heard)[1]
	t.Cleanup(func() {
		if t.Failed() {
			t.Log(d.run(t, "journalctl -n 40"))
		}
	})
	return d
}

// runOnHost runs a program outside the container. It has to succeed.
func runOnHost(t *testing.T, name string, args ...string) {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), name, args...).CombinedOutput()
	require.NoError(t, err, "%s: %s", name, out)
}

// try runs a command line in root's login shell and home folder, and answers a question with yes.
func (d *debian) try(line string) (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), debianLimit)
	defer cancel()
	cmd := exec.CommandContext(ctx, "nsenter", "--target="+d.leader, "--mount", "--uts", "--ipc", "--net", "--pid",
		"/usr/bin/env", "--chdir=/root", "/bin/bash", "--login", "-o", "pipefail", "-ec", line)
	cmd.Env = []string{"HOME=/root", "LANG=C.UTF-8"}
	cmd.Stdin = strings.NewReader("y\n")
	cmd.WaitDelay = systemtest.SettleLimit
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// run runs a command line that has to succeed, and returns its output.
func (d *debian) run(t *testing.T, line string) string {
	t.Helper()
	out, err := d.try(line)
	require.NoError(t, err, "%s\n%s", line, out)
	return out
}

// await repeats a command line until it succeeds.
func (d *debian) await(t *testing.T, line string) {
	t.Helper()
	d.run(t, "until "+line+"; do sleep 1; done")
}

// copyIn copies a file of the host into the container.
func (d *debian) copyIn(t *testing.T, from, to string) {
	t.Helper()
	runOnHost(t, "cp", from, filepath.Join(d.root, to))
}

// write writes a file of lines in the container.
func (d *debian) write(t *testing.T, name string, lines ...string) {
	t.Helper()
	require.NoError(t, os.WriteFile(filepath.Join(d.root, name), []byte(strings.Join(lines, "\n")+"\n"), 0o644))
}

// expose forwards a Unix socket of that name to a port of the container, and returns the socket's path on the host.
func (d *debian) expose(t *testing.T, name, port string) string {
	t.Helper()
	d.run(t, "systemd-run --socket-property=ListenStream=/"+name+" /lib/systemd/systemd-socket-proxyd 127.0.0.1:"+port)
	return filepath.Join(d.root, name)
}

// site returns a URL at which the test reaches the product's default port.
func (d *debian) site(t *testing.T) string {
	t.Helper()
	socket := d.expose(t, "site", "8080")
	dial := func(context.Context, string, string) (net.Conn, error) { return net.Dial("unix", socket) }
	front := httptest.NewServer(&httputil.ReverseProxy{
		Transport: &http.Transport{DialContext: dial, DisableKeepAlives: true},
		Rewrite: func(r *httputil.ProxyRequest) {
			r.Out.URL.Scheme = "http"
			r.Out.URL.Host = r.In.Host
		},
	})
	t.Cleanup(front.Close)
	return front.URL
}
