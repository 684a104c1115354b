package main

import (
	"bufio"
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// suite is a test program in which all faults have switches.
type suite struct {
	binary, dir string
	args        []string // that choose its tests

	tests    map[int][]string         // by fault: the tests that reach it, the quickest first
	took     map[string]time.Duration // by test
	controls sync.Map                 // by list of tests: whether these tests pass without a fault
}

func (s *suite) command(ctx context.Context, env string, args ...string) *exec.Cmd {
	c := exec.CommandContext(ctx, s.binary, slices.Concat(s.args, args)...)
	c.Dir = s.dir
	c.Env = append(os.Environ(), env)
	return c
}

var (
	passed  = regexp.MustCompile(`--- PASS: (\S+) \(([\d.]+s)\)`)
	running = regexp.MustCompile(`=== (?:RUN|CONT|NAME) +(\S+)`)
)

// keptLines is how much of a failing suite's output is shown.
const keptLines = 40

// trace runs the tests one at a time without a fault, and notes which of them reach each fault.
func (s *suite) trace(ctx context.Context) error {
	c := s.command(ctx, "FAULT_TRACE=1", "-test.v=test2json", "-test.parallel=1", "-test.failfast")
	output, err := c.StdoutPipe()
	if err != nil {
		return err
	}

	c.Stderr = c.Stdout
	if err := c.Start(); err != nil {
		return err
	}
	s.tests, s.took = map[int][]string{}, map[string]time.Duration{}

	var test string
	var messages []string
	lines := bufio.NewReader(output)
	for line, err := lines.ReadString('\n'); err == nil; line, err = lines.ReadString('\n') {
		if _, number, ok := strings.Cut(line, "=== REACHED "); ok {
			n, _ := strconv.Atoi(strings.TrimSpace(number)) // the switch prints a number
			if !slices.Contains(s.tests[n], test) {
				s.tests[n] = append(s.tests[n], test)
			}
		} else if m := running.FindStringSubmatch(line); m != nil {
			test = m[1]
		} else if m := passed.FindStringSubmatch(line); m != nil {
			took, _ := time.ParseDuration(m[2]) // the pattern has a duration
			s.took[m[1]] += took
			if top, _, sub := strings.Cut(m[1], "/"); sub {
				s.took[top] += took
			}
		} else {
			messages = append(messages, line)
		}
	}

	if err := c.Wait(); err != nil {
		return fmt.Errorf("the tests of %s fail without a fault: %w\n%s",
			s.dir, err, strings.Join(messages[max(0, len(messages)-keptLines):], ""))
	}
	for _, list := range s.tests {
		slices.SortFunc(list, func(a, b string) int { return cmp.Compare(s.took[a], s.took[b]) })
	}

	return nil
}

// fails runs some tests with fault n, or with none if n is 0. Tests that take five times as long as
// before have failed too.
func (s *suite) fails(ctx context.Context, n int, tests []string) bool {
	limit := 30 * time.Second
	var patterns []string
	for _, name := range tests {
		limit += 5 * s.took[name]
		patterns = append(patterns, "^"+strings.ReplaceAll(regexp.QuoteMeta(name), "/", "$/^")+"$")
	}

	args := []string{"-test.failfast"}
	if slices.Contains(tests, "") { // the fault is reached before the first test, so all of them run
		limit += 5 * s.total()
	} else {
		args = append(args, "-test.run="+strings.Join(patterns, "|"))
	}

	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	return s.command(ctx, "FAULT="+strconv.Itoa(n), args...).Run() != nil
}

func (s *suite) total() (sum time.Duration) {
	for _, took := range s.took {
		sum += took
	}
	return sum
}

// failsFor reports whether some tests fail because of a fault. Tests that fail without it too prove nothing. A subtest
// may do so because it runs alone: then its whole test is asked.
func (s *suite) failsFor(ctx context.Context, n int, tests []string) bool {
	if !s.fails(ctx, n, tests) {
		return false
	}
	passes, _ := s.controls.LoadOrStore(strings.Join(tests, "|"),
		sync.OnceValue(func() bool { return !s.fails(ctx, 0, tests) }))
	if passes.(func() bool)() {
		return true
	}
	var wholes []string
	for _, name := range tests {
		top, _, _ := strings.Cut(name, "/")
		wholes = append(wholes, top)
	}
	return !slices.Equal(tests, wholes) && s.failsFor(ctx, n, wholes)
}

// notices reports whether a test of the suite fails with a fault.
func (s *suite) notices(ctx context.Context, f fault) bool {
	for left, some := s.tests[f.n], 1; len(left) > 0; some *= 4 { // the first is mostly enough
		some = min(some, len(left))
		if s.failsFor(ctx, f.n, left[:some]) {
			return true
		}
		left = left[some:]
	}
	return false
}

// anyNotices reports whether one of some suites notices a fault.
func anyNotices(ctx context.Context, suites []*suite, f fault) bool {
	return slices.ContainsFunc(suites, func(s *suite) bool { return s.notices(ctx, f) })
}
