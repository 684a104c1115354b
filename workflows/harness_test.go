package workflows

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sort"
	"strings"
	"sync"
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
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/rules"
	"gongzhi/workflows/caserun"
)

// judge is a test, or one try of a property.
type judge interface {
	require.TestingT
	Helper()
}

// harness plays a case against the clock: real calendar, real rule pack, invented posts, and a record kept in memory.
type harness struct {
	*testsuite.TestWorkflowEnvironment
	t      judge
	mu     sync.Mutex
	events []procedure.Event
	read   *ledger // what ledger has made of the events so far
	failed int     // how often Append must still fail
	deaf   int     // how many replies must still get lost on their way
	blind  int     // how often the calendar must still fail
	empty  map[string]bool
	cal    *calendar.Calendar // in force
	list   int
	n      int

	fake   fake    // the activities of the family's feature
	street string  // the only one concerned; empty: both
	joined string  // the district that the case's district has joined
	merged string  // a community that is merged into another of the case
	kin    kinship // other cases

	commands []procedure.Command // all that were sent
	runs     []int               // the size of the input of each run but the first

	unanswered int      // commands without a reply
	planned    int      // what has been scheduled and has not happened
	early      int64    // the last line that came too early
	broken     []string // what the store would have refused

	joinsSent []string
}

// at is a moment of the case's time.
func at(s string) time.Time {
	t, err := time.ParseInLocation("2006-01-02 15:04", s, calendar.Zone)
	if err != nil {
		panic(err)
	}
	return t
}

// patience is how long a workflow may think: a busy machine is no deadlock.
const patience = time.Minute

func newHarness(t judge, start string) *harness {
	var s testsuite.WorkflowTestSuite
	s.SetLogger(log.NewStructuredLogger(slog.New(slog.DiscardHandler)))
	c := &harness{TestWorkflowEnvironment: s.NewTestWorkflowEnvironment(), t: t, empty: map[string]bool{}, cal: calendar.Official(), list: 2}
	c.SetStartTime(at(start))
	c.SetTestTimeout(time.Minute)
	c.SetWorkerOptions(worker.Options{DeadlockDetectionTimeout: patience})
	c.RegisterActivity(&activities.Activities{Recorder: c, Directory: c, Calendars: c, Lists: c, Connections: c})
	c.RegisterActivity(&activities.Calls{Caller: c})
	c.RegisterActivity(&activities.Family{Opener: &c.kin})
	return c
}

// Append keeps the record and insists on what the store insists on: no gaps, no second version of a line.
func (c *harness) Append(_ context.Context, number string, events []procedure.Event) (int64, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.failed > 0 {
		c.failed--
		return 0, errors.New("database is down")
	}
	if len(events) > 0 && events[0].Seq > int64(len(c.events)+1) && events[0].Seq != c.early {
		c.early = events[0].Seq // once: a case that insists is broken
		return 0, procedure.Errorf(procedure.Invalid, record.CodeGap, "记录的序号不连续")
	}
	for _, e := range events {
		if e.Seq <= int64(len(c.events)) {
			continue
		}
		if next := int64(len(c.events) + 1); e.Seq != next || e.Case != number {
			c.broken = append(c.broken, fmt.Sprintf("line %d of %s came as line %d of %s", e.Seq, e.Case, next, number))
		}
		if e.Type == procedure.NoticePosted {
			c.broken = append(c.broken, noticeFaults(payload[procedure.Posted](e))...)
		}
		c.events = append(c.events, e)
	}
	return int64(len(c.events)), nil
}

var unitNames = map[string]string{
	"XW-ZZB": "区委组织部", "XW-SGB": "区委社会工作部", "XW-MZJ": "区民政局", "XW-CZJ": "区财政局", "XW-SFJ": "区司法局", "XW-JW": "区纪委监委",
	"XW-TJJ": "区统计局", "XW-ZFB": "区政府办", "XW-LXH": "准入联席会议", "XW-DC": "区督查室",
	"XW-CY": "区城运中心", "XW-01": "梧桐里街道", "XW-02": "望潮街道", "0101": "槐荫社区", "0102": "石榴巷社区", "0103": "听雨社区", "0201": "潮声社区", "0202": "灯塔社区",
}

