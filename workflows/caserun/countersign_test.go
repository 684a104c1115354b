package caserun_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

func TestAll_EverybodyMustAgree(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "sign", wt.Street("XW-01"), procedure.Agree, "")
	c.Say("2026-09-08 10:00", "sign", wt.Street("XW-02"), procedure.AgreeIf, "")

	o := c.Trial(wt.Deciding(wt.TrialStage("sign", streetSeat, procedure.All)))

	require.Equal(t, string(procedure.AgreeIf), o.Result, "a condition of one is a condition of all")
	left := wt.One[procedure.Left](c, procedure.StageLeft)
	require.Equal(t, "同意 1，附条件同意 1", left.Text)
	require.Equal(t, "2026-09-08 10:00", wt.When(c.Of(procedure.StageLeft)[0]))
	require.Zero(t, c.Count(procedure.TaskClosed))
}

func TestAll_OneRefusalEndsTheStep(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "sign", wt.Street("XW-02"), procedure.Object, "")

	o := c.Trial(wt.Deciding(wt.TrialStage("sign", streetSeat, procedure.All)))

	require.Equal(t, string(procedure.Object), o.Result)
	require.Equal(t, "sign已由示例-街道XW-02办理", wt.One[procedure.Dropped](c, procedure.TaskClosed).Why)
}

func TestAll_ThePersonWhoSignedCannotSignForAnother(t *testing.T) {
	c := wt.NewParallel(t)
	both := wt.Street("XW-01")
	c.Say("2026-09-07 10:00", "sign", both, procedure.Agree, "")
	both.Unit = "XW-02"
	c.Say("2026-09-07 11:00", "sign", both, procedure.Agree, "answer.same_person")
	c.Say("2026-09-07 12:00", "sign", wt.Street("XW-02"), procedure.Agree, "")

	c.Trial(wt.Deciding(wt.TrialStage("sign", streetSeat, procedure.All)))

	require.Equal(t, 2, c.Count(procedure.TaskAnswered))
}

func TestAny_TheFirstAnswerDecides(t *testing.T) {
	for _, a := range []procedure.Answer{procedure.Agree, procedure.Object} {
		t.Run(string(a), func(t *testing.T) {
			c := wt.NewParallel(t)
			c.Say("2026-09-07 10:00", "sign", wt.Street("XW-02"), a, "")

			o := c.Trial(wt.Deciding(wt.TrialStage("sign", streetSeat, procedure.Any)))

			require.Equal(t, string(a), o.Result)
			require.Equal(t, 1, c.Count(procedure.TaskClosed), "nobody else needs to answer")
		})
	}
}

func TestAny_TwoOfficialsDecideAtOnce(t *testing.T) {
	c := wt.NewParallel(t)
	c.At("2026-09-07 10:00", func() {
		first, second := c.Task("sign", "XW-01").Task, c.Task("sign", "XW-02").Task
		c.Send(procedure.Command{
			Action: procedure.ActAnswer,
			Task:   first,
			Actor:  wt.Street("XW-01"),
			Answer: procedure.Agree,
		}, c.Must)
		c.Send(procedure.Command{
			Action: procedure.ActAnswer,
			Task:   second,
			Actor:  wt.Street("XW-02"),
			Answer: procedure.Object,
		}, c.Refused("task.closed"))
	})

	o := c.Trial(wt.Deciding(wt.TrialStage("sign", streetSeat, procedure.Any)))

	require.Equal(t, string(procedure.Agree), o.Result)
	require.Equal(t, 1, c.Count(procedure.TaskAnswered))
}

func TestSingle_TwoColleaguesDecideAtOnce(t *testing.T) {
	c := wt.NewParallel(t)
	colleague := wt.Office
	colleague.User, colleague.Name = "钱三", "示例-钱三"
	c.At("2026-09-07 10:00", func() {
		task := c.Task("decide", "").Task
		c.Send(procedure.Command{
			Action: procedure.ActAnswer,
			Task:   task,
			Actor:  wt.Office,
			Answer: procedure.Agree,
		}, c.Must)
		c.Send(procedure.Command{
			Action: procedure.ActAnswer,
			Task:   task,
			Actor:  colleague,
			Answer: procedure.Object,
		}, c.Refused("task.closed"))
	})

	o := c.Trial(wt.Deciding(wt.TrialStage("decide", wt.OfficeSeat, procedure.Single)))

	require.Equal(t, string(procedure.Agree), o.Result)
	require.Equal(t, wt.Office.User, c.Of(procedure.TaskAnswered)[0].Actor.User)
}

