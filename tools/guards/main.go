// Command guards is a mutation tester: it plants faults, and lists those that no test notices.
//
//	guards [-only regexp] [-quick] package [more packages]
//	guards -random n [-seed n] [-sim n] [-only regexp] [-skip regexp] [package ...]
//
// The first form disables each check of the packages in turn, and runs their tests. A check is an if, or a case
// of a tagless switch, that ends by returning a refusal, or an assignment of the area to which a user is
// restricted. Some checks can be removed without changing any response: they only propagate an error, or a
// later check gives the same refusal. They are listed with that reason in testdata/guards.txt of the first
// package that has tests, and are skipped.
//
// The second form plants random mistakes in each area of the product. It runs the changed package's tests on each, with
// -sim the model too, and the tests of the packages given on what these miss. It prints every fault with what found it,
// and the shares found.
//
// All faults are compiled once, each behind a numbered switch. One run of the tests records which test reaches which
// fault. Only those tests then run with the fault switched on.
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
	"runtime"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"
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

// options are the command line.
type options struct {
	only     *regexp.Regexp
	quick    bool
	random   int
	seed     uint64
	simSeeds int
	skip     string
	packages []string
}

func run(ctx context.Context, args []string, out io.Writer) error {
	var o options
	f := flag.NewFlagSet("guards", flag.ContinueOnError)
	only := f.String("only", "", "only faults whose file:line or text matches")
	f.BoolVar(&o.quick, "quick", false, "only name the checks that refuse nothing in any test")
	f.IntVar(&o.random, "random", 0, "plant so many random faults in each area of the product")
	f.Uint64Var(&o.seed, "seed", 1, "the seed that draws the random faults")
	f.IntVar(&o.simSeeds, "sim", 0, "the number of simulated seeds for each random fault")
	f.StringVar(&o.skip, "skip", "", "tests of the packages that do not run on random faults")
	err := f.Parse(args)
	if err != nil {
		return err
	}

	o.packages = f.Args()
	o.only, err = regexp.Compile(*only)
	if err != nil {
		return err
	}

	work, err := os.MkdirTemp("", "guards-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(work)

	if o.random > 0 {
		return plantRandomFaults(ctx, o, areas, work, out)
	}
	return disableChecks(ctx, o, work, out)
}

// disableChecks disables each check of some packages, and prints those without which every test still passes.
func disableChecks(ctx context.Context, o options, work string, out io.Writer) error {
	if len(o.packages) == 0 {
		return errors.New("of which package?")
	}

	packages, err := listPackages(ctx, o.packages...)
	if err != nil {
		return err
	}
	checks, err := checksOf(packages)
	if err != nil {
		return err
	}

	b, err := newBuilder(work, checks)
	if err != nil {
		return err
	}
	packages = slices.DeleteFunc(packages, func(p goPackage) bool { return !p.hasTests() })
	if len(packages) == 0 {
		return errors.New("these packages have no tests")
	}

	checks, err = withoutExempt(checks, filepath.Join(packages[0].Dir, "testdata", "guards.txt"))
	if err != nil {
		return err
	}
	suites, err := inParallel(ctx, packages, func(p goPackage) (*suite, error) { return b.tracedSuite(ctx, p.Dir) })
	if err != nil {
		return err
	}

	checks = slices.DeleteFunc(checks, func(c fault) bool {
		reached := slices.ContainsFunc(suites, func(s *suite) bool { return len(s.tests[c.n]) > 0 })
		return !o.only.MatchString(c.String()) || (o.quick && reached)
	})
	noticed, err := inParallel(ctx, checks, func(c fault) (bool, error) { return anyNotices(ctx, suites, c), nil })
	if err != nil {
		return err
	}

	uncovered := 0
	for i, c := range checks {
		if !noticed[i] {
			uncovered++
			fmt.Fprintln(out, c)
		}
	}

	fmt.Fprintf(out, "%d of %d checks\n", uncovered, len(checks))
	if uncovered > 0 {
		return errUncovered
	}
	return nil
}

func checksOf(packages []goPackage) (checks []fault, err error) {
	for _, p := range packages {
		if strings.HasSuffix(p.Name, "test") { // a fixture
			continue
		}
		for _, name := range p.GoFiles {
			s, err := parse(filepath.Join(p.Dir, name))
			if err != nil {
				return nil, err
			}
			s.findChecks()
			checks = append(checks, s.faults...)
		}
	}
	return checks, nil
}

// withoutExempt removes the checks listed in a file, one per line, by function and text. A line that matches no
// check is an error.
func withoutExempt(checks []fault, file string) ([]fault, error) {
	raw, err := os.ReadFile(file)
	if err != nil && !os.IsNotExist(err) {
		return nil, err
	}

	for line := range strings.Lines(string(raw)) {
		line = strings.TrimSpace(line)
		if line == "" || line[0] == '#' {
			continue
		}
		before := len(checks)
		checks = slices.DeleteFunc(checks, func(c fault) bool { return c.text == line })
		if len(checks) == before {
			return nil, fmt.Errorf("%s excuses what is not there: %s", file, line)
		}
	}

	return checks, nil
}

// inParallel applies a function to each item, one at a time for each core. An interrupt is an error: it
// makes every test fail.
func inParallel[T, R any](ctx context.Context, items []T, do func(T) (R, error)) ([]R, error) {
	results := make([]R, len(items))
	var all errgroup.Group
	all.SetLimit(runtime.GOMAXPROCS(0))
	for i, item := range items {
		all.Go(func() (err error) {
			results[i], err = do(item)
			return err
		})
	}
	return results, errors.Join(all.Wait(), ctx.Err())
}
