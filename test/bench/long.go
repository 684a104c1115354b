package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/app"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/maintenance/repair"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
)

// maxRebuild is how long a rebuild may take, until the new run waits for its next command.
const maxRebuild = time.Minute

// longStart is when the case is filed.
var longStart = time.Date(2026, time.March, 2, 10, 0, 0, 0, calendar.Zone)

// long runs one case of monthly reports for years against Temporal's own server, on the last of the chosen databases.
func long(ctx context.Context, bench *bench) (err error) {
	binary, err := exec.LookPath("temporal")
	if err != nil {
		return fmt.Errorf("the program temporal is missing; `make bench` installs it and puts it on the PATH: %w", err)
	}

	databases := bench.databases()
	if len(databases) == 0 {
		fmt.Fprintln(bench.out, "not measured: it needs a database")
		return nil
	}

	version, err := exec.CommandContext(ctx, binary, "--version").Output()
	if err != nil {
		return err
	}
	dir, err := bench.folder("long")
	if err != nil {
		return err
	}

	d := databases[len(databases)-1]
	address, drop, err := d.make(ctx, dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, drop()) }()

	l := &longCase{bench: bench, users: map[string]*user{}, looks: map[string][]pageTime{}}
	if l.store, err = prepare(ctx, address); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, l.store.Close()) }()

	communities, logins, err := seedMonthly(ctx, l.store, bench.communities, bench.months)
	if err != nil {
		return err
	}
	if l.engine, err = bench.startDevServer(ctx, binary, dir); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, l.engine.stop()) }()

	l.cfg = config.Config{
		DatabaseURL:       address,
		TemporalAddress:   l.engine.address,
		TemporalNamespace: longNamespace,
		Listen:            "127.0.0.1:0",
		BlobURL:           "file://" + dir + "?no_tmp_dir=true",
		BallotKeyFile:     filepath.Join(dir, "ballot.key"),
	}

	product, err := app.New(ctx, l.cfg, app.Parts{
		Server: true,
		Worker: true,
		Logger: slog.New(bench.log),
		Demo:   &app.Demo{Now: longStart, Speed: 1},
	})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, product.Close()) }()

	if err := l.file(ctx, "http://"+product.Addr, communities, logins); err != nil {
		return err
	}
	fmt.Fprintf(bench.out, "%s, default limits; %s; virtual time.\n", bytes.TrimSpace(version), d.name)

	fmt.Fprintf(
		bench.out,
		"One case: %d communities report for %d months, and their street reviews. Each task is fetched, marked as read and answered;\n"+
			"a tenth of each stage is late. %d clients act at once, but the first task of each batch is done alone.\n",
		bench.communities,
		bench.months,
		bench.clients,
	)

	for month := 1; month <= bench.months; month++ {
		if err := l.playMonth(ctx, month); err != nil {
			return fmt.Errorf("month %d: %w; %s", month, err, bench.log)
		}
	}

	return l.report(ctx)
}

// longCase is one run of long.
type longCase struct {
	*bench
	cfg      config.Config
	store    *stores.Store
	engine   *devServer
	number   string
	operator *user
	users    map[string]*user // by unit
	// unreviewed is the number of lanes that have a task left in this period.
	unreviewed int

	mu       sync.Mutex
	alone    sample // the sample of the actions since the last row
	crowded  sample
	slowest  time.Duration
	rows     [][]string
	rebuilds [][]string
	looks    map[string][]pageTime // by reader, then in the order of the months
}

func (l *longCase) file(ctx context.Context, base string, communities []string, logins map[string]string) (err error) {
	for unit, login := range logins {
		if l.users[unit], err = signIn(ctx, base, login); err != nil {
			return err
		}
	}
	if l.operator, err = signIn(ctx, base, "ops.bai"); err != nil {
		return err
	}
	clerk, err := signIn(ctx, base, "tjj.sun")
	if err != nil {
		return err
	}
	l.number, err = clerk.File(ctx, monthlyKind, map[string]any{"topic": "社区月度情况", "places": communities})
	return err
}

