package workflows

import (
	"context"
	"encoding/json"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/features/elections/count"
	"gongzhi/features/elections/electorate"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/electing"
	"gongzhi/procedure/election/programme"
	"gongzhi/rules"
)

// 潮声社区: election day 2026-11-22, 2,400 voters.

// fakeCount stands for the count on paper, whose names and sheets the workflow never sees.
type fakeCount struct {
	missing int             // how often sheets are missing when somebody would end the count
	judged  []count.Judged  // one count after the other; the last one stays
	opened  []count.Opening // ballots
	aside   int             // how often sheets were set aside
	left    int64           // members of the committee, by the record
	fakeElectorate

	outcomeDiffers bool // a ballot that is counted again has another outcome, so later ballots do not stand
	chairIsNew     bool // the elected chair does not hold the director's post
}

func (f *fakeCount) OpenBallot(_ context.Context, o count.Opening) error {
	f.opened = append(f.opened, o)
	return nil
}

func (f *fakeCount) ReadyBallot(context.Context, string) (procedure.BlockReason, error) {
	if f.missing > 0 {
		f.missing--
		return procedure.BlockReason{Code: count.CodeSheets, Why: "中心会场还没有录入计票单。"}, nil
	}
	return procedure.BlockReason{}, nil
}

func (f *fakeCount) CountBallot(_ context.Context, o count.Opening) (count.Judged, error) {
	j := f.judged[0]
	if len(f.judged) > 1 {
		f.judged = f.judged[1:]
	}
	j.Ballot = o.N
	return j, nil
}

// fakeElectorate stands for the voters' roll.
type fakeElectorate struct {
	twice int      // how often somebody stands on two rolls when objections end
	did   []string // what the workflow asked for

	challengedFrom int // from which look on, counting from 1, an objection is on record; 0: never
	looks          int
}

func (f *fakeElectorate) ReadyElectorate(context.Context, string, electorate.Place) (procedure.BlockReason, error) {
	if f.twice > 0 {
		f.twice--
		return procedure.BlockReason{Code: electorate.CodeTwice, Why: "有人同时在别的社区的选民名单上。"}, nil
	}
	return procedure.BlockReason{}, nil
}

func (f *fakeElectorate) ElectorateChanges(context.Context, string, time.Time, int64) (electorate.Changes, error) {
	return electorate.Changes{}, nil
}

func (f *fakeElectorate) IsElectorateUnchallenged(context.Context, string, electorate.Place, time.Time, int64) (bool, error) {
	f.looks++
	return f.challengedFrom == 0 || f.looks < f.challengedFrom, nil
}

func (f *fakeElectorate) SettleElectorate(context.Context, string) error {
	f.did = append(f.did, "settle")
	return nil
}

func (f *fakeElectorate) ReopenElectorate(context.Context, string) error {
	f.did = append(f.did, "reopen")
	return nil
}

func (f *fakeCount) RecountBallot(context.Context, string, int) error {
	f.aside++
	return nil
}

func electionForm(change func(*election.Form)) json.RawMessage {
	f := election.Form{Community: "0201", Term: 7, Day: date("2026-11-22"), Chooser: election.Representatives}
	change(&f)
	facts, err := f.Facts(rules.District{}, calendar.Official(), "潮声社区", "望潮街道")
	if err != nil {
		panic(err)
	}
	raw, err := json.Marshal(facts)
	if err != nil {
		panic(err)
	}
	return raw
}

func electionFiling(change func(*election.Form)) procedure.Filing {
	pack, err := rules.Load(election.PackID)
	if err != nil {
		panic(err)
	}
	return procedure.Filing{Case: e6().Case, Kind: election.Kind, Version: 1, District: "XW", Initiator: street("XW-02"),
		Pack: pack.ID, Figures: pack.Values(), Facts: electionForm(change), Command: "start"}
}

var organiser = person("池选", "0201", procedure.ElectionCommittee)

// brings is a scene in which somebody answers with the application as it then stands.
func brings(moment, stage string, by procedure.Actor, change func(*election.Form)) scene {
	return does(moment, stage, procedure.Command{Action: procedure.ActAnswer, Actor: by, Answer: procedure.Submit,
		Amended: &procedure.Amended{Title: "潮声社区第 7 届居民委员会换届选举", Facts: electionForm(change)}})
}

