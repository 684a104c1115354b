package elections

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/features/elections/count"
	"gongzhi/features/elections/electorate"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/electing"
	"gongzhi/procedure/election/programme"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// 潮声社区: election day 2026-11-22, 2,400 voters.

func electionForm(change func(*election.Form)) json.RawMessage {
	f := election.Form{Community: "0201", Term: 7, Day: wt.Date("2026-11-22"), Chooser: election.Representatives}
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
	return procedure.Filing{
		Case:      wt.SampleFiling().Case,
		Kind:      election.Kind,
		Version:   1,
		District:  "XW",
		Initiator: wt.Street("XW-02"),
		Pack:      pack.ID,
		Figures:   pack.Values(),
		Facts:     electionForm(change),
		Command:   "start",
	}
}

var organiser = wt.Person("池选", "0201", procedure.ElectionCommittee)

// brings is a scene in which somebody answers with the application as it then stands.
func brings(moment, stage string, by procedure.Actor, change func(*election.Form)) wt.Scene {
	return wt.Does(moment, stage, procedure.Command{
		Action:  procedure.ActAnswer,
		Actor:   by,
		Answer:  procedure.Submit,
		Amended: &procedure.Amended{Title: "潮声社区第 7 届居民委员会换届选举", Facts: electionForm(change)},
	})
}

// movesDay is a scene in which somebody opens the amendment that moves the election day.
func movesDay(moment string, by procedure.Actor) wt.Scene {
	return wt.Does(moment, "", procedure.Command{Action: procedure.ActAmend, Stage: election.MoveDay.Name, Actor: by})
}

func programmeFiling(form programme.Form) procedure.Filing {
	form.Communities = []string{"0201", "0202"}
	form.Term = 7
	form.Day = wt.Date("2026-11-22")
	form.Chooser = election.Representatives
	facts, err := json.Marshal(programme.Facts{Title: "望潮街道 2026 年居民委员会换届工作", Form: form})
	if err != nil {
		panic(err)
	}
	f := electionFiling(func(*election.Form) {})
	f.Kind, f.Facts = programme.Kind, facts
	return f
}

// programmeScripts: one of two communities has an election under way already; in another year both committees are
// renewed, and one Party organisation is told not to.
func programmeScripts() []wt.Script {
	office := wt.Street("XW-02")
	return []wt.Script{
		{
			Name:         string(programme.Kind),
			Start:        "2026-09-23 09:00",
			Filing:       programmeFiling(programme.Form{}),
			State:        procedure.Completed,
			ChildRefusal: "这个社区的换届选举还没有办结。",
			Scenes: []wt.Scene{
				wt.Says("2026-09-24 10:00", "again", procedure.Submit, office),
				wt.Ends("2026-12-08 10:00", "XW-0202", procedure.Completed, "新一届居民委员会已产生"),
				wt.Ends("2026-12-09 10:00", "XW-0201", procedure.Terminated, "选举没有举行"),
				wt.Says("2026-12-10 10:00", "conclude", procedure.Submit, office),
			},
		},
		{
			Name:  string(programme.Kind) + "-both",
			Start: "2026-09-23 09:00",
			State: procedure.Completed,
			Filing: programmeFiling(programme.Form{
				Parts:      programme.Both,
				PartyTerm:  5,
				PartyDay:   wt.Date("2026-10-20"),
				PartySeats: 5,
			}),
			Scenes: []wt.Scene{
				wt.Ends("2026-09-28 10:00", "XW-party-0202", procedure.Rejected, "街道党工委认为暂不换届"),
				wt.Ends("2026-10-27 10:00", "XW-party-0201", procedure.Completed, "新一届党组织已产生"),
				wt.Ends("2026-12-08 10:00", "XW-0201", procedure.Completed, "新一届居民委员会已产生"),
				wt.Ends("2026-12-08 11:00", "XW-0202", procedure.Completed, "新一届居民委员会已产生"),
				wt.Says("2026-12-10 10:00", "conclude", procedure.Submit, office),
			},
		},
	}
}

// awaitPartyElection is an election that a programme has opened together with that of the Party organisation.
func partyFirst(order int64) procedure.Filing {
	f := electionFiling(func(*election.Form) {})
	f.Parent = &procedure.Parent{Case: "XW-HJ-2026-001", Key: "0201", After: "XW-DZ-2026-003"}
	f.Figures[election.OrderFigure] = order
	return f
}

