package polls

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// 听雨花园: the owners' committee proposes.
var (
	chair     = wt.Person("万业", "0103", procedure.OwnersCommittee)
	secretary = wt.Person("傅书", "0103", procedure.PartySecretary)
	watcher   = wt.Person("梅监", "0103", procedure.Witness)
)

// consentForm returns an owners' vote as the server completes it at filing.
func consentForm() consent.Form {
	return consent.Form{
		Version:        consent.Procedure().Versions().Latest(),
		LegalKind:      consent.Owners278,
		Estate:         "听雨花园",
		Title:          "外墙与屋面改造",
		Question:       "是否同意《听雨花园外墙与屋面改造方案》？",
		Rule:           "cc278.special",
		Counting:       rules.ByOwner,
		BuyerKey:       rules.ExactSet,
		ExcludeParking: true,
		Silent:         rules.SilentAbsent,
		Revisable:      true,
		Areas:          consent.AreasThresholds,
		Proxy:          true,
		Extension:      7,
		Proposer:       consent.ByCommittee,
	}
}

func consentFiling(change func(*consent.Form)) procedure.Filing {
	form := consentForm()
	change(&form)
	by := chair
	if form.LegalKind == consent.Resident {
		by = wt.Director("0103")
	}

	pack, err := rules.Load(consent.PackID)
	if err != nil {
		panic(err)
	}
	figures := pack.Values()

	facts, err := form.Facts(by, figures[consent.ProxiesPerAgent])
	if err != nil {
		panic(err)
	}
	facts.Host = "听雨社区业主委员会"
	if form.Platform == "" {
		facts.EntryDays = int(figures[consent.CountingPeriod])
	}

	return procedure.Filing{
		Case:      wt.SampleFiling().Case,
		Kind:      consent.Kind,
		Version:   1,
		District:  "XW",
		Initiator: by,
		Pack:      pack.ID,
		Figures:   figures,
		Facts:     wt.Marshalled(facts),
		Command:   "start",
	}
}

var (
	passed = ballot.Tally{Passed: true, Text: "通过：同意的业主人数／参与表决的业主人数 75.00%（45/60）"}
	failed = ballot.Tally{
		Text:  "未通过：同意的业主人数／参与表决的业主人数 73.33%（44/60）",
		Short: "同意的业主人数／参与表决的业主人数 73.33%（44/60），不足规定的比例",
		At:    wt.At("2026-12-24 00:00"),
	}
)

// imports is a scene in which a new version of the roll is imported.
func imports(moment string) wt.Scene {
	s := wt.Passes(moment)
	s.Signal = procedure.RollSignal
	return s
}

// consentScripts are the main ways of a vote.
func consentScripts() []wt.Script {
	unfit := wt.Script{
		Name:   "consent-unfit",
		Start:  wt.Monday,
		Filing: consentFiling(func(*consent.Form) {}),
		State:  procedure.Rejected,
		Scenes: []wt.Scene{wt.Says("2026-09-07 10:00", "advice", procedure.Object, secretary)},
	}
	undecided := residentsScript().Branch("consent-undecided", "2026-11-02 11:00", procedure.Rejected,
		wt.Says("2026-11-02 11:00", "deliberation", procedure.Object, host))
	outvoted := residentsScript().Branch("consent-meeting", "2026-12-22", procedure.Rejected,
		wt.Says("2026-12-22 10:00", "meeting", procedure.Object, host))

	return []wt.Script{
		projectScript(), failedScript(), correctedRollScript(), liftScript(), lateEntryScript(), unfit,
		residentsScript(), undecided, outvoted,
	}
}

