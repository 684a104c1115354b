package caserun_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	wt "gongzhi/workflows/workflowtest"
)

// 提前提醒, 黄牌, 到期, 红牌, 上报上级; 催办; 抄送 and 已阅; empty posts.

func TestAnAnswerThatWaitedForTheEngineIsNotLate(t *testing.T) {
	for accepted, late := range map[string]bool{"2026-09-14 23:59": false, "2026-09-15 00:00": true} {
		t.Run(accepted, func(t *testing.T) {
			c := wt.NewParallel(t)
			cmd := wt.Agreeing(wt.Office)
			cmd.At = wt.At(accepted)
			c.On("2026-09-17 10:00", "a", "", cmd, "")

			c.Trial(wt.Deciding(wt.StageA))

			require.Equal(t, late, wt.One[procedure.Answered](c, procedure.TaskAnswered).Late)
		})
	}
}

func TestLadder_ExactDates(t *testing.T) {
	for _, tc := range []struct{ name, start, answer string }{
		{"an ordinary week", "2026-09-07 09:00", "2026-09-20 10:00"},
		{"over the National Day and its make-up Saturday", "2026-09-28 15:00", "2026-10-20 10:00"},
	} {
		want := map[string][]string{
			"2026-09-07 09:00": {
				"2026-09-10 09:00 early", "2026-09-11 09:00 yellow", "2026-09-14 09:00 due", "2026-09-15 00:00 red",
				"2026-09-15 09:00 escalate",
			},
			"2026-09-28 15:00": {
				"2026-10-08 09:00 early", "2026-10-09 09:00 yellow", "2026-10-10 09:00 due", "2026-10-11 00:00 red",
				"2026-10-12 09:00 escalate",
			},
		}[tc.start]
		t.Run(tc.name, func(t *testing.T) {
			t.Parallel()
			c := wt.New(t, tc.start)
			c.Say(tc.answer, "a", wt.Office, procedure.Agree, "")

			c.Trial(wt.Deciding(wt.StageA))

			require.Equal(t, want, rungs(c, "a"))
			for _, e := range c.Of(procedure.TaskReminded) {
				require.Equal(t, procedure.SystemClock, e.Actor, "never a person for a machine's act")
				p := wt.Payload[procedure.Reminded](e)
				require.Equal(t, p.Rung == procedure.RungEscalate, p.To != nil)
				if p.To != nil {
					require.Equal(t, "区政府办", p.To.Title())
				}
			}
			require.True(t, wt.One[procedure.Answered](c, procedure.TaskAnswered).Late, "a late answer is marked late")
		})
	}
}

func TestLadder_OnlyForThoseWhoHaveNotAnswered(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-10 10:00", "b", wt.Street("XW-01"), procedure.Agree, "")
	c.Say("2026-09-14 10:00", "b", wt.Street("XW-02"), procedure.Agree, "")

	c.Trial(wt.Deciding(stageB))

	require.Equal(t, []string{
		"2026-09-10 09:00 early", "2026-09-10 09:00 early", "2026-09-11 09:00 yellow", "2026-09-14 09:00 due",
	}, rungs(c, "b"))
}

func TestLate_FromTheFirstMomentAfterTheDay(t *testing.T) {
	for moment, late := range map[string]bool{"2026-09-14 23:59": false, "2026-09-15 00:00": true} {
		t.Run(moment, func(t *testing.T) {
			c := wt.NewParallel(t)
			c.Say(moment, "a", wt.Office, procedure.Agree, "")

			c.Trial(wt.Deciding(wt.StageA))

			require.Equal(t, late, wt.One[procedure.Answered](c, procedure.TaskAnswered).Late)
		})
	}
}

func TestLate_NotInAStageThatBeganAfterTheDay(t *testing.T) {
	c := wt.NewParallel(t)
	first, second := wt.StageA, stageC
	first.Clock, second.Clock = "whole", "whole"
	c.Say("2026-09-16 10:00", "a", wt.Office, procedure.Agree, "")
	c.Say("2026-09-16 11:00", "c", wt.Meeting, procedure.Agree, "")

	c.Trial(func(c caserun.Case) (procedure.Outcome, error) {
		c.StartClock("whole", "总期限", *wt.FiveDays, procedure.Basis{})
		c.Chain(caserun.One(first), caserun.One(second))
		return c.Close(procedure.Completed, "办成")
	})

	require.Len(t, c.Of(procedure.ClockStarted), 1, "both stages run on one clock")
	for _, a := range wt.All[procedure.Answered](c, procedure.TaskAnswered) {
		require.Equal(t, a.Stage == "a", a.Late, a.Stage)
	}
	require.Equal(t, wt.Office.Unit, c.OpenedAt("c", "")[0].Overdue.By.Unit, "the delay stays with who caused it")
}

