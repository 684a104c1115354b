package elections

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// 潮声社区: election day 2026-11-22, 2,400 voters.

func electionForm(change func(*election.Form)) json.RawMessage {
	f := election.Form{Community: "0201", Term: 7, Day: wt.Date("2026-11-22"), Chooser: election.Representatives}
	f = f.InTodaysSteps()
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
		Initiator: office,
		Pack:      pack.ID,
		Figures:   pack.Values(),
		Facts:     electionForm(change),
		Command:   "start",
	}
}

// The people of the elections of 潮声社区.
var (
	organiser = wt.Person("池选", "0201", procedure.ElectionCommittee)
	witness   = wt.Person("骆监", "0201", procedure.Witness)
	chairman  = wt.Director("0201")
	office    = wt.Street("XW-02")
)

// brings is a scene in which somebody answers with the application as it then stands.
func brings(moment, stage string, by procedure.Actor, change func(*election.Form)) wt.Scene {
	return wt.Does(moment, stage, procedure.Command{
		Action:  procedure.ActAnswer,
		Actor:   by,
		Answer:  procedure.Submit,
		Amended: &procedure.Amended{Title: "潮声社区第 7 届居民委员会换届选举", Facts: electionForm(change)},
	})
}

// opens is a scene in which somebody opens an amendment.
func opens(moment string, stage procedure.Stage, by procedure.Actor) wt.Scene {
	return wt.Does(moment, "", procedure.Command{Action: procedure.ActAmend, Stage: stage.Name, Actor: by})
}

// movesDay is a scene in which somebody opens the amendment that moves the election day.
func movesDay(moment string, by procedure.Actor) wt.Scene { return opens(moment, election.MoveDay, by) }

// settledMethod fills in the form of an election whose method is settled.
func settledMethod(f *election.Form) {
	f.Mode = rules.AllVoters
	f.Chairs = 1
	f.Vices = 1
	f.Members = 3
}

// listedVoters fills in the form of an election whose method and roll are settled.
func listedVoters(f *election.Form) {
	settledMethod(f)
	f.Voters = 2400
}

// votingOn is listedVoters with another election day.
func votingOn(day string) func(*election.Form) {
	return func(f *election.Form) {
		listedVoters(f)
		f.Day = wt.Date(day)
	}
}

// votingAgainOn is listedVoters with the day of a further ballot.
func votingAgainOn(day string) func(*election.Form) {
	return func(f *election.Form) {
		listedVoters(f)
		f.Next = wt.Date(day)
	}
}

