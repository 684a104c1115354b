// Command bench measures the product's performance figures. Each is measured in one run on one machine;
// machine-dependent ones are ratios to a minimal workflow on the same engine. Nothing is asserted: each figure is
// printed beside its target.
//
//	make bench                          the headline figures, beside the last release
//	make bench-all                      everything, which takes hours
//	make bench BENCH='-only reminders'  one figure
//	go run ./test/bench -quick          every figure at its smallest size; the results mean little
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
	"runtime/pprof"
	"slices"
	"strings"
	"syscall"
	"time"

	"gongzhi/internal/app"
)

// options are the command line.
type options struct {
	only        string
	database    string
	cases       int
	decisions   int
	clients     int
	seconds     int
	open        int
	starts      int
	casts       int
	ballots     int
	stuck       int
	closed      int
	admissions  int
	exported    int
	deadlines   int
	mornings    int
	faults      int
	reports     int
	lost        int
	people      int
	communities int
	months      int
	day         time.Duration
	rest        time.Duration
	idle        time.Duration
	seed        uint64
	programs    string
	profile     string
	quick       bool
	headline    bool
	release     string
	against     string
	forwarded   []string // see forwardedFlags
}

func parse(args []string) (options, error) {
	var currentOptions options
	f := flag.NewFlagSet("bench", flag.ContinueOnError)
	f.StringVar(&currentOptions.only, "only", "",
		"comma-separated figures: "+strings.Join(names(), ",")+" (default: all)")
	f.StringVar(&currentOptions.database, "database", "",
		"sqlite or postgresql, for figures that have both (default: both)")
	f.IntVar(&currentOptions.cases, "cases", 10_000, "cases in the database behind the pages, with 20 events each")
	f.IntVar(&currentOptions.decisions, "decisions", 1_000, "decisions to measure on each side")
	f.IntVar(&currentOptions.clients, "clients", 16, "clients that decide at the same time")
	f.IntVar(&currentOptions.seconds, "seconds", 60, "the longest a measured stretch of decisions may take")
	f.IntVar(&currentOptions.open, "open", 1_000, "open cases in the district, and in the folder of gongzhi up")
	f.IntVar(&currentOptions.starts, "starts", 7, "starts of gongzhi up")
	f.IntVar(&currentOptions.casts, "casts", 20_000, "ballots to cast through the API, and on each bare side")
	f.IntVar(&currentOptions.ballots, "ballots", 1_000_000, "ballots to count, export and verify")
	f.IntVar(&currentOptions.stuck, "stuck", 100_000,
		"open cases behind the operators' pages, with 10 events each; SQLite has a tenth")
	f.IntVar(&currentOptions.closed, "closed", 100_000,
		"closed cases in the district, and behind the operators' pages, where SQLite has a tenth")
	f.IntVar(&currentOptions.admissions, "admissions", 2_000, "admissions of one year in the burden ledger")
	f.IntVar(&currentOptions.exported, "exported", 20_000, "cases of each procedure in an export, in whole hundreds")
	f.IntVar(&currentOptions.deadlines, "deadlines", 10_000, "deadlines in the same moment")
	f.IntVar(&currentOptions.mornings, "mornings", 2, "how often each side meets those deadlines")
	f.IntVar(&currentOptions.faults, "faults", 3, "rounds of injected faults")
	f.IntVar(&currentOptions.reports, "reports", 5_000, "reports of residents; in requests, the openings of each kind")
	f.IntVar(&currentOptions.lost, "lost", 10_000, "running cases to rebuild from the record")
	f.IntVar(&currentOptions.people, "people", districtAccounts, "people at work in a district, at least 80")
	f.IntVar(&currentOptions.communities, "communities", 130, "communities that report in the long case, at most 200")
	f.IntVar(&currentOptions.months, "months", 60, "months for which they report, at most 60")
	f.DurationVar(&currentOptions.day, "day", 20*time.Minute, "how long they work")
	f.DurationVar(&currentOptions.rest, "rest", time.Minute,
		"rest before memory or idle costs are read; in requests, the longest wait for the preparation's work to end")
	f.DurationVar(&currentOptions.idle, "idle", 10*time.Minute, "how long an idle program is watched")
	f.Uint64Var(&currentOptions.seed, "seed", 1, "of the invented cases")
	f.StringVar(&currentOptions.programs, "programs", "",
		"a folder with built programs (default: build them from this checkout)")
	f.StringVar(&currentOptions.profile, "profile", "",
		"a file for the CPU profile of the run; the minute of reminders goes to FILE.product and FILE.bare")
	f.BoolVar(&currentOptions.quick, "quick", false, "a smoke run: few cases, short rests")
	f.BoolVar(&currentOptions.headline, "headline", false,
		"only "+strings.Join(headlineNames(), ",")+", at sizes of their own")
	f.StringVar(&currentOptions.release, "release", "",
		"with -headline: a folder with the three programs and the bench of a release to compare with")
	f.StringVar(&currentOptions.against, "against", "",
		"for requests, overview and export: a folder with the programs of a release, which take turns with today's")
	if err := f.Parse(args); err != nil {
		return currentOptions, err
	}

	if currentOptions.release != "" && !currentOptions.headline {
		return currentOptions, errors.New("-release needs -headline")
	}

	currentOptions.forwarded = forwardedFlags(f)
	if currentOptions.quick {
		given := map[string]bool{}
		f.Visit(func(x *flag.Flag) { given[x.Name] = true })
		for name, value := range map[string]string{
			"cases": "60", "decisions": "40", "clients": "4", "open": "8", "starts": "2", "rest": "1s", "casts": "320",
			"ballots": "2000", "stuck": "60", "closed": "100", "deadlines": "24", "mornings": "1", "faults": "1",
			"reports": "4", "lost": "20", "people": "80", "day": "12s", "communities": "6", "months": "2",
			"idle": "1s", "admissions": "10", "exported": "100",
		} {
			if !given[name] {
				if err := f.Set(name, value); err != nil {
					return currentOptions, err
				}
			}
		}
	}

	if currentOptions.cases < 1 ||
		currentOptions.decisions < rounds ||
		currentOptions.clients < 1 ||
		currentOptions.seconds < 1 ||
		currentOptions.open < 1 ||
		currentOptions.starts < 1 ||
		currentOptions.casts < 1 ||
		currentOptions.ballots < 1 ||
		currentOptions.stuck < 40 ||
		currentOptions.closed < 10 ||
		currentOptions.admissions < 1 ||
		currentOptions.deadlines < 1 ||
		currentOptions.mornings < 1 ||
		currentOptions.faults < 1 ||
		currentOptions.reports < 1 ||
		currentOptions.lost < 1 ||
		currentOptions.people < 80 ||
		currentOptions.idle < time.Second ||
		currentOptions.day < time.Second {
		return currentOptions, fmt.Errorf(
			"every number must be at least 1, -decisions at least %d, -stuck 40, -closed 10, -people 80, "+
				"-day and -idle 1s",
			rounds,
		)
	}

	if currentOptions.communities < 1 || currentOptions.communities > 200 || currentOptions.months < 1 ||
		currentOptions.months > 60 {
		return currentOptions, errors.New("-communities must be 1 to 200, and -months 1 to 60")
	}
	if currentOptions.exported < 100 || currentOptions.exported%100 != 0 {
		return currentOptions, errors.New("-exported must be a positive multiple of 100")
	}
	if !slices.Contains([]string{"", "sqlite", "postgresql"}, currentOptions.database) {
		return currentOptions, fmt.Errorf("no database is called %q: there are sqlite and postgresql",
			currentOptions.database)
	}

	for _, name := range currentOptions.chosen() {
		if !slices.Contains(currentOptions.offered(), name) {
			return currentOptions, fmt.Errorf("no figure is called %q: there are %s",
				name, strings.Join(currentOptions.offered(), ", "))
		}
	}

	return currentOptions, nil
}