func TestInTurn_TheNextOpensOnlyAfterTheFirstAgreed(t *testing.T) {
	c := wt.NewParallel(t)
	c.At("2026-09-07 09:30", func() { require.Empty(t, c.OpenedAt("turn", "XW-02")) })
	c.Say("2026-09-07 10:00", "turn", wt.Street("XW-01"), procedure.Agree, "")
	both := wt.Person("街道XW-01", "XW-02", procedure.StreetOffice)
	c.Say("2026-09-07 11:00", "turn", both, procedure.Agree, "answer.same_person")
	c.Say("2026-09-08 10:00", "turn", wt.Street("XW-02"), procedure.Agree, "")

	o := c.Trial(wt.Deciding(wt.TrialStage("turn", streetSeat, procedure.InTurn)))

	require.Equal(t, string(procedure.Agree), o.Result)
	opened := c.Of(procedure.TaskOpened)
	require.Len(t, opened, 2)
	require.Equal(t, "2026-09-07 10:00", wt.When(opened[1]), "the turn comes with the first answer")
}

func TestInTurn_ARefusalEndsTheStep(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "turn", wt.Street("XW-01"), procedure.Object, "")

	o := c.Trial(wt.Deciding(wt.TrialStage("turn", streetSeat, procedure.InTurn)))

	require.Equal(t, string(procedure.Object), o.Result)
	require.Equal(t, 1, c.Count(procedure.TaskOpened), "nobody else's turn came")
}

func TestInTurn_AnExtraSignerDoesNotLoseTheTurn(t *testing.T) {
	c := wt.NewParallel(t)
	first := wt.Street("XW-01")
	c.On("2026-09-07 10:00", "turn", "XW-01", procedure.Command{
		Action: procedure.ActAddBefore,
		Actor:  first,
		Target: wt.Named(wt.Helper),
	}, "")
	c.Say("2026-09-07 11:00", "turn", wt.Helper, procedure.Agree, "")
	c.At("2026-09-07 12:00", func() { require.Empty(t, c.OpenedAt("turn", "XW-02"), "the advice is not the answer") })
	c.On("2026-09-07 13:00", "turn", "XW-01", procedure.Command{
		Action: procedure.ActAddAfter,
		Actor:  first,
		Target: wt.Named(wt.Third),
	}, "")
	c.At("2026-09-07 14:00", func() {
		c.Send(procedure.Command{
			Action:  procedure.ActRemoveSigner,
			Task:    c.Task("turn", "XW-01").Task,
			Removed: c.Task("turn", wt.Third.Unit).Task,
			Actor:   first,
		}, c.Must)
	})
	c.Say("2026-09-07 15:00", "turn", first, procedure.Agree, "")
	c.Say("2026-09-07 16:00", "turn", wt.Street("XW-02"), procedure.Agree, "")

	o := c.Trial(wt.Deciding(wt.TrialStage("turn", streetSeat, procedure.InTurn)))

	require.Equal(t, string(procedure.Agree), o.Result)
}

func TestInTurn_TakingBackTakesTheTurnBack(t *testing.T) {
	c := wt.NewParallel(t)
	first, second := wt.Street("XW-01"), wt.Street("XW-02")
	back := procedure.Command{Action: procedure.ActTakeBack, Actor: first}
	c.Say("2026-09-07 10:00", "turn", first, procedure.Agree, "")
	c.Again("2026-09-07 11:00", "turn", "XW-01", 0, back, "")
	c.Again("2026-09-07 12:00", "turn", "XW-02", 0, procedure.Command{
		Action: procedure.ActAnswer,
		Actor:  second,
		Answer: procedure.Agree,
	}, "task.closed")
	c.Say("2026-09-07 13:00", "turn", first, procedure.AgreeIf, "")
	c.Again("2026-09-07 14:00", "turn", "XW-02", 1, procedure.Command{
		Action: procedure.ActAddAfter,
		Actor:  second,
		Target: wt.Named(wt.Helper),
	}, "")
	c.Say("2026-09-07 15:00", "turn", second, procedure.Agree, "")
	c.Again("2026-09-07 16:00", "turn", "XW-01", 0, back, "take_back.late")
	c.Say("2026-09-07 17:00", "turn", wt.Helper, procedure.Agree, "")

	o := c.Trial(wt.Deciding(wt.TrialStage("turn", streetSeat, procedure.InTurn)))

	require.Equal(t, string(procedure.AgreeIf), o.Result)
	require.Equal(t, "前一位已撤回决定", wt.One[procedure.Dropped](c, procedure.TaskClosed).Why)
}

