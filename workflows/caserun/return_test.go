package caserun_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// 退回 and 撤回.

var (
	stageB = wt.TrialStage("b", streetSeat, procedure.All)
	stageC = wt.TrialStage("c", meetingSeat, procedure.Single)
)

func streetsSay(c *wt.Harness, moment string) {
	c.Say(moment, "b", wt.Street("XW-01"), procedure.Agree, "")
	c.Say(moment, "b", wt.Street("XW-02"), procedure.Agree, "")
}

func TestReturn_RerunPassesEveryStageAgain(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "a", wt.Office, procedure.Agree, "")
	streetsSay(c, "2026-09-08 10:00")
	c.On("2026-09-09 10:00", "c", "", wt.Returning(wt.Meeting, "a", procedure.Rerun), "")
	c.Say("2026-09-10 10:00", "a", wt.Office, procedure.AgreeIf, "")
	streetsSay(c, "2026-09-11 10:00")
	c.Say("2026-09-14 10:00", "c", wt.Meeting, procedure.Agree, "")

	o := c.Trial(chaining(wt.StageA, stageB, stageC))

	require.Equal(t, string(procedure.Agree), o.Result)
	require.Equal(t, "a1 b1 c1 a2 b2 c2", c.Path())
	clocks := wt.All[procedure.Clocked](c, procedure.ClockStarted)
	require.Equal(t, "2026-09-16", clocks[3].Deadline.Day.String(), "a new round has a fresh clock")
	answer := wt.All[procedure.Answered](c, procedure.TaskAnswered)[3]
	require.Equal(t, "a", answer.ReturnTo)
	require.Equal(t, procedure.Rerun, answer.Mode)
}

func TestReturn_StraightComesBackToTheReturner(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "a", wt.Office, procedure.Agree, "")
	streetsSay(c, "2026-09-08 10:00")
	c.On("2026-09-09 10:00", "c", "", wt.Returning(wt.Meeting, "a", procedure.Straight), "")
	c.Say("2026-09-10 10:00", "a", wt.Office, procedure.AgreeIf, "")
	c.Say("2026-09-11 10:00", "c", wt.Meeting, procedure.Agree, "")

	o := c.Trial(chaining(wt.StageA, stageB, stageC))

	require.Equal(t, string(procedure.Agree), o.Result)
	require.Equal(t, "a1 b1 c1 a2 c2", c.Path())
}

func TestReturn_OneSignerReturnsForAll(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "a", wt.Office, procedure.Agree, "")
	c.On("2026-09-08 10:00", "b", "XW-02", wt.Returning(wt.Street("XW-02"), "a", procedure.Straight), "")
	c.Say("2026-09-09 10:00", "a", wt.Office, procedure.Object, "")

	o := c.Trial(chaining(wt.StageA, stageB, stageC))

	require.Equal(t, string(procedure.Object), o.Result, "the earlier stage may end the chain")
	require.Equal(t, "a1 b1 a2", c.Path())
}

func TestReturn_Refusals(t *testing.T) {
	c := wt.NewParallel(t)
	c.On("2026-09-07 10:00", "a", "", wt.Returning(wt.Office, "a", procedure.Rerun), "return.nowhere")
	c.On("2026-09-07 10:10", "a", "", wt.Returning(wt.Office, "b", procedure.Rerun), "return.nowhere")
	c.On("2026-09-07 10:20", "a", "", wt.Returning(wt.Office, "", procedure.Rerun), "return.nowhere")
	c.Say("2026-09-07 11:00", "a", wt.Office, procedure.Agree, "")
	c.On("2026-09-07 12:00", "b", "XW-01", wt.Returning(wt.Street("XW-01"), "a", ""), "return.mode")
	c.On("2026-09-07 12:10", "b", "XW-01", wt.Returning(wt.Street("XW-01"), "c", procedure.Straight), "return.stage")
	c.On("2026-09-07 12:20", "b", "XW-01", wt.Returning(wt.Street("XW-01"), "elsewhere", procedure.Straight),
		"return.stage")
	c.Say("2026-09-07 13:00", "b", wt.Street("XW-01"), procedure.Object, "")

	c.Trial(chaining(wt.StageA, stageB, stageC))

	require.Equal(t, "a1 b1", c.Path())
}

func TestReturn_NotOutsideAChain(t *testing.T) {
	c := wt.NewParallel(t)
	c.On("2026-09-07 10:00", "a", "", wt.Returning(wt.Office, "a", procedure.Rerun), "return.nowhere")
	c.Say("2026-09-07 11:00", "a", wt.Office, procedure.Agree, "")

	c.Trial(wt.Deciding(wt.StageA))
}

