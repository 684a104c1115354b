package system

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/filetest"
)

// notRun are the blocks of the handbook that no test here runs, by a word in them, with the reason.
var notRun = map[string]string{
	"apt install": "installs into the machine; make try-package installs the packages",
	"docker ":     "needs Docker's daemon and a registry; the tests in deploy load the Compose files",
	"kubectl ":    "needs a Kubernetes cluster; the tests in deploy check the manifests",
	"temporal ":   "needs Temporal's command line, which is no part of the project",
}

var shellBlock = regexp.MustCompile("(?s)```sh\n(.*?)```")

// printedCommands returns the lines of the shell blocks of a page that are for a cluster, or those that are not.
func printedCommands(t *testing.T, page string, cluster bool) (lines []string) {
	t.Helper()
	text := filetest.Read(t, filepath.Join("..", "..", "docs", "handbook", page))
blocks:
	for _, block := range shellBlock.FindAllStringSubmatch(string(text), -1) {
		for word := range notRun {
			if strings.Contains(block[1], word) {
				continue blocks
			}
		}
		if strings.Contains(block[1], "gongzhi-server") == cluster {
			for line := range strings.Lines(strings.TrimSpace(block[1])) {
				lines = append(lines, strings.TrimSpace(line))
			}
		}
	}
	require.NotEmpty(t, lines, page)
	return lines
}

// plainShell runs printed commands in a shell without settings. Three things differ from a real machine: its folders lie below a temporary
// one, the account gongzhi is nobody (or whoever runs the test, if that is not root), and the test plays systemd.
type plainShell struct {
	root    string
	path    string
	rewrite *strings.Replacer
	service *program
}

func newPlainShell(t *testing.T) *plainShell {
	t.Helper()
	root, err := os.MkdirTemp("", "handbook")
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, os.RemoveAll(root)) })
	require.NoError(t, os.Chmod(root, 0o755))
	for _, dir := range []string{"bin", "etc", "var/lib"} {
		require.NoError(t, os.MkdirAll(filepath.Join(root, dir), 0o755))
	}
	for _, name := range []string{"gongzhi", "gongzhi-server"} { // the account may not be able to reach the checkout
		from, to := filepath.Join(binaries, name), filepath.Join(root, "bin", name)
		if os.Link(from, to) != nil {
			require.NoError(t, exec.Command("cp", from, to).Run())
		}
	}
	user, group, runAs := "nobody", "$(id -g nobody)", "runuser -u nobody -- "
	if os.Getuid() != 0 {
		user, group, runAs = "$(id -u)", "$(id -g)", ""
	}
	return &plainShell{root: root, path: root + "/bin:" + os.Getenv("PATH") + ":/usr/sbin:/sbin", rewrite: strings.NewReplacer(
		"/etc/gongzhi", root+"/etc/gongzhi", "/var/lib/gongzhi", root+"/var/lib/gongzhi", " /backup", " "+root+"/backup", "=/backup", "="+root+"/backup",
		"useradd --system --user-group gongzhi", "id "+user, "runuser -u gongzhi -- ", runAs,
		"-o gongzhi", "-o "+user, "-g gongzhi", "-g "+group, "chgrp gongzhi", "chgrp "+group)}
}

func (s *plainShell) env(t *testing.T) []string {
	t.Helper()
	file := filepath.Join(s.root, "etc", "gongzhi", "env")
	if _, err := os.Stat(file); err != nil { // a named file must exist, unlike the default one
		file = os.DevNull
	}
	return []string{"PATH=" + s.path, "GONGZHI_ENV_FILE=" + file}
}

// run runs one line, which has to succeed.
func (s *plainShell) run(t *testing.T, line string) string {
	t.Helper()
	if strings.HasPrefix(line, "systemctl ") {
		s.systemctl(t, line)
		return ""
	}
	cmd := command(t.Context(), s.env(t), "/bin/sh", "-ec", s.rewrite.Replace(line))
	cmd.Dir = s.root
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, "%s: %s", line, out)
	return string(out)
}

// systemctl stops and starts the command of the real unit.
func (s *plainShell) systemctl(t *testing.T, line string) {
	t.Helper()
	require.Regexp(t, `^systemctl (daemon-reload && systemctl enable --now|start|stop|restart) gongzhi$`, line)
	if s.service != nil {
		s.service.stopCleanly(t)
		s.service = nil
	}
	if strings.Contains(line, " stop ") {
		return
	}
	unit := filetest.Read(t, "../../deploy/systemd/gongzhi.service")
	start := regexp.MustCompile(`(?m)^ExecStart=/usr/bin/(.*)$`).FindStringSubmatch(string(unit))[1]
	if os.Getuid() == 0 { // runuser would stay as a parent, and outlive a killed test
		start = "setpriv --reuid=nobody --regid=$(id -g nobody) --clear-groups --pdeathsig=KILL " + start
	}
	s.service = launch(t, append(s.env(t), "GONGZHI_LISTEN=127.0.0.1:0"), "/bin/sh", "-ec", "exec "+s.rewrite.Replace(start)).ready(t, "共治已启动")
}

// TestHandbookCommands installs one machine, backs it up and restores it with the printed commands. TestDrillClusterHandbook runs those of a
// cluster.
func TestHandbookCommands(t *testing.T) {
	t.Parallel()
	s := newPlainShell(t)
	for _, page := range []string{"install.md", "backup.md"} {
		for _, line := range printedCommands(t, page, false) {
			s.run(t, line)
			if line == "systemctl restart gongzhi" {
				eventually(t, "the first daily backup is taken", settleLimit, func() bool { return strings.Contains(s.service.out.String(), "backup written and checked") })
			}
		}
	}
	daily, err := filepath.Glob(filepath.Join(s.root, "backup", "gongzhi-auto-*.zip"))
	require.NoError(t, err)
	require.NotEmpty(t, daily)
}
