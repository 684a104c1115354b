package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/sampleform"
)

// What is required of gongzhi up.
const (
	maxStart   = 3 * time.Second
	maxWorked  = 300 // MiB, after the cases were filed
	maxResting = 200 // MiB, after a start
	startLimit = time.Minute
)

// ups measures the real program.
func ups(ctx context.Context, bench *bench) error {
	binary, err := bench.program(ctx, "gongzhi")
	if err != nil {
		return err
	}

	dir, err := bench.folder("up")
	if err != nil {
		return err
	}
	p, empty, err := startProgram(ctx, binary, dir)
	if err != nil {
		return err
	}
	if err := bench.fill(ctx, p.base); err != nil {
		return errors.Join(err, p.stop())
	}

	worked, err := p.rested(ctx, bench.rest)
	if err := errors.Join(err, p.stop()); err != nil {
		return err
	}

	var starts sample
	var fresh memory
	for i := range bench.starts {
		p, took, err := startProgram(ctx, binary, dir)
		if err != nil {
			return err
		}
		starts = append(starts, took)
		if i == bench.starts-1 {
			fresh, err = p.rested(ctx, bench.rest)
		}
		if err := errors.Join(err, p.stop()); err != nil {
			return err
		}
	}

	fmt.Fprintf(bench.out,
		"%d open cases of 社区工作准入, each with a task, a clock and a timer. Ready: /readyz answers. Demonstration data, virtual time.\n",
		bench.open)
	fmt.Fprintf(bench.out, "first start on an empty folder: %d ms\n", empty.Milliseconds())

	return bench.table("figure|value|required", [][]string{
		{
			fmt.Sprintf("ready on the existing folder, %d starts: min / median / max ms", len(starts)),
			fmt.Sprintf("%d / %d / %d",
				starts.at(0).Milliseconds(), starts.at(50).Milliseconds(), starts.at(100).Milliseconds()),
			fmt.Sprintf("< %s: %s", maxStart, verdict(starts.at(100) < maxStart)),
		},
		{
			fmt.Sprintf("memory %s after the cases were filed: resident / anonymous MiB", bench.rest),
			worked.String(),
			fmt.Sprintf("≤ %d: %s", maxWorked, verdict(worked.rss <= maxWorked)),
		},
		{"… the peak while they were filed, MiB", strconv.Itoa(worked.peak), ""},
		{
			fmt.Sprintf("memory %s after the last start: resident / anonymous MiB", bench.rest),
			fresh.String(),
			fmt.Sprintf("≤ %d: %s", maxResting, verdict(fresh.rss <= maxResting)),
		},
	})
}

// packageOf holds the package of each program that a figure runs.
var packageOf = map[string]string{
	"gongzhi":        "./cmd/gongzhi",
	"gongzhi-server": "./cmd/gongzhi-server",
	"gongzhi-worker": "./cmd/gongzhi-worker",
	"engine":         "./test/system/cmd/engine",
}

// program returns the path of a program. It builds the program from this checkout unless the folder of
// -programs has it.
func (b *bench) program(ctx context.Context, name string) (_ string, err error) {
	for _, dir := range []string{b.programs, b.dir} {
		path := filepath.Join(dir, name)
		if info, err := os.Stat(path); dir != "" && err == nil && !info.IsDir() {
			return filepath.Abs(path)
		}
	}
	build := exec.CommandContext(ctx, "go", "build", "-buildvcs=false", "-ldflags=-s -w", "-o", b.dir, packageOf[name])
	if build.Dir, err = checkout(ctx); err != nil {
		return "", err
	}
	if out, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("build %s: %w\n%s", name, err, out)
	}
	return filepath.Join(b.dir, name), nil
}

func checkout(ctx context.Context) (string, error) {
	root, err := exec.CommandContext(ctx, "go", "list", "-m", "-f", "{{.Dir}}").Output()
	if err != nil {
		return "", fmt.Errorf("find the module: %w", err)
	}
	return strings.TrimSpace(string(root)), nil
}

// fill files the open cases.
func (b *bench) fill(ctx context.Context, base string) error {
	users, err := signInAll(ctx, base, b.clients, "tjj.sun")
	if err != nil {
		return err
	}
	defer closeAll(users)
	return b.together(ctx, b.open, func(ctx context.Context, client, i int) error {
		form := sampleform.Admission()
		form.Title = fmt.Sprintf("%s（%d）", form.Title, i+1)
		_, err := users[client].File(ctx, admission.Kind, form)
		return err
	})
}

// program is one that runs.
type program struct {
	base   string
	cmd    *exec.Cmd
	exited chan error
	errors *tail
}

var announced = regexp.MustCompile(`http://127\.0\.0\.1:\d+`)

