//go:build drill

package system

import (
	"cmp"
	"fmt"
	"net"
	"net/http"
	"net/http/httputil"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/test/filetest"
	"gongzhi/test/system/systemtest"
)

// composeProject is what the drill reads of the output of `docker compose config`.
type composeProject struct {
	Name     string
	Services map[string]composeService
	Secrets  map[string]struct{ Environment string }
	Volumes  map[string]struct{ Name string }
}

type composeService struct {
	Image               string
	Entrypoint, Command []string
	Environment         map[string]*string
	Networks            map[string]struct{}
	Healthcheck         struct{ Test []string }
	Secrets             []struct{ Source string }
	Volumes             []composeMount
	Ports               []composePort
}

type composeMount struct {
	Source, Target string
	ReadOnly       bool `json:"read_only"`
}

type composePort struct {
	HostIP    string `json:"host_ip"`
	Published string
	Target    int
}

// composeProcess is a service that has been started.
type composeProcess struct {
	*systemtest.Program
	project, service, address string
	stopSignal                os.Signal
	// the arguments of ip that run a command with the service's network, root, user and environment
	enter   []string
	proxies []*http.Server
}

// start starts a service at a new address and below a new root.
func (h *composeHost) start(t *testing.T, project composeProject, name string, service composeService) *composeProcess {
	t.Helper()
	t.Log("starting", name, "of", project.Name)
	image := h.image(t, service.Image)
	p := &composeProcess{project: project.Name, service: name, address: h.newAddress(t), stopSignal: image.stopSignal}
	root := t.TempDir()
	h.script(t, `
		cd "$1"
		install -d . etc run/secrets
		echo "service:x:$2:$2::/tmp:/bin/sh" >etc/passwd
		echo "hosts: files" >etc/nsswitch.conf
		echo "$3" >etc/hosts`, root, image.user, h.hostsFile(project, service, p.address))
	dotenv := string(filetest.Read(t, h.folderOf(composeCheckout+"/.env")))
	for _, secret := range service.Secrets {
		line := regexp.MustCompile(`(?m)^` + project.Secrets[secret.Source].Environment + `=(.+)$`).
			FindStringSubmatch(dotenv)
		require.NotNil(t, line, ".env lacks the secret %s", secret.Source)
		h.script(t, `printf %s "$1" >"$2"`, line[1], filepath.Join(root, "run", "secrets", secret.Source))
	}

	p.enter = append([]string{"netns", "exec", p.address, "testdata/compose/enter", root, image.user}, image.mounts...)
	for _, mount := range service.Volumes {
		folder := h.folderOf(cmp.Or(project.Volumes[mount.Source].Name, mount.Source))
		h.script(t, `[ -e "$1" ] || install -d -o "$2" "$1"`, folder, image.user)
		mode := "rw"
		if mount.ReadOnly {
			mode = "ro"
		}
		p.enter = append(p.enter, folder+":"+mount.Target+":"+mode)
	}
	p.enter = append(p.enter, "--", "HOME=/tmp", "PATH=/usr/local/bin:/usr/bin:/bin")
	p.enter = append(p.enter, image.environment...)
	for key, value := range service.Environment {
		if value != nil {
			p.enter = append(p.enter, key+"="+*value)
		}
	}
	if service.Entrypoint == nil {
		service.Entrypoint = image.entrypoint
	}
	args := slices.Concat(p.enter, service.Entrypoint, service.Command)
	p.Program = systemtest.Launch(
		t,
		[]string{"PATH=" + os.Getenv("PATH")},
		systemtest.Installed(t, "ip", "need-images"),
		args...)
	p.Name = name
	t.Cleanup(p.shutDown)
	return p
}

// newAddress creates a network namespace on the bridge, and returns its address, which is also its name.
func (h *composeHost) newAddress(t *testing.T) string {
	t.Helper()
	h.addresses++
	address := fmt.Sprintf("172.18.0.%d", h.addresses)
	h.script(t, `
		ip netns add "$1"
		ip link add "$1" up master services type veth peer name eth0 netns "$1"
		ip -n "$1" address add "$1/24" dev eth0
		ip -n "$1" link set eth0 up
		ip -n "$1" link set lo up`, address)
	return address
}

// hostsFile names the service's own address, and the started services that share a network with it.
func (h *composeHost) hostsFile(project composeProject, service composeService, address string) string {
	text := "127.0.0.1 localhost\n" + address + " container\n"
	for _, other := range h.started {
		for network := range service.Networks {
			if _, shared := project.Services[other.service].Networks[network]; shared && other.project == project.Name {
				text += other.address + " " + other.service + "\n"
				break
			}
		}
	}
	return text
}

func (p *composeProcess) hasEnded() bool {
	select {
	case <-p.Exited:
		return true
	default:
		return false
	}
}

func (p *composeProcess) requireSuccess(t *testing.T) {
	t.Helper()
	systemtest.Eventually(t, p.service+" ends", composeLimit, p.hasEnded)
	require.Zero(t, p.Cmd.ProcessState.ExitCode(), "%s failed: %s", p.service, p.Out)
}

func (p *composeProcess) requireHealth(t *testing.T, test []string) {
	t.Helper()
	check := test[1:]
	if test[0] == "CMD-SHELL" {
		check = []string{"/bin/sh", "-c", test[1]}
	}
	systemtest.Eventually(t, p.service+" is healthy", composeLimit, func() bool {
		require.False(t, p.hasEnded(), "%s has ended: %s", p.service, p.Out)
		return exec.CommandContext(t.Context(), "ip", slices.Concat(p.enter, check)...).Run() == nil
	})
}

// publish forwards a port of the operator's machine. As under Docker, the service sees the bridge's
// address as the caller's.
func (p *composeProcess) publish(t *testing.T, port composePort) {
	t.Helper()
	listener, err := net.Listen("tcp", net.JoinHostPort(port.HostIP, port.Published))
	require.NoError(t, err)
	proxy := &http.Server{
		Handler: &httputil.ReverseProxy{
			Transport: &http.Transport{},
			Rewrite: func(r *httputil.ProxyRequest) {
				r.Out.URL.Scheme = "http"
				r.Out.URL.Host = fmt.Sprintf("%s:%d", p.address, port.Target)
			},
		},
	}
	p.proxies = append(p.proxies, proxy)
	go func() { _ = proxy.Serve(listener) }() // It returns when the proxy is closed.
}

// shutDown asks the process to stop, and kills it if it does not.
func (p *composeProcess) shutDown() {
	for _, proxy := range p.proxies {
		_ = proxy.Close() // It may be closed already.
	}
	_ = p.Cmd.Process.Signal(p.stopSignal) // It may have ended.
	select {
	case <-p.Exited:
	case <-time.After(systemtest.StartLimit):
		p.Kill()
	}
}
