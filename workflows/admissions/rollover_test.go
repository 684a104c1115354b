package admissions

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/converter"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// rollover plays a case until its workflow asks for a new run, and returns what the new run starts with.
func rollover(c *wt.Harness, f procedure.Filing) procedure.Filing {
	c.T.Helper()
	c.RegisterWorkflowWithOptions(Admission, workflow.RegisterOptions{Name: string(f.Kind)})
	c.ExecuteWorkflow(string(f.Kind), f)
	var next *workflow.ContinueAsNewError
	require.ErrorAs(c.T, c.GetWorkflowError(), &next)
	require.Equal(c.T, string(f.Kind), next.WorkflowType.Name)
	var filing procedure.Filing
	c.Must(converter.GetDefaultDataConverter().FromPayloads(next.Input, &filing))
	return filing
}

// A long execution goes on in a new run between two periods. The record, the rounds, the copies and the commands go on
// as if nothing had happened.
func TestRollover_TheExecutionGoesOnInANewRun(t *testing.T) {
	c := wt.NewParallel(t)
	admit(c)
	receive(c)
	c.Say("2026-11-20 10:00", "progress", wt.Director("0101"), procedure.Report, "")
	var report procedure.Command
	c.At("2026-11-20 11:00", func() {
		report = procedure.Command{
			ID:     "report-0102",
			Action: procedure.ActAnswer,
			Task:   c.Task("progress", "0102").Task,
			Actor:  wt.Director("0102"),
			Answer: procedure.Report,
		}
		c.Send(report, c.Must)
		c.SetContinueAsNewSuggested(true)
	})
	c.Order("2026-11-21 10:00", procedure.Command{
		Action: procedure.ActCopy,
		Actor:  wt.Clerk,
		Target: &procedure.Holder{
			Unit:     "XW-DC",
			UnitName: "区督查室",
			Role:     procedure.Supervision,
		},
	}, "")
	filing := rollover(c, two(unchanged))

	require.NotNil(t, filing.Resume)
	require.Equal(t, int64(len(c.Events)), filing.Resume.Seq)
	require.Equal(t, 2, filing.Resume.Period)
	require.ElementsMatch(t, []string{"0101", "0102"}, filing.Resume.Executing)
	require.Len(t, filing.Resume.Copies, 3, "with the two of the publication")

	second := wt.New(t, "2026-11-26 00:00")
	second.Events = c.Events
	second.ListVersion = c.ListVersion
	second.Sent = 1000
	before := len(c.Events)
	second.At("2026-11-26 09:00", func() { second.Send(report, second.Must) }) // the relay repeats it across the runs
	second.Say("2026-12-18 10:00", "progress", wt.Director("0101"), procedure.Report, "")
	second.Order("2026-12-18 11:00", procedure.Command{
		Action: procedure.ActWithdraw,
		Actor:  wt.Office,
	}, "case.not_initiator")
	o := second.Play(Admission, filing)

	require.Equal(t, procedure.Completed, o.State)
	require.Equal(t, procedure.TaskOpened, wt.FirstOf(second.Events[before:], procedure.TaskOpened).Type)
	require.Equal(t, 2, wt.Payload[procedure.Opened](wt.FirstOf(second.Events[before:], procedure.TaskOpened)).Round,
		"rounds go on")
	require.Zero(t, number(second.Events[before:], procedure.CaseStarted), "the case starts once")
	require.Equal(t, 1, number(second.Events, procedure.CaseClosed))
	for _, e := range second.Events[before:] {
		require.NotEqual(t, "report-0102", e.Command, "a command is carried out once, whatever the run")
	}
	require.Equal(t, "2026.4",
		wt.Payload[procedure.Published](wt.FirstOf(second.Events[before:], procedure.ListPublished)).Version)
}