// movesDay is a scene in which somebody opens the amendment that moves the election day.
func movesDay(moment string, by procedure.Actor) scene {
	return does(moment, "", procedure.Command{Action: procedure.ActAmend, Stage: election.MoveDay.Name, Actor: by})
}

func programmeFiling(form programme.Form) procedure.Filing {
	form.Communities, form.Term, form.Day, form.Chooser = []string{"0201", "0202"}, 7, date("2026-11-22"), election.Representatives
	facts, err := json.Marshal(programme.Facts{Title: "望潮街道 2026 年居民委员会换届工作", Form: form})
	if err != nil {
		panic(err)
	}
	f := electionFiling(func(*election.Form) {})
	f.Kind, f.Facts = programme.Kind, facts
	return f
}

// programmeScripts: one of two communities has an election under way already; in another year both committees are renewed, and one Party
// organisation is told not to.
func programmeScripts() []script {
	office := street("XW-02")
	return []script{
		{name: string(programme.Kind), start: "2026-09-23 09:00", filing: programmeFiling(programme.Form{}), state: procedure.Completed,
			bars: "这个社区的换届选举还没有办结。", scenes: []scene{
				says("2026-09-24 10:00", "again", procedure.Submit, office),
				ends("2026-12-08 10:00", "XW-0202", procedure.Completed, "新一届居民委员会已产生"),
				ends("2026-12-09 10:00", "XW-0201", procedure.Terminated, "选举没有举行"),
				says("2026-12-10 10:00", "conclude", procedure.Submit, office),
			}},
		{name: string(programme.Kind) + "-both", start: "2026-09-23 09:00", state: procedure.Completed,
			filing: programmeFiling(programme.Form{Parts: programme.Both, PartyTerm: 5, PartyDay: date("2026-10-20"), PartySeats: 5}), scenes: []scene{
				ends("2026-09-28 10:00", "XW-party-0202", procedure.Rejected, "街道党工委认为暂不换届"),
				ends("2026-10-27 10:00", "XW-party-0201", procedure.Completed, "新一届党组织已产生"),
				ends("2026-12-08 10:00", "XW-0201", procedure.Completed, "新一届居民委员会已产生"),
				ends("2026-12-08 11:00", "XW-0202", procedure.Completed, "新一届居民委员会已产生"),
				says("2026-12-10 10:00", "conclude", procedure.Submit, office),
			}},
	}
}

// awaitPartyElection is an election that a programme has opened together with that of the Party organisation.
func partyFirst(order int64) procedure.Filing {
	f := electionFiling(func(*election.Form) {})
	f.Parent = &procedure.Parent{Case: "XW-HJ-2026-001", Key: "0201", After: "XW-DZ-2026-003"}
	f.Figures[election.OrderFigure] = order
	return f
}

