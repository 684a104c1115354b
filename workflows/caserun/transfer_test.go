package caserun_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// 转办, 委派, 加签, 减签.

func TestTransfer_TheGiverIsOut(t *testing.T) {
	c := wt.NewParallel(t)
	c.On("2026-09-07 10:00", "decide", "", wt.Handing(procedure.ActTransfer, wt.Office, wt.Named(wt.Helper)), "")
	c.On("2026-09-07 11:00", "decide", "", wt.Agreeing(wt.Office), "task.not_holder")
	c.On("2026-09-07 12:00", "decide", "", wt.Handing(procedure.ActTransfer, wt.Office, wt.Named(wt.Third)),
		"task.not_holder")
	c.On("2026-09-07 13:00", "decide", "", wt.Agreeing(wt.Helper), "")

	o := c.Trial(wt.Deciding(wt.TrialStage("decide", wt.OfficeSeat, procedure.Single)))

	require.Equal(t, string(procedure.Agree), o.Result)
	moved := wt.One[procedure.Moved](c, procedure.TaskMoved)
	require.Equal(t, procedure.ActTransfer, moved.How)
	require.Equal(t, wt.Helper.User, moved.Holder.User)
	require.Equal(t, wt.Helper.User, c.Of(procedure.TaskAnswered)[0].Actor.User)
}

func TestTransfer_ToAPost(t *testing.T) {
	c := wt.NewParallel(t)
	to := wt.Holder(procedure.StreetOffice, "XW-01")
	c.On("2026-09-07 10:00", "decide", "", wt.Handing(procedure.ActTransfer, wt.Office, &to), "")
	c.On("2026-09-07 11:00", "decide", "", wt.Agreeing(wt.Street("XW-01")), "")

	o := c.Trial(wt.Deciding(wt.TrialStage("decide", wt.OfficeSeat, procedure.Single)))

	require.Equal(t, string(procedure.Agree), o.Result)
}

func TestHandingOn_Refusals(t *testing.T) {
	same := wt.Holder(procedure.AdmissionOffice, "XW-SGB")
	for _, action := range []procedure.Action{
		procedure.ActTransfer, procedure.ActDelegate, procedure.ActAddBefore, procedure.ActAddAfter,
	} {
		t.Run(string(action), func(t *testing.T) {
			c := wt.NewParallel(t)
			c.On("2026-09-07 10:00", "decide", "", wt.Handing(action, wt.Office, nil), "target.choice")
			c.On("2026-09-07 10:10", "decide", "", wt.Handing(action, wt.Office, &procedure.Holder{Unit: "XW-CZJ"}),
				"target.choice")
			c.On("2026-09-07 10:20", "decide", "", wt.Handing(action, wt.Office, wt.Named(wt.Office)), "target.self")
			c.On("2026-09-07 10:30", "decide", "", wt.Handing(action, wt.Office, &same), "target.self")
			c.On("2026-09-07 10:40", "decide", "", wt.Handing(action, wt.Helper, wt.Named(wt.Third)), "task.not_holder")
			c.Say("2026-09-07 11:00", "decide", wt.Office, procedure.Agree, "")

			c.Trial(wt.Deciding(wt.TrialStage("decide", wt.OfficeSeat, procedure.Single)))

			require.Zero(t, c.Count(procedure.TaskMoved))
			require.Equal(t, 1, c.Count(procedure.TaskOpened))
		})
	}
}

func TestDelegate_TheHelperAdvisesAndTheOwnerDecides(t *testing.T) {
	c := wt.NewParallel(t)
	c.On("2026-09-07 10:00", "decide", "", wt.Handing(procedure.ActDelegate, wt.Office, wt.Named(wt.Helper)), "")
	c.On("2026-09-07 10:10", "decide", "", wt.Agreeing(wt.Office), "task.not_holder")
	c.On("2026-09-07 10:20", "decide", "", procedure.Command{Action: procedure.ActRead, Actor: wt.Office}, "")
	c.On("2026-09-07 10:30", "decide", "", wt.Agreeing(wt.Helper), "answer.unknown")
	for _, action := range []procedure.Action{
		procedure.ActTransfer, procedure.ActDelegate, procedure.ActAddBefore, procedure.ActAddAfter,
	} {
		c.On("2026-09-07 10:40", "decide", "", wt.Handing(action, wt.Helper, wt.Named(wt.Third)), "task.added")
	}
	c.On("2026-09-07 11:00", "decide", "", procedure.Command{
		Action: procedure.ActAnswer,
		Actor:  wt.Helper,
		Answer: procedure.Known,
	}, "")
	c.At("2026-09-07 11:10", func() { require.Zero(t, c.Count(procedure.TaskAnswered), "advice decides nothing") })
	c.On("2026-09-07 11:20", "decide", "", procedure.Command{
		Action: procedure.ActAnswer,
		Actor:  wt.Helper,
		Answer: procedure.Known,
	}, "task.not_holder")
	c.On("2026-09-07 12:00", "decide", "", wt.Agreeing(wt.Office), "")

	o := c.Trial(wt.Deciding(wt.TrialStage("decide", wt.OfficeSeat, procedure.Single)))

	require.Equal(t, string(procedure.Agree), o.Result)
	moves := wt.All[procedure.Moved](c, procedure.TaskMoved)
	require.Len(t, moves, 2)
	require.Equal(t, procedure.ActDelegate, moves[0].How)
	require.Equal(t, procedure.ActAnswer, moves[1].How)
	require.Equal(t, "XW-SGB", moves[1].Holder.Unit, "the task returns")
	require.Equal(t, wt.Office.User, c.Of(procedure.TaskAnswered)[0].Actor.User)
}

