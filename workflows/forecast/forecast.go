// Package forecast answers "if this body answers on the 20th, when does the case end?" (日程推算) with the code that
// runs the case. It simulates the workflow in memory, in the time-skipping test environment of Temporal's SDK: first
// the recorded past, then the assumptions. No activity is registered there, so nothing can be written or sent.
package forecast

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"slices"
	"time"

	"go.temporal.io/sdk/interceptor"
	sdklog "go.temporal.io/sdk/log"
	"go.temporal.io/sdk/testsuite"
	"go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/procedure/voting"
)

// Case is the input of a simulation.
type Case struct {
	Procedure procedure.Procedure
	Workflow  func(workflow.Context, procedure.Filing) (procedure.Outcome, error)
	Suppose   func(schedule.Supposing) (schedule.Supposed, error) // optional
	Filing    procedure.Filing
	Form      json.RawMessage

	// For a running case: its events, a lookup of the commands that they name, and the count and the chosen days
	// of its vote if it has them.
	Events  []procedure.Event
	Command func(ctx context.Context, id string) (procedure.Command, error)
	Tally   any // the result of the activity CountPoll
	Days    voting.VotingDays

	Calendar *calendar.Calendar
	Plan     func(context.Context, activities.PlanRequest) (activities.Plan, error)
}

// deadlockTimeout is how long the environment lets workflow code run. The context ends a simulation earlier.
const deadlockTimeout = 5 * time.Minute

// maxRunTime bounds a simulation in skipped time.
const maxRunTime = 100 * 365 * 24 * time.Hour

type simulation struct {
	Case
	request context.Context
	now     time.Time
	assumed []schedule.Assumption

	act          func(workflow.Context, procedure.Command) (procedure.Reply, error) // as the case has registered it
	signals      map[string]workflow.Channel
	clock        procedure.Clock
	facts        json.RawMessage
	attempts     map[string]int // to open other cases
	timeline     *timeline
	calls        []pendingCall
	pastReplayed bool
	over         bool
	failed       error

	supposed      []string
	dependsOn     string // the title of the step whose outcome cannot be assumed
	beyondHorizon bool   // the case does not end within maxYears
}

// Of replays a case's past, simulates its future with the assumed answer days, and returns the forecast. A bad
// replay is ErrDiffers.
func Of(ctx context.Context, c Case, now time.Time, assumed []schedule.Assumption) (f schedule.Forecast, err error) {
	p := newSimulation(ctx, c, now)
	p.assumed = assumed
	if broken := p.runWorkflow(func(ctx workflow.Context) { f, err = p.run(ctx) }); broken != nil {
		return f, fmt.Errorf("forecast of %s: %w", c.Filing.Case, broken)
	}
	return f, err
}

func newSimulation(ctx context.Context, c Case, now time.Time) *simulation {
	c.Filing.Clock = procedure.RealClock()
	return &simulation{
		Case:     c,
		request:  ctx,
		now:      now,
		signals:  map[string]workflow.Channel{},
		attempts: map[string]int{},
		clock:    c.Filing.Clock,
		facts:    c.Filing.Facts,
		timeline: newTimeline(),
	}
}

// runWorkflow runs the case's workflow in a test environment, with player as a coroutine that drives it,
// until player returns.
func (p *simulation) runWorkflow(player func(workflow.Context)) error {
	var suite testsuite.WorkflowTestSuite
	suite.SetLogger(sdklog.NewStructuredLogger(slog.New(slog.DiscardHandler)))
	env := suite.NewTestWorkflowEnvironment()
	env.SetTestTimeout(deadlockTimeout)

	// While a workflow starts, the environment sets a wall-clock timer for its earliest timer. That of a run timeout is
	// never stopped, and would keep the simulation in memory. The workflow below limits its own time instead.
	env.SetWorkflowRunTimeout(0)
	env.SetWorkerOptions(worker.Options{
		DeadlockDetectionTimeout: deadlockTimeout,
		Interceptors:             []interceptor.WorkerInterceptor{&simulationInterceptor{p: p}},
	})
	began := p.now
	if len(p.Events) > 0 {
		began = p.Events[0].At
	}

	env.SetStartTime(began)
	env.ExecuteWorkflow(func(ctx workflow.Context) error {
		workflow.Go(ctx, func(ctx workflow.Context) {
			_, p.failed = p.Workflow(ctx, p.Filing)
			p.over = true
		})
		played := false
		workflow.Go(ctx, func(ctx workflow.Context) {
			p.sleep(ctx, 0)
			player(ctx)
			played = true
		})
		if ok, err := workflow.AwaitWithTimeout(ctx, maxRunTime, func() bool { return played }); !ok {
			return cmp.Or(err, errors.New("the simulation does not end"))
		}
		return nil
	})

	return env.GetWorkflowError()
}

