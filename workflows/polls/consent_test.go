package polls

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/features/polls/ballot"
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// 听雨花园: the owners' committee proposes.
var (
	chair     = wt.Person("万业", "0103", procedure.OwnersCommittee)
	secretary = wt.Person("傅书", "0103", procedure.PartySecretary)
	watcher   = wt.Person("梅监", "0103", procedure.Witness)
)

func consentForm() consent.Form {
	return consent.Form{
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

	facts, err := form.Facts(by, 3)
	if err != nil {
		panic(err)
	}
	facts.Host = "听雨社区业主委员会"
	raw, err := json.Marshal(facts)
	if err != nil {
		panic(err)
	}

	pack, err := rules.Load(consent.PackID)
	if err != nil {
		panic(err)
	}
	figures := map[string]int64{}
	for k, f := range pack.Figures {
		figures[k] = f.Value
	}

	return procedure.Filing{
		Case:      wt.SampleFiling().Case,
		Kind:      consent.Kind,
		Version:   1,
		District:  "XW",
		Initiator: by,
		Pack:      pack.ID,
		Figures:   figures,
		Facts:     raw,
		Command:   "start",
	}
}

var (
	passed = ballot.Tally{Passed: true, Text: "通过：同意的业主人数／参与表决的业主人数 75.00%（45/60）"}
	failed = ballot.Tally{
		Text:  "未通过：同意的业主人数／参与表决的业主人数 73.33%（44/60）",
		Short: "同意的业主人数／参与表决的业主人数 73.33%（44/60），不足规定的比例",
		At:    wt.At("2026-12-08 00:00"),
	}
)

// imports is a scene in which a new version of the roll is imported.
func imports(moment string) wt.Scene {
	s := wt.Passes(moment)
	s.Signal = procedure.RollSignal
	return s
}

// consentScripts are the ways of a vote. Days are those of domain part C: a display of 15 days from 2026-09-07
// ends with 2026-09-22.
func consentScripts() []wt.Script {
	const start = wt.Monday
	roll := []wt.Scene{
		wt.Says("2026-09-07 09:30", "committee-advice", procedure.Agree, wt.Director("0103")),
		wt.Says("2026-09-07 10:00", "advice", procedure.Agree, secretary),
		wt.Says("2026-09-07 11:00", "roll", procedure.Publish, chair), // on display until 09-22
	}
	return append(contestedVoteScripts(), []wt.Script{
		{
			Name:   "consent",
			Start:  start,
			Filing: consentFiling(func(*consent.Form) {}),
			State:  procedure.Completed,
			Fake: &fakePoll{
				missing: map[procedure.Precondition][]string{procedure.OnShownRoll: {ballot.CodeObjection}},
				tallies: []ballot.Tally{passed},
			},
			Scenes: append(roll,
				wt.Passes("2026-09-23 01:00"),
				wt.Refused(ballot.CodeObjection,
					wt.Says("2026-09-23 09:00", "roll-objections", procedure.Submit, chair)),
				wt.Says("2026-09-23 10:00", "roll-objections", procedure.Submit, chair),
				wt.Says("2026-09-23 11:00", "scheme", procedure.Submit, chair), // notice until 10-08, vote until 11-09
				wt.Refused("case.sealed", wt.Does("2026-09-23 12:00", "", wt.Withdrawing(chair))),
				wt.Passes("2026-10-09 01:00"),
				wt.Passes("2026-11-10 01:00"),
				wt.Says("2026-11-10 09:00", "count", procedure.Submit, chair),    //
				wt.Says("2026-11-10 10:00", "witness", procedure.Agree, watcher), // 异议期 until 11-17
				wt.Passes("2026-11-18 01:00"),
				wt.Says("2026-11-18 09:00", "settle", procedure.Submit, chair),
				wt.Says("2026-11-19 09:00", "permit", procedure.Submit, chair),
				wt.Says("2026-11-20 09:00", "works", consent.Disclose, chair),
				wt.Says("2026-11-23 09:00", "works", procedure.Submit, chair),
				wt.Says("2026-11-24 09:00", "accounts", procedure.Submit, chair),
			),
		},
		{
			Name:   "consent-failed",
			Start:  start,
			Filing: consentFiling(func(f *consent.Form) { f.Extension = 10 }),
			State:  procedure.Rejected,
			Fake:   &fakePoll{few: 1, tallies: []ballot.Tally{failed}},
			Scenes: append(roll,
				wt.Passes("2026-09-23 01:00"),
				wt.Says("2026-09-23 09:00", "roll-objections", consent.Renew, chair), // shown again until 10-08
				wt.Passes("2026-10-09 01:00"),
				wt.Says("2026-10-09 09:00", "roll-objections", procedure.Submit, chair),
				// notice until 10-26, vote until 11-26, extended until 12-07: 12-06 is a Sunday
				wt.Says("2026-10-09 10:00", "scheme", procedure.Submit, chair),
				wt.Passes("2026-10-27 01:00"),
				wt.Passes("2026-11-27 01:00"),
				wt.Passes("2026-12-08 01:00"),
				wt.Says("2026-12-08 09:00", "count", procedure.Submit, chair),
				wt.Says("2026-12-08 10:00", "witness", consent.Recount, watcher),
				wt.Says("2026-12-08 11:00", "count", procedure.Submit, chair),
				wt.Says("2026-12-08 12:00", "witness", procedure.Agree, watcher), // 异议期 until 12-15
				wt.Passes("2026-12-16 01:00"),
				wt.Says("2026-12-16 09:00", "settle", consent.Recount, chair),
				wt.Says("2026-12-16 10:00", "count", procedure.Submit, chair),
				wt.Says("2026-12-16 11:00", "witness", procedure.Agree, watcher), // 异议期 until 12-23
				wt.Passes("2026-12-24 01:00"),
				wt.Says("2026-12-24 09:00", "settle", procedure.Submit, chair),
			),
		},
		{
			Name:   "consent-corrected",
			Start:  start,
			Filing: consentFiling(func(f *consent.Form) { f.Extension = 5 }),
			State:  procedure.Rejected,
			Fake: &fakePoll{
				few:     1,
				tallies: []ballot.Tally{failed},
				missing: map[procedure.Precondition][]string{
					procedure.OnRoll:       {ballot.CodeRoll},
					procedure.OnShownRoll:  {ballot.CodeShown},
					procedure.OnObjections: {ballot.CodeObjection},
				},
			},
			Scenes: []wt.Scene{
				wt.Says("2026-09-07 09:30", "committee-advice", procedure.Agree, wt.Director("0103")),
				wt.Says("2026-09-07 10:00", "advice", procedure.Agree, secretary),
				// nothing has been imported
				wt.Refused(ballot.CodeRoll, wt.Says("2026-09-07 11:00", "roll", procedure.Publish, chair)),
				// on display until 09-23
				wt.Says("2026-09-08 11:00", "roll", procedure.Publish, chair),
				imports("2026-09-14 10:00"), // shown anew until 09-29
				wt.Passes("2026-09-30 01:00"),
				imports("2026-09-30 09:00"),
				wt.Refused(ballot.CodeShown, wt.Says("2026-09-30 10:00", "roll-objections", procedure.Submit, chair)),
				wt.Says("2026-09-30 11:00", "roll-objections", consent.Renew, chair), // until 10-15
				wt.Passes("2026-10-16 01:00"),
				wt.Says("2026-10-16 09:00", "roll-objections", procedure.Submit, chair),
				// notice until 11-02, vote until 12-03, extended until 12-08
				wt.Says("2026-10-16 10:00", "scheme", procedure.Submit, chair),
				wt.Passes("2026-11-03 01:00"),
				wt.Passes("2026-12-04 01:00"),
				wt.Passes("2026-12-09 01:00"),
				wt.Says("2026-12-09 09:00", "count", procedure.Submit, chair),
				wt.Says("2026-12-09 10:00", "witness", procedure.Agree, watcher), // 异议期 until 12-16
				wt.Passes("2026-12-17 01:00"),
				wt.Refused(ballot.CodeObjection, wt.Says("2026-12-17 09:00", "settle", procedure.Submit, chair)),
				wt.Says("2026-12-17 10:00", "settle", procedure.Submit, chair),
			},
		},
		{
			Name:  "consent-lift",
			Start: start,
			State: procedure.Withdrawn,
			Filing: consentFiling(func(f *consent.Form) {
				f.LegalKind = consent.UnitLift
				f.Rule = "lift.jinan2019"
				f.Platform = "省级业主电子表决系统"
			}),
			Fake: &fakePoll{
				tallies: []ballot.Tally{passed},
				missing: map[procedure.Precondition][]string{procedure.OnResult: {ballot.CodeResult}},
			},
			Scenes: append(roll,
				wt.Passes("2026-09-23 01:00"),
				wt.Says("2026-09-23 10:00", "roll-objections", procedure.Submit, chair),
				wt.Says("2026-09-23 11:00", "scheme", procedure.Submit, chair), // notice until 10-08
				wt.Passes("2026-10-09 01:00"),
				// one person alone has entered it
				wt.Refused(ballot.CodeResult, wt.Says("2026-10-09 09:00", "certify", procedure.Submit, chair)),
				wt.Says("2026-10-09 10:00", "certify", procedure.Submit, chair),
				wt.Says("2026-10-09 11:00", "count", procedure.Submit, chair),
				wt.Says("2026-10-09 12:00", "witness", procedure.Agree, watcher),
				wt.Passes("2026-10-17 01:00"),
				wt.Says("2026-10-17 09:00", "settle", procedure.Submit, chair),
				wt.Says("2026-10-18 09:00", "conditions", procedure.Agree, wt.Actors(wt.Street, wt.Streets...)...),
				wt.Says("2026-10-19 09:00", "permit", procedure.Abandon, chair),
			),
		},
		lateEntryScript(),
		{
			Name:   "consent-unfit",
			Start:  start,
			Filing: consentFiling(func(*consent.Form) {}),
			State:  procedure.Rejected,
			Scenes: []wt.Scene{wt.Says("2026-09-07 10:00", "advice", procedure.Object, secretary)},
		},
		{
			Name:   "consent-residents",
			Start:  start,
			Filing: consentFiling(ofResidents),
			State:  procedure.Completed,
			Fake:   &fakePoll{tallies: []ballot.Tally{passed}},
			Scenes: append(residentsVote(),
				wt.Says("2026-11-19 10:00", "meeting", procedure.Agree, host), // 居务公开 until 12-04
				wt.Passes("2026-12-05 01:00"),
				wt.Says("2026-12-07 09:00", "permit", procedure.Submit, host),
				wt.Says("2026-12-08 09:00", "works", procedure.Submit, host),
				wt.Says("2026-12-09 09:00", "accounts", procedure.Submit, host), // appraisal until 2027-01-08
				wt.Says("2026-12-10 09:00", "appraisal", procedure.Dissatisfied, watcher),
				wt.Says("2026-12-11 09:00", "rectify", procedure.Submit, host),
			),
		},
		{
			Name:   "consent-meeting",
			Start:  start,
			Filing: consentFiling(ofResidents),
			State:  procedure.Rejected,
			Fake:   &fakePoll{tallies: []ballot.Tally{passed}},
			Scenes: append(residentsVote(), wt.Says("2026-11-19 10:00", "meeting", procedure.Object, host)),
		},
		{
			Name:   "consent-undecided",
			Start:  start,
			Filing: consentFiling(ofResidents),
			State:  procedure.Rejected,
			Scenes: []wt.Scene{
				wt.Says("2026-09-07 10:00", "advice", procedure.Agree, secretary),
				wt.Says("2026-09-08 10:00", "deliberation", procedure.Object, host),
			},
		},
	}...)
}

// host is the residents' committee, which organises the votes of residents.
var host = wt.Director("0103")

// ofResidents makes a poll of households of the form, of a matter that concerns all residents.
func ofResidents(f *consent.Form) {
	f.LegalKind = consent.Resident
	f.Rule = "seed75.of_all"
	f.Counting = rules.ByHousehold
	f.Proposer = consent.ByResidents
	f.AffectsAll = true
	f.Estate = "听雨社区"
	f.Title = "楼道照明更新"
	f.Question = "是否同意更新楼道照明？"
}

// residentsVote are the scenes of a vote of residents up to its final result.
func residentsVote() []wt.Scene {
	return []wt.Scene{
		wt.Says("2026-09-07 10:00", "advice", procedure.Agree, secretary),
		wt.Says("2026-09-08 10:00", "deliberation", procedure.Submit, host),
		wt.Says("2026-09-08 11:00", "roll", procedure.Publish, host), // on display until 09-23
		wt.Passes("2026-09-24 01:00"),
		wt.Says("2026-09-24 09:00", "roll-objections", procedure.Submit, host),
		// 7 days end with 10-01, a day off: notice until 10-08, vote until 11-09
		wt.Says("2026-09-24 10:00", "scheme", procedure.Submit, host),
		wt.Passes("2026-10-09 01:00"),
		wt.Passes("2026-11-10 01:00"),
		wt.Says("2026-11-10 09:00", "count", procedure.Submit, host),
		wt.Says("2026-11-10 10:00", "witness", procedure.Agree, watcher), // 异议期 until 11-17
		wt.Passes("2026-11-18 01:00"),
		wt.Says("2026-11-18 09:00", "settle", procedure.Submit, host),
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

// The window opens when the notice has stood for its days, and closes with the thirtieth day after the one on which it
// opened (民法典第二百零一条: the first day is not counted).
func TestConsent_TheWindowIsReckonedFromTheNotice(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, family.Script("consent"))
	require.Equal(t, wt.At("2026-10-09 00:00"), pollOf(c).window[0].In(wt.At(wt.Monday).Location()))
	require.Equal(t, wt.At("2026-11-10 00:00"), pollOf(c).window[1].In(wt.At(wt.Monday).Location()))
	require.Equal(t, []string{"prepare", "freeze", "announce", "open", "close", "count", "finish"}, pollOf(c).told)

	late := family.Perform(t, family.Script("consent-failed"))
	require.Contains(t, pollOf(late).told, "extend")
	require.Equal(t, wt.At("2026-12-08 00:00"), pollOf(late).window[1].In(wt.At(wt.Monday).Location()))
}

// What an answer stands on is asked for before it is taken: a refusal leaves the task as it is, and what was refused
// has not happened.
func TestConsent_WhatIsMissingRefusesTheAnswer(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, family.Script("consent-corrected"))
	for _, stage := range []string{"roll", "settle"} {
		require.Len(t, c.OpenedAt(stage, "0103"), 1, stage)
	}
	require.Len(t, c.OpenedAt("roll-objections", "0103"), 2, "one for each display that came to its end")
	require.Equal(t, 1, times(pollOf(c).told, "freeze"))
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
	require.Equal(t, []string{"2026-09-23", "2026-09-29", "2026-10-15"}, until)
}

// An extension of n days ends after n days, on the clock that everybody looks at, with its reason (domain: the
// notice names the days).
func TestConsent_AnExtensionLastsAsLongAsItsNoticeSays(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, family.Script("consent-corrected"))
	zone := wt.At(wt.Monday).Location()
	require.Equal(t, wt.At("2026-11-03 00:00"), pollOf(c).window[0].In(zone))
	require.Equal(t, wt.At("2026-12-09 00:00"), pollOf(c).window[1].In(zone), "5 days after 12-03")

	var redated []procedure.Clocked
	for _, e := range c.Events {
		if e.Type == procedure.ClockRedated {
			redated = append(redated, wt.Payload[procedure.Clocked](e))
		}
	}

	require.Len(t, redated, 1)
	require.Equal(t, "2026-12-03", redated[0].Was)
	require.Equal(t, "2026-12-08", redated[0].Deadline.Day.String())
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
			"2026年10月9日（周五） 00:00 至 2026年11月9日（周一） 24:00",
			"表决通知信",
			"3/4",
		} {
			require.Contains(t, p.Text, says)
		}
		return
	}

	t.Fatal("no notice")
}

