package casetests

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/servertest"
)

// rowCounter counts the tasks, clocks, waits, copies and events that are read. It leaves out desk.Stages, which
// still grows, by two rows a month in a case of monthly reports. The counted case has no changed form:
// Detail reads an event and a task for each change.
type rowCounter struct {
	servertest.Reader
	rows int
}

func (r *rowCounter) CaseDesk(ctx context.Context, s record.Scope, number string) (record.Desk, error) {
	desk, err := r.Reader.CaseDesk(ctx, s, number)
	r.rows += len(desk.Tasks)
	return desk, err
}

func (r *rowCounter) CurrentDesk(ctx context.Context, s record.Scope, number string) (record.Desk, error) {
	desk, err := r.Reader.CurrentDesk(ctx, s, number)
	r.rows += len(desk.Tasks)
	return desk, err
}

func (r *rowCounter) Task(ctx context.Context, s record.Scope, id string) (record.Task, error) {
	r.rows++
	return r.Reader.Task(ctx, s, id)
}

func (r *rowCounter) CaseDeadlines(ctx context.Context, number string) ([]record.Deadline, error) {
	list, err := r.Reader.CaseDeadlines(ctx, number)
	r.rows += len(list)
	return list, err
}

func (r *rowCounter) CurrentDeadlines(ctx context.Context, number string, clocks []string) ([]record.Deadline, error) {
	list, err := r.Reader.CurrentDeadlines(ctx, number, clocks)
	r.rows += len(list)
	return list, err
}

func (r *rowCounter) CaseWaits(ctx context.Context, number string) ([]record.Wait, error) {
	list, err := r.Reader.CaseWaits(ctx, number)
	r.rows += len(list)
	return list, err
}

func (r *rowCounter) CaseCopies(ctx context.Context, number string) ([]record.Copy, error) {
	list, err := r.Reader.CaseCopies(ctx, number)
	r.rows += len(list)
	return list, err
}

func (r *rowCounter) Events(ctx context.Context, number string, afterSeq int64, limit int) ([]procedure.Event, error) {
	list, err := r.Reader.Events(ctx, number, afterSeq, limit)
	r.rows += len(list)
	return list, err
}

func (r *rowCounter) RareEvents(ctx context.Context, number string) ([]procedure.Event, error) {
	list, err := r.Reader.RareEvents(ctx, number)
	r.rows += len(list)
	return list, err
}

func (r *rowCounter) EventsWithFiles(ctx context.Context, number string, ids []string) ([]procedure.Event, error) {
	list, err := r.Reader.EventsWithFiles(ctx, number, ids)
	r.rows += len(list)
	return list, err
}

// monthlyCase is the sample case with a stage that "member" answers every month.
type monthlyCase struct {
	*servertest.World
	reader *rowCounter
	months int
}

const (
	sampleTasks    = 2 // of the sample case itself; the last is open
	eventsPerMonth = 8
	longRecord     = 2000 // events, after which the store supersedes tasks
	manyTasks      = 100  // superseded ones, from which a case is abridged
)

func newMonthlyCase(t *testing.T) *monthlyCase {
	reader := &rowCounter{}
	w := servertest.New(t, func(o *servertest.Config) { reader.Reader, o.Reader = o.Reader, reader })
	return &monthlyCase{World: w, reader: reader}
}

// lengthen adds so many events that the store begins to supersede tasks. They have no effect, and are quick to store.
func (c *monthlyCase) lengthen() {
	placed := procedure.NewEvent(procedure.NoticePlaced, c.App.Clock.Now(), procedure.SystemEngine, "", struct{}{})
	c.AppendEvents(servertest.SampleNumber, slices.Repeat([]procedure.Event{placed}, longRecord)...)
}

// newLongCase returns a case that has just enough superseded tasks to be abridged.
func newLongCase(t *testing.T) *monthlyCase {
	c := newMonthlyCase(t)
	c.lengthen()
	c.pass(manyTasks + 1)
	return c
}