// A task that arrives between the red card and the report to the superior is not reported for a delay that is
// not its holder's.
func TestLate_ReportNamesWhoMissedTheDeadline(t *testing.T) {
	for moment, want := range map[string][]string{"2026-09-11 10:00": {wt.Office.Unit}, "2026-09-15 07:00": nil} {
		t.Run("first asked at "+moment, func(t *testing.T) {
			c := wt.NewParallel(t)
			stage := wt.StageA
			stage.Clock = "whole"
			c.On("2026-09-15 08:00", "a", "", procedure.Command{
				Action: procedure.ActTransfer,
				Actor:  wt.Office,
				Target: wt.Named(wt.Third),
			}, "")
			c.On("2026-09-15 10:00", "a", "", wt.Agreeing(wt.Third), "")

			c.Trial(func(c caserun.Case) (procedure.Outcome, error) {
				c.StartClock("whole", "总期限", *wt.FiveDays, procedure.Basis{}) // until the end of the 14th
				c.Await(
					procedure.Waiting{For: "开工", AwaitedParty: procedure.Time, Until: new(wt.At(moment))},
					caserun.Never,
				)
				return wt.Deciding(stage)(c)
			})

			var reported []string
			for _, p := range wt.All[procedure.Reminded](c, procedure.TaskReminded) {
				if p.Rung == procedure.RungEscalate {
					require.NotNil(t, p.Late, "the new holder is reported")
					reported = append(reported, p.Late.Unit)
				}
			}
			require.Equal(t, want, reported)
		})
	}
}

func TestLate_PauseStopsTheNewHoldersDeadline(t *testing.T) {
	c := wt.NewParallel(t)
	c.On("2026-09-16 10:00", "a", "", procedure.Command{
		Action: procedure.ActTransfer,
		Actor:  wt.Office,
		Target: wt.Named(wt.Third),
	}, "")
	c.Order("2026-09-16 11:00", wt.Pausing("review"), "")
	c.Order("2026-09-22 10:00", wt.Resuming, "")
	c.On("2026-09-24 10:00", "a", "", wt.Agreeing(wt.Third), "")

	c.Trial(wt.Deciding(wt.StageA))

	const beforeTransfer = 5
	require.Equal(t,
		[]string{"2026-09-22 10:00 escalate", "2026-09-24 00:00 red", "2026-09-24 09:00 escalate"},
		rungs(c, "a")[beforeTransfer:],
		"the stage's delay is reported when the clock resumes, and the new holder has until the next working day",
	)
}

func TestUrge_IntervalAndDailyCap(t *testing.T) {
	c := wt.NewParallel(t)
	urge := procedure.Command{Action: procedure.ActUrge, Actor: wt.Clerk}
	c.On("2026-09-07 10:00", "a", "", urge, "")
	c.On("2026-09-07 11:59", "a", "", urge, "urge.interval")
	c.On("2026-09-07 12:00", "a", "", urge, "")
	c.On("2026-09-07 14:00", "a", "", urge, "")
	c.On("2026-09-07 16:00", "a", "", urge, "urge.daily")
	c.On("2026-09-08 00:30", "a", "", urge, "")
	c.Say("2026-09-08 10:00", "a", wt.Office, procedure.Agree, "")
	c.Again("2026-09-08 11:00", "a", "", 0, urge, "task.closed")
	c.Order("2026-09-08 12:00", wt.Withdrawing(wt.Clerk), "")

	c.Trial(chaining(wt.StageA, stageC))

	var nth []int
	for _, u := range wt.All[procedure.Urged](c, procedure.TaskUrged) {
		nth = append(nth, u.Nth)
	}
	require.Equal(t, []int{1, 2, 3, 1}, nth, "counted by day")
	require.Equal(t, wt.Clerk, c.Of(procedure.TaskUrged)[0].Actor)
}

func TestUrge_ManyInOneCommand(t *testing.T) {
	c := wt.NewParallel(t)
	both := func(moment string) {
		c.At(moment, func() {
			c.Send(procedure.Command{
				Action: procedure.ActUrge,
				Actor:  wt.Clerk,
				Task:   c.OpenedAt("b", "XW-01")[0].Task,
				Others: []string{c.OpenedAt("b", "XW-02")[0].Task},
			}, c.Expect(""))
		})
	}
	both("2026-09-07 10:00")
	c.Say("2026-09-07 11:00", "b", wt.Street("XW-02"), procedure.Agree, "")
	both("2026-09-07 13:00")
	c.Say("2026-09-07 14:00", "b", wt.Street("XW-01"), procedure.Agree, "")

	c.Trial(wt.Deciding(stageB))

	var nth []int
	for _, u := range wt.All[procedure.Urged](c, procedure.TaskUrged) {
		nth = append(nth, u.Nth)
	}
	require.Equal(t, []int{1, 1, 2}, nth, "who has answered meanwhile is not urged")
}