// run replays the case's past, simulates its future, and returns the forecast.
func (p *simulation) run(ctx workflow.Context) (schedule.Forecast, error) {
	if err := p.replayPast(ctx); err != nil {
		return schedule.Forecast{}, err
	}
	p.timeline.forgetEnded()
	if err := p.simulateFuture(ctx); err != nil {
		return schedule.Forecast{}, err
	}
	if p.failed != nil && !workflow.IsContinueAsNewError(p.failed) {
		return schedule.Forecast{}, fmt.Errorf("forecast of %s: %w", p.Filing.Case, p.failed)
	}
	return p.result(), p.timeline.err
}

// result builds the forecast from the timeline: the steps, the assumptions, and a sentence on when the case ends.
func (p *simulation) result() schedule.Forecast {
	f := schedule.Forecast{Steps: p.timeline.steps(), Supposed: p.supposed, Provisional: p.timeline.provisional}
	switch o := p.timeline.outcome; {
	case o == nil && p.dependsOn != "":
		f.Sentence = "办结日期暂无法推算，取决于「" + p.dependsOn + "」。"
	case o == nil && p.beyondHorizon:
		f.Sentence = fmt.Sprintf("%d 年内不会办结，仅推算至此。", maxYears)
	case o == nil:
		f.Sentence = "后续环节过多，仅推算至此。"
	case o.State != procedure.Lapsed: // the result follows from the assumed answers, so it is not shown
		f.End, f.Sentence = p.timeline.ended.String(), p.timeline.ended.Seen(p.now)+"办结。"
	default:
		f.End = p.timeline.ended.String()
		f.Sentence = p.timeline.ended.Seen(p.now) + "结束：" + procedure.FullStop(o.Result)
	}
	return f
}

func (p *simulation) caseTime(ctx workflow.Context) time.Time { return p.clock.Case(workflow.Now(ctx)) }

// sleep advances simulated time by d. Even with 0 it waits until the case's workflow is blocked.
func (p *simulation) sleep(ctx workflow.Context, d time.Duration) {
	_ = workflow.Sleep(ctx, max(d, time.Microsecond)) // nobody cancels a simulation
}

// sendCommand runs c on the simulated workflow at the current case time, and updates the timeline and
// p.facts with the result.
func (p *simulation) sendCommand(ctx workflow.Context, c procedure.Command) error {
	if p.over {
		return procedure.CaseOver()
	}

	c.Head, c.At = p.timeline.seq, p.caseTime(ctx)
	if c.Amended != nil { // drop its base, an event number: a simulation numbers events differently
		c.Amended = &procedure.Amended{Title: c.Amended.Title, Facts: c.Amended.Facts}
	}
	if c.Migrating != nil {
		c.Migrating = new(*c.Migrating)
		c.Migrating.Base = 0
	}
	if c.Correction != nil {
		c.Correction = new(*c.Correction)
		c.Correction.Base = math.MaxInt64
	}

	reply, err := p.act(ctx, c)
	corrects := slices.ContainsFunc(reply.Events, func(e procedure.Event) bool {
		return e.Type == procedure.CaseCorrected && e.Command == c.ID
	})
	if err == nil && c.Amended != nil && (c.Correction == nil || corrects) {
		p.facts = c.Amended.Facts
	}

	p.timeline.addEvents(reply.Events...)
	return err
}
