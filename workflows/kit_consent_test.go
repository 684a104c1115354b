package workflows

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/features/polls/ballot"
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
	"gongzhi/rules"
)

// fakePoll stands for the ballots, which the workflow never sees: it says what it is asked for, and notes what it was told.
type fakePoll struct {
	missing map[procedure.Precondition][]string // codes of what an answer is refused for, one try after the other
	few     int                                 // how often too few take part when the window ends
	tallies []ballot.Tally                      // one count after the other; the last one stays
	told    []string
	window  [2]time.Time
}

func (p *fakePoll) tell(what string) error {
	p.told = append(p.told, what)
	return nil
}

func (p *fakePoll) PreparePoll(_ context.Context, t ballot.Terms) error {
	if t.Rule.ID == "" || t.Unit == "" {
		return errors.New("terms are not complete")
	}
	return p.tell("prepare")
}

func (p *fakePoll) ReadyPoll(_ context.Context, r ballot.Answering) (procedure.BlockReason, error) {
	if r.Stands == procedure.OnShownRoll && r.Shown.IsZero() {
		return procedure.BlockReason{}, errors.New("nobody says since when the roll is on display")
	}
	codes := p.missing[r.Stands]
	if len(codes) == 0 {
		return procedure.BlockReason{}, nil
	}
	p.missing[r.Stands] = codes[1:]
	return procedure.BlockReason{Code: codes[0], Why: "还缺：" + codes[0]}, nil
}

func (p *fakePoll) RollHead(context.Context, string) (procedure.RollHead, error) {
	return procedure.RollHead{Version: 1, Fingerprint: "5f1e", Voters: 87, Total: rules.Weight{Heads: 87, Area: 800000}}, nil
}

func (p *fakePoll) DatePoll(_ context.Context, r ballot.Dating) (ballot.Dated, error) {
	d, err := r.Schedule.From(calendar.Official(), r.Published)
	if err != nil || d.Voting == nil {
		return ballot.Dated{Dates: d}, err
	}
	p.window = [2]time.Time{d.Notice.Due, d.Voting.Due}
	return ballot.Dated{Dates: d, Disclosure: "从面积合计可能算出谁选了什么。"}, p.tell("announce")
}

func (p *fakePoll) FreezeRoll(context.Context, string) (ballot.Frozen, error) {
	return ballot.Frozen{Version: 1, Fingerprint: "5f1e", Voters: 87, Total: rules.Weight{Heads: 87, Area: 800000}}, p.tell("freeze")
}

func (p *fakePoll) OpenPoll(_ context.Context, w ballot.Window) error {
	p.window = [2]time.Time{w.Opens, w.Closes}
	return p.tell("open")
}

func (p *fakePoll) QuoratePoll(context.Context, string) (bool, error) {
	p.few--
	return p.few < 0, nil
}

func (p *fakePoll) ExtendPoll(_ context.Context, w ballot.Window) error {
	p.window[1] = w.Closes
	return p.tell("extend")
}

func (p *fakePoll) ClosePoll(context.Context, string) error { return p.tell("close") }

func (p *fakePoll) EndVoting(_ context.Context, e ballot.Ending) (bool, error) {
	return e.LateEntry, p.tell("close")
}

func (p *fakePoll) CountPoll(context.Context, string) (ballot.Tally, error) {
	t := p.tallies[0]
	if len(p.tallies) > 1 {
		p.tallies = p.tallies[1:]
	}
	if t.Why != "" {
		return ballot.Tally{Why: t.Why}, nil
	}
	return t, p.tell("count")
}

func (p *fakePoll) FinishPoll(context.Context, string) (ballot.Finished, error) {
	return ballot.Finished{}, p.tell("finish")
}

func (p *fakePoll) VoidPoll(context.Context, string) error { return p.tell("void") }

// 听雨花园: the owners' committee proposes.
var (
	chair     = person("万业", "0103", procedure.OwnersCommittee)
	secretary = person("傅书", "0103", procedure.PartySecretary)
	watcher   = person("梅监", "0103", procedure.Witness)
)

func consentForm() consent.Form {
	return consent.Form{LegalKind: consent.Owners278, Estate: "听雨花园", Title: "外墙与屋面改造", Question: "是否同意《听雨花园外墙与屋面改造方案》？",
		Rule: "cc278.special", Counting: rules.ByOwner, BuyerKey: rules.ExactSet, ExcludeParking: true, Silent: rules.SilentAbsent, Revisable: true,
		Proposer: consent.ByCommittee}
}

