package sim

import (
	"context"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/app"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/test/sim/memengine"
	"gongzhi/workflows"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/interpreter"
)

// World is one district with its program, for one seed.
type World struct {
	Seed uint64
	Rand *rand.Rand
	District
	// Calm: everybody cooperates. Upset is false then.
	Calm bool
	// Cases are all cases in the order in which they were first seen.
	Cases []*Case
	// Memory is for what a model keeps between its cases, by a name of its choosing.
	Memory map[string]any

	models     []Model
	Model      Model             // the model of the seed
	planned    Model             // drives the case that FileDriven is filing
	Without    []string          // features that the program lacks
	Config     config.Config     // the settings of the program
	Program    *app.InProcess    // the product under test
	Engine     *memengine.Engine // stands in for Temporal's server
	Platform   *platform         // receives the calls to other systems
	EngineNow  time.Time         // the clock of sessions and caches
	Requests   int               // how many have been sent
	trace      []string
	logging    sync.Mutex // a script may send requests at once
	Violations []Violation
	Coverage   Coverage
	observing  bool
	racing     bool // a request is made in the middle of another one
	// clockAhead lets a request that stores nothing see a later time than the engine's.
	clockAhead time.Duration
	// HasCorrections: a correction has been proposed or made in one of its cases, or an answer has had an earlier day.
	HasCorrections bool
	// isAltered: a case has had a value, or a post a holder, that its model has not chosen.
	isAltered bool
	// schemer is the self-interested person of a mixed seed, once he has a post.
	schemer procedure.Actor
	// schemersContract is the id of the last contract that he has registered without a case.
	schemersContract string
	// stale are the numbers of the cases that Observe reads although the engine has not moved them.
	stale []string
	// filesEarlierSteps: see AllowEarlierSteps.
	filesEarlierSteps bool
	// alwaysSchemes has every two-person step attempted by one person first.
	alwaysSchemes bool
	// losses decides when the engine loses its data. It is not Rand, so that a seed takes the same steps with
	// and without them.
	losses   *rand.Rand
	overlaps *rand.Rand // draws the commands that come at once
	lost     int
	// silence is the task that nobody answers at present; nil: there is none.
	silence *silence
	// BeforeWrite is told of each request that is not a GET, before it is sent. It may be nil.
	BeforeWrite func(c *Client, path string, body any)
	// Tape keeps the requests of a clean run; nil: this is none.
	Tape *tape
}

// Violation is a broken invariant.
type Violation struct {
	Rule    string // stable name of the invariant
	Seed    uint64
	Model   string
	Case    string
	Message string
	Steps   []string // that led to it
}

// Abort ends a seed that cannot go on.
type Abort struct{}

// firstDay is the earliest day on which a world begins; it begins within startDays of it.
var firstDay = calendar.Date{Year: 2026, Month: time.January, Day: 5}

const startDays = 300

// runLengths are after how many commands cases continue as new, by seed. Temporal asks for that after some hundreds.
var runLengths = []int{0, 7, 25}

// BallotKey is the secret of a simulated installation.
var BallotKey = strings.Repeat("5a", 32)

// open starts the program on a migrated database, and generates the district.
func (w *World) open(ctx context.Context, databaseURL, dir string) error {
	w.startEngine(firstDay.AddDays(w.Rand.IntN(startDays)).Start().Add(9 * time.Hour))
	w.overlaps = rand.New(rand.NewPCG(w.Seed, 3))
	w.EngineNow, w.losses = time.Now(), rand.New(rand.NewPCG(w.Seed, 2))
	w.Platform = newPlatform(w.Seed)

	w.Config = config.Config{
		DatabaseURL:       databaseURL,
		BlobURL:           "file://" + filepath.ToSlash(dir),
		BallotKey:         BallotKey,
		TemporalNamespace: "sim",
		WebhookHosts:      w.Platform.Server.URL + ", 127.0.0.1/32",
	}
	if err := w.StartProgram(ctx); err != nil {
		return err
	}

	return w.generateDistrict(ctx)
}

func (w *World) startEngine(now time.Time) {
	catalog := workflows.Catalog()
	catalog[procedure.Interpreter] = interpreter.Flow
	find := func(f procedure.Filing) caserun.Func { return catalog[f.WorkflowType()] }
	carriers := map[string]any{record.RecoveredWorkflow: caserun.Recovered(find)}
	for kind, fn := range catalog {
		carriers[string(kind)] = caserun.Journalled(fn)
	}
	w.Engine = memengine.New(now, carriers)
	w.Engine.RunLength = runLengths[w.Seed%uint64(len(runLengths))]
}

// StartProgram starts the product in this process, with the world's configuration and engine.
func (w *World) StartProgram(ctx context.Context) (err error) {
	w.Program, err = app.NewInProcess(ctx, w.Config, w.Engine, skipped{w}, slog.New(errorLog{w}), w.Without...)
	if err != nil {
		return err
	}
	w.Program.Cases.FilesEarlierSteps = w.filesEarlierSteps
	w.Engine.Register(w.Program.Activities...)
	return nil
}