func electionScripts() []wt.Script {
	const start = "2026-09-23 09:00"
	chairman := wt.Director("0201")
	office := wt.Street("XW-02")
	watch := wt.Person("骆监", "0201", procedure.Witness)
	method := func(f *election.Form) {
		f.Mode = rules.AllVoters
		f.Chairs = 1
		f.Vices = 1
		f.Members = 3
	}
	listed := func(f *election.Form) { method(f); f.Voters = 2400 }

	many := func(f *election.Form) { // one more than may stand
		listed(f)
		for _, name := range []string{"甲", "乙", "丙", "丁", "戊", "己", "庚"} {
			f.People = append(f.People, election.Person{Name: name, Office: rules.Member})
		}
	}

	valid := func(next rules.ElectionNext, seats, filled, sitting int64) count.Judged {
		return count.Judged{
			Counted: procedure.Counted{
				State:    rules.ElectionValid,
				Next:     next,
				Voters:   2400,
				Issued:   1510,
				Returned: 1500,
				Seats:    seats,
				Filled:   filled,
				Sitting:  sitting,
			},
		}
	}

	few := count.Judged{
		Counted: procedure.Counted{
			State:    rules.ElectionTooFew,
			Next:     rules.NextAnew,
			Voters:   2400,
			Issued:   1300,
			Returned: 1200,
		},
	}

	until := func(polling string) []wt.Scene {
		return []wt.Scene{
			wt.Says("2026-09-24 10:00", "audit", procedure.Publish, office),
			brings("2026-10-13 10:00", "committee", chairman, func(*election.Form) {}),
			brings("2026-10-16 10:00", "method", organiser, method),
			wt.Passes("2026-10-28 01:00"),
			brings("2026-10-28 10:00", "roll", organiser, listed),
			brings("2026-10-30 10:00", "nomination", organiser, many),
			wt.Says("2026-11-02 09:00", "vetting", election.Replace, office),
			brings("2026-11-02 10:00", "nomination", organiser, many),
			wt.Says("2026-11-03 09:00", "decision", procedure.Submit, organiser),
			wt.Says("2026-11-04 10:00", "vetting", procedure.Agree, office),
			wt.Says("2026-11-06 10:00", "nominees", procedure.Publish, organiser),
			brings("2026-11-13 18:00", "preselection", organiser, listed),
			brings("2026-11-16 10:00", "final", organiser, listed),
			brings("2026-11-17 10:00", "place", organiser, listed),
			brings("2026-11-19 10:00", "proxies", organiser, listed),
			wt.Says("2026-11-20 20:00", "candidates_meeting", procedure.Submit, organiser),
			wt.Passes(polling),
		}
	}

	first := until("")[:5]
	moved := func(day string) func(*election.Form) {
		return func(f *election.Form) { listed(f); f.Day = wt.Date(day) }
	}
	short := func(f *election.Form) {
		moved("2026-11-29")(f)
		f.People = []election.Person{{Name: "甲", Office: rules.Chair}}
	}

	return append(programmeScripts(), []wt.Script{
		shortElectionScript(start, method, listed, valid(rules.NextCompleted, 5, 5, 5)),
		candidatesLeave(wt.Script{
			Start:  start,
			Filing: electionFiling(func(*election.Form) {}),
			Street: "XW-02",
			Scenes: until("2026-11-22 01:00"),
		}, "election-leave", "2026-11-22", electionForm(listed)),
		peopleAreRemoved(
			wt.Script{
				Start:  start,
				Filing: electionFiling(func(*election.Form) {}),
				Street: "XW-02",
				Scenes: until("2026-11-21 01:00"),
			},
			"election-removals",
			"2026-11-21",
			electionForm(listed),
			election.CorrectRoll,
			election.ChangeOrganisers,
			election.Disqualify,
			election.AddMobileVoters,
		),
		{
			Name:   "election-after-party",
			Start:  start,
			Filing: partyFirst(election.OrderWaits),
			State:  procedure.Terminated,
			Street: "XW-02",
			Scenes: append(first[:5:5],
				wt.Ends("2026-10-30 09:00", "XW-DZ-2026-003", procedure.Completed, "新一届党组织已产生"),
				brings("2026-10-30 10:00", "nomination", organiser, many),
				wt.Refused("case.sealed", wt.Does("2026-10-30 10:30", "", wt.Withdrawing(office))),
				wt.Does("2026-10-30 11:00", "", procedure.Command{Action: procedure.ActTerminate, Actor: wt.Ops}),
			),
		},
		{
			Name:   "election-stand-down",
			Start:  start,
			Filing: electionFiling(func(*election.Form) {}),
			State:  procedure.Terminated,
			Street: "XW-02",
			Scenes: append(until("")[:14:14],
				brings("2026-11-17 12:00", "stand_down", organiser, listed),
				brings("2026-11-18 12:00", "stand_down", organiser, listed),
				brings("2026-11-20 10:00", "stand_down", organiser, listed), // the ballots are printed again
				wt.Does("2026-11-20 11:00", "", procedure.Command{Action: procedure.ActTerminate, Actor: wt.Ops}),
			),
		},
		{
			Name:   "election-moved",
			Start:  start,
			Filing: electionFiling(func(*election.Form) {}),
			State:  procedure.Terminated,
			Street: "XW-02",
			Scenes: append(until("")[:15:15],
				movesDay("2026-11-21 09:00", office), // a typhoon is coming
				brings("2026-11-21 10:00", "move_day", office, moved("2026-11-29")),
				brings("2026-11-23 10:00", "place", organiser, moved("2026-11-29")),
				brings("2026-11-25 10:00", "proxies", organiser, moved("2026-11-29")),
				brings("2026-11-27 10:00", "stand_down", organiser, short), // nobody is left to step in
				brings("2026-11-27 15:00", "renomination", organiser, moved("2026-11-29")),
				wt.Says("2026-11-28 10:00", "revetting", procedure.Agree, office),
				wt.Passes("2026-11-29 01:00"), // the candidates' meeting is not on record
				wt.Does("2026-11-29 07:00", "", procedure.Command{Action: procedure.ActTerminate, Actor: wt.Ops}),
			),
		},
		{
			Name:   "election-plain",
			Start:  start,
			Filing: electionFiling(func(*election.Form) {}),
			State:  procedure.Completed,
			Street: "XW-02",
			Fake:   &fakeCount{judged: []count.Judged{valid(rules.NextCompleted, 5, 5, 5)}},
			Scenes: append(until("2026-11-22 01:00"),
				wt.Says("2026-11-22 20:00", "count", procedure.Submit, organiser),
				wt.Says("2026-11-22 20:10", "witness", procedure.Agree, watch),
				wt.Says("2026-11-24 10:00", "review", procedure.Agree, office),
				wt.Says("2026-11-27 10:00", "handover", procedure.Submit, organiser),
				brings("2026-12-04 10:00", "leaders", chairman, listed),
			),
		},
		{
			Name:   "election",
			Start:  start,
			Filing: electionFiling(func(*election.Form) {}),
			State:  procedure.Completed,
			Street: "XW-02",
			Fake: &fakeCount{
				missing:        1,
				fakeElectorate: fakeElectorate{twice: 1},
				judged: []count.Judged{
					valid(rules.NextSecond, 5, 4, 4),
					valid(rules.NextSecond, 5, 4, 4),
					valid(rules.NextCompleted, 1, 1, 5),
				},
			},
			Scenes: append(
				slices.Insert(
					until("2026-11-22 01:00"),
					8,
					wt.Refused(electorate.CodeTwice,
						wt.Says("2026-11-03 08:00", "decision", procedure.Submit, organiser)),
				),
				wt.Refused(count.CodeSheets, wt.Says("2026-11-22 19:00", "count", procedure.Submit, organiser)),
				wt.Says("2026-11-22 20:00", "count", procedure.Submit, organiser),
				wt.Says("2026-11-22 20:10", "witness", procedure.Object, watch), // the boxes are counted again
				wt.Says("2026-11-22 21:00", "count", procedure.Submit, organiser),
				wt.Says("2026-11-22 21:10", "witness", procedure.Agree, watch),
				brings("2026-11-23 10:00", "arrange", organiser, func(f *election.Form) {
					listed(f)
					f.Next = wt.Date("2026-11-28")
				}),
				wt.Refused("amend.closed", movesDay("2026-11-24 08:00", office)),
				wt.Does("2026-11-24 09:00", "", procedure.Command{
					Action: procedure.ActAmend,
					Stage:  election.MoveNext.Name,
					Actor:  organiser,
				}),
				brings("2026-11-24 10:00", "move_next", organiser, func(f *election.Form) {
					listed(f)
					f.Next = wt.Date("2026-11-29")
				}),
				wt.Passes("2026-11-29 01:00"),
				wt.Says("2026-11-29 19:00", "count", procedure.Submit, organiser),
				wt.Says("2026-11-29 19:10", "witness", procedure.Agree, watch),
				wt.Says("2026-12-01 10:00", "review", procedure.Agree, office),
				wt.Says("2026-12-04 10:00", "handover", procedure.Submit, organiser),
				brings("2026-12-08 10:00", "leaders", chairman, listed),
			),
		},
		{
			Name:   "election-few",
			Start:  start,
			Filing: electionFiling(func(f *election.Form) { f.Chooser = election.Assembly }),
			State:  procedure.Completed,
			Street: "XW-02",
			Fake: &fakeCount{
				judged: []count.Judged{few, valid(rules.NextCompleted, 5, 5, 5), valid(rules.NextMayRest, 5, 4, 5)},
			},
			Scenes: append(
				append([]wt.Scene{
					wt.Says("2026-09-23 10:00", "meeting_notice", procedure.Publish, chairman),
				}, until("2026-11-22 01:00")...),
				wt.Says("2026-11-22 20:00", "count", procedure.Submit, organiser),
				wt.Says("2026-11-22 20:10", "witness", procedure.Agree, watch),
				// Put off by more than thirty days: the roll is verified and published again.
				brings("2026-11-25 10:00", "new_day", office, func(f *election.Form) {
					listed(f)
					f.Day = wt.Date("2026-12-27")
				}),
				brings("2026-12-02 10:00", "roll", organiser, func(f *election.Form) {
					listed(f)
					f.Day = wt.Date("2026-12-27")
				}),
				wt.Passes("2026-12-08 01:00"),
				wt.Says("2026-12-08 10:00", "decision", procedure.Submit, organiser),
				brings("2026-12-21 10:00", "place", organiser, func(f *election.Form) {
					listed(f)
					f.Day = wt.Date("2026-12-27")
				}),
				brings("2026-12-23 10:00", "proxies", organiser, func(f *election.Form) {
					listed(f)
					f.Day = wt.Date("2026-12-27")
				}),
				wt.Passes("2026-12-27 01:00"),
				wt.Says("2026-12-27 20:00", "count", procedure.Submit, organiser),
				wt.Says("2026-12-27 20:10", "witness", procedure.Agree, watch),
				wt.Says("2026-12-28 10:00", "review", procedure.Object, office), // somebody was elected by bribery
				brings("2026-12-28 11:00", "bar", office, func(f *election.Form) {
					listed(f)
					f.Day = wt.Date("2026-12-27")
				}),
				wt.Says("2026-12-29 10:00", "review", procedure.Agree, office),
				wt.Says("2026-12-30 10:00", "handover", procedure.Submit, organiser),
				brings("2027-01-04 10:00", "leaders", chairman, listed),
			),
		},
	}...)
}

