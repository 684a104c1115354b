package systemtest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// Limits after which a test gives up waiting. They are generous: the machine may be busy.
const (
	StartLimit  = 3 * time.Minute
	SettleLimit = 90 * time.Second
	// SweepLimit is for what the relay repeats: it runs once a minute.
	SweepLimit = time.Minute + SettleLimit
)

// output collects what a program says on both channels.
type output struct {
	mu  sync.Mutex
	buf bytes.Buffer
}

func (o *output) Write(b []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.buf.Write(b)
}

func (o *output) String() string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.buf.String()
}

// Program is one running process under test.
type Program struct {
	Name   string
	Cmd    *exec.Cmd
	Out    *output
	Exited chan struct{} // closed when it has ended
	URL    string        // of its API, when it has one
}

// Launch starts a program. It is killed at the test's end if it still runs; its output is kept when the test failed.
func Launch(t *testing.T, env []string, name string, args ...string) *Program {
	t.Helper()
	p := &Program{Name: filepath.Base(name), Out: &output{}, Exited: make(chan struct{})}
	p.Cmd = Command(context.Background(), env, name, args...)
	p.Cmd.Stdout, p.Cmd.Stderr = p.Out, p.Out

	// nothing outlives a test process that is killed
	p.Cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	require.NoError(t, p.Cmd.Start())
	go func() {
		defer close(p.Exited)
		_ = p.Cmd.Wait() // the exit code is read from ProcessState
	}()
	t.Cleanup(func() {
		p.Kill()
		p.judge(t)
	})
	return p
}

// Command is a program with an environment without settings of the machine, and without its programs. A name that is
// no absolute path is that of a program under test. If that cannot be built, starting the command returns the error.
func Command(ctx context.Context, env []string, name string, args ...string) *exec.Cmd {
	var buildErr error
	if !filepath.IsAbs(name) {
		buildErr = provide(name)
		name = filepath.Join(programFolder, name)
	}

	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Err = errors.Join(buildErr, cmd.Err)
	for _, e := range os.Environ() {
		if !strings.HasPrefix(e, "GONGZHI_") && !strings.HasPrefix(e, "PATH=") {
			cmd.Env = append(cmd.Env, e)
		}
	}
	// doctor would try the default port
	cmd.Env = append(cmd.Env, "GONGZHI_ENV_FILE="+os.DevNull, "GONGZHI_LISTEN=127.0.0.1:0")
	cmd.Env = append(cmd.Env, env...)
	return cmd
}

// Run executes a command of `gongzhi` to its end and returns what it said and its exit code.
func Run(t *testing.T, stdin string, args ...string) (string, int) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Minute)
	defer cancel()
	cmd := Command(ctx, nil, "gongzhi", args...)
	cmd.Stdin = strings.NewReader(stdin)
	out, err := cmd.CombinedOutput()
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) {
		t.Fatalf("gongzhi %v: %v", args, err)
	}
	require.NoError(t, ctx.Err(), "gongzhi %v did not end", args)
	return string(out), cmd.ProcessState.ExitCode()
}

// Must executes a command of `gongzhi` that has to succeed.
func Must(t *testing.T, args ...string) string {
	t.Helper()
	out, code := Run(t, "", args...)
	require.Zero(t, code, "gongzhi %v: %s", args, out)
	return out
}

// Address matches the address that a program announces.
var Address = regexp.MustCompile(`http://127\.0\.0\.1:\d+`)

// Ready waits until the program has said a word, and remembers the address it announces.
func (p *Program) Ready(t *testing.T, word string) *Program {
	t.Helper()
	Eventually(t, p.Name+" says "+word, StartLimit, func() bool {
		select {
		case <-p.Exited:
			t.Fatalf("%s ended before it was ready: %s", p.Name, p.Out)
		default:
		}
		return strings.Contains(p.Out.String(), word+"\n") || Address.MatchString(p.Out.String())
	})
	p.URL = Address.FindString(p.Out.String())
	return p
}