func TestCopy_IsSentAndReadOnce(t *testing.T) {
	c := wt.NewParallel(t)
	to := wt.Holder(procedure.Supervision, "XW-DC")
	reader := wt.Person("郑七", "XW-DC", procedure.Supervision)
	c.Order("2026-09-07 10:00", procedure.Command{Action: procedure.ActCopy, Actor: wt.Office}, "target.choice")
	c.Order("2026-09-07 11:00", procedure.Command{Action: procedure.ActCopy, Actor: wt.Office, Target: &to}, "")
	read := func(moment string, cmd procedure.Command, code string) {
		c.At(moment, func() {
			cmd.Task = wt.One[procedure.Copied](c, procedure.CaseCopied).Copy
			c.Send(cmd, c.Expect(code))
		})
	}
	read("2026-09-07 12:00", procedure.Command{Action: procedure.ActRead, Actor: wt.Office}, "copy.holder")
	read("2026-09-07 12:10", wt.Agreeing(reader), "action.unknown")
	read("2026-09-07 12:20", procedure.Command{Action: procedure.ActRead, Actor: reader}, "")
	read("2026-09-07 12:30", procedure.Command{Action: procedure.ActRead, Actor: reader}, "")
	c.Say("2026-09-07 13:00", "a", wt.Office, procedure.Agree, "")

	c.Trial(wt.Deciding(wt.StageA))

	copied := c.Of(procedure.CaseCopied)[0]
	require.Equal(t, wt.Office, copied.Actor)
	require.Equal(t, to, wt.Payload[procedure.Copied](copied).To)
	require.Equal(t, wt.Payload[procedure.Copied](copied).Copy, wt.One[procedure.Tasked](c, procedure.TaskRead).Task)
	require.Equal(t, "2026-09-07 12:20", wt.When(c.Of(procedure.TaskRead)[0]), "opened-at is the first time")
}

func TestRead_OncePerPerson(t *testing.T) {
	c := wt.NewParallel(t)
	read := procedure.Command{Action: procedure.ActRead, Actor: wt.Office}
	c.On("2026-09-07 10:00", "a", "", procedure.Command{Action: procedure.ActRead, Actor: wt.Clerk}, "task.not_holder")
	c.On("2026-09-07 10:10", "a", "", read, "")
	c.On("2026-09-07 10:20", "a", "", read, "")
	c.Say("2026-09-07 11:00", "a", wt.Office, procedure.Agree, "")
	c.Again("2026-09-07 12:00", "a", "", 0, read, "task.closed")
	c.Order("2026-09-08 12:00", wt.Withdrawing(wt.Clerk), "")

	c.Trial(chaining(wt.StageA, stageC))

	require.Equal(t, "2026-09-07 10:10", wt.When(c.Of(procedure.TaskRead)[0]))
	require.Equal(t, 1, c.Count(procedure.TaskRead))
}

func TestEmptyPost_IsAnIncidentAtOnceAndTheCaseWaits(t *testing.T) {
	c := wt.NewParallel(t)
	c.Vacant["XW-02"] = true
	c.Say("2026-09-07 10:00", "b", wt.Street("XW-01"), procedure.Agree, "")
	c.At("2027-09-07 10:00", func() { require.Zero(t, c.Count(procedure.StageLeft), "never a silent pass") })
	c.Order("2027-09-07 11:00", procedure.Command{Action: procedure.ActTerminate, Actor: wt.Ops}, "")

	c.Trial(wt.Deciding(stageB))

	unmanned := c.Of(procedure.TaskUnmanned)
	require.Len(t, unmanned, 1)
	require.Equal(t, wt.Monday, wt.When(unmanned[0]))
	p := wt.Payload[procedure.Tasked](unmanned[0])
	require.Equal(t, c.OpenedAt("b", "XW-02")[0].Task, p.Task)
	require.Equal(t, "望潮街道的街道社区办岗位空缺或账号停用", p.Text)
}

