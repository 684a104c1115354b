package polls

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/features/polls/ballot"
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
	"gongzhi/procedure/convention"
	wt "gongzhi/workflows/workflowtest"
)

// uncorrectedRollScript is a vote in today's steps whose roll is frozen without a correction, and which then passes.
func uncorrectedRollScript() wt.Script {
	return wt.Script{
		Name:  "consent-uncorrected",
		Start: wt.Monday,
		State: procedure.Completed,
		Filing: consentFiling(func(f *consent.Form) {
			f.Version = 2
			f.Cost = "预算 6 万元。"
			f.VoteOnly = true
		}),
		Fake: &fakePoll{
			tallies: []ballot.Tally{passed},
			missing: map[procedure.Precondition][]string{procedure.OnShownRoll: {ballot.CodeUncorrected}},
		},
		Scenes: []wt.Scene{
			wt.Says("2026-09-07 09:30", "committee-advice", procedure.Agree, wt.Director("0103")),
			wt.Says("2026-09-07 10:00", "advice", procedure.Agree, secretary),
			wt.Says("2026-09-07 11:00", "roll", procedure.Publish, chair),
			wt.Passes("2026-09-23 01:00"),
			wt.Refused(ballot.CodeUncorrected, wt.Says("2026-09-23 09:00", "roll-objections", procedure.Submit, chair)),
			wt.Says("2026-09-23 10:00", "roll-objections", consent.FreezeUncorrected, chair),
			wt.Says("2026-09-23 11:00", "scheme", procedure.Submit, chair), // notice until 10-08, vote until 11-09
			wt.Passes("2026-10-09 01:00"),
			wt.Passes("2026-11-10 01:00"),
			wt.Says("2026-11-10 09:00", "count", procedure.Submit, chair),
			wt.Says("2026-11-10 10:00", "witness", procedure.Agree, watcher),
			wt.Passes("2026-11-18 01:00"),
			wt.Says("2026-11-18 09:00", "settle", procedure.Submit, chair),
		},
	}
}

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

// correctedCostScript corrects the cost while the notice of the vote is on display.
func correctedCostScript() wt.Script {
	vote := uncorrectedRollScript()
	cost := costSlip(vote)
	return vote.Branch("consent-cost-corrected", "2026-09-28", procedure.Terminated,
		cost.Corrected("2026-09-28 10:00"),
		cost.Confirmed("2026-09-29 10:00", procedure.Agree), // notice until 10-14
		wt.Passes("2026-10-09 01:00"),
		wt.Passes("2026-10-15 01:00"),
		wt.Terminates("2026-10-15 10:00"),
	)
}

func TestConsent_ACorrectedCostGetsANewNoticeAndItsFullPeriod(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, correctedCostScript())
	var notices []procedure.Posted
	for _, e := range c.Of(procedure.NoticePosted) {
		if notice := wt.Payload[procedure.Posted](e); notice.What == consent.NoticeVote {
			notices = append(notices, notice)
		}
	}

	require.Len(t, notices, 2)
	require.Contains(t, notices[1].Text, "预算 60 万元")
	require.Equal(t, "2026-10-14", notices[1].Until)
	require.True(t, wt.At("2026-10-15 00:00").Equal(pollOf(c).window[0]))
	require.Len(t, c.OpenedAt("scheme", "0103"), 1)
}

// freshCostScript corrects the cost two days before the opening, without a confirmer.
func freshCostScript() wt.Script {
	vote := uncorrectedRollScript()
	cost := costSlip(vote)
	cost.Confirmer = procedure.Actor{}
	return vote.Branch("consent-cost-at-once", "2026-10-07", procedure.Terminated,
		cost.Corrected("2026-10-07 10:00"),
		wt.Passes("2026-10-09 01:00"),
		wt.Passes("2026-10-23 01:00"),
		wt.Terminates("2026-10-23 10:00"),
	)
}

