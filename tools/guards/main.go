// Command guards is a mutation tester: it disables the checks of a package one at a time and lists those that no test covers.
//
//	guards [-only regexp] [-quick] package [more packages]
//
// Checks and tests come from all the packages given. A check is an if, or a case of a tagless switch, that ends by returning a refusal, or
// an assignment of the area to which a user is restricted. All checks are compiled once, each behind a numbered switch. One run of all
// tests records which test triggers which check. Those tests then run again with the check disabled, and one of them must fail.
//
// Some checks can be removed without changing any response: they only propagate an error, or a later check gives the same refusal. They
// are listed with that reason in testdata/guards.txt of the first package that has tests, and are skipped.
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

// errUncovered is returned when at least one check was listed as uncovered.
var errUncovered = errors.New("these checks can be taken away, and every test passes")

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
	if checks, err = withoutExempt(checks, filepath.Join(suites[0].dir, "testdata", "guards.txt")); err != nil {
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
	uncovered := mutate(ctx, chosen, suites, out)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	fmt.Fprintf(out, "%d of %d checks\n", uncovered, len(chosen))
	if uncovered > 0 {
		return errUncovered
	}
	return nil
}

// withoutExempt removes the checks listed in a file, one per line, by function and text. A line that matches no check is an error.
func withoutExempt(checks []check, file string) ([]check, error) {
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