func TestEmptyPost_WhenItsTurnComes(t *testing.T) {
	c := wt.NewParallel(t)
	c.Vacant["XW-02"] = true
	c.Say("2026-09-07 10:00", "turn", wt.Street("XW-01"), procedure.Agree, "")
	c.Order("2026-09-07 11:00", procedure.Command{Action: procedure.ActTerminate, Actor: wt.Ops}, "")

	c.Trial(wt.Deciding(wt.TrialStage("turn", streetSeat, procedure.InTurn)))

	require.Equal(t, "2026-09-07 10:00", wt.When(c.Of(procedure.TaskUnmanned)[0]))
}

// hearing returns a stage of both streets that silence ends.
func hearing() procedure.Stage {
	stage := wt.TrialStage("hearing", streetSeat, procedure.Collect)
	stage.Silence = procedure.Noted
	return stage
}

func TestEmptyPost_TheHeadIsAskedWhereSilenceEndsTheStage(t *testing.T) {
	c := wt.NewParallel(t)
	c.Vacant["XW-02/"+string(procedure.StreetOffice)] = true

	c.Trial(wt.Deciding(hearing()))

	require.Equal(t, procedure.StreetOffice, c.OpenedAt("hearing", "XW-01")[0].Holder.Role)
	require.Equal(t, procedure.StreetHead, c.OpenedAt("hearing", "XW-02")[0].Holder.Role)
	require.Zero(t, c.Count(procedure.TaskUnmanned))
}

func TestEmptyUnit_IsNotRecordedAsSilent(t *testing.T) {
	c := wt.NewParallel(t)
	c.Vacant["XW-02"] = true

	c.Trial(wt.Deciding(hearing()))

	closed := c.Of(procedure.TaskClosed)
	require.Equal(t, procedure.WhySilent, wt.Payload[procedure.Dropped](closed[0]).Why)
	require.Equal(t, procedure.WhyUnreached, wt.Payload[procedure.Dropped](closed[1]).Why)
	require.Equal(t, "逾期未反馈 1，未反馈 1", wt.One[procedure.Left](c, procedure.StageLeft).Text)
}

func TestEmptyUnit_KeepsItsRightToAnswer(t *testing.T) {
	c := wt.NewParallel(t)
	c.Vacant["XW-02"] = true
	stage := hearing()
	stage.MustReach = true
	c.Say("2027-03-01 10:00", "hearing", wt.Street("XW-02"), procedure.Agree, "")

	c.Trial(wt.Deciding(stage))

	require.Equal(t, c.OpenedAt("hearing", "XW-01")[0].Task, wt.One[procedure.Dropped](c, procedure.TaskClosed).Task)
	require.Equal(t, "2027-03-01 10:00", wt.When(c.Of(procedure.StageLeft)[0]))
}

func TestNoPostAnywhere_TheCaseWaits(t *testing.T) {
	c := wt.NewParallel(t)
	nobody := wt.TrialStage("a", procedure.Seat{Role: procedure.Auditor, Where: procedure.AtDistrict}, procedure.All)
	c.At("2027-09-07 10:00", func() { require.Zero(t, c.Count(procedure.StageLeft)) })
	c.Order("2027-09-07 11:00", procedure.Command{Action: procedure.ActTerminate, Actor: wt.Ops}, "")

	o := c.Trial(wt.Deciding(nobody))

	require.Equal(t, procedure.Terminated, o.State)
	require.Equal(t, "尚无单位设有审计岗位", wt.One[procedure.Tasked](c, procedure.TaskUnmanned).Text)
}

func TestLate_AlsoAfterHandingTheTaskAwayAndBack(t *testing.T) {
	for name, last := range map[string]procedure.Actor{"who let it run over": wt.Office, "a third person": wt.Clerk} {
		t.Run(name, func(t *testing.T) {
			c := wt.NewParallel(t)
			transfer := func(from, to procedure.Actor) procedure.Command {
				return procedure.Command{
					Action: procedure.ActTransfer,
					Actor:  from,
					Target: &procedure.Holder{Unit: to.Unit, User: to.User, UserName: to.Name},
				}
			}
			c.On("2026-09-16 10:00", "a", "", transfer(wt.Office, wt.Meeting), "")
			c.On("2026-09-16 11:00", "a", "", transfer(wt.Meeting, last), "")
			c.On("2026-09-16 12:00", "a", "", procedure.Command{
				Action: procedure.ActAnswer,
				Actor:  last,
				Answer: procedure.Agree,
			}, "")

			c.Trial(wt.Deciding(wt.StageA))

			require.Equal(t, last == wt.Office, wt.One[procedure.Answered](c, procedure.TaskAnswered).Late)
		})
	}
}