// What residents have decided is on display for 15 days before anything of it begins, the meeting's decision too, and
// the display is that of the law even where a place shows what owners decide for a shorter time.
func TestConsent_WhatResidentsDecideIsDisclosedBeforeItBegins(t *testing.T) {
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
	require.Equal(t, "2026-12-03", shown["：表决结果公告"].Until, "15 days from 11-18")
	require.Equal(t, "2026-12-04", shown["：居民会议决定公告"].Until)
	require.Equal(t, "2026-12-24", shown["：决算公告"].Until)
	require.Equal(t, wt.At("2026-12-05 00:00"), began.In(wt.At(wt.Monday).Location()),
		"the project began before 居务公开 was over")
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
			require.Equal(t, wt.At("2026-09-23 11:00"), e.At.In(wt.At(wt.Monday).Location()))
		}
	}
	require.Equal(t, []string{"听雨社区", "梧桐里街道", "望潮街道"}, told)
}

// The residents' committee is heard for five days. Its silence is noted, and holds nothing up.
func TestConsent_TheCommitteesSilenceHoldsNothingUp(t *testing.T) {
	t.Parallel()
	s := family.Script("consent-unfit")
	s.State = procedure.Withdrawn

	s.Scenes = []wt.Scene{
		wt.Says("2026-09-07 10:00", "advice", procedure.Agree, secretary),
		wt.Passes("2026-09-15 01:00"),
		wt.Says("2026-09-15 10:00", "roll", procedure.Publish, chair),
		wt.Does("2026-09-15 11:00", "", wt.Withdrawing(chair)),
	}

	c := family.Perform(t, s)
	silent := false
	for _, e := range c.Events {
		if e.Type == procedure.StageLeft && wt.Payload[procedure.Left](e).Stage == "committee-advice" {
			silent = wt.Payload[procedure.Left](e).Answer == procedure.Silent
			require.Equal(t, wt.At("2026-09-15 00:00"), e.At.In(wt.At(wt.Monday).Location()))
		}
	}

	require.True(t, silent)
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
	s.Scenes = append(s.Scenes[:len(s.Scenes)-2], wt.Says("2026-11-23 09:00", "works", procedure.Abandon, chair))
	s.State = procedure.Withdrawn
	c := family.Perform(t, s)
	require.True(t, containsText(c.Events[len(c.Events)-2], "工程中止公告"))
}

// What was announced to the public is known by name: nothing moves it, and no preview may say that it would.
func TestAnnounced_NamesEveryDisplay(t *testing.T) {
	t.Parallel()
	for _, s := range family.Scripts() {
		if s.Name != "consent" && s.Name != "consent-residents" {
			continue
		}
		c := family.Perform(t, s)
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
