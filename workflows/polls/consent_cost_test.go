package polls

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// costSlip is the correction of a vote's cost after its notice.
func costSlip(vote wt.Script) wt.Slip {
	return wt.Slip{
		By:        chair,
		Before:    vote.Filing.Facts,
		Right:     map[string]any{"cost": "预算 60 万元。"},
		Rework:    &procedure.Rework{Notices: []string{consent.NoticeVote}},
		Confirmer: secretary,
	}
}

// correctedCostScript corrects the cost while the roll and the notice are on display.
func correctedCostScript() wt.Script {
	cost := costSlip(announcedScript(""))
	return announcedScript("consent-cost-corrected",
		cost.Corrected("2026-11-09 10:00"),
		cost.Confirmed("2026-11-09 11:00", procedure.Agree), // on display until 11-24
		wt.Passes("2026-11-18 01:00"),
		wt.Says("2026-11-20 09:00", "roll-objections", procedure.Submit, chair),
		wt.Passes("2026-11-26 01:00"),
		wt.Terminates("2026-11-26 09:00"),
	)
}

func TestConsent_ACorrectedCostGetsANewNoticeAndLeavesTheRollAlone(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, correctedCostScript())

	notices := noticesOf(c, consent.NoticeVote)
	require.Len(t, notices, 2)
	require.Contains(t, notices[1].Text, "预算 60 万元")
	require.Len(t, c.OpenedAt("scheme", "0103"), 1)
	requireWindow(t, c, "2026-11-26", "2026-12-25")

	require.Len(t, noticesOf(c, consent.NoticeRoll), 1)
	require.Equal(t, "2026-11-25", c.OpenedAt("roll-objections", "0103")[0].Day)
}

// freshCostScript corrects the cost on the day before the opening, without a confirmer. The roll is frozen by then.
func freshCostScript() wt.Script {
	vote := openedScript("")
	cost := costSlip(vote)
	cost.Confirmer = procedure.Actor{}
	return vote.Branch("consent-cost-at-once", "2026-11-18 10:00", procedure.Terminated,
		cost.Corrected("2026-11-18 10:00"), // on display until 12-03
		wt.Passes("2026-11-19 01:00"),
		wt.Passes("2026-12-05 01:00"),
		wt.Terminates("2026-12-05 10:00"),
	)
}

// heldOpeningScript has two corrections that are confirmed within the default period, or before voting should begin.
// The second confirmer lets that day pass.
func heldOpeningScript() wt.Script {
	vote := openedScript("consent-opening-held")
	cost := costSlip(vote)
	cost.Within = 3
	return wt.WithScenes(vote,
		cost.Corrected("2026-11-03 10:00"),
		cost.Confirmed("2026-11-03 11:00", procedure.Object),
		cost.Corrected("2026-11-18 10:00"),
		cost.Confirmed("2026-11-24 10:00", procedure.Agree),
		wt.Terminates("2026-11-25 10:00"),
	)
}

func TestConsent_AConfirmationIsDueBeforeTheVoteShouldOpen(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, heldOpeningScript())

	var days []string
	for _, e := range c.Of(procedure.TaskOpened) {
		if task := wt.Payload[procedure.Opened](e); task.Stage == procedure.ConfirmationStage {
			days = append(days, task.Day)
		}
	}
	require.Equal(t, []string{"2026-11-06", "2026-11-18"}, days)

	var rungs []procedure.Rung
	for _, e := range c.Of(procedure.TaskReminded) {
		rungs = append(rungs, wt.Payload[procedure.Reminded](e).Rung)
	}
	require.Subset(t, rungs, []procedure.Rung{procedure.RungRed, procedure.RungEscalate})
}

// refusedCostScript refuses a correction of the cost eleven days after voting should have begun.
func refusedCostScript() wt.Script {
	vote := openedScript("consent-cost-refused")
	cost := costSlip(vote)
	return wt.WithScenes(vote,
		cost.Corrected("2026-11-18 10:00"),
		cost.Confirmed("2026-11-30 10:00", procedure.Object),
		wt.Terminates("2026-12-01 10:00"),
	)
}

func TestConsent_APendingCorrectionDoesNotShortenTheVote(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, refusedCostScript())

	// The notice named the 30 days from 11-19 to 12-18.
	require.WithinDuration(t, wt.At("2026-11-30 10:00"), pollOf(c).window[0], time.Minute)
	requireWindow(t, c, "2026-11-30", "2026-12-30")

	notices := c.Of(procedure.NoticePosted)
	last := wt.Payload[procedure.Posted](notices[len(notices)-1])
	require.Equal(t, "表决时间更正公告", last.Title)
	require.Equal(t, "2026-12-30", last.Until)
}