// ownersScript is an owners' vote up to the publication of its roll on the day of the filing.
func ownersScript(name string, filed calendar.Date, change func(*consent.Form), scenes ...wt.Scene) wt.Script {
	return wt.Script{
		Name:   name,
		Start:  on(filed, "09:00"),
		Filing: consentFiling(change),
		State:  procedure.Terminated,
		Fake:   &fakePoll{tallies: []ballot.Tally{passed}},
		Scenes: append([]wt.Scene{
			wt.Says(on(filed, "09:30"), "committee-opinion", procedure.Agree, wt.Director("0103")),
			wt.Says(on(filed, "10:00"), "advice", procedure.Agree, secretary),
			wt.Says(on(filed, "11:00"), "roll", procedure.Publish, chair),
		}, scenes...),
	}
}

// announcedScript is an owners' vote whose displays end on 11-17, and whose voting is announced for 11-19 to 12-18.
func announcedScript(name string, scenes ...wt.Scene) wt.Script {
	scheme := wt.Says("2026-11-02 12:00", "scheme", procedure.Submit, chair)
	return ownersScript(name, wt.Date("2026-11-02"), func(*consent.Form) {}, append([]wt.Scene{scheme}, scenes...)...)
}

// openedScript is an announcedScript whose roll is frozen in time, so that voting begins on 11-19.
func openedScript(name string, scenes ...wt.Scene) wt.Script {
	return announcedScript(name, append([]wt.Scene{
		wt.Passes("2026-11-18 01:00"),
		wt.Says("2026-11-18 09:00", "roll-objections", procedure.Submit, chair),
		wt.Passes("2026-11-19 01:00"),
	}, scenes...)...)
}

// projectScript is an owners' vote that passes, and whose project is built.
func projectScript() wt.Script {
	s := wt.WithScenes(openedScript("consent"),
		wt.Refused("case.sealed", wt.Does("2026-11-03 12:00", "", wt.Withdrawing(chair))),
		wt.Refused(ballot.CodeObjection, wt.Says("2026-11-18 08:00", "roll-objections", procedure.Submit, chair)),
		wt.Passes("2026-12-19 01:00"),
		wt.Says("2026-12-21 09:00", "count", procedure.Submit, chair),
		wt.Says("2026-12-21 10:00", "witness", procedure.Agree, watcher), // 异议期 until 12-28
		wt.Passes("2026-12-29 01:00"),
		wt.Says("2026-12-29 09:00", "settle", procedure.Submit, chair),
		wt.Says("2026-12-30 09:00", "permit", procedure.Submit, chair),
		wt.Says("2026-12-31 09:00", "works", consent.Disclose, chair),
		wt.Says("2027-01-04 09:00", "works", procedure.Submit, chair),
		wt.Says("2027-01-05 09:00", "accounts", procedure.Submit, chair),
	)

	s.State = procedure.Completed
	s.Fake = &fakePoll{
		missing: map[procedure.Precondition][]string{voting.OnShownRoll: {ballot.CodeObjection}},
		tallies: []ballot.Tally{passed},
	}
	return s
}

// failedScript is a vote whose roll is frozen without a correction, and which is extended by five days and then fails.
func failedScript() wt.Script {
	s := ownersScript("consent-failed", wt.Date("2026-11-02"), func(f *consent.Form) { f.Extension = 5 },
		wt.Says("2026-11-02 12:00", "scheme", procedure.Submit, chair),
		wt.Passes("2026-11-18 01:00"),
		wt.Refused(ballot.CodeUncorrected, wt.Says("2026-11-18 09:00", "roll-objections", procedure.Submit, chair)),
		wt.Says("2026-11-18 10:00", "roll-objections", consent.FreezeUncorrected, chair),
		wt.Passes("2026-11-19 01:00"),
		wt.Passes("2026-12-19 01:00"), // extended until 12-23
		wt.Passes("2026-12-24 01:00"),
		wt.Says("2026-12-24 09:00", "count", procedure.Submit, chair),
		wt.Says("2026-12-24 10:00", "witness", procedure.Agree, watcher), // 异议期 until 12-31
		wt.Passes("2027-01-01 01:00"),
		wt.Refused(ballot.CodeObjection, wt.Says("2027-01-04 09:00", "settle", procedure.Submit, chair)),
		wt.Says("2027-01-04 10:00", "settle", procedure.Submit, chair),
	)

	s.State = procedure.Rejected
	s.Fake = &fakePoll{
		few:     1,
		tallies: []ballot.Tally{failed},
		missing: map[procedure.Precondition][]string{
			voting.OnShownRoll:  {ballot.CodeUncorrected},
			voting.OnObjections: {ballot.CodeObjection},
		},
	}
	return s
}