// offered returns the figures from which -only chooses.
func (o options) offered() []string {
	if o.headline {
		return headlineNames()
	}
	return names()
}

func (o options) chosen() []string {
	if o.only == "" {
		return o.offered()
	}
	return strings.Split(o.only, ",")
}

// figure is one section of the report.
type figure struct {
	name, title string
	print       func(ctx context.Context, b *bench) error
}

func figures() []figure {
	return []figure{
		{"decisions", "Decisions through the API against a bare workflow on the same engine", decisions},
		{"requests", "Decisions, ballots and openings of cases on the real programs, beside a release's", requests},
		{"steps", "History events of one human step", steps},
		{"pages", "Pages over a full database", pages},
		{"district", "Desk, lists, search and overview while the closed cases grow tenfold", district},
		{"overview", "The overview and the performance report on the real server, beside a release's", overview},
		{"burden", "The burden ledger against the performance report", burdenLedger},
		{"export", "The export of cases with their fields, on the real server", exports},
		{"day", "A district at work", day},
		{"elections", "The board of very many elections", elections},
		{"cards", "The voter cards of the largest roll", voterCards},
		{"people", "The choice of a person among very many accounts", people},
		{"votes", "Ballots through the API against bare commits, and a vote of very many", votes},
		{"reports", "A day of residents' reports", reports},
		{"stuck", "What stands still among very many open cases", stuck},
		{"batches", "What would happen to the cases of the largest batch", batches},
		{"reminders", "Very many deadlines in the same minute, against bare workflows", reminders},
		{"quarter", "The messages of a scripted quarter", quarter},
		{"faults", "How long an injected fault stays unseen", faults},
		{"scale", "What one more server, worker or shard brings to a cluster", scale},
		{"recover", "Rebuilding the running cases after the loss of the engine", recovery},
		{"long", "One case of monthly reports over five years, on Temporal's own server", long},
		{"up", "gongzhi up on an existing folder", ups},
		{"idle", "CPU time and writes of gongzhi up while nobody uses it", idleCost},
		{"files", "Memory for a large archive and large pictures", files},
		{"previews", "Time and memory for the preview of a large roll", previews},
	}
}