func TestRollover_ANewRunFollowsACorrectedLastDay(t *testing.T) {
	c := wt.NewParallel(t)
	admit(c)
	receive(c)
	c.At("2026-11-20 11:00", func() { c.SetContinueAsNewSuggested(true) })
	filing := rollover(c, two(unchanged))

	second := wt.New(t, "2026-11-26 00:00")
	second.Events = c.Events
	second.ListVersion = c.ListVersion
	second.Sent = 1000
	right := two(func(f *admission.Facts) { f.End = wt.Date("2027-01-10") })
	second.Order("2026-11-27 10:00", procedure.Command{
		Action:  procedure.ActCorrect,
		Actor:   wt.Clerk,
		Amended: &procedure.Amended{Facts: right.Facts},
		Correction: &procedure.Correction{
			CorrectedFields: procedure.CorrectedFields{Fields: []string{"end"}},
			Base:            math.MaxInt64,
			FactsBefore:     filing.Facts,
		},
	}, "")
	require.Equal(t, procedure.Completed, second.Play(Admission, filing).State)

	require.Equal(t, "2027-01-11 00:00", wt.When(second.Of(procedure.ListPublished)[2]), "it leaves the list")
	corrected := wt.Payload[procedure.Published](second.Of(procedure.ListPublished)[1]).Changes[0]
	require.Equal(t, "change", corrected.Op)
	require.Equal(t, "2027-01-10", corrected.Item.ValidUntil)
}

// What comes while the old run writes its last lines is on record before the new run counts on from them, and a case
// that was suspended at that moment stays so.
func TestRollover_WhatComesAtTheLastMoment(t *testing.T) {
	c := wt.NewParallel(t)
	admit(c)
	receive(c)
	c.Say("2026-11-20 10:00", "progress", wt.Director("0101"), procedure.Report, "")
	c.Say("2026-11-20 10:00", "progress", wt.Director("0102"), procedure.Report, "")
	c.At("2026-11-25 23:59", func() {
		c.SetContinueAsNewSuggested(true)
		c.FailingAppends = 7 // nothing can be written for some seconds after the period has ended
		c.RegisterDelayedCallback(func() { c.Send(wt.Suspending, c.Must) }, 65*time.Second)
	})
	filing := rollover(c, two(unchanged))

	require.Equal(t, 1, c.Count(procedure.CaseSuspended))
	require.Equal(t, int64(len(c.Events)), filing.Resume.Seq, "the new run counts on from the last line")
	require.Equal(t, c.Of(procedure.CaseSuspended)[0].At, *filing.Resume.Suspended)

	second := wt.New(t, "2026-11-27 00:00")
	second.Events = c.Events
	second.ListVersion = c.ListVersion
	second.Sent = 1000
	second.Order("2026-11-27 09:00", wt.Suspending, "case.suspended")
	second.Say("2026-11-27 10:00", "progress", wt.Director("0101"), procedure.Report, "case.suspended")
	second.Order("2026-12-17 10:00", wt.Continuing, "")
	second.Say("2026-12-18 10:00", "progress", wt.Director("0101"), procedure.Report, "")
	second.Say("2026-12-18 10:00", "progress", wt.Director("0102"), procedure.Report, "")
	o := second.Play(Admission, filing)
	require.Equal(t, procedure.Completed, o.State)
}

// While a complaint is examined the case saves no state: its new runs replay its journal.
func TestRollover_WaitsForARestingCase(t *testing.T) {
	c := wt.NewParallel(t)
	admit(c)
	receive(c)
	c.Order("2026-11-02 11:00", complaining(wt.Director("0101")), "")
	c.At("2026-11-20 11:00", func() { c.SetContinueAsNewSuggested(true) })
	c.Say("2026-12-02 10:00", "inquiry", wt.Office, procedure.Keep, "")
	o := c.Play(Admission, two(unchanged))
	require.Equal(t, procedure.Completed, o.State)
	require.NotEmpty(t, c.Runs)
	require.Zero(t, c.Checkpoints())
}

func number(events []procedure.Event, kind procedure.EventType) (n int) {
	for _, e := range events {
		if e.Type == kind {
			n++
		}
	}
	return n
}
