package main

import (
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"text/tabwriter"
)

// trial is a random fault, and what has found it.
type trial struct {
	fault
	area                   area
	bySimulator, byPackage bool
	byRest                 atomic.Bool // several packages are tried at the same time
}

func (t *trial) found() bool { return t.bySimulator || t.byPackage || t.byRest.Load() }

func (t *trial) String() string {
	var by []string
	if t.bySimulator {
		by = append(by, "simulator")
	}
	if t.byPackage {
		by = append(by, "package")
	}
	if t.byRest.Load() {
		by = append(by, "other tests")
	}
	if !t.found() {
		by = append(by, "MISSED")
	}
	return fmt.Sprintf("%-10s %-18s %s", t.area.name, strings.Join(by, ", "), t.fault)
}

// plantRandomFaults draws faults, runs the tests on each, and prints what they found.
func plantRandomFaults(ctx context.Context, o options, areas []area, work string, out io.Writer) error {
	trials, err := drawTrials(o, areas)
	if err != nil {
		return err
	}

	faults := make([]fault, len(trials))
	for i, t := range trials {
		faults[i] = t.fault
	}
	b, err := newBuilder(work, faults)
	if err != nil {
		return err
	}

	for i, t := range trials {
		t.fault = faults[i] // with its number
	}

	// All faults are built whatever is chosen, so that a second run with -only finds them in the build cache.
	trials = slices.DeleteFunc(trials, func(t *trial) bool { return !o.only.MatchString(t.fault.String()) })
	r := &randomRun{options: o, builder: b, out: out}
	if err := r.tryModelAndPackage(ctx, trials); err != nil {
		return err
	}
	if err := r.tryRest(ctx, trials); err != nil {
		return err
	}

	if o.simSeeds == 0 {
		fmt.Fprintln(out, "\nThe simulator's models were not played.")
	}
	return printShares(out, areas, trials)
}

// drawTrials draws the same faults for the same seed and sources.
func drawTrials(o options, areas []area) (trials []*trial, err error) {
	for i, a := range areas {
		for j, patterns := range a.layers {
			possible, err := mistakesIn(patterns)
			if err != nil {
				return nil, err
			}
			random := rand.New(rand.NewPCG(o.seed, uint64(i<<8|j)))
			share := (o.random + len(a.layers) - 1 - j) / len(a.layers)
			for _, n := range random.Perm(len(possible))[:min(share, len(possible))] {
				trials = append(trials, &trial{fault: possible[n], area: a})
			}
		}
	}
	return trials, nil
}

func mistakesIn(patterns []string) (faults []fault, err error) {
	for _, pattern := range patterns {
		absolute, err := filepath.Abs(pattern)
		if err != nil {
			return nil, err
		}

		paths, _ := filepath.Glob(absolute) // a malformed pattern matches nothing
		if len(paths) == 0 {
			return nil, fmt.Errorf("no file matches %s", pattern)
		}

		for _, path := range paths {
			if strings.HasSuffix(path, "_test.go") {
				continue
			}
			s, err := parse(path)
			if err != nil {
				return nil, err
			}
			s.findMistakes()
			faults = append(faults, s.faults...)
		}
	}
	return faults, nil
}

// randomRun tries random faults.
type randomRun struct {
	options
	*builder
	out      io.Writer
	printing sync.Mutex
	suites   sync.Map // by name: a function that makes the suite once
}

// suite returns the suite of a name, and makes it when it is first needed.
func (r *randomRun) suite(name string, create func() (*suite, error)) (*suite, error) {
	once, _ := r.suites.LoadOrStore(name, sync.OnceValues(create))
	return once.(func() (*suite, error))()
}

func (r *randomRun) packageSuite(ctx context.Context, dir string) (*suite, error) {
	return r.suite(dir, func() (*suite, error) { return r.tracedSuite(ctx, dir, "-test.skip="+r.skip) })
}