func electionScripts() []script {
	const start = "2026-09-23 09:00"
	chairman, office, watch := director("0201"), street("XW-02"), person("骆监", "0201", procedure.Witness)
	method := func(f *election.Form) { f.Mode, f.Chairs, f.Vices, f.Members = rules.AllVoters, 1, 1, 3 }
	listed := func(f *election.Form) { method(f); f.Voters = 2400 }
	many := func(f *election.Form) { // one more than may stand
		listed(f)
		for _, name := range []string{"甲", "乙", "丙", "丁", "戊", "己", "庚"} {
			f.People = append(f.People, election.Person{Name: name, Office: rules.Member})
		}
	}
	valid := func(next rules.ElectionNext, seats, filled, sitting int64) count.Judged {
		return count.Judged{Counted: procedure.Counted{State: rules.ElectionValid, Next: next, Voters: 2400, Issued: 1510, Returned: 1500, Seats: seats, Filled: filled, Sitting: sitting}}
	}
	few := count.Judged{Counted: procedure.Counted{State: rules.ElectionTooFew, Next: rules.NextAnew, Voters: 2400, Issued: 1300, Returned: 1200}}
	until := func(polling string) []scene {
		return []scene{
			says("2026-09-24 10:00", "audit", procedure.Publish, office),
			brings("2026-10-13 10:00", "committee", chairman, func(*election.Form) {}),
			brings("2026-10-16 10:00", "method", organiser, method),
			passes("2026-10-28 01:00"),
			brings("2026-10-28 10:00", "roll", organiser, listed),
			brings("2026-10-30 10:00", "nomination", organiser, many),
			says("2026-11-02 09:00", "vetting", election.Replace, office),
			brings("2026-11-02 10:00", "nomination", organiser, many),
			says("2026-11-03 09:00", "decision", procedure.Submit, organiser),
			says("2026-11-04 10:00", "vetting", procedure.Agree, office),
			says("2026-11-06 10:00", "nominees", procedure.Publish, organiser),
			brings("2026-11-13 18:00", "preselection", organiser, listed),
			brings("2026-11-16 10:00", "final", organiser, listed),
			brings("2026-11-17 10:00", "place", organiser, listed),
			brings("2026-11-19 10:00", "proxies", organiser, listed),
			says("2026-11-20 20:00", "candidates_meeting", procedure.Submit, organiser),
			passes(polling),
		}
	}
	first := until("")[:5]
	moved := func(day string) func(*election.Form) { return func(f *election.Form) { listed(f); f.Day = date(day) } }
	short := func(f *election.Form) {
		moved("2026-11-29")(f)
		f.People = []election.Person{{Name: "甲", Office: rules.Chair}}
	}
	return append(programmeScripts(), []script{
		shortElectionScript(start, method, listed, valid(rules.NextCompleted, 5, 5, 5)),
		candidatesLeave(script{start: start, filing: electionFiling(func(*election.Form) {}), street: "XW-02", scenes: until("2026-11-22 01:00")},
			"election-leave", "2026-11-22", electionForm(listed)),
		peopleAreRemoved(script{start: start, filing: electionFiling(func(*election.Form) {}), street: "XW-02", scenes: until("2026-11-21 01:00")},
			"election-removals", "2026-11-21", electionForm(listed), election.CorrectRoll, election.ChangeOrganisers, election.Disqualify),
		{name: "election-after-party", start: start, filing: partyFirst(election.OrderWaits), state: procedure.Terminated, street: "XW-02", scenes: append(first[:5:5],
			ends("2026-10-30 09:00", "XW-DZ-2026-003", procedure.Completed, "新一届党组织已产生"),
			brings("2026-10-30 10:00", "nomination", organiser, many),
			refused("case.sealed", does("2026-10-30 10:30", "", withdrawing(office))),
			does("2026-10-30 11:00", "", procedure.Command{Action: procedure.ActTerminate, Actor: ops}),
		)},
		{name: "election-stand-down", start: start, filing: electionFiling(func(*election.Form) {}), state: procedure.Terminated, street: "XW-02", scenes: append(until("")[:14:14],
			brings("2026-11-17 12:00", "stand_down", organiser, listed),
			brings("2026-11-18 12:00", "stand_down", organiser, listed),
			brings("2026-11-20 10:00", "stand_down", organiser, listed), // the ballots are printed again
			does("2026-11-20 11:00", "", procedure.Command{Action: procedure.ActTerminate, Actor: ops}),
		)},
		{name: "election-moved", start: start, filing: electionFiling(func(*election.Form) {}), state: procedure.Terminated, street: "XW-02", scenes: append(until("")[:15:15],
			movesDay("2026-11-21 09:00", office), // a typhoon is coming
			brings("2026-11-21 10:00", "move_day", office, moved("2026-11-29")),
			brings("2026-11-23 10:00", "place", organiser, moved("2026-11-29")),
			brings("2026-11-25 10:00", "proxies", organiser, moved("2026-11-29")),
			brings("2026-11-27 10:00", "stand_down", organiser, short), // nobody is left to step in
			brings("2026-11-27 15:00", "renomination", organiser, moved("2026-11-29")),
			says("2026-11-28 10:00", "revetting", procedure.Agree, office),
			passes("2026-11-29 01:00"), // the candidates' meeting is not on record
			does("2026-11-29 07:00", "", procedure.Command{Action: procedure.ActTerminate, Actor: ops}),
		)},
		{name: "election-plain", start: start, filing: electionFiling(func(*election.Form) {}), state: procedure.Completed, street: "XW-02",
			fake: &fakeCount{judged: []count.Judged{valid(rules.NextCompleted, 5, 5, 5)}},
			scenes: append(until("2026-11-22 01:00"),
				says("2026-11-22 20:00", "count", procedure.Submit, organiser),
				says("2026-11-22 20:10", "witness", procedure.Agree, watch),
				says("2026-11-24 10:00", "review", procedure.Agree, office),
				says("2026-11-27 10:00", "handover", procedure.Submit, organiser),
				brings("2026-12-04 10:00", "leaders", chairman, listed),
			)},
		{name: "election", start: start, filing: electionFiling(func(*election.Form) {}), state: procedure.Completed, street: "XW-02",
			fake: &fakeCount{missing: 1, fakeElectorate: fakeElectorate{twice: 1}, judged: []count.Judged{valid(rules.NextSecond, 5, 4, 4), valid(rules.NextSecond, 5, 4, 4), valid(rules.NextCompleted, 1, 1, 5)}},
			scenes: append(slices.Insert(until("2026-11-22 01:00"), 8, refused(electorate.CodeTwice, says("2026-11-03 08:00", "decision", procedure.Submit, organiser))),
				refused(count.CodeSheets, says("2026-11-22 19:00", "count", procedure.Submit, organiser)),
				says("2026-11-22 20:00", "count", procedure.Submit, organiser),
				says("2026-11-22 20:10", "witness", procedure.Object, watch), // the boxes are counted again
				says("2026-11-22 21:00", "count", procedure.Submit, organiser),
				says("2026-11-22 21:10", "witness", procedure.Agree, watch),
				brings("2026-11-23 10:00", "arrange", organiser, func(f *election.Form) { listed(f); f.Next = date("2026-11-28") }),
				refused("amend.closed", movesDay("2026-11-24 08:00", office)),
				does("2026-11-24 09:00", "", procedure.Command{Action: procedure.ActAmend, Stage: election.MoveNext.Name, Actor: organiser}),
				brings("2026-11-24 10:00", "move_next", organiser, func(f *election.Form) { listed(f); f.Next = date("2026-11-29") }),
				passes("2026-11-29 01:00"),
				says("2026-11-29 19:00", "count", procedure.Submit, organiser),
				says("2026-11-29 19:10", "witness", procedure.Agree, watch),
				says("2026-12-01 10:00", "review", procedure.Agree, office),
				says("2026-12-04 10:00", "handover", procedure.Submit, organiser),
				brings("2026-12-08 10:00", "leaders", chairman, listed),
			)},
		{name: "election-few", start: start, filing: electionFiling(func(f *election.Form) { f.Chooser = election.Assembly }), state: procedure.Completed, street: "XW-02",
			fake: &fakeCount{judged: []count.Judged{few, valid(rules.NextCompleted, 5, 5, 5), valid(rules.NextMayRest, 5, 4, 5)}},
			scenes: append(append([]scene{says("2026-09-23 10:00", "meeting_notice", procedure.Publish, chairman)}, until("2026-11-22 01:00")...),
				says("2026-11-22 20:00", "count", procedure.Submit, organiser),
				says("2026-11-22 20:10", "witness", procedure.Agree, watch),
				// Put off by more than thirty days: the roll is verified and published again.
				brings("2026-11-25 10:00", "new_day", office, func(f *election.Form) { listed(f); f.Day = date("2026-12-27") }),
				brings("2026-12-02 10:00", "roll", organiser, func(f *election.Form) { listed(f); f.Day = date("2026-12-27") }),
				passes("2026-12-08 01:00"),
				says("2026-12-08 10:00", "decision", procedure.Submit, organiser),
				brings("2026-12-21 10:00", "place", organiser, func(f *election.Form) { listed(f); f.Day = date("2026-12-27") }),
				brings("2026-12-23 10:00", "proxies", organiser, func(f *election.Form) { listed(f); f.Day = date("2026-12-27") }),
				passes("2026-12-27 01:00"),
				says("2026-12-27 20:00", "count", procedure.Submit, organiser),
				says("2026-12-27 20:10", "witness", procedure.Agree, watch),
				says("2026-12-28 10:00", "review", procedure.Object, office), // somebody was elected by bribery
				brings("2026-12-28 11:00", "bar", office, func(f *election.Form) { listed(f); f.Day = date("2026-12-27") }),
				says("2026-12-29 10:00", "review", procedure.Agree, office),
				says("2026-12-30 10:00", "handover", procedure.Submit, organiser),
				brings("2027-01-04 10:00", "leaders", chairman, listed),
			)},
	}...)
}

