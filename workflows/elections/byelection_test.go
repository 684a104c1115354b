package elections

import (
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/elections/byelection"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// 潮声社区 between two elections: a vacant seat is filled.

func byElectionFacts(change func(*byelection.Form)) json.RawMessage {
	f := byelection.Form{Form: election.Form{Community: "0201", Partial: true}.InTodaysSteps()}
	change(&f)
	facts, err := f.Facts(rules.District{}, calendar.Official(), "潮声社区", "望潮街道办事处")
	if err != nil {
		panic(err)
	}
	return wt.Marshalled(facts)
}

// bringsScheme is a scene in which somebody answers with the form of a by-election as it then stands.
func bringsScheme(moment, stage string, by procedure.Actor, change func(*byelection.Form)) wt.Scene {
	return wt.Does(moment, stage, procedure.Command{
		Action:  procedure.ActAnswer,
		Actor:   by,
		Answer:  procedure.Submit,
		Amended: &procedure.Amended{Title: "潮声社区居民委员会补选", Facts: byElectionFacts(change)},
	})
}

// fillingASeat fills in the scheme of a by-election for one member. It has a roll of its own unless the sitting
// representatives vote.
func fillingASeat(day string, mode rules.ElectionMode) func(*byelection.Form) {
	return func(f *byelection.Form) {
		f.Enrolled = mode != rules.ResidentReps
		f.Mode = mode
		f.Members = 1
		f.Voters = 2400
		f.Day = wt.Date(day)
	}
}

// fillingASeatAgainOn is the scheme of plainByElection with the day of a further ballot.
func fillingASeatAgainOn(day string) func(*byelection.Form) {
	return func(f *byelection.Form) {
		fillingASeat("2027-05-16", rules.AllVoters)(f)
		f.Next = wt.Date(day)
	}
}

// countedOn returns the scenes of a by-election's polling day.
func countedOn(day string) []wt.Scene {
	return []wt.Scene{
		wt.Passes(day + " 01:00"),
		wt.Says(day+" 19:00", "count", procedure.Submit, organiser),
		wt.Says(day+" 22:00", "witness", procedure.Agree, witness),
	}
}

// plainByElection returns the by-election from which the others branch off. All voters vote, and some object to the
// roll. A pre-selection and a second ballot are held, and the street voids the election of a winner.
func plainByElection() wt.Script {
	all := fillingASeat("2027-05-16", rules.AllVoters)
	crowd := func(f *byelection.Form) { // four more than the seat
		all(f)
		for _, name := range []string{"甲", "乙", "丙", "丁", "戊"} {
			f.People = append(f.People, election.Person{Name: name, Office: rules.Member})
		}
	}

	filing := electionFiling(func(*election.Form) {})
	filing.Kind, filing.Facts = byelection.Kind, byElectionFacts(func(*byelection.Form) {})

	s := wt.Script{
		Name:   "by-election",
		Start:  "2027-04-12 09:00",
		Filing: filing,
		State:  procedure.Completed,
		Street: "XW-02",
		Fake: &fakeCount{
			fakeElectorate: fakeElectorate{challengedFrom: 1},
			judged: []count.Judged{
				validBallot(rules.NextSecond, 1, 0, 4),
				validBallot(rules.NextCompleted, 1, 1, 5),
			},
		},
		Scenes: []wt.Scene{
			bringsScheme("2027-04-13 10:00", "scheme", organiser, all),
			wt.Passes("2027-04-21 01:00"),
			bringsScheme("2027-04-21 10:00", "roll", organiser, all),
			bringsScheme("2027-04-23 10:00", "nomination", organiser, crowd),
			wt.Says("2027-04-26 10:00", "vetting", election.Replace, office),
			bringsScheme("2027-04-26 17:00", "nomination", organiser, crowd),
			wt.Says("2027-04-27 10:00", "decision", procedure.Publish, organiser),
			wt.Says("2027-04-28 10:00", "vetting", procedure.Agree, office),
			bringsScheme("2027-05-07 18:00", "preselection", organiser, all),
			bringsScheme("2027-05-10 10:00", "final", organiser, all),
			wt.Says("2027-05-14 20:00", "candidates_meeting", procedure.Submit, organiser),
			bringsScheme("2027-05-17 10:00", "arrange", organiser, fillingASeatAgainOn("2027-05-23")),
			wt.Says("2027-05-24 10:00", "review", procedure.Object, office),
			bringsScheme("2027-05-24 16:00", "bar", office, fillingASeatAgainOn("2027-05-23")),
			wt.Says("2027-05-25 10:00", "review", procedure.Agree, office),
		},
	}
	return wt.WithScenes(s, slices.Concat(countedOn("2027-05-16"), countedOn("2027-05-23"))...)
}

func byElectionScripts() []wt.Script {
	plain, scheme := plainByElection(), byElectionFacts(fillingASeat("2027-05-16", rules.AllVoters))
	changes := []procedure.Stage{election.CorrectRoll, election.Disqualify, election.AddMobileVoters}

	// The second ballot is moved. Four members sit after it, so another by-election opens.
	ballotMoved := plain.Branch("by-election-next", "2027-05-18", procedure.Completed,
		opens("2027-05-18 09:00", election.MoveNext, organiser),
		wt.Says("2027-05-18 10:00", "move_next", procedure.Abandon, organiser),
		opens("2027-05-19 09:00", election.MoveNext, organiser),
		bringsScheme("2027-05-19 10:00", "move_next", organiser, fillingASeatAgainOn("2027-05-25")),
		wt.Says("2027-05-26 10:00", "review", procedure.Agree, office))
	editCount(&ballotMoved).judged[1].Sitting = 4

	// It is put off by more than thirty days before anybody has voted.
	late := fillingASeat("2027-06-27", rules.AllVoters)
	putOff := byElectionWithRenewedRoll().Branch("by-election-moved", "2027-05-07", procedure.Terminated,
		movesDay("2027-05-10 09:00", office),
		bringsScheme("2027-05-10 10:00", "move_day", office, late),
		bringsScheme("2027-06-02 10:00", "roll", organiser, late),
		wt.Passes("2027-06-08 01:00"),
		wt.Says("2027-06-08 10:00", "decision", procedure.Submit, organiser),
		movesDay("2027-06-09 09:00", office),
		wt.Says("2027-06-09 10:00", "move_day", procedure.Abandon, office),
		wt.Terminates("2027-06-10 10:00"))

	return []wt.Script{
		plain,
		wt.WithScenes(ballotMoved, countedOn("2027-05-25")...),
		putOff,
		byElectionWithRenewedRoll(),
		byElectionByRepresentatives(),
		candidatesLeave(plain, "by-election-leave", "2027-05-16", scheme),
		peopleAreRemoved(plain, "by-election-removals", "2027-05-15", scheme, changes...),
	}
}

// lowTurnoutAndThenEnough returns the counts of a by-election that is held on a second day.
func lowTurnoutAndThenEnough(voters, returned int64) []count.Judged {
	few := procedure.Counted{
		State:    rules.ElectionTooFew,
		Next:     rules.NextAnew,
		Voters:   voters,
		Issued:   returned,
		Returned: returned,
	}
	return []count.Judged{{Counted: few}, validBallot(rules.NextCompleted, 1, 1, 5)}
}

// byElectionWithRenewedRoll has a further nomination. Too few vote, and the new day is more than thirty days later, so
// the roll is verified and published again.
func byElectionWithRenewedRoll() wt.Script {
	soon, late := fillingASeat("2027-05-23", rules.AllVoters), fillingASeat("2027-06-27", rules.AllVoters)
	s := plainByElection().Branch("by-election-roll", "", procedure.Completed,
		bringsScheme("2027-04-13 10:00", "scheme", organiser, soon),
		wt.Passes("2027-04-28 01:00"),
		bringsScheme("2027-04-28 10:00", "roll", organiser, soon),
		bringsScheme("2027-04-30 10:00", "nomination", organiser, soon),
		wt.Says("2027-05-06 10:00", "vetting", procedure.Agree, office),
		wt.Says("2027-05-07 10:00", "decision", procedure.Submit, organiser),
		wt.Says("2027-05-12 10:00", "final", election.Nominate, organiser), // a nominee has dropped out
		bringsScheme("2027-05-13 10:00", "renomination", organiser, soon),
		wt.Says("2027-05-14 10:00", "revetting", procedure.Agree, office),
		bringsScheme("2027-05-17 10:00", "final", organiser, soon),
		wt.Says("2027-05-17 20:00", "candidates_meeting", procedure.Submit, organiser),
		bringsScheme("2027-05-24 10:00", "new_day", office, late),
		bringsScheme("2027-06-02 10:00", "roll", organiser, late),
		wt.Passes("2027-06-08 01:00"),
		wt.Says("2027-06-08 10:00", "decision", procedure.Submit, organiser),
		bringsScheme("2027-06-21 10:00", "place", organiser, late),
		wt.Says("2027-06-28 10:00", "review", procedure.Agree, office))

	editCount(&s).judged = lowTurnoutAndThenEnough(2400, 1200)
	return wt.WithScenes(s, slices.Concat(countedOn("2027-05-23"), countedOn("2027-06-27"))...)
}

// byElectionByRepresentatives has no roll of its own. The street's head allows a late vetting, and too few come on the
// first day.
func byElectionByRepresentatives() wt.Script {
	first, later := fillingASeat("2027-05-16", rules.ResidentReps), fillingASeat("2027-05-30", rules.ResidentReps)
	s := plainByElection().Branch("by-election-few", "", procedure.Completed,
		bringsScheme("2027-04-15 10:00", "scheme", organiser, first),
		bringsScheme("2027-04-23 10:00", "nomination", organiser, first),
		opens("2027-05-03 09:00", election.LateVetting, streetHead),
		wt.Says("2027-05-03 09:30", election.LateVetting.Name, procedure.Submit, streetHead),
		wt.Says("2027-05-03 10:00", "vetting", procedure.Agree, office),
		bringsScheme("2027-05-10 10:00", "final", organiser, first),
		wt.Says("2027-05-14 20:00", "candidates_meeting", procedure.Submit, organiser),
		bringsScheme("2027-05-18 10:00", "new_day", office, later),
		bringsScheme("2027-05-20 10:00", "place", organiser, later),
		wt.Says("2027-05-31 10:00", "review", procedure.Agree, office))

	editCount(&s).judged = lowTurnoutAndThenEnough(60, 40)
	return wt.WithScenes(s, slices.Concat(countedOn("2027-05-16"), countedOn("2027-05-30"))...)
}
