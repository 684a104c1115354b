// Command guards takes the checks of a package away, one at a time, and names those that no test misses.
//
//	guards [-only regexp] [-quick] package [more packages]
//
// Checks and tests are taken from all the packages. A check is an if, or a case of a switch without a tag, that ends in
// returning a refusal, and the area to which somebody is bound. They are compiled once, each behind a switch with a number. One run of all
// tests finds out which test makes which check refuse. Then those tests run again, with that check switched off: one of them must fail.
//
// Some checks can go without any answer changing: they pass on a fault, or a later check says the same. They stand with that reason in
// testdata/guards.txt of the first package that has tests, and are left alone.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	err := run(ctx, os.Args[1:], os.Stdout)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "guards:", err)
		os.Exit(1)
	}
}

// errUnmissed says that the list above it is not empty.
var errUnmissed = errors.New("these checks can be taken away, and every test passes")

func run(ctx context.Context, args []string, out io.Writer) error {
	f := flag.NewFlagSet("guards", flag.ContinueOnError)
	only := f.String("only", "", "only checks whose file:line or text matches")
	quick := f.Bool("quick", false, "only name the checks that refuse nothing in any test")
	if err := f.Parse(args); err != nil {
		return err
	}
	wanted, err := regexp.Compile(*only)
	if err != nil {
		return err
	}
	if f.NArg() == 0 {
		return errors.New("of which package?")
	}
	work, err := os.MkdirTemp("", "guards-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(work)
	checks, suites, err := build(ctx, work, f.Args())
	if err != nil {
		return err
	}
	if len(suites) == 0 {
		return errors.New("these packages have no tests")
	}
	if checks, err = unexcused(checks, filepath.Join(suites[0].dir, "testdata", "guards.txt")); err != nil {
		return err
	}
	for _, s := range suites {
		if s.tests, err = s.refusals(ctx); err != nil {
			return err
		}
	}
	var chosen []check
	for _, c := range checks {
		refuses := slices.ContainsFunc(suites, func(s *suite) bool { return len(s.tests[c.n]) > 0 })
		if wanted.MatchString(c.String()) && !(*quick && refuses) {
			chosen = append(chosen, c)
		}
	}
	unmissed := takeAway(ctx, chosen, suites, out)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	fmt.Fprintf(out, "%d of %d checks\n", unmissed, len(chosen))
	if unmissed > 0 {
		return errUnmissed
	}
	return nil
}

// unexcused leaves out the checks that a file names, one a line, by function and text. A line that names none is a mistake.
func unexcused(checks []check, file string) ([]check, error) {
	raw, err := os.ReadFile(file)
	if err != nil && !os.IsNotExist(err) {
		return nil, err
	}
	for line := range strings.Lines(string(raw)) {
		if line = strings.TrimSpace(line); line == "" || line[0] == '#' {
			continue
		}
		before := len(checks)
		if checks = slices.DeleteFunc(checks, func(c check) bool { return c.text == line }); len(checks) == before {
			return nil, fmt.Errorf("%s excuses what is not there: %s", file, line)
		}
	}
	return checks, nil
}
