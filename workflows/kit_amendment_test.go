package workflows

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/workflow"

	"gongzhi/procedure"
	"gongzhi/workflows/caserun"
)

// Named amendments (变更).

var (
	moveDay = procedure.Stage{Name: "move", Title: "变更日期", Seat: streetSeat,
		Editing: procedure.Editing{EditsForm: true, Writes: []string{"day"}}, Optional: true, Binding: true,
		Options: procedure.AmendmentOptions("公布新的日期"),
		Amends: &procedure.Amendment{During: []string{"a", "pause", "c"}, Closed: "已经表决，不能再改期",
			Figure: "mover", Deciders: map[int64]procedure.Seat{1: officeSeat}}}
	amendable = procedure.Procedure{Kind: "trial", Name: "试办", Stages: []procedure.Stage{stageA, stageC, rightFirst, moveDay}}
	mover     = street(streets[0])
)

func amending(by procedure.Actor) procedure.Command {
	return procedure.Command{Action: procedure.ActAmend, Stage: moveDay.Name, Actor: by}
}

func moving(base int64) procedure.Command {
	return procedure.Command{Action: procedure.ActAnswer, Answer: procedure.Submit, Actor: mover, Amended: &procedure.Amended{Facts: []byte(`{}`), Base: base}}
}

// amendableTrial plays a procedure that has the amendment, in one street.
func (c *harness) amendableTrial(figures map[string]int64, body func(caserun.Case)) {
	c.t.Helper()
	f := e6()
	f.Kind, c.street = amendable.Kind, streets[0]
	for name, value := range figures {
		f.Figures[name] = value
	}
	c.play(func(ctx workflow.Context, f procedure.Filing) (procedure.Outcome, error) {
		facts := caserun.Facts{Title: "试办", Communities: communities}
		k := caserun.NewCase(ctx, amendable, f, facts)
		k.OnAmend(func(json.RawMessage) (caserun.Facts, error) { return facts, nil })
		body(k)
		return k.Close(procedure.Completed, "办成")
	}, f)
	require.Empty(c.t, c.ledger().faults)
}

func inOrder(k caserun.Case) {
	k.Decide(stageA)
	k.Decide(stageC)
	k.Decide(rightFirst)
}

func TestAmendment_OnlyItsDeciderOpensItWithinItsWindow(t *testing.T) {
	c := trialHarness(t)
	c.order("2026-09-07 10:00", amending(office), "amend.not_decider")
	c.order("2026-09-07 10:01", amending(street(streets[1])), "amend.not_decider")
	c.order("2026-09-07 10:02", procedure.Command{Action: procedure.ActAmend, Stage: "a", Actor: office}, "amend.unknown")
	c.order("2026-09-07 10:03", amending(mover), "")
	c.order("2026-09-07 10:04", amending(mover), "amend.open")
	c.on("2026-09-07 10:05", "move", "", handing(procedure.ActAddAfter, mover, named(third)), "amend.add_after")
	c.say("2026-09-07 10:06", "move", mover, procedure.Abandon, "")
	c.say("2026-09-07 11:00", "a", office, procedure.Agree, "")
	c.say("2026-09-07 12:00", "c", meeting, procedure.Agree, "")
	c.order("2026-09-07 13:00", amending(mover), "amend.closed")
	c.say("2026-09-07 14:00", "d", inspector, procedure.Agree, "")

	c.amendableTrial(nil, func(k caserun.Case) {
		k.OnAmendment(moveDay, func(k caserun.Case) { k.Post(procedure.Posted{Title: "变更公告"}) })
		inOrder(k)
	})

	require.Equal(t, "a1 move1 c1 d1", c.path())
	require.Zero(t, c.count(procedure.NoticePosted), "an abandoned amendment has no consequences")
	text, _ := c.of(procedure.AmendmentOpened)[0].Text()
	require.Equal(t, mover.Name+" 提出「变更日期」。", text)
}

func TestAmendment_AFigureNamesTheDecider(t *testing.T) {
	c := trialHarness(t)
	c.order("2026-09-07 10:00", amending(mover), "amend.not_decider")
	c.order("2026-09-07 10:01", amending(office), "")
	c.say("2026-09-07 10:02", "move", office, procedure.Abandon, "")
	c.say("2026-09-07 11:00", "a", office, procedure.Agree, "")

	c.amendableTrial(map[string]int64{"mover": 1}, func(k caserun.Case) { k.Decide(stageA) })
}

