package caserun_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	wt "gongzhi/workflows/workflowtest"
)

// A clock of the case that is watched (督办).

// pressed has the whole case take five working days: after that the inspectors are told, and somebody must
// say why it is late.
func pressed(c caserun.Case) (procedure.Outcome, error) {
	whole := c.StartClock("whole", "全程时限", *wt.FiveDays, procedure.Basis{})
	c.Deadlines().Watch(whole, func(c caserun.Case) {
		c.CopyTo("逾期未办结，请督办", supervisionSeat, "")
		c.Decide(wt.TrialStage("why", wt.SuperiorSeat, procedure.Single))
	})
	c.Decide(wt.StageA)
	c.StopClock(whole)
	c.Decide(stageC)
	return c.Close(procedure.Completed, "办成")
}

func TestWatch_TheClockRunsOut(t *testing.T) {
	c := wt.NewParallel(t)
	c.Order("2026-09-09 10:00", wt.Pausing("review"), "")
	c.Order("2026-09-11 10:00", wt.Resuming, "") // two working days later
	c.Say("2026-09-17 10:00", "why", governor, procedure.Agree, "")
	c.Say("2026-09-17 11:00", "a", wt.Office, procedure.Agree, "")
	c.Say("2026-09-17 12:00", "c", wt.Meeting, procedure.Agree, "")

	c.Trial(pressed)

	copied := c.Of(procedure.CaseCopied)
	require.Len(t, copied, 1)
	require.Equal(t, "2026-09-17 00:00", wt.When(copied[0]))
	require.Equal(t, "XW-DC", wt.Payload[procedure.Copied](copied[0]).To.Unit)
	require.Equal(t, "a1 why1 c1", c.Path())
}

func TestWatch_StoppedInTime(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-14 23:59", "a", wt.Office, procedure.Agree, "")
	c.Say("2026-11-02 10:00", "c", wt.Meeting, procedure.Agree, "")

	c.Trial(pressed)

	require.Zero(t, c.Count(procedure.CaseCopied))
}

// What a late clock has set going ends with the case, and nothing is recorded after the end.
func TestWatch_EndsWithTheCase(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-16 10:00", "a", wt.Office, procedure.Agree, "")
	c.Say("2026-09-16 11:00", "c", wt.Meeting, procedure.Agree, "")

	c.Trial(pressed)

	require.Empty(t, c.Ledger().Faults)
	require.Empty(t, c.Ledger().In("open", "blocked"))
	require.Equal(t, procedure.CaseClosed, c.Events[len(c.Events)-1].Type)
}

// A case that ends in the very moment in which its clock runs out.
func TestWatch_TheCaseEndsWhileOthersAreTold(t *testing.T) {
	c := wt.NewParallel(t)

	o := c.Trial(func(c caserun.Case) (procedure.Outcome, error) {
		whole := c.StartClock("whole", "全程时限", *wt.FiveDays, procedure.Basis{})
		c.Deadlines().Watch(whole, func(c caserun.Case) {
			for range 3 {
				c.CopyTo("逾期未办结，请督办", supervisionSeat, "")
			}
			c.StartClock("again", "再办时限", *wt.FiveDays, procedure.Basis{})
		})
		c.Await(
			procedure.Waiting{For: "等到期", AwaitedParty: procedure.Time, Until: new(whole.Deadline().Due)},
			caserun.Never,
		)
		return c.Close(procedure.Completed, "办成")
	})

	require.Equal(t, procedure.Completed, o.State)
	require.Empty(t, c.Ledger().Faults)
}

// Taking back a decision does not call off what the late clock has set going.
func TestWatch_IsNoPartOfAChain(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-11 10:00", "a", wt.Office, procedure.Agree, "")
	c.Again("2026-09-15 10:00", "a", "", 0, procedure.Command{Action: procedure.ActTakeBack, Actor: wt.Office}, "")
	c.Say("2026-09-15 11:00", "a", wt.Office, procedure.Agree, "")
	c.Say("2026-09-15 12:00", "c", wt.Meeting, procedure.Agree, "")
	c.Say("2026-09-15 13:00", "why", governor, procedure.Agree, "")
	c.Say("2026-09-15 14:00", "d", inspector, procedure.Agree, "")

	c.Trial(func(c caserun.Case) (procedure.Outcome, error) {
		c.Deadlines().Watch(c.StartClock("whole", "全程时限", *wt.FiveDays, procedure.Basis{}), func(c caserun.Case) {
			c.Decide(wt.TrialStage("why", wt.SuperiorSeat, procedure.Single))
		})
		c.Chain(caserun.One(wt.StageA), caserun.One(stageC))
		c.Decide(rightFirst)
		return c.Close(procedure.Completed, "办成")
	})

	require.Equal(t, "a1 c1 why1 a2 c2 d1", c.Path())
}
