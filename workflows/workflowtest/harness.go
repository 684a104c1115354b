package workflowtest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/mock"
	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/log"
	"go.temporal.io/sdk/temporal"
	"go.temporal.io/sdk/testsuite"
	"go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/rules"
	"gongzhi/workflows/caserun"
)

// TestingT is a test, or one try of a property.
type TestingT interface {
	require.TestingT
	Helper()
}

// Harness runs one case in Temporal's time-skipping test environment. It uses the real calendar and legal rules,
// invented staff, and an event log in memory.
type Harness struct {
	*testsuite.TestWorkflowEnvironment
	T                TestingT
	Mu               sync.Mutex
	Events           []procedure.Event
	read             *Ledger // what Ledger has made of the events so far
	FailingAppends   int     // how often Append must still fail
	LostReplies      int     // how many replies must still get lost on their way
	FailingCalendars int     // how often the calendar must still fail
	Vacant           map[string]bool
	Cal              *calendar.Calendar // in force
	ListVersion      int
	Sent             int

	Fake   Fake        // the activities of the family's feature
	Street string      // the only one concerned; empty: both
	Joined string      // the district that the case's district has joined
	Merged string      // a community that is merged into another of the case
	Linked LinkedCases // other cases

	commands []procedure.Command // all that were sent
	Runs     []int               // the size of the input of each run but the first

	Unanswered int      // commands without a reply
	planned    int      // what has been scheduled and has not happened
	early      int64    // the last line that came too early
	Broken     []string // what the store would have refused

	JoinsSent []string
}

// At is a moment of the case's time.
func At(s string) time.Time {
	t, err := time.ParseInLocation("2006-01-02 15:04", s, calendar.Zone)
	if err != nil {
		panic(err)
	}
	return t
}

// DeadlockTimeout is how long a workflow task may run before the SDK reports a deadlock. It is long so that a busy
// machine does not trigger it.
const DeadlockTimeout = time.Minute

// New returns a harness whose clock begins at a moment such as "2026-09-07 09:00".
func New(t TestingT, start string) *Harness {
	var s testsuite.WorkflowTestSuite
	s.SetLogger(log.NewStructuredLogger(slog.New(slog.DiscardHandler)))
	c := &Harness{
		TestWorkflowEnvironment: s.NewTestWorkflowEnvironment(),
		T:                       t,
		Vacant:                  map[string]bool{},
		Cal:                     calendar.Official(),
		ListVersion:             2,
	}

	c.SetStartTime(At(start))
	c.SetTestTimeout(time.Minute)
	c.SetWorkerOptions(worker.Options{DeadlockDetectionTimeout: DeadlockTimeout})
	c.RegisterActivity(&activities.Activities{Recorder: c, Directory: c, Calendars: c, Lists: c, Connections: c})
	c.RegisterActivity(&activities.Calls{Caller: c})
	c.RegisterActivity(&activities.Family{Opener: &c.Linked})
	return c
}

// Append stores events in memory in place of the store. Like the store, it accepts no gaps in the sequence numbers, and
// keeps the first version of an event that is sent twice.
func (c *Harness) Append(_ context.Context, number string, events []procedure.Event) (int64, error) {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	if c.FailingAppends > 0 {
		c.FailingAppends--
		return 0, errors.New("database is down")
	}
	if len(events) > 0 && events[0].Seq > int64(len(c.Events)+1) && events[0].Seq != c.early {
		c.early = events[0].Seq // once: a case that insists is broken
		return 0, procedure.Errorf(procedure.Invalid, record.CodeGap, "记录的序号不连续")
	}

	for _, e := range events {
		if e.Seq <= int64(len(c.Events)) {
			continue
		}
		if next := int64(len(c.Events) + 1); e.Seq != next || e.Case != number {
			c.Broken = append(c.Broken, fmt.Sprintf("line %d of %s came as line %d of %s", e.Seq, e.Case, next, number))
		}
		if e.Type == procedure.NoticePosted {
			c.Broken = append(c.Broken, noticeFaults(Payload[procedure.Posted](e))...)
		}
		c.Events = append(c.Events, e)
	}

	return int64(len(c.Events)), nil
}

// SampleFiling is the application of the sample: 区统计局, five communities, 2026-10-26 to 2026-12-20.
func SampleFiling() procedure.Filing {
	facts := json.RawMessage(`{"title":"协助 2026 年秋季小微服务网点摸底登记","department":"星梧区统计局",` +
		`"communities":["0101","0102","0103","0201","0202"],"start":"2026-10-26","end":"2026-12-20",` +
		`"person_days":12,"legal":"年度统计调查项目"}`)
	pack, err := rules.Load("local.xw.admission")
	if err != nil {
		panic(err)
	}

	figures := map[string]int64{}
	for k, f := range pack.Figures {
		figures[k] = f.Value
	}

	return procedure.Filing{
		Case:      "XW-ZR-2026-014",
		Kind:      "admission",
		Version:   1,
		District:  "XW",
		Initiator: Clerk,
		Pack:      pack.ID,
		Figures:   figures,
		Facts:     facts,
		Command:   "start",
	}
}