// tryModelAndPackage runs the simulator's model and the changed package's tests on each fault. It prints
// those that they find.
func (r *randomRun) tryModelAndPackage(ctx context.Context, trials []*trial) error {
	binary, err := r.build(ctx, "./"+simulator)
	if err != nil {
		return err
	}

	_, err = inParallel(ctx, trials, func(t *trial) (_ struct{}, err error) {
		t.bySimulator, err = r.simulatorNotices(ctx, binary, t)
		if err != nil {
			return struct{}{}, err
		}
		own, err := r.packageSuite(ctx, filepath.Dir(t.path))
		if err != nil {
			return struct{}{}, err
		}
		t.byPackage = own.notices(ctx, t.fault)
		if t.found() {
			r.printFound(ctx, t)
		}
		return struct{}{}, nil
	})

	return err
}

// simulatorNotices plays the first seeds of the area's model, until one reports a violation.
func (r *randomRun) simulatorNotices(ctx context.Context, binary string, t *trial) (bool, error) {
	for seed := 1; seed <= r.simSeeds; seed++ {
		args := []string{"-test.run=^TestExplore$", "-model=" + t.area.model, "-seeds=1", "-from=" + strconv.Itoa(seed)}
		s, err := r.suite(strings.Join(args, " "), func() (*suite, error) {
			s := &suite{binary: binary, dir: simulator, args: args}
			return s, s.trace(ctx)
		})
		if err != nil {
			return false, err
		}
		if s.notices(ctx, t.fault) {
			return true, nil
		}
	}
	return false, nil
}

// tryRest runs the tests of the packages given on the faults that are left. It prints each fault when it is found, and
// the missed ones last.
func (r *randomRun) tryRest(ctx context.Context, trials []*trial) error {
	if len(r.packages) > 0 {
		packages, err := listPackages(ctx, r.packages...)
		if err != nil {
			return err
		}
		packages = slices.DeleteFunc(packages, func(p goPackage) bool { return !p.hasTests() })
		_, err = inParallel(ctx, packages, func(p goPackage) (struct{}, error) {
			return struct{}{}, r.tryPackage(ctx, p.Dir, trials)
		})
		if err != nil {
			return err
		}
	}
	for _, t := range trials {
		if !t.found() {
			fmt.Fprintln(r.out, t)
		}
	}
	return nil
}

// tryPackage runs the tests in a folder on the other packages' faults that are left. Tests that import none of these
// are not even built.
func (r *randomRun) tryPackage(ctx context.Context, dir string, trials []*trial) error {
	imported, err := importedByTests(ctx, dir)
	if err != nil {
		return err
	}

	for _, t := range trials {
		planted := filepath.Dir(t.path)
		if t.found() || planted == dir || !slices.Contains(imported, planted) {
			continue
		}
		s, err := r.packageSuite(ctx, dir)
		if err != nil {
			return err
		}
		if s.notices(ctx, t.fault) && t.byRest.CompareAndSwap(false, true) {
			r.printFound(ctx, t)
		}
	}

	return nil
}

// printFound prints a fault that a test has found. After an interrupt every test fails, so nothing is printed.
func (r *randomRun) printFound(ctx context.Context, t *trial) {
	if ctx.Err() != nil {
		return
	}
	r.printing.Lock()
	defer r.printing.Unlock()
	fmt.Fprintln(r.out, t)
}

// printShares prints how many faults were found, for each area and for all.
func printShares(out io.Writer, areas []area, trials []*trial) error {
	table := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "\narea\tfaults\tsimulator\tpackage\teither\twith other tests")
	row := func(name string, trials []*trial) {
		count := func(holds func(*trial) bool) (n int) {
			for _, t := range trials {
				if holds(t) {
					n++
				}
			}
			return n
		}
		fmt.Fprintf(table, "%s\t%d\t%d\t%d\t%d\t%d\n", name, len(trials),
			count(func(t *trial) bool { return t.bySimulator }),
			count(func(t *trial) bool { return t.byPackage }),
			count(func(t *trial) bool { return t.bySimulator || t.byPackage }),
			count((*trial).found))
	}

	for _, a := range areas {
		row(a.name, slices.DeleteFunc(slices.Clone(trials), func(t *trial) bool { return t.area.name != a.name }))
	}
	row("all", trials)
	return table.Flush()
}