// correctedRollScript has a roll that is corrected during its display, and again after it.
func correctedRollScript() wt.Script {
	s := announcedScript("").Branch("consent-corrected", "2026-11-02 11:00", procedure.Terminated,
		// Nothing has been imported.
		wt.Refused(ballot.CodeRoll, wt.Says("2026-11-02 11:00", "roll", procedure.Publish, chair)),
		wt.Says("2026-11-03 11:00", "roll", procedure.Publish, chair), // on display until 11-18
		imports("2026-11-09 10:00"), // shown anew until 11-24
		wt.Passes("2026-11-25 01:00"),
		imports("2026-11-25 09:00"),
		wt.Refused(ballot.CodeShown, wt.Says("2026-11-25 10:00", "roll-objections", procedure.Submit, chair)),
		wt.Says("2026-11-25 11:00", "roll-objections", consent.Renew, chair), // until 12-10
		wt.Passes("2026-12-11 01:00"),
		wt.Says("2026-12-11 09:00", "roll-objections", procedure.Submit, chair),
		wt.Terminates("2026-12-11 10:00"),
	)

	s.Fake = &fakePoll{
		tallies: []ballot.Tally{passed},
		missing: map[procedure.Precondition][]string{
			voting.OnRoll:      {ballot.CodeRoll},
			voting.OnShownRoll: {ballot.CodeShown},
		},
	}
	return s
}

// liftScript is a vote on an official platform, whose roll is frozen late and whose rule has further conditions.
func liftScript() wt.Script {
	elsewhere := func(f *consent.Form) {
		f.LegalKind = consent.UnitLift
		f.Rule = "lift.jinan2019"
		f.Platform = "省级业主电子表决系统"
	}
	s := ownersScript("consent-lift", wt.Date("2026-11-02"), elsewhere,
		wt.Says("2026-11-02 12:00", "scheme", procedure.Submit, chair),
		wt.Passes("2026-11-18 01:00"),
		wt.Says("2026-11-23 09:00", "roll-objections", procedure.Submit, chair),
		// One person alone has entered the result.
		wt.Refused(ballot.CodeResult, wt.Says("2026-11-24 09:00", "certify", procedure.Submit, chair)),
		wt.Says("2026-11-24 10:00", "certify", procedure.Submit, chair),
		wt.Says("2026-11-24 11:00", "count", procedure.Submit, chair),
		wt.Says("2026-11-24 12:00", "witness", procedure.Agree, watcher), // 异议期 until 12-01
		wt.Passes("2026-12-02 01:00"),
		wt.Says("2026-12-02 09:00", "settle", procedure.Submit, chair),
		wt.Says("2026-12-03 09:00", "conditions", procedure.Agree, wt.Actors(wt.Street, wt.Streets...)...),
		wt.Says("2026-12-04 09:00", "permit", procedure.Abandon, chair),
	)

	s.State = procedure.Withdrawn
	s.Fake = &fakePoll{
		tallies: []ballot.Tally{passed},
		missing: map[procedure.Precondition][]string{voting.OnResult: {ballot.CodeResult}},
	}
	return s
}

// The platform's result is entered anew at the moment of the answer, so the count finds it unconfirmed.
func TestConsent_AnIncompleteResultOfAPlatformIsAskedForAgain(t *testing.T) {
	t.Parallel()
	const why = "认证结果须由第二人核对"
	s := wt.WithScenes(liftScript(), wt.Says("2026-11-24 10:30", "certify", procedure.Submit, chair))
	s.Fake.(*fakePoll).tallies = []ballot.Tally{{Why: why}, passed}

	tasks := family.Perform(t, s).OpenedAt("certify", "0103")

	require.Len(t, tasks, 2)
	require.Equal(t, why, tasks[1].Subject)
}