// Up starts `gongzhi up` on a folder and waits until it serves.
func Up(t *testing.T, env []string, dir string, flags ...string) *Program {
	t.Helper()
	args := append([]string{"up", "--data", dir, "--listen", "127.0.0.1:0", "--log", "/dev/stderr"}, flags...)
	return Launch(t, env, "gongzhi", args...).Ready(t, "共治已启动")
}

// Kill ends the program at once, as a power cut does.
func (p *Program) Kill() {
	_ = p.Cmd.Process.Kill() // it may have ended
	<-p.Exited
}

// Stop asks the program to end and returns its exit code.
func (p *Program) Stop(t *testing.T) int {
	t.Helper()
	require.NoError(t, p.Cmd.Process.Signal(syscall.SIGTERM))
	return p.Ends(t)
}

// StopCleanly stops the program, and requires the exit code 0.
func (p *Program) StopCleanly(t *testing.T) {
	t.Helper()
	code := p.Stop(t)
	require.Zero(t, code, "%s: %s", p.Name, p.Out)
}

// Ends waits until the program has ended by itself.
func (p *Program) Ends(t *testing.T) int {
	t.Helper()
	select {
	case <-p.Exited:
	case <-time.After(StartLimit):
		t.Fatalf("%s did not end: %s", p.Name, p.Out)
	}
	return p.Cmd.ProcessState.ExitCode()
}

var stackDump = regexp.MustCompile(`goroutine \d+ \[`)

// isAlarm reports whether a line is one that no program may ever write: a panic, or a request that failed
// without a refusal.
func isAlarm(line string) bool {
	has := func(text string) bool { return strings.Contains(line, text) }
	if has("context canceled") { // the caller went away
		return false
	}
	return has("panic:") ||
		has("request failed") ||
		has("fatal error") ||
		has("DATA RACE") ||
		stackDump.MatchString(line)
}

// judge fails the test for an alarm in the output, and keeps the output of a failed test.
func (p *Program) judge(t *testing.T) {
	alarms := slices.DeleteFunc(strings.Split(p.Out.String(), "\n"), func(line string) bool { return !isAlarm(line) })
	for _, line := range alarms[:min(len(alarms), 5)] {
		t.Errorf("%s: %.600s", p.Name, line)
	}
	if !t.Failed() {
		return
	}

	dir := filepath.Join(Checkout, "test", "artifacts")
	file := filepath.Join(dir,
		fmt.Sprintf("%s-%s-%d.log", strings.ReplaceAll(t.Name(), "/", "_"), p.Name, p.Cmd.Process.Pid))
	if err := errors.Join(os.MkdirAll(dir, 0o755), os.WriteFile(file, []byte(p.Out.String()), 0o644)); err != nil {
		t.Logf("output of %s could not be kept: %v\n%s", p.Name, err, p.Out)
		return
	}

	t.Logf("output of %s: %s", p.Name, file)
}

// Eventually waits for a condition. The longer that takes, the less often it asks: each question is work for a program.
func Eventually(t *testing.T, what string, within time.Duration, condition func() bool) {
	t.Helper()
	deadline := time.NewTimer(within)
	defer deadline.Stop()
	for began := time.Now(); !condition(); {
		select {
		case <-time.After(min(max(time.Since(began)/10, 20*time.Millisecond), 500*time.Millisecond)):
		case <-deadline.C:
			t.Fatalf("not within %s: %s", within, what)
		}
	}
}

// Installed returns the path of a program, or fails the drill with the target of make that installs it. Beside the path
// it looks where those targets install, so a drill also runs without make.
func Installed(t *testing.T, name, target string) string {
	t.Helper()
	own, err := filepath.Glob(Checkout + "/bin/tools/*/bin/" + name)
	require.NoError(t, err)
	for _, candidate := range append(own, name, "/usr/sbin/"+name) {
		if path, err := exec.LookPath(candidate); err == nil {
			path, err = filepath.Abs(path)
			require.NoError(t, err)
			return path
		}
	}
	t.Fatalf("the program %s is not installed: run make %s", name, target)
	return ""
}