// validBallot returns the count of a ballot in which 1,500 of 2,400 have voted.
func validBallot(next rules.ElectionNext, seats, filled, sitting int64) count.Judged {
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

// partyFirst is an election that a programme has opened together with that of the Party organisation.
func partyFirst(order int64) procedure.Filing {
	f := electionFiling(func(*election.Form) {})
	f.Parent = &procedure.Parent{Case: "XW-HJ-2026-001", Key: "0201", After: "XW-DZ-2026-003"}
	f.Figures[election.OrderFigure] = order
	return f
}

// plainElection returns the election from which the others branch off. The street has a nominee replaced, a
// pre-selection is held, and one ballot fills all seats.
func plainElection() wt.Script {
	many := func(f *election.Form) { // one more than may stand
		listedVoters(f)
		for _, name := range []string{"甲", "乙", "丙", "丁", "戊", "己", "庚"} {
			f.People = append(f.People, election.Person{Name: name, Office: rules.Member})
		}
	}

	return wt.Script{
		Name:   "election-plain",
		Start:  "2026-09-23 09:00",
		Filing: electionFiling(func(*election.Form) {}),
		State:  procedure.Completed,
		Street: "XW-02",
		Fake:   &fakeCount{judged: []count.Judged{validBallot(rules.NextCompleted, 5, 5, 5)}},
		Scenes: []wt.Scene{
			wt.Says("2026-09-24 10:00", "audit", procedure.Publish, office),
			brings("2026-10-13 10:00", "committee", chairman, func(*election.Form) {}),
			brings("2026-10-16 10:00", "method", organiser, settledMethod),
			wt.Passes("2026-10-28 01:00"),
			brings("2026-10-28 10:00", "roll", organiser, listedVoters),
			brings("2026-10-30 10:00", "nomination", organiser, many),
			wt.Says("2026-11-02 09:00", "vetting", election.Replace, office),
			brings("2026-11-02 10:00", "nomination", organiser, many),
			wt.Says("2026-11-04 10:00", "vetting", procedure.Agree, office),
			brings("2026-11-13 18:00", "preselection", organiser, listedVoters),
			brings("2026-11-16 10:00", "final", organiser, listedVoters),
			wt.Says("2026-11-20 20:00", "candidates_meeting", procedure.Submit, organiser),
			wt.Passes("2026-11-22 01:00"),
			wt.Says("2026-11-22 20:00", "count", procedure.Submit, organiser),
			wt.Says("2026-11-22 20:10", "witness", procedure.Agree, witness),
			wt.Says("2026-11-24 10:00", "review", procedure.Agree, office),
			wt.Says("2026-11-27 10:00", "handover", procedure.Submit, chairman),
			brings("2026-12-04 10:00", "leaders", chairman, listedVoters),
		},
	}
}

func electionScripts() []wt.Script {
	plain, listed := plainElection(), electionForm(listedVoters)
	changes := []procedure.Stage{
		election.CorrectRoll, election.ChangeOrganisers, election.Disqualify, election.AddMobileVoters,
	}

	afterParty := plain.Branch("election-after-party", "2026-10-30", procedure.Terminated,
		wt.Ends("2026-10-30 09:00", "XW-DZ-2026-003", procedure.Completed, "新一届党组织已产生"),
		brings("2026-10-30 10:00", "nomination", organiser, listedVoters),
		wt.Refused("case.sealed", wt.Does("2026-10-30 10:30", "", wt.Withdrawing(office))),
		wt.Terminates("2026-10-30 11:00"))
	afterParty.Filing = partyFirst(election.OrderWaits)

	return []wt.Script{
		plain,
		afterParty,
		electionWithTwoBallots(),
		electionWithLowTurnout(),
		electionWithWithdrawals(),
		electionMovedOnItsEve(),
		candidatesLeave(plain, "election-leave", "2026-11-22", listed),
		peopleAreRemoved(plain, "election-removals", "2026-11-21", listed, changes...),
	}
}

// electionWithTwoBallots has objections to its roll, a recount, and a second ballot whose day is moved.
func electionWithTwoBallots() wt.Script {
	s := plainElection().Branch("election", "2026-11-22 02:00", procedure.Completed,
		wt.Refused(count.CodeSheets, wt.Says("2026-11-22 19:00", "count", procedure.Submit, organiser)),
		wt.Says("2026-11-22 20:00", "count", procedure.Submit, organiser),
		wt.Says("2026-11-22 20:10", "witness", procedure.Object, witness), // the boxes are counted again
		wt.Says("2026-11-22 21:00", "count", procedure.Submit, organiser),
		wt.Says("2026-11-22 21:10", "witness", procedure.Agree, witness),
		brings("2026-11-23 10:00", "arrange", organiser, votingAgainOn("2026-11-28")),
		wt.Refused("amend.closed", movesDay("2026-11-24 08:00", office)),
		opens("2026-11-24 09:00", election.MoveNext, organiser),
		brings("2026-11-24 10:00", "move_next", organiser, votingAgainOn("2026-11-29")),
		wt.Passes("2026-11-29 01:00"),
		wt.Says("2026-11-29 19:00", "count", procedure.Submit, organiser),
		wt.Says("2026-11-29 19:10", "witness", procedure.Agree, witness),
		wt.Says("2026-12-01 10:00", "review", procedure.Agree, office),
		wt.Says("2026-12-04 10:00", "handover", procedure.Submit, chairman),
		brings("2026-12-08 10:00", "leaders", chairman, listedVoters))

	s.Fake = &fakeCount{
		missing:        1,
		fakeElectorate: fakeElectorate{twice: 1, challengedFrom: 1},
		judged: []count.Judged{
			validBallot(rules.NextSecond, 5, 4, 4),
			validBallot(rules.NextSecond, 5, 4, 4),
			validBallot(rules.NextCompleted, 1, 1, 5),
		},
	}
	return wt.WithScenes(s,
		wt.Refused(electorate.CodeTwice, wt.Says("2026-11-03 08:00", "decision", procedure.Submit, organiser)),
		wt.Says("2026-11-03 09:00", "decision", procedure.Submit, organiser))
}

// electionWithLowTurnout is put off by more than thirty days, so its roll is verified and published again. An assembly
// chooses its election committee, and the street voids the election of a winner.
func electionWithLowTurnout() wt.Script {
	few := count.Judged{
		Counted: procedure.Counted{
			State:    rules.ElectionTooFew,
			Next:     rules.NextAnew,
			Voters:   2400,
			Issued:   1300,
			Returned: 1200,
		},
	}

	later := votingOn("2026-12-27")
	s := plainElection().Branch("election-few", "2026-11-23", procedure.Completed,
		brings("2026-11-25 10:00", "new_day", office, later),
		brings("2026-12-02 10:00", "roll", organiser, later),
		wt.Passes("2026-12-08 01:00"),
		brings("2026-12-21 10:00", "place", organiser, later),
		wt.Passes("2026-12-27 01:00"),
		wt.Says("2026-12-27 20:00", "count", procedure.Submit, organiser),
		wt.Says("2026-12-27 20:10", "witness", procedure.Agree, witness),
		wt.Says("2026-12-28 10:00", "review", procedure.Object, office), // somebody was elected by bribery
		brings("2026-12-28 11:00", "bar", office, later),
		wt.Says("2026-12-29 10:00", "review", procedure.Agree, office),
		wt.Says("2026-12-30 10:00", "handover", procedure.Submit, chairman),
		brings("2027-01-04 10:00", "leaders", chairman, later))

	s.Filing = electionFiling(func(f *election.Form) { f.Chooser = election.Assembly })
	s.Fake = &fakeCount{
		judged: []count.Judged{few, validBallot(rules.NextCompleted, 5, 5, 5), validBallot(rules.NextMayRest, 5, 4, 5)},
	}
	return wt.WithScenes(s, wt.Says("2026-09-23 10:00", "meeting_notice", procedure.Publish, chairman))
}

// electionWithWithdrawals needs no pre-selection, and two candidates withdraw. The server ends its count.
func electionWithWithdrawals() wt.Script {
	return plainElection().Branch("election-stand-down", "2026-10-30", procedure.Completed,
		brings("2026-10-30 10:00", "nomination", organiser, listedVoters),
		wt.Says("2026-11-04 10:00", "vetting", procedure.Agree, office),
		brings("2026-11-16 10:00", "final", organiser, listedVoters),
		opens("2026-11-17 10:00", election.StandDown, organiser),
		brings("2026-11-17 11:00", "stand_down", organiser, listedVoters),
		opens("2026-11-20 09:55", election.StandDown, organiser),
		brings("2026-11-20 10:00", "stand_down", organiser, listedVoters), // the ballots are printed again
		wt.Says("2026-11-20 20:00", "candidates_meeting", procedure.Submit, organiser),
		wt.Passes("2026-11-22 01:00"),
		wt.Says("2026-11-22 20:00", "count", procedure.Submit, procedure.SystemEngine),
		wt.Says("2026-11-22 20:10", "witness", procedure.Agree, witness),
		wt.Says("2026-11-24 10:00", "review", procedure.Agree, office),
		wt.Says("2026-11-27 10:00", "handover", procedure.Submit, chairman),
		brings("2026-12-04 10:00", "leaders", chairman, listedVoters))
}

// electionMovedOnItsEve is put off for a week, in which a withdrawal leaves too few candidates.
func electionMovedOnItsEve() wt.Script {
	moved := votingOn("2026-11-29")
	short := func(f *election.Form) {
		moved(f)
		f.People = []election.Person{{Name: "甲", Office: rules.Chair}}
	}

	return plainElection().Branch("election-moved", "2026-11-17", procedure.Terminated,
		movesDay("2026-11-21 09:00", office), // a typhoon is coming
		brings("2026-11-21 10:00", "move_day", office, moved),
		brings("2026-11-23 10:00", "place", organiser, moved),
		opens("2026-11-27 09:55", election.StandDown, organiser),
		brings("2026-11-27 10:00", "stand_down", organiser, short), // nobody is left to step in
		brings("2026-11-27 15:00", "renomination", organiser, moved),
		wt.Says("2026-11-28 10:00", "revetting", procedure.Agree, office),
		wt.Passes("2026-11-29 01:00"), // the candidates' meeting is not on record
		wt.Terminates("2026-11-29 07:00"))
}

// TestElectorate: who may vote is settled once the objections are answered. When the election is put off for long, the
// roll is verified anew.
func TestElectorate(t *testing.T) {
	t.Parallel()
	for _, s := range append(electionScripts(), byElectionScripts()...) {
		want := map[string][]string{
			"election":         {"settle"},
			"election-plain":   {"settle"},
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
	for from, want := range map[elections.Step]struct{ first, path, roll string }{
		elections.FromCommittee:  {"2026-10-13", "committee1 method1 roll1 nomination1 ", "settle"},
		elections.FromCandidates: {"2026-10-30", "nomination1 ", "copy"},
		elections.FromVote:       {"2026-11-16", "final1 ", "copy"},
	} {
		s := family.Script("election-plain")
		var facts election.Facts
		require.NoError(t, json.Unmarshal(s.Filing.Facts, &facts))
		facts.Repeat = &election.Repeat{From: from, RollFor: facts.Day}
		s.Filing.Facts = wt.Marshalled(facts)
		s.Scenes = slices.DeleteFunc(s.Scenes, func(c wt.Scene) bool { return c.At < want.first })
		if from == elections.FromCommittee {
			s.Scenes = append(s.Scenes,
				wt.Refused("case.sealed", wt.Does("2026-11-01 10:00", "", wt.Withdrawing(office))))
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
		wt.Says("2026-11-25 10:00", "revetting", procedure.Agree, office),
		wt.Terminates("2026-11-25 11:00"))
	require.Regexp(t, "witness1 arrange1 renomination1 revetting1 arrange2$", family.Perform(t, s).Path())
}

func TestElection_TheHandoverDoesNotWaitForTheNewChairsPost(t *testing.T) {
	t.Parallel()
	s := plainElection()
	editCount(&s).chairIsNew = true

	played := family.Perform(t, s)

	require.Len(t, played.OpenedAt("handover", ""), 1)
	require.Empty(t, played.OpenedAt("appointment", ""))
}
