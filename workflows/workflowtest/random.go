package workflowtest

import (
	"errors"
	"flag"
	"slices"
	"time"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/temporal"
	"go.temporal.io/sdk/workflow"
	"pgregory.net/rapid"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// This file generates random user actions for property tests of the workflows.

var (
	// anyActions is the pool from which random actions are drawn. Answers are repeated in it, so that they are the most
	// likely.
	anyActions = append(
		slices.Repeat([]procedure.Action{procedure.ActAnswer}, 40),
		procedure.ActTransfer,
		procedure.ActDelegate,
		procedure.ActAddBefore,
		procedure.ActAddAfter,
		procedure.ActRemoveSigner,
		procedure.ActTakeBack,
		procedure.ActTakeBack,
		procedure.ActTakeBack,
		procedure.ActTakeBack,
		procedure.ActUrge,
		procedure.ActRead,
		procedure.ActPause,
		procedure.ActResume,
		procedure.ActCopy,
		procedure.ActComplain,
		procedure.ActEscalate,
		procedure.ActExtend,
		procedure.ActSendBack,
		procedure.ActSuspend,
		procedure.ActContinue,
		procedure.ActContinue,
		procedure.ActRepublish,
	)
	AnyTargets = []*procedure.Holder{
		Named(Helper),
		Named(Third),
		{Unit: "XW-DC", UnitName: "区督查室", Role: procedure.Supervision},
		nil,
	}
)

// Move is one random action. Its numbers select among the tasks, people and answers that exist when it is played.
type Move struct {
	After     time.Duration
	action    procedure.Action
	task      int
	stranger  bool // somebody who is not allowed to act tries it
	colleague int
	option    int
	odd       bool // an answer that the task does not offer
	back      string
	mode      procedure.ReturnMode
	target    *procedure.Holder
	twice     bool
}

func init() {
	if err := flag.Set("rapid.seed", "1"); err != nil {
		panic(err)
	}
}

func DrawMove(t *rapid.T, stages []string) Move {
	rarely := func(name string) bool { return rapid.IntRange(0, 19).Draw(t, name) == 19 }
	return Move{
		After:     time.Duration(rapid.SampledFrom([]int{0, 0, 1, 2, 5, 30, 90}).Draw(t, "hours")) * time.Hour,
		action:    rapid.SampledFrom(anyActions).Draw(t, "action"),
		task:      rapid.IntRange(0, 12).Draw(t, "task"),
		stranger:  rarely("stranger"),
		colleague: rapid.IntRange(0, 1).Draw(t, "colleague"),
		option:    rapid.SampledFrom([]int{0, 0, 0, 0, 0, 0, 0, 0, 1, 1, 2, 3, 3}).Draw(t, "option"),
		odd:       rarely("odd"),
		back:      rapid.SampledFrom(stages).Draw(t, "back to"),
		mode:      rapid.SampledFrom([]procedure.ReturnMode{procedure.Rerun, procedure.Straight}).Draw(t, "mode"),
		target:    rapid.SampledFrom(AnyTargets).Draw(t, "target"),
		twice:     rarely("twice"),
	}
}

// Someone is one of two people who hold a post, or the person a task was given to.
func Someone(h procedure.Holder, n int) procedure.Actor {
	if h.User != "" {
		return procedure.Actor{User: h.User, Name: h.UserName, Unit: h.Unit}
	}
	return Person(h.Unit+[]string{"甲", "乙"}[n], h.Unit, h.Role)
}

// PlayRandomly plays moves against a workflow and checks the record.
func PlayRandomly(t *rapid.T, wf caserun.Func, f procedure.Filing, stages []string) []procedure.Event {
	c := New(t, Monday)
	moment := 10 * time.Minute
	type attempt struct {
		cmd procedure.Command
		err error
	}
	var attempts []attempt
	try := func(cmd procedure.Command) {
		c.Deliver(cmd, func(r *Reply) { attempts = append(attempts, attempt{cmd, errors.Join(r.Rejected, r.Failed)}) })
	}
	for _, m := range rapid.SliceOfN(rapid.Custom(func(t *rapid.T) Move { return DrawMove(t, stages) }), 20, 120).
		Draw(t, "moves") {
		moment += m.After
		c.RegisterDelayedCallback(func() {
			cmd := c.Command(m)
			c.Sent++
			cmd.ID = "move-" + time.Duration(c.Sent).String()
			try(cmd)
			if m.twice {
				try(cmd)
			}
		}, moment)
	}
	c.RegisterDelayedCallback(func() {
		try(procedure.Command{ID: "end", Action: procedure.ActTerminate, Actor: Ops})
	}, moment+24*time.Hour)

	c.RegisterWorkflowWithOptions(
		(func(workflow.Context, procedure.Filing) (procedure.Outcome, error))(caserun.Journalled(wf)),
		workflow.RegisterOptions{Name: "riot"},
	)
	c.ExecuteWorkflow("riot", f)

	require.True(t, c.IsWorkflowCompleted())
	require.NoError(t, c.GetWorkflowError(), "whatever people do, the workflow never fails")
	require.Empty(t, c.Broken)
	l := c.Ledger()
	require.Empty(t, l.Faults)
	require.Empty(t, l.In("open", "blocked"), "tasks open after the end")
	require.Equal(t, procedure.CaseClosed, c.Events[len(c.Events)-1].Type)
	for _, a := range attempts {
		if a.err == nil {
			silent := a.cmd.Action == procedure.ActRead
			require.True(t, silent || l.commands[a.cmd.ID] > 0, "accepted and not recorded: %+v", a.cmd)
			continue
		}
		var e *temporal.ApplicationError
		require.ErrorAs(t, a.err, &e, "%+v", a.cmd)
		require.NotEmpty(t, e.Type())
	}
	return c.Events
}

// Command makes a move concrete.
func (c *Harness) Command(m Move) procedure.Command {
	l := c.Ledger()
	cmd := procedure.Command{Action: m.action, ReturnTo: m.back, Mode: m.mode, Target: m.target, Ground: "review"}
	switch m.action {
	case procedure.ActPause, procedure.ActResume:
		cmd.Actor = Office
	case procedure.ActSuspend, procedure.ActContinue, procedure.ActRepublish:
		cmd.Actor = Ops
		cmd.Notice = &procedure.Posted{Title: "公告", Text: "公告"}
		cmd.Days = 1 + m.option
	case procedure.ActCopy:
		cmd.Actor = Clerk
	case procedure.ActComplain:
		cmd.Actor = Director(Communities[m.task%len(Communities)])
	default:
		among := l.In("open", "blocked")
		switch decided := l.In("answered"); {
		case m.action == procedure.ActTakeBack && len(decided) > 0:
			among = decided[max(0, len(decided)-3):]
		case m.action == procedure.ActAnswer && len(l.In("open")) > 0:
			among = l.In("open")
		case len(among) == 0:
			among = l.Order
		}

		t := among[m.task%len(among)]
		cmd.Task, cmd.Actor = t.ID, Someone(t.Holder, m.colleague)
		cmd.Answer = t.Options[m.option%len(t.Options)].Answer
		switch {
		case m.odd:
			cmd.Answer = procedure.Silent
		case t.lent:
			cmd.Answer = procedure.Known
		case m.action == procedure.ActTakeBack && t.by.User != "":
			cmd.Actor = t.by
		case slices.Contains([]procedure.Action{
			procedure.ActEscalate, procedure.ActExtend, procedure.ActSendBack,
		}, m.action):
			cmd.Actor, cmd.Days = Ops, 1+m.option
		}

		for _, o := range l.Order {
			if o.Parent == t.ID {
				cmd.Removed = o.ID
			}
		}
	}

	if m.stranger {
		cmd.Actor = Person("路人", "XW-TJJ", procedure.Auditor)
	}
	return cmd
}