// nextTask returns the task of another month.
func (c *monthlyCase) nextTask() procedure.Opened {
	c.months++
	task := servertest.SampleTask()
	task.Task = fmt.Sprintf("%s.r%d", servertest.SampleNumber, c.months)
	task.Stage = "monthly"
	task.Title = "月报"
	task.Round = c.months
	task.Clock = fmt.Sprintf("monthly#%d", c.months)
	return task
}

// pass records months, each with a wait, a stage, a clock, a copy and an answered task.
func (c *monthlyCase) pass(months int) {
	var events []procedure.Event
	add := func(kind procedure.EventType, by procedure.Actor, payload any) {
		events = append(events, procedure.NewEvent(kind, c.App.Clock.Now(), by, "", payload))
	}

	engine := procedure.SystemEngine
	for range months {
		task := c.nextTask()
		add(procedure.WaitOpened, engine, procedure.Waiting{Wait: "period", What: "period", Outside: true})
		add(procedure.WaitClosed, engine, procedure.Waiting{Wait: "period"})
		add(procedure.StageEntered, engine, procedure.Entered{Stage: task.Stage, Round: task.Round})
		add(procedure.ClockStarted, engine, procedure.Clocked{Clock: task.Clock})
		add(procedure.TaskOpened, engine, task)
		add(procedure.TaskAnswered, servertest.Actor("member"), procedure.Answered{
			Task:   task.Task,
			Stage:  task.Stage,
			Round:  task.Round,
			Answer: procedure.Agree,
			Label:  "同意",
		})
		add(procedure.ClockStopped, engine, procedure.Clocked{Clock: task.Clock})
		add(procedure.CaseCopied, engine, procedure.Copied{Copy: task.Task + "c", To: task.Holder})
	}

	c.AppendEvents(servertest.SampleNumber, events...)
}

func TestACaseWithFewSupersededTasksIsNotAbridged(t *testing.T) {
	t.Parallel()
	c := newMonthlyCase(t)
	c.lengthen()
	c.pass(manyTasks) // the last month is not superseded
	member := c.As("member")
	current := member.Do(http.MethodGet, samplePath+"?current=true", nil)
	require.Len(t, servertest.Read[cases.CaseDetail](t, current).Tasks, sampleTasks+manyTasks)
	require.Equal(t, member.Do(http.MethodGet, samplePath, nil).Body.String(), current.Body.String())
}

func TestThePageOfALongCaseReadsNoMoreRowsInLaterMonths(t *testing.T) {
	t.Parallel()
	c := newLongCase(t)
	c.Record(servertest.SampleNumber, procedure.ChildOpened, procedure.Child{Case: c.FileCase(servertest.SampleCase())})
	readers := []*servertest.Client{c.As("member"), c.As("operator")}
	look := func() (rows, bytes int) {
		c.reader.rows = 0
		for _, reader := range readers {
			answer := reader.Do(http.MethodGet, samplePath+"?current=true", nil)
			bytes += answer.Body.Len()
			page := servertest.Read[cases.CaseDetail](t, answer)
			require.True(t, page.Abridged)
			recent := fmt.Sprintf("%s/events?after_seq=%d", samplePath, page.Case.Seq-3*eventsPerMonth)
			require.Len(t, servertest.Read[[]cases.EventView](t, reader.Do(http.MethodGet, recent, nil)),
				3*eventsPerMonth)
		}
		return c.reader.rows, bytes
	}
	rows, bytes := look()
	c.pass(50)
	laterRows, laterBytes := look()
	require.Equal(t, rows, laterRows)
	require.Equal(t, bytes, laterBytes)

	whole := servertest.Read[cases.CaseDetail](t, readers[0].Do(http.MethodGet, samplePath, nil))
	require.False(t, whole.Abridged)
	for _, n := range []int{
		len(whole.Tasks),
		len(whole.Stages),
		len(whole.Deadlines),
		len(whole.Waits),
		len(whole.Copies),
	} {
		require.GreaterOrEqual(t, n, c.months, "without the parameter every month is listed")
	}
}