// playMonth lets a period end, and has all its tasks done. In the first month, each twelfth and the last it
// rebuilds the case twice.
func (l *longCase) playMonth(ctx context.Context, month int) error {
	measured := month == 1 || month%12 == 0 || month == l.months
	rebuild := func(when string) error {
		if !measured {
			return nil
		}
		return l.rebuild(ctx, fmt.Sprintf("month %d, %s", month, when))
	}

	// Lanes are named 1.1, 1.2 and so on. The late ones are others each month.
	isLate := func(t record.Task) bool {
		lane, _ := strconv.Atoi(strings.TrimPrefix(t.Lane, "1."))
		if t.Stage == "review" {
			lane += 8
		}
		return lane%10 == month%10
	}

	doAll := func(stage string, late bool) error {
		return l.doTasks(ctx, func(t record.Task) bool { return t.Stage == stage && (late || !isLate(t)) })
	}
	begins := longStart.AddDate(0, month, 1)

	steps := []func() error{
		func() error { return rebuild("between periods") },
		func() error {
			l.unreviewed = l.communities
			return l.jump(ctx, begins)
		},
		func() error { return l.timeHoldersPage(ctx, month, "report") },
		func() error { return doAll("report", false) },
		func() error { return l.timeHoldersPage(ctx, month, "review") },
		func() error { return l.timePage(ctx, month, "operator", l.operator, nil) },
		func() error { return rebuild("reports are in, reviews are open") },
		func() error { return doAll("review", false) },
		func() error { return l.jump(ctx, begins.AddDate(0, 0, 18)) }, // past any holiday
		func() error { return l.awaitRedCards(ctx) },
		func() error { return doAll("report", true) },
		func() error { return doAll("review", true) },
	}

	for _, step := range steps {
		if err := step(); err != nil {
			return err
		}
	}

	if !measured {
		return nil
	}
	return l.addRow(ctx, month)
}

// awaitTasks waits until the open tasks of a period are as wanted, and returns them. It reads the database, so that
// looking for work is no part of what is measured.
func (l *longCase) awaitTasks(
	ctx context.Context, what string, wanted func(open []record.Task) bool,
) (open []record.Task, _ error) {
	err := apiclient.WaitUntil(ctx, what, func() (bool, error) {
		// on top of WaitUntil's interval: each read takes a processor from the product
		time.Sleep(100 * time.Millisecond)
		desk, err := l.store.CurrentDesk(ctx, record.Scope{{Everything: true}}, l.number)
		open = slices.DeleteFunc(desk.Tasks, func(t record.Task) bool { return !t.Unfinished() })
		return wanted(open), err
	})
	if err != nil {
		return nil, fmt.Errorf("%w, with %d tasks open", err, len(open))
	}
	return open, nil
}

// awaitLanes waits until each lane that has work left in this period has its task.
func (l *longCase) awaitLanes(ctx context.Context) ([]record.Task, error) {
	return l.awaitTasks(ctx, "the tasks of all lanes", func(open []record.Task) bool {
		return len(open) == l.unreviewed
	})
}

func (l *longCase) awaitRedCards(ctx context.Context) error {
	_, err := l.awaitTasks(ctx, "the red cards", func(open []record.Task) bool {
		return !slices.ContainsFunc(open, func(t record.Task) bool { return t.Card != "red" })
	})
	return err
}

func (l *longCase) jump(ctx context.Context, to time.Time) error {
	return l.operator.Post(ctx, "/clock/jump", map[string]any{"to": to.Format(time.RFC3339)}, nil)
}

// doTasks does some of the open tasks: the first alone, the others at once.
func (l *longCase) doTasks(ctx context.Context, chosen func(record.Task) bool) error {
	open, err := l.awaitLanes(ctx)
	tasks := slices.DeleteFunc(open, func(t record.Task) bool { return !chosen(t) })
	if err != nil || len(tasks) == 0 {
		return err
	}
	if tasks[0].Stage == "review" {
		l.unreviewed -= len(tasks)
	}
	if err := l.doTask(ctx, tasks[0], &l.alone); err != nil {
		return err
	}
	return l.together(ctx, len(tasks)-1, func(ctx context.Context, _, i int) error {
		return l.doTask(ctx, tasks[i+1], &l.crowded)
	})
}

