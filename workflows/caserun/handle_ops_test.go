package caserun_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	wt "gongzhi/workflows/workflowtest"
)

// 上报上级: the superior is told now and not on the day after the deadline; once a day, and never by
// the holder himself.
func TestEscalate_TellsTheSuperiorAtOnce(t *testing.T) {
	c := wt.NewParallel(t)
	escalate := procedure.Command{Action: procedure.ActEscalate, Actor: wt.Operator}
	c.On("2026-09-07 10:00", "a", "", procedure.Command{
		Action: procedure.ActEscalate,
		Actor:  wt.Clerk,
	}, "auth.forbidden")
	c.On("2026-09-07 10:10", "a", "", escalate, "")
	c.On("2026-09-07 10:20", "a", "", escalate, "escalate.told")
	c.Say("2026-09-08 10:00", "a", wt.Office, procedure.Agree, "")
	c.Trial(wt.Deciding(wt.StageA))

	told := wt.All[procedure.Reminded](c, procedure.TaskReminded)
	require.Len(t, told, 1)
	require.Equal(t, procedure.RungEscalate, told[0].Rung)
	require.NotNil(t, told[0].To)
	require.Equal(t, wt.Operator, c.Of(procedure.TaskReminded)[0].Actor)
}

// Each report goes to the superior that its command names, whether or not the stage has one.
func TestEscalate_GoesToTheSuperiorOfItsCommand(t *testing.T) {
	for name, declared := range map[string]procedure.Seat{"without": {}, "with": wt.SuperiorSeat} {
		t.Run(name, func(t *testing.T) {
			c := wt.NewParallel(t)
			first := &procedure.Holder{Unit: "XW-01", Role: procedure.StreetOffice}
			second := &procedure.Holder{Unit: "XW-02", Role: procedure.StreetOffice}
			c.On("2026-09-07 10:00", "a", "", procedure.Command{
				Action: procedure.ActEscalate,
				Actor:  wt.Operator,
				Target: first,
			}, "")
			c.On("2026-09-08 10:00", "a", "", procedure.Command{
				Action: procedure.ActEscalate,
				Actor:  wt.Operator,
				Target: second,
			}, "")
			c.Say("2026-09-08 11:00", "a", wt.Office, procedure.Agree, "")
			stage := wt.StageA
			stage.EscalateTo = declared
			c.Trial(wt.Deciding(stage))

			told := wt.All[procedure.Reminded](c, procedure.TaskReminded)
			require.Len(t, told, 2)
			require.Equal(t, []*procedure.Holder{first, second}, []*procedure.Holder{told[0].To, told[1].To})
		})
	}
}

// 延期: the days are added to the period, the ladder follows the new day, and it is done once.
func TestExtend_AddsDaysToTheClock(t *testing.T) {
	c := wt.NewParallel(t)
	extend := func(days int) procedure.Command {
		return procedure.Command{Action: procedure.ActExtend, Actor: wt.Operator, Days: days}
	}
	c.On("2026-09-07 10:00", "a", "", procedure.Command{
		Action: procedure.ActExtend,
		Actor:  wt.Clerk,
		Days:   2,
	}, "auth.forbidden")
	c.On("2026-09-07 10:10", "a", "", extend(0), "extend.days")
	c.On("2026-09-07 10:20", "a", "", extend(6), "extend.days")
	c.On("2026-09-07 10:30", "a", "", extend(2), "")
	c.On("2026-09-07 10:40", "a", "", extend(1), "extend.once")
	stage := wt.StageA
	stage.Within = wt.FiveDays
	// Friday the 11th was the old day, Tuesday the 15th is the new one
	c.Say("2026-09-16 10:00", "a", wt.Office, procedure.Agree, "")
	c.Trial(wt.Deciding(stage))

	redated := wt.One[procedure.Clocked](c, procedure.ClockRedated)
	require.Equal(t, "2026-09-14", redated.Was)
	require.Equal(t, "2026-09-16", redated.Deadline.Day.String())
	require.Equal(t, wt.Operator, c.Of(procedure.ClockRedated)[0].Actor)
	require.Equal(t, "2026-09-16", wt.One[procedure.Redated](c, procedure.TaskRedated).Day)
	for _, e := range c.Of(procedure.TaskReminded) {
		require.NotEqual(t, procedure.RungRed, wt.Payload[procedure.Reminded](e).Rung, wt.When(e))
	}
	require.False(t, wt.One[procedure.Answered](c, procedure.TaskAnswered).Late)
}