// host is the residents' committee, which organises the votes of residents.
var host = wt.Director("0103")

// ofResidents makes a poll of households of the form, of a matter that concerns all residents.
func ofResidents(f *consent.Form) {
	f.LegalKind = consent.Resident
	f.Rule = "seed75.of_all"
	f.Counting = rules.ByHousehold
	f.Proposer = consent.ByResidents
	f.Proxy = false
	f.AffectsAll = true
	f.Estate = "听雨社区"
	f.Title = "楼道照明更新"
	f.Question = "是否同意更新楼道照明？"
}

// residentsScript is a vote of residents that their meeting confirms, and whose project they find wanting.
func residentsScript() wt.Script {
	return wt.Script{
		Name:   "consent-residents",
		Start:  "2026-11-02 09:00",
		Filing: consentFiling(ofResidents),
		State:  procedure.Completed,
		Fake:   &fakePoll{tallies: []ballot.Tally{passed}},
		Scenes: []wt.Scene{
			wt.Says("2026-11-02 10:00", "advice", procedure.Agree, secretary),
			wt.Says("2026-11-02 11:00", "deliberation", procedure.Submit, host),
			wt.Says("2026-11-02 12:00", "roll", procedure.Publish, host),  // on display until 11-09
			wt.Says("2026-11-02 13:00", "scheme", procedure.Submit, host), // vote from 11-11 until 12-10
			wt.Passes("2026-11-10 01:00"),
			wt.Says("2026-11-10 09:00", "roll-objections", procedure.Submit, host),
			wt.Passes("2026-11-11 01:00"),
			wt.Passes("2026-12-11 01:00"),
			wt.Says("2026-12-11 09:00", "count", procedure.Submit, host),
			wt.Says("2026-12-11 10:00", "witness", procedure.Agree, watcher), // 异议期 until 12-18
			wt.Passes("2026-12-19 01:00"),
			wt.Says("2026-12-21 09:00", "settle", procedure.Submit, host),
			wt.Says("2026-12-22 10:00", "meeting", procedure.Agree, host),
			wt.Says("2026-12-23 09:00", "permit", procedure.Submit, host),
			wt.Says("2026-12-24 09:00", "works", procedure.Submit, host),
			wt.Says("2026-12-28 09:00", "accounts", procedure.Submit, host),
			wt.Says("2026-12-29 09:00", "appraisal", procedure.Dissatisfied, watcher),
			wt.Says("2026-12-30 09:00", "rectify", procedure.Submit, host),
		},
	}
}

// The gate: the project is open exactly when the vote has passed and is final.
func TestConsent_TheGateOpensOnlyAfterAFinalPass(t *testing.T) {
	t.Parallel()
	for name, phased := range map[string]int{
		"consent":           1,
		"consent-lift":      1,
		"consent-failed":    0,
		"consent-unfit":     0,
		"consent-residents": 1,
		"consent-meeting":   0,
		"consent-undecided": 0,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := family.Perform(t, family.Script(name))
			var gates int
			finished := false
			for _, e := range c.Events {
				finished = finished || (e.Type == procedure.NoticePosted && containsText(e, "表决结果公告"))
				if e.Type == procedure.CasePhased {
					gates++
					require.True(t, finished, "the gate opened before the result was final")
				}
			}
			require.Equal(t, phased, gates)
		})
	}
}

func containsText(e procedure.Event, text string) bool {
	var p procedure.Posted
	return json.Unmarshal(e.Data, &p) == nil && len(p.Title) >= len(text) && p.Title[len(p.Title)-len(text):] == text
}

// The window opens a working day after the displays have ended, and lasts thirty days.
func TestConsent_TheWindowIsReckonedFromTheNotice(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, family.Script("consent"))

	requireWindow(t, c, "2026-11-19", "2026-12-18")
	require.Equal(t, []string{"prepare", "announce", "freeze", "open", "close", "count", "count", "finish", "count"},
		pollOf(c).told, "each notice of the result reads the count again")
}