// doTask sends the requests of somebody who opens a task and answers it.
func (l *longCase) doTask(ctx context.Context, t record.Task, times *sample) error {
	u := l.users[t.Holder.Unit]
	if err := u.Get(ctx, "/tasks/"+url.PathEscape(t.ID), nil); err != nil {
		return err
	}

	for _, action := range []map[string]any{
		{"action": procedure.ActRead},
		{"action": procedure.ActAnswer, "answer": t.Options[0].Answer},
	} {
		began := time.Now()
		if err := u.Act(ctx, t.ID, action); err != nil {
			return fmt.Errorf("%s of %s: %w", action["action"], t.ID, err)
		}
		took := time.Since(began)
		l.mu.Lock()
		*times = append(*times, took)
		l.slowest = max(l.slowest, took)
		l.mu.Unlock()
	}

	return nil
}

// rebuild terminates the workflow, and times recover and then the new run's first task, in which it replays its inputs.
func (l *longCase) rebuild(ctx context.Context, when string) error {
	if _, err := l.awaitLanes(ctx); err != nil {
		return err
	}

	id := procedure.WorkflowID(l.number)
	if err := l.engine.TerminateWorkflow(ctx, id, "", "benchmark"); err != nil {
		return err
	}
	sizes, err := l.store.CaseSizes(ctx, 1)
	if err != nil {
		return err
	}

	began := time.Now()
	var out bytes.Buffer
	audited := record.WithAuditActor(ctx, record.AuditActor{
		By:   procedure.Actor{Name: "运维"},
		Area: record.Everywhere,
		At:   longStart,
	})
	if err := app.Recover(audited, l.cfg, &out, repair.RecoverOptions{}); err != nil ||
		!strings.Contains(out.String(), "1 件已按记录重建") {
		return errors.Join(err, fmt.Errorf("recover: %s", &out))
	}

	recovered := time.Since(began)
	err = apiclient.WaitUntil(ctx, "the new run", func() (bool, error) {
		described, err := l.engine.DescribeWorkflowExecution(ctx, id, "")
		return described.GetPendingWorkflowTask() == nil, err
	})
	took := time.Since(began)

	l.rebuilds = append(l.rebuilds, []string{
		when,
		fmt.Sprint(sizes[0].Inputs),
		ms(recovered),
		ms(took),
		verdict(took < maxRebuild),
	})
	return err
}

// addRow sums up the actions since the last row. It prints the row at once too, because the years take long.
func (l *longCase) addRow(ctx context.Context, month int) error {
	desk, err := l.store.CaseDesk(ctx, record.Scope{{Everything: true}}, l.number)
	if err != nil {
		return err
	}

	row := []string{
		fmt.Sprint(month),
		fmt.Sprint(len(desk.Tasks)),
		fmt.Sprint(desk.Case.Seq),
		ms(l.alone.at(50)),
		ms(l.crowded.at(50)),
		ms(l.crowded.at(95)),
		ms(max(l.alone.at(100), l.crowded.at(100))),
	}

	fmt.Fprintln(l.out, "  month", strings.Join(row, " "))
	l.rows = append(l.rows, row)
	l.alone = nil
	l.crowded = nil
	return nil
}

func (l *longCase) report(ctx context.Context) error {
	runs, largest, err := l.engine.largestRun(ctx, procedure.WorkflowID(l.number))
	if err != nil {
		return err
	}
	if state, err := l.store.CaseState(ctx, l.number); err != nil || state != procedure.Completed {
		return errors.Join(err, fmt.Errorf("the case is %s", state))
	}

	fmt.Fprintf(l.out, "The case completed in %d runs. The slowest action took %s ms.\n", runs, ms(l.slowest))
	limit := func(what string, n, most int64) []string {
		return []string{what, fmt.Sprint(n), fmt.Sprint(most), verdict(n < most)}
	}

	return errors.Join(
		l.table("up to month|tasks|events|action alone p50 ms|at once p50 ms|p95 ms|max ms", l.rows),
		l.reportPage(ctx),
		l.table("largest run|value|Temporal's limit|below it", [][]string{
			limit("updates", largest.updates, 2_000),
			limit("events", largest.events, 51_200),
			limit("bytes", largest.bytes, 50<<20),
		}),
		l.table(fmt.Sprintf("rebuilt in|inputs|recover ms|until the run waits ms|< %s", maxRebuild), l.rebuilds),
	)
}