func TestAddBefore_MyDecisionWaits(t *testing.T) {
	c := wt.NewParallel(t)
	c.On("2026-09-07 10:00", "decide", "", wt.Handing(procedure.ActAddBefore, wt.Office, wt.Named(wt.Helper)), "")
	c.On("2026-09-07 11:00", "decide", "XW-SGB", wt.Agreeing(wt.Office), "task.blocked")
	c.On("2026-09-07 12:00", "decide", wt.Helper.Unit, procedure.Command{
		Action: procedure.ActAnswer,
		Actor:  wt.Helper,
		Answer: procedure.AgreeIf,
	}, "answer.unknown")
	c.On("2026-09-07 12:10", "decide", wt.Helper.Unit,
		wt.Handing(procedure.ActAddBefore, wt.Helper, wt.Named(wt.Third)), "task.added")
	c.On("2026-09-07 12:20", "decide", wt.Helper.Unit,
		wt.Handing(procedure.ActTransfer, wt.Helper, wt.Named(wt.Third)), "")
	c.Say("2026-09-07 13:00", "decide", wt.Person(wt.Third.User, wt.Helper.Unit, wt.Third.Role), procedure.Object, "")
	c.Say("2026-09-07 14:00", "decide", wt.Office, procedure.Agree, "")

	o := c.Trial(wt.Deciding(wt.TrialStage("decide", wt.OfficeSeat, procedure.Single)))

	require.Equal(t, string(procedure.Agree), o.Result, "the signer before advises, the holder decides")
	added := c.OpenedAt("decide", wt.Helper.Unit)[0]
	require.Equal(t, "before", added.Added)
	require.Equal(t, c.OpenedAt("decide", "XW-SGB")[0].Task, added.Parent)
	require.Equal(t, added.Parent, wt.One[procedure.Tasked](c, procedure.TaskBlocked).Task)
	require.Equal(t, "2026-09-07 13:00", wt.When(c.Of(procedure.TaskUnblocked)[0]))
	require.Equal(t, "同意", wt.One[procedure.Left](c, procedure.StageLeft).Text, "advice is not counted")
}

func TestAddAfter_SignsWhenIHaveDecided(t *testing.T) {
	c := wt.NewParallel(t)
	c.On("2026-09-07 10:00", "decide", "", wt.Handing(procedure.ActAddAfter, wt.Office, wt.Named(wt.Helper)), "")
	c.On("2026-09-07 11:00", "decide", wt.Helper.Unit, wt.Agreeing(wt.Helper), "task.blocked")
	c.Say("2026-09-07 12:00", "decide", wt.Office, procedure.Agree, "")
	c.At("2026-09-07 13:00", func() {
		require.Zero(t, c.Count(procedure.StageLeft), "the step waits for the signer after me")
	})
	c.Say("2026-09-07 14:00", "decide", wt.Helper, procedure.Agree, "")

	o := c.Trial(wt.Deciding(wt.TrialStage("decide", wt.OfficeSeat, procedure.Single)))

	require.Equal(t, string(procedure.Agree), o.Result)
	require.Equal(t, "after", c.OpenedAt("decide", wt.Helper.Unit)[0].Added)
}

func TestAddAfter_ARefusalEndsAStageThatKnowsOne(t *testing.T) {
	c := wt.NewParallel(t)
	c.On("2026-09-07 10:00", "decide", "", wt.Handing(procedure.ActAddAfter, wt.Office, wt.Named(wt.Helper)), "")
	c.Say("2026-09-07 12:00", "decide", wt.Office, procedure.Agree, "")
	c.Say("2026-09-07 14:00", "decide", wt.Helper, procedure.Object, "")

	o := c.Trial(wt.Deciding(wt.TrialStage("decide", wt.OfficeSeat, procedure.Single)))

	require.Equal(t, string(procedure.Object), o.Result)
}

func TestAddAfter_AnObjectionComesBackWhereTheStageKnowsNoRefusal(t *testing.T) {
	c := wt.NewParallel(t)
	stage := wt.TrialStage("decide", wt.OfficeSeat, procedure.Single)
	stage.Options = []procedure.Option{
		{Answer: procedure.Accept, Effect: procedure.Forward},
		{Answer: procedure.Refuse, Effect: procedure.Stop},
	}
	c.On("2026-09-07 10:00", "decide", "", wt.Handing(procedure.ActAddAfter, wt.Office, wt.Named(wt.Helper)), "")
	c.Say("2026-09-07 12:00", "decide", wt.Office, procedure.Accept, "")
	c.Say("2026-09-07 14:00", "decide", wt.Helper, procedure.Object, "")
	c.At("2026-09-07 15:00", func() {
		require.Zero(t, c.Count(procedure.StageLeft), "an objection never counts as forward")
	})
	c.Say("2026-09-07 16:00", "decide", wt.Office, procedure.Refuse, "")

	o := c.Trial(wt.Deciding(stage))

	require.Equal(t, string(procedure.Refuse), o.Result)
	require.Equal(t, procedure.SystemEngine, c.Of(procedure.TaskReopened)[0].Actor)
}