// TestElectorate: who may vote is settled once the objections are answered. When the election is put off for long, the roll is verified anew.
func TestElectorate(t *testing.T) {
	t.Parallel()
	for _, s := range append(electionScripts(), byElectionScripts()...) {
		want := map[string][]string{"election": {"settle"}, "election-short": {"settle"}, "election-few": {"settle", "reopen", "settle"},
			"by-election-roll": {"settle", "reopen", "settle"}}[s.name]
		if want == nil {
			continue
		}
		require.Equal(t, want, electionFamily.perform(t, s).fake.(*fakeCount).did, s.name)
	}
}

// A repeated election begins at the step that its ruling names. It has a new roll only if it begins with the committee.
func TestElection_IsRepeatedFromTheStepOfItsRuling(t *testing.T) {
	t.Parallel()
	for from, want := range map[electing.Step]struct{ first, path, roll string }{
		electing.FromCommittee:  {"2026-10-13", "committee1 method1 roll1 nomination1 ", "settle"},
		electing.FromCandidates: {"2026-10-30", "nomination1 ", "copy"},
		electing.FromVote:       {"2026-11-16", "final1 ", "copy"},
	} {
		s := electionFamily.script("election-plain")
		var facts election.Facts
		require.NoError(t, json.Unmarshal(s.filing.Facts, &facts))
		facts.Repeat = &election.Repeat{From: from, RollFor: facts.Day}
		s.filing.Facts = marshalled(facts)
		s.scenes = slices.DeleteFunc(s.scenes, func(c scene) bool { // objections are answered only for a new roll
			return c.at < want.first || c.at == "2026-11-03 09:00" && from != electing.FromCommittee
		})
		if from == electing.FromCommittee {
			s.scenes = append(s.scenes, refused("case.sealed", does("2026-11-01 10:00", "", withdrawing(street("XW-02")))))
		}
		c := electionFamily.perform(t, s)
		require.Regexp(t, "^"+want.path, c.path())
		require.Equal(t, []string{want.roll}, c.fake.(*fakeCount).did)
		require.Contains(t, all[procedure.Posted](c, procedure.NoticePosted)[0].Text, "重新选举")
	}
}

