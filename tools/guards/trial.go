package main

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// suite is the test program of one package, in which the checks of all packages have switches.
type suite struct {
	binary, dir string
	tests       map[int][]string // by check: the tests in which it refuses, the quickest first
	sound       sync.Map         // by pattern: whether these tests pass with all checks in place
}

// build puts the checks of some packages behind switches, and compiles the tests of each into the folder work.
func build(ctx context.Context, work string, packages []string) ([]check, []*suite, error) {
	listed, err := exec.CommandContext(ctx, "go", append([]string{"list", "-json=Dir,Name,GoFiles,TestGoFiles,XTestGoFiles"}, packages...)...).Output()
	if err != nil {
		return nil, nil, fmt.Errorf("list the packages: %w", err)
	}
	var all []check
	var suites []*suite
	overlay := map[string]string{}
	put := func(path string, text []byte) error {
		overlay[path] = filepath.Join(work, strconv.Itoa(len(overlay))+".go")
		return os.WriteFile(overlay[path], text, 0o600)
	}
	for dec := json.NewDecoder(bytes.NewReader(listed)); dec.More(); {
		var p struct {
			Dir, Name                          string
			GoFiles, TestGoFiles, XTestGoFiles []string
		}
		if err := dec.Decode(&p); err != nil {
			return nil, nil, err
		}
		if len(p.TestGoFiles)+len(p.XTestGoFiles) > 0 {
			suites = append(suites, &suite{dir: p.Dir, binary: filepath.Join(work, "tests"+strconv.Itoa(len(suites)))})
		}
		if strings.HasSuffix(p.Name, "test") { // a fixture
			continue
		}
		for _, name := range p.GoFiles {
			path := filepath.Join(p.Dir, name)
			text, checks, err := switched(path, len(all)+1)
			if err != nil {
				return nil, nil, err
			}
			all = append(all, checks...)
			if err := put(path, text); err != nil {
				return nil, nil, err
			}
		}
		if err := put(filepath.Join(p.Dir, "guards_switches.go"), []byte("package "+p.Name+"\n"+switches)); err != nil {
			return nil, nil, err
		}
	}
	raw, err := json.Marshal(map[string]any{"Replace": overlay})
	if err != nil {
		return nil, nil, err
	}
	file := filepath.Join(work, "overlay.json")
	if err := os.WriteFile(file, raw, 0o600); err != nil {
		return nil, nil, err
	}
	for _, s := range suites {
		if said, err := exec.CommandContext(ctx, "go", "test", "-c", "-vet=off", "-ldflags=-s -w", "-overlay", file, "-o", s.binary, s.dir).CombinedOutput(); err != nil {
			return nil, nil, fmt.Errorf("build the tests: %w\n%s", err, said)
		}
	}
	return all, suites, nil
}

func (t *suite) command(ctx context.Context, env string, args ...string) *exec.Cmd {
	c := exec.CommandContext(ctx, t.binary, args...)
	c.Dir, c.Env = t.dir, append(os.Environ(), env)
	return c
}

var (
	passed   = regexp.MustCompile(`--- PASS: (\S+) \(([\d.]+)s\)`)
	failed   = regexp.MustCompile(`(?m)^(panic:| *--- FAIL:| +\w+_test\.go:).*(\n +\t.*)*`)
	progress = regexp.MustCompile(`=== (?:RUN|CONT|NAME) +(\S+)|=== REFUSED (\d+)`)
)

// refusals runs all tests, one at a time, and finds out which of them make a check refuse; the quickest first.
func (t *suite) refusals(ctx context.Context) (map[int][]string, error) {
	said, err := t.command(ctx, "GUARDS_SEEN=1", "-test.v=test2json", "-test.parallel=1").CombinedOutput()
	if said = bytes.ReplaceAll(said, []byte("\x16"), nil); err != nil {
		return nil, fmt.Errorf("the tests fail as they are: %w\n%s", err, bytes.Join(failed.FindAll(said, -1), []byte("\n")))
	}
	took := map[string]float64{}
	for _, m := range passed.FindAllStringSubmatch(string(said), -1) {
		seconds, _ := strconv.ParseFloat(m[2], 64) // the pattern has figures only
		took[m[1]] += seconds
		if top, _, sub := strings.Cut(m[1], "/"); sub {
			took[top] += seconds
		}
	}
	tests, running := map[int][]string{}, ""
	for _, m := range progress.FindAllStringSubmatch(string(said), -1) {
		running = cmp.Or(m[1], running)
		if n, err := strconv.Atoi(m[2]); err == nil && !slices.Contains(tests[n], running) {
			tests[n] = append(tests[n], running)
		}
	}
	for _, list := range tests {
		slices.SortFunc(list, func(a, b string) int { return cmp.Compare(took[a], took[b]) })
	}
	return tests, nil
}

// longest is how long tests may take before they count as failed.
const longest = 3 * time.Minute

func (t *suite) fails(ctx context.Context, off int, pattern string) bool {
	ctx, cancel := context.WithTimeout(ctx, longest)
	defer cancel()
	return t.command(ctx, "GUARDS_OFF="+strconv.Itoa(off), "-test.failfast", "-test.run="+pattern).Run() != nil
}

// miss reports whether one of some tests fails without a check. A subtest that fails anyway when it runs alone proves nothing: then its
// whole test is asked.
func (t *suite) miss(ctx context.Context, n int, tests []string) bool {
	var parts, wholes []string
	for _, name := range tests {
		top, _, _ := strings.Cut(name, "/")
		parts, wholes = append(parts, "^"+strings.ReplaceAll(regexp.QuoteMeta(name), "/", "$/^")+"$"), append(wholes, "^"+top+"$")
	}
	part, whole := strings.Join(parts, "|"), strings.Join(wholes, "|")
	if !t.fails(ctx, n, part) {
		return false
	}
	sound, _ := t.sound.LoadOrStore(part, sync.OnceValue(func() bool { return !t.fails(ctx, 0, part) }))
	return part == whole || sound.(func() bool)() || t.fails(ctx, n, whole)
}

// notices reports whether a test of the suite fails without a check.
func (t *suite) notices(ctx context.Context, c check) bool {
	for left, some := t.tests[c.n], 1; len(left) > 0; some *= 4 { // the first is mostly enough
		some = min(some, len(left))
		if t.miss(ctx, c.n, left[:some]) {
			return true
		}
		left = left[some:]
	}
	return false
}

// mutate disables each check in turn, two in parallel. It prints and counts those without which every test still passes.
func mutate(ctx context.Context, checks []check, suites []*suite, out io.Writer) (uncovered int) {
	var mu sync.Mutex
	var all sync.WaitGroup
	slots := make(chan struct{}, 2)
	for _, c := range checks {
		slots <- struct{}{}
		all.Go(func() {
			defer func() { <-slots }()
			if slices.ContainsFunc(suites, func(s *suite) bool { return s.notices(ctx, c) }) {
				return
			}
			mu.Lock()
			defer mu.Unlock()
			if ctx.Err() == nil {
				uncovered++
				fmt.Fprintln(out, c)
			}
		})
	}
	all.Wait()
	return uncovered
}