func TestAddAfter_TakingBackMakesTheSignerWaitAgain(t *testing.T) {
	c := wt.NewParallel(t)
	c.On("2026-09-07 10:00", "decide", "", wt.Handing(procedure.ActAddAfter, wt.Office, wt.Named(wt.Helper)), "")
	c.Say("2026-09-07 12:00", "decide", wt.Office, procedure.Agree, "")
	c.Again("2026-09-07 13:00", "decide", "XW-SGB", 0, procedure.Command{
		Action: procedure.ActTakeBack,
		Actor:  wt.Office,
	}, "")
	c.Say("2026-09-07 14:00", "decide", wt.Helper, procedure.Agree, "task.blocked")
	c.Say("2026-09-07 15:00", "decide", wt.Office, procedure.AgreeIf, "")
	c.Say("2026-09-07 16:00", "decide", wt.Helper, procedure.Agree, "")

	o := c.Trial(wt.Deciding(wt.TrialStage("decide", wt.OfficeSeat, procedure.Single)))

	require.Equal(t, string(procedure.AgreeIf), o.Result)
	require.Equal(t, 2, c.Count(procedure.TaskBlocked))
	require.Equal(t, 2, c.Count(procedure.TaskUnblocked))
}

func TestRemoveSigner(t *testing.T) {
	for _, kind := range []procedure.Action{procedure.ActAddBefore, procedure.ActAddAfter} {
		t.Run(string(kind), func(t *testing.T) {
			c := wt.NewParallel(t)
			remove := func(moment string, by procedure.Actor, task, removed, code string) {
				c.At(moment, func() {
					c.Send(procedure.Command{
						Action:  procedure.ActRemoveSigner,
						Actor:   by,
						Task:    c.OpenedAt("decide", task)[0].Task,
						Removed: c.OpenedAt("decide", removed)[0].Task,
					}, c.Expect(code))
				})
			}
			c.On("2026-09-07 10:00", "decide", "XW-SGB", wt.Handing(kind, wt.Office, wt.Named(wt.Helper)), "")
			c.On("2026-09-07 10:10", "decide", "XW-SGB", wt.Handing(kind, wt.Office, wt.Named(wt.Third)), "")
			remove("2026-09-07 11:00", wt.Helper, "XW-SGB", wt.Third.Unit, "task.not_holder")
			remove("2026-09-07 11:10", wt.Office, "XW-SGB", "XW-SGB", "signer.choice")
			remove("2026-09-07 11:20", wt.Office, "XW-SGB", wt.Third.Unit, "")
			c.Again("2026-09-07 11:30", "decide", wt.Third.Unit, 0, wt.Agreeing(wt.Third), "task.closed")
			if kind == procedure.ActAddAfter {
				c.Say("2026-09-07 12:00", "decide", wt.Office, procedure.Agree, "")
				// he has not acted: the step ends without him
				remove("2026-09-07 13:00", wt.Office, "XW-SGB", wt.Helper.Unit, "")
			} else {
				c.Say("2026-09-07 12:00", "decide", wt.Helper, procedure.Agree, "")
				remove("2026-09-07 13:00", wt.Office, "XW-SGB", wt.Helper.Unit, "signer.none")
				c.Say("2026-09-07 14:00", "decide", wt.Office, procedure.Agree, "")
			}

			o := c.Trial(wt.Deciding(wt.TrialStage("decide", wt.OfficeSeat, procedure.Single)))

			require.Equal(t, string(procedure.Agree), o.Result)
			require.Equal(t, "减签", wt.All[procedure.Dropped](c, procedure.TaskClosed)[0].Why)
		})
	}
}

func TestRemoveSigner_LetsTheHolderGoOn(t *testing.T) {
	c := wt.NewParallel(t)
	c.On("2026-09-07 10:00", "decide", "XW-SGB", wt.Handing(procedure.ActAddBefore, wt.Office, wt.Named(wt.Helper)), "")
	c.At("2026-09-07 11:00", func() {
		c.Send(procedure.Command{
			Action:  procedure.ActRemoveSigner,
			Actor:   wt.Office,
			Task:    c.Task("decide", "XW-SGB").Task,
			Removed: c.Task("decide", wt.Helper.Unit).Task,
		}, c.Must)
	})
	c.Say("2026-09-07 12:00", "decide", wt.Office, procedure.Agree, "")

	o := c.Trial(wt.Deciding(wt.TrialStage("decide", wt.OfficeSeat, procedure.Single)))

	require.Equal(t, string(procedure.Agree), o.Result)
	require.Equal(t, "2026-09-07 11:00", wt.When(c.Of(procedure.TaskUnblocked)[0]))
}
