//go:build drill

package system

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/filetest"
	"gongzhi/test/system/systemtest"
)

// composeCheckout is where the handbook's cron job expects the source.
const composeCheckout = "/opt/gongzhi"

// enterOwnNamespaces runs the test again with its own network, mounts and processes. It reports whether the caller
// is that second run.
func enterOwnNamespaces(t *testing.T) bool {
	t.Helper()
	const marker = "DRILL_HAS_NAMESPACES"
	if os.Getenv(marker) != "" {
		return true
	}

	if os.Geteuid() != 0 {
		t.Skip("only root may run programs as other users")
	}
	programs := systemtest.FolderWith(t, "gongzhi-server", "gongzhi-worker")
	again := exec.CommandContext(t.Context(), "unshare", "--net", "--uts", "--pid", "--mount-proc", "--kill-child",
		os.Args[0], "-test.v", "-test.run=^"+t.Name()+"$", "-programs="+programs)
	again.Env = append(os.Environ(), marker+"=yes", "PATH="+os.Getenv("PATH")+":/usr/sbin")
	again.Stdout, again.Stderr = t.Output(), t.Output()
	again.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	require.NoError(t, again.Run())
	return false
}

// composeHost is the machine at which the operator types the handbook's commands.
type composeHost struct {
	handbook
	root      string
	images    map[string]composeImage
	started   []*composeProcess // the running services of all projects, in the order of their start
	addresses int               // how many have been given out
}

// newComposeHost prepares a machine whose checkout was made under a strict umask.
func newComposeHost(t *testing.T) *composeHost {
	t.Helper()
	h := &composeHost{
		handbook: readHandbook(t, "cluster.md", "upgrade.md"),
		root:     t.TempDir(),
		images:   map[string]composeImage{},
	}

	h.script(t, `
		mount -t tmpfs run /run
		hostname container
		ip link set lo up
		ip link add services up address 02:00:00:00:00:01 type bridge
		ip address add 172.18.0.254/24 dev services
		umask 077
		mkdir -p "$1/programs" "$1/root" "$1/etc/cron.d" "$1/tmp" "$2"
		compose=$(../../tools/scripts/need-compose --no-install)
		cp "$compose" testdata/compose/docker "$1/programs"
		cp -R ../../docker-compose.yml ../../deploy "$2"`, h.root, h.root+composeCheckout)

	return h
}

// script runs a shell script of the drill itself, which has to succeed.
func (h *composeHost) script(t *testing.T, text string, args ...string) {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), "sh", append([]string{"-ec", "umask 022\n" + text, "sh"}, args...)...).
		CombinedOutput()
	require.NoError(t, err, "%s", out)
}

// typeLine runs a line in the checkout, and returns what the shell printed.
func (h *composeHost) typeLine(t *testing.T, line string) string {
	t.Helper()
	return h.runLine(t, composeCheckout, line)
}

// runCronJob runs the installed job as cron does, in root's home folder.
func (h *composeHost) runCronJob(t *testing.T) {
	t.Helper()
	line := string(filetest.Read(t, h.folderOf("/etc/cron.d/gongzhi")))
	require.Regexp(t, `^([\d*]+ ){5}root `, line)
	require.NotRegexp(t, `[^\\]%`, line, "cron ends the command at a percent sign")
	h.runLine(t, "/root", strings.ReplaceAll(strings.SplitN(line, " ", 7)[6], `\%`, "%"))
}

// runLine runs a line with cron's environment, and then does what the line has asked of Docker.
func (h *composeHost) runLine(t *testing.T, dir, line string) string {
	t.Helper()
	t.Log("$", line)
	for _, p := range h.started {
		require.NoError(t, os.WriteFile(filepath.Join(h.root, "tmp", p.service+".log"), []byte(p.Out.String()), 0o600))
	}

	asked := filepath.Join(h.root, "tmp", "arguments")
	require.NoError(t, os.WriteFile(asked, nil, 0o600))
	text := "alias docker=/usr/local/bin/docker\numask 077\ncd " + dir + "\n" + line

	out, err := exec.CommandContext(
		t.Context(),
		"unshare",
		"--mount",
		"testdata/compose/enter",
		h.root,
		"0",
		h.root+"/programs:/usr/local/bin:ro",
		"--",
		"HOME=/root",
		"LOGNAME=root",
		"PATH=/usr/bin:/bin",
		"SHELL=/bin/sh",
		"/bin/sh",
		"-c",
		text,
	).CombinedOutput()
	require.NoError(t, err, "%s: %s", line, out)

	if command := string(filetest.Read(t, asked)); command != "" {
		h.compose(t, command)
	}
	return string(out)
}