func TestTheHolderOfATaskReadsNoMoreRowsInLaterMonths(t *testing.T) {
	t.Parallel()
	c := newMonthlyCase(t)
	var briefed []procedure.Event
	intake := c.App.Cases.Intakes["admission"]
	intake.BriefEndsAt = procedure.Executing
	intake.Brief = func(_ context.Context, in hook.Briefing) (hook.Brief, error) {
		briefed = in.Events
		return hook.Brief{}, nil
	}
	c.App.Cases.Intakes["admission"] = intake
	c.Record(servertest.SampleNumber, procedure.CasePhased, procedure.Phased{State: procedure.Executing})
	c.lengthen()
	c.pass(manyTasks + 1)
	c.RecordCommand(servertest.NewCommand("member", servertest.SampleNumber), procedure.OpinionCorrected,
		procedure.CorrectedOpinion{Task: servertest.SampleNumber + ".r1", Stage: "monthly"})
	member := c.As("member")

	countRows := func() int {
		c.reader.rows = 0
		for _, path := range []string{"?current=true", "/objections"} {
			require.Equal(t, http.StatusOK, member.Do(http.MethodGet, samplePath+path, nil).Code, path)
		}
		return c.reader.rows
	}

	countRows() // fills the caches
	c.pass(1)   // each count includes what is read once after a change
	rows := countRows()
	c.pass(50)
	require.Equal(t, rows, countRows())
	types := slicex.Map(briefed, func(e procedure.Event) procedure.EventType { return e.Type })
	require.Equal(t, procedure.CaseStarted, types[0])
	require.Equal(t, []procedure.EventType{procedure.CasePhased, procedure.OpinionCorrected}, types[len(types)-2:])
}

func TestAnAbridgedCaseOffersAndWarnsAsTheWholeOne(t *testing.T) {
	t.Parallel()
	c := newLongCase(t)
	c.Kind.Stages[0].Confirms = []string{"monthly"} // whoever has given the last report may not review
	last := c.nextTask()
	doubted := servertest.NewCommand("member", servertest.SampleNumber)
	doubted.Task = c.OpenTask(servertest.SampleNumber, last)
	doubted.Warnings = []procedure.Finding{{Level: procedure.Warn, Code: "report.same", Message: "和上月相同", Doubt: true}}
	c.RecordCommand(doubted, procedure.TaskAnswered,
		procedure.Answered{Task: last.Task, Stage: last.Stage, Round: last.Round, Answer: procedure.Agree, Label: "同意"})
	running := procedure.Clocked{Clock: "of no task"}
	running.Deadline.Rule.Period.N = 5
	c.Record(servertest.SampleNumber, procedure.ClockStarted, running)
	c.Record(servertest.SampleNumber, procedure.WaitOpened, procedure.Waiting{
		Wait:    "period",
		What:    "period",
		For:     "下一期",
		Outside: true,
	})

	pages := map[string]cases.CaseDetail{}
	for _, login := range []string{"member", "colleague", "clerk", "office", "operator"} {
		reader := c.As(login)
		whole := servertest.Read[cases.CaseDetail](t, reader.Do(http.MethodGet, samplePath, nil))
		page := servertest.Read[cases.CaseDetail](t, reader.Do(http.MethodGet, samplePath+"?current=true", nil))
		require.Equal(t, slices.Concat(whole.Tasks[:sampleTasks], whole.Tasks[len(whole.Tasks)-1:]), page.Tasks, login)
		require.Equal(t, whole.Waits[len(whole.Waits)-1:], page.Waits, login)
		require.Subset(t, whole.Deadlines, page.Deadlines, login)
		whole.Tasks = page.Tasks
		whole.Stages = page.Stages
		whole.Deadlines = page.Deadlines
		whole.Waits = page.Waits
		whole.Copies = page.Copies
		whole.Abridged = true
		require.Equal(t, whole, page, login)
		pages[login] = page
	}
	isAllowed := func(login string, action procedure.Action) bool {
		return slices.ContainsFunc(pages[login].Actions, func(a cases.ActionView) bool {
			return a.Action == action && a.Allowed
		})
	}
	require.False(t, isAllowed("member", procedure.ActAnswer), "recused")
	require.True(t, isAllowed("colleague", procedure.ActAnswer))
	require.True(t, isAllowed("office", procedure.ActPause))
	require.Len(t, pages["colleague"].Warnings, 1)
	require.NotEmpty(t, pages["colleague"].Tasks[sampleTasks-1].Brief.Findings)
}