// Date parses a day such as 2026-09-07.
func Date(s string) calendar.Date {
	d, err := calendar.ParseDate(s)
	if err != nil {
		panic(err)
	}
	return d
}

type Reply struct {
	Rejected, Failed error
	Receipt          procedure.Receipt
	Events           []procedure.Event
	done             bool
	then             func(*Reply)
}

func (r *Reply) Accept()          {}
func (r *Reply) Reject(err error) { r.Rejected = err; r.finish() }

func (r *Reply) Complete(v any, err error) {
	r.Failed = err
	if rep, ok := v.(procedure.Reply); ok {
		r.Receipt, r.Events = rep.Receipt, rep.Events
	}
	r.finish()
}

func (r *Reply) finish() {
	r.done = true
	if r.then != nil {
		r.then(r)
	}
}

// Send sends a command to the case, and calls then with its refusal or failure, or with nil.
func (c *Harness) Send(cmd procedure.Command, then func(error)) {
	c.Deliver(cmd, func(r *Reply) { then(errors.Join(r.Rejected, r.Failed)) })
}

// Deliver gives a command to the case and hands the whole reply to then. Every delivery must be answered: the
// test fails otherwise.
func (c *Harness) Deliver(cmd procedure.Command, then func(*Reply)) {
	c.Sent++
	if cmd.ID == "" {
		cmd.ID = fmt.Sprintf("cmd-%d", c.Sent)
	}
	cmd.Case = "XW-ZR-2026-014"
	if cmd.Head == 0 {
		cmd.Head = c.Head()
	}

	c.Unanswered++
	c.commands = append(c.commands, cmd)
	c.UpdateWorkflow(procedure.ActUpdate, fmt.Sprintf("update-%d", c.Sent), &Reply{
		then: func(r *Reply) {
			c.Unanswered--
			if app, is := errors.AsType[*temporal.ApplicationError](
				r.Failed,
			); is && app.Type() == record.CodeContinuing {
				c.RegisterDelayedCallback(func() { c.Deliver(cmd, then) }, time.Millisecond)
				return
			}
			c.carry(r.Events)
			then(r)
		},
	}, cmd)
}

// carry stores the events of a reply, as the command's sender does. If that fails it tries again every minute, as the
// relay does.
func (c *Harness) carry(events []procedure.Event) {
	if c.LostReplies > 0 {
		c.LostReplies--
		return
	}
	if _, err := c.Append(context.Background(), "XW-ZR-2026-014", events); err != nil {
		c.RegisterDelayedCallback(func() { c.carry(events) }, time.Minute)
	}
}

// Head returns the sequence number of the last stored event.
func (c *Harness) Head() int64 {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	return int64(len(c.Events))
}

func (c *Harness) Must(err error) { require.NoError(c.T, err) }

// Refused returns a callback for Send that requires a refusal with the given code.
func (c *Harness) Refused(code string) func(error) {
	return func(err error) {
		var e *temporal.ApplicationError
		require.ErrorAs(c.T, err, &e, "expected a refusal %s", code)
		require.Equal(c.T, code, e.Type())
		require.NotEmpty(c.T, e.Message())
	}
}

// Answer sends the answer a, in the name of by, to the open task of a stage in by's unit.
func (c *Harness) Answer(stage string, by procedure.Actor, a procedure.Answer) {
	c.Send(procedure.Command{
		Action: procedure.ActAnswer,
		Task:   c.Task(stage, by.Unit).Task,
		Actor:  by,
		Answer: a,
	}, c.Must)
}

// Play runs a workflow to its end, checks its record and journal, and returns its outcome.
func (c *Harness) Play(wf caserun.Func, f procedure.Filing) procedure.Outcome {
	c.T.Helper()
	c.RegisterWorkflowWithOptions(
		(func(workflow.Context, procedure.Filing) (procedure.Outcome, error))(c.restarting(wf)),
		workflow.RegisterOptions{Name: string(f.Kind)},
	)
	c.OnSignalExternalWorkflow(mock.Anything, mock.Anything, "", procedure.FamilySignal, mock.Anything).
		Return(c.Linked.hear)
	c.OnSignalExternalWorkflow(mock.Anything, mock.Anything, "", procedure.JoinSignal, mock.Anything).Return(c.hearJoin)
	c.ExecuteWorkflow(string(f.Kind), f)
	require.True(c.T, c.IsWorkflowCompleted())

	c.Must(c.GetWorkflowError())
	var o procedure.Outcome
	c.Must(c.GetWorkflowResult(&o))
	require.Empty(c.T, c.Broken)
	require.Zero(c.T, c.planned, "the case ended before everything scheduled had happened")
	require.Zero(c.T, c.Unanswered, "commands without a reply")

	c.RequireReplay(wf, f)
	return o
}

const Monday = "2026-09-07 09:00"

// NewParallel marks the test as parallel, and returns a harness that begins on Monday.
func NewParallel(t *testing.T) *Harness {
	t.Helper()
	t.Parallel()
	return New(t, Monday)
}
