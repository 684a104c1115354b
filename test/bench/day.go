package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/store/stores"
)

// The targets of a district at work.
const (
	maxRequest = 300 * time.Millisecond // at the 95th percentile
	// the growth of memory and open files, from the second quarter of the run to the last
	maxDrift = 1.1
)

// How often things happen. Decisions are three times the sizing page's busiest hour.
const (
	decisionEvery = 500 * time.Millisecond
	filingEvery   = 2 * time.Second
	ballotEvery   = 200 * time.Millisecond
	reportEvery   = 10 * time.Second
	browseEvery   = time.Minute // for each person
)

// day measures gongzhi up while a whole district works.
func day(ctx context.Context, b *bench) error {
	fmt.Fprintf(
		b.out,
		`gongzhi up for %s, with %d closed and at first %d open cases. %d people have the desk open: each follows the event stream, reloads
as the console does, and opens another page every %s. A task is opened and answered every %s, a case filed every %s, a ballot cast
every %s, and a resident's report with a picture filed and settled every %s. Work starts on time however slow the answers are.
`,
		b.day,
		b.closed/10,
		b.open/2,
		b.people,
		browseEvery,
		decisionEvery,
		filingEvery,
		ballotEvery,
		reportEvery,
	)

	binary, err := b.program(ctx, "gongzhi")
	if err != nil {
		return err
	}
	sqlite := (&bench{options: options{database: "sqlite"}}).databases()[0]

	return b.on(ctx, sqlite, "day", func(ctx context.Context, p *place) (err error) {
		w := &workday{place: p, times: map[string]sample{}, failures: map[string]int{}, claimed: map[string]bool{}}
		if err := w.seed(ctx); err != nil {
			return err
		}

		file, err := os.Stat(strings.TrimPrefix(p.address, "sqlite:"))
		if err != nil {
			return err
		}
		fmt.Fprintf(b.out, "the database has %d MB with %d closed cases\n", file.Size()/1e6, b.closed/10)

		cmd := exec.CommandContext(ctx, binary, "up", "--data", p.dir, "--listen", "127.0.0.1:0")
		cmd.Env = append(cmd.Environ(), "GONGZHI_PAYLOAD_KEY="+payloadKey)
		up, _, err := launch(ctx, cmd)
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, up.stop()) }()
		return w.measure(ctx, up)
	})
}

// workday is one run of a district at work.
type workday struct {
	*place
	area *area
	poll string // the case number of the vote
	base string

	pollSecret ballot.Secret

	mu       sync.Mutex
	desks    []*desk
	began    time.Time         // the start of the measurement
	times    map[string]sample // by kind of request
	quarters [4]sample         // all requests, by the quarter of the run in which they were answered
	failures map[string]int
	claimed  map[string]bool // tasks
}

func (w *workday) voters() int { return int(w.day/ballotEvery) + 1 }

// seed makes the district with a year of closed cases, and opens a vote.
func (w *workday) seed(ctx context.Context) error {
	err := w.running(ctx, func(s *shape) error {
		organiser, err := signIn(ctx, s.base, organiserLogin)
		if err == nil {
			defer organiser.close()
			w.poll, err = organiser.File(ctx, refusal.Kind, refusalForm(0))
		}
		return err
	})
	if err != nil {
		return err
	}

	err = w.stored(ctx, func(s *stores.Store) (err error) {
		w.pollSecret, err = openPoll(ctx, s, w.poll, w.voters(), newLaps())
		return err
	})
	if err != nil {
		return err
	}

	return w.inDistrict(ctx, func(l *loader) error {
		w.area = l.areas[0]
		return w.loadDistrict(ctx, l, w.closed/10, false)
	})
}

// note records a request.
func (w *workday) note(kind string, took time.Duration, err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if err != nil {
		w.failures[fmt.Sprintf("%s: %.200v", kind, err)]++
		return
	}
	if w.began.IsZero() {
		return
	}
	quarter := min(4*time.Since(w.began)/w.day, 3)
	w.times[kind], w.quarters[quarter] = append(w.times[kind], took), append(w.quarters[quarter], took)
}

