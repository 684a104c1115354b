package polls

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	wt "gongzhi/workflows/workflowtest"
)

// besideScripts show how the displays of the roll and of the notice, side by side, set the days of the voting.
func besideScripts() []wt.Script {
	// The forecasts of a script do not know the chosen days, so the district's own period is a week here.
	week := weekScript(wt.Date("2026-11-02"))
	week.Filing.Figures[consent.VotingPeriod] = 7
	week.Fake = &fakePoll{tallies: []ballot.Tally{passed}}

	return []wt.Script{week, noQuorumScript(week), changedRollScript(), lateFreezeScript(), lateSchemeScript()}
}

// noQuorumScript is a week's vote in which too few take part. Its director is also the Party secretary.
func noQuorumScript(week wt.Script) wt.Script {
	s := week.WithoutStages("advice", "permit").WithFacts("", map[string]any{"filer_is_secretary": true})
	s.Name, s.State = "consent-no-quorum", procedure.Rejected
	s.Fake = &fakePoll{tallies: []ballot.Tally{{Text: "不成立：参与 11/48 户", Short: "参与 11/48 户", LacksQuorum: true}}}
	return s
}

func on(day calendar.Date, clock string) string { return day.String() + " " + clock }

func workdayAfter(day calendar.Date) calendar.Date {
	next, _ := calendar.Official().AddWorkdays(day, 1)
	return next
}

// endOfDays returns the last day of a period of n days, which does not end on a day off.
func endOfDays(from calendar.Date, n int) calendar.Date { return workdayAfter(from.AddDays(n - 1)) }

// weekScript is a residents' vote with a week of voting. After the filing, people act on working days only.
func weekScript(filed calendar.Date) wt.Script {
	freeze := workdayAfter(endOfDays(filed, 7))
	week := voting.VotingDays{First: freeze.AddDays(1), Last: freeze.AddDays(7)}
	count := workdayAfter(week.Last)
	final := workdayAfter(endOfDays(count, 7))
	return wt.Script{
		Name:  "consent-week",
		Start: on(filed, "09:00"),
		Filing: consentFiling(func(f *consent.Form) {
			ofResidents(f)
			f.AffectsAll = false
		}),
		State: procedure.Withdrawn,
		Fake:  &fakePoll{days: week, tallies: []ballot.Tally{passed}},
		Scenes: []wt.Scene{
			wt.Says(on(filed, "10:00"), "advice", procedure.Agree, secretary),
			wt.Says(on(filed, "11:00"), "deliberation", procedure.Submit, host),
			wt.Says(on(filed, "12:00"), "roll", procedure.Publish, host),
			wt.Says(on(filed, "13:00"), "scheme", procedure.Submit, host),
			wt.Passes(on(freeze, "01:00")),
			wt.Says(on(freeze, "09:00"), "roll-objections", procedure.Submit, host),
			wt.Passes(on(week.First, "01:00")),
			wt.Passes(on(count, "01:00")),
			wt.Says(on(count, "09:00"), "count", procedure.Submit, host),
			wt.Says(on(count, "10:00"), "witness", procedure.Agree, watcher),
			wt.Passes(on(final, "01:00")),
			wt.Says(on(final, "09:00"), "settle", procedure.Submit, host),
			wt.Says(on(final, "10:00"), "permit", procedure.Abandon, host), // the result is still on display
		},
	}
}

// noticesOf returns the notices with a code that a case has published.
func noticesOf(c *wt.Harness, what string) []procedure.Posted {
	all := wt.All[procedure.Posted](c, procedure.NoticePosted)
	return slices.DeleteFunc(all, func(n procedure.Posted) bool { return n.What != what })
}

func requireWindow(t *testing.T, c *wt.Harness, first, last string) {
	t.Helper()
	window := pollOf(c).window
	require.Contains(t, pollOf(c).told, "open")
	require.Equal(t, first, calendar.DateOf(window[0]).String())
	require.Equal(t, last, calendar.DateOf(voting.LastMoment(window[1])).String())
}

func TestConsent_AWeekOfVotingEndsWithin28DaysOfAnyWeekday(t *testing.T) {
	t.Parallel()
	for n := range 7 {
		filed := wt.Date("2026-11-02").AddDays(n)
		c := family.Perform(t, weekScript(filed))

		result := noticesOf(c, consent.NoticeResult)[0]
		published := calendar.DateOf(result.From)
		require.LessOrEqual(t, filed.DaysUntil(published), 28, filed)
		require.GreaterOrEqual(t, published.DaysUntil(wt.Date(result.Until)), 15, "the result's display is not cut")
		require.Empty(t, noticesOf(c, consent.NoticePostponed), filed)
		require.Contains(t, noticesOf(c, consent.NoticeVote)[0].Text, "即使全部同意也达不到通过比例")

		days := map[calendar.Date]bool{}
		for _, e := range c.Of(procedure.TaskAnswered) {
			if e.Actor.User == host.User {
				days[calendar.DateOf(e.At)] = true
			}
		}
		require.Len(t, days, 4, "the days on which the director acts")
	}
}

