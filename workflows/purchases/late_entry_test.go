package purchases

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/purchases/remedy"
	wt "gongzhi/workflows/workflowtest"
)

// agencyStory is a tender that an agency runs, up to the duties of the signing. The contract's notice is a day late.
func agencyStory(set wt.ScriptSet) wt.Script {
	office := wt.Street("XW-01")
	story := set.Get("purchase").Branch("purchase-agency", "2026-10-15", procedure.Terminated,
		wt.Says("2026-10-15 10:00", purchase.Decided, procedure.Agree, streetHead),
		wt.Says("2026-10-16 10:00", purchase.Result, procedure.Publish, office),
		wt.Says("2026-10-20 10:00", purchase.Losers.Name, procedure.Submit, office),
		signedOn(set.Get("purchase"), "2026-11-02 10:00"),
		wt.Says("2026-11-05 10:00", purchase.Contract.Name, procedure.Publish, office),
		wt.Says("2026-11-06 10:00", purchase.Winner.Name, procedure.Submit, office),
		wt.Terminates("2026-11-20 10:00"))
	story = story.WithFacts("", map[string]any{"agency": true})
	return story.WithFacts("2026-11-02", map[string]any{"signed_on": "2026-11-02"})
}

// endingWith returns a script up to its first answer at a stage, which is replaced by another one.
func endingWith(s wt.Script, stage string, answer procedure.Answer) wt.Script {
	last := s.Scenes[slices.IndexFunc(s.Scenes, func(c wt.Scene) bool { return c.Stage == stage })]
	last = last.WithCommands(func(cmd *procedure.Command) { cmd.Answer = answer })
	return s.Branch(s.Name+"-"+stage, last.At, procedure.Terminated, last, wt.Terminates(last.Shifted(time.Minute)))
}

// afterwardsScripts are cases whose steps are entered in one sitting, long after they were taken.
func afterwardsScripts(set wt.ScriptSet) []wt.Script {
	enter := func(s wt.Script, name, from, until, moment string, then ...wt.Scene) wt.Script {
		var late []wt.Scene
		for _, c := range s.Scenes {
			if c.Stage != "" && c.At >= from && c.At < until {
				c = c.HappenedOn(c.At[:len(time.DateOnly)])
				c.At = wt.Passes(moment).Shifted(time.Duration(len(late)) * time.Minute)
				late = append(late, c)
			}
		}
		return s.Branch(name, from, procedure.Terminated, append(late, then...)...)
	}

	// A challenge of 26 October, which was answered on the 28th, is entered too.
	challenged := joins("2026-11-09 11:00", "XW-ZY-2026-001", purchase.Challenge, true)
	challenged.News.(procedure.FamilyNews).Joins.HeldFrom = wt.Date("2026-10-26")
	answered := wt.Passes("2026-11-09 12:00")
	answered.Signal = procedure.FamilySignal
	answered.News = procedure.FamilyNews{
		Case:    "XW-ZY-2026-001",
		Outcome: procedure.Outcome{State: procedure.Rejected, Result: "质疑不成立", DecidedOn: wt.Date("2026-10-28")},
	}

	// The result was published a day later than was entered.
	story := agencyStory(set)
	redated := wt.Slip{By: wt.Street("XW-01"), Before: story.Filing.Facts}.Corrected("2026-10-21 10:00").WithCommands(
		func(cmd *procedure.Command) {
			day := procedure.CorrectedDay{Was: wt.Date("2026-10-16"), Is: wt.Date("2026-10-19"), SameText: true}
			cmd.Correction.Opinions = []procedure.CorrectedOpinion{{Stage: purchase.Result, Title: "结果公告", Day: &day}}
		},
	)

	// The copies of 26 November are entered after the period for the defence, and the street says nothing.
	unheard := enter(set.Get("purchase-complaint-corrected"), "purchase-complaint-unheard", "2026-11-19", "2026-11-27",
		"2026-12-07 10:00", wt.Says("2026-12-07 15:00", remedy.Decision.Name, purchase.Anew, purchaseOffice))
	unheard.State = procedure.Completed

	// The result is entered on 23 October. Its day in the designated medium is first mistyped, and then corrected.
	placed := func(moment, day string) wt.Scene {
		return wt.Does(moment, "", procedure.Command{
			Action: procedure.ActPlace,
			Actor:  wt.Street("XW-01"),
			Placed: &procedure.Placed{Day: wt.Date(day)},
		})
	}

	return []wt.Script{
		story.Branch("purchase-result-placed", "2026-10-16", procedure.Terminated,
			wt.Says("2026-10-23 10:00", purchase.Result, procedure.Publish, wt.Street("XW-01")),
			placed("2026-10-26 10:00", "2026-10-20"),
			placed("2026-10-26 11:00", "2026-10-16"),
			wt.Terminates("2026-10-29 10:00")),
		unheard,
		enter(set.Get("purchase-complaint-corrected"), "purchase-complaint-heard-late", "2026-11-19", "2026-11-27",
			"2026-12-01 10:00", wt.Passes("2026-12-04 01:00"), wt.Terminates("2026-12-04 10:00")),
		enter(story, "purchase-afterwards", "2026-09-24 10:00", "2026-11", "2026-11-09 10:00",
			challenged, answered, wt.Terminates("2026-11-09 15:00")),
		enter(story, "purchase-result-redated", "2026-10-16", "2026-10-17", "2026-10-20 10:00",
			redated, wt.Terminates("2026-10-30 10:00")),
		enter(set.Get("purchase-complaint-corrected"), "purchase-complaint-afterwards", "2026-11-19", "2026-11-27",
			"2026-11-30 10:00", wt.Terminates("2026-11-30 15:00")),
		story.Branch("purchase-late-notice", "2026-11-02", procedure.Terminated,
			signedOn(story, "2026-11-09 10:00"), wt.Terminates("2026-11-09 15:00")),
	}
}