func (w *World) close() error {
	w.Engine.Close()
	if w.Platform != nil {
		w.Platform.Server.Close()
	}
	if w.Program == nil {
		return nil
	}
	return w.Program.Close()
}

// skipped is the world's clock as the program reads it.
type skipped struct{ w *World }

func (s skipped) CaseNow() time.Time   { return s.w.Engine.Now().Add(s.w.clockAhead) }
func (s skipped) EngineNow() time.Time { return s.w.EngineNow }

// SetClockAhead lets requests that store nothing see a later time, until restore is called. They take no time.
func (w *World) SetClockAhead(delay time.Duration) (restore func()) {
	w.clockAhead, w.racing = delay, true
	return func() { w.clockAhead, w.racing = 0, false }
}

// errorLog turns what the program logs as an error into a step of the trace, where it explains the
// violation that follows.
type errorLog struct{ w *World }

func (errorLog) Enabled(_ context.Context, l slog.Level) bool { return l >= slog.LevelWarn }
func (l errorLog) WithAttrs([]slog.Attr) slog.Handler         { return l }
func (l errorLog) WithGroup(string) slog.Handler              { return l }

func (l errorLog) Handle(_ context.Context, r slog.Record) error {
	line := "log: " + r.Message
	r.Attrs(func(a slog.Attr) bool { line += " " + a.String(); return true })
	l.w.logging.Lock()
	defer l.w.logging.Unlock()
	l.w.Logf("%s", line)
	return nil
}

// AllowEarlierSteps lets applications name an earlier version of their steps. Such a case stands for one that an
// earlier release has left running.
func (w *World) AllowEarlierSteps() {
	w.filesEarlierSteps = true
	w.Program.Cases.FilesEarlierSteps = true
}

// Now is the time of cases.
func (w *World) Now() time.Time { return w.Engine.Now().In(calendar.Zone) }

// Today is the civil day of Now.
func (w *World) Today() calendar.Date { return calendar.DateOf(w.Now()) }

// cacheAge is how much engine time passes with a new day: enough for the server to read posts and delegations again,
// and so little that sessions last.
const cacheAge = 3 * time.Second

// Advance lets time pass. Timers fire, and the invariants are checked.
func (w *World) Advance(to time.Time) {
	if w.silence != nil {
		w.silence.passTime(to)
	}
	w.advance(to)
	w.Observe()
}

func (w *World) advance(to time.Time) {
	day := w.Today()
	w.Engine.Advance(to)
	if w.Today() != day {
		w.EngineNow = w.EngineNow.Add(cacheAge)
	}
}

// Race makes the requests of rival between a request and an activity that it causes. No time passes during them.
func (w *World) Race(activity string, rival, request func()) {
	w.Engine.Before(activity, func() {
		w.racing = true
		defer func() { w.racing = false }()
		rival()
	})
	defer w.Engine.Before(activity, nil)
	request()
}

// Chance is true in so many of 100 cases.
func (w *World) Chance(percent int) bool { return w.Rand.IntN(100) < percent }

// Upset is Chance for lateness, mistakes and self-interest: it is never true in a calm world.
func (w *World) Upset(percent int) bool { return !w.Calm && w.Chance(percent) }

// Disturbs is Upset for what a tape cannot replay: changes of staff and units, and requests that come at once
// or in another's name.
func (w *World) Disturbs(percent int) bool { return w.Tape == nil && w.Upset(percent) }

// Between is a number from lo to hi, both included.
func (w *World) Between(lo, hi int) int { return lo + w.Rand.IntN(hi-lo+1) }

// Pick is a random element of a list that is not empty.
func Pick[T any](w *World, list []T) T { return list[w.Rand.IntN(len(list))] }

// Shuffled is a list in random order.
func Shuffled[T any](w *World, list []T) []T {
	out := make([]T, len(list))
	for i, n := range w.Rand.Perm(len(list)) {
		out[i] = list[n]
	}
	return out
}

// Logf adds a step to the trace.
func (w *World) Logf(format string, args ...any) {
	w.trace = append(w.trace, w.Now().Format("2006-01-02 15:04")+"  "+fmt.Sprintf(format, args...))
}

// Failf reports a broken invariant, once for each rule and case. The seed goes on.
func (w *World) Failf(rule, number, format string, args ...any) {
	if w.isExcused(rule) {
		return
	}
	for _, v := range w.Violations {
		if v.Rule == rule && v.Case == number {
			return
		}
	}
	w.Violations = append(w.Violations, Violation{
		Rule:    rule,
		Seed:    w.Seed,
		Model:   w.Model.Name,
		Case:    number,
		Message: fmt.Sprintf(format, args...),
		Steps:   w.trace[:len(w.trace):len(w.trace)],
	})
}

// Fatalf reports a violation after which the seed cannot go on.
func (w *World) Fatalf(rule, number, format string, args ...any) {
	if w.isExcused(rule) {
		w.Logf("the model cannot go on (%s): %s", rule, fmt.Sprintf(format, args...))
		w.Coverage.Reach(modelStopped + w.Model.Name + "/" + rule)
	}
	w.Failf(rule, number, format, args...)
	panic(Abort{})
}