// The task outlasts the step from one stage of the window to the next. The reply that ends the window closes it too.
func TestAmendment_ClosesWithItsWindow(t *testing.T) {
	c := trialHarness(t)
	c.order("2026-09-07 10:00", amending(mover), "")
	c.say("2026-09-07 11:00", "a", office, procedure.Agree, "")
	var reported []procedure.Event
	c.at("2026-09-07 12:00", func() {
		require.Zero(t, c.count(procedure.TaskClosed))
		c.deliver(procedure.Command{Action: procedure.ActAnswer, Task: c.task("c", "").Task, Actor: meeting, Answer: procedure.Agree}, func(r *reply) { reported = r.events })
	})
	c.again("2026-09-07 13:00", "move", "", 0, moving(0), "task.closed")
	c.say("2026-09-07 14:00", "d", inspector, procedure.Agree, "")

	c.amendableTrial(nil, inOrder)

	closed := c.of(procedure.TaskClosed)
	require.Len(t, closed, 1)
	require.Equal(t, closed[0].Seq+1, reported[len(reported)-1].Seq, "the task closes and its stage is left")
}

// One reply has the consequences, and what the lane that waited for the amendment does next.
func TestAmendment_ConsequencesAndWaitingLanes(t *testing.T) {
	c := trialHarness(t)
	c.order("2026-09-07 10:00", amending(mover), "")
	var reported []procedure.EventType
	c.at("2026-09-07 11:00", func() {
		cmd := moving(0)
		cmd.ID, cmd.Task = "moved", c.task("move", "").Task
		c.deliver(cmd, func(r *reply) {
			for _, e := range r.events {
				reported = append(reported, e.Type)
			}
		})
	})
	c.say("2026-09-07 12:00", "d", inspector, procedure.Agree, "")
	var asOf procedure.AsOf

	c.amendableTrial(nil, func(k caserun.Case) {
		k.OnAmendment(moveDay, func(k caserun.Case) { k.Post(procedure.Posted{Title: "变更公告"}) })
		k.Await(procedure.Waiting{What: "pause", For: "投票日"}, func() bool { return k.Amendments(moveDay) == 1 })
		asOf = k.AsOf()
		k.Decide(rightFirst)
	})

	require.Equal(t, []procedure.EventType{procedure.TaskAnswered, procedure.StageLeft, procedure.NoticePosted, procedure.WaitClosed,
		procedure.StageEntered, procedure.ClockStarted, procedure.TaskOpened}, reported)
	require.Equal(t, procedure.AsOf{Case: "XW-ZR-2026-014", Command: "moved"}, asOf)
}

func TestAmendment_TheCaseWaitsForTheConsequences(t *testing.T) {
	c := trialHarness(t)
	c.order("2026-09-07 10:00", amending(mover), "")
	c.on("2026-09-07 11:00", "move", "", moving(0), "")
	c.say("2026-09-07 12:00", "a", office, procedure.Agree, "")
	c.say("2026-09-07 13:00", "d", inspector, procedure.Agree, "")

	c.amendableTrial(nil, func(k caserun.Case) {
		k.OnAmendment(moveDay, func(k caserun.Case) { k.Decide(rightFirst) })
		k.Decide(stageA)
	})

	require.Equal(t, "2026-09-07 13:00", when(c.of(procedure.CaseClosed)[0]))
}

// A form that was read before the last change would undo it.
func TestAmendment_RefusesAStaleForm(t *testing.T) {
	c := trialHarness(t)
	c.order("2026-09-07 10:00", amending(mover), "")
	c.on("2026-09-07 11:00", "move", "", moving(1), "")
	c.order("2026-09-07 12:00", amending(mover), "")
	c.on("2026-09-07 13:00", "move", "", moving(1), "form.stale")
	c.at("2026-09-07 14:00", func() {
		cmd := moving(c.head())
		cmd.Task = c.task("move", "").Task
		c.send(cmd, c.must)
	})
	c.say("2026-09-07 15:00", "a", office, procedure.Agree, "")

	c.amendableTrial(nil, func(k caserun.Case) {
		k.Decide(stageA)
		require.Equal(t, 2, k.Amendments(moveDay))
	})
}

func TestConformance_NoticesAnAmendmentWithoutConsequences(t *testing.T) {
	t.Parallel()
	play := func(body func(caserun.Case)) []string {
		c := newHarness(t, monday)
		c.order("2026-09-07 10:00", amending(mover), "")
		c.on("2026-09-07 11:00", "move", "", moving(0), "")
		c.say("2026-09-07 12:00", "a", office, procedure.Agree, "")
		c.amendableTrial(nil, body)
		return runtimeFamily.amendmentFaults(amendable, [][]procedure.Event{c.events})
	}
	require.Equal(t, []string{"in no story does anything follow from the amendment move",
		"the window of move names pause, which is no stage and no wait of any story"}, play(func(k caserun.Case) { k.Decide(stageA) }))
	require.Empty(t, play(func(k caserun.Case) {
		k.Await(procedure.Waiting{What: "pause", For: "改期"}, func() bool { return k.Amendments(moveDay) > 0 })
		k.Decide(stageA)
	}))
}