// signedOn returns the scene in which the contract of a script is entered, at another moment.
func signedOn(s wt.Script, moment string) wt.Scene {
	scene := s.Scenes[slices.IndexFunc(s.Scenes, func(c wt.Scene) bool { return c.Stage == purchase.Signed })]
	scene.At = moment
	return scene
}

func TestTheDayOfEntryChangesNoDeadline(t *testing.T) {
	t.Parallel()
	set := wt.NewScriptSet(family.AllScripts())
	family.CheckLateEntry(t, wt.LateEntry{
		Stories: []wt.Script{
			agencyStory(set),
			set.Get("purchase-complaint").Branch("purchase-complaint-prompt", "2026-12-01", procedure.Completed,
				wt.Says("2026-12-01 10:00", remedy.Defence.Name, procedure.Submit, wt.Street("XW-01")),
				wt.Says("2026-12-02 10:00", remedy.Decision.Name, purchase.Anew, purchaseOffice)),
			set.Get("purchase-complaint-corrected"),
			endingWith(set.Get("purchase-restarted"), purchase.Forfeit.Name, procedure.Submit),
		},
		FromEntry: map[string]string{
			"choice":  wt.RunsHere,
			"overrun": wt.RunsHere,
			"start":   "no law sets the day of an invitation",
		},
		FromEntryIn: map[procedure.Difference]string{purchase.AwardFromEntry: purchase.Decided},
		Unplayed:    map[string]string{"grant/few": "it extends a call for proposals, which runs on this platform"},
	})
}

// The check above plays only the stages that take a real day. These must be among them.
func TestEveryStepOfATenderTakesItsRealDay(t *testing.T) {
	t.Parallel()
	for _, stage := range []procedure.Stage{
		purchase.Invitation, purchase.Objections, purchase.Change, purchase.Opening, purchase.Evaluation,
		purchase.Award, purchase.Notice, purchase.Again, purchase.Losers, purchase.Signature, purchase.Contract,
		remedy.Answer, remedy.Admission, remedy.Copies, remedy.Defence, remedy.Decision,
	} {
		assert.True(t, purchase.Procedure().AllowsEarlierDay(stage, stage.Options[0]), stage.Name)
	}
}