var seats = map[procedure.Role][]string{
	procedure.AdmissionOffice: {"XW-SGB"}, procedure.AdmissionMember: {"XW-ZZB", "XW-SGB", "XW-MZJ", "XW-CZJ", "XW-SFJ", "XW-JW"},
	procedure.JointMeeting: {"XW-LXH"}, procedure.GovernmentOffice: {"XW-ZFB"}, procedure.Supervision: {"XW-DC"},
	procedure.StreetOffice: {"XW-01", "XW-02"}, procedure.DepartmentClerk: {"XW-TJJ"}, procedure.DepartmentHead: {"XW-TJJ"},
	procedure.PurchaseOffice: {"XW-CZJ"}, procedure.Hotline: {"XW-CY"}, procedure.Organisation: {"XW-ZZB"},
}

func holder(role procedure.Role, unit string) procedure.Holder {
	return procedure.Holder{Unit: unit, UnitName: unitNames[unit], Role: role, RoleName: role.Title()}
}

func (c *harness) Holders(_ context.Context, q record.HolderQuery) ([]procedure.Holder, error) {
	units := seats[q.Seat.Role]
	switch q.Seat.Where {
	case procedure.AtInitiator, procedure.AtFiler:
		units = []string{q.InitiatorUnit}
	case procedure.AtStreets:
		if c.street != "" {
			units = []string{c.street}
		}
	case procedure.AtCommunities:
		units = slices.DeleteFunc(slices.Clone(q.Communities), func(u string) bool { return u == c.merged })
	case procedure.AtTarget:
		units = []string{q.Target}
	case procedure.AtNamed:
		units = q.Seat.Units.Codes()
	}
	var out []procedure.Holder
	for _, u := range units {
		out = append(out, holder(q.Seat.Role, u))
	}
	return out, nil
}

func (c *harness) Manned(_ context.Context, h procedure.Holder, _ string) (bool, error) {
	return !c.empty[h.Unit], nil
}

func (c *harness) Calendar(context.Context, string) (*calendar.Calendar, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.blind > 0 {
		c.blind--
		return nil, errors.New("database is down")
	}
	return c.cal, nil
}

func (c *harness) ListOwner(_ context.Context, district string) (string, error) {
	return cmp.Or(c.joined, district), nil
}

func (c *harness) AllocateListVersion(_ context.Context, _ string, year int, _ string) (string, string, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.list++
	return fmt.Sprintf("%d.%d", year, c.list), fmt.Sprintf("%d.%d", year, c.list-1), nil
}

func (c *harness) List(context.Context, string, string) (record.ListVersion, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	var v record.ListVersion
	for _, e := range c.events {
		if e.Type == procedure.ListPublished {
			p := payload[procedure.Published](e)
			for _, ch := range p.Changes {
				if ch.Op == "add" {
					v.Items = append(v.Items, ch.Item)
				}
			}
		}
	}
	return v, nil
}

func payload[T any](e procedure.Event) T {
	var p T
	if err := json.Unmarshal(e.Data, &p); err != nil {
		panic(err)
	}
	return p
}

// e6 is the application of the sample: 区统计局, five communities, 2026-10-26 to 2026-12-20.
func e6() procedure.Filing {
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
	return procedure.Filing{Case: "XW-ZR-2026-014", Kind: "admission", Version: 1, District: "XW",
		Initiator: clerk, Pack: pack.ID, Figures: figures, Facts: facts, Command: "start"}
}

func date(s string) calendar.Date {
	d, err := calendar.ParseDate(s)
	if err != nil {
		panic(err)
	}
	return d
}

func person(user, unit string, role procedure.Role) procedure.Actor {
	return procedure.Actor{User: user, Name: "示例-" + user, Unit: unit, Role: role}
}

var (
	clerk   = person("孙一", "XW-TJJ", procedure.DepartmentClerk)
	office  = person("钱二", "XW-SGB", procedure.AdmissionOffice)
	meeting = person("赵三", "XW-LXH", procedure.JointMeeting)
	ops     = person("运维", "XW", procedure.Operator)
)

// at schedules something at a moment of the case's time. The case must last until then: the test fails otherwise.
func (c *harness) at(moment string, f func()) {
	c.planned++
	c.RegisterDelayedCallback(func() {
		c.planned--
		f()
	}, at(moment).Sub(c.Now()))
}

type reply struct {
	rejected, failed error
	receipt          procedure.Receipt
	events           []procedure.Event
	done             bool
	then             func(*reply)
}