// What an answer stands on is asked for before it is taken: a refusal leaves the task as it is, and what was refused
// has not happened.
func TestConsent_WhatIsMissingRefusesTheAnswer(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, family.Script("consent-corrected"))
	require.Len(t, c.OpenedAt("roll", "0103"), 1)
	require.Len(t, c.OpenedAt("roll-objections", "0103"), 2, "one for each display that came to its end")
	require.Equal(t, 1, times(pollOf(c).told, "freeze"))

	c = family.Perform(t, family.Script("consent-failed"))
	require.Len(t, c.OpenedAt("settle", "0103"), 1)
	require.Equal(t, 1, times(pollOf(c).told, "finish"))
}

func times(told []string, what string) (n int) {
	for _, t := range told {
		if t == what {
			n++
		}
	}
	return n
}

// Every version of the roll is on display for 15 days of its own.
func TestConsent_EveryCorrectionIsShownAsLongAsTheFirstRoll(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, family.Script("consent-corrected"))
	var until []string
	for _, e := range c.Events {
		if e.Type == procedure.NoticePosted && containsText(e, "：清册公示") {
			until = append(until, wt.Payload[procedure.Posted](e).Until)
		}
	}
	require.Equal(t, []string{"2026-11-18", "2026-11-24", "2026-12-10"}, until)
}

// An extension of n days ends after n days, on the clock that everybody looks at, with its reason (domain: the
// notice names the days).
func TestConsent_AnExtensionLastsAsLongAsItsNoticeSays(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, family.Script("consent-failed"))
	requireWindow(t, c, "2026-11-19", "2026-12-23")

	var redated []procedure.Clocked
	for _, e := range c.Events {
		if e.Type == procedure.ClockRedated {
			redated = append(redated, wt.Payload[procedure.Clocked](e))
		}
	}

	require.Len(t, redated, 1)
	require.Equal(t, "2026-12-18", redated[0].Was)
	require.Equal(t, "2026-12-23", redated[0].Deadline.Day.String())
	require.Contains(t, redated[0].Basis.Text, "延长一次 5 日")
}

// The notice says what is done, what it costs and who pays, and when and how people vote, and is signed
// by the organiser.
func TestConsent_TheNoticeNamesItsDays(t *testing.T) {
	t.Parallel()
	s := family.Script("consent")
	s.Filing = consentFiling(func(f *consent.Form) { f.Effect = "更换外墙保温，预算 60 万元，从维修资金列支。" })
	for _, e := range family.Perform(t, s).Events {
		if e.Type != procedure.NoticePosted || !containsText(e, "：表决公告") {
			continue
		}
		p := wt.Payload[procedure.Posted](e)
		require.Equal(t, "听雨社区业主委员会", p.Signed)
		for _, says := range []string{
			"预算 60 万元，从维修资金列支",
			"2026年11月19日（周四） 00:00 至 2026年12月18日（周五） 24:00",
			"表决通知信",
			"3/4",
		} {
			require.Contains(t, p.Text, says)
		}
		return
	}

	t.Fatal("no notice")
}