func consentFiling(change func(*consent.Form)) procedure.Filing {
	form := consentForm()
	change(&form)
	by := chair
	if form.LegalKind == consent.Resident {
		by = director("0103")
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
	return procedure.Filing{Case: e6().Case, Kind: consent.Kind, Version: 1, District: "XW",
		Initiator: by, Pack: pack.ID, Figures: figures, Facts: raw, Command: "start"}
}

var (
	passed = ballot.Tally{Passed: true, Text: "通过：同意的业主人数／参与表决的业主人数 75.00%（45/60）"}
	failed = ballot.Tally{Text: "未通过：同意的业主人数／参与表决的业主人数 73.33%（44/60）", Short: "同意的业主人数／参与表决的业主人数 73.33%（44/60），不足规定的比例", At: at("2026-12-08 00:00")}
)

// passes is a scene in which only the time goes on. On a real engine the clock of a test jumps, and a period begins when the case
// is there.
func passes(moment string) scene {
	return scene{at: moment, acts: func(*harness) []procedure.Command { return nil }}
}

// imports is a scene in which a new version of the roll is imported.
func imports(moment string) scene {
	s := passes(moment)
	s.signal = procedure.RollSignal
	return s
}

// refused is a scene whose commands are refused with a code.
func refused(code string, s scene) scene {
	s.refused = code
	return s
}

// consentScripts are the ways of a vote. Days are those of domain part C: a display of 15 days from 2026-09-07 ends with 2026-09-22.
func consentScripts() []script {
	const start = monday
	roll := []scene{
		says("2026-09-07 09:30", "committee-advice", procedure.Agree, director("0103")),
		says("2026-09-07 10:00", "advice", procedure.Agree, secretary),
		says("2026-09-07 11:00", "roll", procedure.Publish, chair), // on display until 09-22
	}
	return append(contestedVoteScripts(), []script{
		{name: "consent", start: start, filing: consentFiling(func(*consent.Form) {}), state: procedure.Completed,
			fake: &fakePoll{missing: map[procedure.Precondition][]string{procedure.OnShownRoll: {ballot.CodeObjection}}, tallies: []ballot.Tally{passed}},
			scenes: append(roll,
				passes("2026-09-23 01:00"),
				refused(ballot.CodeObjection, says("2026-09-23 09:00", "roll-objections", procedure.Submit, chair)),
				says("2026-09-23 10:00", "roll-objections", procedure.Submit, chair),
				says("2026-09-23 11:00", "scheme", procedure.Submit, chair), // notice until 10-08, vote until 11-09
				refused("case.sealed", does("2026-09-23 12:00", "", withdrawing(chair))),
				passes("2026-10-09 01:00"),
				passes("2026-11-10 01:00"),
				says("2026-11-10 09:00", "count", procedure.Submit, chair),    //
				says("2026-11-10 10:00", "witness", procedure.Agree, watcher), // 询异 until 11-17
				passes("2026-11-18 01:00"),
				says("2026-11-18 09:00", "settle", procedure.Submit, chair),
				says("2026-11-19 09:00", "permit", procedure.Submit, chair),
				says("2026-11-20 09:00", "works", consent.Disclose, chair),
				says("2026-11-23 09:00", "works", procedure.Submit, chair),
				says("2026-11-24 09:00", "accounts", procedure.Submit, chair),
			)},
		{name: "consent-failed", start: start, filing: consentFiling(func(f *consent.Form) { f.Extension = 10 }), state: procedure.Rejected,
			fake: &fakePoll{few: 1, tallies: []ballot.Tally{failed}},
			scenes: append(roll,
				passes("2026-09-23 01:00"),
				says("2026-09-23 09:00", "roll-objections", consent.Renew, chair), // shown again until 10-08
				passes("2026-10-09 01:00"),
				says("2026-10-09 09:00", "roll-objections", procedure.Submit, chair),
				says("2026-10-09 10:00", "scheme", procedure.Submit, chair), // notice until 10-26, vote until 11-26, extended until 12-07: 12-06 is a Sunday
				passes("2026-10-27 01:00"),
				passes("2026-11-27 01:00"),
				passes("2026-12-08 01:00"),
				says("2026-12-08 09:00", "count", procedure.Submit, chair),
				says("2026-12-08 10:00", "witness", consent.Recount, watcher),
				says("2026-12-08 11:00", "count", procedure.Submit, chair),
				says("2026-12-08 12:00", "witness", procedure.Agree, watcher), // 询异 until 12-15
				passes("2026-12-16 01:00"),
				says("2026-12-16 09:00", "settle", consent.Recount, chair),
				says("2026-12-16 10:00", "count", procedure.Submit, chair),
				says("2026-12-16 11:00", "witness", procedure.Agree, watcher), // 询异 until 12-23
				passes("2026-12-24 01:00"),
				says("2026-12-24 09:00", "settle", procedure.Submit, chair),
			)},
		{name: "consent-corrected", start: start, filing: consentFiling(func(f *consent.Form) { f.Extension = 5 }), state: procedure.Rejected,
			fake: &fakePoll{few: 1, tallies: []ballot.Tally{failed}, missing: map[procedure.Precondition][]string{
				procedure.OnRoll: {ballot.CodeRoll}, procedure.OnShownRoll: {ballot.CodeShown}, procedure.OnObjections: {ballot.CodeObjection}}},
			scenes: []scene{
				says("2026-09-07 09:30", "committee-advice", procedure.Agree, director("0103")),
				says("2026-09-07 10:00", "advice", procedure.Agree, secretary),
				refused(ballot.CodeRoll, says("2026-09-07 11:00", "roll", procedure.Publish, chair)), // nothing has been imported
				says("2026-09-08 11:00", "roll", procedure.Publish, chair),                           // on display until 09-23
				imports("2026-09-14 10:00"), // shown anew until 09-29
				passes("2026-09-30 01:00"),
				imports("2026-09-30 09:00"),
				refused(ballot.CodeShown, says("2026-09-30 10:00", "roll-objections", procedure.Submit, chair)),
				says("2026-09-30 11:00", "roll-objections", consent.Renew, chair), // until 10-15
				passes("2026-10-16 01:00"),
				says("2026-10-16 09:00", "roll-objections", procedure.Submit, chair),
				says("2026-10-16 10:00", "scheme", procedure.Submit, chair), // notice until 11-02, vote until 12-03, extended until 12-08
				passes("2026-11-03 01:00"),
				passes("2026-12-04 01:00"),
				passes("2026-12-09 01:00"),
				says("2026-12-09 09:00", "count", procedure.Submit, chair),
				says("2026-12-09 10:00", "witness", procedure.Agree, watcher), // 询异 until 12-16
				passes("2026-12-17 01:00"),
				refused(ballot.CodeObjection, says("2026-12-17 09:00", "settle", procedure.Submit, chair)),
				says("2026-12-17 10:00", "settle", procedure.Submit, chair),
			}},
		{name: "consent-lift", start: start, state: procedure.Withdrawn,
			filing: consentFiling(func(f *consent.Form) {
				f.LegalKind, f.Rule, f.Platform = consent.UnitLift, "lift.jinan2019", "省级业主电子表决系统"
			}),
			fake: &fakePoll{tallies: []ballot.Tally{passed}, missing: map[procedure.Precondition][]string{procedure.OnResult: {ballot.CodeResult}}},
			scenes: append(roll,
				passes("2026-09-23 01:00"),
				says("2026-09-23 10:00", "roll-objections", procedure.Submit, chair),
				says("2026-09-23 11:00", "scheme", procedure.Submit, chair), // notice until 10-08
				passes("2026-10-09 01:00"),
				refused(ballot.CodeResult, says("2026-10-09 09:00", "certify", procedure.Submit, chair)), // one person alone has entered it
				says("2026-10-09 10:00", "certify", procedure.Submit, chair),
				says("2026-10-09 11:00", "count", procedure.Submit, chair),
				says("2026-10-09 12:00", "witness", procedure.Agree, watcher),
				passes("2026-10-17 01:00"),
				says("2026-10-17 09:00", "settle", procedure.Submit, chair),
				says("2026-10-18 09:00", "conditions", procedure.Agree, actors(street, streets...)...),
				says("2026-10-19 09:00", "permit", procedure.Abandon, chair),
			)},
		lateEntryScript(),
		{name: "consent-unfit", start: start, filing: consentFiling(func(*consent.Form) {}), state: procedure.Rejected,
			scenes: []scene{says("2026-09-07 10:00", "advice", procedure.Object, secretary)}},
		{name: "consent-residents", start: start, filing: consentFiling(ofResidents), state: procedure.Completed,
			fake: &fakePoll{tallies: []ballot.Tally{passed}},
			scenes: append(residentsVote(),
				says("2026-11-19 10:00", "meeting", procedure.Agree, host), // 居务公开 until 12-04
				passes("2026-12-05 01:00"),
				says("2026-12-07 09:00", "permit", procedure.Submit, host),
				says("2026-12-08 09:00", "works", procedure.Submit, host),
				says("2026-12-09 09:00", "accounts", procedure.Submit, host), // appraisal until 2027-01-08
				says("2026-12-10 09:00", "appraisal", procedure.Dissatisfied, watcher),
				says("2026-12-11 09:00", "rectify", procedure.Submit, host),
			)},
		{name: "consent-meeting", start: start, filing: consentFiling(ofResidents), state: procedure.Rejected,
			fake:   &fakePoll{tallies: []ballot.Tally{passed}},
			scenes: append(residentsVote(), says("2026-11-19 10:00", "meeting", procedure.Object, host))},
		{name: "consent-undecided", start: start, filing: consentFiling(ofResidents), state: procedure.Rejected,
			scenes: []scene{
				says("2026-09-07 10:00", "advice", procedure.Agree, secretary),
				says("2026-09-08 10:00", "deliberation", procedure.Object, host),
			}},
	}...)
}

// host is the residents' committee, which organises the votes of residents.
var host = director("0103")

// ofResidents makes a poll of households of the form, of a matter that concerns all residents.
func ofResidents(f *consent.Form) {
	f.LegalKind, f.Rule, f.Counting, f.Proposer, f.AffectsAll = consent.Resident, "seed75.of_all", rules.ByHousehold, consent.ByResidents, true
	f.Estate, f.Title, f.Question = "听雨社区", "楼道照明更新", "是否同意更新楼道照明？"
}

// residentsVote are the scenes of a vote of residents up to its final result.
func residentsVote() []scene {
	return []scene{
		says("2026-09-07 10:00", "advice", procedure.Agree, secretary),
		says("2026-09-08 10:00", "deliberation", procedure.Submit, host),
		says("2026-09-08 11:00", "roll", procedure.Publish, host), // on display until 09-23
		passes("2026-09-24 01:00"),
		says("2026-09-24 09:00", "roll-objections", procedure.Submit, host),
		says("2026-09-24 10:00", "scheme", procedure.Submit, host), // 7 days end with 10-01, a day off: notice until 10-08, vote until 11-09
		passes("2026-10-09 01:00"),
		passes("2026-11-10 01:00"),
		says("2026-11-10 09:00", "count", procedure.Submit, host),
		says("2026-11-10 10:00", "witness", procedure.Agree, watcher), // 询异 until 11-17
		passes("2026-11-18 01:00"),
		says("2026-11-18 09:00", "settle", procedure.Submit, host),
	}
}

// The gate: the project is open exactly when the vote has passed and is final.
func TestConsent_TheGateOpensOnlyAfterAFinalPass(t *testing.T) {
	t.Parallel()
	for name, phased := range map[string]int{"consent": 1, "consent-lift": 1, "consent-failed": 0, "consent-unfit": 0,
		"consent-residents": 1, "consent-meeting": 0, "consent-undecided": 0} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := pollFamily.perform(t, pollFamily.script(name))
			var gates int
			finished := false
			for _, e := range c.events {
				finished = finished || e.Type == procedure.NoticePosted && containsText(e, "表决结果公告")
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

// The window opens when the notice has stood for its days, and closes with the thirtieth day after the one on which it opened
// (民法典第二百零一条: the first day is not counted).
func TestConsent_TheWindowIsReckonedFromTheNotice(t *testing.T) {
	t.Parallel()
	c := pollFamily.perform(t, pollFamily.script("consent"))
	require.Equal(t, at("2026-10-09 00:00"), pollOf(c).window[0].In(at(monday).Location()))
	require.Equal(t, at("2026-11-10 00:00"), pollOf(c).window[1].In(at(monday).Location()))
	require.Equal(t, []string{"prepare", "freeze", "announce", "open", "close", "count", "finish"}, pollOf(c).told)

	late := pollFamily.perform(t, pollFamily.script("consent-failed"))
	require.Contains(t, pollOf(late).told, "extend")
	require.Equal(t, at("2026-12-08 00:00"), pollOf(late).window[1].In(at(monday).Location()))
}

// What an answer stands on is asked for before it is taken: a refusal leaves the task as it is, and what was refused has not happened.
func TestConsent_WhatIsMissingRefusesTheAnswer(t *testing.T) {
	t.Parallel()
	c := pollFamily.perform(t, pollFamily.script("consent-corrected"))
	for _, stage := range []string{"roll", "settle"} {
		require.Len(t, c.openedAt(stage, "0103"), 1, stage)
	}
	require.Len(t, c.openedAt("roll-objections", "0103"), 2, "one for each display that came to its end")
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
	c := pollFamily.perform(t, pollFamily.script("consent-corrected"))
	var until []string
	for _, e := range c.events {
		if e.Type == procedure.NoticePosted && containsText(e, "：清册公示") {
			until = append(until, payload[procedure.Posted](e).Until)
		}
	}
	require.Equal(t, []string{"2026-09-23", "2026-09-29", "2026-10-15"}, until)
}

// An extension of n days ends after n days, on the clock that everybody looks at, with its reason (domain: the notice names the days).
func TestConsent_AnExtensionLastsAsLongAsItsNoticeSays(t *testing.T) {
	t.Parallel()
	c := pollFamily.perform(t, pollFamily.script("consent-corrected"))
	zone := at(monday).Location()
	require.Equal(t, at("2026-11-03 00:00"), pollOf(c).window[0].In(zone))
	require.Equal(t, at("2026-12-09 00:00"), pollOf(c).window[1].In(zone), "5 days after 12-03")
	var redated []procedure.Clocked
	for _, e := range c.events {
		if e.Type == procedure.ClockRedated {
			redated = append(redated, payload[procedure.Clocked](e))
		}
	}
	require.Len(t, redated, 1)
	require.Equal(t, "2026-12-03", redated[0].Was)
	require.Equal(t, "2026-12-08", redated[0].Deadline.Day.String())
	require.Contains(t, redated[0].Basis.Text, "延长一次 5 日")
}

// The notice says what is done, what it costs and who pays, and when and how people vote, and is signed by the organiser.
func TestConsent_TheNoticeNamesItsDays(t *testing.T) {
	t.Parallel()
	s := pollFamily.script("consent")
	s.filing = consentFiling(func(f *consent.Form) { f.Effect = "更换外墙保温，预算 60 万元，从维修资金列支。" })
	for _, e := range pollFamily.perform(t, s).events {
		if e.Type != procedure.NoticePosted || !containsText(e, "：表决公告") {
			continue
		}
		p := payload[procedure.Posted](e)
		require.Equal(t, "听雨社区业主委员会", p.Signed)
		for _, says := range []string{"预算 60 万元，从维修资金列支", "2026年10月9日（周五） 00:00 至 2026年11月9日（周一） 24:00", "投票口令信", "3/4"} {
			require.Contains(t, p.Text, says)
		}
		return
	}
	t.Fatal("no notice")
}

// What residents have decided is on display for 15 days before anything of it begins, the meeting's decision too, and the display is
// that of the law even where a place shows what owners decide for a shorter time.
func TestConsent_WhatResidentsDecideIsDisclosedBeforeItBegins(t *testing.T) {
	t.Parallel()
	s := pollFamily.script("consent-residents")
	s.filing.Figures[consent.ResultDisplay] = 1
	c := pollFamily.perform(t, s)
	var began time.Time
	shown := map[string]procedure.Posted{}
	for _, e := range c.events {
		switch e.Type {
		case procedure.CasePhased:
			began = e.At
		case procedure.NoticePosted:
			for _, title := range []string{"：表决公告", "：表决结果公告", "：居民会议决定公告", "：决算公告"} {
				if containsText(e, title) {
					shown[title] = payload[procedure.Posted](e)
				}
			}
		}
	}
	require.Len(t, shown, 4)
	require.Contains(t, shown["：表决公告"].Text, "提议人：居委会。")
	require.Contains(t, shown["：表决公告"].Text, "从面积合计可能算出谁选了什么。")
	require.Contains(t, shown["：表决公告"].Text, "由居民会议或者居民代表会议决定")
	require.NotContains(t, shown["：表决结果公告"].Text, "民法典", "that is the remedy of owners")
	require.Equal(t, "2026-12-03", shown["：表决结果公告"].Until, "15 days from 11-18")
	require.Equal(t, "2026-12-04", shown["：居民会议决定公告"].Until)
	require.Equal(t, "2026-12-24", shown["：决算公告"].Until)
	require.Equal(t, at("2026-12-05 00:00"), began.In(at(monday).Location()), "the project began before 居务公开 was over")
	require.Zero(t, c.count(procedure.CaseCopied), "nobody is told twice what he does himself")
}

// The agenda of a meeting of owners is told to the residents' committee and the street (物业管理条例第十四条).
func TestConsent_TheAgendaIsToldToTheCommitteeAndTheStreet(t *testing.T) {
	t.Parallel()
	c := pollFamily.perform(t, pollFamily.script("consent"))
	var told []string
	for _, e := range c.events {
		if e.Type == procedure.CaseCopied {
			told = append(told, payload[procedure.Copied](e).To.Title())
			require.Equal(t, at("2026-09-23 11:00"), e.At.In(at(monday).Location()))
		}
	}
	require.Equal(t, []string{"听雨社区", "梧桐里街道", "望潮街道"}, told)
}

// The residents' committee is heard for five days. Its silence is noted, and holds nothing up.
func TestConsent_TheCommitteesSilenceHoldsNothingUp(t *testing.T) {
	t.Parallel()
	s := pollFamily.script("consent-unfit")
	s.state = procedure.Withdrawn
	s.scenes = []scene{
		says("2026-09-07 10:00", "advice", procedure.Agree, secretary),
		passes("2026-09-15 01:00"),
		says("2026-09-15 10:00", "roll", procedure.Publish, chair),
		does("2026-09-15 11:00", "", withdrawing(chair)),
	}
	c := pollFamily.perform(t, s)
	silent := false
	for _, e := range c.events {
		if e.Type == procedure.StageLeft && payload[procedure.Left](e).Stage == "committee-advice" {
			silent = payload[procedure.Left](e).Answer == procedure.Silent
			require.Equal(t, at("2026-09-15 00:00"), e.At.In(at(monday).Location()))
		}
	}
	require.True(t, silent)
}

// A vote that ends early leaves no poll open.
func TestConsent_AnEarlyEndVoidsThePoll(t *testing.T) {
	t.Parallel()
	s := pollFamily.script("consent-unfit")
	require.Contains(t, pollOf(pollFamily.perform(t, s)).told, "void")
	require.Contains(t, pollOf(pollFamily.perform(t, pollFamily.script("consent-undecided"))).told, "void")
	s.scenes = []scene{does("2026-09-07 10:00", "", withdrawing(chair))}
	s.state = procedure.Withdrawn
	require.Contains(t, pollOf(pollFamily.perform(t, s)).told, "void")
}

func TestConsent_WorksCanBeGivenUp(t *testing.T) {
	t.Parallel()
	s := pollFamily.script("consent")
	s.scenes = append(s.scenes[:len(s.scenes)-2], says("2026-11-23 09:00", "works", procedure.Abandon, chair))
	s.state = procedure.Withdrawn
	c := pollFamily.perform(t, s)
	require.True(t, containsText(c.events[len(c.events)-2], "工程中止公告"))
}

// Clone returns a copy for one play, which uses up its answers.
func (p *fakePoll) Clone() fake {
	clone := *p
	clone.missing = maps.Clone(p.missing)
	return &clone
}

// pollOf returns the poll of a case that has been played.
func pollOf(c *harness) *fakePoll { return c.fake.(*fakePoll) }

// What was announced to the public is known by name: nothing moves it, and no preview may say that it would.
func TestAnnounced_NamesEveryDisplay(t *testing.T) {
	t.Parallel()
	for _, s := range pollFamily.Scripts() {
		if s.name != "consent" && s.name != "consent-residents" {
			continue
		}
		c := pollFamily.perform(t, s)
		seen := 0
		for _, e := range c.of(procedure.ClockStarted) {
			p := payload[procedure.Clocked](e)
			shown := slices.Contains([]string{"居务公开", "清册公示", "表决公告", "表决期", "询异"}, p.Title)
			require.Equal(t, shown, procedure.IsAnnouncedClock(p.Clock), "%s %s", p.Clock, p.Title)
			if shown {
				seen++
			}
		}
		require.GreaterOrEqual(t, seen, 4)
	}
}
