package purchases

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/grant"
	"gongzhi/internal/purchases/grant/project"
	"gongzhi/internal/purchases/purchase"
	wt "gongzhi/workflows/workflowtest"
)

// The scripts of running cases that keep an earlier version of the steps. There is one for each version, and for each
// difference that a workflow asks. They are derived from today's.

// inVersion returns a script under another name, whose forms have a version.
func inVersion(version int, name string, s wt.Script) wt.Script {
	s.Name = name
	return s.WithFacts("", map[string]any{procedure.VersionField: version})
}

// awaitingChallenges adds to a purchase whose result is of 23 October the end of the period for challenging it.
func awaitingChallenges(s wt.Script) wt.Script {
	return wt.WithScenes(s, wt.Passes("2026-11-05 01:00"))
}

// withTwoReviews returns a purchase in which the review group answers twice on a day, and which has further scenes.
func withTwoReviews(s wt.Script, day string, scenes ...wt.Scene) wt.Script {
	return wt.WithScenes(awaitingChallenges(s).WithoutStages(purchase.Review.Name), append(scenes,
		wt.Says(day+" 10:00", purchase.General.Name, procedure.Agree, purchaseReview),
		wt.Says(day+" 11:00", purchase.Focused.Name, procedure.Agree, purchaseReview))...)
}

// publishingApart returns a call whose list is published in a task of its own.
func publishingApart(set wt.ScriptSet) wt.Script {
	return wt.WithScenes(set.Get("grant"),
		wt.Says("2026-09-21 11:00", grant.Result.Name, procedure.Publish, wt.Street("XW-01")))
}

// firstVersionScripts returns the main paths of version 1, which has every difference.
func firstVersionScripts(set wt.ScriptSet) []wt.Script {
	office := wt.Street("XW-01")
	intent := wt.Says("2026-08-25 10:00", purchase.Publicity.Name, procedure.Publish, office)
	filed := wt.Says("2026-12-01 10:00", purchase.Copy.Name, procedure.Submit, office)
	plain := withTwoReviews(set.Get("purchase"), "2026-08-26", intent, filed,
		wt.Says("2027-12-13 10:00", purchase.Performance.Name, procedure.Submit, office))

	terminated := withTwoReviews(set.Get("purchase-terminated"), "2026-08-26", intent, filed,
		wt.Says("2027-08-10 10:00", purchase.TerminationNotice.Name, procedure.Publish, office),
		wt.Says("2027-08-16 10:00", purchase.Performance.Name, procedure.Submit, office))
	ending := &terminated.Scenes[slices.IndexFunc(terminated.Scenes, func(c wt.Scene) bool {
		return c.At == "2027-08-09 11:00"
	})]
	*ending = ending.WithCommands(func(cmd *procedure.Command) { cmd.Answer = procedure.Submit })

	return []wt.Script{
		inVersion(1, "purchase-v1", plain),
		inVersion(1, "purchase-v1-terminated", terminated),
		inVersion(1, "small-purchase-v1", set.Get("small-purchase")),
		inVersion(1, "grant-v1", publishingApart(set)),
		inVersion(1, "grant-project-v1", set.Get("grant-project")),
	}
}

// formerVariants returns the other scripts of earlier versions.
func formerVariants(set wt.ScriptSet) []wt.Script {
	return append(formerPurchases(set),
		inVersion(1, "small-purchase-v1-paid", set.Get("small-purchase-paid")),
		inVersion(2, "small-purchase-v2", set.Get("small-purchase")),
		inVersion(2, "grant-v2", publishingApart(set)),
		inVersion(3, "grant-v3-none", set.Get("grant-none")),
		inVersion(4, "grant-v4-none", set.Get("grant-none")),
		inVersion(2, "grant-project-v2", set.Get("grant-project")),
		inVersion(3, "grant-project-v3", set.Get("grant-project")),
		inVersion(4, "grant-project-v4", set.Get("grant-project")))
}

