package caserun_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/workflows/caserun"
	wt "gongzhi/workflows/workflowtest"
)

// Named amendments (变更).

var (
	moveDay = procedure.Stage{
		Name:     "move",
		Title:    "变更日期",
		Seat:     streetSeat,
		Editing:  procedure.Editing{EditsForm: true, Writes: []string{"day"}},
		Optional: true,
		Binding:  true,
		Options:  procedure.AmendmentOptions("公布新的日期"),
		Amends: &procedure.Amendment{
			During:   []string{"a", "pause", "c"},
			Closed:   "已经表决，不能再改期",
			Figure:   "mover",
			Deciders: map[int64]procedure.Seat{1: wt.OfficeSeat},
		},
	}
	amendable = procedure.Procedure{
		Kind:   "trial",
		Name:   "试办",
		Stages: []procedure.Stage{wt.StageA, stageC, rightFirst, moveDay},
	}
	mover = wt.Street(wt.Streets[0])
)

func amending(by procedure.Actor) procedure.Command {
	return procedure.Command{Action: procedure.ActAmend, Stage: moveDay.Name, Actor: by}
}

func moving(base int64) procedure.Command {
	return procedure.Command{
		Action:  procedure.ActAnswer,
		Answer:  procedure.Submit,
		Actor:   mover,
		Amended: &procedure.Amended{Facts: []byte(`{}`), Base: base},
	}
}

// amendableTrial plays a procedure that has the amendment, in one street.
func amendableTrial(c *wt.Harness, figures map[string]int64, body func(caserun.Case)) {
	c.T.Helper()
	f := wt.SampleFiling()
	f.Kind, c.Street = amendable.Kind, wt.Streets[0]
	for name, value := range figures {
		f.Figures[name] = value
	}
	c.Play(func(ctx workflow.Context, f procedure.Filing) (procedure.Outcome, error) {
		facts := caserun.Facts{Title: "试办", Communities: wt.Communities}
		c := caserun.NewCase(ctx, amendable, f, facts)
		c.OnNewFacts(func(json.RawMessage) (caserun.Facts, error) { return facts, nil })
		body(c)
		return c.Close(procedure.Completed, "办成")
	}, f)
	require.Empty(c.T, c.Ledger().Faults)
}

func inOrder(c caserun.Case) {
	c.Decide(wt.StageA)
	c.Decide(stageC)
	c.Decide(rightFirst)
}

func TestAmendment_OnlyItsDeciderOpensItWithinItsWindow(t *testing.T) {
	c := wt.NewParallel(t)
	c.Order("2026-09-07 10:00", amending(wt.Office), "amend.not_decider")
	c.Order("2026-09-07 10:01", amending(wt.Street(wt.Streets[1])), "amend.not_decider")
	c.Order("2026-09-07 10:02", procedure.Command{
		Action: procedure.ActAmend,
		Stage:  "a",
		Actor:  wt.Office,
	}, "amend.unknown")
	c.Order("2026-09-07 10:03", amending(mover), "")
	c.Order("2026-09-07 10:04", amending(mover), "amend.open")
	c.On("2026-09-07 10:05", "move", "", wt.Handing(procedure.ActAddAfter, mover, wt.Named(wt.Third)),
		"amend.add_after")
	c.Say("2026-09-07 10:06", "move", mover, procedure.Abandon, "")
	c.Say("2026-09-07 11:00", "a", wt.Office, procedure.Agree, "")
	c.Say("2026-09-07 12:00", "c", wt.Meeting, procedure.Agree, "")
	c.Order("2026-09-07 13:00", amending(mover), "amend.closed")
	c.Say("2026-09-07 14:00", "d", inspector, procedure.Agree, "")

	amendableTrial(c, nil, func(c caserun.Case) {
		c.OnAmendment(moveDay, func(c caserun.Case) { c.Post(procedure.Posted{Title: "变更公告"}) })
		inOrder(c)
	})

	require.Equal(t, "a1 move1 c1 d1", c.Path())
	require.Zero(t, c.Count(procedure.NoticePosted), "an abandoned amendment has no consequences")
	text, _ := wording.EventText(c.Of(procedure.AmendmentOpened)[0])
	require.Equal(t, mover.Name+" 提出「变更日期」。", text)
}

func TestAmendment_AFigureNamesTheDecider(t *testing.T) {
	c := wt.NewParallel(t)
	c.Order("2026-09-07 10:00", amending(mover), "amend.not_decider")
	c.Order("2026-09-07 10:01", amending(wt.Office), "")
	c.Say("2026-09-07 10:02", "move", wt.Office, procedure.Abandon, "")
	c.Say("2026-09-07 11:00", "a", wt.Office, procedure.Agree, "")

	amendableTrial(c, map[string]int64{"mover": 1}, func(c caserun.Case) { c.Decide(wt.StageA) })
}

// The task outlasts the step from one stage of the window to the next. The reply that ends the window closes it too.
func TestAmendment_ClosesWithItsWindow(t *testing.T) {
	c := wt.NewParallel(t)
	c.Order("2026-09-07 10:00", amending(mover), "")
	c.Say("2026-09-07 11:00", "a", wt.Office, procedure.Agree, "")
	var reported []procedure.Event
	c.At("2026-09-07 12:00", func() {
		require.Zero(t, c.Count(procedure.TaskClosed))
		c.Deliver(procedure.Command{
			Action: procedure.ActAnswer,
			Task:   c.Task("c", "").Task,
			Actor:  wt.Meeting,
			Answer: procedure.Agree,
		}, func(r *wt.Reply) { reported = r.Events })
	})
	c.Again("2026-09-07 13:00", "move", "", 0, moving(0), "task.closed")
	c.Say("2026-09-07 14:00", "d", inspector, procedure.Agree, "")

	amendableTrial(c, nil, inOrder)

	closed := c.Of(procedure.TaskClosed)
	require.Len(t, closed, 1)
	require.Equal(t, closed[0].Seq+1, reported[len(reported)-1].Seq, "the task closes and its stage is left")
}