// TestElectorate: who may vote is settled once the objections are answered. When the election is put off for long, the
// roll is verified anew.
func TestElectorate(t *testing.T) {
	t.Parallel()
	for _, s := range append(electionScripts(), byElectionScripts()...) {
		want := map[string][]string{
			"election":         {"settle"},
			"election-short":   {"settle"},
			"election-few":     {"settle", "reopen", "settle"},
			"by-election-roll": {"settle", "reopen", "settle"},
		}[s.Name]
		if want == nil {
			continue
		}
		require.Equal(t, want, family.Perform(t, s).Fake.(*fakeCount).did, s.Name)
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
		s := family.Script("election-plain")
		var facts election.Facts
		require.NoError(t, json.Unmarshal(s.Filing.Facts, &facts))
		facts.Repeat = &election.Repeat{From: from, RollFor: facts.Day}
		s.Filing.Facts = wt.Marshalled(facts)
		s.Scenes = slices.DeleteFunc(s.Scenes, func(c wt.Scene) bool { // objections are answered only for a new roll
			return c.At < want.first || (c.At == "2026-11-03 09:00" && from != electing.FromCommittee)
		})
		if from == electing.FromCommittee {
			s.Scenes = append(s.Scenes,
				wt.Refused("case.sealed", wt.Does("2026-11-01 10:00", "", wt.Withdrawing(wt.Street("XW-02")))))
		}
		c := family.Perform(t, s)
		require.Regexp(t, "^"+want.path, c.Path())
		require.Equal(t, []string{want.roll}, c.Fake.(*fakeCount).did)
		require.Contains(t, wt.All[procedure.Posted](c, procedure.NoticePosted)[0].Text, "重新选举")
	}
}

// A second ballot needs more candidates than seats (art. 18). Further people are nominated and vetted
// before its day is set.
func TestElection_NominatesForASecondBallot(t *testing.T) {
	t.Parallel()
	s := family.Script("election-plain")
	first := &editCount(&s).judged[0]
	first.Next = rules.NextSecond
	first.TooFewCandidates = true
	s.State = procedure.Terminated
	s.Scenes = append(slices.DeleteFunc(s.Scenes, func(c wt.Scene) bool { return c.At > "2026-11-23" }),
		wt.Says("2026-11-23 10:00", "arrange", election.Nominate, organiser),
		wt.Says("2026-11-24 10:00", "renomination", procedure.Submit, organiser),
		wt.Says("2026-11-25 10:00", "revetting", procedure.Agree, wt.Street("XW-02")),
		wt.Does("2026-11-25 11:00", "", procedure.Command{Action: procedure.ActTerminate, Actor: wt.Ops}))
	require.Regexp(t, "witness1 arrange1 renomination1 revetting1 arrange2$", family.Perform(t, s).Path())
}