func TestTheHistoryOfALongCaseNamesSupersededTasks(t *testing.T) {
	t.Parallel()
	c := newLongCase(t)
	first := servertest.SampleNumber + ".r1"
	c.Record(servertest.SampleNumber, procedure.TaskRead, procedure.Tasked{Task: first})
	c.Record(servertest.SampleNumber, procedure.TaskRead, procedure.Tasked{Task: first + "c"})
	path := fmt.Sprintf("%s/events?after_seq=%d", samplePath, longRecord+c.months*eventsPerMonth)
	events := servertest.Read[[]cases.EventView](t, c.As("member").Do(http.MethodGet, path, nil))
	require.Contains(t, events[len(events)-2].About, "「月报」")
	require.Empty(t, events[len(events)-1].About, "a copy")
}

func TestAChangeOfTheFormKeepsTheReasonOfASupersededTask(t *testing.T) {
	t.Parallel()
	c := newLongCase(t)
	for i, form := range []string{`{"title":"三户"}`, `{"title":"五户"}`} {
		task := c.nextTask()
		answer := servertest.NewCommand("member", servertest.SampleNumber)
		answer.Task = c.OpenTask(servertest.SampleNumber, task)
		answer.Opinion, answer.Fields = "新迁入了住户", []byte(form)
		c.RecordCommand(answer, procedure.TaskAnswered, procedure.Answered{
			Task:   task.Task,
			Stage:  task.Stage,
			Round:  task.Round,
			Answer: procedure.Agree,
			Label:  "同意",
			Amends: &procedure.Amends{Version: i + 2, Title: "每月报告"},
		})
	}

	c.pass(1)
	for _, query := range []string{"", "?current=true"} {
		page := servertest.Read[cases.CaseDetail](t, c.As("colleague").Do(http.MethodGet, samplePath+query, nil))
		changes := page.Tasks[sampleTasks-1].Changes
		require.NotEmpty(t, changes, query)
		require.Equal(t, []string{"月报", "新迁入了住户"}, []string{changes[0].How, changes[0].Why}, query)
	}
}

func TestAWrongFileIsMarkedOnAPageWithoutItsCorrection(t *testing.T) {
	t.Parallel()
	c := newMonthlyCase(t)
	file := servertest.Attachment("wrong", "member")
	c.Uploaded(file)
	task := c.nextTask()
	answer := servertest.NewCommand("member", servertest.SampleNumber)
	answer.Task = c.OpenTask(servertest.SampleNumber, task)
	answer.Files = []string{file.ID}
	c.RecordCommand(answer, procedure.TaskAnswered,
		procedure.Answered{Task: task.Task, Stage: task.Stage, Round: task.Round, Answer: procedure.Agree, Label: "同意"})
	member := c.As("member")
	answered := servertest.Read[cases.CaseDetail](t, member.Do(http.MethodGet, samplePath, nil)).Case.Seq
	c.RecordCommand(servertest.NewCommand("member", servertest.SampleNumber), procedure.OpinionCorrected,
		procedure.CorrectedOpinion{Task: task.Task, Stage: task.Stage, Answer: answered, WrongFiles: []string{file.ID}})

	path := fmt.Sprintf("%s/events?after_seq=%d&limit=1", samplePath, answered-1)
	page := servertest.Read[[]cases.EventView](t, member.Do(http.MethodGet, path, nil))
	require.Equal(t, "（误传）"+file.Name, page[0].Attachments[0].Name)
}