// One reply has the consequences, and what the lane that waited for the amendment does next.
func TestAmendment_ConsequencesAndWaitingLanes(t *testing.T) {
	c := wt.NewParallel(t)
	c.Order("2026-09-07 10:00", amending(mover), "")
	var reported []procedure.EventType
	c.At("2026-09-07 11:00", func() {
		cmd := moving(0)
		cmd.ID, cmd.Task = "moved", c.Task("move", "").Task
		c.Deliver(cmd, func(r *wt.Reply) {
			for _, e := range r.Events {
				reported = append(reported, e.Type)
			}
		})
	})
	c.Say("2026-09-07 12:00", "d", inspector, procedure.Agree, "")
	var asOf procedure.AsOf

	amendableTrial(c, nil, func(c caserun.Case) {
		c.OnAmendment(moveDay, func(c caserun.Case) { c.Post(procedure.Posted{Title: "变更公告"}) })
		c.Await(procedure.Waiting{What: "pause", For: "投票日"}, func() bool { return c.Amendments(moveDay) == 1 })
		asOf = c.Corrections().AsOf()
		c.Decide(rightFirst)
	})

	require.Equal(t, []procedure.EventType{
		procedure.TaskAnswered, procedure.StageLeft, procedure.NoticePosted, procedure.WaitClosed,
		procedure.StageEntered, procedure.ClockStarted, procedure.TaskOpened,
	}, reported)
	require.Equal(t, procedure.AsOf{Case: "XW-ZR-2026-014", Command: "moved"}, asOf)
}

func TestAmendment_TheCaseWaitsForTheConsequences(t *testing.T) {
	c := wt.NewParallel(t)
	c.Order("2026-09-07 10:00", amending(mover), "")
	c.On("2026-09-07 11:00", "move", "", moving(0), "")
	c.Say("2026-09-07 12:00", "a", wt.Office, procedure.Agree, "")
	c.Say("2026-09-07 13:00", "d", inspector, procedure.Agree, "")

	amendableTrial(c, nil, func(c caserun.Case) {
		c.OnAmendment(moveDay, func(c caserun.Case) { c.Decide(rightFirst) })
		c.Decide(wt.StageA)
	})

	require.Equal(t, "2026-09-07 13:00", wt.When(c.Of(procedure.CaseClosed)[0]))
}

// A form that was read before the last change would undo it.
func TestAmendment_RefusesAStaleForm(t *testing.T) {
	c := wt.NewParallel(t)
	c.Order("2026-09-07 10:00", amending(mover), "")
	c.On("2026-09-07 11:00", "move", "", moving(1), "")
	c.Order("2026-09-07 12:00", amending(mover), "")
	c.On("2026-09-07 13:00", "move", "", moving(1), "form.stale")
	c.At("2026-09-07 14:00", func() {
		cmd := moving(c.Head())
		cmd.Task = c.Task("move", "").Task
		c.Send(cmd, c.Must)
	})
	c.Say("2026-09-07 15:00", "a", wt.Office, procedure.Agree, "")

	amendableTrial(c, nil, func(c caserun.Case) {
		c.Decide(wt.StageA)
		require.Equal(t, 2, c.Amendments(moveDay))
	})
}

// The server has accepted the answer from a batch, but the change of the form reaches the case first.
func TestAmendment_RefusesAnAnswerThatSawTheFormerForm(t *testing.T) {
	agreeing := func(seen int64) procedure.Command {
		return procedure.Command{Action: procedure.ActAnswer, Answer: procedure.Agree, Actor: wt.Office, Seen: seen}
	}
	c := wt.NewParallel(t)
	c.Order("2026-09-07 10:00", amending(mover), "")
	c.On("2026-09-07 11:00", "move", "", moving(1), "")
	c.On("2026-09-07 12:00", "a", wt.Office.Unit, agreeing(1), "task.changed")
	c.At("2026-09-07 13:00", func() {
		cmd := agreeing(c.Head())
		cmd.Task = c.Task("a", wt.Office.Unit).Task
		c.Send(cmd, c.Must)
	})

	amendableTrial(c, nil, func(c caserun.Case) { c.Decide(wt.StageA) })

	require.Equal(t, "2026-09-07 13:00", wt.When(c.Of(procedure.CaseClosed)[0]))
}

func TestConformance_NoticesAnAmendmentWithoutConsequences(t *testing.T) {
	t.Parallel()
	play := func(body func(caserun.Case)) []string {
		c := wt.New(t, wt.Monday)
		c.Order("2026-09-07 10:00", amending(mover), "")
		c.On("2026-09-07 11:00", "move", "", moving(0), "")
		c.Say("2026-09-07 12:00", "a", wt.Office, procedure.Agree, "")
		amendableTrial(c, nil, body)
		return family.AmendmentFaults(amendable, [][]procedure.Event{c.Events})
	}
	require.Equal(t, []string{
		"in no story does anything follow from the amendment move",
		"the window of move names pause, which is no stage and no wait of any story",
	}, play(func(c caserun.Case) { c.Decide(wt.StageA) }))
	require.Empty(t, play(func(c caserun.Case) {
		c.Await(procedure.Waiting{What: "pause", For: "改期"}, func() bool { return c.Amendments(moveDay) > 0 })
		c.Decide(wt.StageA)
	}))
}