func (r *reply) Accept()          {}
func (r *reply) Reject(err error) { r.rejected = err; r.finish() }
func (r *reply) Complete(v any, err error) {
	r.failed = err
	if rep, ok := v.(procedure.Reply); ok {
		r.receipt, r.events = rep.Receipt, rep.Events
	}
	r.finish()
}
func (r *reply) finish() {
	r.done = true
	if r.then != nil {
		r.then(r)
	}
}

// send gives a command to the case and hands its fate to then.
func (c *harness) send(cmd procedure.Command, then func(error)) {
	c.deliver(cmd, func(r *reply) { then(errors.Join(r.rejected, r.failed)) })
}

// deliver gives a command to the case and hands the whole reply to then. Every delivery must be answered: the test fails otherwise.
func (c *harness) deliver(cmd procedure.Command, then func(*reply)) {
	c.n++
	if cmd.ID == "" {
		cmd.ID = fmt.Sprintf("cmd-%d", c.n)
	}
	cmd.Case = "XW-ZR-2026-014"
	if cmd.Head == 0 {
		cmd.Head = c.head()
	}
	c.unanswered++
	c.commands = append(c.commands, cmd)
	c.UpdateWorkflow(procedure.ActUpdate, fmt.Sprintf("update-%d", c.n), &reply{then: func(r *reply) {
		c.unanswered--
		if app, is := errors.AsType[*temporal.ApplicationError](r.failed); is && app.Type() == record.CodeContinuing {
			c.RegisterDelayedCallback(func() { c.deliver(cmd, then) }, time.Millisecond)
			return
		}
		c.carry(r.events)
		then(r)
	}}, cmd)
}

// carry records what a reply has brought, as its sender does; the relay tries again every minute.
func (c *harness) carry(events []procedure.Event) {
	if c.deaf > 0 {
		c.deaf--
		return
	}
	if _, err := c.Append(context.Background(), "XW-ZR-2026-014", events); err != nil {
		c.RegisterDelayedCallback(func() { c.carry(events) }, time.Minute)
	}
}

// head is the last line on record.
func (c *harness) head() int64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return int64(len(c.events))
}

func (c *harness) must(err error) { require.NoError(c.t, err) }

// refused expects a stable code.
func (c *harness) refused(code string) func(error) {
	return func(err error) {
		var e *temporal.ApplicationError
		require.ErrorAs(c.t, err, &e, "expected a refusal %s", code)
		require.Equal(c.t, code, e.Type())
		require.NotEmpty(c.t, e.Message())
	}
}

// task finds the one open task of a stage, at a unit where several are open.
func (c *harness) task(stage, unit string) procedure.Opened {
	c.t.Helper()
	c.mu.Lock()
	defer c.mu.Unlock()
	ended := map[string]bool{}
	var found []procedure.Opened
	for _, e := range c.events {
		switch e.Type {
		case procedure.TaskAnswered:
			ended[payload[procedure.Answered](e).Task] = true
		case procedure.TaskClosed:
			ended[payload[procedure.Dropped](e).Task] = true
		case procedure.TaskReopened:
			delete(ended, payload[procedure.Tasked](e).Task)
		}
	}
	for _, e := range c.events {
		if e.Type == procedure.TaskOpened {
			if o := payload[procedure.Opened](e); o.Stage == stage && (unit == "" || o.Holder.Unit == unit) && !ended[o.Task] {
				found = append(found, o)
			}
		}
	}
	require.NotEmpty(c.t, found, "no open task of %s at %s", stage, unit)
	return found[0]
}

// answer has an actor answer the open task of a stage of his unit.
func (c *harness) answer(stage string, by procedure.Actor, a procedure.Answer) {
	c.send(procedure.Command{Action: procedure.ActAnswer, Task: c.task(stage, by.Unit).Task, Actor: by, Answer: a}, c.must)
}

func director(unit string) procedure.Actor {
	return person("主任"+unit, unit, procedure.CommunityDirector)
}

func member(unit string) procedure.Actor {
	return person("会签"+unit, unit, procedure.AdmissionMember)
}