func TestConsent_AVoteOnALiftOpensByDay19OfAnyWeekday(t *testing.T) {
	t.Parallel()
	onLift := func(f *consent.Form) { f.LegalKind, f.Rule = consent.UnitLift, "lift.cc278" }
	for n := range 7 {
		filed := wt.Date("2026-11-02").AddDays(n)
		freeze := workdayAfter(endOfDays(filed, 15))
		c := family.Perform(t, ownersScript("consent-lift-opened", filed, onLift,
			wt.Says(on(filed, "12:00"), "scheme", procedure.Submit, chair),
			wt.Passes(on(freeze, "01:00")),
			wt.Says(on(freeze, "09:00"), "roll-objections", procedure.Submit, chair),
			wt.Terminates(on(filed.AddDays(19), "09:00")),
		))

		require.Contains(t, pollOf(c).told, "open", filed)
		require.Equal(t, freeze.AddDays(1), calendar.DateOf(pollOf(c).window[0]))
		require.Equal(t, freeze.String(), c.OpenedAt("roll-objections", "0103")[0].Day)
	}
}

func changedRollScript() wt.Script {
	return announcedScript("consent-roll-changed",
		imports("2026-11-02 14:00"), // on the same day, so the dates stay
		wt.Refused("case.sealed", wt.Does("2026-11-03 12:00", "", wt.Withdrawing(chair))),
		imports("2026-11-09 10:00"), // on display until 11-24
		wt.Passes("2026-11-19 01:00"),
		wt.Passes("2026-11-25 01:00"),
		wt.Says("2026-11-25 09:00", "roll-objections", procedure.Submit, chair),
		wt.Passes("2026-11-26 01:00"),
		wt.Terminates("2026-11-26 09:00"),
	)
}

func TestConsent_AChangedRollOfOwnersMovesTheVoteByANewNotice(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, changedRollScript())

	notices := noticesOf(c, consent.NoticeVote)
	require.Len(t, notices, 2)
	require.Contains(t, notices[1].Text, "因清册更正后重新公示")
	require.Equal(t, "2026-11-24", noticesOf(c, consent.NoticeRoll)[2].Until)
	requireWindow(t, c, "2026-11-26", "2026-12-25")
}

func lateFreezeScript() wt.Script {
	return announcedScript("consent-late-freeze",
		wt.Passes("2026-11-18 01:00"),
		wt.Passes("2026-11-19 01:00"),
		wt.Says("2026-11-20 16:00", "roll-objections", procedure.Submit, chair), // a Friday
		wt.Passes("2026-11-24 01:00"),
		wt.Terminates("2026-11-24 09:00"),
	)
}

func TestConsent_ALateFreezePostponesTheVoteAndKeepsItsDays(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, lateFreezeScript())

	require.Equal(t, []string{"prepare", "announce", "freeze", "postpone", "open", "void"}, pollOf(c).told)
	requireWindow(t, c, "2026-11-24", "2026-12-23")
	require.Equal(t, "2026-11-19", calendar.DateOf(noticesOf(c, consent.NoticePostponed)[0].From).String())
	require.Contains(t, noticesOf(c, consent.NoticeNewDays)[0].Text, "11月24日")

	isOrder := func(sent procedure.Copied) bool { return sent.Order && sent.To.Role == chair.Role }
	require.True(t, slices.ContainsFunc(wt.All[procedure.Copied](c, procedure.CaseCopied), isOrder))
}

func TestConsent_ARollThatIsShownAgainAfterThePostponementGetsANewNotice(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, announcedScript("consent-late-renewal",
		wt.Passes("2026-11-19 01:00"),
		wt.Says("2026-11-23 09:00", "roll-objections", consent.Renew, chair), // on display until 12-08
		wt.Passes("2026-12-09 01:00"),
		wt.Says("2026-12-09 09:00", "roll-objections", procedure.Submit, chair),
		wt.Terminates("2026-12-10 09:00"),
	))

	require.Len(t, noticesOf(c, consent.NoticeVote), 2)
	requireWindow(t, c, "2026-12-10", "2027-01-08")
}

// lateSchemeScript submits the scheme only after the roll's display.
func lateSchemeScript() wt.Script {
	return ownersScript("consent-late-scheme", wt.Date("2026-11-02"), func(*consent.Form) {},
		wt.Passes("2026-11-18 01:00"),
		wt.Says("2026-11-23 09:00", "scheme", procedure.Submit, chair), // on display until 12-08
		wt.Says("2026-11-24 09:00", "roll-objections", procedure.Submit, chair),
		wt.Passes("2026-12-10 01:00"),
		wt.Terminates("2026-12-10 09:00"),
	)
}

func TestConsent_TheFreezeIsDueOnceTheVoteIsAnnounced(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, lateSchemeScript())

	tasks := c.OpenedAt("roll-objections", "0103")
	require.Len(t, tasks, 2)
	require.Empty(t, tasks[0].Day)
	require.Equal(t, "2026-12-09", tasks[1].Day)
	requireWindow(t, c, "2026-12-10", "2027-01-08")
}

func TestConsent_TheResultOfAPlatformIsTakenOnlyOnAFrozenRoll(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, liftScript())

	require.Contains(t, c.EnteredAt("certify")[0], "11-23")
	require.Empty(t, noticesOf(c, consent.NoticePostponed))
}
