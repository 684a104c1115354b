//go:build drill

package system

import (
	"encoding/json"
	"flag"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/filetest"
)

// composeCheckout is where the handbook's crontab line expects the source.
const composeCheckout = "/opt/gongzhi"

// enterOwnNamespaces runs the test again with its own network, mounts and processes. It reports whether the caller is that second run.
func enterOwnNamespaces(t *testing.T) bool {
	t.Helper()
	const marker = "DRILL_HAS_NAMESPACES"
	if os.Getenv(marker) != "" {
		return true
	}
	if os.Geteuid() != 0 {
		t.Skip("only root may run programs as other users")
	}
	again := exec.CommandContext(t.Context(), "unshare", "--net", "--uts", "--pid", "--mount-proc", "--kill-child",
		os.Args[0], "-test.v", "-test.run=^"+t.Name()+"$", "-programs="+binaries)
	again.Env = append(os.Environ(), marker+"=yes", "PATH="+os.Getenv("PATH")+":/usr/sbin")
	again.Stdout, again.Stderr = t.Output(), t.Output()
	again.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	require.NoError(t, again.Run())
	return false
}

// composeHost is the machine at which the operator types the handbook's commands.
type composeHost struct {
	root      string
	images    map[string]composeImage
	started   []*composeProcess // the services of all projects, in the order of their start
	addresses int               // how many have been given out
}

// newComposeHost prepares a machine whose checkout was made under a strict umask.
func newComposeHost(t *testing.T) *composeHost {
	t.Helper()
	h := &composeHost{root: t.TempDir(), images: map[string]composeImage{}}
	h.script(t, `
		mount -t tmpfs run /run
		hostname container
		ip link set lo up
		ip link add services up address 02:00:00:00:00:01 type bridge
		ip address add 172.18.0.254/24 dev services
		umask 077
		mkdir -p "$1/programs" "$1/root" "$1/var/log" "$1/tmp" "$2"
		compose=$(../../tools/scripts/need-compose --no-install)
		cp "$compose" testdata/compose/docker "$1/programs"
		cp -R ../../docker-compose.yml ../../deploy "$2"`, h.root, h.root+composeCheckout)
	return h
}

// script runs a shell script of the drill itself, which has to succeed.
func (h *composeHost) script(t *testing.T, text string, args ...string) {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), "sh", append([]string{"-ec", "umask 022\n" + text, "sh"}, args...)...).CombinedOutput()
	require.NoError(t, err, "%s", out)
}

// typeLine runs a line in the checkout, and returns what the shell printed.
func (h *composeHost) typeLine(t *testing.T, line string) string {
	t.Helper()
	return h.runLine(t, composeCheckout, line)
}

// runCronLine runs a line of root's crontab as cron does, in the home folder.
func (h *composeHost) runCronLine(t *testing.T, line string) string {
	t.Helper()
	require.Regexp(t, `^([\d*]+ ){5}`, line)
	require.NotRegexp(t, `[^\\]%`, line, "cron ends the command at a percent sign")
	return h.runLine(t, "/root", strings.ReplaceAll(strings.SplitN(line, " ", 6)[5], `\%`, "%"))
}

// runLine runs a line with cron's environment, and then does what the line has asked of Docker.
func (h *composeHost) runLine(t *testing.T, dir, line string) string {
	t.Helper()
	t.Log("$", line)
	for _, p := range h.started {
		require.NoError(t, os.WriteFile(filepath.Join(h.root, "tmp", p.service+".log"), []byte(p.out.String()), 0o600))
	}
	asked := filepath.Join(h.root, "tmp", "arguments")
	require.NoError(t, os.WriteFile(asked, nil, 0o600))
	text := "alias docker=/usr/local/bin/docker\numask 077\ncd " + dir + "\n" + line
	out, err := exec.CommandContext(t.Context(), "unshare", "--mount", "testdata/compose/enter", h.root, "0", h.root+"/programs:/usr/local/bin:ro",
		"--", "HOME=/root", "LOGNAME=root", "PATH=/usr/bin:/bin", "SHELL=/bin/sh", "/bin/sh", "-c", text).CombinedOutput()
	require.NoError(t, err, "%s: %s", line, out)
	if args := strings.Fields(string(filetest.Read(t, asked))); len(args) > 0 {
		h.compose(t, args)
	}
	return string(out)
}

// compose does what the page's commands ask for. Any other command or option fails the drill.
func (h *composeHost) compose(t *testing.T, args []string) {
	t.Helper()
	var project composeProject
	text := string(filetest.Read(t, filepath.Join(h.root, "tmp", "project.json")))
	text = strings.ReplaceAll(text, "$$", "$") // The output is itself a Compose file, in which a dollar sign is doubled.
	require.NoError(t, json.Unmarshal([]byte(text), &project))
	switch strings.Join(args, " ") {
	case "up -d", "up -d --build":
		for _, name := range slices.Sorted(maps.Keys(project.Services)) {
			h.up(t, project, name)
		}
	case "down":
		h.down(project)
	case "down --volumes":
		h.down(project)
		for _, volume := range project.Volumes {
			require.NoError(t, os.RemoveAll(h.folderOf(volume.Name)))
		}
	default:
		require.Equal(t, "run", args[0], "the drill does not know %q", args)
		h.runOnce(t, project, args[1:])
	}
}

// up starts a service after those on which it depends. It waits for its health, or for its end if it has no health check.
func (h *composeHost) up(t *testing.T, project composeProject, name string) {
	t.Helper()
	if slices.ContainsFunc(h.started, func(p *composeProcess) bool { return p.project == project.Name && p.service == name }) {
		return
	}
	service := project.Services[name]
	for dependency := range service.DependsOn {
		h.up(t, project, dependency)
	}
	p := h.start(t, project, name, service)
	h.started = append(h.started, p)
	if service.Healthcheck.Test == nil {
		p.requireSuccess(t)
		return
	}
	p.requireHealth(t, service.Healthcheck.Test)
	for _, port := range service.Ports {
		p.publish(t, port)
	}
}

func (h *composeHost) down(project composeProject) {
	belongs := func(p *composeProcess) bool { return p.project == project.Name }
	for _, p := range slices.Backward(h.started) {
		if belongs(p) {
			p.shutDown()
		}
	}
	h.started = slices.DeleteFunc(h.started, belongs)
}

// runOnce runs a service to its end with the arguments of `docker compose run`.
func (h *composeHost) runOnce(t *testing.T, project composeProject, args []string) {
	t.Helper()
	options := flag.NewFlagSet("run", flag.ContinueOnError)
	options.Bool("rm", false, "")
	options.Bool("T", false, "")
	alone := options.Bool("no-deps", false, "")
	volume := options.String("v", "", "")
	require.NoError(t, options.Parse(args))
	name := options.Arg(0)
	service := project.Services[name]
	service.Command = options.Args()[1:]
	if parts := strings.Split(*volume, ":"); len(parts) > 1 {
		require.DirExists(t, h.folderOf(parts[0]))
		service.Volumes = append(service.Volumes, composeMount{Source: parts[0], Target: parts[1], ReadOnly: slices.Contains(parts, "ro")})
	}
	if !*alone {
		for dependency := range service.DependsOn {
			h.up(t, project, dependency)
		}
	}
	p := h.start(t, project, name, service)
	p.requireSuccess(t)
	t.Log(p.out)
}

// folderOf returns the folder that holds a path of the operator's machine, or a named volume.
func (h *composeHost) folderOf(source string) string {
	if filepath.IsAbs(source) {
		return filepath.Join(h.root, source)
	}
	return filepath.Join(h.root, "volumes", source)
}
