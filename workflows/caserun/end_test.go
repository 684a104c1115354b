package caserun_test

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	wt "gongzhi/workflows/workflowtest"
)

// 撤销, 终止, the ends that nobody chose, and what comes twice or too late.

// approving is approved by the office and then carried out by the meeting.
func approving(c caserun.Case) (procedure.Outcome, error) {
	c.Decide(wt.StageA)
	c.Approve()
	c.EarlyEnd().SetCleanup(procedure.Cleanup{Rows: []procedure.Registered{{Register: "项目清单", State: "已中止"}}})
	c.Decide(stageC)
	return c.Close(procedure.Completed, "办成")
}

func TestWithdraw_BeforeApproval(t *testing.T) {
	c := wt.NewParallel(t)
	colleague := wt.Clerk
	colleague.User, colleague.Name = "孙二", "示例-孙二"
	c.Order("2026-09-07 10:00", wt.Withdrawing(wt.Office), "case.not_initiator")
	c.Order("2026-09-07 11:00", wt.Withdrawing(colleague), "") // the post applied, not the person

	o := c.Trial(approving)

	require.Equal(t, procedure.Withdrawn, o.State)
	require.Equal(t, o, c.LastIsClose(colleague))
	require.Zero(t, c.Count(procedure.RegisterEntered), "nothing had been approved that had to be undone")
	require.Equal(t, "cmd-2", c.Events[len(c.Events)-1].Command)
}

func TestWithdraw_AfterApprovalIsAnotherEnd(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "a", wt.Office, procedure.Agree, "")
	c.Order("2026-09-08 10:00", wt.Withdrawing(wt.Clerk), "")

	o := c.Trial(approving)

	require.Equal(t, procedure.Cancelled, o.State)
	require.Equal(t, o, c.LastIsClose(wt.Clerk))
	require.Equal(t, "已中止", wt.One[procedure.Registered](c, procedure.RegisterEntered).State,
		"what was done is undone before the close")
}

func TestWithdraw_NotOnceSealed(t *testing.T) {
	c := wt.NewParallel(t)
	c.Order("2026-09-07 10:00", wt.Withdrawing(wt.Clerk), "case.sealed")
	c.Say("2026-09-07 11:00", "a", wt.Office, procedure.Agree, "")

	o := c.Trial(func(c caserun.Case) (procedure.Outcome, error) {
		c.MakeIrrevocable()
		c.Decide(wt.StageA)
		return c.Close(procedure.Completed, "办成")
	})

	require.Equal(t, procedure.Completed, o.State)
	require.Equal(t, procedure.SystemEngine, c.Events[len(c.Events)-1].Actor)
}

func TestTerminate_ByAnOperatorOnly(t *testing.T) {
	c := wt.NewParallel(t)
	c.Order("2026-09-07 10:00", procedure.Command{Action: procedure.ActTerminate, Actor: wt.Office}, "auth.forbidden")
	c.Order("2026-09-07 11:00", procedure.Command{Action: procedure.ActTerminate, Actor: wt.Ops}, "")

	o := c.Trial(approving)

	require.Equal(t, procedure.Terminated, o.State)
	require.Equal(t, o, c.LastIsClose(wt.Ops))
}

func TestCancelledInTheEngineIsRecordedAsTerminated(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "a", wt.Office, procedure.Agree, "")
	c.At("2026-09-08 10:00", c.CancelWorkflow)

	o := c.Trial(approving)

	require.Equal(t, procedure.Terminated, o.State)
	require.Equal(t, o, c.LastIsClose(procedure.SystemEngine))
	require.Equal(t, 1, c.Count(procedure.RegisterEntered))
}

func TestCancelledInTheEngineWhileSeveralLanesWait(t *testing.T) {
	c := wt.NewParallel(t)
	c.At("2026-09-08 10:00", c.CancelWorkflow)

	o := c.Trial(func(c caserun.Case) (procedure.Outcome, error) {
		c.Together(func(c caserun.Case) { c.Decide(stageB) }, func(c caserun.Case) {
			c.Await(procedure.Waiting{
				For:          "等一个日子",
				AwaitedParty: procedure.Time,
				Until:        new(wt.At("2026-12-01 00:00")),
			}, caserun.Never)
		})
		return c.Close(procedure.Completed, "办成")
	})

	require.Equal(t, procedure.Terminated, o.State)
	c.LastIsClose(procedure.SystemEngine)
	require.Equal(t, 1, c.Count(procedure.WaitClosed), "the wait ends before the case")
}