// A task without a period has none to extend.
func TestExtend_NeedsAClock(t *testing.T) {
	c := wt.NewParallel(t)
	stage := wt.StageA
	stage.Within = nil
	c.On("2026-09-07 10:00", "a", "", procedure.Command{
		Action: procedure.ActExtend,
		Actor:  wt.Operator,
		Days:   2,
	}, "extend.none")
	c.Say("2026-09-08 10:00", "a", wt.Office, procedure.Agree, "")
	c.Trial(wt.Deciding(stage))
	require.Empty(t, c.Of(procedure.ClockRedated))
}

// 退回到环节: an operator sends a matter that stands still back to a stage it has been through. Forward he cannot: no
// stage that the law asks for is passed over.
func TestSendBack_GoesToAnEarlierStageOnly(t *testing.T) {
	c := wt.NewParallel(t)
	back := func(actor procedure.Actor, stage string) procedure.Command {
		return procedure.Command{Action: procedure.ActSendBack, Actor: actor, ReturnTo: stage, Mode: procedure.Rerun}
	}
	c.Say("2026-09-07 10:00", "a", wt.Office, procedure.Agree, "")
	c.On("2026-09-07 11:00", "c", "", back(wt.Meeting, "a"), "auth.forbidden")
	c.On("2026-09-07 11:10", "c", "", back(wt.Operator, "c"), "return.stage")
	c.On("2026-09-07 11:20", "c", "", back(wt.Operator, "nowhere"), "return.stage")
	c.On("2026-09-07 11:30", "c", "", back(wt.Operator, "a"), "")
	c.Say("2026-09-08 10:00", "a", wt.Office, procedure.Agree, "")
	c.Say("2026-09-08 11:00", "c", wt.Meeting, procedure.Agree, "")
	c.Trial(chaining(wt.StageA, stageC))

	answers := c.Of(procedure.TaskAnswered)
	require.Len(t, answers, 4)
	sent := wt.Payload[procedure.Answered](answers[1])
	require.Equal(t, procedure.Return, sent.Answer)
	require.Equal(t, "a", sent.ReturnTo)
	require.Equal(t, wt.Operator, answers[1].Actor)
	require.Equal(t, 2, wt.Payload[procedure.Answered](answers[3]).Round)
}

// What runs beside it does not hold a matter back that an operator sends back: it may be what it stands still for.
func TestSendBack_EndsWhatRunsBesideIt(t *testing.T) {
	c := wt.NewParallel(t)
	beside := wt.TrialStage("b", memberSeat, procedure.Single)
	c.Say("2026-09-07 10:00", "a", wt.Office, procedure.Agree, "")
	c.On("2026-09-07 11:00", "c", "", procedure.Command{
		Action:   procedure.ActSendBack,
		Actor:    wt.Operator,
		ReturnTo: "a",
		Mode:     procedure.Straight,
	}, "")
	c.Say("2026-09-08 10:00", "a", wt.Office, procedure.Agree, "")
	c.Order("2026-09-08 12:00", wt.Withdrawing(wt.Clerk), "")
	c.Trial(func(c caserun.Case) (procedure.Outcome, error) {
		c.Chain(caserun.One(wt.StageA), caserun.Side(stageC, beside))
		return c.Close(procedure.Completed, "办成")
	})

	entered := map[string]int{}
	for _, e := range wt.All[procedure.Entered](c, procedure.StageEntered) {
		entered[e.Stage] = max(entered[e.Stage], e.Round)
	}
	require.Equal(t, map[string]int{"a": 2, "b": 2, "c": 2}, entered)
	require.Equal(t, "已由运行监控退回重办", wt.All[procedure.Dropped](c, procedure.TaskClosed)[0].Why)
}