func formerPurchases(set wt.ScriptSet) []wt.Script {
	office := wt.Street("XW-01")

	// The new method needs an intention, which has its task. Nobody is asked about the deposit of a winner who refuses.
	changed := withTwoReviews(set.Get("purchase-changed"), "2026-08-17",
		wt.Says("2026-08-25 10:00", purchase.Publicity.Name, procedure.Publish, office)).
		Branch("", "2026-11-06", procedure.Terminated,
			wt.Says("2026-11-06 10:00", purchase.Signed, purchase.Declined, office),
			wt.Terminates("2026-11-06 15:00")).
		WithFacts("2026-10-14", map[string]any{"deposit": true})

	// An agreement leaves nothing of the second part, and its payment confirms that.
	cancelled := set.Get("purchase-v1").Branch("purchase-v1-cancelled-part", "2027-12-02", procedure.Terminated,
		wt.Says("2027-12-06 10:00", purchase.Payment.Name, procedure.Paid, office),
		wt.Terminates("2027-12-06 15:00")).
		WithFacts("2026-11-20", map[string]any{"cancelled": []int{2}})

	// The task of the signing waits, and then takes the true day.
	plain := awaitingChallenges(set.Get("purchase"))
	waited := plain.Branch("", "2026-11-06", procedure.Terminated,
		signedOn(plain, "2026-11-06 10:00").HappenedOn("2026-10-26"),
		wt.Terminates("2026-11-06 15:00")).
		WithFacts("2026-11-06", map[string]any{"signed_on": "2026-10-26"})

	return []wt.Script{
		inVersion(1, "purchase-v1-changed", changed),
		cancelled,
		lateScoringScript(set),
		inVersion(2, "purchase-v2", plain),
		inVersion(2, "purchase-v2-small", wt.WithScenes(set.Get("purchase-small"), wt.Passes("2026-09-03 01:00"))),
		inVersion(2, "purchase-v2-result-placed-late", awaitingChallenges(set.Get("purchase-result-placed-late"))),
		inVersion(3, "purchase-v3-annulled", awaitingChallenges(set.Get("purchase-annulled-withdrawn"))),
		inVersion(4, "purchase-v4-signed-early", waited),
	}
}

func TestFormerPurchase_TheSigningWaitsForThePeriodOfChallenges(t *testing.T) {
	t.Parallel()
	c := family.PerformOnce(t, family.Script("purchase-v4-signed-early"))
	require.Equal(t, []string{"2026-11-05 00:00"}, c.EnteredAt(purchase.Signed))
	require.Equal(t, wt.Date("2026-10-23"), c.OpenedAt(purchase.Signed, "")[0].Reached)

	c = family.PerformOnce(t, family.Script("purchase-v2-result-placed-late"))
	require.Empty(t, c.OpenedAt(purchase.Signed, ""), "a later registered day prolongs it until 6 November")

	c = family.Perform(t, inVersion(4, "placed", family.Script("purchase-result-placed")))
	require.Equal(t, []string{"2026-10-29 00:00"}, c.EnteredAt(purchase.Signed), "an earlier one shortens it")
}

func TestFormerPurchase_TheInvitationNamesNoDayOfItsWait(t *testing.T) {
	t.Parallel()
	c := family.PerformOnce(t, family.Script("purchase-v4-signed-early"))
	require.Zero(t, c.OpenedAt(purchase.Start, "")[0].Reached)
}

func TestFormerPurchase_ADeadlineThatPassedBeforeItsTaskDoesNotCount(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, inVersion(3, "late notice", family.Script("purchase-late-notice")))
	require.False(t, c.OpenedAt(purchase.Contract.Name, "")[0].Overdue.Counts)
}

func TestFormerPurchase_TheAwardRunsFromItsEntry(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, inVersion(3, "afterwards", family.Script("purchase-afterwards")))
	require.Equal(t, "2026-11-16", c.OpenedAt(purchase.Decided, "")[0].Day)
}

func TestFormerSmallPurchase_ThatIsEnteredAfterwardsIsNotOverdue(t *testing.T) {
	t.Parallel()
	bought := smallFacts(3000, "2026-07-01")
	bought.Version = 2
	accepted := delivered("2026-07-01 10:00", bought, false)
	accepted.At = "2026-09-07 11:00"

	c := family.Perform(t, wt.Script{
		Name:   "small-purchase-afterwards",
		Start:  wt.Monday,
		Filing: smallFiling(bought),
		State:  procedure.Completed,
		Scenes: []wt.Scene{
			wt.Says("2026-09-07 10:00", "approval", procedure.Agree, streetHead),
			accepted,
			wt.Says("2026-09-07 14:00", "payment", procedure.Paid, wt.Street("XW-01")),
		},
	})
	require.Nil(t, c.OpenedAt("acceptance", "")[0].Overdue)
	require.Nil(t, c.OpenedAt("payment", "")[0].Overdue)
}

func TestAProjectKeepsTheVersionOfItsCall(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]procedure.StepsVersion{"grant-v2": 2, "grant": grant.Versions.Latest()} {
		opened := family.Perform(t, family.Script(name)).Linked.Opened
		form, err := project.Parse(opened[0].Form)
		require.NoError(t, err)
		require.Equal(t, want, form.Version, name)
	}
}