// A second ballot needs more candidates than seats (art. 18). Further people are nominated and vetted before its day is set.
func TestElection_NominatesForASecondBallot(t *testing.T) {
	t.Parallel()
	s := electionFamily.script("election-plain")
	first := &editCount(&s).judged[0]
	first.Next = rules.NextSecond
	first.TooFewCandidates = true
	s.state = procedure.Terminated
	s.scenes = append(slices.DeleteFunc(s.scenes, func(c scene) bool { return c.at > "2026-11-23" }),
		says("2026-11-23 10:00", "arrange", election.Nominate, organiser),
		says("2026-11-24 10:00", "renomination", procedure.Submit, organiser),
		says("2026-11-25 10:00", "revetting", procedure.Agree, street("XW-02")),
		does("2026-11-25 11:00", "", procedure.Command{Action: procedure.ActTerminate, Actor: ops}))
	require.Regexp(t, "witness1 arrange1 renomination1 revetting1 arrange2$", electionFamily.perform(t, s).path())
}

// Clone returns a copy for one play, which uses up its answers.
func (f *fakeCount) Clone() fake {
	clone := *f
	return &clone
}

// countOf returns a copy of a script's count.
func countOf(s script) fakeCount {
	if s.fake == nil {
		return fakeCount{}
	}
	return *s.fake.(*fakeCount)
}

// editCount gives a script its own count and returns it, so that a change leaves related scripts alone.
func editCount(s *script) *fakeCount {
	own := countOf(*s)
	own.judged = slices.Clone(own.judged)
	s.fake = &own
	return &own
}