// What residents have decided is on display for 15 days, the meeting's decision too, while the project begins.
// The display is that of the law even where a place shows what owners decide for a shorter time.
func TestConsent_WhatResidentsDecideIsDisclosedBesideTheProject(t *testing.T) {
	t.Parallel()
	s := family.Script("consent-residents")
	s.Filing.Figures[consent.ResultDisplay] = 1

	c := family.Perform(t, s)
	var began time.Time
	shown := map[string]procedure.Posted{}
	for _, e := range c.Events {
		switch e.Type {
		case procedure.CasePhased:
			began = e.At
		case procedure.NoticePosted:
			for _, title := range []string{"：表决公告", "：表决结果公告", "：居民会议决定公告", "：决算公告"} {
				if containsText(e, title) {
					shown[title] = wt.Payload[procedure.Posted](e)
				}
			}
		}
	}

	require.Len(t, shown, 4)
	require.Contains(t, shown["：表决公告"].Text, "提议人：居委会。")
	require.Contains(t, shown["：表决公告"].Text, "依据面积合计可能推算出各户的表决意见。")
	require.Contains(t, shown["：表决公告"].Text, "由居民会议或居民代表会议决定")
	require.NotContains(t, shown["：表决结果公告"].Text, "民法典", "that is the remedy of owners")
	require.Equal(t, "2027-01-05", shown["：表决结果公告"].Until, "15 days from 12-21")
	require.Equal(t, "2027-01-06", shown["：居民会议决定公告"].Until)
	require.Equal(t, "2027-01-12", shown["：决算公告"].Until)
	require.WithinDuration(t, wt.At("2026-12-22 10:00"), began, 0)
	require.Zero(t, c.Count(procedure.CaseCopied), "nobody is told twice what he does himself")
}

// The agenda of a meeting of owners is told to the residents' committee and the street (物业管理条例第十四条).
func TestConsent_TheAgendaIsToldToTheCommitteeAndTheStreet(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, family.Script("consent"))
	var told []string
	for _, e := range c.Events {
		if e.Type == procedure.CaseCopied {
			told = append(told, wt.Payload[procedure.Copied](e).To.Title())
			require.Equal(t, wt.At("2026-11-02 12:00"), e.At.In(wt.At(wt.Monday).Location()))
		}
	}
	require.Equal(t, []string{"听雨社区", "梧桐里街道", "望潮街道"}, told)
}

// The residents' committee can give its opinion until the vote closes, and nothing waits for it.
func TestConsent_TheCommitteesSilenceHoldsNothingUp(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, family.Script("consent").WithoutStages("committee-opinion"))

	task := c.OpenedAt("committee-opinion", "0103")[0].Task
	isClosed := func(d procedure.Dropped) bool { return d.Task == task && d.Cause == procedure.DropUnneeded }
	require.True(t, slices.ContainsFunc(wt.All[procedure.Dropped](c, procedure.TaskClosed), isClosed))
	requireWindow(t, c, "2026-11-19", "2026-12-18")
}

// A vote that ends early leaves no poll open.
func TestConsent_AnEarlyEndVoidsThePoll(t *testing.T) {
	t.Parallel()
	s := family.Script("consent-unfit")
	require.Contains(t, pollOf(family.Perform(t, s)).told, "void")
	require.Contains(t, pollOf(family.Perform(t, family.Script("consent-undecided"))).told, "void")
	s.Scenes = []wt.Scene{wt.Does("2026-09-07 10:00", "", wt.Withdrawing(chair))}
	s.State = procedure.Withdrawn
	require.Contains(t, pollOf(family.Perform(t, s)).told, "void")
}

func TestConsent_WorksCanBeGivenUp(t *testing.T) {
	t.Parallel()
	s := family.Script("consent")
	s.Scenes = append(s.Scenes[:len(s.Scenes)-2], wt.Says("2027-01-04 09:00", "works", procedure.Abandon, chair))
	s.State = procedure.Withdrawn
	c := family.Perform(t, s)
	require.True(t, containsText(c.Events[len(c.Events)-2], "工程中止公告"))
}

// What was announced to the public is known by name: nothing moves it, and no preview may say that it would.
func TestAnnounced_NamesEveryDisplay(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"consent", "consent-residents", "consent-v2"} {
		c := family.PerformOnce(t, family.Script(name))
		seen := 0
		for _, e := range c.Of(procedure.ClockStarted) {
			p := wt.Payload[procedure.Clocked](e)
			shown := slices.Contains([]string{"居务公开", "清册公示", "表决公告", "表决期", "异议期"}, p.Title)
			require.Equal(t, shown, procedure.IsAnnouncedClock(p.Clock), "%s %s", p.Clock, p.Title)
			if shown {
				seen++
			}
		}
		require.GreaterOrEqual(t, seen, 4)
	}
}