// startProgram starts gongzhi up on a folder and returns when it is ready, with the time that took.
func startProgram(ctx context.Context, binary, dir string) (*program, time.Duration, error) {
	args := []string{"up", "--demo", "--data", dir, "--listen", "127.0.0.1:0", "--log", "/dev/stderr"}
	return launch(ctx, exec.CommandContext(ctx, binary, args...))
}

// launch starts a program that says a line when it works, with its address if it has one.
func launch(ctx context.Context, cmd *exec.Cmd) (*program, time.Duration, error) {
	p := &program{cmd: cmd, exited: make(chan error, 1), errors: &tail{}}
	p.cmd.Cancel = func() error { return p.cmd.Process.Signal(syscall.SIGTERM) }
	p.cmd.WaitDelay = startLimit
	p.cmd.Stderr = p.errors
	out, err := p.cmd.StdoutPipe()
	if err != nil {
		return nil, 0, err
	}

	began := time.Now()
	if err := p.cmd.Start(); err != nil {
		return nil, 0, err
	}
	address := make(chan string, 1)

	go func() {
		if line, err := bufio.NewReader(out).ReadString('\n'); err == nil {
			address <- announced.FindString(line)
		}
		_, _ = io.Copy(io.Discard, out)
		p.exited <- p.cmd.Wait() // after the last line: Wait closes the pipe
	}()

	limit := time.NewTimer(startLimit)
	defer limit.Stop()

	select {
	case p.base = <-address:
		if p.base != "" {
			err = ready(ctx, p.base)
		}
	case err = <-p.exited:
		return nil, 0, fmt.Errorf("the program ended: %w\n%s", err, p.errors)
	case <-limit.C:
		err = errors.New("the program was not ready in time")
	}

	took := time.Since(began)
	if err != nil {
		return nil, 0, errors.Join(fmt.Errorf("%w\n%s", err, p.errors), p.stop())
	}
	return p, took, nil
}

func ready(ctx context.Context, base string) error {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, base+"/readyz", nil)
	if err != nil {
		return err
	}

	resp, err := http.DefaultClient.Do(r)
	if err != nil {
		return err
	}
	if err := resp.Body.Close(); err != nil {
		return err
	}
	if resp.StatusCode != http.StatusOK {
		return fmt.Errorf("/readyz answers %d", resp.StatusCode)
	}

	return nil
}

// stop ends the program as an operator does, and waits for it.
func (p *program) stop() error {
	if err := p.cmd.Process.Signal(syscall.SIGTERM); err != nil && !errors.Is(err, os.ErrProcessDone) {
		return err
	}
	limit := time.NewTimer(startLimit)
	defer limit.Stop()
	select {
	case err := <-p.exited:
		if err != nil {
			return fmt.Errorf("the program ended: %w\n%s", err, p.errors)
		}
		return nil
	case <-limit.C:
		return errors.Join(errors.New("the program did not stop in time"), p.cmd.Process.Kill())
	}
}

// memory is what a process holds, in MiB.
type memory struct{ rss, anonymous, peak int }

func (m memory) String() string { return fmt.Sprintf("%d / %d", m.rss, m.anonymous) }

// rested reads the memory after a time without requests.
func (p *program) rested(ctx context.Context, rest time.Duration) (memory, error) {
	limit := time.NewTimer(rest)
	defer limit.Stop()
	select {
	case <-limit.C:
	case <-ctx.Done():
		return memory{}, ctx.Err()
	}
	return p.memory()
}

// resetPeak makes the kernel forget the highest resident memory so far.
func (p *program) resetPeak() error {
	return os.WriteFile(fmt.Sprintf("/proc/%d/clear_refs", p.cmd.Process.Pid), []byte("5"), 0)
}

func (p *program) memory() (memory, error) {
	status := fmt.Sprintf("/proc/%d/status", p.cmd.Process.Pid)
	var m memory
	for name, into := range map[string]*int{"VmRSS": &m.rss, "RssAnon": &m.anonymous, "VmHWM": &m.peak} {
		kib, err := strconv.Atoi(strings.TrimSuffix(fact(status, name), " kB"))
		if err != nil {
			return m, fmt.Errorf("%s of %s: %w", name, status, err)
		}
		*into = kib / 1024
	}
	return m, nil
}

// tail keeps the end of what a program wrote.
type tail struct {
	mu   sync.Mutex
	text []byte
}

// Write implements io.Writer.
func (t *tail) Write(p []byte) (int, error) {
	const most = 4 << 10
	t.mu.Lock()
	defer t.mu.Unlock()
	t.text = append(t.text, p...)
	if n := len(t.text); n > most {
		t.text = append([]byte(nil), t.text[n-most:]...)
	}
	return len(p), nil
}

func (t *tail) String() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return string(bytes.TrimSpace(t.text))
}