// usage is what the program holds at one moment.
type usage struct{ memory, files int }

func (w *workday) measure(ctx context.Context, up *program) error {
	w.base = up.base
	routines, err := w.arrive(ctx)
	if err != nil {
		return err
	}

	w.began = time.Now()
	streams, leave := context.WithCancel(ctx)
	defer leave()
	working, stop := context.WithTimeout(ctx, w.day)
	defer stop()

	var present, busy sync.WaitGroup
	for _, d := range w.desks {
		present.Go(func() { d.follow(streams) })
	}
	var used []usage

	routines = append(routines, routine{
		w.day / 200,
		func(context.Context, int) error {
			m, err := up.memory()
			open, dirErr := os.ReadDir(fmt.Sprintf("/proc/%d/fd", up.cmd.Process.Pid))
			w.mu.Lock()
			defer w.mu.Unlock()
			used = append(used, usage{m.rss, len(open)})
			return errors.Join(err, dirErr)
		},
	})

	ticks := up.ticks()
	for _, a := range routines {
		busy.Go(func() {
			tick := time.NewTicker(a.every)
			defer tick.Stop()
			for n := 0; ; n++ {
				select {
				case <-working.Done():
					return
				case <-tick.C:
				}
				busy.Go(func() {
					if err := a.do(ctx, n); err != nil {
						w.note("work", 0, err)
					}
				})
			}
		})
	}

	busy.Wait()
	ticks = up.ticks() - ticks
	leave()
	present.Wait()
	fmt.Fprintf(w.out, "the program used %.2f cores\n", float64(ticks)/100/w.day.Seconds())
	return errors.Join(ctx.Err(), w.printRequests(), w.printUsage(used))
}

func (w *workday) printRequests() error {
	var rows [][]string
	w.times["all"] = slices.Concat(slices.Collect(maps.Values(w.times))...)
	kinds := slices.DeleteFunc(slices.Sorted(maps.Keys(w.times)), func(kind string) bool { return kind == "all" })
	for _, kind := range append(kinds, "all") {
		took := w.times[kind]
		rows = append(rows, []string{
			kind,
			strconv.Itoa(len(took)),
			ms(took.at(50)),
			ms(took.at(95)),
			ms(took.at(100)),
			verdict(took.at(95) < maxRequest),
		})
	}

	err := w.table(fmt.Sprintf("request|answered|p50 ms|p95 ms|max ms|p95 < %s", maxRequest), rows)
	fmt.Fprintf(w.out, "p95 of all by quarter of the run: %s, %s, %s, %s ms\n",
		ms(w.quarters[0].at(95)), ms(w.quarters[1].at(95)), ms(w.quarters[2].at(95)), ms(w.quarters[3].at(95)))
	fmt.Fprintf(w.out, "no error: %s\n", verdict(len(w.failures) == 0))
	failures := slices.Sorted(maps.Keys(w.failures))
	for _, text := range failures[:min(len(failures), 10)] {
		fmt.Fprintf(w.out, "  %d × %s\n", w.failures[text], text)
	}

	return err
}

// printUsage prints the medians of each quarter of the run. The first quarter fills the caches.
func (w *workday) printUsage(used []usage) error {
	row := func(name string, of func(usage) int) []string {
		cells, medians := []string{name}, []int{}
		for quarter := range 4 {
			var values []int
			for _, u := range used[quarter*len(used)/4 : (quarter+1)*len(used)/4] {
				values = append(values, of(u))
			}
			if len(values) == 0 {
				return append(cells, "not measured")
			}
			slices.Sort(values)
			medians = append(medians, values[len(values)/2])
			cells = append(cells, strconv.Itoa(medians[quarter]))
		}
		drift := float64(medians[3]) / float64(medians[1])
		return append(cells, fmt.Sprintf("%.2f: %s", drift, verdict(drift <= maxDrift)))
	}
	return w.table(fmt.Sprintf("median|first quarter|second|third|last|last to second ≤ %.1f", maxDrift), [][]string{
		row("resident memory, MiB", func(u usage) int { return u.memory }),
		row("connections and other open files", func(u usage) int { return u.files }),
	})
}