func TestPurchase_AChallengeThatIsEnteredLatePausesTheSigningOnItsRealDays(t *testing.T) {
	t.Parallel()
	c := family.PerformOnce(t, family.Script("purchase-afterwards"))
	redated := wt.One[procedure.Clocked](c, procedure.ClockRedated)
	require.Equal(t, "2026-11-17", redated.Deadline.Day.String(), "thirty days, and the two of the challenge")
}

func TestPurchase_TheAwardRunsFromTheRealDayOfTheEvaluation(t *testing.T) {
	t.Parallel()
	c := family.PerformOnce(t, family.Script("purchase-afterwards"))
	require.Equal(t, "2026-10-21", c.OpenedAt(purchase.Decided, "")[0].Overdue.Day)
}

func TestPurchase_ALateContractNoticeKeepsItsDay(t *testing.T) {
	t.Parallel()
	c := family.PerformOnce(t, family.Script("purchase-late-notice"))
	task := c.OpenedAt(purchase.Contract.Name, "")[0]
	require.Equal(t, "2026-11-04", task.Overdue.Day)
	require.Equal(t, "2026-11-10", task.Day, "the holder has the next working day")
	require.Equal(t, wt.Date("2026-11-02"), task.Reached)
	require.True(t, task.Overdue.Counts)
}

func TestPurchase_PeriodsRunFromTheDayInTheDesignatedMedium(t *testing.T) {
	t.Parallel()
	c := family.PerformOnce(t, family.Script("purchase-result-placed"))
	days := map[string]string{}
	for _, e := range c.Of(procedure.ClockRedated) {
		clock := wt.Payload[procedure.Clocked](e)
		days[clock.Title] = clock.Deadline.Day.String()
	}
	require.Equal(t, map[string]string{"签订合同": "2026-11-16", "退还保证金": "2026-10-23"}, days)

	redated := c.Of(procedure.TaskRedated)
	deposits := wt.Payload[procedure.Redated](redated[len(redated)-1])
	require.Equal(t, "2026-10-23", deposits.Overdue.Day)
	require.Equal(t, "2026-10-27", deposits.Day, "the holder has the next working day")
}

func TestComplaint_TheDefenceRunsFromTheDayOfTheCopies(t *testing.T) {
	t.Parallel()
	c := family.PerformOnce(t, family.Script("purchase-complaint-heard-late"))
	require.Equal(t, "2026-12-03", c.OpenedAt(remedy.Defence.Name, "")[0].Day)
	require.Len(t, c.OpenedAt(remedy.Decision.Name, ""), 1, "silence has ended the defence")

	c = family.PerformOnce(t, family.Script("purchase-complaint-unheard"))
	require.Equal(t, "2026-12-03", c.OpenedAt(remedy.Defence.Name, "")[0].Overdue.Day)
}

func TestSmallPurchase_ThatWasBoughtBeforeItsFilingTakesItsRealDays(t *testing.T) {
	t.Parallel()
	bought := smallFacts(3000, "2026-07-01")
	accepted := delivered("2026-07-02 10:00", bought, false).HappenedOn("2026-07-02")
	accepted.At = "2026-09-07 11:00"

	c := family.Perform(t, wt.Script{
		Name:   "small-purchase-afterwards",
		Start:  wt.Monday,
		Filing: smallFiling(bought),
		State:  procedure.Completed,
		Scenes: []wt.Scene{
			wt.Says("2026-09-07 10:00", "approval", procedure.Agree, streetHead),
			accepted,
			wt.Says("2026-09-07 14:00", "payment", procedure.Paid, wt.Street("XW-01")).HappenedOn("2026-07-10"),
		},
	})

	for _, stage := range []string{"acceptance", "payment"} {
		assert.Equal(t, "2025-09-07", c.OpenedAt(stage, "")[0].Reached.String(), stage)
	}
	assert.Nil(t, c.OpenedAt("acceptance", "")[0].Overdue)
	assert.NotNil(t, c.OpenedAt("payment", "")[0].Overdue, "the legal period for the payment has passed")
}
