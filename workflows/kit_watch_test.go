package workflows

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/workflows/caserun"
)

// A clock of the case that is watched (督办).

// pressed has the whole case take five working days: after that the inspectors are told, and somebody must say why it is late.
func pressed(c caserun.Case) (procedure.Outcome, error) {
	whole := c.Start("whole", "全程时限", *fiveDays, procedure.Basis{})
	c.Watch(whole, func(k caserun.Case) {
		k.CopyTo("逾期未办结，请督办", supervisionSeat, "")
		k.Decide(trialStage("why", superiorSeat, procedure.Single))
	})
	c.Decide(stageA)
	c.Stop(whole)
	c.Decide(stageC)
	return c.Close(procedure.Completed, "办成")
}

func TestWatch_TheClockRunsOut(t *testing.T) {
	c := trialHarness(t)
	c.order("2026-09-09 10:00", pausing("review"), "")
	c.order("2026-09-11 10:00", resuming, "") // two working days later
	c.say("2026-09-17 10:00", "why", governor, procedure.Agree, "")
	c.say("2026-09-17 11:00", "a", office, procedure.Agree, "")
	c.say("2026-09-17 12:00", "c", meeting, procedure.Agree, "")

	c.trial(pressed)

	copied := c.of(procedure.CaseCopied)
	require.Len(t, copied, 1)
	require.Equal(t, "2026-09-17 00:00", when(copied[0]))
	require.Equal(t, "XW-DC", payload[procedure.Copied](copied[0]).To.Unit)
	require.Equal(t, "a1 why1 c1", c.path())
}

func TestWatch_StoppedInTime(t *testing.T) {
	c := trialHarness(t)
	c.say("2026-09-14 23:59", "a", office, procedure.Agree, "")
	c.say("2026-11-02 10:00", "c", meeting, procedure.Agree, "")

	c.trial(pressed)

	require.Zero(t, c.count(procedure.CaseCopied))
}

// What a late clock has set going ends with the case, and nothing is recorded after the end.
func TestWatch_EndsWithTheCase(t *testing.T) {
	c := trialHarness(t)
	c.say("2026-09-16 10:00", "a", office, procedure.Agree, "")
	c.say("2026-09-16 11:00", "c", meeting, procedure.Agree, "")

	c.trial(pressed)

	require.Empty(t, c.ledger().faults)
	require.Empty(t, c.ledger().in("open", "blocked"))
	require.Equal(t, procedure.CaseClosed, c.events[len(c.events)-1].Type)
}

// A case that ends in the very moment in which its clock runs out.
func TestWatch_TheCaseEndsWhileOthersAreTold(t *testing.T) {
	c := trialHarness(t)

	o := c.trial(func(k caserun.Case) (procedure.Outcome, error) {
		whole := k.Start("whole", "全程时限", *fiveDays, procedure.Basis{})
		k.Watch(whole, func(k caserun.Case) {
			for range 3 {
				k.CopyTo("逾期未办结，请督办", supervisionSeat, "")
			}
			k.Start("again", "再办时限", *fiveDays, procedure.Basis{})
		})
		k.Await(procedure.Waiting{For: "等到期", Court: procedure.Time, Until: new(whole.Deadline().Due)}, caserun.Never)
		return k.Close(procedure.Completed, "办成")
	})

	require.Equal(t, procedure.Completed, o.State)
	require.Empty(t, c.ledger().faults)
}

// Taking back a decision does not call off what the late clock has set going.
func TestWatch_IsNoPartOfAChain(t *testing.T) {
	c := trialHarness(t)
	c.say("2026-09-11 10:00", "a", office, procedure.Agree, "")
	c.again("2026-09-15 10:00", "a", "", 0, procedure.Command{Action: takeBack, Actor: office}, "")
	c.say("2026-09-15 11:00", "a", office, procedure.Agree, "")
	c.say("2026-09-15 12:00", "c", meeting, procedure.Agree, "")
	c.say("2026-09-15 13:00", "why", governor, procedure.Agree, "")
	c.say("2026-09-15 14:00", "d", inspector, procedure.Agree, "")

	c.trial(func(k caserun.Case) (procedure.Outcome, error) {
		k.Watch(k.Start("whole", "全程时限", *fiveDays, procedure.Basis{}), func(k caserun.Case) { k.Decide(trialStage("why", superiorSeat, procedure.Single)) })
		k.Chain(caserun.One(stageA), caserun.One(stageC))
		k.Decide(rightFirst)
		return k.Close(procedure.Completed, "办成")
	})

	require.Equal(t, "a1 c1 why1 a2 c2 d1", c.path())
}