func TestClosed_NothingCanBeDoneAnyMore(t *testing.T) {
	c := wt.NewParallel(t)
	c.At("2026-09-07 10:00", func() {
		task := c.Task("a", "").Task
		c.Send(wt.Withdrawing(wt.Clerk), c.Must)
		c.Send(procedure.Command{Action: procedure.ActTerminate, Actor: wt.Ops}, c.Refused("case.closed"))
		c.Send(procedure.Command{
			Action: procedure.ActAnswer,
			Task:   task,
			Actor:  wt.Office,
			Answer: procedure.Agree,
		}, c.Refused("task.closed"))
		c.Send(procedure.Command{Action: procedure.ActRead, Task: task, Actor: wt.Office}, c.Refused("task.closed"))
	})

	o := c.Trial(approving)

	require.Equal(t, procedure.Withdrawn, o.State)
	require.Zero(t, c.Count(procedure.TaskAnswered))
}

func TestOnAbort_NotAtTheOrdinaryEnd(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "a", wt.Office, procedure.Agree, "")
	c.Say("2026-09-08 10:00", "c", wt.Meeting, procedure.Agree, "")

	o := c.Trial(approving)

	require.Equal(t, procedure.Completed, o.State)
	require.Zero(t, c.Count(procedure.RegisterEntered))
}

func TestDuplicate_TheSameCommandHasTheSameReceipt(t *testing.T) {
	c := wt.NewParallel(t)
	var receipts []procedure.Receipt
	keep := func(r *wt.Reply) {
		c.Must(errors.Join(r.Rejected, r.Failed))
		receipts = append(receipts, r.Receipt)
	}
	var answer procedure.Command
	c.At("2026-09-07 10:00", func() {
		answer = procedure.Command{
			ID:     "once",
			Action: procedure.ActAnswer,
			Task:   c.Task("b", "XW-01").Task,
			Actor:  wt.Street("XW-01"),
			Answer: procedure.Agree,
		}
		c.Deliver(answer, keep)
		c.Deliver(answer, keep) // while the first is under way
	})
	c.At("2026-09-08 10:00", func() { c.Deliver(answer, keep) }) // a relay, a day later
	c.Say("2026-09-08 11:00", "b", wt.Street("XW-02"), procedure.Agree, "")

	c.Trial(wt.Deciding(stageB))

	require.Len(t, receipts, 3)
	require.Equal(t, receipts[0], receipts[1])
	require.Equal(t, receipts[0], receipts[2])
	require.Equal(t, "once", receipts[0].Command)
	require.True(t, receipts[0].At.Equal(wt.At("2026-09-07 10:00")))
	require.Equal(t, procedure.TaskAnswered, c.Events[receipts[0].Seq-1].Type,
		"the receipt names what was recorded because of it")
	require.Equal(t, 2, c.Count(procedure.TaskAnswered))
}

func TestReceipt_ComesWhenTheNextTaskIsRecorded(t *testing.T) {
	c := wt.NewParallel(t)
	c.At("2026-09-07 10:00", func() {
		cmd := wt.Agreeing(wt.Office)
		cmd.Task = c.Task("a", "").Task
		c.Deliver(cmd, func(r *wt.Reply) {
			c.Must(errors.Join(r.Rejected, r.Failed))
			require.Len(t, c.OpenedAt("c", ""), 1, "the projection shows what came of it")
			require.EqualValues(t, len(c.Events), r.Receipt.Seq)
		})
	})
	c.Order("2026-09-07 11:00", wt.Withdrawing(wt.Clerk), "")

	c.Trial(chaining(wt.StageA, stageC))
}

func TestStart_TheSameCommandAgain(t *testing.T) {
	c := wt.NewParallel(t)
	c.Order("2026-09-07 10:00", procedure.Command{ID: "start", Action: procedure.ActStart, Actor: wt.Clerk}, "")
	c.Order("2026-09-07 11:00", procedure.Command{
		ID:     "another",
		Action: procedure.ActStart,
		Actor:  wt.Clerk,
	}, "case.started")
	c.Say("2026-09-07 12:00", "a", wt.Office, procedure.Agree, "")

	c.Trial(wt.Deciding(wt.StageA))

	require.Equal(t, 1, c.Count(procedure.CaseStarted))
}

func TestNobodyAnswers_NothingIsApprovedForHim(t *testing.T) {
	c := wt.NewParallel(t)
	c.At("2028-09-07 10:00", func() {
		require.Zero(t, c.Count(procedure.TaskAnswered))
		require.Zero(t, c.Count(procedure.TaskClosed))
		require.Len(t, rungs(c, "a"), 5, "every rung once; then the red duty remains")
		require.Less(t, wt.At("2026-09-15 09:00").Sub(c.Of(procedure.TaskReminded)[4].At), time.Minute)
	})
	c.Say("2028-09-07 11:00", "a", wt.Office, procedure.Object, "")

	o := c.Trial(wt.Deciding(wt.StageA))

	require.Equal(t, string(procedure.Object), o.Result)
	require.True(t, wt.One[procedure.Answered](c, procedure.TaskAnswered).Late)
}