// composeOrder is the order in which the drill starts the services. The tests in deploy check the file's depends_on.
var composeOrder = []string{
	"postgres", "temporal-schema", "temporal", "temporal-namespace", "migrate", "server", "worker",
}

var backupPath = regexp.MustCompile(`/backup/\S+$`)

// compose lists the exact commands of the handbook, and what the drill does for each. Any other
// command fails the drill.
func (h *composeHost) compose(t *testing.T, command string) {
	t.Helper()
	var project composeProject
	text := string(filetest.Read(t, filepath.Join(h.root, "tmp", "project.json")))

	// The output is itself a Compose file, in which a dollar sign is doubled.
	text = strings.ReplaceAll(text, "$$", "$")
	require.NoError(t, json.Unmarshal([]byte(text), &project))
	file := backupPath.FindString(command)
	backups := composeMount{Source: "/backup", Target: "/backup"}
	switch command {
	case "compose up -d", "compose up -d --build":
		h.up(t, project, composeOrder...)
	case "compose --profile temporal-ui down", "compose -p drill down --volumes":
		h.stop(project, composeOrder...)
	case "compose stop server worker":
		h.stop(project, "server", "worker")
	case "compose run --rm -v /backup:/backup backup backup " + file,
		"compose run --rm -T -v /backup:/backup backup backup " + file:
		h.runOnce(t, project, "backup", "backup "+file, backups)
	case "compose run --rm -v /backup:/backup backup restore " + file,
		"compose -p drill run --rm -v /backup:/backup backup restore " + file:
		h.up(t, project, "postgres")
		h.runOnce(t, project, "backup", "restore "+file, backups)
	case "compose run --rm --no-deps -v gongzhi_checkpoints:/former:ro server cp -a /former/. /var/lib/gongzhi-checkpoints/":
		former := composeMount{Source: "gongzhi_checkpoints", Target: "/former", ReadOnly: true}
		require.DirExists(t, h.folderOf(former.Source))
		h.runOnce(t, project, "server", "cp -a /former/. /var/lib/gongzhi-checkpoints/", former)
	case "compose run --rm server gongzhi-server doctor",
		"compose run --rm server gongzhi-server recover --dry-run",
		"compose run --rm server gongzhi-server recover":
		h.runOnce(t, project, "server", strings.TrimPrefix(command, "compose run --rm server "))
	default:
		t.Fatalf("the drill does not know docker %s", command)
	}
}

// up starts those of the services that are not running. It waits for the health of each, or for its end if it
// has no health check.
func (h *composeHost) up(t *testing.T, project composeProject, names ...string) {
	t.Helper()
	for _, name := range names {
		if h.indexOf(project, name) >= 0 {
			continue
		}
		service := project.Services[name]
		p := h.start(t, project, name, service)
		if service.Healthcheck.Test == nil {
			p.requireSuccess(t)
			continue
		}
		p.requireHealth(t, service.Healthcheck.Test)
		h.started = append(h.started, p)
		for _, port := range service.Ports {
			p.publish(t, port)
		}
	}
}

func (h *composeHost) stop(project composeProject, names ...string) {
	for _, name := range slices.Backward(names) {
		if i := h.indexOf(project, name); i >= 0 {
			h.started[i].shutDown()
			h.started = slices.Delete(h.started, i, i+1)
		}
	}
}

func (h *composeHost) indexOf(project composeProject, name string) int {
	return slices.IndexFunc(h.started, func(p *composeProcess) bool {
		return p.project == project.Name && p.service == name
	})
}

// runOnce runs a service to its end, with another command and further mounts.
func (h *composeHost) runOnce(t *testing.T, project composeProject, name, command string, mounts ...composeMount) {
	t.Helper()
	service := project.Services[name]
	service.Command = strings.Fields(command)
	service.Volumes = slices.Concat(service.Volumes, mounts)
	p := h.start(t, project, name, service)
	p.requireSuccess(t)
	t.Log(p.Out)
}

// folderOf returns the folder that holds a path of the operator's machine, or a named volume.
func (h *composeHost) folderOf(source string) string {
	if filepath.IsAbs(source) {
		return filepath.Join(h.root, source)
	}
	return filepath.Join(h.root, "volumes", source)
}