func names() []string {
	var out []string
	for _, f := range figures() {
		out = append(out, f.name)
	}
	return out
}

// bench is one run.
type bench struct {
	options
	args []string // the arguments of the command line
	out  io.Writer
	dir  string // temporary, removed at the end
	log  *warnings
	pg   *postgres // nil when this machine has none
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	app.LimitMemory(ctx, app.MaxCachedCases) // as the programs of a cluster do
	err := run(ctx, os.Args[1:], os.Stdout)
	stop()
	if errors.Is(err, flag.ErrHelp) {
		return
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string, out io.Writer) (err error) {
	o, err := parse(args)
	if err != nil {
		return err
	}

	b := &bench{options: o, args: args, out: out, log: newWarnings()}
	if o.headline {
		return b.measureHeadlines(ctx, b.runProcess)
	}
	if b.dir, err = os.MkdirTemp("", "gongzhi-bench-"); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(b.dir)) }()

	pg, why, err := openPostgres(ctx)
	if err != nil {
		return err
	}
	b.pg = pg
	if pg != nil {
		defer func() { err = errors.Join(err, pg.close()) }()
	}

	if side := os.Getenv(envSide); side != "" {
		return b.measureSide(ctx, side)
	}
	return b.profiled("", func() error { return b.measureAll(ctx, why) })
}

// profiled does work, and writes its CPU profile if -profile names a file. suffix is added to that name.
func (b *bench) profiled(suffix string, work func() error) error {
	if b.profile == "" {
		return work()
	}
	f, err := os.Create(b.profile + suffix)
	if err != nil {
		return err
	}
	defer f.Close()
	if err := pprof.StartCPUProfile(f); err != nil {
		return err
	}
	defer pprof.StopCPUProfile()
	return work()
}

// measureAll prints the chosen figures. One that fails does not stop the others. noPostgres says why
// PostgreSQL is missing.
func (b *bench) measureAll(ctx context.Context, noPostgres string) error {
	began := time.Now()
	b.head(ctx, noPostgres)
	var failures []error
	for _, f := range figures() {
		if !slices.Contains(b.chosen(), f.name) || ctx.Err() != nil {
			continue
		}
		if err := b.measure(ctx, f); err != nil {
			fmt.Fprintf(b.out, "FAILED: %v\n", err)
			failures = append(failures, fmt.Errorf("%s: %w", f.name, err))
		}
	}
	fmt.Fprintf(b.out, "\ntook %s; %s\n", time.Since(began).Round(time.Second), b.log)
	return errors.Join(append(failures, ctx.Err())...)
}

// measure prints one figure, how long it took, and how much of that time the machine did not get.
func (b *bench) measure(ctx context.Context, f figure) error {
	fmt.Fprintf(b.out, "\n== %s: %s\n", f.name, f.title)
	began := time.Now()
	before := readTicks(firstLine("/proc/stat"))
	if err := f.print(ctx, b); err != nil {
		return err
	}
	now := readTicks(firstLine("/proc/stat"))
	fmt.Fprintf(b.out, "%s took %s; meanwhile the host of this machine kept %d %% of its processors' time\n",
		f.name, time.Since(began).Round(time.Second), 100*(now.stolen-before.stolen)/max(now.all-before.all, 1))
	return nil
}

// folder makes a folder for one purpose.
func (b *bench) folder(name string) (string, error) {
	dir := filepath.Join(b.dir, name)
	return dir, os.MkdirAll(dir, 0o700)
}