func TestTakeBack_InItsOwnRound(t *testing.T) {
	c := wt.NewParallel(t)
	mine := wt.Street("XW-01")
	c.Again("2026-09-07 09:30", "b", "XW-01", 0, procedure.Command{
		Action: procedure.ActTakeBack,
		Actor:  mine,
	}, "task.not_answered")
	c.Say("2026-09-07 10:00", "b", mine, procedure.Agree, "")
	c.Again("2026-09-07 11:00", "b", "XW-01", 0, procedure.Command{
		Action: procedure.ActTakeBack,
		Actor:  wt.Street("XW-02"),
	}, "task.not_holder")
	c.Again("2026-09-07 12:00", "b", "XW-01", 0, procedure.Command{Action: procedure.ActTakeBack, Actor: mine}, "")
	c.Say("2026-09-07 13:00", "b", mine, procedure.AgreeIf, "")
	c.Say("2026-09-07 14:00", "b", wt.Street("XW-02"), procedure.Agree, "")

	o := c.Trial(wt.Deciding(stageB))

	require.Equal(t, string(procedure.AgreeIf), o.Result)
	require.Equal(t, 1, c.Count(procedure.TaskReopened))
	require.Equal(t, 2, c.Count(procedure.TaskOpened), "the same task is open again")
	require.Equal(t, 1, c.Count(procedure.StageEntered), "the round is the same")
}

func TestTakeBack_WhileTheNextHasNotActed(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "b", wt.Street("XW-01"), procedure.Agree, "")
	c.Say("2026-09-07 11:00", "b", wt.Street("XW-02"), procedure.AgreeIf, "")
	c.Again("2026-09-08 10:00", "b", "XW-01", 0, procedure.Command{
		Action: procedure.ActTakeBack,
		Actor:  wt.Street("XW-01"),
	}, "")
	c.Again("2026-09-08 10:10", "c", "", 0, wt.Agreeing(wt.Meeting), "task.closed")
	c.Again("2026-09-08 10:20", "b", "XW-01", 0, procedure.Command{
		Action: procedure.ActTakeBack,
		Actor:  wt.Street("XW-01"),
	}, "task.not_answered")
	c.Say("2026-09-08 11:00", "b", wt.Street("XW-01"), procedure.Agree, "")
	c.Say("2026-09-09 10:00", "c", wt.Meeting, procedure.Agree, "")

	o := c.Trial(chaining(stageB, stageC))

	require.Equal(t, string(procedure.Agree), o.Result)
	require.Equal(t, "b1 c1 b2 c2", c.Path())
	require.Len(t, c.OpenedAt("b", "XW-02"), 1, "the other signer's answer stands")
	require.Equal(t, "同意 1，附条件同意 1", wt.All[procedure.Left](c, procedure.StageLeft)[2].Text)
	why := map[string]string{}
	for _, d := range wt.All[procedure.Dropped](c, procedure.TaskClosed) {
		why[d.Task] = d.Why
	}
	require.Equal(t, map[string]string{
		c.OpenedAt("b", "XW-01")[0].Task: "决定已撤回，本环节重新办理",
		c.OpenedAt("c", "")[0].Task:      "前一环节已撤回",
	}, why, "no task of the undone rounds stays open")
}

func TestTakeBack_RefusedOnceTheNextHasActed(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "a", wt.Office, procedure.Agree, "")
	c.Say("2026-09-07 11:00", "b", wt.Street("XW-01"), procedure.Agree, "")
	c.Again("2026-09-07 12:00", "a", "", 0, procedure.Command{
		Action: procedure.ActTakeBack,
		Actor:  wt.Office,
	}, "take_back.late")
	c.Say("2026-09-07 13:00", "b", wt.Street("XW-02"), procedure.Agree, "")
	c.Again("2026-09-07 14:00", "a", "", 0, procedure.Command{
		Action: procedure.ActTakeBack,
		Actor:  wt.Office,
	}, "take_back.late")
	c.Say("2026-09-07 15:00", "c", wt.Meeting, procedure.Agree, "")

	c.Trial(chaining(wt.StageA, stageB, stageC))

	require.Zero(t, c.Count(procedure.TaskReopened))
}

func TestTakeBack_AfterATransferReturnsToTheOneWhoDecided(t *testing.T) {
	c := wt.NewParallel(t)
	c.On("2026-09-07 10:00", "a", "", wt.Handing(procedure.ActTransfer, wt.Office, wt.Named(wt.Helper)), "")
	c.On("2026-09-07 11:00", "a", "", wt.Agreeing(wt.Helper), "")
	c.Again("2026-09-07 12:00", "a", "", 0, procedure.Command{Action: procedure.ActTakeBack, Actor: wt.Helper}, "")
	c.On("2026-09-07 13:00", "a", "", wt.Agreeing(wt.Helper), "")
	c.Say("2026-09-07 14:00", "c", wt.Meeting, procedure.Agree, "")

	c.Trial(chaining(wt.StageA, stageC))

	require.Equal(t, "a1 c1 a2 c2", c.Path())
}