// heldOpeningScript has two corrections that are confirmed within the default period, or before voting should begin.
// The second confirmer lets that day pass.
func heldOpeningScript() wt.Script {
	vote := uncorrectedRollScript()
	cost := costSlip(vote)
	cost.Within = 3
	return vote.Branch("consent-opening-held", "2026-09-24", procedure.Terminated,
		cost.Corrected("2026-09-24 10:00"),
		cost.Confirmed("2026-09-24 11:00", procedure.Object),
		cost.Corrected("2026-10-07 10:00"),
		wt.Passes("2026-10-09 01:00"),
		cost.Confirmed("2026-10-13 10:00", procedure.Agree),
		wt.Terminates("2026-10-14 10:00"),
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
	require.Equal(t, []string{"2026-09-30", "2026-10-08"}, days)

	var rungs []procedure.Rung
	for _, e := range c.Of(procedure.TaskReminded) {
		rungs = append(rungs, wt.Payload[procedure.Reminded](e).Rung)
	}
	require.Subset(t, rungs, []procedure.Rung{procedure.RungRed, procedure.RungEscalate})
}

// refusedCostScript refuses a correction of the cost ten days after voting should have begun.
func refusedCostScript() wt.Script {
	vote := uncorrectedRollScript()
	cost := costSlip(vote)
	return vote.Branch("consent-cost-refused", "2026-10-08", procedure.Terminated,
		cost.Corrected("2026-10-08 10:00"),
		wt.Passes("2026-10-09 01:00"),
		cost.Confirmed("2026-10-19 10:00", procedure.Object),
		wt.Terminates("2026-10-20 10:00"),
	)
}

func TestConsent_APendingCorrectionDoesNotShortenTheVote(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, refusedCostScript())

	// The notice named the 32 days from 10-09 to 11-09.
	require.WithinDuration(t, wt.At("2026-10-19 10:00"), pollOf(c).window[0], time.Minute)
	require.True(t, wt.At("2026-11-21 00:00").Equal(pollOf(c).window[1]))

	notices := c.Of(procedure.NoticePosted)
	last := wt.Payload[procedure.Posted](notices[len(notices)-1])
	require.Equal(t, "表决时间更正公告", last.Title)
	require.Equal(t, "2026-11-20", last.Until)
}

// redraftedConventionScript is a convention in today's steps that the meeting rejects twice.
func redraftedConventionScript() wt.Script {
	const body = convention.Households
	director := wt.Director("0101")
	version := map[string]any{procedure.VersionField: 2}
	enters := func(moment, stage string, m convention.Meeting) wt.Scene {
		return fills(moment, stage, m).WithCommands(func(cmd *procedure.Command) {
			cmd.Amended = &procedure.Amended{Title: cmd.Amended.Title, Facts: wt.SetFacts(conventionFacts(m), version)}
		})
	}

	filing := conventionFiling()
	filing.Facts = wt.SetFacts(filing.Facts, version)
	return wt.Script{
		Name:   "convention-redrafted",
		Start:  wt.Monday,
		Filing: filing,
		State:  procedure.Rejected,
		Street: "XW-01",
		Scenes: []wt.Scene{
			wt.Says("2026-09-08 10:00", "study", procedure.Agree, wt.Person("景书", "0101", procedure.PartySecretary)),
			wt.Passes("2026-09-16 01:00"),
			enters("2026-09-16 10:00", "draft", convention.Meeting{Body: body}),
			wt.Passes("2026-09-29 01:00"),
			enters("2026-09-29 20:00", "assembly", rejectingMeeting),
			wt.Says("2026-09-30 10:00", "rejection", convention.Redraft, director),
			enters("2026-10-09 10:00", "draft", convention.Meeting{Body: body}),
			wt.Passes("2026-10-20 01:00"),
			enters("2026-10-20 20:00", "assembly", rejectingMeeting),
			wt.Says("2026-10-21 10:00", "rejection", procedure.Abandon, director),
		},
	}
}

var rejectingMeeting = convention.Meeting{Body: convention.Households, Eligible: 1000, Present: 600, Yes: 38}

// correctedMeetingScript corrects 38 votes in favour to 380, so that the convention goes on to the street.
func correctedMeetingScript() wt.Script {
	votes := wt.Slip{
		By:     wt.Director("0101"),
		Before: conventionFacts(rejectingMeeting),
		Right:  map[string]any{"yes": 380},
		Rework: &procedure.Rework{},
	}
	return redraftedConventionScript().Branch("convention-votes-corrected", "2026-09-30", procedure.Terminated,
		votes.Corrected("2026-09-30 10:00"),
		wt.Says("2026-09-30 11:00", "report", procedure.Submit, wt.Director("0101")),
		wt.Terminates("2026-09-30 12:00"),
	)
}