// play runs a workflow to its end, checks its record and journal, and returns its outcome.
func (c *harness) play(wf caserun.Func, f procedure.Filing) procedure.Outcome {
	c.t.Helper()
	c.RegisterWorkflowWithOptions((func(workflow.Context, procedure.Filing) (procedure.Outcome, error))(c.restarting(wf)), workflow.RegisterOptions{Name: string(f.Kind)})
	c.OnSignalExternalWorkflow(mock.Anything, mock.Anything, "", procedure.FamilySignal, mock.Anything).Return(c.kin.hear)
	c.OnSignalExternalWorkflow(mock.Anything, mock.Anything, "", procedure.JoinSignal, mock.Anything).Return(c.hearJoin)
	c.ExecuteWorkflow(string(f.Kind), f)
	require.True(c.t, c.IsWorkflowCompleted())
	c.must(c.GetWorkflowError())
	var o procedure.Outcome
	c.must(c.GetWorkflowResult(&o))
	require.Empty(c.t, c.broken)
	require.Zero(c.t, c.planned, "the case ended before everything scheduled had happened")
	require.Zero(c.t, c.unanswered, "commands without a reply")
	c.requireReplay(wf, f)
	return o
}

// transcript writes the record as a lawyer reads it. Lines of one instant are sorted: the order of parallel branches is not fixed.
func (c *harness) transcript() string {
	var lines []string
	for _, e := range c.events {
		if line := transcriptLine(e); line != "" {
			at := e.At.In(calendar.Zone)
			form := "01-02 15:04 "
			if at.Year() != c.events[0].At.In(calendar.Zone).Year() {
				form = "2006-" + form
			}
			lines = append(lines, at.Format(form)+line)
		}
	}
	sort.SliceStable(lines, func(i, j int) bool { return lines[i] < lines[j] })
	return strings.Join(lines, "\n") + "\n"
}

func transcriptLine(e procedure.Event) string {
	switch e.Type {
	case procedure.CaseStarted:
		return "发起 " + payload[procedure.Started](e).Title
	case procedure.StageLeft:
		p := payload[procedure.Left](e)
		return fmt.Sprintf("结束 %s#%d：%s", p.Title, p.Round, p.Text)
	case procedure.TaskOpened:
		p := payload[procedure.Opened](e)
		return strings.TrimRight(fmt.Sprintf("开启 %s#%d %s %s", p.Title, p.Round, p.Holder.Title(), p.Day), " ")
	case procedure.TaskReminded:
		return "提醒 " + string(payload[procedure.Reminded](e).Rung)
	case procedure.TaskAnswered:
		p := payload[procedure.Answered](e)
		return fmt.Sprintf("办理 %s %s：%s", p.Title, e.Actor.Title(), p.Words())
	case procedure.TaskClosed:
		return "关闭 " + payload[procedure.Dropped](e).Why
	case procedure.ClockStarted:
		p := payload[procedure.Clocked](e)
		return fmt.Sprintf("起算 %s 至 %s", p.Title, p.Deadline.Day)
	case procedure.ClockPaused:
		return "暂停 " + payload[procedure.Clocked](e).Title
	case procedure.ClockResumed:
		p := payload[procedure.Clocked](e)
		return fmt.Sprintf("恢复 %s 至 %s", p.Title, p.Deadline.Day)
	case procedure.ClockRedated:
		p := payload[procedure.Clocked](e)
		return fmt.Sprintf("改期 %s 由 %s 至 %s", p.Title, p.Was, p.Deadline.Day)
	case procedure.ListPublished:
		p := payload[procedure.Published](e)
		return fmt.Sprintf("清单 %s %s", p.Version, p.Why)
	case procedure.NoticePosted:
		p := payload[procedure.Posted](e)
		return fmt.Sprintf("公告 %s %s", p.What, p.Title)
	case procedure.CaseCopied:
		return "抄送 " + payload[procedure.Copied](e).To.Title()
	case procedure.CasePhased:
		return "阶段 " + payload[procedure.Phased](e).Text
	case procedure.CaseClosed:
		return "办结 " + payload[procedure.Closed](e).Outcome.Result
	case procedure.ChildOpened, procedure.ChildRefused, procedure.ChildEnded, procedure.AmendmentOpened:
		text, _ := e.Text()
		return text
	case procedure.StageEntered, procedure.ClockStopped, procedure.WaitOpened, procedure.WaitClosed:
		return ""
	}
	return string(e.Type) + " " + e.Actor.Title()
}

// count tells how many events of a type there are.
func (c *harness) count(t procedure.EventType) int {
	n := 0
	for _, e := range c.events {
		if e.Type == t {
			n++
		}
	}
	return n
}

var streets = []string{"XW-01", "XW-02"}
var communities = []string{"0101", "0102", "0103", "0201", "0202"}
var members = seats[procedure.AdmissionMember]