func TestCollect_EverybodyIsHeardAndSilenceIsNoted(t *testing.T) {
	c := wt.NewParallel(t)
	hearing := wt.TrialStage("hear", streetSeat, procedure.Collect)
	hearing.Silence = procedure.Noted
	c.Say("2026-09-08 10:00", "hear", wt.Street("XW-01"), procedure.Object, "")

	o := c.Trial(wt.Deciding(hearing))

	require.Equal(t, string(procedure.Object), o.Result)
	left := c.Of(procedure.StageLeft)[0]
	require.Equal(t, "2026-09-15 00:00", wt.When(left), "the step ends when the fifth working day has passed")
	require.Equal(t, "不同意 1，逾期未反馈 1", wt.Payload[procedure.Left](left).Text, "silence is never consent")
	require.Equal(t, procedure.SystemClock, c.Of(procedure.TaskClosed)[0].Actor)
	require.Equal(t, 1, c.Count(procedure.TaskAnswered))
}

func TestCollect_ARefusalDoesNotEndTheStep(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "hear", wt.Street("XW-01"), procedure.Object, "")
	c.Say("2026-09-08 10:00", "hear", wt.Street("XW-02"), procedure.Agree, "")

	c.Trial(wt.Deciding(wt.TrialStage("hear", streetSeat, procedure.Collect)))

	require.Equal(t, "同意 1，不同意 1", wt.One[procedure.Left](c, procedure.StageLeft).Text)
}

func TestInTurn_SilenceNotedEndsTheStep(t *testing.T) {
	c := wt.NewParallel(t)
	stage := wt.TrialStage("turn", streetSeat, procedure.InTurn)
	stage.Silence = procedure.Noted

	o := c.Trial(wt.Deciding(stage))

	require.Equal(t, string(procedure.Silent), o.Result)
	require.Equal(t, 1, c.Count(procedure.TaskOpened))
}

func TestAnswer_OnlyWhatTheStageKnows(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "decide", wt.Office, procedure.Publish, "answer.unknown")
	c.Say("2026-09-07 10:10", "decide", wt.Office, procedure.Silent, "answer.unknown")
	c.On("2026-09-07 10:20", "decide", "", procedure.Command{
		Action: procedure.ActAnswer,
		Actor:  wt.Clerk,
		Answer: procedure.Agree,
	}, "task.not_holder")
	c.On("2026-09-07 10:30", "decide", "", procedure.Command{Action: "dance", Actor: wt.Office}, "action.unknown")
	c.Order("2026-09-07 10:40", procedure.Command{
		Action: procedure.ActAnswer,
		Task:   "XW-ZR-2026-014.99",
		Actor:  wt.Office,
	}, "task.not_found")
	c.Order("2026-09-07 10:50", procedure.Command{Action: "dance", Actor: wt.Office}, "action.unknown")
	c.Say("2026-09-07 11:00", "decide", wt.Office, procedure.Agree, "")

	o := c.Trial(wt.Deciding(wt.TrialStage("decide", wt.OfficeSeat, procedure.Single)))

	require.Equal(t, string(procedure.Agree), o.Result)
	require.Equal(t, 1, c.Count(procedure.TaskAnswered), "a refused command leaves no trace")
}

func TestAnswer_ADelegateActsForHisPrincipal(t *testing.T) {
	c := wt.NewParallel(t)
	delegate := wt.Office
	delegate.User = "王六"
	delegate.Name = "示例-王六"
	delegate.For = wt.Office.User
	delegate.ForName = wt.Office.Name
	c.Say("2026-09-07 10:00", "decide", delegate, procedure.Agree, "")

	c.Trial(wt.Deciding(wt.TrialStage("decide", wt.OfficeSeat, procedure.Single)))

	require.Equal(t, "示例-王六 代 示例-钱二", c.Of(procedure.TaskAnswered)[0].Actor.Title())
}