func TestTakeBack_ATransferredAnswerStands(t *testing.T) {
	c := wt.NewParallel(t)
	c.On("2026-09-07 10:00", "b", "XW-02",
		wt.Handing(procedure.ActTransfer, wt.Street("XW-02"), wt.Named(wt.Helper)), "")
	c.Say("2026-09-07 11:00", "b", wt.Street("XW-01"), procedure.Agree, "")
	c.Again("2026-09-07 12:00", "b", "XW-02", 0, wt.Agreeing(wt.Helper), "")
	c.Again("2026-09-07 13:00", "b", "XW-01", 0, procedure.Command{
		Action: procedure.ActTakeBack,
		Actor:  wt.Street("XW-01"),
	}, "")
	c.Say("2026-09-07 14:00", "b", wt.Street("XW-01"), procedure.Agree, "")
	c.Again("2026-09-07 15:00", "b", "XW-02", 0, procedure.Command{Action: procedure.ActTakeBack, Actor: wt.Helper}, "")
	c.On("2026-09-07 16:00", "b", wt.Helper.Unit, wt.Agreeing(wt.Helper), "")
	c.Say("2026-09-07 17:00", "c", wt.Meeting, procedure.Agree, "")

	c.Trial(chaining(stageB, stageC))

	require.Equal(t, "b1 c1 b2 c2 b3 c3", c.Path())
	require.Len(t, c.OpenedAt("b", "XW-01"), 2, "asked again once, then his answer stood")
}

func TestTakeBack_AReturnToo(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "a", wt.Office, procedure.Agree, "")
	streetsSay(c, "2026-09-08 10:00")
	c.On("2026-09-09 10:00", "c", "", wt.Returning(wt.Meeting, "a", procedure.Straight), "")
	c.Again("2026-09-09 11:00", "c", "", 0, procedure.Command{Action: procedure.ActTakeBack, Actor: wt.Meeting}, "")
	c.Say("2026-09-09 12:00", "c", wt.Meeting, procedure.Agree, "")

	o := c.Trial(chaining(wt.StageA, stageB, stageC))

	require.Equal(t, string(procedure.Agree), o.Result)
	require.Equal(t, "a1 b1 c1 a2 c2", c.Path())
}

func TestTakeBack_AfterComingStraight(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "a", wt.Office, procedure.Agree, "")
	streetsSay(c, "2026-09-08 10:00")
	c.On("2026-09-09 10:00", "c", "", wt.Returning(wt.Meeting, "a", procedure.Straight), "")
	c.Say("2026-09-10 10:00", "a", wt.Office, procedure.Agree, "")
	c.Again("2026-09-10 11:00", "b", "XW-01", 0, procedure.Command{
		Action: procedure.ActTakeBack,
		Actor:  wt.Street("XW-01"),
	}, "take_back.late")
	c.Again("2026-09-10 12:00", "a", "", 1, procedure.Command{Action: procedure.ActTakeBack, Actor: wt.Office}, "")
	c.Say("2026-09-10 13:00", "a", wt.Office, procedure.AgreeIf, "")
	c.Say("2026-09-11 10:00", "c", wt.Meeting, procedure.Agree, "")

	o := c.Trial(chaining(wt.StageA, stageB, stageC))

	require.Equal(t, string(procedure.Agree), o.Result)
	require.Equal(t, "a1 b1 c1 a2 c2 a3 c3", c.Path(), "it still comes straight back to the returner")
}

func TestTakeBack_NotAnAddedOpinion(t *testing.T) {
	c := wt.NewParallel(t)
	c.On("2026-09-07 10:00", "a", "", wt.Handing(procedure.ActAddBefore, wt.Office, wt.Named(wt.Helper)), "")
	c.Say("2026-09-07 11:00", "a", wt.Helper, procedure.Agree, "")
	c.Again("2026-09-07 12:00", "a", wt.Helper.Unit, 0, procedure.Command{
		Action: procedure.ActTakeBack,
		Actor:  wt.Helper,
	}, "take_back.added")
	c.Say("2026-09-07 13:00", "a", wt.Office, procedure.Agree, "")

	c.Trial(wt.Deciding(wt.StageA))
}

func TestTakeBack_WhoSignedBeforeDoesNotStandInTheWay(t *testing.T) {
	c := wt.NewParallel(t)
	c.On("2026-09-07 10:00", "a", "", wt.Handing(procedure.ActAddBefore, wt.Office, wt.Named(wt.Helper)), "")
	c.Say("2026-09-07 11:00", "a", wt.Helper, procedure.Agree, "")
	c.On("2026-09-07 12:00", "a", "XW-SGB", wt.Handing(procedure.ActTransfer, wt.Office, wt.Named(wt.Third)), "")
	c.On("2026-09-07 13:00", "a", "XW-SGB", wt.Agreeing(wt.Third), "")
	c.Again("2026-09-07 14:00", "a", "XW-SGB", 0, procedure.Command{
		Action: procedure.ActTakeBack,
		Actor:  wt.Office,
	}, "task.not_holder")
	c.Again("2026-09-07 15:00", "a", "XW-SGB", 0, procedure.Command{Action: procedure.ActTakeBack, Actor: wt.Third}, "")
	c.On("2026-09-07 16:00", "a", wt.Third.Unit, wt.Agreeing(wt.Third), "")
	c.Say("2026-09-07 17:00", "c", wt.Meeting, procedure.Agree, "")

	c.Trial(chaining(wt.StageA, stageC))

	require.Equal(t, "a1 c1 a2 c2", c.Path())
}
